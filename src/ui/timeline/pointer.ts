/** A presentation and a large window enlarge the timeline, so the window's px are not its own. */
export const scaleOf = (element: HTMLElement): number =>
  element.getBoundingClientRect().width / element.offsetWidth || 1

/** The pointer's position in an element's own px. `top` is the element's upper edge in the window. */
export function positionIn(
  element: HTMLElement,
  { clientX, clientY }: Readonly<Record<'clientX' | 'clientY', number>>,
) {
  const { left, top } = element.getBoundingClientRect()
  const scale = scaleOf(element)
  return { x: (clientX - left) / scale, y: (clientY - top) / scale, top, scale }
}
