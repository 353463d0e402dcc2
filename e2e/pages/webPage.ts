/** Writes saved web pages directly, for browsers whose driver cannot download. */
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { deflate } from '#cli/deflate.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { encodeLink } from '#model/link/encode.ts'
import { type LinkParts, UNTIMED, WEB_PAGE_LIMITS } from '#model/link/types.ts'
import { TEMPLATE_FILE, webPageWithLink } from '#model/link/webPage.ts'
import { SECRET_APP } from '#model/secrets/secrets.fixture.ts'

export const TEMPLATE = path.resolve(import.meta.dirname, '../..', process.env['E2E_DIST'] ?? 'dist', TEMPLATE_FILE)

export const withApp = (app: object) => ({
  ...FIRST_APP,
  title: 'Billing',
  actions: [{ atMs: 2000, do: 'submitApp', framework: 'marathon', app }],
})

const document = withApp(SECRET_APP)
export const SECRET_RUN = { document, position: { ordinal: 150, at: UNTIMED, name: '', checksum: null } }

export const PART_TEXTS = ['Text stays text: </script><b>"$&"</b>', 'The app is running.']
const parts = PART_TEXTS.map((text, i) => ({ text, moment: { atMs: 2000 + 8000 * i } }))
export const SECRET_LESSON = {
  document,
  lesson: { source: { kind: 'lesson', version: 1, title: 'Billing', scenario: document, parts }, part: 0 },
}

const scenario = withApp({ id: '/api', cmd: 'sleep infinity', cpus: 30 })
const goalPart = { moment: { atMs: 8000 }, goal: { conditions: [{ kind: 'instances', app: '/api', count: 1 }] } }
export const CHALLENGE = {
  document: scenario,
  view: { view: 'overview' },
  lesson: { source: { kind: 'lesson', version: 1, title: 'The large API', scenario, parts: [goalPart] }, part: 0 },
}

/** Returns the file's URL. */
export async function writeWebPage(file: string, link: LinkParts): Promise<string> {
  const { value: fragment } = await encodeLink(link, deflate, WEB_PAGE_LIMITS)
  writeFileSync(file, webPageWithLink(readFileSync(TEMPLATE, 'utf8'), fragment))
  return pathToFileURL(file).href
}
