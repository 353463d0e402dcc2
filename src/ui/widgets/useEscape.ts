/** Lets Escape close the newest of the open tooltips, cards and overlays, before it reaches the page's own command. */
import { useEffect, useId } from 'react'
import { useListener } from './useListener.ts'

/** Oldest first. */
const openLayers = new Set<string>()

export const hasOpenLayer = (): boolean => openLayers.size > 0

/** Dialogs and menus close themselves. An action's card has the role of a dialog, but is a layer. */
const DIALOGS_AND_MENUS = '[role=dialog]:not([data-action-editor]), [role=alertdialog], [role=menu]'

/** A tooltip lies above everything. Other layers let a dialog, a menu or the focused field take the key first. */
export function useEscape(close: (() => void) | undefined, { isTooltip = false } = {}): void {
  const id = useId()
  const isOpen = close !== undefined
  useEffect(() => {
    if (isOpen) openLayers.add(id)
    return () => void openLayers.delete(id)
  }, [id, isOpen])
  const onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || event.isComposing || event.defaultPrevented) return
    if (id !== [...openLayers].at(-1)) return
    if (!isTooltip && event.target instanceof Element && event.target.closest(DIALOGS_AND_MENUS)) return
    event.preventDefault()
    event.stopImmediatePropagation()
    close?.()
  }
  // An event reaches this element after React's handlers, and before the shortcuts on `document`.
  useListener(isOpen ? document.documentElement : null, 'keydown', onKey, { capture: isTooltip })
}
