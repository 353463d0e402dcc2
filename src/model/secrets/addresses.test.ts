import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { packageFileName, packagePath } from '../bcs/packageUrl.ts'
import { isUri } from '../marathon/rulesDeprecated.ts'
import { redactAddress, redactPackageUrl, redactUri } from './addresses.ts'
import { REQUEST_PATH } from './kept/requests.ts'
import { Placeholders } from './placeholders.ts'
import { IMAGE, KEEP } from './rules.ts'

const fresh = () => new Placeholders('', new Set())

it.each([
  ['https://files.example/download/token', 'https://redacted-1'],
  ['https://ann:2024/x9@files.example/a.tgz', 'https://redacted-1.tgz'],
  ['file:///etc/docker.tar.gz', 'file://redacted-1.tar.gz'],
  ['token://host/a.jar', 'redacted://redacted-1'],
  ['token/health', 'redacted-1'],
  ['/hook/token', '/redacted-1'],
  ['/', '/'],
])('the address %s becomes %s', (address, expected) => expect(redactAddress(address, fresh())).toBe(expected))

it.each([
  ['registry.example:5000/shop/web:1@sha256:ab12', 'registry.example:5000/shop/web:1@sha256:ab12'],
  ['shop/web:${TAG}', 'shop/web:${TAG}'],
  ['ann:2024/x9@registry.example/web', 'redacted-1'],
  ['https://registry.example/web', 'https://redacted-1'],
])('the image %s becomes %s', (image, expected) => expect(IMAGE.clean(image, fresh())).toBe(expected))

it.each([
  ['/v2/apps/shop/web/restart?force=true&token=x', '/v2/apps/shop/web/restart?force=true&redacted-1'],
  ['/v2/pods/p::instances', '/v2/pods/p::instances'],
  ['/v2/tasks/delete', '/v2/tasks/delete'],
  ['/v2/apps/web;session=x', '/v2/apps/web redacted-1'],
  ['/v2/leader/token', '/v2/redacted-1'],
  ['/v2/apps/https://ann:pw@files.example/a', '/v2/apps/ redacted-1'],
  ['/v2/pods/shop/https://files.example/token', '/v2/pods/shop/ redacted-1'],
])('the request %s becomes %s', (path, expected) => expect(REQUEST_PATH.clean(path, fresh())).toBe(expected))

it('replaces only the URL of a title', () => {
  expect(KEEP.clean('As in https://wiki.example/a today', fresh())).toBe('As in https://redacted-1 today')
})

const piece = fc.constantFrom('http://', 's3://', 'x://', 'x', 'xx', '/', '/', '@', ':', '?', '#', ' ', '%', '.tgz')
const addresses = fc.array(piece, { maxLength: 6 }).map((pieces) => pieces.join(''))

it('keeps equal URIs equal, different ones different, and invalid ones invalid', async () => {
  const holds = (a: string, b: string): void => {
    const placeholders = fresh()
    const redacted = redactUri(a, placeholders)
    expect(redacted).not.toContain('x')
    expect(isUri(redacted)).toBe(isUri(a))
    expect(redacted === redactUri(b, placeholders)).toBe(a === b)
    expect(redactUri(redacted, fresh())).toBe(redacted)
  }
  await fc.assert(fc.property(addresses, addresses, holds), { seed: 1, numRuns: 1000 })
})

it('keeps which BCS packages share a file name or a path', () => {
  const urls = [
    'http://a/v1/g.tgz',
    'http://b/v1/g.tgz',
    'http://a/v2/g.tgz',
    'http://a/v1/h.tgz',
    '/v1/g.tgz',
    'g.tgz',
  ]
  const placeholders = fresh()
  const redacted = urls.map((url) => redactPackageUrl(url, placeholders))
  const firstEqual = (texts: readonly string[]) => texts.map((text) => texts.indexOf(text))
  for (const partOf of [String, packagePath, packageFileName])
    expect(firstEqual(redacted.map(partOf))).toEqual(firstEqual(urls.map(partOf)))
  expect(redacted[0]).toMatch(/^http:\/\/redacted-\d\/redacted-\d\/redacted-\d\.tgz$/)
})
