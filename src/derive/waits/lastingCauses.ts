/**
 * Joins the stretches of one period into waits: one for each cause that has held for `LASTING_MS`. A briefer cause
 * (lower case) counts towards the next wait, or else towards the last.
 *
 *     stretches   |a|B-------|c|B----|d|E--------|f|g|f|g|f|g|f|H-------|i|
 *     waits       |B-----------------|E----------|f------------|H---------|
 *
 * Where brief causes alternate for long, they get a wait of their own, named after the one that held longest.
 */
import type { Why } from '#model/explanation.ts'
import { isObstacle } from './causeClasses.ts'
import { hasSameCause } from './stretches.ts'
import { LASTING_MS } from '../history/thresholds.ts'
import type { RecordStamp, Span, Wait } from '../history/types.ts'

const MAX_BRIEF_CAUSES_MS = 2 * LASTING_MS
/** An obstacle is not blamed for the beginning of a period if it arose at least this much later. */
const LATE_OBSTACLE_MS = 1000

export interface JoinedWait extends Span<Wait> {
  /** False if it consists of brief causes only. */
  readonly isLasting: boolean
}

/** `isLastKept`: the cause that still holds gets a wait, however new it is. */
export function joinIntoWaits(
  stretches: readonly Span<Wait>[],
  actions: readonly RecordStamp[],
  isLastKept: boolean,
): JoinedWait[] {
  const waits: JoinedWait[] = []
  let brief: Span<Wait>[] = []
  const endBriefCauses = (count = brief.length): void => {
    if (count === 0) return
    const [last, joined] = [waits.at(-1), underLongestCause(brief.splice(0, count))]
    if (last && lengthOf(joined) < MAX_BRIEF_CAUSES_MS)
      waits[waits.length - 1] = { ...last, toMs: joined.toMs, open: joined.open }
    else waits.push({ ...joined, isLasting: false })
  }
  for (const cause of joinEqualCauses(stretches)) {
    const { why, diagnosedAt } = cause.step
    // A cause that seems to go on is known to have held only until its last sample.
    const heldMs = cause.open ? diagnosedAt.atMs - cause.fromMs : lengthOf(cause)
    if (heldMs < LASTING_MS && !(isLastKept && cause.open)) {
      brief.push(cause)
      continue
    }
    // The last cause may have come back briefly. Its wait then lasts until it was gone for good.
    const returnCount = brief.findLastIndex(({ step }) => step.why === waits.at(-1)?.step.why) + 1
    if (cause.fromMs - (brief[0] ?? cause).fromMs < MAX_BRIEF_CAUSES_MS) endBriefCauses(returnCount)
    const briefMs = cause.fromMs - (brief[0] ?? cause).fromMs
    const isLateObstacle = waits.length === 0 && why !== null && isObstacle(why) && briefMs >= LATE_OBSTACLE_MS
    const isDueToAction = actions.some(({ atMs }) => atMs === cause.fromMs)
    const beginsExactly = briefMs >= MAX_BRIEF_CAUSES_MS || isLateObstacle || isDueToAction || why === null
    if (beginsExactly && brief.some(({ step }) => step.why !== null)) endBriefCauses()
    waits.push({ ...startingWith(brief[0] ?? cause, cause), isLasting: true })
    brief = []
  }
  endBriefCauses()
  return joinEqualCauses(waits, (a, b) => a.isLasting === b.isLasting)
}

const lengthOf = ({ fromMs, toMs }: Span<Wait>): number => toMs - fromMs

function startingWith<S extends Span<Wait>>({ fromMs, step: { ordinal, atMs } }: Span<Wait>, span: S): S {
  return { ...span, fromMs, step: { ...span.step, ordinal, atMs } }
}

/** Joins neighbours with the same code. The newest details win, unless they only say that an offer is about to come. */
export function joinEqualCauses<S extends Span<Wait>>(spans: readonly S[], mayJoin = (_a: S, _b: S) => true): S[] {
  const joined: S[] = []
  for (const span of spans) {
    const last = joined.at(-1)
    if (last?.step.why !== span.step.why || last.toMs !== span.fromMs || !mayJoin(last, span)) joined.push(span)
    else {
      const { step } = span.open || hasSameCause(last.step, span.step) ? span : last
      joined[joined.length - 1] = startingWith(last, { ...span, step })
    }
  }
  return joined
}

/** `spans` must not be empty. */
function underLongestCause(spans: readonly Span<Wait>[]): Span<Wait> {
  const totalsMs = new Map<Why | null, number>()
  const totalOf = ({ step }: Span<Wait>): number => totalsMs.get(step.why) ?? 0
  for (const span of spans) if (span.step.why) totalsMs.set(span.step.why, totalOf(span) + lengthOf(span))
  const { step } = spans.reduce((longest, span) => (totalOf(span) >= totalOf(longest) ? span : longest))
  return startingWith(spans[0] as Span<Wait>, { ...(spans.at(-1) as Span<Wait>), step })
}
