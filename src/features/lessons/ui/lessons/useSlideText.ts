/** In a presentation, gives a lesson's card the largest text with which nothing in it has to scroll. */
import { useOpenPanels } from '#ui/widgets/context.ts'
import { useScreenSize } from '#ui/widgets/media.ts'
import { type RefObject, useLayoutEffect } from 'react'

/** Before the page is enlarged as a whole. The last is the size outside a presentation. */
const SIZES_PX = [19, 18, 17, 16, 15, 14]

function scrolls(element: Element): boolean {
  return element.scrollHeight > element.clientHeight && getComputedStyle(element).overflowY === 'auto'
}

function fitText(card: HTMLElement): void {
  for (const size of SIZES_PX) {
    card.style.setProperty('--lesson-size', `${size}px`)
    if (![...card.querySelectorAll('div')].some(scrolls)) return
  }
}

export function useSlideText(cardRef: RefObject<HTMLElement | null>): void {
  const isPresenting = useOpenPanels(({ presenting }) => presenting)
  // Below the diagram, a larger text would take the diagram's room.
  const hasOwnColumn = useScreenSize() === 'desktop'
  useLayoutEffect(() => {
    const card = cardRef.current
    if (!card || !isPresenting || !hasOwnColumn) return undefined
    const fit = (): void => fitText(card)
    const [resizes, changes] = [new ResizeObserver(fit), new MutationObserver(fit)]
    resizes.observe(card)
    changes.observe(card, { childList: true, subtree: true })
    return () => {
      resizes.disconnect()
      changes.disconnect()
      card.style.removeProperty('--lesson-size')
    }
  }, [cardRef, isPresenting, hasOwnColumn])
}
