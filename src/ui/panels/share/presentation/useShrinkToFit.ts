/** A class cannot scroll, so a text that is higher than its box is set smaller. What still does not fit scrolls. */
import { type RefObject, useLayoutEffect } from 'react'

const ZOOM_STEPS = [1, 0.94, 0.88, 0.82, 0.76]

/** Sets `--zoom` on the box, whenever its content or its size changes. */
export function useShrinkToFit(box: RefObject<HTMLElement | null>, isEnabled: boolean): void {
  useLayoutEffect(() => {
    const element = box.current
    if (!element || !isEnabled) return undefined
    const fit = (): void => {
      const { scrollTop } = element
      for (const zoom of ZOOM_STEPS) {
        element.style.setProperty('--zoom', String(zoom))
        if (element.scrollHeight <= element.clientHeight) break
      }
      element.scrollTop = scrollTop
    }
    const changes = new MutationObserver(fit)
    const resizes = new ResizeObserver(fit)
    changes.observe(element, { childList: true, subtree: true, characterData: true, attributeFilter: ['open'] })
    resizes.observe(element, { box: 'border-box' })
    return () => {
      changes.disconnect()
      resizes.disconnect()
      element.style.removeProperty('--zoom')
    }
  }, [box, isEnabled])
}
