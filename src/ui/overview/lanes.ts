/** The lanes of the Overview and their positions. */
import type { LaneId, Row } from '#derive/overview/chapter.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { scalePoint } from 'd3'

export interface Lanes {
  readonly ids: readonly LaneId[]
  /** Frameworks of the open chapter that share the last scheduler's lane for lack of room. */
  readonly more: number
  /** Position of a lane, px. */
  readonly x: (lane: LaneId) => number
  /** Distance between two lanes, px. */
  readonly step: number
}

/** Least distance between lanes, px. */
const MIN_STEP = 64

function lanesIn(rows: readonly Row[]): ReadonlySet<LaneId> {
  return new Set(rows.flatMap(({ hops, lane }) => (lane ? [lane] : hops.flatMap(({ from, to }) => [from, to]))))
}

/** All schedulers if there is room, so that lanes stay in place between chapters; else those of the open chapter. */
export function lanesOf(
  scenario: { readonly frameworks: readonly Pick<Scenario['frameworks'][number], 'id' | 'kind'>[] },
  rows: readonly Row[],
  width: number,
): Lanes {
  const used = lanesIn(rows)
  const all = scenario.frameworks.map(({ id }): LaneId => `framework:${id}`)
  const hasClient = used.has('client') || scenario.frameworks.some(({ kind }) => kind === 'marathon' || kind === 'bcs')
  const room = Math.min(4, Math.max(1, Math.floor(width / MIN_STEP) - (hasClient ? 4 : 3)))
  const involved = all.filter((lane) => used.has(lane))
  const wanted = all.length <= room || involved.length === 0 ? all : involved
  const schedulers = wanted.slice(0, room)
  const ids: LaneId[] = [...(hasClient ? (['client'] as const) : []), ...schedulers, 'master', 'agents', 'executors']
  const scale = scalePoint<LaneId>().domain(ids).range([0, width]).padding(0.5)
  const shared = scale(schedulers.at(-1) ?? 'master') as number
  return { ids, more: Math.max(0, involved.length - room), x: (lane) => scale(lane) ?? shared, step: scale.step() }
}
