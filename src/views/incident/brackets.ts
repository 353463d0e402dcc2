/** Marks the outage, shortfall, surplus or wait that a result reports. Positions are indexes of the bars' anchors. */
import { partitionPoint } from '#base/search.ts'
import { sum } from 'd3'
import { serviceOutagesOf } from '#facts/history/service.ts'
import { IN_FLIGHT_MS } from '#facts/history/steps.ts'
import { roundedTime } from '#narration/text/phrases.ts'
import type { Measure } from '#narration/result/measure.ts'
import type { Result } from '#narration/result/types.ts'
import { lengthOf } from './reportedWaits.ts'
import type { IncidentContext, Wording } from './types.ts'

export interface Extent {
  readonly from: number
  readonly to: number
}

export interface Bracket {
  readonly extents: readonly Extent[]
  readonly lines: readonly string[]
  readonly isTrouble: boolean
}

interface Anchor {
  readonly atMs: number
}

/** The rounds of an upgrade are a few milliseconds apart, and get one bracket. */
function joinedPeriods(periods: Measure['periods']): Measure['periods'] {
  const joined: Measure['periods'][number][] = []
  for (const period of periods) {
    const last = joined.at(-1)
    if (last && period.fromMs - last.toMs < IN_FLIGHT_MS) joined.splice(-1, 1, { ...period, fromMs: last.fromMs })
    else joined.push(period)
  }
  return joined
}

function bracketOf({ words, phrases }: Wording, measure: Measure, anchors: readonly Anchor[]): Bracket | null {
  const { kind, ms, count = 0, expected = 0 } = measure
  const periods = joinedPeriods(measure.periods)
  const positionOf = (atMs: number) => partitionPoint(0, anchors.length, (k) => (anchors[k] as Anchor).atMs < atMs)
  const extents = periods
    .map(({ fromMs, toMs, open }) => ({ from: positionOf(fromMs), to: open ? anchors.length : positionOf(toMs) }))
    .map(({ from, to }) => ({ from: Math.max(0, Math.min(from, to - 1)), to }))
    .filter(({ from, to }) => from < to)
  const lines = words.t(`bracket.${kind}`, { count, expected }).split('\n')
  if (ms) lines.push(roundedTime(phrases, ms), ...(periods.length > 1 ? [words.t('bracket.total')] : []))
  const isTrouble = kind === 'down' || kind === 'surplus' || periods.some(({ open }) => open)
  return extents.length > 0 ? { extents, lines, isTrouble } : null
}

/** The parts of some extents that lie outside the `holes`, which are in ascending order. */
function without(extents: readonly Extent[], holes: readonly Extent[]): readonly Extent[] {
  return extents.flatMap(({ from, to }) =>
    [from, ...holes.map((hole) => hole.to)]
      .map((start, index) => ({ from: Math.max(from, start), to: Math.min(to, holes[index]?.from ?? to) }))
      .filter((part) => part.from < part.to),
  )
}

/** An app that is degraded now may have been down before. That part gets a bracket of its own. */
export function bracketsOf(context: IncidentContext, result: Result | null, anchors: readonly Anchor[]) {
  const { measure, subject } = result ?? {}
  const bracket = measure ? bracketOf(context, measure, anchors) : null
  if (!bracket || !subject || measure?.kind !== 'degraded') return { bracket, downBracket: null }
  const periods = serviceOutagesOf(subject, context.now).flatMap((outage) =>
    measure.periods
      .map(({ fromMs, toMs }) => ({ fromMs: Math.max(fromMs, outage.fromMs), toMs: Math.min(toMs, outage.toMs) }))
      .filter((part) => lengthOf(part) > 0),
  )
  const downBracket = bracketOf(context, { kind: 'down', periods, ms: sum(periods, lengthOf) }, anchors)
  const extents = without(bracket.extents, downBracket?.extents ?? [])
  return extents.length > 0
    ? { bracket: { ...bracket, extents }, downBracket }
    : { bracket: downBracket, downBracket: null }
}
