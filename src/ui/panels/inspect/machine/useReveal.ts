/** Scrolls the board's list to what has just changed, or to the group that the user has asked for. */
import { type RefObject, useEffect, useRef } from 'react'

/** Unlike `scrollIntoView`, this never scrolls the page around an embed. The list must be the offset parent. */
function reveal(list: HTMLElement, { offsetTop, offsetHeight }: HTMLElement): void {
  list.scrollTop = Math.min(offsetTop - 2, Math.max(list.scrollTop, offsetTop + offsetHeight + 2 - list.clientHeight))
}

/** `group` and `step` change when another group is emphasised, and when other transitions are lit. */
export function useReveal(ref: RefObject<HTMLElement | null>, group: string, step: string): void {
  const shownGroup = useRef('')
  useEffect(() => {
    const list = ref.current
    if (!list) return
    // If not everything fits, the last selector wins.
    const selectors = [
      '[data-changed]',
      '[data-changed-by-row]',
      ...(group === shownGroup.current ? [] : ['[data-emphasised]']),
      '[data-subject]',
    ]
    // The observer also reports once after the next layout, so a step forces none.
    const observer = new ResizeObserver(() => {
      shownGroup.current = group
      for (const selector of selectors)
        for (const element of [...list.querySelectorAll<HTMLElement>(selector)].reverse()) reveal(list, element)
    })
    observer.observe(list)
    return () => observer.disconnect()
  }, [ref, group, step])
}
