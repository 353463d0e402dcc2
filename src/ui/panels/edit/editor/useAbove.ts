/** Height of the transport bar from the window's lower edge; the editor is placed above it. */
import { useLayoutEffect, useState } from 'react'

/** Returns the height in px. */
export function useAbove(selector: string): number {
  const [height, setHeight] = useState(0)
  useLayoutEffect(() => {
    const below = document.querySelector(selector)
    if (!below) return undefined
    const measure = (): void => setHeight(Math.max(0, innerHeight - below.getBoundingClientRect().top))
    const sizes = new ResizeObserver(measure)
    sizes.observe(below)
    addEventListener('resize', measure)
    measure()
    return () => {
      sizes.disconnect()
      removeEventListener('resize', measure)
    }
  }, [selector])
  return height
}
