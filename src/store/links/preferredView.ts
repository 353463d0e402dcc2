/** The view and the scenario that open when a link names none. */
import type { Figure } from '#derive/view.ts'
import type { LocalStorage } from '../persistence/versioned.ts'
import { tryStorage } from '../persistence/failure.ts'

const VIEW_KEY = 'mesoscope.view'
/** `1` once the lab (the simulator page) was opened, `playground` once that scenario was. Also read by `early.js`. */
const LAB_KEY = 'mesoscope.lab'

const read = (storage: LocalStorage, key: string) => tryStorage(() => storage.getItem(key)) ?? null

/** If storage is full or denied, the next visit opens like a first one. */
const write = (storage: LocalStorage, key: string, value: string): void => tryStorage(() => storage.setItem(key, value))

/** The Overview, unless the user last chose the sequence diagram or the page is embedded. */
export function preferredFigure(storage: LocalStorage, isEmbedded: boolean): Figure {
  return isEmbedded || read(storage, VIEW_KEY) === 'sequence' ? 'sequence' : 'overview'
}

export function savePreferredFigure(storage: LocalStorage, figure: 'overview' | 'sequence'): void {
  write(storage, VIEW_KEY, figure)
}

/** From now on a URL without a fragment opens the lab instead of the introduction. */
export function saveLabVisit(storage: LocalStorage): void {
  if (read(storage, LAB_KEY) === null) write(storage, LAB_KEY, '1')
}

/** From now on a URL without a fragment opens the playground. */
export function savePlaygroundVisit(storage: LocalStorage): void {
  write(storage, LAB_KEY, 'playground')
}

export function hasVisitedPlayground(storage: LocalStorage): boolean {
  return read(storage, LAB_KEY) === 'playground'
}
