/** Runs axe on a page. Its source is injected only once into each document. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import type { Page } from '@playwright/test'
import type axe from 'axe-core'

const SOURCE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

interface Violation {
  readonly id: string
  readonly nodes: readonly { readonly html: string }[]
}

class AxeRun {
  private readonly page: Page
  private readonly within: string | null
  private readonly options: axe.RunOptions

  constructor(page: Page, within: string | null, options: axe.RunOptions) {
    this.page = page
    this.within = within
    this.options = options
  }

  /** Limits the check to an element. */
  include(selector: string): AxeRun {
    return new AxeRun(this.page, selector, this.options)
  }

  /** Limits the check to some rules. */
  withRules(rules: readonly string[]): AxeRun {
    return new AxeRun(this.page, this.within, { runOnly: [...rules] })
  }

  /** Leaves out the rule for contrast, which takes two thirds of the time. For colours that another test checks. */
  withoutContrast(): AxeRun {
    return new AxeRun(this.page, this.within, { rules: { 'color-contrast': { enabled: false } } })
  }

  async analyze(): Promise<{ readonly violations: readonly Violation[] }> {
    const { page, within, options } = this
    if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(`${SOURCE};undefined`)
    const violations = await page.evaluate(
      async ([selector, chosen]) => {
        const { run } = (window as unknown as { readonly axe: typeof axe }).axe
        // Only violations are reported in full: describing the passing elements takes a third of the time.
        const found = await run(selector ?? document, {
          resultTypes: ['violations'],
          iframes: false,
          ...chosen,
        })
        return found.violations.map(({ id, nodes }) => ({ id, nodes: nodes.map(({ html }) => ({ html })) }))
      },
      [within, options] as const,
    )
    return { violations }
  }
}

export function axeOn(page: Page): AxeRun {
  return new AxeRun(page, null, {})
}

/** `id: element` of each violation, for messages of failed tests. */
export async function violationsOf(run: AxeRun): Promise<readonly string[]> {
  const { violations } = await run.analyze()
  return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html.slice(0, 160)}`))
}
