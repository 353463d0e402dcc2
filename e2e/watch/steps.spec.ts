/** The caption explains the marked row, and its box has room for that. */
import { makeWords } from '#content/locales/words.ts'
import { zh } from '#content/locales/zh/index.ts'
import { runOf, WORDS } from '#derive/diagram/diagram.fixture.ts'
import type { Step } from '#derive/steps/step.ts'
import { DEPTHS, stepThrough } from '#derive/steps/steps.fixture.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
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

for (const words of [WORDS, makeWords('zh', zh)]) {
  test.describe(words.lang, () => {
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
        const stops = stepThrough(runOf(id), DEPTHS[depth], words).filter(({ isResult }) => !isResult())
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
