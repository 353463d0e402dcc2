/** Hook for media queries of the window and the system. */
import { useCallback, useSyncExternalStore } from 'react'

export function useMedia(query: string): boolean {
  const subscribe = useCallback(
    (onChange: () => void) => {
      const list = matchMedia(query)
      list.addEventListener('change', onChange)
      return () => list.removeEventListener('change', onChange)
    },
    [query],
  )
  return useSyncExternalStore(subscribe, () => matchMedia(query).matches)
}

/** Layout of the page by its width: side panels, a sheet below the diagram, or a card. */
export type ScreenSize = 'desktop' | 'tablet' | 'phone'

const WIDER_THAN_PHONE = '(min-width: 601px)'

export function isPhone(): boolean {
  return typeof matchMedia === 'function' && !matchMedia(WIDER_THAN_PHONE).matches
}

export function useScreenSize(): ScreenSize {
  const desktop = useMedia('(min-width: 1101px)')
  const tablet = useMedia(WIDER_THAN_PHONE)
  if (desktop) return 'desktop'
  return tablet ? 'tablet' : 'phone'
}
