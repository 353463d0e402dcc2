// @module-tag long
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { inflate } from '#cli/deflate.ts'
import { writeTemplate } from '#cli/documents.fixture.ts'
import { simulate } from '#cli/library.ts'
import { loadInitialScenario } from '#cli/serve/initialScenario.ts'
import { shellForEach } from '#cli/shell.fixture.ts'
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { decodeLink } from '#model/link/decode.ts'
import { encodeLink } from '#model/link/encode.ts'
import { KINDS, REMAINING_PATHS } from '#model/secrets/kinds.fixture.ts'
import { builtIn } from '#store/links/builtIn.ts'
import { deflate } from '#store/links/deflate.ts'
import { sharedLinkOf } from '#store/links/sharedLink.ts'
import { addressBarFragment } from '#store/links/writeLink.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import { watching, WORDS } from '#store/playback/watching.fixture.ts'
import { performUserAction } from '#ui/acting/perform.ts'
import { runAsWebPage } from '#ui/panels/share/dialog/webPage.ts'

/** No pattern would take this for a secret. */
const PLANTED = 'lavender'

/** Replaces each text that docs/privacy.md does not list as remaining. */
function plant(value, at, textFor) {
  if (typeof value === 'string') return REMAINING_PATHS.test(at) ? value : textFor(value)
  if (Array.isArray(value)) return value.map((item) => plant(item, `${at}/n`, textFor))
  if (typeof value !== 'object') return value
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, plant(one, `${at}/${key}`, textFor)]))
}

function withTexts(scenario, textFor) {
  const actions = scenario.actions.map((action) => {
    const key = ['app', 'body', 'process'].find((one) => one in action)
    return { ...action, [key]: plant(action[key], `/${key}`, textFor) }
  })
  return { ...scenario, actions }
}

/** The value in every field, and in each field alone while the others are empty. */
function plantedScenarios(scenario) {
  let fieldCount = 0
  const everywhere = withTexts(scenario, () => ((fieldCount += 1), PLANTED))
  const alone = Array.from({ length: fieldCount }, (_, chosen) => {
    let field = -1
    return withTexts(scenario, () => ((field += 1) === chosen ? PLANTED : ''))
  })
  const inFreeTexts = withTexts(scenario, (text) => (text === 'text' ? PLANTED : text))
  return { everywhere, alone, inFreeTexts }
}

async function contentOf(fragment) {
  const link = await decodeLink(fragment, inflate, builtIn)
  expect(link.scenario).toBeDefined()
  return fragment + JSON.stringify(link)
}

const shell = shellForEach()

async function linksOfCommands(scenario, options) {
  writeTemplate(shell.folder)
  const file = shell.file('scenario.json', scenario)
  const output = async (...words) => {
    shell.out = ''
    expect(await shell.run(...words, ...options)).toBe(0)
    return shell.out.trim()
  }
  const link = await output('link', file)
  const hits = await output('sweep', file, '--seeds', '1..1', '--find', 'count(OFFERS) >= 0')
  await output('link', file, '--html', 'run.html')
  const [, saved] = /content="([^"]*)"/.exec(readFileSync(path.join(shell.folder, 'run.html'), 'utf8'))
  return [link, JSON.parse(hits.split('\n')[0]).link, saved.replaceAll('&#38;', '&')]
}

describe.each(['app', 'pod', 'process'])('a harmless-looking value in the text fields of the %s', (kind) => {
  const { everywhere, alone, inFreeTexts } = plantedScenarios(KINDS[kind])

  it('is in no address, link or web page that the page makes', async () => {
    const { app } = nearApp()
    expect(alone.length).toBeGreaterThan(10)
    for (const scenario of [everywhere, inFreeTexts, ...alone]) {
      expect(app.intents.openDocument(scenario, { name: '', base: null })).toBe(true)
      const session = app.store.getState()
      expect(await contentOf(await addressBarFragment(session))).not.toContain(PLANTED)
      expect(await contentOf(await sharedLinkOf(session, app.panels.getState()))).not.toContain(PLANTED)
      expect(await contentOf(await runAsWebPage(app, session, null, false).createFragment())).not.toContain(PLANTED)
    }
  })

  it('is in no link or web page of a command or the library', async () => {
    for (const scenario of [everywhere, inFreeTexts]) {
      const links = [...(await linksOfCommands(scenario, [])), await simulate(scenario).link(5)]
      for (const link of links) expect(await contentOf(link)).not.toContain(PLANTED)
    }
  })

  it('is included on request', async () => {
    const ofLibrary = await simulate(inFreeTexts).link(5, { redact: false })
    for (const link of [...(await linksOfCommands(inFreeTexts, ['--no-redact'])), ofLibrary])
      expect(await contentOf(link)).toContain(PLANTED)
  })
})

it.each([
  ['a query', { do: 'request', method: 'POST', path: `/v2/apps/web/restart?token=${PLANTED}` }],
  ['a key and a further line', { do: 'updateApp', app: { id: '/web', env: { [`A ${PLANTED}`]: `a\n${PLANTED}` } } }],
])('a comparison’s link, its branch names and the address omit %s', async (_, action) => {
  const { app, watch, work } = await watching('running-cluster')
  const session = () => app.store.getState()
  for (const atMs of [60_000, 30_000]) {
    app.playback.seekTime(atMs)
    work()
  }
  const original = session().current
  performUserAction(app, WORDS, { ...action, framework: 'marathon' })
  await watch()
  app.intents.compareWith(original)
  const shared = await contentOf(await sharedLinkOf(session(), app.panels.getState()))
  expect(shared).toContain('"names"')
  expect(shared).not.toContain(PLANTED)
  const address = await addressBarFragment(session())
  expect(address + JSON.stringify(await decodeLink(address, inflate, builtIn))).not.toContain(PLANTED)
})

it('`serve` does not open an address with the value, even for a changed built-in scenario', async () => {
  const app = { id: '/web', cmd: PLANTED }
  const document = { ...PLAYGROUND, actions: [{ atMs: 1, do: 'submitApp', framework: 'marathon', app }] }
  const link = await encodeLink({ document, base: { id: 'playground', document: PLAYGROUND } }, deflate)
  const opened = await loadInitialScenario([link.value], { cwd: shell.folder, root: shell.folder })
  expect(opened).toMatchObject({ fragment: '', isLiveShown: true })
})
