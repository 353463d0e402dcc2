/**
 * Answers the questions that playback, commands and menus have about the diagram on the screen, such as "where does the
 * Next button go?". Each function takes the run and the view settings from the session, and asks `#views/diagram`.
 *
 * - A run's trace is a list of records, one per simulated event. An `ordinal` is an index into that list.
 * - The cursor is the ordinal up to which the user has played the run.
 * - The diagram draws records as rows, and groups them into chapters, such as "launch /web". One chapter is open.
 *   `Sections` finds the rows of each chapter, and a `DiagramBody` holds those of one chapter, ready to be drawn.
 * - `view.figure` is the kind of diagram: the Overview is a summary, and the sequence diagram shows the messages.
 * - `view.depth` is the sequence diagram's level of detail, from 1 (least) to 3.
 */
import { sameJson } from '#base/json.ts'
import { diagramModelOf, instanceToFollowAt, diagramStopsOf } from '#views/diagram/diagram.ts'
import { launchStepStop } from '#views/diagram/detailStops.ts'
import { Sections } from '#views/diagram/sections.ts'
import type { DiagramBody, DiagramStops } from '#views/diagram/types.ts'
import type { ViewOptions } from '#facts/settings/view.ts'
import type { Intents } from './intents.ts'
import { currentBranch, type Session } from './session.ts'
import { flowCodeOf } from '../playback/flowCode.ts'
import { momentOf } from '../playback/moment.ts'

/** Null before the first record. */
export function rowsOfOpenChapter(session: Session, viewOverrides: Partial<ViewOptions> = {}): DiagramBody | null {
  const { reached, view, chapter } = momentOf(session, session.words)
  const diagram = diagramModelOf(reached.trace, reached.scenario, { ...view, ...viewOverrides }, session.words)
  return chapter && diagram.bodyAt(chapter.id, reached.ordinal)
}

/**
 * Returns a test with which the jumps to a record's cause or effect skip the messages that the sequence diagram hides.
 * All other records pass. While the Overview is shown, the test uses the least detailed sequence diagram.
 */
export function makeHasRowPredicate(session: Session): (ordinal: number) => boolean {
  const { trace, scenario } = currentBranch(session)
  const view = session.view.figure === 'overview' ? { ...session.view, depth: 1 as const } : session.view
  return (ordinal) => {
    if (trace.typeOf(ordinal) !== 'sent') return true
    const sections = new Sections(trace, scenario, view)
    const rowsOfChapter = sections.rowListAt(ordinal)
    return rowsOfChapter?.visibility.showsMessage(ordinal) ?? true // Outside any chapter, no filter applies.
  }
}

/** A stop is a record on which the Next and Back buttons land. */
export function stopsIn(session: Session): DiagramStops {
  const { trace, scenario } = currentBranch(session)
  return flowCodeOf(session)?.stopsIn(session) ?? diagramStopsOf(trace, scenario, session.view)
}

/**
 * The sequence diagram numbers the messages of a task's launch as steps, from 1 (SUBSCRIBE) to 12. Finds the next (1)
 * or previous (-1) such message from the cursor. In the Overview, it finds the next or previous stop instead.
 */
export function findLaunchStep(session: Session, direction: 1 | -1): { ordinal: number; step?: number } | null {
  const { view, cursor } = session
  if (view.figure === 'overview') {
    const stops = stopsIn(session)
    return direction === 1 ? stops.nextStop(cursor.ordinal) : stops.previousStop(cursor.ordinal)
  }
  const { trace, scenario } = currentBranch(session)
  return launchStepStop(new Sections(trace, scenario, view), cursor.ordinal, direction)
}

/**
 * Keeps the cursor's record visible after a jump or a change of depth. At depths 2 and 3, the filter `view.follow`
 * limits the diagram to one app instance. If it shows instance A and the user jumps to a message of instance B, this
 * function sets the filter to B. A selected row takes precedence. A filter that the user has chosen is never changed.
 * Next and Back must not call this function, so that they stay with their instance.
 */
export function followInstanceAtCursor(session: Session, intents: Intents): void {
  const { view, cursor, selection, branchIds } = session
  const isScenarioOpen = branchIds.length > 0
  // The filters that we set here name the chapter for which they hold. The user's filters name none.
  const isAutomaticFilter = view.follow?.kind === 'instance' && view.follow.chapter !== undefined
  const isUsersFilter = Boolean(view.follow) && !isAutomaticFilter
  if (!isScenarioOpen || isUsersFilter) return
  const { trace, scenario } = currentBranch(session)
  const atCursor = instanceToFollowAt(trace, scenario, view, cursor.ordinal)
  const isRowSelected = selection?.kind === 'record' && selection.ordinal <= cursor.ordinal
  const follow = isRowSelected
    ? instanceToFollowAt(trace, scenario, { ...view, follow: atCursor }, selection.ordinal)
    : atCursor
  if (!sameJson(follow, view.follow ?? null)) intents.setView({ follow })
}
