/** Plans an incident for the room that the view has, and then applies what the user has expanded or selected. */
import type { Words } from '#content/locales/words.ts'
import type { Why } from '#model/explanation.ts'
import { sum } from 'd3'
import { contentsOf, openWaitAfter } from '../contents/contents.ts'
import type { Contents } from '../contents/types.ts'
import { pageOverviewOf } from '../contest/pageOverview.ts'
import type { DiagramBody, DiagramRow } from '../diagram/types.ts'
import { continuedBelow, withChapterBelow } from '../moment/chapterPlaces.ts'
import type { Moment } from '../moment/moment.ts'
import type { Chapter } from '../overview/chapter.ts'
import { scanOf } from '../overview/overview.ts'
import { Phrases } from '../overview/phrases.ts'
import { periodAt } from '../result/period.ts'
import { isStuck } from '../result/subject.ts'
import type { ViewOptions } from '../view.ts'
import { isObstacle } from '../waits/causeClasses.ts'
import { blockingOffer, incidentChapterIds, type Situation } from './chapters.ts'
import { foldRows } from './fold.ts'
import { openRows } from './openRows.ts'
import { longestPastWait, type PastWait } from './pastWait.ts'
import { indexOfRow } from './rowFacts.ts'
import type { IncidentContext, OpenChapter } from './types.ts'

type Folding = 'none' | 'launches' | 'rounds'

export interface IncidentPlan {
  readonly context: IncidentContext
  readonly situation: Situation
  /** The open chapters. */
  readonly ids: readonly string[]
  /** Id of the later chapter below which the current one is listed. */
  readonly continuedBelow: string | null
  readonly folding: Folding
  readonly pastWait: PastWait | null
  /** How much further apart the rows could stand and still fit. */
  readonly sparePxPerRow?: number
}

export interface ShownChapter extends OpenChapter {
  readonly body: DiagramBody
  /** Whether routine rows are collapsed, so that the margin shows times instead of phases. */
  readonly isCompact: boolean
}

/** The height that the chapters' `lines`, the `open` ones' rows and a card leave in the view; negative if they overflow. */
export type SpareHeight = (lines: readonly Chapter[], open: readonly ShownChapter[], card: Contents | null) => number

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

function bodyOf(plain: DiagramBody, rows: readonly DiagramRow[], ordinal: number): DiagramBody {
  const idAt = (index: number) => (index < 0 ? undefined : plain.slice(index, index + 1)[0]?.id)
  return {
    ...plain,
    count: rows.length,
    slice: (from, to) => rows.slice(Math.max(0, from), to),
    indexOf: (record) => indexOfRow(rows, idAt(plain.indexOf(record))),
    newest: rows.findLastIndex(({ completeOrdinal, records }) => completeOrdinal <= ordinal && records.length > 0),
  }
}

/** On the way to a result, only a cause that has had a result of its own is collapsed. */
function foldingOf({ situation, ids, folding }: IncidentPlan, { id, firstOrdinal }: Chapter): Folding {
  const { result, current, period } = situation
  if (!ids.includes(id)) return 'none'
  return result ? folding : id !== current.id && firstOrdinal < period.change.ordinal ? 'launches' : 'none'
}

export function showIncident(plan: IncidentPlan, choices: Choices): readonly ShownChapter[] {
  const { view, toggled, revealed = [], matches, markedId } = choices
  const context = { ...plan.context, view }
  const chapters = plan.situation.chapters.filter(({ id }) => toggled?.get(id) ?? plan.ids.includes(id))
  return openRows(context, chapters, markedId).map(({ chapter, plain, rows: unfolded }) => {
    const folding = foldingOf(plan, chapter)
    const revealedIds = revealed.map((record) => plain.slice(0, plain.count)[plain.indexOf(record)]?.id)
    const isRevealed = ({ id, records }: DiagramRow): boolean =>
      revealedIds.includes(id) || records.some((record) => matches?.has(record))
    const keepsWaiting = (decline: DiagramRow): boolean => {
      const isBlocked = chapter.why !== null && isObstacle(chapter.why as Why)
      const contents = isBlocked ? contentsOf({ ...context.now, owner: chapter.owner }, decline) : null
      return decline.reason !== undefined || (contents?.kind === 'decline' && Boolean(contents.unmet))
    }
    const options = { ...context, foldsRounds: folding === 'rounds', expanded: view.open, isRevealed, keepsWaiting }
    const rows = folding === 'none' ? unfolded : foldRows(unfolded, options)
    return { chapter, plain, rows, body: bodyOf(plain, rows, context.now.ordinal), isCompact: folding !== 'none' }
  })
}

/** The ways to show a result, the most detailed first. */
function* candidates(whole: IncidentPlan): Generator<IncidentPlan> {
  yield whole
  if (whole.pastWait) yield { ...whole, folding: 'launches' }
  for (let count = whole.ids.length; count > 0; count -= 1)
    for (const folding of ['launches', 'rounds'] as const)
      yield { ...whole, folding, pastWait: null, ids: whole.ids.slice(0, count) }
}

function fitted(whole: IncidentPlan, spareHeight: SpareHeight): IncidentPlan {
  const { context, situation } = whole
  const { current, chapters, result } = situation
  const choices = { view: { ...context.view, open: [] } }
  const open = showIncident(whole, choices)
  const { rows = [], body } = open.find(({ chapter }) => chapter.id === current.id) ?? {}
  const isPlainSubmission =
    current.kind === 'launch' && !isStuck(current) && !result?.measure && !rows.some(({ isTrouble }) => isTrouble)
  if (isPlainSubmission && !context.scan.chaptersById.get(current.id)?.isSequel) return whole
  const newest = rows[body?.newest ?? -1]
  const wait = newest ? openWaitAfter({ ...context.now, owner: current.owner }, newest) : null
  let plan = whole
  for (plan of candidates({ ...whole, pastWait: wait ? null : longestPastWait(context, open) })) {
    const places = plan.ids.map((id) => chapters.findIndex((chapter) => chapter.id === id))
    const lines = chapters.slice(Math.min(...places), Math.max(...places) + 1)
    const shown = showIncident(plan, choices)
    const sparePx = spareHeight(lines, shown, wait ?? plan.pastWait?.contents ?? null)
    if (sparePx >= 0) return { ...plan, sparePxPerRow: sparePx / sum(shown, (one) => one.rows.length + 1) }
  }
  return plan
}

/** Pass `spareHeight` at a result, and null on the way to one. Returns null before the first chapter. */
export function planIncident(moment: Moment, sharedWords: Words, spareHeight: SpareHeight | null): IncidentPlan | null {
  const { now, reached, view, chapter: current } = moment
  if (!current) return null
  const { trace, scenario, ordinal } = now
  const words = sharedWords.with('overview')
  const scan = scanOf(trace, scenario)
  const listed = pageOverviewOf(trace, scenario, words).chaptersAt(reached.ordinal)
  const belowId = continuedBelow(moment, view)
  const chapters = withChapterBelow(listed, current.id, belowId)
  const result = spareHeight && moment.result
  const situation = { scan, ordinal, chapters, current, result, period: result?.period ?? periodAt(now) }
  const blocking = blockingOffer(situation)
  const context = { now, reached, scan, view, current, blocking, words, phrases: new Phrases(words) }
  const ids = incidentChapterIds(situation, blocking)
  const whole: IncidentPlan = { context, situation, ids, continuedBelow: belowId, folding: 'none', pastWait: null }
  return spareHeight && result ? fitted(whole, spareHeight) : whole
}
