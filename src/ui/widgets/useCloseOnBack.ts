import { registerOverlay } from '#store/links/overlays.ts'
import { useEffect, useEffectEvent } from 'react'

/** While `isOpen`, the browser's Back calls `close` instead of changing the run behind the view. */
export function useCloseOnBack(isOpen: boolean, close: () => void): void {
  const onBack = useEffectEvent(close)
  useEffect(() => (isOpen ? registerOverlay(() => onBack()) : undefined), [isOpen])
}
