// @module-tag long
/** Puts a marker into every key and every string of a scenario, in turn, and looks for it in all that is shared. */
import { describe, expect, it } from 'vitest'
import { getOrAdd } from '#base/collections.ts'
import { inflate } from '#cli/deflate.ts'
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { figureText, singleFigure } from '#views/figure/figureText.ts'
import { handoutFigures, wholeRunFigure } from '#views/figure/runFigures.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { checksumOf } from '#model/link/checksum.fixture.ts'
import { decodeLink } from '#model/link/decode.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { KINDS, REMAINING_PATHS } from '#model/secrets/kinds.fixture.ts'
import { CLUSTER } from '#sim/components/index.ts'
import { simulate } from '#sim/simulate.ts'
import { traceAsJsonLines } from '#store/api/jsonLines.ts'
import { builtIn } from '#store/links/builtIn.ts'
import { redactLesson } from '#store/links/lessonSecrets.ts'
import { sharedBranchName } from '#store/links/privacy.ts'
import { redactedSession } from '#store/links/redactedSession.ts'
import { headlineOf } from '#store/links/headline.ts'
import { introOf, sharedLinkOf } from '#store/links/sharedLink.ts'
import { tabTitle } from '#store/links/tabTitle.ts'
import { addressBarFragment } from '#store/links/writeLink.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { currentBranch } from '#store/session/session.ts'
import { markShared } from '#store/session/title.ts'
import { branchNameFromAction } from '#ui/acting/branchName.ts'
import { flowFigureAt, flowText } from '#ui/flow/flowFigure.ts'
import { fixBranchName } from '#ui/panels/explain/why/displayText.ts'
import { RunManager } from '#worker/runManager.ts'

const MARKER = 'lavender'
/** The text before the marker is read only after a match, which is much faster than trying it at each position. */
const LEAK = new RegExp(`${MARKER}(?<=(?<context>.{0,60}${MARKER}))`, 'i')
const UNTIL_MS = 7000

const at = (atMs, action) => ({ atMs, framework: 'marathon', ...action })
const ENVIRONMENT = { MESOSCOPE_HEALTHY_AFTER: '1', MESOSCOPE_MEMORY: 'leak', DEPLOYED_VERSION: '2', A: 'b' }
const LABELS = { DCOS_PACKAGE_FRAMEWORK_NAME: 'a', DCOS_MIGRATION_API_VERSION: 'v1', DCOS_MIGRATION_API_PATH: '/a' }
const SCENARIOS = {
  ...KINDS,
  update: {
    ...KINDS.app,
    actions: [
      at(1500, { do: 'submitApp', app: { id: '/web', cmd: 'sleep 99', cpus: 0.1 } }),
      at(3000, { do: 'updateApp', force: true, app: { id: '/web', env: ENVIRONMENT, labels: LABELS } }),
      at(4000, { do: 'request', method: 'POST', path: '/v2/apps/web/restart?a=b', query: { force: 'true' } }),
    ],
  },
  cluster: {
    version: 1,
    agents: [{ id: 'a', resources: 'cpus:4;mem:4096', attributes: { rack: 'r1' } }],
    frameworks: [{ id: 'batch', kind: 'batch', tasks: [{ id: 'etl', cpus: 1, image: 'shop/etl' }] }],
    actions: [{ atMs: 3000, do: 'reserve', agent: 'a', role: 'r', resources: 'cpus:1', labels: { owner: 'ann' } }],
  },
}

/** The places that docs/privacy.md lists besides `REMAINING_PATHS`. */
const OF_CLUSTER = /^\/(?:title|(?:agents|frameworks)\/n\/(?:id|hostname|attributes\/.*|tasks\/n\/(?:id|image)))$/

const isListed = (path) => REMAINING_PATHS.test(path) || OF_CLUSTER.test(path) || path.endsWith('enableFeatures/n')

/** Ways in which a secret gets into a text: alone, or pasted after it. */
const TEXT_FORMS = [
  () => MARKER,
  (text) => `${text}-${MARKER}`,
  (text) => `${text}=${MARKER}`,
  (text) => `${text}\n  PIN: ${MARKER}`,
  (text) => `${text}?token=${MARKER}`,
]

