/** Implements `--redact` and `--no-redact`. Standard error names the places of values, never the values. */
import { redactForSharing } from '#content/scenarios/redaction.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { Replacement } from '#model/secrets/redact.ts'
import { abbreviateNames } from '#model/import/note.ts'
import type { Args } from './args.ts'
import type { CommandOption } from './command.ts'
import { CliError, printNote } from './cliError.ts'

export const REDACT: CommandOption = {
  about: 'replace every text that the run does not need, such as variables, credentials and commands',
}

/** The options of a command that makes links. */
export const LINK_REDACTION: Readonly<Record<string, CommandOption>> = {
  redact: { about: `${REDACT.about}; this is the default` },
  'no-redact': { about: 'keep the original values, including any passwords' },
}

const MAX_PLACES = 50
const MAX_NAMES = 10

function printPlaces(heading: string, places: readonly Pick<Replacement, 'path' | 'owner' | 'name'>[]): void {
  if (places.length === 0) return
  printNote(heading)
  for (const { path, owner, name } of places.slice(0, MAX_PLACES)) {
    const about = [owner, path.endsWith(`/${name}`) ? '' : name].filter(Boolean).join(' ')
    printNote(`  ${path}${about === '' ? '' : ` (${about})`}`)
  }
  if (places.length > MAX_PLACES) printNote(`  and ${places.length - MAX_PLACES} more`)
}

export function warnOfSecrets(document: ScenarioDocument): void {
  const likelySecrets = redactForSharing(document).replaced.filter(({ isLikelySecret }) => isLikelySecret)
  printPlaces('warning: the output contains likely secrets; --redact replaces them:', likelySecrets)
}

/** Returns the redacted document, and lists what was replaced and what remains. */
export function redactAndReport(document: ScenarioDocument, heading = 'note: replaced:'): ScenarioDocument {
  const { replaced, remaining, document: redacted } = redactForSharing(document)
  // A replaced key may be a secret, and standard error often ends up in a log.
  const places = new Map(replaced.map(({ redactedPath: path, owner }) => [path, { path, owner, name: '' }]))
  printPlaces(heading, [...places.values()])
  const { hosts, apps, images } = remaining
  for (const [what, names] of Object.entries({ 'host names': hosts, 'app ids': apps, images }))
    if (names.length > 0) printNote(`note: ${what} remain: ${abbreviateNames(names, MAX_NAMES)}`)
  return redacted
}

/** The document for a link: redacted, unless the user has passed `--no-redact`. */
export function documentToShare(document: ScenarioDocument, { flags }: Args): ScenarioDocument {
  if (flags.has('redact') && flags.has('no-redact')) throw new CliError('--no-redact: it cannot be used with --redact')
  if (flags.has('no-redact')) return document
  if (!flags.has('redact') && redactForSharing(document).replaced.length === 0) return document
  return redactAndReport(document, 'note: replaced these values; --no-redact keeps them:')
}
