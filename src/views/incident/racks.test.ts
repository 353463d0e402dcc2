// @module-tag long
import { getOrAdd } from '#base/collections.ts'
import { expect, it } from 'vitest'
import { verdictOf } from '#verification/truth/seed.fixture.ts'
import { overviewOfRun, scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { drawn, drawnText, LAPTOP } from './drawn.fixture.ts'
import { incidentProblems, momentOfResult, momentOfTime } from './incident.fixture.ts'
import { RACK_RUNS, RACK_VARIANTS } from './racks.fixture.ts'

const DOCUMENTS = { ...RACK_RUNS, ...RACK_VARIANTS }
const NAMES = Object.keys(DOCUMENTS)

const runs = new Map()
const runOf = (name: string) => getOrAdd(runs, name, () => overviewOfRun(DOCUMENTS[name]))
const resultOf = (name: string) => momentOfResult(runOf(name), DOCUMENTS[name].actions.at(-1))
const rowsOfKind = ({ items }, kind: string) => items.filter(({ row }) => row?.events?.kind === kind)

it.each(NAMES)('%s obeys the laws, and fits a laptop', (name) => {
  expect(incidentProblems(resultOf(name)).join('\n\n')).toBe('')
  expect(drawn(resultOf(name)).fits).toBe(true)
})

it.each(NAMES)('%s passes the test of truth', (name) => {
  const document = { ...DOCUMENTS[name], untilMs: Math.ceil(resultOf(name).now.at / 10_000 + 1) * 10_000 }
  expect(verdictOf({ document, scenario: scenarioOf(document) }).problems).toEqual([])
})

it('draws each run from its cause to its outcome', async () => {
  const texts = Object.keys(RACK_RUNS).map((name) => `# ${name}\n${drawnText(drawn(resultOf(name)))}\n`)
  await expect(texts.join('\n')).toMatchFileSnapshot('__golden__/racks.txt', '`npm run golden` writes it')
})

it.each(['rack-off', 'batch', 'too-many'])('%s shows one declined round, below a row that expands all', (name) => {
  const moment = resultOf(name)
  const collapsed = drawn(moment)
  expect(['offer', 'decline'].map((kind) => rowsOfKind(collapsed, kind).length)).toEqual([1, 1])
  const { row, text } = collapsed.items.find((item) => item.row?.id.startsWith('declined-'))
  const expanded = drawn(moment, LAPTOP, { view: { ...moment.view, open: [row.fold.ordinal] } })
  expect(expanded.items.find((item) => item.row?.id === row.id).row.fold.isOpen).toBe(true)
  expect(rowsOfKind(expanded, 'offer').length).toBeGreaterThan(1)
  const messages = rowsOfKind(expanded, 'offer').flatMap((item) => item.row.records)
  expect(text).toContain(`${messages.length} rounds declined`)
})

// There is no scan without merged chapters to compare with, so the number of losses is given here.
it.each([
  ['rack-cut', 5],
  ['rack-back', 5],
  ['first-dead', 5],
  ['batch', 7],
])('%s keeps the ids that links to single hosts have', (name, lossCount) => {
  const { trace, scenario } = runOf(name)
  const { history, chaptersById } = scanOf(trace, scenario)
  const idsOf = (origin: string) => [...chaptersById.keys()].filter((id) => id.startsWith(`${origin}-`))
  expect(idsOf('action')).toEqual(history.actions.map(({ ordinal }) => `action-${ordinal}`))
  expect(idsOf('loss')).toHaveLength(lossCount)
})

it('lists the chapters of other apps only when their line is expanded', () => {
  const moment = resultOf('rack-off')
  const losses = ({ shown }) => shown.chapters.filter(({ label }) => /^\/\w+ loses/.test(label))
  const line = drawn(moment).shown.lines.find(({ label }) => label === '4 other apps lose 14 instances')
  expect(losses(drawn(moment))).toHaveLength(1)
  expect(losses(drawn(moment, LAPTOP, { toggled: new Map([[line.id, true]]) }))).toHaveLength(5)
})

it('gives a request that is met in part its count, and the card of its last decline', () => {
  const { items, plan } = drawn(momentOfTime(runOf('too-many'), 480_000))
  expect(items[0].chapter.result).toMatch(/^11 of 14 running; waiting: /)
  expect(items.map(({ text }) => text)).toContain('5 rounds declined; filtered until 553 s')
  expect(rowsOfKind({ items }, 'offerWait')).toEqual([])
  expect(plan.pastWait.contents.kind).toBe('decline')
})
