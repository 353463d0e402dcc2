/** Finds what a user would have to scroll to, and boxes that scroll without showing it. */
import type { Locator } from '@playwright/test'

/** One line for each element that is not wholly in view as the page stands: it is cut, scrolled away or covered. */
export async function notWhole(elements: Locator): Promise<readonly string[]> {
  const problems = await elements.evaluateAll((all) =>
    all.map((element) => {
      const SLACK_PX = 2
      const own = element.getBoundingClientRect()
      const name = `"${(element.ariaLabel ?? element.textContent).trim().slice(0, 40)}"`
      const clips = [new DOMRect(0, 0, innerWidth, innerHeight)]
      for (let at = element.parentElement; at && at !== document.body; at = at.parentElement)
        if (getComputedStyle(at).overflowY !== 'visible') clips.push(at.getBoundingClientRect())
      const overhangs = clips.flatMap((clip) => [
        clip.left - own.left,
        clip.top - own.top,
        own.right - clip.right,
        own.bottom - clip.bottom,
      ])
      if (own.height === 0 || Math.max(...overhangs) > SLACK_PX) return `not whole: ${name}`
      const inset = Math.min(own.height / 2, 6)
      const covers = [own.top + inset, own.bottom - inset].map((y) =>
        document.elementFromPoint(own.x + own.width / 2, y),
      )
      const cover = covers.find((top) => top && !element.contains(top) && !top.contains(element))
      return cover ? `covered by ${cover.tagName} "${cover.textContent.trim().slice(0, 30)}": ${name}` : null
    }),
  )
  return problems.length === 0 ? [`missing: ${String(elements)}`] : problems.filter((problem) => problem !== null)
}

/**
 * One line for each box within `scope` that has more below its edge and does not show it. A scroll bar is no sign,
 * because many systems hide it. Signs are a shadow (the class `scroll-shadows`), a fade, or a button that is marked
 * `data-more`. The diagram is exempt: its lifelines run out of view.
 */
export function silentScrollers(scope: Locator): Promise<readonly string[]> {
  return scope.evaluate((root) =>
    [...root.querySelectorAll('*')].flatMap((box) => {
      /** Less than this is only padding. */
      const MIN_HIDDEN_PX = 8
      if (box.scrollHeight - box.clientHeight - box.scrollTop < MIN_HIDDEN_PX || box.clientHeight === 0) return []
      const { overflowY, backgroundAttachment, maskImage } = getComputedStyle(box)
      const isExempt = box.closest('[data-diagram], dialog, [role=dialog], [popover], textarea') !== null
      if (!/auto|scroll/.test(overflowY) || isExempt || !box.checkVisibility({ visibilityProperty: true })) return []
      const hasButton = box.parentElement?.querySelector(':scope > [data-more]')
      const hasSign = backgroundAttachment.includes('local') || maskImage !== 'none' || hasButton
      return hasSign ? [] : [`scrolls without a sign: "${box.textContent.trim().slice(0, 40)}"`]
    }),
  )
}
