/** Plans an incident for the room that the view has, and then applies what the user has expanded or selected. */
import type { Words } from '#content/locales/words.ts'
import { once } from '#base/once.ts'
import type { Why } from '#model/explanation.ts'
import { sum } from 'd3'
import { contentsOf, openWaitAfter } from '../contents/contents.ts'
import type { Contents } from '../contents/types.ts'
import { pageOverviewOf } from '#narration/contest/pageOverview.ts'
import type { DiagramRow } from '../diagram/types.ts'
import type { Moment } from '../moment/moment.ts'
import type { Chapter } from '#narration/chapters/chapter.ts'
import { onlyAddsInstances, versionCreatedBy } from '#narration/chapters/facts.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { Phrases } from '#narration/text/phrases.ts'
import { isHeldStatus } from '#narration/chapters/rowTopic.ts'
import { periodAt } from '#narration/result/period.ts'
import { isStuck } from '#narration/result/subject.ts'
import type { ViewOptions } from '#facts/settings/view.ts'
import { isObstacle } from '#facts/waits/causeClasses.ts'
import { blockingOffer, type IncidentChapters, incidentChapters, type Situation } from './chapters.ts'
import { type Folding, foldRows, isCompact } from './fold.ts'
import { keyRows } from './keyRows.ts'
import { openRows } from './openRows.ts'
import { withOtherAppLines } from './otherApps.ts'
import { withCheckLabels } from './passedChecks.ts'
import { longestPastWait, type PastWait, standingDecline } from './pastWait.ts'
import { withPauses } from './pauses.ts'
import { reportedWaits } from './reportedWaits.ts'
import { collapseRounds, type Featured, featuredChoices, sharesCardOf } from './rounds.ts'
import { hasKind } from './rowFacts.ts'
import { type FoldedChapter, type Stretch, stretchesOf } from './stretches.ts'
import { merged, roundsInsideApps, withOpenLast } from './timeline.ts'
import type { IncidentContext } from './types.ts'
import { withoutWaitingSequels } from './waitingSequels.ts'

/** The steps of a launch may move this much closer together before one of them collapses. */
const MAX_SQUEEZE_PX = 3
/** The rows do not spread into this height, which a line needs if its result wraps. */
const WRAPPED_RESULT_PX = 8

export interface IncidentPlan extends IncidentChapters {
  readonly context: IncidentContext
  readonly situation: Situation
  readonly folding: Folding
  /** The card: that of a past wait, or the shares of the featured offer. */
  readonly pastWait: PastWait | null
  /** Set if a contest shows one offer, and collapses its other rounds. */
  readonly featured?: Featured
  /** How much further apart the rows could stand and still fit; negative if they must stand closer. */
  readonly sparePxPerRow?: number
}

export interface ShownIncident {
  /** All chapters, in the order in which the page lists them. */
  readonly chapters: readonly Chapter[]
  /** The chapters whose wait goes on in a sequel that is not listed. */
  readonly waitingIds: readonly string[]
  /** Those from the cause, or the first open one, down to the last row. */
  readonly lines: readonly Chapter[]
  readonly open: readonly FoldedChapter[]
  /** From top to bottom. */
  readonly stretches: readonly Stretch[]
}

/** The height that an incident and a card leave in the view; negative if they overflow. */
export type SpareHeight = (shown: ShownIncident, card: Contents | null) => number

export interface Choices {
  readonly view: ViewOptions
  /** The chapters that the user has expanded (true) or collapsed. */
  readonly toggled?: ReadonlyMap<string, boolean>
  /** Records whose rows must be in sight. */
  readonly revealed?: readonly number[]
  readonly matches?: ReadonlySet<number> | undefined
  /** The current row, which stays in its chapter. */
  readonly markedId?: string | undefined
}

/** The submission or scale-up that the result's fault has hit. It keeps its numbered steps. */
function brokenLaunchId({ result, ordinal }: Situation): string | undefined {
  const root = result?.period.fault ? undefined : result?.interrupted?.root
  return root && onlyAddsInstances(root, ordinal) ? root.id : undefined
}

/**
 * On the way to a result, only a cause that has had a result of its own is collapsed. Collapsing the current chapter
 * after each launch would make an upgrade jump.
 */
function foldingOf({ situation, ids, folding }: IncidentPlan, { id, firstOrdinal }: Chapter): Folding {
  const { result, current, period } = situation
  if (!ids.includes(id)) return 'none'
  if (isCompact(folding) && id === brokenLaunchId(situation)) return 'declines'
  return result ? folding : id !== current.id && firstOrdinal < period.change.ordinal ? 'launches' : 'none'
}

