/** Queries on the current diagram for the player, commands and menus. Loaded lazily through `diagramCode.ts`. */
import { sameJson } from '#base/json.ts'
import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { diagramOf, followAt, launchStopAt, rowListAt, stopsOf } from '#derive/diagram/diagram.ts'
import type { DiagramBody, DiagramStops } from '#derive/diagram/types.ts'
import type { ViewOptions } from '#derive/view.ts'
import type { Intents } from './intents.ts'
import { currentBranch, type Session, shownMoment } from './session.ts'

/** No caller shows the texts, and English is always loaded. */
const WORDS = makeWords('en', en)

/** The rows of the chapter that has the selection, or else the cursor. Null before the first record. */
export function shownBody(session: Session, change: Partial<ViewOptions> = {}): DiagramBody | null {
  const { trace, scenario, ordinal } = shownMoment(session)
  const { view, selection } = session
  const revealed = selection?.kind === 'record' && selection.ordinal <= ordinal ? [selection.ordinal] : []
  const diagram = diagramOf(trace, scenario, { ...view, revealed, ...change }, WORDS)
  const chapter = revealed[0] === undefined ? diagram.openAt(ordinal) : diagram.chapterOf(revealed[0], ordinal)
  return chapter === null ? null : diagram.bodyAt(chapter, ordinal)
}

/** Tests whether a `sent` or `action` record has a row. The Overview counts as Messages here. */
export function shownIn(session: Session): (ordinal: number) => boolean {
  const { trace, scenario } = currentBranch(session)
  const view = session.view.figure === 'overview' ? { ...session.view, depth: 1 as const } : session.view
  return (ordinal) =>
    trace.typeOf(ordinal) !== 'sent' || (rowListAt(trace, scenario, view, ordinal)?.shows(ordinal) ?? true)
}

/** Where Next and Back go. */
export function stopsIn(session: Session): DiagramStops {
  const { trace, scenario } = currentBranch(session)
  return stopsOf(trace, scenario, session.view)
}

/** The next or previous of the twelve launch steps. In the Overview: the adjacent row, without `step`. */
export function launchStep(session: Session, by: 1 | -1): { readonly ordinal: number; readonly step?: number } | null {
  const { trace, scenario } = currentBranch(session)
  const { view, cursor } = session
  if (view.figure !== 'overview') return launchStopAt(trace, scenario, view, cursor.ordinal, by)
  return stopsIn(session)[by === 1 ? 'nextStop' : 'previousStop'](cursor.ordinal)
}

/**
 * Unless the user has chosen what to follow, follows the instance that the cursor is at. Call it after a jump or a
 * change of the depth; steps keep their instance, also on rows that it shares.
 */
export function followCursor(session: Session, intents: Intents): void {
  const { view, cursor, order } = session
  const isChosen = view.follow && (view.follow.kind !== 'instance' || view.follow.chapter === undefined)
  if (isChosen || order.length === 0) return
  const { trace, scenario } = currentBranch(session)
  const follow = followAt(trace, scenario, view, cursor.ordinal)
  if (!sameJson(follow, view.follow ?? null)) intents.setView({ follow })
}
