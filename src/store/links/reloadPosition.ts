/**
 * Saves the playback position (a trace record's index and time) in `sessionStorage` when the page closes, so that a
 * reload continues there. The position in the URL lags behind while a run plays.
 */
import { isPlainObject, parseOrUndefined } from '#base/json.ts'
import type { LinkPosition } from '#model/link/types.ts'
import { STORES_WORK } from '../standalone.ts'
import { cursorPosition } from './linkPosition.ts'
import type { Session } from '../session/session.ts'
import { tryStorage } from '../persistence/failure.ts'

const KEY = 'mesoscope.lastPlace'

/** Does nothing while the scenario is still loading, so that two quick reloads keep the position. */
export function savePosition(page: Window, session: Session): void {
  if (!STORES_WORK) return // The entry has the address, which may contain the scenario.
  if (session.branchIds.length === 0 || session.opening) return
  const position = cursorPosition(session)
  if (!position) return
  const { ordinal, at, afterMs } = position
  // Without storage, the reload uses the position in the address.
  tryStorage(() => page.sessionStorage.setItem(KEY, JSON.stringify({ hash: page.location.hash, ordinal, at, afterMs })))
}

/** Removes the stored position, once the page has opened. */
export function clearSavedPosition(page: Window): void {
  tryStorage(() => page.sessionStorage.removeItem(KEY))
}

/**
 * Whether the page was reloaded with the same scenario as in `hash` (`#SCENARIO?POSITION`). The positions may differ,
 * because the old page can still update its URL after the browser has begun to reload it.
 */
function isReloadOf(page: Window, hash: string): boolean {
  const [navigation] = page.performance.getEntriesByType('navigation')
  const scenario = (fragment: string) => fragment.split('?')[0]
  const isReload = navigation instanceof PerformanceNavigationTiming && navigation.type === 'reload'
  return isReload && scenario(hash) === scenario(page.location.hash)
}

/** Returns the position stored for this address, or null if there is none. */
export function readSavedPosition(page: Window): LinkPosition | null {
  const stored = parseOrUndefined(tryStorage(() => page.sessionStorage.getItem(KEY)) ?? '')
  if (!isPlainObject(stored)) return null
  const { hash, ordinal, at, afterMs } = stored
  if (typeof hash !== 'string' || (hash !== page.location.hash && !isReloadOf(page, hash))) return null
  if (!Number.isInteger(ordinal) || !Number.isInteger(at)) return null
  return {
    ordinal: ordinal as number,
    at: at as number,
    name: '',
    checksum: null,
    ...(typeof afterMs === 'number' && { afterMs }),
  }
}