/** The marker in each part of an address. A URL is replaced even within a name that stays. */
const ADDRESSES = [
  `${MARKER}://files.example/a.tgz`,
  `https://${MARKER}:2024/x9@files.example/a.tgz`,
  `https://ann:${MARKER}@files.example/a.tgz`,
  `https://ann:2024/${MARKER}@files.example/a.tgz`,
  `https://${MARKER}.example/a.tgz`,
  `https://files.example:${MARKER}/a.tgz`,
  `https://files.example/${MARKER}/a.tgz`,
  `https://files.example/download/${MARKER}`,
  `https://files.example/${MARKER}.tar.gz`,
  `https://files.example/a.${MARKER}`,
  `https://files.example/a.tgz;id=${MARKER}`,
  `https://files.example/a.tgz?${MARKER}`,
  `https://files.example/a.tgz#${MARKER}`,
  `${MARKER}:2024/x9@files.example/a`,
  `${MARKER}/health`,
  `/health/${MARKER}`,
  `/v2/other/${MARKER}`,
  `/v2/apps/https://ann:${MARKER}@files.example/a`,
]
const IS_ADDRESS = /\/(?:uri|uris\/n|uris\/n\/value|webui_url|path|image|image\/id)$/

/** Every part of an address is tried where addresses belong, and one address with the marker throughout elsewhere. */
function formsOf(text, path) {
  const throughout = `${MARKER}://${MARKER}@${MARKER}/${MARKER}/${MARKER}`
  return [...TEXT_FORMS.map((form) => form(text)), throughout, ...(IS_ADDRESS.test(path) ? ADDRESSES : [])]
}

/** A marker may stay as part of a listed name, or of the id in the path of a request. */
function mayStay(path, text) {
  if (text.includes('://')) return false
  if (path === '/actions/n/path') return /^\/v2\/apps\/[\w/-]+$/.test(text)
  if (IS_ADDRESS.test(path)) return isListed(path) && /^[\w/-]+$/.test(text)
  return isListed(path)
}

/** Copies of a value, each with the marker in one string or key, or in a new key. `place` tells these apart. */
function* plantings(value, path = '', place = '') {
  if (typeof value === 'string')
    for (const [form, text] of formsOf(value, path).entries()) yield { path, place, form, text, value: text }
  if (typeof value !== 'object' || value === null) return
  const entries = Object.entries(value)
  const isList = Array.isArray(value)
  const withEntry = (index, entry) =>
    isList ? value.with(index, entry[1]) : Object.fromEntries(entries.toSpliced(index, 1, entry))
  if (!isList)
    yield { path: `${path}/KEY`, place, form: 0, text: MARKER, value: withEntry(entries.length, [MARKER, 5]) }
  for (const [index, [key, member]] of entries.entries()) {
    for (const [form, text] of isList ? [] : formsOf(key, '').entries())
      yield { path: `${path}/KEY`, place: `${place}/${key}/KEY`, form, text, value: withEntry(index, [text, member]) }
    for (const inner of plantings(member, `${path}/${isList ? 'n' : key}`, `${place}/${key}`))
      yield { ...inner, value: withEntry(index, [key, inner.value]) }
  }
}

function workerInThisThread() {
  const worker = {
    terminate: () => undefined,
    postMessage(message) {
      if (message.type === 'open') runs.open(message)
      if (message.type === 'goal') runs.setGoal(message.run, message.untilMs, message.records)
      while (runs.busy) runs.work()
    },
  }
  const runs = new RunManager(CLUSTER, { nowMs: () => 0, post: (data) => worker.onmessage({ data }) })
  return worker
}

/** Every text that a picture, a diagram's text, a handout or the JSON lines take from the run. */
function exportedTexts({ trace, scenario }) {
  const now = { trace, scenario, ordinal: trace.count - 1, at: trace.at[trace.count - 1] }
  const overview = { ...DEFAULT_VIEW, figure: 'overview' }
  const views = [overview, { ...DEFAULT_VIEW, depth: 3, follow: { kind: 'all' } }]
  return [
    ...views.map((view) => figureText('mermaid', singleFigure(wholeRunFigure(now, WORDS, view)), WORDS)),
    ...handoutFigures(now, overview, WORDS).map(({ figure, steps }) => JSON.stringify([figure.heading, steps])),
    flowText('plantuml', flowFigureAt(now, WORDS, { minPx: Infinity }), {}, WORDS),
    traceAsJsonLines(trace, 0, now.ordinal),
  ]
}

const contentOf = async (fragment) => fragment + JSON.stringify(await decodeLink(fragment, inflate, builtIn))

function open(document, atMs = UNTIL_MS) {
  const { app, work } = nearApp()
  app.intents.openDocument(document, { name: '', base: null })
  app.playback.seekTime(atMs)
  if (atMs > 0) work()
  return app
}

function runOf(document, keepsNames) {
  const { trace } = simulate(parseScenario(document).value)
  if (keepsNames) return checksumOf(trace, trace.count - 1)
  return Array.from({ length: trace.count }, (_, i) => `${trace.at[i]} ${trace.typeOf(i)}`).join()
}

/** Many plantings have the same redacted document. */
const REDACTED_RUNS = new Map()

