import { beforeAll, expect, it } from 'vitest'
import { loadDictionary } from '#content/locales/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { parseAmounts, sumAmounts } from '#narration/cluster/amounts.ts'
import { flowSheetOf } from '#views/flow/sheet.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceAt, serviceOutagesOf } from '#facts/history/service.ts'
import { matchesRecord } from '#views/subjects/recordPattern.ts'
import { agentsAt } from '#facts/trace/seriesIndex.ts'
import { partTextFormatter } from '#features/lessons/views/placeholders.ts'
import { withAction } from '#model/scenario/edit.ts'
import { recordAt } from '#model/trace/decode.ts'
import { DEMO } from './demo.ts'
import { arrived, sent, taskStateSeenBy } from './events.ts'
import { played, scenarioOf, traceOf } from './runs.fixture.ts'

let run
beforeAll(async () => {
  run = await played(DEMO)
})

/** Parts count from 1. */
const stopOf = (part) => run.partPositions[part - 1].stop

/** The records that fit a pattern on the way to a part. */
function recordsOf(part, pattern, { trace } = run) {
  const ordinals = [...Array(stopOf(part).ordinal + 1).keys()].slice(stopOf(part - 1).ordinal + 1)
  return ordinals.filter((i) => matchesRecord(trace, i, pattern)).map((i) => recordAt(trace, i))
}

const offersOf = (part) =>
  recordsOf(part, sent('ResourceOffersMessage')).map(({ to, body }) => [
    to.replace('driver:', ''),
    ...body.offers.map(({ resources }) => parseAmounts(resources).cpus),
  ])
const hostsAt = (part) => agentsAt(run.trace, stopOf(part).ordinal).filter(({ active }) => active)
const total = (part) => sumAmounts(hostsAt(part).map(({ point }) => parseAmounts(point.total))).cpus
const used = (part, framework) =>
  sumAmounts(hostsAt(part).map(({ point }) => parseAmounts(point.used[framework] ?? ''))).cpus
const share = (part, framework) => (100 * used(part, framework)) / total(part)
const workload = (id, trace = run.trace, document = run.document) =>
  historyOf({ trace, scenario: scenarioOf(document) }).workload(id)
const hostsOfTasks = (id) => workload(id).tasks.map(({ agent }) => agent)
const requested = (id) => recordsOf(id === '/web' ? 2 : 7, sent('POST /v2/apps'))[0].body.body.cpus
const outageSeconds = () => serviceOutagesOf(workload('/web'), stopOf(6))[0].downMs / 1000

/** How long /web is down with the missed ping limit of DC/OS, in whole minutes. */
function minutesWithLimit(limit) {
  const { actions, ...cluster } = DEMO.scenario
  const document = {
    ...cluster,
    master: { maxAgentPingTimeouts: limit },
    actions: actions.slice(0, 2),
    untilMs: 400_000,
  }
  const trace = traceOf(document)
  const [outage] = serviceOutagesOf(workload('/web', trace, document), { ordinal: trace.count - 1, at: 400_000 })
  return Math.round(outage.downMs / 60_000)
}

/** For each part, the figures of its title, text and question in their order, as the trace gives them. */
const FIGURES = [
  () => [total(1), requested('/web')],
  () => [],
  () => [],
  () => [],
  () => [],
  () => [20, minutesWithLimit(20)],
  () => {
    const [[, ...offered]] = offersOf(7)
    return [total(7) - used(7, 'marathon'), requested('/api'), Math.max(...offered)]
  },
  () => [used(10, 'batch'), used(8, 'marathon'), total(8), offersOf(9)[0][1]],
  () => [total(9), used(9, 'marathon')],
  () => [used(10, 'batch'), share(10, 'batch'), share(10, 'marathon')],
  () => [],
]

const figuresIn = (text) => [...text.replaceAll(/agent-\d/g, '').matchAll(/\d+/g)].map(Number)
const ascending = (figures) => figures.toSorted((a, b) => a - b)

