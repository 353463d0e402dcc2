/** The view that opens when a link names none. */
import type { Figure } from '#facts/settings/view.ts'
import type { LocalStorage } from '../persistence/versioned.ts'
import { tryStorage } from '../persistence/failure.ts'

const VIEW_KEY = 'mesoscope.view'

/** The Overview, unless the user last chose the sequence diagram or the page is embedded. */
export function preferredFigure(storage: LocalStorage, isEmbedded: boolean): Figure {
  return isEmbedded || tryStorage(() => storage.getItem(VIEW_KEY)) === 'sequence' ? 'sequence' : 'overview'
}

export function savePreferredFigure(storage: LocalStorage, figure: 'overview' | 'sequence'): void {
  tryStorage(() => storage.setItem(VIEW_KEY, figure))
}