function expectSameRun({ path, text, value }) {
  const { document } = redactForSharing(value)
  // A replaced route, or a URL within a name, also changes the names of records.
  const keepsNames = path !== '/actions/n/path' && !isListed(path)
  const redactedRun = getOrAdd(REDACTED_RUNS, keepsNames + JSON.stringify(document), () => runOf(document, keepsNames))
  expect(redactedRun, `${path}: ${text}`).toEqual(runOf(value, keepsNames))
}

async function expectNoLeak({ path, text, value }) {
  const app = open(value)
  const session = app.store.getState()
  const shared = await redactedSession({ ...app, makeWorker: workerInThisThread }, session)
  const redacted = currentBranch(shared)
  const panels = app.panels.getState()
  // The title that was proposed while the original values were included must not be sent later.
  markShared(app.opener.writer, introOf(session, panels, headlineOf(session)))
  const titled = app.store.getState()
  const reply = {
    ...open({ ...value, title: 'Reply', actions: [], seed: 5 }, 0).store.getState(),
    isReceived: true,
    opened: value,
  }
  const replyLink = await sharedLinkOf(reply, panels)
  expect(replyLink).toContain('&was=')
  const where = { [`app.env.${text}`]: text, 'body.body.cmd': text }
  const parts = [{ subject: { kind: 'row', match: { type: 'sent', where } } }]
  const texts = [
    await contentOf(await addressBarFragment(session)),
    await contentOf(await sharedLinkOf(titled, panels)),
    JSON.stringify(introOf(titled, panels, headlineOf(shared))), // As in the Share dialog.
    await contentOf(replyLink),
    JSON.stringify(redactLesson({ scenario: KINDS.app, parts }, []).lesson), // Its pattern matches no value.
    path === '/title' ? '' : tabTitle(app), // The user's own tab shows their title.
    ...exportedTexts(redacted),
  ]
  expect(texts.join().match(LEAK)?.groups.context, `${path}: ${text}`).toBeUndefined()
}

/** One planting of each group. The groups take turns, so that they do not all try their first. */
function oneOfEach(plantingsByKey) {
  return [...plantingsByKey.values()].map((group, index) => group[(7 * index) % group.length])
}

describe.each(Object.entries(SCENARIOS))('a marker in the %s', (name, scenario) => {
  const secrets = plantings({ ...scenario, untilMs: UNTIL_MS })
    .filter(({ path, text, value }) => !mayStay(path, text) && parseScenario(value).ok)
    .toArray()

  it('stays in the redacted scenario and in branch names only at the listed places, in any form', () => {
    expect(parseScenario(scenario).error).toBeUndefined()
    const sharedTexts = (document) => [
      JSON.stringify(redactForSharing(document).document),
      ...document.actions
        .filter((action) => !scenario.actions.includes(action))
        .map((action) => sharedBranchName({ name: branchNameFromAction(WORDS, action).text })),
    ]
    const leaks = secrets.filter(({ value }) => sharedTexts(value).join().includes(MARKER))
    expect(leaks.map(({ path, text }) => `${path}: ${text}`)).toEqual([])
  })

  it.each(oneOfEach(Map.groupBy(secrets, ({ place }) => place)))('at $place leaves the run the same', expectSameRun)

  // Exports are made from the redacted scenario, which the first test has searched for each place and form. So the
  // scenarios take turns, and each form is exported from two or three of them.
  const turn = Object.keys(SCENARIOS).indexOf(name)
  it.each(oneOfEach(Map.groupBy(secrets, ({ form }) => form)).filter(({ form }) => (form + turn) % 3 === 0))(
    'in form $form at $place is in no link, title, reply, pattern or export, and leaves the run the same',
    async (planting) => {
      expectSameRun(planting)
      await expectNoLeak(planting)
    },
  )
})

it('a link to the moment of a request does not name its unknown route', async () => {
  const app = open({ ...KINDS.app, actions: [at(3000, { do: 'request', method: 'POST', path: `/v2/${MARKER}` })] })
  const { trace } = currentBranch(app.store.getState())
  const ordinal = trace.at.findIndex((_, i) => trace.nameAt(i).includes(MARKER))
  app.intents.seek({ ordinal, at: trace.at[ordinal] })
  const link = await sharedLinkOf(app.store.getState(), app.panels.getState())
  expect(link).toContain(`at=${ordinal}`)
  expect(await contentOf(link)).not.toContain(MARKER)
})

it.each([
  [{ key: 'args', value: `["${MARKER}"]` }, 'Set args to …'],
  [{ key: 'healthChecks[0].portIndex', value: '5' }, 'Set healthChecks[0].portIndex to 5'],
  [{ key: `cmd, env.${MARKER}, labels.a`, how: 'quote' }, 'Put quotes around the value of cmd, env.…'],
])('a branch that is named after the correction %j is shared as “%s”', (facts, expected) => {
  const from = { is: 'fix', does: 'correctValue', facts }
  expect(sharedBranchName({ name: fixBranchName(WORDS, from), made: { from } })).toBe(expected)
})
