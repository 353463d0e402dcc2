// @module-tag long
import { en } from '#content/locales/en/index.ts'
import { zh } from '#content/locales/zh/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { recordAt } from '#model/trace/decode.ts'
import { simulate } from '#sim/simulate.ts'
import { fuzzRun } from '#verification/fuzz/fuzz.ts'
import { seeds } from '#verification/truth/seeds.fixture.ts'
import { userRun } from '#verification/truth/userRun.fixture.ts'
import { once } from '#base/once.ts'
import { makeRng, nextInt } from '#base/rng.ts'
import { describe, expect, it } from 'vitest'
import { parseAmounts } from '#narration/cluster/amounts.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { agentViews } from '#narration/cluster/agents.ts'
import { launchInfoOf } from '#facts/history/launches.ts'
import { momentOfRecord } from '#facts/trace/moment.ts'
import { taskBarsOf } from './bars.ts'
import { explainFlowRow } from './explain.ts'
import { bottomOf, flowSheetOf, referenceOf } from './sheet.ts'
import { rowLabel, verdictText } from './texts.ts'

const LANGUAGES = [makeWords('en', en), makeWords('zh', zh)]

/** An app that keeps crashing, and another that is submitted meanwhile. */
function withCrashLoop(seed) {
  const submit = (atMs, app) => ({ atMs, do: 'submitApp', framework: 'marathon', app: { cpus: 1, mem: 32, ...app } })
  const crash = { id: '/crash', cmd: `sleep ${seed % 3}; exit 1`, instances: 1 + (seed % 2) }
  return {
    version: 1,
    seed,
    agents: [{ id: 'agent', count: 2, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [submit(2000, crash), submit(40_000, { id: '/web', cmd: './serve', cpus: 1 + (seed % 5) })],
    untilMs: 80_000,
  }
}
const GENERATORS = {
  user: (seed) => userRun(seed).document,
  random: (seed) => fuzzRun(seed).document,
  crashing: withCrashLoop,
}

function flowOf(document) {
  const scenario = scenarioOf(document)
  const { trace } = simulate(scenario)
  return { scenario, trace, sheet: flowSheetOf({ trace, scenario }) }
}

/** The rows and bars that are on the sheet at a cursor. */
function drawnAt(sheet, cursor) {
  const rows = sheet.rows.filter(({ stop }) => stop <= cursor)
  const bars = taskBarsOf(sheet.run).filter(({ from }) => from <= cursor)
  return {
    rows: rows.map((row) => ({ ...row, rounds: row.rounds.filter((last) => last <= cursor) })),
    bars: bars.map(({ task, ranges, from }) => ({ id: task.id, agent: task.agent, ranges, from })),
  }
}

const launchedIds = ({ body }) => (body.taskGroup?.tasks ?? [body.task]).map(({ taskId }) => taskId)
const isLaunch = ({ type, from, name }) =>
  type === 'sent' && from === 'master' && /^RunTask(?:Group)?Message$/.test(name)

describe.each(Object.keys(GENERATORS))('Flow in a %s run', (kind) => {
  describe.each(seeds(2, { nightly: 60 }))('of seed %i', (seed) => {
    const run = once(() => {
      const document = GENERATORS[kind](seed)
      const flow = flowOf(document)
      const records = Array.from({ length: flow.trace.count }, (_, i) => recordAt(flow.trace, i))
      return { ...flow, document, records }
    })

    it('has its rows in the order of time, one below the other', () => {
      const { rows } = run().sheet
      expect(rows.length).toBeGreaterThan(3)
      for (const [index, row] of rows.slice(1).entries()) {
        expect(row.fromMs).toBeGreaterThanOrEqual(rows[index].fromMs)
        expect(row.stop).toBeGreaterThanOrEqual(Math.max(row.last, rows[index].stop))
        expect(row.top).toBeGreaterThanOrEqual(bottomOf(rows[index]))
      }
    })

    it('draws every action and every launch once, with the hosts and tasks of the trace', () => {
      const { sheet, records } = run()
      // The decisions behind one message with offers share its record.
      const drawn = sheet.rows.flatMap((row) => row.records.map((record) => `${record} ${referenceOf(row).rowId}`))
      expect(new Set(drawn).size).toBe(drawn.length)
      const indexOf = ({ ordinal, rowId }) => sheet.indexOfRecord(ordinal, rowId)
      expect(sheet.rows.map(referenceOf).map(indexOf)).toEqual([...sheet.rows.keys()])
      // The run may end while a message is under way.
      const lastDrawn = records.findLast(({ at }) => at < records.at(-1).at - 1000).i
      const isAction = (record) => record.type === 'action' && record.do !== 'call'
      const wanted = records.filter((record) => record.i <= lastDrawn && (isAction(record) || isLaunch(record)))
      const isCounted = ({ i }) => sheet.indexOfLoop(sheet.run.arrivalOrLossOf(i)) >= 0
      expect(wanted.filter((record) => sheet.indexOfRecord(record.i) < 0 && !isCounted(record))).toEqual([])
      for (const row of sheet.rows.filter((one) => one.kind === 'launch')) {
        const sent = row.records.map((i) => records[i])
        expect(new Set(row.lanes)).toEqual(new Set(sent.map(({ to }) => to)))
        expect(new Set(row.tasks)).toEqual(new Set(sent.flatMap(launchedIds)))
      }
    })

    it('puts each task on the host that launched it, within its CPUs and beside the other tasks', () => {
      const { sheet, records } = run()
      const bars = taskBarsOf(sheet.run)
      for (const bar of bars) {
        const { task, ranges, from } = bar
        const launch = records.find(
          (one) =>
            isLaunch(one) &&
            one.i > task.acceptOrdinal &&
            one.body.frameworkId === task.frameworkId &&
            launchedIds(one).includes(task.id),
        )
        if (launch && task.acceptOrdinal >= 0 && launch.at - records[from].at < 10) expect(task.agent).toBe(launch.to)
        const { cpus } = agentViews(momentOfRecord(sheet.run, from)).find(({ id }) => id === task.agent).total
        for (const range of ranges) expect(0 <= range.from && range.from <= range.to && range.to <= cpus).toBe(true)
        const others = bars.filter(
          (one) => one !== bar && one.task.agent === task.agent && one.from <= from && from < one.to,
        )
        const sizeOf = (one) => one.ranges.reduce((sum, range) => sum + range.to - range.from, 0)
        const isFirst = !others.some((one) => one.task.executor === task.executor)
        const executor = isFirst ? launchInfoOf(sheet.run.trace, task)?.executor : undefined
        const wantedCpus = parseAmounts(task.resources).cpus + parseAmounts(executor?.resources ?? '').cpus
        if (task.resources === '' || others.reduce((sum, one) => sum + sizeOf(one), wantedCpus) > cpus + 1e-6) continue
        expect(sizeOf(bar)).toBeCloseTo(wantedCpus)
        const overlaps = (a, b) => a.from < b.to && b.from < a.to
        expect(others.filter((one) => one.ranges.some((a) => ranges.some((b) => overlaps(a, b))))).toEqual([])
      }
    })

    it('gives each host the answer that its offer got, and a shortage only if there is one', () => {
      const { sheet, records } = run()
      for (const row of sheet.rows.filter((one) => one.kind === 'accept' || one.kind === 'decline')) {
        for (const { id, agent, resources, isAccepted, reason } of row.verdicts) {
          const answer = row.records.map((i) => records[i]).find(({ body }) => body.offerIds.includes(id))
          expect(answer.name).toBe(isAccepted ? 'ACCEPT' : 'DECLINE')
          expect(row.lanes).toContain(agent)
          if (reason?.reason === 'InsufficientCpus' && !resources.includes('cpus(') && reason.needed)
            expect(parseAmounts(resources).cpus).toBeLessThan(Number(reason.needed))
        }
      }
    })

    it('has a label and an explanation for every row, in both languages', () => {
      const { sheet } = run()
      const kinds = new Map(sheet.rows.map((row) => [`${row.kind} ${row.key.split(' ')[0].replace(/\d+/, '')}`, row]))
      for (const words of LANGUAGES)
        for (const [name, row] of kinds) {
          const label = row.kind === 'action' ? 'an action' : rowLabel(sheet.run, words, row, Infinity)
          const { headline, sentences } = explainFlowRow(sheet.run, words, row, label)
          const reasons = row.verdicts.map((verdict) => verdictText(sheet.run, words, row, verdict).reason)
          for (const text of [label, headline, sentences.join(' '), ...reasons]) {
            expect(text, `${name}: ${headline}`).not.toBe('')
            expect(text, name).not.toMatch(/\{\w+\}|undefined|^ | $/)
          }
        }
    })

    it('keeps all that is drawn when the user acts, and resumes with the rows of a fresh sheet', () => {
      const { sheet, scenario, trace, document } = run()
      const rng = makeRng(seed, 'flow')
      for (const action of [{ do: 'powerOff', agent: scenario.agents[0].id }, { do: 'crashMaster' }]) {
        const { stop } = sheet.rows[nextInt(rng, 0, sheet.rows.length - 1)]
        const atMs = Math.floor(trace.at[stop]) + 1
        const earlier = document.actions.filter((one) => (one.atMs ?? 0) < atMs)
        const edited = flowOf({ ...document, actions: [...earlier, { ...action, atMs }], untilMs: atMs + 20_000 })
        const before = drawnAt(sheet, stop)
        const after = drawnAt(edited.sheet, stop)
        expect(after.rows.slice(0, before.rows.length)).toEqual(before.rows)
        expect(after.bars).toEqual(before.bars)

        const resumed = flowSheetOf({ trace: trace.fork(trace.count), scenario })
        const kept = resumed.rows.filter((row) => row.stop <= stop)
        resumed.resume(edited.trace, stop + 1)
        resumed.read(edited.trace, edited.scenario)
        expect(resumed.rows).toEqual(edited.sheet.rows)
        // A row that is the same object is not drawn again.
        expect(kept.filter((row, index) => row !== resumed.rows[index])).toEqual([])
      }
    })
  })
})
