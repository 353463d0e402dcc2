/** Finds painted texts that are truncated, covered by other elements, or overlap each other. */
import type { Locator } from '@playwright/test'

/** Returns one line for each problem within `scope`, for example `stacked: "Marathon" on "Master"`. */
export function textProblems(scope: Locator): Promise<readonly string[]> {
  return scope.evaluate((root) => {
    type Point = readonly [x: number, y: number]
    type Quad = readonly [Point, Point, Point, Point]
    interface Text {
      readonly text: string
      readonly element: Element
      readonly quad: Quad
    }
    /** Tolerance, as line boxes are higher than their letters. */
    const SLACK_PX = 3

    const quadOf = ({ left, top, right, bottom }: DOMRect, slack = 0): Quad => [
      [left + slack, top + slack],
      [right - slack, top + slack],
      [right - slack, bottom - slack],
      [left + slack, bottom - slack],
    ]
    /** Corners of an SVG text, which may be rotated. */
    const turnedQuad = (text: SVGGraphicsElement, slack: number): Quad => {
      const { x, y, width, height } = text.getBBox()
      const matrix = text.getScreenCTM() as DOMMatrix
      const corner = (cx: number, cy: number): Point => {
        const { x: px, y: py } = new DOMPoint(cx, cy).matrixTransform(matrix)
        return [px, py]
      }
      const [l, t, r, b] = [x + slack, y + slack, x + width - slack, y + height - slack]
      return [corner(l, t), corner(r, t), corner(r, b), corner(l, b)]
    }
    const middleOf = (quad: Quad): Point => [
      quad.reduce((sum, [x]) => sum + x, 0) / 4,
      quad.reduce((sum, [, y]) => sum + y, 0) / 4,
    ]
    /** Whether two convex quads overlap: no edge of either separates them. */
    const overlap = (a: Quad, b: Quad): boolean =>
      ![a, b].some((quad) =>
        quad.some(([x0, y0], i) => {
          const [x1, y1] = quad[(i + 1) % 4] as Point
          const [nx, ny] = [y1 - y0, x0 - x1]
          const along = (of: Quad): readonly number[] => of.map(([x, y]) => x * nx + y * ny)
          const [pa, pb] = [along(a), along(b)]
          return Math.max(...pa) <= Math.min(...pb) || Math.max(...pb) <= Math.min(...pa)
        }),
      )
    /** An SVG group without display still counts as visible to `checkVisibility`. */
    const isSeen = (element: Element): boolean =>
      element.closest('[display=none]') === null &&
      element.checkVisibility({ opacityProperty: true, visibilityProperty: true, contentVisibilityAuto: true })
    const clipsOf = (element: Element): readonly Element[] => {
      const clips: Element[] = []
      for (let at: Element | null = element; at && at !== document.body; at = at.parentElement) {
        const { overflowX, overflowY, position } = getComputedStyle(at)
        if (overflowX !== 'visible' || overflowY !== 'visible') clips.push(at)
        if (position === 'fixed') break
      }
      return clips
    }
    /** Whether a text is only for screen readers, clipped to an invisible size. */
    const isHeardOnly = (element: Element): boolean =>
      element.closest('[class*=heard], [class*=again], [class*=hidden], [class*=spoken], [class*=heading]') !== null ||
      clipsOf(element).some((clip) => clip.clientWidth <= 1 || clip.clientHeight <= 1)
    /** The topmost element with a background above a point of an element. A clear one hides nothing. */
    const coverOf = (element: Element, x: number, y: number): Element | null => {
      for (const above of document.elementsFromPoint(x, y)) {
        if (above.contains(element) || element.contains(above)) return null
        if (getComputedStyle(above).backgroundColor !== 'rgba(0, 0, 0, 0)') return above
      }
      return null
    }
    /** Scrolling moves a text out from under a sticky bar. */
    const isSticky = (element: Element | null): boolean =>
      element !== null && (getComputedStyle(element).position === 'sticky' || isSticky(element.parentElement))

    const problems = new Set<string>()
    const texts: Text[] = []
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT)
    const range = document.createRange()
    while (walker.nextNode()) {
      const node = walker.currentNode as globalThis.Text
      const element = node.parentElement
      const said = node.data.trim()
      if (
        !element ||
        said === '' ||
        element.closest('svg, script, style, [role=listbox], [popover]:not(:popover-open)')
      )
        continue
      if (!isSeen(element) || isHeardOnly(element)) continue
      range.selectNodeContents(node)
      const clips = clipsOf(element)
      for (const rect of range.getClientRects()) {
        if (rect.width < 2 || rect.height < 2) continue
        let isAway = false
        for (const clip of clips) {
          if (isAway) break
          const box = clip.getBoundingClientRect()
          const { overflowX, overflowY } = getComputedStyle(clip)
          const scrolls = /auto|scroll/.test(overflowY)
          // Lines outside of a scrolling element can be reached by scrolling.
          if (scrolls && (rect.bottom > box.bottom + 1 || rect.top < box.top - 1)) isAway = true
          // A line that is clipped away at the top is not painted, so it overlaps nothing.
          else if (rect.top + rect.height / 2 < box.top) isAway = true
          else if (/auto|scroll/.test(overflowX) && (rect.right > box.right + 1 || rect.left < box.left - 1))
            isAway = true
          else if (rect.right > box.right + 1 || rect.left < box.left - 1 || rect.bottom > box.bottom + SLACK_PX)
            problems.add(`cut: "${said}"`)
        }
        if (isAway) continue
        if (rect.right > innerWidth + 1 || rect.left < -1) problems.add(`cut by the window: "${said}"`)
        const [x, y] = [rect.left + rect.width / 2, rect.top + rect.height / 2]
        const top = coverOf(element, x, y)
        if (isSticky(top)) continue
        texts.push({ text: said, element, quad: quadOf(rect, SLACK_PX) })
        if (top && getComputedStyle(element).pointerEvents !== 'none')
          problems.add(`covered: "${said}" by ${top.tagName} "${top.textContent.trim().slice(0, 30)}"`)
      }
    }
    for (const text of root.querySelectorAll<SVGGraphicsElement>('svg text')) {
      const said = text.textContent.trim()
      const { left, right, top, bottom, width } = text.getBoundingClientRect()
      const drawing = text.closest('svg') as Element
      const views = clipsOf(drawing).map((clip) => clip.getBoundingClientRect())
      // Texts that are partly scrolled away can be reached by scrolling.
      const isInView = (view: DOMRect) =>
        right > view.left && left < view.right && top >= view.top && bottom <= view.bottom
      if (said === '' || width === 0 || !isSeen(text) || !views.every(isInView)) continue
      // So can the lanes of a drawing that is wider than its view.
      const isWide = views.some((view) => drawing.getBoundingClientRect().width > view.width + 1)
      if (!isWide && views.some((view) => left < view.left - 1 || right > view.right + 1))
        problems.add(`cut in the drawing: "${said}"`)
      const above = coverOf(text, (left + right) / 2, (top + bottom) / 2)
      if (!isSticky(above)) texts.push({ text: said, element: text, quad: turnedQuad(text, SLACK_PX) })
    }
    texts.forEach((a, i) => {
      for (const b of texts.slice(i + 1)) {
        const [ax, ay] = middleOf(a.quad)
        const [bx, by] = middleOf(b.quad)
        if (Math.abs(ax - bx) > 600 || Math.abs(ay - by) > 200 || a.element === b.element) continue
        if (overlap(a.quad, b.quad)) problems.add(`stacked: "${a.text}" on "${b.text}"`)
      }
    })
    return [...problems]
  })
}
