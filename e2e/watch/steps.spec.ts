/** The caption explains the marked row, and its box has room for that. */
import { makeWords } from '#content/locales/words.ts'
import { zh } from '#content/locales/zh/index.ts'
import { runOf, WORDS } from '#views/diagram/diagram.fixture.ts'
import type { Step } from '#views/steps/step.ts'
import { DEPTHS, stepThrough } from '#views/steps/steps.fixture.ts'
import { nightlyIf } from '../nightly.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('a step has its own reason, also after a reload, and leads to all its fields', async ({ mesoscope, page }) => {
  await mesoscope.open('#/s/first-app?v=1&depth=2')
  await mesoscope.goto(await mesoscope.find({ type: 'sent', name: 'RegisterExecutorMessage' }))
  await mesoscope.button('narration.next').click()
  const why = mesoscope.caption.locator('[data-why]')
  await expect(mesoscope.caption.getByRole('heading', { level: 2 })).toHaveText('The executor registers with agent-1')
  await expect(mesoscope.caption).toContainText('between steps 7 and 8')
  await expect(why).toContainText('holds tasks back')
  await mesoscope.caption.getByRole('button', { name: 'All fields and the source' }).click()
  await expect(mesoscope.inspector).toContainText('holds tasks back')
  await expect(page).toHaveURL(/sel=/)
  await page.reload()
  await expect(why).toContainText('holds tasks back')
})

for (const viewport of [LAPTOP, PHONE])
  test(`Step through it leads to the result with each card in view, at ${viewport.width} px`, async ({
    mesoscope,
    page,
  }) => {
    await page.setViewportSize(viewport)
    const overview = new Overview(mesoscope)
    const { caption } = overview
    await overview.open()
    await overview.example('plain')
    await expect(caption.getByRole('button', { name: /^What if/ })).toHaveCount(viewport === PHONE ? 0 : 2)
    await caption.getByRole('button', { name: 'Step through it' }).click()
    const expectStep = async (step: number): Promise<void> => {
      await expect(caption).toContainText(`step ${step} of 12`)
      await expect(page.locator('[data-contents]')).toBeInViewport({ ratio: 0.98 })
    }
    await expectStep(4)
    for (const step of [7, 9]) {
      await page.locator('.row .step', { hasText: String(step) }).click()
      await expectStep(step)
    }
    await expect(page.locator('[data-uninformed]')).toContainText(['You', 'Marathon'])
    for (const step of [10, 11, 12]) {
      await mesoscope.button('narration.next').click()
      await expectStep(step)
    }
    await expect(page.locator('[data-uninformed]')).toHaveCount(0)
    await mesoscope.button('narration.next').click()
    await overview.paused()

    // A row at the bottom edge has no room for its card.
    for (const label of await page.locator('.row:has(.step) [data-row-label]').all()) {
      await label.evaluate((text) => text.closest('[data-row]').scrollIntoView({ block: 'end' }))
      await label.click()
      await expect(page.locator('.row.selected [data-row-label]')).toHaveText(await label.textContent())
      await expect(page.locator('[data-contents]')).toBeInViewport({ ratio: 0.98 })
    }
  })

for (const words of [WORDS, makeWords('zh', zh)]) {
  test.describe(`${words.lang}${nightlyIf(words.lang === 'zh')}`, () => {
    test.use({ locale: words.locale })
    const width = (text: string): number => text.replace(/[\u3000-\uffff]/g, 'xx').length
    const lines = ({ headline, why, fields }: Step): number => width(headline) / 24 + width(why) / 36 + fields.length

    for (const [id, depth] of [
      ['docker-app', 'overview'],
      ['first-app', 'wire'],
      ['bcs-stop', 'inside'],
      ['idea-8-lost-messages', 'inside'],
    ] as const) {
      test(`the longest captions of ${id} fit`, async ({ page }) => {
        test.setTimeout(120_000)
        const stops = stepThrough(runOf(id), { ...DEPTHS[depth], followsLaunch: true }, words).filter(
          ({ isResult }) => !isResult(),
        )
        const distinct = [...new Map(stops.toReversed().map((stop) => [stop.step.why, stop])).values()]
        const mesoscope = new Mesoscope(page, words.lang)
        const { caption } = mesoscope
        await mesoscope.open(`#/s/${id}?v=1&${depth === 'overview' ? 'view=overview' : `depth=${DEPTHS[depth].depth}`}`)
        await mesoscope.computed()
        const { height } = await caption.boundingBox()
        for (const { ordinal, step } of distinct.sort((a, b) => lines(b.step) - lines(a.step)).slice(0, 4)) {
          await mesoscope.goto(ordinal)
          await expect(caption.locator('[data-why]')).toHaveText(step.why)
          await expect(caption.locator('[data-if-lost]:not([data-delay-ms])')).toHaveCount(0, { timeout: 30_000 })
          expect
            .soft(await caption.evaluate((box) => box.scrollHeight), step.headline)
            .toBeLessThanOrEqual(Math.ceil(height))
        }
      })
    }
  })
}