it('takes every figure in its texts from the run, in both languages', { tags: 'long' }, async () => {
  const [en, zh] = await Promise.all(['en', 'zh'].map(async (lang) => makeWords(lang, await loadDictionary(lang))))
  expect(DEMO.parts).toHaveLength(FIGURES.length)
  for (const [n, { title, text, question, progress, notes }] of DEMO.parts.entries()) {
    const figuresOf = (words, ...texts) => figuresIn(texts.map(partTextFormatter(words, DEMO, run.trace, n)).join(' '))
    const expected = FIGURES[n]()
    expect(figuresOf(en, title, text, question?.text), title.en).toEqual(expected)
    expect(ascending(figuresOf(zh, title, text, question?.text)), title.zh).toEqual(ascending(expected))
    const inNotes = n === 8 ? [1, 13] : [] // DC/OS 1.13.
    for (const words of [en, zh]) {
      expect(figuresOf(words, progress), title.en).toEqual(n === 6 ? [requested('/api')] : [])
      expect(figuresOf(words, notes), title.en).toEqual(inNotes)
    }
  }
})

it('tells the launch as it happens', () => {
  expect(offersOf(2)).toEqual([['marathon', 1, 6, 3]])
  expect(recordsOf(2, arrived('ACCEPT'))).toEqual([])
  expect(recordsOf(3, arrived('ACCEPT'))).toHaveLength(1)
  expect(recordsOf(3, arrived('DECLINE'))).toHaveLength(2)
  expect(recordsOf(4, arrived('RegisterExecutorMessage'))).toHaveLength(1)
  expect([3, 4, 5, 6].map((part) => serviceAt(workload('/web'), stopOf(part).ordinal))).toEqual([0, 1, 0, 1])
  expect(hostsOfTasks('/web')).toEqual(['agent-2', 'agent-3'])
})

it('counts five missed pings, and calls the nearest guess at the outage right', () => {
  const missedPings = [5, 6].map((part) => recordsOf(part, { type: 'lost', where: { name: 'PingSlaveMessage' } }))
  const [unreachable] = recordsOf(6, taskStateSeenBy('TASK_UNREACHABLE', 'master'))
  // The master sends one more ping as it gives up.
  expect(missedPings.flat().filter(({ at }) => at < unreachable.at - 100)).toHaveLength(5)
  const right = DEMO.parts[4].question.answers.find(({ correct }) => correct)
  expect(figuresIn(right.text.en)).toEqual([Math.round(outageSeconds() / 10) * 10])
})

it('gives each offer of the competition to the smaller share', () => {
  expect([used(9, 'batch'), used(9, 'marathon')]).toEqual([0, 2])
  expect(offersOf(9)).toEqual([['batch', 6]])
  expect(offersOf(10)).toEqual([['marathon', 2]])
  expect([share(10, 'batch'), share(10, 'marathon')]).toEqual([40, 20])
  expect([used(11, 'batch'), used(11, 'marathon')]).toEqual([0, 4])
  expect(hostsOfTasks('train')).toEqual(['agent-2', 'agent-2'])
})

it('stops where no row of Flow is under way, except for the launch that an accept begins', () => {
  const { rows } = flowSheetOf({ trace: run.trace, scenario: scenarioOf(run.document) })
  const cut = run.partPositions.flatMap(({ stop }) =>
    rows.filter((row) => row.records[0] <= stop.ordinal && stop.ordinal < row.stop),
  )
  expect(cut.filter(({ kind }) => kind !== 'launch')).toEqual([])
})

it.each(DEMO.next.choices)('leaves both apps serving after $text.en', { tags: 'long' }, ({ actions: [action] }) => {
  const atMs = stopOf(11).at + 1
  const document = { ...withAction(run.document, { ...action, atMs }), untilMs: atMs + 30_000 }
  const trace = traceOf(document)
  const apps = ['/web', '/api'].map((id) => workload(id, trace, document))
  expect(apps.map((app) => serviceAt(app, trace.count - 1))).toEqual([1, 1])
  expect(apps[0].tasks).toHaveLength(action.do === 'crashMaster' ? 2 : 3)
})

it('gives no answer away, and says in its ending that DC/OS orders offers differently', () => {
  expect(JSON.stringify(DEMO.parts[7].question.answers)).not.toMatch(/less|first|share/)
  expect([DEMO.takeaways[2].en, DEMO.review[2].explanation.en].join()).toMatch(/plain Mesos.*plain Mesos/)
})
