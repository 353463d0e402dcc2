/** Keys for presenting, in the page and in the notes window. Remote controls send Page Down and Page Up, or arrows. */
import type { App } from '#store/app.ts'
import { shownBox } from '#store/session/openBox.ts'
import { useApp } from '../../../widgets/context.ts'
import { hasOpenLayer } from '../../../widgets/useEscape.ts'
import { useListener } from '../../../widgets/useListener.ts'

export type PresenterCommand = 'forward' | 'backward' | 'first' | 'last' | 'play' | 'blank' | 'notes' | 'end'

const PRESSES: Readonly<Record<string, PresenterCommand>> = {
  PageDown: 'forward',
  ArrowRight: 'forward',
  ArrowDown: 'forward',
  n: 'forward',
  PageUp: 'backward',
  ArrowLeft: 'backward',
  ArrowUp: 'backward',
  p: 'backward',
  Home: 'first',
  End: 'last',
  b: 'blank',
  B: 'blank',
  s: 'notes',
  S: 'notes',
  Escape: 'end',
}

/** Elements that use letters and arrows themselves. */
const KEY_HANDLING_ELEMENTS = 'input, textarea, select, [role=menu], [role=dialog], [role=tab], [role=listbox]'

export function presenterCommandForKey(
  event: Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey'>,
): PresenterCommand | null {
  if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return null
  return PRESSES[event.key] ?? null
}

/** Whether something lies above the presentation, which Escape closes first. */
export function isCovered({ panels, store }: App): boolean {
  const { dialog, menu } = panels.getState()
  return dialog !== null || menu !== null || shownBox(store.getState()) !== null || hasOpenLayer()
}

export function usePresenterKeys(notesWindow: Window | null, onPress: (press: PresenterCommand) => void): void {
  const app = useApp()
  const handle = (event: KeyboardEvent, press: PresenterCommand | null): void => {
    const target = event.target as Element | null
    if (press === null || event.isComposing || app.panels.getState().dialog !== null) return
    if (target?.closest?.(KEY_HANDLING_ELEMENTS)) return
    if (press === 'end' && event.view === window && isCovered(app)) return
    event.preventDefault()
    event.stopPropagation()
    onPress(press)
  }
  const onPageKey = (event: KeyboardEvent): void => {
    // A lesson keeps the focus on its main button, which Space would press.
    const isOnMainButton = event.target instanceof Element && event.target.matches('[data-lesson-next]')
    handle(event, event.key === ' ' && isOnMainButton ? 'play' : presenterCommandForKey(event))
  }
  // The page's own shortcut for Play does not reach the notes window.
  const onNotesKey = (event: KeyboardEvent): void =>
    handle(event, event.key === ' ' ? 'play' : presenterCommandForKey(event))
  useListener(window, 'keydown', onPageKey, { capture: true })
  useListener(notesWindow, 'keydown', onNotesKey, { capture: true })
}