function foldedChapters(plan: IncidentPlan, choices: Choices) {
  const { view, toggled, revealed = [], matches, markedId } = choices
  const context = { ...plan.context, view }
  const chapters = plan.situation.chapters.filter(({ id }) => toggled?.get(id) ?? plan.ids.includes(id))
  const unfolded = openRows(context, chapters, markedId)
  const revealedIds = unfolded.flatMap(({ plain }) =>
    revealed.map((record) => plain.slice(0, plain.count)[plain.indexOf(record)]?.id),
  )
  const isRevealed = ({ id, records }: DiagramRow): boolean =>
    revealedIds.includes(id) || records.some((record) => matches?.has(record))
  const open = unfolded.map(({ chapter, plain, rows }): FoldedChapter => {
    const folding = foldingOf(plan, chapter)
    const keepsWaiting = (decline: DiagramRow): boolean => {
      const isBlocked = chapter.why !== null && isObstacle(chapter.why as Why)
      const contents = isBlocked ? contentsOf({ ...context.now, owner: chapter.owner }, decline) : null
      return decline.reason !== undefined || (contents?.kind === 'decline' && Boolean(contents.unmet))
    }
    const featured = plan.featured?.phase.id === chapter.id ? plan.featured : undefined
    const options = { ...context, folding, featuredId: featured?.rowId, expanded: view.open, isRevealed, keepsWaiting }
    const log = context.scan.chaptersById.get(chapter.id)
    const isUpgrade = log && versionCreatedBy(log, context.now.ordinal) && rows.some((row) => hasKind(row, 'kill'))
    const hasWaves = isUpgrade === true || log?.waitsFromOrdinal(context.now.ordinal) !== log?.firstOrdinal
    const folded = foldRows(rows, { ...options, hasWorkload: Boolean(log?.workload), hasWaves })
    return {
      chapter,
      plain,
      rows: featured ? collapseRounds(folded, featured, options) : folded,
      // Compact rows have no step numbers.
      isCompact: isCompact(folding) && !rows.some(isHeldStatus),
    }
  })
  return { chapters, open, isRevealed }
}

export function showIncident(plan: IncidentPlan, choices: Choices): ShownIncident {
  const { context, situation, causeId } = plan
  const { result } = situation
  const { chapters: opened, open, isRevealed } = foldedChapters(plan, choices)
  const closed = keyRows(plan, open, choices.toggled)
  const hasKeyRows = (id: string): boolean => closed.some(({ chapter }) => chapter.id === id)
  const isKept = (id: string): boolean =>
    plan.ids.includes(id) || id === causeId || hasKeyRows(id) || choices.toggled?.has(id) === true
  const { listed: all, stillWaiting } = withoutWaitingSequels(
    context,
    withOtherAppLines(plan, opened, choices.toggled),
    isKept,
  )
  const list = {
    chapters: stillWaiting.size > 0 ? all.map((one) => stillWaiting.get(one.id) ?? one) : all,
    waitingIds: [...stillWaiting.keys()],
  }
  if (open.length === 0) return { ...list, lines: [], open, stretches: [] }
  const first = all.findIndex((chapter) => chapter === opened[0] || chapter.id === causeId || hasKeyRows(chapter.id))
  const everything = merged(context.scan, all.slice(first), [...closed, ...open])
  const rounds = new Set(roundsInsideApps(context.scan, everything).filter(({ id }) => !isKept(id)))
  const inOrder = everything.filter(({ chapter }) => !rounds.has(chapter))
  const chapters = rounds.size > 0 ? list.chapters.filter((one) => !rounds.has(one)) : list.chapters
  const paused = withPauses(plan, inOrder, isRevealed)
  const entries = result ? withCheckLabels(context, result, paused) : paused
  const lines = inOrder.flatMap(({ chapter, row }) => (row ? [] : chapter))
  return { ...list, chapters, lines, open, stretches: stretchesOf(context, entries, open, closed) }
}

/** The ways to show a result, the most detailed first. */
function* candidates(whole: IncidentPlan, { open }: ShownIncident): Generator<IncidentPlan> {
  yield whole
  if (whole.pastWait) yield { ...whole, folding: 'launches' }
  const contests = once(() => featuredChoices(whole.context, open))
  const { result, current } = whole.situation
  // The timer that made a scheduler launch again explains more than the rows of the repair.
  if (result?.interrupted && result.period.fault && whole.pastWait?.rowId.startsWith(`${current.id}/`))
    yield { ...whole, folding: 'launches', ids: [current.id] }
  const minCount = Math.max(1, whole.ids.indexOf(brokenLaunchId(whole.situation) ?? '') + 1)
  for (let count = whole.ids.length; count >= minCount; count -= 1) {
    const ids = whole.ids.slice(0, count)
    for (const folding of ['launches', 'rounds'] as const) yield { ...whole, folding, pastWait: null, ids }
    const choices = contests().filter(({ phase }) => ids.includes(phase.id))
    const shortest = choices.at(-1)
    // The line of the action above a contest says more than the featured launch.
    if (shortest && count === 1 && whole.ids.length > 1) choices.push({ ...shortest, hidesLaunch: true })
    for (const featured of choices)
      yield { ...whole, folding: 'rounds', featured, pastWait: sharesCardOf(featured), ids }
  }
}

