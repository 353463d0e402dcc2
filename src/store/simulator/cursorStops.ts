/** Tells the worker where the cursor has stopped, so that it prepares a checkpoint there for the user's next edit. */
import type { SessionStore } from '../session/session.ts'
import type { SimClient } from './simClient.ts'

/** Debounce delay; longer than the repeat interval of a held key. */
const REST_MS = 100

export function reportCursorStops(store: SessionStore, client: SimClient): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  store.subscribe(({ cursor, current, playing }, before) => {
    if (cursor.at === before.cursor.at && current === before.current && playing === before.playing) return
    clearTimeout(timer)
    if (!playing) timer = setTimeout(() => client.reportPause(current, Math.floor(cursor.at)), REST_MS)
  })
}
