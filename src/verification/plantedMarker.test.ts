// @module-tag long
/** Puts a marker into every key and every string of a scenario, in turn, and looks for it in all that is shared. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { inflate } from '#cli/deflate.ts'
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { figureText, singleFigure } from '#derive/figure/figureText.ts'
import { handoutFigures, wholeRunFigure } from '#derive/figure/runFigures.ts'
import { DEFAULT_VIEW } from '#derive/view.ts'
import { checksumOf } from '#model/link/checksum.fixture.ts'
import { decodeLink } from '#model/link/decode.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { KINDS, REMAINING_PATHS } from '#model/secrets/kinds.fixture.ts'
import { CLUSTER } from '#sim/components/index.ts'
import { traceAsJsonLines } from '#store/api/jsonLines.ts'
import { builtIn } from '#store/links/builtIn.ts'
import { sharedBranchName } from '#store/links/privacy.ts'
import { redactedSession } from '#store/links/redactedSession.ts'
import { sharedLinkOf } from '#store/links/sharedLink.ts'
import { tabTitle } from '#store/links/tabTitle.ts'
import { addressBarFragment } from '#store/links/writeLink.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { currentBranch } from '#store/session/session.ts'
import { branchNameFromAction } from '#ui/acting/branchName.ts'
import { flowFigureAt, flowText } from '#ui/flow/flowFigure.ts'
import { fixBranchName } from '#ui/panels/explain/why/displayText.ts'
import { RunManager } from '#worker/runManager.ts'

const MARKER = 'lavender'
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
const IS_URI = /(?:uri|uris\/n|uris\/n\/value|webui_url|path)$/

function isListed(path, text) {
  if (text.includes('://') || IS_URI.test(path)) {
    // Only the host and the file's name remain, but a request to Marathon keeps its path.
    const remaining = path === '/actions/n/path' ? /^[^?\s]*/ : /^(?:\w+:\/\/[^/@]*(?=\/)|[^/]*$)|[^/]*$/g
    return (
      !text
        .replace(/[?#;\s].*/s, '')
        .replace(remaining, '')
        .includes(MARKER) && !/[?#;\s].*lavender/s.test(text)
    )
  }
  return REMAINING_PATHS.test(path) || OF_CLUSTER.test(path) || path.endsWith('enableFeatures/n')
}

/** Ways in which a secret gets into a text: alone, pasted after it, or as a part of a URI. */
const FORMS = [
  () => MARKER,
  (text) => `${text}-${MARKER}`,
  (text) => `${text}=${MARKER}`,
  (text) => `${text}\n  PIN: ${MARKER}`,
  (text) => `${text}?token=${MARKER}`,
  (text) => text.replace(/\/(?!.*\/)|$/, `/${MARKER}/`),
]

/** Copies of a value, each with the marker in one string or key, or in a new key. `place` tells these apart. */
function* plantings(value, path = '', place = '') {
  if (typeof value === 'string')
    for (const text of FORMS.map((form) => form(value))) yield { path, place, text, value: text }
  if (typeof value !== 'object' || value === null) return
  const entries = Object.entries(value)
  const isList = Array.isArray(value)
  const withEntry = (index, entry) =>
    isList ? value.with(index, entry[1]) : Object.fromEntries(entries.toSpliced(index, 1, entry))
  if (!isList) yield { path: `${path}/KEY`, place, text: MARKER, value: withEntry(entries.length, [MARKER, 5]) }
  for (const [index, [key, member]] of entries.entries()) {
    for (const text of isList ? [] : FORMS.map((form) => form(key)))
      yield { path: `${path}/KEY`, place: `${place}/${key}/KEY`, text, value: withEntry(index, [text, member]) }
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

/** A request to an unknown route is named after its whole path, whose query or later lines are replaced. */
const recordsOf = (trace, count) =>
  Array.from({ length: count }, (_, i) =>
    [trace.at[i], trace.typeOf(i), trace.nameAt(i).replace(/^([A-Z]+ \/[^?\s]*).*/s, '$1')].join(' '),
  )

const contentOf = async (fragment) => fragment + JSON.stringify(await decodeLink(fragment, inflate, builtIn))

describe.each(Object.entries(SCENARIOS))('a marker in the %s', (_, scenario) => {
  const secrets = plantings({ ...scenario, untilMs: UNTIL_MS })
    .filter(({ path, text, value }) => !isListed(path, text) && parseScenario(value).ok)
    .toArray()

  it('stays in the redacted scenario only at the listed places', () => {
    expect(parseScenario(scenario).error).toBeUndefined()
    const leaks = secrets.filter(({ value }) => JSON.stringify(redactForSharing(value).document).includes(MARKER))
    expect(leaks.map(({ path, text }) => `${path}: ${text}`)).toEqual([])
  })

  const places = [...Map.groupBy(secrets, ({ place }) => place)]
  it.each(places)('at %s is in no link, title, branch name or export, and the run stays the same', async (_, forms) => {
    const holds = async ({ path, text, value }) => {
      const { app, work } = nearApp()
      app.intents.openDocument(value, { name: '', base: null })
      app.playback.seekTime(UNTIL_MS)
      work()
      const session = app.store.getState()
      const original = currentBranch(session).trace
      const redacted = currentBranch(await redactedSession({ ...app, makeWorker: workerInThisThread }, session))
      const runOf = path === '/actions/n/path' ? recordsOf : (trace, count) => checksumOf(trace, count - 1)
      expect(runOf(redacted.trace, original.count), `${path}: ${text}`).toEqual(runOf(original, original.count))
      const texts = [
        await contentOf(await addressBarFragment(session)),
        await contentOf(await sharedLinkOf(session, app.panels.getState())),
        tabTitle(app),
        ...value.actions.map((action) => branchNameFromAction(WORDS, action).text),
        ...exportedTexts(redacted),
      ]
      expect(texts.join().match(new RegExp(`.{0,60}${MARKER}`, 'i'))?.[0], `${path}: ${text}`).toBeUndefined()
    }
    const seed = places.findIndex(([, one]) => one === forms)
    await fc.assert(fc.asyncProperty(fc.noBias(fc.constantFrom(...forms)), holds), { seed, numRuns: 1 })
  })
})

it.each([
  [{ key: 'args', value: `["${MARKER}"]` }, 'Set args to …'],
  [{ key: 'healthChecks[0].portIndex', value: '5' }, 'Set healthChecks[0].portIndex to 5'],
  [{ key: `cmd, env.${MARKER}, labels.a`, how: 'quote' }, 'Put quotes around the value of cmd, env.…'],
])('a branch that is named after the correction %j is shared as “%s”', (facts, expected) => {
  const from = { is: 'fix', does: 'correctValue', facts }
  expect(sharedBranchName({ name: fixBranchName(WORDS, from), made: { from } })).toBe(expected)
})
