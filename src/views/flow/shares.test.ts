// @module-tag long
import { makeRng, nextInt } from '#base/rng.ts'
import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { shareSeries, sortersSeries } from '#model/trace/series.ts'
import { simulate } from '#sim/simulate.ts'
import { seeds } from '#verification/truth/seeds.fixture.ts'
import { once } from '#base/once.ts'
import { describe, expect, it } from 'vitest'
import { parseAmounts } from '#narration/cluster/amounts.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { momentOfRecord } from '#facts/trace/moment.ts'
import { contestedSharesAt } from './shares.ts'
import { flowSheetOf } from './sheet.ts'
import { rowLabel } from './texts.ts'

const WORDS = makeWords('en', en)
const ROLES = { marathon: '*', batch: 'batch' }

/** An app and a job that want more than the cluster has. Later the job's role gets another weight. */
function competitionOf(seed) {
  const rng = makeRng(seed, 'competition')
  const pick = (...values) => values[nextInt(rng, 0, values.length - 1)]
  const size = () => ({ cpus: pick(0.5, 1, 2), mem: pick(256, 1024, 2048) })
  const hosts = pick(2, 3, 4)
  const scenario = scenarioOf({
    version: 1,
    agents: [{ id: 'agent', count: hosts, resources: 'cpus:4;mem:4096;ports:[31000-31999]' }],
    frameworks: [
      { id: 'marathon', kind: 'marathon' },
      { id: 'batch', kind: 'batch', role: 'batch', suppressWhenIdle: true, tasks: [] },
    ],
    actions: [
      {
        atMs: 9000,
        do: 'submitApp',
        framework: 'marathon',
        app: { id: '/api', cmd: './serve', instances: 40, ...size() },
      },
      { atMs: 9000, do: 'submitTasks', framework: 'batch', tasks: [{ id: 'job', count: 400, runMs: 6000, ...size() }] },
      { atMs: 25_000, do: 'setWeight', role: 'batch', weight: 3 },
    ],
    untilMs: 40_000,
  })
  const { trace } = simulate(scenario)
  const pointAt = (name, ordinal) => {
    const series = trace.series.get(name)
    const index = series ? trace.pointIndexAt(series, ordinal) : -1
    return index < 0 ? null : { value: series.values[index], ...trace.pointBody(series, index) }
  }
  return { hosts, trace, pointAt, sheet: flowSheetOf({ trace, scenario }) }
}

const percentagesIn = (label) => [...label.matchAll(/(\d+)%/g)].map(([, percent]) => Number(percent))

describe.each(seeds(2, { nightly: 60 }))('the shares in the competition of seed %i', (seed) => {
  const competition = once(() => competitionOf(seed))

  it('are the allocator’s own in the boxes, and appear only while both schedulers want offers', () => {
    const { trace, pointAt, sheet } = competition()
    const settled = Array.from({ length: trace.count - 1 }, (_, i) => i).filter((i) => trace.at[i] < trace.at[i + 1])
    const shown = settled.flatMap((i) => contestedSharesAt(momentOfRecord(sheet.run, i)).map((box) => ({ ...box, i })))
    for (const { framework, share, used, offered, weight, i } of shown) {
      expect(used.held / used.total + offered).toBeCloseTo(share, 9)
      expect(share).toBeCloseTo(pointAt(shareSeries(ROLES[framework], framework), i)?.value ?? 0, 9)
      expect(weight).toBe(pointAt(shareSeries(ROLES[framework]), i)?.weight ?? 1)
      expect(offered).toBeGreaterThanOrEqual(0)
      expect(offered).toBeLessThanOrEqual(share)
    }
    expect(shown.some(({ offered }) => offered > 0)).toBe(true)
    expect(shown.some(({ weight }) => weight === 3)).toBe(true)
    expect(shown.filter(({ i }) => trace.at[i] > 8000 && trace.at[i] < 9000)).toEqual([])
  })

  it('are the allocator’s own in the labels of offers', () => {
    const { hosts, trace, pointAt, sheet } = competition()
    /** Adds the allocation's earlier grants to what the framework held before it. */
    const figureOf = (framework, { allocation, position }) => {
      const { held = {} } = pointAt(shareSeries(ROLES[framework], framework), allocation - 1) ?? {}
      const { grants } = trace.body(allocation)
      const { turns } = pointAt(sortersSeries(), allocation)
      const earlier = grants.filter((grant, index) => turns[index] < position && grant.framework === framework)
      const partOf = (name, total) =>
        earlier.reduce((sum, { resources }) => sum + parseAmounts(resources)[name], (held[name] ?? 0) / 1000) /
        (hosts * total)
      const weight = pointAt(shareSeries(ROLES[framework]), allocation)?.weight ?? 1
      return Math.round((100 * Math.max(partOf('cpus', 4), partOf('mem', 4096))) / weight)
    }
    const labelled = sheet.rows
      .filter(({ turn }) => turn)
      .map((row) => ({ row, figures: percentagesIn(rowLabel(sheet.run, WORDS, row, Infinity)) }))
      .filter(({ figures }) => figures.length > 0)
    expect(labelled.length).toBeGreaterThan(0)
    for (const { row, figures } of labelled) {
      const rival = row.framework === 'batch' ? 'marathon' : 'batch'
      const expected = [figureOf(row.framework, row.turn), figureOf(rival, row.turn)]
      expect(figures).toEqual(expected)
    }
  })
})
