/**
 * The diagram's level of detail: 0 is the Overview, 1 messages between programs, 2 also calls inside them, 3
 * everything.
 */
import type { Depth } from '#model/trace/records.ts'
import type { App } from '../app.ts'
import { savePreferredFigure } from '../links/preferredView.ts'
import type { Session } from './session.ts'

/** 0: the Overview. */
export type Level = 0 | Depth
export const LEVELS: readonly Level[] = [0, 1, 2, 3]

export function levelOf(session: Session): Level {
  return session.view.figure === 'overview' ? 0 : session.view.depth
}

/** Shows a level at the user's request; links without a view then open in it too. */
export function chooseLevel({ intents, opener, store }: App, level: Level): void {
  intents.setView(level === 0 ? { figure: 'overview' } : { depth: level, folded: {}, followsOne: true })
  if (!store.getState().embed) savePreferredFigure(opener.storage, level === 0 ? 'overview' : 'sequence')
}
