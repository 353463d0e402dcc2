/**
 * What "now" is on the screen: the open chapter, the marked row, and the decision of DRF behind that row. It depends
 * only on the run, the cursor, the view and the selection, so a link shows what its sender saw.
 */
import { once, withLazyFields } from '#base/once.ts'
import type { Words } from '#content/locales/words.ts'
import { diagramModelOf } from '../diagram/diagram.ts'
import { rowAtHop } from '../diagram/relayRows.ts'
import type { DiagramModel, DiagramRow } from '../diagram/types.ts'
import type { Decision } from '#facts/drf/decision.ts'
import { historyOf } from '#facts/history/history.ts'
import { taskAt } from '#facts/history/steps.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import type { Caption } from '#narration/text/phrases.ts'
import type { Chapter, Overview, OverviewRow } from '#narration/chapters/chapter.ts'
import { pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { resultAt } from '#narration/result/result.ts'
import type { Result } from '#narration/result/types.ts'
import type { Formats } from '#narration/text/whyText.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { type Owner, ownerKey } from '#facts/trace/owners.ts'
import type { ViewOptions } from '#facts/settings/view.ts'
import { isPauseAfterChange } from './result.ts'
import { chapterAtResult, isIntermediateStop, matchesResult, viewFollowing } from './resultChapter.ts'
import { findSelectedRow, type RowReference, type SelectedRow } from './selectedRow.ts'
import { type ChapterReference, resolvedChapter, runAtChapter } from './selectedChapter.ts'

/** Beyond so many records, a detailed view does without the Overview's rows, which would slow each step. */
export const MAX_CHAPTER_RECORDS = 20_000
/** In a detailed view, a row is explained for so long after it, unless the chapter has its outcome. */
const ROW_LINGERS_MS = 1000
const DECISION_ROWS: ReadonlySet<string | undefined> = new Set(['shareComparison', 'offer'])

export type MomentWords = Words & Pick<Formats, 'hidesCauses'>

/** What takes the place of the chapter and the row at the cursor. */
export interface Focus {
  readonly selection?: RowReference | null
  readonly selectedChapter?: ChapterReference | null
  /** An app or framework, whose newest chapter opens. */
  readonly owner?: Owner | null
  /** One of the owner's tasks. Of a framework with several jobs, the newest chapter of this task's job opens. */
  readonly task?: string | null
  /** The chapter that a lesson points at. */
  readonly chapterId?: string | null
  /** Whether the row at the cursor is still being animated, so that its result is not due yet. */
  readonly isArriving?: boolean
  /** During playback and scrubbing the chapter at the cursor stays open, so that the diagram does not jump between rows. */
  readonly isMoving?: boolean
}

export interface Moment {
  /** The run at the selected row or chapter, or else at the cursor. */
  readonly now: TraceMoment
  /** The run at the cursor, up to which the diagram has rows. */
  readonly reached: TraceMoment
  /** The view, in which the selected record is revealed if it would have no row. */
  readonly view: ViewOptions
  /** Null before the first chapter. */
  readonly chapter: Chapter | null
  /** The marked row at the view's depth: the selected one, or else the last that has arrived. */
  readonly row: DiagramRow | null
  readonly isSelected: boolean
  /** If a row or a chapter is selected, the moment that the page returns to without it. */
  readonly unselected?: () => Moment
  /** Set if the selected row has the same record as a result, which Next shows first. */
  readonly precedesResult?: boolean
  readonly isArriving: boolean
  /** Whether the row that is arriving completes a launch. */
  readonly completesLaunch?: boolean
  /** Whether the caption sums up the chapter instead of explaining `row`. */
  readonly isSummary: boolean
  /** Whether that summary is a result, at which playback pauses after a change. */
  readonly isResult: boolean
  /** What a summary says. Null at a row, and if another chapter than the current one has been opened. */
  readonly result: Result | null
  /** Set if Next stops here for a row of another chapter, and the result has opened its own instead. */
  readonly isStopOfOtherChapter?: boolean
  /** The Overview's row that `row` is, or is a part of. Null for a summary. */
  readonly overviewRow: OverviewRow | null
  /** The caption of `overviewRow`, or else the chapter's summary. */
  readonly caption: Caption | null
  /** The decision behind the marked offer, if frameworks competed for it. Its answer changes the shares, and has none. */
  readonly decision: Decision | null
}

/** A result opens the chapter of its subject, unless the user or a lesson has chosen one. */
export function momentAt(now: TraceMoment, view: ViewOptions, words: MomentWords, focus: Focus = {}): Moment {
  const selected = focus.selection && findSelectedRow(now, view, words, focus.selection)
  if (selected) return momentAtSelection(now, view, words, selected, focus.selection?.showsResult)
  const atChapter = focus.selectedChapter && momentAtChapter(now, view, words, focus.selectedChapter)
  if (atChapter) return atChapter
  const moment = momentInChapter(now, view, words, focus)
  if (!moment.chapter || focus.isArriving || focus.isMoving) return moment
  const overview = pageOverviewOf(now.trace, now.scenario, words)
  const isChosen = focusedChapterId(now, overview.chaptersAt(now.ordinal), focus) !== undefined
  const atCursor = isChosen ? momentInChapter(now, view, words, {}) : moment
  const { result } = atCursor
  if (!result || !atCursor.chapter || isIntermediateStop(overview, now, atCursor.row)) return moment
  const chapter = chapterAtResult(result, atCursor.chapter, view)
  if (isChosen && moment.chapter.id !== chapter.id)
    return matchesResult(moment.chapter, result) ? moment : { ...moment, result: null }
  if (chapter.id === atCursor.chapter.id) return atCursor
  const shown = viewFollowing(chapter, view)
  const row = newestRow(diagramModelOf(now.trace, now.scenario, shown, words), chapter, now.ordinal)
  const isStopOfOtherChapter = atCursor.row?.completeOrdinal === now.ordinal
  return {
    ...atCursor,
    view: shown,
    chapter,
    row,
    isStopOfOtherChapter,
    caption: overview.captionAt(chapter.id, now.ordinal),
  }
}

/** What pausing at the chapter's outcome shows. */
function momentAtChapter(
  reached: TraceMoment,
  view: ViewOptions,
  words: MomentWords,
  reference: ChapterReference,
): Moment | null {
  const selected = resolvedChapter(reached, reference)
  const now = runAtChapter(reached, selected)
  if (!now) return null
  const paused = momentAt(now, view, words, { chapterId: selected.chapterId ?? null })
  const common = { reached, unselected: once(() => momentAt(reached, view, words)) }
  // The result of a fault belongs to a later chapter, such as the one in which the lost instances are replaced.
  const result = paused.result ?? momentAt(now, view, words).result
  const { chapter, isSummary } = paused
  if (!result || !chapter || !isSummary) return { ...paused, ...common }
  const changeMs = result.period.change.atMs
  // A later action has cut the chapter short, and the result is about that action.
  const isSuperseded = changeMs > chapter.fromMs && chapter.outcome !== 'running'
  return { ...paused, ...common, result: changeMs === chapter.fromMs ? result : isSuperseded ? null : paused.result }
}

/** What stepping to the row shows. A row at which Next does not stop is explained, and has no result. */
function momentAtSelection(
  reached: TraceMoment,
  view: ViewOptions,
  words: MomentWords,
  selected: SelectedRow,
  showsResult = false,
): Moment {
  const { now, row, chapterId } = selected
  const unselected = once(() => momentAt(reached, view, words))
  const common = { now, reached, view: selected.view, isSelected: true, unselected }
  const stepped = momentInChapter(now, { ...view, follow: selected.view.follow ?? null }, words, {})
  const isStop =
    stepped.row?.id === row.id && stepped.row.shape === row.shape && stepped.row.completeOrdinal === now.ordinal
  const isOwnStop = isStop && stepped.chapter?.id === chapterId
  const precedesResult = isOwnStop && view.followsLaunch === true && !showsResult && stepped.isSummary
  if (isOwnStop && !precedesResult) return { ...stepped, ...common }
  const overview = pageOverviewOf(now.trace, now.scenario, words)
  // A chapter that was recognized late has rows from before it was listed.
  const earliest = <T>(findAt: (ordinal: number) => T): T => findAt(now.ordinal) ?? findAt(reached.ordinal)
  const chapter = earliest((ordinal) => overview.chaptersAt(ordinal).find(({ id }) => id === chapterId))
  if (!chapter) return { ...stepped, reached, view }
  const overviewRow = earliest((ordinal) => overviewRowOf(overview, chapter, row, ordinal, view))
  const caption = overviewRow?.caption ?? overview.captionAt(chapterId, now.ordinal)
  const decision = decisionOf(overviewRow)
  return {
    ...BEFORE_FIRST_CHAPTER,
    ...common,
    chapter,
    row,
    isSummary: false,
    precedesResult,
    overviewRow,
    caption,
    decision,
  }
}

function decisionOf(row: OverviewRow | null): Decision | null {
  return (row && DECISION_ROWS.has(row.events?.kind) && row.decision) || null
}

/** The moment in the chosen chapter, or else in the one at the cursor. What only the caption needs is computed lazily. */
function momentInChapter(now: TraceMoment, view: ViewOptions, words: MomentWords, focus: Focus): Moment {
  const { trace, scenario, ordinal } = now
  const isOverview = view.figure === 'overview'
  const overview = pageOverviewOf(trace, scenario, words)
  const model = diagramModelOf(trace, scenario, view, words)
  const chapters = overview.chaptersAt(ordinal)
  const defaultId = once(
    () => (isOverview ? idleImport(overview, chapters, ordinal) : undefined) ?? model.defaultChapterAt(ordinal),
  )
  const chapterId = focusedChapterId(now, chapters, focus) ?? defaultId()
  const chapter = chapters.find(({ id }) => id === chapterId)
  if (!chapter) return { now, reached: now, view, ...BEFORE_FIRST_CHAPTER }

  const row = newestRow(model, chapter, ordinal)
  const hopRow = row && rowAtHop(row, ordinal)
  const isHeldAtRow = row !== null && focus.isArriving === true
  const isSettled = (): boolean => overview.settledAt(chapter.id) === ordinal
  const isPause = once(() => (chapter.outcome !== null && isSettled()) || isPauseAfterChange(overview, now))
  // Between two stops of a launch there is nothing to sum up yet, so the marked row keeps its explanation.
  const hasSummary = (): boolean =>
    !isOverview || chapter.outcome !== null || hasText(overview.captionAt(chapter.id, ordinal))
  const hasNoRow = row === null || trace.typeOf(ordinal) === 'halted'
  const isPast = (): boolean => hasNoRow || (isPastRow(now, view, chapter, row) && hasSummary())
  const result = (): Result | null => {
    const found = moment.isSummary && chapter.id === defaultId() ? resultAt(now, words, chapter) : null
    return found && !matchesResult(chapter, found) && isIntermediateStop(overview, now, row) ? null : found
  }
  const completesLaunch = isHeldAtRow && hopRow === row && chapter.outcome === 'running' && isSettled()
  const known = {
    now,
    reached: now,
    view,
    chapter,
    isSelected: false,
    isArriving: focus.isArriving ?? false,
    completesLaunch,
  }
  const moment: Moment = withLazyFields(known, {
    row: () => (hopRow === row || moment.isSummary ? row : hopRow), // A result is about the whole row.
    isSummary: () => !isHeldAtRow && (isPast() || isPause()),
    isResult: () => moment.isSummary && (chapter.outcome !== null || isPause()),
    result,
    overviewRow: () => (row && !moment.isSummary ? overviewRowOf(overview, chapter, row, ordinal, view) : null),
    caption: () => moment.overviewRow?.caption ?? overview.captionAt(chapter.id, ordinal),
    decision: () => decisionOf(moment.overviewRow),
  })
  return moment
}

const BEFORE_FIRST_CHAPTER: Omit<Moment, 'now' | 'reached' | 'view'> = {
  chapter: null,
  row: null,
  isSelected: false,
  isArriving: false,
  isSummary: true,
  isResult: false,
  result: null,
  overviewRow: null,
  caption: null,
  decision: null,
}

const hasText = ({ sentences, rule }: Caption): boolean => sentences.length > 0 || rule !== undefined

/** Whether the cursor has left the last row behind, as after scrubbing. */
function isPastRow({ trace, ordinal, at }: TraceMoment, view: ViewOptions, chapter: Chapter, row: DiagramRow): boolean {
  if (row.completeOrdinal === ordinal) return false
  if (view.figure === 'overview' || row.shape === 'fold') return true
  const sinceMs = at - (trace.at[row.completeOrdinal] ?? at)
  return sinceMs >= ROW_LINGERS_MS || (sinceMs > 0 && chapter.outcome !== null)
}

function focusedChapterId(now: TraceMoment, chapters: readonly Chapter[], focus: Focus): string | undefined {
  const { owner: wanted, task, chapterId } = focus
  const owned = wanted ? chapters.filter(({ owner }) => owner && ownerKey(owner) === ownerKey(wanted)) : []
  const selected = wanted && task ? taskAt(historyOf(now), wanted.framework, task, now.ordinal) : undefined
  const tasksOf = ({ id }: Chapter) => scanOf(now.trace, now.scenario).chaptersById.get(id)?.workload?.tasks
  const newest = (selected && owned.findLast((chapter) => tasksOf(chapter)?.includes(selected))) ?? owned.at(-1)
  return newest?.id ?? chapters.find(({ id }) => id === chapterId)?.id
}

/** An imported cluster stays on its import, not on the unused offers that follow, until the user steps or acts. */
function idleImport(overview: Overview, chapters: readonly Chapter[], ordinal: number): string | undefined {
  const isIdle = chapters[0]?.kind === 'import' && chapters.every(({ kind }) => kind === 'import' || kind === 'offer')
  return isIdle && overview.previousStop(ordinal + 1)?.ordinal !== ordinal ? chapters[0]?.id : undefined
}

function newestRow(model: DiagramModel, chapter: Chapter, ordinal: number): DiagramRow | null {
  const body = model.bodyAt(chapter.id, ordinal)
  return body.newest < 0 ? null : (body.slice(body.newest, body.newest + 1)[0] ?? null)
}

function overviewRowOf(overview: Overview, chapter: Chapter, row: DiagramRow, ordinal: number, view: ViewOptions) {
  const isOverview = view.figure === 'overview'
  if (!isOverview && ordinal - chapter.firstOrdinal > MAX_CHAPTER_RECORDS) return null
  const { rows } = overview.bodyAt(chapter.id, ordinal)
  if (isOverview) return rows.find(({ id }) => id === row.id) ?? null
  // A call inside a program is in none of the Overview's rows. It follows from the last one that began before it.
  const [record = ordinal] = row.records
  const found =
    rows.find(({ records, hops }) => hops.length > 0 && records.includes(record)) ??
    rows.findLast(({ records }) => (records[0] ?? Infinity) <= record)
  // A row that counts repetitions tells only the first decision, while a detailed view steps through each.
  return !found || (found.repeat && found.decision) ? null : found
}