function isPlainLaunch({ context, situation }: IncidentPlan, { open }: ShownIncident): boolean {
  const { current, result, ordinal } = situation
  const log = context.scan.chaptersById.get(current.id)
  if (result?.interrupted) return result.interrupted.isControlPlaneFault && brokenLaunchId(situation) !== undefined
  if (!log || !onlyAddsInstances(log.root, ordinal) || isStuck(current)) return false
  const own = open.filter(({ chapter }) => context.scan.chaptersById.get(chapter.id)?.root === log.root)
  // A launch in many rounds continues in a further chapter. So does one that had to wait, but its cause matters more.
  if (log.isSequel && (result?.measure || own.length < open.length || !log.workload?.isAppOrBcsProcess)) return false
  const rows = own.flatMap((one) => one.rows)
  // An app of a group waits for its dependencies as a matter of course.
  if (result?.measure && !hasKind(rows[0], 'member')) return false
  return !rows.some((row) => row.isTrouble || hasKind(row, 'kill') || row.taskState === 'TASK_KILLED')
}

/** Its numbered steps never collapse. If it cannot fit, it scrolls with all its rows. */
function fittedLaunch(
  whole: IncidentPlan,
  first: ShownIncident,
  choices: Choices,
  spareHeight: SpareHeight,
): IncidentPlan {
  const { ids, context } = whole
  const hasOtherRequests =
    ids.length > 1 &&
    !context.scan.chaptersById.get(context.current.id)?.isSequel &&
    first.open.every(({ chapter }) => ['launch', 'change'].includes(chapter.kind))
  const alone = hasOtherRequests ? { ...whole, ids: [context.current.id], causeId: undefined } : whole
  const folded = (['minor', 'declines'] as const).map((folding) => ({ ...alone, folding }))
  for (const plan of new Set([whole, alone, ...folded])) {
    const shown = plan === whole ? first : showIncident(plan, choices)
    const sparePxPerRow = spareHeight(shown, null) / sum(shown.stretches, ({ rows }) => rows.length)
    if (sparePxPerRow >= -MAX_SQUEEZE_PX) return { ...plan, sparePxPerRow }
  }
  return whole.situation.result?.interrupted ? { ...whole, folding: 'declines', sparePxPerRow: -MAX_SQUEEZE_PX } : whole
}

function fitted(whole: IncidentPlan, spareHeight: SpareHeight): IncidentPlan {
  const { context } = whole
  const choices = { view: { ...context.view, open: [] } }
  const first = showIncident(whole, choices)
  if (isPlainLaunch(whole, first)) return fittedLaunch(whole, first, choices, spareHeight)
  const active = first.stretches.find(({ isCurrent }) => isCurrent)
  const newest = active?.rows[active.body.newest]
  const wait = newest ? openWaitAfter({ ...context.now, owner: context.current.owner }, newest) : null
  const pastWait = wait
    ? null
    : (standingDecline(context, active?.rows ?? []) ?? longestPastWait(context, first.stretches))
  let plan = whole
  for (plan of candidates({ ...whole, pastWait }, first)) {
    const shown = plan.folding === whole.folding && !pastWait ? first : showIncident(plan, choices)
    const sparePx = spareHeight(shown, wait ?? plan.pastWait?.contents ?? null)
    const itemCount = shown.lines.length + sum(shown.stretches, ({ rows }) => rows.length)
    if (sparePx >= 0) return { ...plan, sparePxPerRow: Math.max(0, sparePx - WRAPPED_RESULT_PX) / itemCount }
  }
  return plan
}

/** Pass `spareHeight` at a result, and null on the way to one. Returns null before the first chapter. */
export function planIncident(
  moment: Moment,
  sharedWords: Words,
  spareHeight: SpareHeight | null,
  isCompared = false,
): IncidentPlan | null {
  const { now, reached, view, chapter: current } = moment
  if (!current) return null
  const { trace, scenario, ordinal } = now
  const words = sharedWords.with('overview')
  const scan = scanOf(trace, scenario)
  const chapters = pageOverviewOf(trace, scenario, words).chaptersAt(reached.ordinal)
  const result = spareHeight && moment.result
  const situation = { scan, ordinal, chapters, current, result, period: result?.period ?? periodAt(now) }
  const blocking = blockingOffer(situation)
  const wording = { words, phrases: new Phrases(words, scenario) }
  const waits = result ? reportedWaits(wording, result) : []
  const context = { ...wording, now, reached, scan, view, current, blocking, waits }
  const { ids, causeId } = incidentChapters(situation, blocking)
  const listed = { ...situation, chapters: withOpenLast(scan, chapters, ids) }
  // Two relaunches look alike, so a comparison collapses them even if there is room.
  const folding = isCompared && result?.affected ? 'launches' : 'checks'
  const whole: IncidentPlan = { context, situation: listed, ids, causeId, folding, pastWait: null }
  // Two faults in a launch differ in how far it got, so its steps open instead of the repair.
  const launch = isCompared && result?.period.fault && chapters.find(({ id }) => id === result.interrupted?.root.id)
  if (launch) {
    const steps = { ids: [launch.id], causeId: undefined, folding: 'declines', sparePxPerRow: -MAX_SQUEEZE_PX } as const
    return { ...whole, ...steps, context: { ...context, current: launch } }
  }
  return spareHeight && result ? fitted(whole, spareHeight) : whole
}
