/** Page object for a user without a mouse, who moves with Tab and must see the focused element. */
import { expect, type Locator, type Page } from '@playwright/test'

/** Upper limit of key presses, above the number of tab stops: an element not reached by then is unreachable. */
const MAX_STOPS = 160

/** The focused element as a sighted user perceives it. */
export interface Stop {
  readonly name: string
  /** Name of the landmark that contains the element. */
  readonly area: string
  readonly isMarked: boolean
  readonly isInView: boolean
}

/** `evaluateAll` needs one round trip to the browser, and `evaluate` three. */
const hasFocus = (target: Locator) => target.evaluateAll(([element]) => element === document.activeElement)

export class Keyboard {
  private readonly page: Page

  constructor(page: Page) {
    this.page = page
  }

  press(key: string): Promise<void> {
    return this.page.keyboard.press(key)
  }

  /** Presses Tab or Shift+Tab until the target has the focus. */
  async tabTo(target: Locator, key: 'Tab' | 'Shift+Tab' = 'Tab', maxPresses = MAX_STOPS): Promise<void> {
    await expect(target).toBeVisible()
    for (let stops = 0; stops <= maxPresses; stops += 1) {
      if (await hasFocus(target)) return
      await this.press(key)
    }
    throw new Error(`the keyboard does not come to ${String(target)}`)
  }

  async use(target: Locator, key: 'Enter' | 'Space' = 'Enter'): Promise<void> {
    await this.tabTo(target)
    await this.press(key)
  }

  /** Moves down to an entry of the open menu and activates it. */
  async choose(entry: Locator): Promise<void> {
    await expect(entry).toBeVisible()
    for (let steps = 0; steps < MAX_STOPS; steps += 1) {
      if (await hasFocus(entry)) return this.press('Enter')
      await this.press('ArrowDown')
    }
    throw new Error(`the arrows do not come to ${String(entry)}`)
  }

  /** Checks that an element other than the body has the focus. */
  async keepsFocus(): Promise<void> {
    await expect.poll(() => this.page.evaluate(() => document.activeElement?.tagName)).not.toBe('BODY')
  }

  stop(): Promise<Stop> {
    return this.page.evaluate(() => {
      const element = document.activeElement ?? document.body
      const looks = (of: Element, pseudo?: string): boolean => {
        const { outlineStyle, outlineWidth, borderStyle, content } = getComputedStyle(of, pseudo)
        const outlined = outlineStyle !== 'none' && parseFloat(outlineWidth) > 0
        return pseudo ? content !== 'none' && (outlined || borderStyle !== 'none') : outlined
      }
      const around = element.parentElement?.closest('label, li, tr')
      // A field's ring includes its steppers, and a drawn element has a thicker stroke than at rest or when selected.
      const frame = element.matches('input') ? element.closest('[class*=stepper]') : null
      const shape = element.querySelector(':scope > rect')
      const marks = [
        ...[element, around, frame].map((one) => (one ? looks(one) : false)),
        looks(element, '::after'),
        shape !== null && parseFloat(getComputedStyle(shape).strokeWidth) >= (shape.matches('.target') ? 2 : 3),
      ]
      const box = element.getBoundingClientRect()
      const area = element.closest('header:not(section *), main, aside, footer, section[aria-label]')
      return {
        name: element.getAttribute('aria-label') ?? element.textContent.trim().slice(0, 40),
        area: area?.getAttribute('aria-label') ?? area?.tagName.toLowerCase() ?? '',
        isMarked: marks.some(Boolean),
        isInView: box.bottom > 0 && box.top < innerHeight && box.right > 0 && box.left < innerWidth,
      }
    })
  }
}
