/** The diagram of the current run and view, for commands and menus that work on its rows and lanes. */
import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { diagramOf, rowListAt } from '#derive/diagram/diagram.ts'
import { componentsOf, LaneRegistry } from '#derive/diagram/lanes.ts'
import { MessageLooks } from '#derive/diagram/messages.ts'
import type { DiagramBody } from '#derive/diagram/types.ts'
import type { ViewOptions } from '#derive/view.ts'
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

/** The names of the current run's messages, and the lanes of its components at the view's depth. */
export function messagesOf(session: Session) {
  const { trace, scenario } = currentBranch(session)
  const lanes = new LaneRegistry(componentsOf(scenario), session.view)
  return { trace, scenario, lanes, looks: new MessageLooks(trace, lanes) }
}
