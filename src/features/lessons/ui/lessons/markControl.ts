/** Points at the control that the learner needs next: the last one of a task's route that is on the screen. */
import type { Control } from './taskRoute.ts'

const ATTRIBUTE = 'data-task-control'

const FOLDED = 'details:not([open]) > :not(summary)'

function isVisible(element: Element): boolean {
  return element.closest(FOLDED) === null && element.getClientRects().length > 0
}

function elementsOf({ selector, labels, legend }: Control): readonly Element[] {
  return [...document.querySelectorAll(selector)]
    .filter((one) => !labels || labels.some((label) => one.textContent.trim() === label || one.ariaLabel === label))
    .filter((one) => !legend || one.closest('fieldset')?.querySelector('legend')?.textContent === legend)
    .map((one) => (one instanceof HTMLLabelElement && one.control) || one)
}

function find(control: Control): Element | undefined {
  const elements = elementsOf(control)
  if (control.wanted === undefined) return elements.find(isVisible)
  // A field counts in a closed section too, because marking it opens the section.
  const [field] = elements
  if (!field) return control.fallback && elementsOf(control.fallback)[0]
  return 'value' in field && field.value === control.wanted ? undefined : field
}

function reveal(element: Element, isTyping: boolean): void {
  element.closest(FOLDED)?.parentElement?.setAttribute('open', '')
  // A field's label and hint must be in view with it.
  const block = element.closest('[role=dialog] form') ? 'center' : 'nearest'
  requestAnimationFrame(() => {
    element.scrollIntoView({ block })
    // The learner may still be typing in another field.
    if (isTyping) document.activeElement?.scrollIntoView({ block: 'nearest' })
  })
}

/** Returns a function that removes the mark. */
export function markNextControl(controls: readonly Control[]): () => void {
  let marked: Element | undefined
  // Its panel may still be growing, or be pushed aside by another one.
  const resizes = new ResizeObserver(() => marked?.scrollIntoView({ block: 'nearest' }))
  const update = (isTyping = false): void => {
    const next = controls.map(find).findLast(Boolean)
    // Redrawing an SVG element removes the attribute, so it is set again.
    next?.toggleAttribute(ATTRIBUTE, true)
    if (next === marked) return
    marked?.removeAttribute(ATTRIBUTE)
    marked = next
    if (next) reveal(next, isTyping)
    resizes.disconnect()
    for (const panel of next?.closest('aside')?.querySelectorAll('section') ?? []) resizes.observe(panel)
  }
  // A menu has `data-placed` once it is shown.
  const observer = new MutationObserver(() => update())
  const onInput = (): void => update(/* isTyping */ true)
  observer.observe(document.body, {
    childList: true,
    subtree: true,
    attributeFilter: [ATTRIBUTE, 'open', 'data-placed'],
  })
  document.addEventListener('input', onInput)
  update()
  return () => {
    document.removeEventListener('input', onInput)
    observer.disconnect()
    resizes.disconnect()
    // A section that was unfolded for the task would push the next part's subjects out of view.
    for (const control of controls) find(control)?.closest('aside details')?.removeAttribute('open')
    marked?.removeAttribute(ATTRIBUTE)
  }
}
