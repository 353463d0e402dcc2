/** Finds texts of the diagram that are cut, slanted or covered. All steps run in the page, which is much faster. */
import type { Page } from '@playwright/test'

/** A large scenario is checked at this record instead of its end. */
const LAST_RECORD = 2500

/** Loads a built-in scenario and checks each depth, after its first launch and at its end. The page must show the Overview. */
export function diagramProblems(page: Page, scenario: string): Promise<readonly string[]> {
  return page.evaluate(
    async ([id, last]) => {
      const frame = (): Promise<number> => new Promise(requestAnimationFrame)
      const meet = (a: DOMRect, b: DOMRect): boolean =>
        Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
        Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 2
      const problemsOf = (root: HTMLElement): string[] => {
        const view = root.getBoundingClientRect()
        const found = [document.documentElement, root, ...root.querySelectorAll('div, ul, li, small, button')]
          .filter((element) => element.clientWidth > 0 && element.scrollWidth > element.clientWidth + 1)
          .map((element) => `too wide: ${element.textContent.slice(0, 40)}`)
        const selector = '[data-row-label], [data-transition], .time, .step, .clock, .frame text, .spanLabel text'
        const parts = [...root.querySelectorAll<SVGGraphicsElement>(selector)].map((element) => ({
          element,
          box: element.getBoundingClientRect(),
        }))
        if (root.querySelector('[data-chapter]') === null) found.push('no chapter')
        parts.forEach(({ element, box }, k) => {
          const text = element.textContent
          if (box.left < view.left || box.right > view.right) found.push(`cut: ${text}`)
          if (element.getCTM()?.b !== 0) found.push(`slanted: ${text}`)
          const other = parts.slice(k + 1).find((one) => meet(box, one.box))
          if (other) found.push(`covered: ${text} by ${other.element.textContent}`)
        })
        return found
      }
      const level = (): number => {
        const { view, depth } = window.mesoscope.getState()
        return view === 'overview' ? 0 : depth
      }
      await window.mesoscope.load(id)
      if (window.mesoscope.getState().view === 'flow')
        document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'v', bubbles: true }))
      const lines = (await window.mesoscope.lines(0, last)).trim().split('\n')
      const launch = lines.findIndex((line) => line.includes('"step":11'))
      const problems: string[] = []
      // The depth rises at the first moment and falls at the second.
      for (const [record, key] of [
        [launch < 0 ? lines.length >> 1 : launch, 'P'],
        [lines.length - 1, 'p'],
      ] as const) {
        await window.mesoscope.goto(record)
        const levels = new Set<number>()
        for (let n = 0; n < 4; n += 1) {
          if (n > 0)
            document.body.dispatchEvent(new KeyboardEvent('keydown', { key, shiftKey: key === 'P', bubbles: true }))
          do await frame()
          while (!document.querySelector('[data-diagram][aria-busy=false]'))
          levels.add(level())
          const found = problemsOf(document.querySelector('[data-diagram]') as HTMLElement)
          problems.push(...found.map((problem) => `${id}, record ${record}, depth ${level()}: ${problem}`))
        }
        if (levels.size < 4) problems.push(`${id}: not every depth was shown`)
      }
      return problems
    },
    [scenario, LAST_RECORD] as const,
  )
}
