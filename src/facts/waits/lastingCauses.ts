/**
 * Joins the stretches of one period into waits: one for each cause that has held for `LASTING_MS`. A briefer cause
 * (lower case) counts towards the next wait, or else towards the last.
 *
 *     stretches   |a|B-------|c|B----|d|E--------|f|g|f|g|f|g|f|H-------|i|
 *     waits       |B-----------------|E----------|f------------|H---------|
 *
 * Where brief causes alternate for long, they get a wait of their own, named after the one that held longest.
 *
 * The chapters ask once per simulated second, so what has been joined is kept, and only new stretches are added.
 */
import type { Why } from '#model/explanation.ts'
import { isObstacle } from './causeClasses.ts'
import { hasSameCause, spansOf, type Stretch } from './stretches.ts'
import { IN_FLIGHT_MS } from '../history/steps.ts'
import { LASTING_MS } from '../history/thresholds.ts'
import type { RecordStamp, Span, Wait } from '../history/types.ts'

const MAX_BRIEF_CAUSES_MS = 2 * LASTING_MS
/** An obstacle is not blamed for the beginning of a period if it arose at least this much later. */
const LATE_OBSTACLE_MS = 1000

export interface JoinedWait extends Span<Wait> {
  /** False if it consists of brief causes only. */
  readonly isLasting: boolean
}

interface BriefCause {
  readonly span: Span<Wait>
  /** Includes the earlier spans with this cause that it has replaced in the list. */
  readonly heldMs: number
}

/** The waits so far, and the brief causes after them that belong to no wait yet. */
interface Joined {
  readonly waits: readonly JoinedWait[]
  readonly brief: readonly BriefCause[]
}

const NOTHING_JOINED: Joined = { waits: [], brief: [] }
/** All that precedes a change of the cause, by the `start` of the stretch that begins there. */
const joinedBefore = new WeakMap<RecordStamp, Joined>()

/** The waits of a period that ends in the stretch `last`. `isLastKept`: a cause that still holds gets a wait, however new. */
export function joinIntoWaits(
  last: Stretch,
  period: Span<unknown>,
  actions: readonly RecordStamp[],
  isLastKept: boolean,
): JoinedWait[] {
  let first = last
  const laterChanges: RecordStamp[] = []
  for (; first.previous && !joinedBefore.has(first.start); first = first.previous)
    if (first.previous.sample.why !== first.sample.why) laterChanges.push(first.start)
  let joined = joinedBefore.get(first.start) ?? NOTHING_JOINED
  for (const cause of joinEqualCauses(spansOf(last, period, first))) {
    // A cause that seems to go on is known to have held only until its last sample.
    const heldMs = cause.open ? cause.step.diagnosedAt.atMs - cause.fromMs : lengthOf(cause)
    const getsWait = heldMs >= LASTING_MS || (isLastKept && cause.open)
    joined = getsWait ? withLastingCause(joined, cause, actions) : withBriefCause(joined, cause)
    const nextChange = laterChanges.pop()
    if (nextChange) joinedBefore.set(nextChange, joined)
  }
  return joinEqualWaits(endBriefCauses(joined))
}

const joinEqualWaits = ({ waits }: Joined): JoinedWait[] =>
  joinEqualCauses(waits, (a, b) => a.isLasting === b.isLasting)

function withBriefCause({ waits, brief }: Joined, span: Span<Wait>): Joined {
  // A long series becomes one wait, for which its first span and the total of each cause are enough.
  const isLongSeries = span.toMs - (brief[0]?.span ?? span).fromMs >= MAX_BRIEF_CAUSES_MS
  const replaced = isLongSeries ? brief.slice(1).filter((earlier) => earlier.span.step.why === span.step.why) : []
  const heldMs = replaced.reduce((sum, earlier) => sum + earlier.heldMs, lengthOf(span))
  return { waits, brief: [...brief.filter((earlier) => !replaced.includes(earlier)), { span, heldMs }] }
}

function withLastingCause(before: Joined, cause: Span<Wait>, actions: readonly RecordStamp[]): Joined {
  const { why } = cause.step
  const firstOf = ({ brief }: Joined): Span<Wait> => brief[0]?.span ?? cause
  // The last cause may have come back briefly. Its wait then lasts until it was gone for good.
  const returnCount = before.brief.findLastIndex(({ span }) => span.step.why === before.waits.at(-1)?.step.why) + 1
  let joined =
    cause.fromMs - firstOf(before).fromMs < MAX_BRIEF_CAUSES_MS ? endBriefCauses(before, returnCount) : before
  const briefMs = cause.fromMs - firstOf(joined).fromMs
  const isLateObstacle = joined.waits.length === 0 && why !== null && isObstacle(why) && briefMs >= LATE_OBSTACLE_MS
  const isDueToAction = actions.some(({ atMs }) => atMs === cause.fromMs)
  const beginsExactly = briefMs >= MAX_BRIEF_CAUSES_MS || isLateObstacle || isDueToAction || why === null
  if (beginsExactly && joined.brief.some(({ span }) => span.step.why !== null)) joined = endBriefCauses(joined)
  return { waits: [...joinEqualWaits(joined), { ...startingWith(firstOf(joined), cause), isLasting: true }], brief: [] }
}

/** Adds the first `count` brief causes to the last wait, or gives them a wait of their own. */
function endBriefCauses({ waits, brief }: Joined, count = brief.length): Joined {
  if (count === 0) return { waits, brief }
  const [last, ended] = [waits.at(-1), underLongestCause(brief.slice(0, count))]
  return {
    waits:
      last && lengthOf(ended) < MAX_BRIEF_CAUSES_MS
        ? waits.with(-1, { ...last, toMs: ended.toMs, open: ended.open })
        : [...waits, { ...ended, isLasting: false }],
    brief: brief.slice(count),
  }
}

export const lengthOf = ({ fromMs, toMs }: Span<Wait>): number => toMs - fromMs

function startingWith<S extends Span<Wait>>({ fromMs, step: { ordinal, atMs } }: Span<Wait>, span: S): S {
  return { ...span, fromMs, step: { ...span.step, ordinal, atMs } }
}

/** Joins neighbours with the same code. The newest details win, unless they were fleeting, or only say that an offer is due. */
export function joinEqualCauses<S extends Span<Wait>>(spans: readonly S[], mayJoin = (_a: S, _b: S) => true): S[] {
  const joined: S[] = []
  for (const span of spans) {
    const last = joined.at(-1)
    if (last?.step.why !== span.step.why || last.toMs !== span.fromMs || !mayJoin(last, span)) joined.push(span)
    else {
      const isFleeting = lengthOf(span) <= IN_FLIGHT_MS && lengthOf(last) > IN_FLIGHT_MS
      const { step } = span.open || (hasSameCause(last.step, span.step) && !isFleeting) ? span : last
      joined[joined.length - 1] = startingWith(last, { ...span, step })
    }
  }
  return joined
}

/** `causes` must not be empty. */
function underLongestCause(causes: readonly BriefCause[]): Span<Wait> {
  const spans = causes.map(({ span }) => span)
  const totalsMs = new Map<Why | null, number>()
  const totalOf = ({ step }: Span<Wait>): number => totalsMs.get(step.why) ?? 0
  for (const { span, heldMs } of causes) if (span.step.why) totalsMs.set(span.step.why, totalOf(span) + heldMs)
  const { step } = spans.reduce((longest, span) => (totalOf(span) >= totalOf(longest) ? span : longest))
  return startingWith(spans[0] as Span<Wait>, { ...(spans.at(-1) as Span<Wait>), step })
}
