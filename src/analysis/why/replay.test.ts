import { describe, expect, it } from 'vitest'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { jsonLine } from '#model/trace/decode.ts'
import type { AppPoint } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { cluster, submit } from './incidents.fixture.ts'
import { Replay } from './replay.ts'
import { prepareTestRuns } from './testRuns.ts'

const DOCUMENT = cluster(
  [{ id: 'a', resources: 'cpus:2;mem:2048' }],
  [submit(2000, { id: '/one', cpus: 1 }), submit(20_000, { id: '/two', cpus: 1.5 })],
)

function done<T>(steps: Generator<void, T>): T {
  for (;;) {
    const { done: isDone, value } = steps.next()
    if (isDone === true) return value
  }
}

function described(replay: Replay | null): { lines: string[]; series: string } {
  if (!replay) throw new Error('it cannot be run')
  done(replay.advance(60_000))
  const { trace } = replay
  return { lines: Array.from({ length: trace.count }, (_, i) => jsonLine(trace, i)), series: seriesOf(trace) }
}

function seriesOf(trace: TraceStore): string {
  const all = [...trace.series.values()].map((series) => [
    series.name,
    series.ordinals,
    series.values,
    series.points.map((_, k) => trace.pointBody(series, k)),
  ])
  return JSON.stringify(all)
}

const change = (n: number, cpus: number): ScenarioDocument =>
  ({
    ...DOCUMENT,
    actions: (DOCUMENT.actions ?? []).map((action, k) =>
      k === n && action.do === 'submitApp' ? { ...action, app: { ...action.app, cpus } } : action,
    ),
  }) as ScenarioDocument

describe('a replay of a changed document', () => {
  const changed = [change(1, 1), change(0, 0.5), { ...DOCUMENT, seed: 9 }]
  const from = (documents: readonly ScenarioDocument[]) =>
    done(prepareTestRuns(DOCUMENT, documents, { questionMs: 30_000, untilMs: 60_000 }))

  it.each([
    ['late', 0],
    ['early', 1],
    ['from the start', 2],
  ])('has the same records as a separate run: %s', (_, n) => {
    const document = changed[n] as ScenarioDocument
    const alone = done(prepareTestRuns(document, [], { questionMs: 0, untilMs: 60_000 }))?.unchanged() ?? null
    expect(described(from(changed)?.changed(document) ?? null)).toEqual(described(alone))
  })

  it('does not affect the original run', () => {
    const replays = from(changed)
    for (const document of changed) described(replays?.changed(document) ?? null)
    const alone = done(prepareTestRuns(DOCUMENT, [], { questionMs: 0, untilMs: 60_000 }))?.unchanged() ?? null
    expect(described(replays?.unchanged() ?? null)).toEqual(described(alone))
  })

  it('shares the beginning if the change is late', () => {
    const replay = from(changed)?.changed(changed[0] as ScenarioDocument)
    const { trace } = replay as Replay
    expect(trace.at[trace.count - 1]).toBeGreaterThan(15_000)
  })

  it('counts the events of an existing run towards the budget', () => {
    const existing = done(Replay.runToQuestion(DOCUMENT, 1000, 60_000))
    const runs = done(prepareTestRuns(DOCUMENT, [], { questionMs: 1000, untilMs: 60_000, existing }))
    const before = runs.meter.events
    done(runs.unchanged().advance(5000))
    expect(runs.meter.events).toBeGreaterThan(before)
  })

  it('is null for an invalid document', () => {
    expect(from([])?.changed({ ...DOCUMENT, agents: [{ id: '' }] })).toBeNull()
  })

  it('has series of the app in focus only, with its instances where more of them serve', () => {
    const steps = prepareTestRuns(DOCUMENT, [], { questionMs: 0, untilMs: 60_000, focus: { app: '/one', serving: 0 } })
    const replay = done(steps)?.unchanged() ?? null
    described(replay)
    const { trace } = replay as Replay
    expect([...trace.series.keys()].filter((name) => name.startsWith('app/'))).toEqual(['app/marathon//one'])
    const series = trace.series.get('app/marathon//one')
    const points = series?.timesMs.map((_, k) => trace.pointBody(series, k) as AppPoint) ?? []
    expect(points.map(({ serving = 0, tasks }) => tasks.length > 0 === serving > 0)).not.toContain(false)
    expect(points.at(-1)?.serving).toBe(1)
  })
})
