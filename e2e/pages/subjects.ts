/** Checks that the subjects of a lesson's part are on the screen. */
import type { Subject } from '#model/lesson/document.ts'

/**
 * Runs in the page. Returns the subjects that are not marked, or not in view: at least 80 % of each must lie within
 * everything that scrolls around it, and nothing may cover its middle.
 */
export function hiddenSubjects(subjects: readonly Subject[]): readonly string[] {
  const selectorOf = (subject: Subject): string => {
    if (subject.kind === 'row') return '[data-row][data-subject]'
    const { kind, id } = subject
    if (kind === 'track' || kind === 'bar') return '[data-timeline] [data-subject]'
    if (kind === 'chart') return `[data-machine^="${id.replace('*', '')}"] [data-subject]`
    if (kind === 'machines')
      return id === '*' ? '[data-machines]' : `[data-machine-row^="${id.replace('*', '')}"][data-subject]`
    if (kind === 'state') return '[data-lane] [data-transition][data-subject]'
    if (kind === 'beliefs') return '[data-strips][data-subject]'
    if (kind === 'lane') return '[data-lane][data-subject]'
    return (kind === 'app' ? ['app', 'framework'] : [kind]).map((one) => `[data-subject][data-${one}="${id}"]`).join()
  }
  const isInView = (element: Element): boolean => {
    const box = element.getBoundingClientRect()
    let [top, bottom] = [Math.max(0, box.top), Math.min(innerHeight, box.bottom)]
    for (let around = element.parentElement; around; around = around.parentElement) {
      if (getComputedStyle(around).overflowY === 'visible') continue
      const clip = around.getBoundingClientRect()
      ;[top, bottom] = [Math.max(top, clip.top), Math.min(bottom, clip.bottom)]
    }
    const above = document.elementFromPoint(box.x + box.width / 2, (top + bottom) / 2)
    // The timeline takes the pointer on a layer of its own, above its drawing.
    const drawing = element.closest('[data-timeline], [data-row]') ?? element.closest('svg')?.parentElement ?? element
    return bottom - top >= 0.8 * box.height && drawing.contains(above) && getComputedStyle(element).opacity === '1'
  }
  const selectors = subjects.map(selectorOf)
  return selectors.filter((selector) => {
    const wanted = selectors.filter((one) => one === selector).length
    return [...document.querySelectorAll(selector)].filter(isInView).length < wanted
  })
}
