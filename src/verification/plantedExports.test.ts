// @module-tag long
import { figureText, singleFigure } from '#derive/figure/figureText.ts'
import { handoutFigures, wholeRunFigure } from '#derive/figure/runFigures.ts'
import { DEFAULT_VIEW } from '#derive/view.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { KINDS } from '#model/secrets/kinds.fixture.ts'
import { redact } from '#model/secrets/redact.ts'
import { simulate } from '#sim/simulate.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { actionLabel } from '#ui/acting/actionLabel.ts'
import { flowFigureAt, flowNotes, flowText } from '#ui/flow/flowFigure.ts'
import { fixBranchName } from '#ui/panels/explain/why/displayText.ts'
import { expect, it } from 'vitest'

const PLANTED = 'lavender'
const VIEWS = [
  { ...DEFAULT_VIEW, figure: 'overview' },
  ...[1, 2, 3].map((depth) => ({ ...DEFAULT_VIEW, depth, follow: { kind: 'all' } })),
]

/** Copies of a value, each with the planted text in one place: in a query, on a further line, or in a key. */
function* plantings(value) {
  if (typeof value === 'string') yield /^\/|^http/.test(value) ? `${value}?token=${PLANTED}` : `${value}\n${PLANTED}`
  if (typeof value !== 'object') return
  if (!Array.isArray(value)) yield { ...value, [`TOKEN ${PLANTED}`]: 5 }
  for (const [key, member] of Object.entries(value))
    for (const planted of plantings(member))
      yield Array.isArray(value) ? value.with(Number(key), planted) : { ...value, [key]: planted }
}

/** Every text that a picture, a diagram's text or a handout takes from the run. */
function exportedTexts(scenario): readonly string[] {
  const { trace } = simulate(scenario)
  const now = { trace, scenario, ordinal: trace.count - 1, at: trace.at[trace.count - 1] }
  const flow = flowFigureAt(now, WORDS, { minPx: Infinity })
  return [
    ...scenario.actions.map((action) => actionLabel(WORDS, action)),
    ...VIEWS.map((view) => figureText('mermaid', singleFigure(wholeRunFigure(now, WORDS, view)), WORDS)),
    ...handoutFigures(now, VIEWS[0], WORDS).map(({ figure, steps }) => JSON.stringify([figure.heading, steps])),
    flowText('plantuml', flow, {}, WORDS),
    JSON.stringify(flowNotes(flow, WORDS, new Set())),
  ]
}

const submit = (action) => ({ ...action, atMs: 1500 })
const [SUBMIT_APP] = KINDS.app.actions
const failing = (step) => ({ atMs: 1, do: 'failLaunches', step })
const UPDATE = {
  atMs: 3000,
  framework: 'marathon',
  do: 'updateApp',
  force: true,
  app: {
    id: '/web',
    cmd: 'serve',
    env: { A: 'b' },
    labels: { a: 'b' },
    fetch: [{ uri: 'https://repo.example/b.tgz' }],
  },
}
const RESTART = { atMs: 3000, framework: 'marathon', do: 'request', method: 'POST', path: '/v2/apps/web/restart' }

it.each([
  ...Object.entries(KINDS).flatMap(([kind, scenario]) =>
    scenario.actions.map((action) => [kind, scenario, [], action]),
  ),
  ['update', KINDS.app, [submit(SUBMIT_APP)], UPDATE],
  ['restart', KINDS.app, [submit(SUBMIT_APP)], RESTART],
  ['unknown route', KINDS.app, [], { ...RESTART, path: '/v2/other' }],
  ['failed download', KINDS.app, [failing('fetch')], KINDS.app.actions[1]],
])('no export has a value that Share replaces: %s', { timeout: 250_000 }, (_, base, earlier, action) => {
  const leaks = new Set()
  let count = 0
  for (const planted of plantings(action)) {
    const document = { ...base, actions: [...earlier, planted], untilMs: 7000 }
    const parsed = parseScenario(document)
    if (!parsed.ok || JSON.stringify(redact(document).document).includes(PLANTED)) continue
    count += 1
    for (const text of exportedTexts(parsed.value))
      for (const [leak] of text.matchAll(new RegExp(`.{0,70}${PLANTED}.{0,30}`, 'g'))) leaks.add(leak.slice(-60))
  }
  expect(count).toBeGreaterThan(0)
  expect([...leaks]).toEqual([])
})

it('a branch that is named after a correction omits its text', () => {
  const nameFor = (value) => fixBranchName(WORDS, { does: 'correctValue', facts: { key: 'args', value } })
  expect([`["${PLANTED}"]`, '5'].map(nameFor)).toEqual(['Set args to …', 'Set args to 5'])
})

it.each([{}, { env: { A: 'b' } }])('an accepted update does not name a variable that Share replaces: %j', (before) => {
  const app = { id: '/web', cmd: 'sleep 99', ...before }
  const update = {
    ...UPDATE,
    app: { id: '/web', labels: { a: 'b' }, env: { ...before.env, [`TOKEN ${PLANTED}`]: 'x' } },
  }
  const actions = [{ ...submit(SUBMIT_APP), app }, update]
  const texts = exportedTexts(parseScenario({ ...KINDS.app, actions, untilMs: 7000 }).value).join('\n')
  expect(texts.match(/Update \/web: .*/)[0]).toContain('env')
  expect(texts).not.toContain(PLANTED)
})
