import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import * as fc from 'fast-check'
import { beforeEach, expect, it } from 'vitest'
import { submitApp } from '#content/appActions.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { decodeLink } from '#model/link/decode.ts'
import { encodeLink } from '#model/link/encode.ts'
import { MAX_WEB_PAGE_MB, WEB_PAGE_LIMITS } from '#model/link/types.ts'
import { webPageWithLink } from '#model/link/webPage.ts'
import { MARKER, SECRET_APP } from '#model/secrets/secrets.fixture.ts'
import { deflate, inflate } from './deflate.ts'
import { writeTemplate } from './documents.fixture.ts'
import { shellForEach } from './shell.fixture.ts'

const shell = shellForEach()
beforeEach(() => writeTemplate(shell.folder))

const read = (name: string): string => readFileSync(path.join(shell.folder, name), 'utf8')
const linkIn = (html: string) =>
  /^<html><meta name="mesoscope-link" content="([^"<>]*)" \/><\/html>$/
    .exec(html)?.[1]
    .replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code))
const savedLink = () => decodeLink(linkIn(read('run.html')), inflate, () => null, WEB_PAGE_LIMITS)

function largeScenario(megabytes: number): string {
  const app = { id: '/web', cmd: 'sleep 600', env: { DATA: 'x'.repeat(megabytes * 2 ** 20) } }
  return shell.file('large.json', {
    ...FIRST_APP,
    actions: [{ atMs: 2000, do: 'submitApp', framework: 'marathon', app }],
  })
}

it.each([[[]], [['--redact']], [['--no-redact']]])(
  'the file contains the link, with the options %j',
  async (options) => {
    const words = ['link', shell.file('app.json', SECRET_APP), '--at', '50', ...options]
    await shell.run(...words)
    const link = shell.out.trim()
    expect(await shell.run(...words, '--html', 'run.html')).toBe(0)
    expect(linkIn(read('run.html'))).toBe(link)
    const { position, scenario } = await savedLink()
    expect(position.ordinal).toBe(50)
    expect(JSON.stringify(scenario.document).includes(MARKER)).toBe(options.includes('--no-redact'))
  },
)

it('a saved web page is a SCENARIO', async () => {
  await shell.run('link', shell.file('app.json', SECRET_APP), '--html', 'run.html')
  expect(await shell.run('link', 'run.html')).toBe(0)
  expect(shell.out).toContain(`\n${linkIn(read('run.html'))}\n`)
})

it.each([
  ['<!doctype html><script>let a = {"b": 1}</script>', 'This HTML file contains no run'],
  ['<html><meta name="mesoscope-link" content="#/d/abc', 'incomplete or damaged'],
  ['<html><meta name="mesoscope-link" content="#/d/abc" /></html>', 'damaged and cannot be unpacked'],
])('refuses %s in one line', async (html, reason) => {
  expect(await shell.run('run', shell.file('page.html', html))).toBe(2)
  expect(shell.problems).toEqual([expect.stringMatching(`page.html: .*${reason}`)])
})

it('any text stays inside its attribute', async () => {
  const text = fc.string({ unit: fc.constantFrom('"', '<', '>', '&', '&#34;', '$&', "$'", '</script>', 'a', '课') })
  const template = read('dist/mesoscope.html')
  await fc.assert(fc.property(text, (fragment) => linkIn(webPageWithLink(template, fragment)) === fragment))
})

it('saves a scenario that is too large for a link, up to its own limit', async () => {
  expect(await shell.run('link', largeScenario(3), '--no-redact')).toBe(2)
  expect(shell.problems.at(-1)).toContain('--html')
  expect(await shell.run('link', 'large.json', '--no-redact', '--html', 'run.html')).toBe(0)
  expect((await savedLink()).problems).toEqual([])
  expect(await shell.run('import', 'run.html')).toBe(0)
  expect(shell.out.length).toBeGreaterThan(3 * 2 ** 20)
  expect(await shell.run('link', largeScenario(MAX_WEB_PAGE_MB), '--no-redact', '--html', 'run.html')).toBe(2)
  expect(shell.problems.at(-1)).toContain('larger than 32 MB')
})

it.each([
  ['web.json', 'ends in .html'],
  ['nowhere/run.html', 'its folder does not exist'],
])('says why it does not write %s', async (name, reason) => {
  expect(await shell.run('link', 'first-app', '--html', name)).toBe(2)
  expect(shell.problems.join()).toContain(reason)
})

it('refuses a truncated template', async () => {
  shell.file('dist/mesoscope.html', read('dist/mesoscope.html').slice(0, -3))
  expect(await shell.run('link', 'first-app', '--html', 'run.html')).toBe(2)
  expect(shell.problems.join()).toContain('missing or incomplete')
  expect(existsSync(path.join(shell.folder, 'run.html'))).toBe(false)
})

it('runs a link up to its moment, if that is after the default end', async () => {
  const app = { id: '/late', cmd: 'sleep 600' }
  const document = { ...FIRST_APP, untilMs: undefined, actions: [submitApp(90_000, app)] }
  const position = { ordinal: 0, at: 95_000, name: '', checksum: null }
  const link = await encodeLink({ document, base: null, position }, deflate)
  expect(await shell.run('run', link.value, '--format', 'summary')).toBe(0)
  expect(shell.out).toContain('/late is running')
})
