/**
 * Tells the player, commands and menus what the diagram shows; loaded lazily through `diagramCode.ts`.
 *
 * The diagram draws the records of a run's trace as rows; an `ordinal` is a record's index. It is either a summary (the
 * Overview) or a sequence diagram with a level of detail (`depth`) from 1 to 3. Its rows are grouped into chapters,
 * such as "launch /web", of which one is open. `Sections` finds the rows of each chapter in the sequence diagram.
 */
import { sameJson } from '#base/json.ts'
import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { diagramModelOf, instanceToFollowAt, diagramStopsOf } from '#derive/diagram/diagram.ts'
import { launchStop } from '#derive/diagram/detailStops.ts'
import { Sections } from '#derive/diagram/sections.ts'
import type { DiagramBody, DiagramStops } from '#derive/diagram/types.ts'
import type { ViewOptions } from '#derive/view.ts'
import type { Intents } from './intents.ts'
import { currentBranch, type Session, shownMoment } from './session.ts'

/** Building a diagram needs a dictionary. No caller shows the labels, so English, which is always loaded, will do. */
const WORDS = makeWords('en', en)

/** Rows and lanes of the chapter with the selected record, or else with the cursor. Null before the first record. */
export function rowsOfOpenChapter(session: Session, viewOverrides: Partial<ViewOptions> = {}): DiagramBody | null {
  const { trace, scenario, ordinal: cursor } = shownMoment(session) // Limits the cursor to the simulated records.
  const { view, selection } = session
  const selected = selection?.kind === 'record' && selection.ordinal <= cursor ? selection.ordinal : null
  const revealed = selected === null ? [] : [selected] // These records get a row even if the view would hide them.
  const diagram = diagramModelOf(trace, scenario, { ...view, revealed, ...viewOverrides }, WORDS)
  const chapterId = selected === null ? diagram.defaultChapterAt(cursor) : diagram.chapterOf(selected, cursor)
  return chapterId === null ? null : diagram.bodyAt(chapterId, cursor)
}

/**
 * Returns a test of whether the record of a sent message or of an action has a row in the sequence diagram. Only
 * messages can lack one, if their chapter filters them out. While the Overview is shown, the test is made for depth 1.
 */
export function makeHasRowPredicate(session: Session): (ordinal: number) => boolean {
  const { trace, scenario } = currentBranch(session)
  const view = session.view.figure === 'overview' ? { ...session.view, depth: 1 as const } : session.view
  return (ordinal) => {
    if (trace.typeOf(ordinal) !== 'sent') return true
    const rowsOfChapter = new Sections(trace, scenario, view).rowListAt(ordinal)
    return rowsOfChapter?.visibility.showsMessage(ordinal) ?? true // Outside any chapter, no filter applies.
  }
}

/** The records on which the Next and Back buttons land. */
export function stopsIn(session: Session): DiagramStops {
  const { trace, scenario } = currentBranch(session)
  return diagramStopsOf(trace, scenario, session.view)
}

/** The next (1) or previous (-1) of a task launch's twelve numbered steps. In the Overview: the adjacent row. */
export function findLaunchStep(session: Session, by: 1 | -1): { ordinal: number; step?: number } | null {
  const { trace, scenario } = currentBranch(session)
  const { view, cursor } = session
  if (view.figure !== 'overview') return launchStop(new Sections(trace, scenario, view), cursor.ordinal, by)
  return by === 1 ? stopsIn(session).nextStop(cursor.ordinal) : stopsIn(session).previousStop(cursor.ordinal)
}

/**
 * At depths 2 and 3, the diagram shows the rows of only one app instance, which it "follows". After a jump or a change
 * of depth, the cursor's record may be about another instance and have no row; this function then follows that one.
 * Next and Back must not call it, so that they stay with their instance on a row that several instances share.
 */
export function followInstanceAtCursor(session: Session, intents: Intents): void {
  const { view, cursor, branchIds } = session
  const isScenarioOpen = branchIds.length > 0
  // An automatic choice is limited to one `chapter`. A choice without that limit is the user's, and is kept.
  const isAutomatic = !view.follow || (view.follow.kind === 'instance' && view.follow.chapter !== undefined)
  if (!isScenarioOpen || !isAutomatic) return
  const { trace, scenario } = currentBranch(session)
  const follow = instanceToFollowAt(trace, scenario, view, cursor.ordinal)
  if (!sameJson(follow, view.follow ?? null)) intents.setView({ follow })
}
