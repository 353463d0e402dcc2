/** Tells the worker where the cursor rests: the user's next edit will be there. */
import type { SessionStore } from '../session/session.ts'
import type { SimClient } from './simClient.ts'

/** Longer than the interval of a held key. */
const REST_MS = 100

export function reportRests(store: SessionStore, client: SimClient): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  store.subscribe(({ cursor, current, playing }, before) => {
    if (cursor.at === before.cursor.at && current === before.current && playing === before.playing) return
    clearTimeout(timer)
    if (!playing) timer = setTimeout(() => client.rest(current, Math.floor(cursor.at)), REST_MS)
  })
}
