/** Finds words that break across lines, and texts that leave their boxes. */
import type { Page } from '@playwright/test'

/** One line for each Latin word or name that is on two lines although it would fit into one. */
export function brokenWords(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const lineWidthOf = (element: Element): number => {
      const { display, paddingLeft, paddingRight } = getComputedStyle(element)
      if (display.startsWith('inline') && element.parentElement) return lineWidthOf(element.parentElement)
      return element.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight)
    }
    const problems: string[] = []
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    const range = document.createRange()
    while (walker.nextNode()) {
      const node = walker.currentNode as Text
      const element = node.parentElement
      if (!element?.checkVisibility({ visibilityProperty: true }) || element.closest('svg')) continue
      for (const { 0: word, index } of node.data.matchAll(/\w[\w-]+/g)) {
        range.setStart(node, index)
        range.setEnd(node, index + word.length)
        const pieces = [...range.getClientRects()].filter(({ width }) => width > 0)
        // A word without a hyphen must always fit. A text for screen readers has a line of 1 px.
        const widthPx = word.includes('-') ? pieces.reduce((sum, { width }) => sum + width, 0) : 2
        if (new Set(pieces.map(({ top }) => top)).size > 1 && widthPx < lineWidthOf(element))
          problems.push(`broken: "${word}" in "${element.textContent}"`)
      }
    }
    return problems
  })
}

/** One line for each text of a lane head, an agent's card or a bracket that is shortened, or touches an edge. */
export function textsOutOfBoxes(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const problems: string[] = []
    const expectInside = (text: string, own: DOMRect, box: DOMRect, marginPx: number): void => {
      const gaps = [own.left - box.left, own.top - box.top, box.right - own.right, box.bottom - own.bottom]
      if (own.width > 0 && Math.min(...gaps) < marginPx) problems.push(`at the edge: "${text}"`)
    }
    for (const head of document.querySelectorAll('[data-diagram] [data-head]'))
      for (const label of head.querySelectorAll('small, em')) {
        const range = document.createRange()
        range.selectNodeContents(label)
        expectInside(label.textContent, range.getBoundingClientRect(), head.getBoundingClientRect(), 1)
      }
    for (const card of document.querySelectorAll('[data-right-column] [data-agent] > rect')) {
      const box = card.getBoundingClientRect()
      for (const label of card.closest('svg')?.querySelectorAll('[data-layer=labels] text') ?? []) {
        const own = label.getBoundingClientRect()
        const [x, y] = [own.x + own.width / 2, own.y + own.height / 2]
        if (x < box.left || x > box.right || y < box.top || y > box.bottom) continue
        if (label.textContent.includes('…')) problems.push(`shortened: "${label.textContent}"`)
        // A line's box is higher than its letters.
        const sizePx = parseFloat(getComputedStyle(label).fontSize)
        expectInside(label.textContent, new DOMRect(own.x, y - sizePx / 2, own.width, sizePx), box, 1)
      }
    }
    for (const label of document.querySelectorAll('[data-bars] .bracket text')) {
      const own = label.getBoundingClientRect()
      for (const line of document.querySelectorAll('[data-chapter] > button')) {
        const { top, right, bottom, y } = line.getBoundingClientRect()
        // A line that sticks to the top covers what has scrolled behind it.
        const isStuck = y > (line.parentElement?.getBoundingClientRect().y ?? y) + 4
        if (!isStuck && own.left < right && own.top < bottom - 2 && own.bottom > top + 2)
          problems.push(`behind a chapter: "${label.textContent}"`)
      }
    }
    return problems
  })
}
