/**
 * Replaces addresses as a whole, because any part of one can be a secret:
 *
 *     https://ann:pw@files.example/a/b.tgz    https://redacted-1.tgz
 *     /hooks/token/health                     /redacted-2
 *
 * Only a scheme and an archive suffix from the lists below remain. Equal addresses get equal placeholders.
 */
import { packagePath } from '../bcs/packageUrl.ts'
import { ARCHIVE_SUFFIXES } from '../marathon/migrate.ts'
import { isUri } from '../marathon/rulesDeprecated.ts'
import { isPlaceholder, type Placeholders } from './placeholders.ts'

/** Stands for a scheme that is not in `SCHEMES`. */
const OTHER_SCHEME = 'redacted://'
const SCHEMES = ['http', 'https', 'ftp', 'ftps', 'file', 'hdfs', 'hftp', 's3', 's3a', 's3n']
const PREFIXES = [...SCHEMES.map((scheme) => `${scheme}://`), OTHER_SCHEME, '/']

function prefixOf(address: string): string {
  const known = PREFIXES.find((prefix) => address.startsWith(prefix))
  return known ?? (address.includes('://') ? OTHER_SCHEME : '')
}

export function redactAddress(address: string, placeholders: Placeholders): string {
  const prefix = prefixOf(address)
  const suffix = ARCHIVE_SUFFIXES.find((ending) => address.trimEnd().endsWith(ending)) ?? ''
  const rest = address.trimEnd().slice(prefix.length, suffix === '' ? undefined : -suffix.length)
  const isRedacted = address.startsWith(prefix) && isPlaceholder(rest)
  // `/` is the default path of a check, so Marathon takes it to equal an omitted path.
  if (isRedacted || address === '/') return address
  const placeholder = placeholders.replace(address)
  return placeholder === address ? address : prefix + placeholder + suffix
}

/** For the URIs that Marathon validates. A trailing space keeps an invalid one invalid. */
export function redactUri(uri: string, placeholders: Placeholders): string {
  const redacted = redactAddress(uri, placeholders)
  return isUri(redacted) && !isUri(uri) ? `${redacted} ` : redacted
}

/**
 * BCS's daemon locks and caches a package by its file name, and the registry finds it by its path. So the origin, the
 * directory and the file name each get their own placeholder: `http://redacted-1/redacted-2/redacted-3.tar.gz`.
 */
export function redactPackageUrl(url: string, placeholders: Placeholders): string {
  const path = packagePath(url)
  const origin = url.slice(0, url.length - path.length)
  const lastSlash = path.lastIndexOf('/')
  const directory = lastSlash < 0 ? '' : `${redactAddress(path.slice(0, lastSlash), placeholders)}/`
  return redactAddress(origin, placeholders) + directory + redactAddress(path.slice(lastSlash + 1), placeholders)
}

/** Replaces the URLs in a text that otherwise stays. Each keeps its `://`, so that an id with one stays invalid. */
export function redactAddressesInText(text: string, placeholders: Placeholders): string {
  return text.replace(/(?<![^\s/])[^\s/]*:\/\/\S*/g, (url) => redactAddress(url, placeholders))
}
