/**
 * Queries on the sequence diagram for the player, commands and menus; loaded lazily through `diagramCode.ts`. The
 * diagram groups its rows into chapters, one per cause and its outcome. It shows either a summary (the Overview) or
 * messages at depth 1 to 3. An `ordinal` is the index of a trace record.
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
  const { trace, scenario, ordinal } = shownMoment(session)
  const { view, selection } = session
  const selected = selection?.kind === 'record' && selection.ordinal <= ordinal ? selection.ordinal : null
  const revealed = selected === null ? [] : [selected] // These records get a row even if the view would hide them.
  const diagram = diagramModelOf(trace, scenario, { ...view, revealed, ...viewOverrides }, WORDS)
  const chapter = selected === null ? diagram.openAt(ordinal) : diagram.chapterOf(selected, ordinal)
  return chapter === null ? null : diagram.bodyAt(chapter, ordinal)
}

/** Tests whether a `sent` or `action` record has a row. In the Overview, answers as if depth 1 were open. */
export function makeHasRowPredicate(session: Session): (ordinal: number) => boolean {
  const { trace, scenario } = currentBranch(session)
  const view = session.view.figure === 'overview' ? { ...session.view, depth: 1 as const } : session.view
  return (ordinal) => {
    if (trace.typeOf(ordinal) !== 'sent') return true
    const rowsOfChapter = new Sections(trace, scenario, view).rowListAt(ordinal)
    return rowsOfChapter === null || rowsOfChapter.visibility.showsMessage(ordinal)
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
 * Makes the diagram follow the app instance at the cursor, unless the user has chosen what to follow. Call it after a
 * jump or a change of depth, but not after Next or Back: a row shared by several instances must not switch instance.
 */
export function followInstanceAtCursor(session: Session, intents: Intents): void {
  const { view, cursor, branchIds } = session
  // Only an automatically followed instance has a `chapter`.
  const isChosenByUser = view.follow && (view.follow.kind !== 'instance' || view.follow.chapter === undefined)
  if (isChosenByUser || branchIds.length === 0) return
  const { trace, scenario } = currentBranch(session)
  const follow = instanceToFollowAt(trace, scenario, view, cursor.ordinal)
  if (!sameJson(follow, view.follow ?? null)) intents.setView({ follow })
}
