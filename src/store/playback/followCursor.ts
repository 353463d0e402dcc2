/** Unless the user has chosen what to follow, Inside and Wire follow the instance that the cursor is at. */
import { sameJson } from '#base/json.ts'
import { followAt } from '#derive/diagram/diagram.ts'
import type { Intents } from '../session/intents.ts'
import { currentBranch, type Session } from '../session/session.ts'

/** Call it after a jump or a change of the depth. Steps keep their instance, also on rows that it shares. */
export function followCursor(session: Session, intents: Intents): void {
  const { view, cursor, order } = session
  const isChosen = view.follow && (view.follow.kind !== 'instance' || view.follow.chapter === undefined)
  if (isChosen || order.length === 0) return
  const { trace, scenario } = currentBranch(session)
  const follow = followAt(trace, scenario, view, cursor.ordinal)
  if (!sameJson(follow, view.follow ?? null)) intents.setView({ follow })
}
