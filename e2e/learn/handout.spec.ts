import { TEXTS } from '#content/locales/allLanguages.ts'
import { DRAINING } from '#features/lessons/content/lessons/draining.ts'
import { SAYING_NO } from '#features/lessons/content/lessons/saying-no.ts'
import { nightlyIf } from '../nightly.ts'
import { LessonPage } from '../pages/lesson.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { axeOn } from '../pages/axe.ts'
import { PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

/** Matches a text of a lesson whatever the run fills in for its placeholders. */
function withValues(text: string): RegExp {
  const pieces = text
    .split(/\{[^}]+\}/)
    .map((piece) => piece.replace(/[$()*+.?[\\\]^|]/g, '\\$&').replace(/\s/g, '\\s'))
  return new RegExp(pieces.join('[^…]+'))
}

for (const lang of ['en', 'zh'] as const) {
  test.describe(`the handout, ${lang}${nightlyIf(lang === 'zh')}`, () => {
    test.use({ locale: lang === 'zh' ? 'zh-CN' : 'en-US', colorScheme: lang === 'zh' ? 'dark' : 'light' })

    test('is opened from the menu of the lesson, shows each part in its own view, prints on A4 and Letter, and fits a phone', async ({
      page,
    }) => {
      test.setTimeout(120_000)
      const mesoscope = new Mesoscope(page, lang)
      const lesson = new LessonPage(mesoscope, SAYING_NO)
      await mesoscope.open('', `?lesson=${SAYING_NO.id}`)
      await expect(lesson.headline(0)).toBeVisible()
      await lesson.region.getByRole('button', { name: TEXTS[lang].lessons.menu, exact: true }).click()
      await mesoscope.menuItem(mesoscope.word('command.handout')).click()
      const handout = page.getByRole('dialog', { name: TEXTS[lang].handout.title })
      const print = handout.getByRole('button', { name: TEXTS[lang].handout.print, exact: true })
      await expect(print).toBeEnabled({ timeout: 60_000 })
      for (const [n, { title, text }] of SAYING_NO.parts.entries()) {
        await expect(handout.getByRole('heading', { name: withValues(`${n + 1}. ${title[lang]}`) })).toBeVisible()
        await expect(handout.getByText(withValues(text[lang]))).toBeVisible()
      }
      // A part at the very start has nothing to show.
      const drawn = [...SAYING_NO.parts.keys()].filter((n) => n > 0 || SAYING_NO.parts[0].moment)
      const sources = await handout.getByRole('img').evaluateAll((all) => all.map((one) => one.getAttribute('src')))
      expect(sources.map((source) => source?.includes('data-row'))).toEqual(drawn.map(() => true))
      const predictions = SAYING_NO.parts.filter(({ question }) => question?.predicts)
      await expect(handout.getByText(TEXTS[lang].handout.predict)).toHaveCount(predictions.length)
      await expect(handout.getByText(withValues(TEXTS[lang].handout.checkPrediction))).toHaveCount(predictions.length)
      for (const takeaway of SAYING_NO.takeaways)
        await expect(handout.getByText(withValues(takeaway[lang]))).toBeVisible()
      await expect(handout.getByRole('heading').last()).toHaveText(TEXTS[lang].handout.takeaways)
      const questions = SAYING_NO.review
      for (const { text: ask } of questions) await expect(handout.getByText(ask[lang])).toBeVisible()
      await expect(handout.getByText(questions[0]?.explanation[lang] ?? '')).toHaveCount(0)
      await handout.getByRole('checkbox', { name: TEXTS[lang].handout.answers }).check()
      await expect(handout.getByText(questions[0]?.explanation[lang] ?? '')).toBeVisible()
      await expect(handout.getByRole('link')).toHaveAttribute('href', new RegExp(`\\?lesson=${SAYING_NO.id}$`))
      const { violations } = await axeOn(page).analyze()
      expect(violations.map(({ id }) => id)).toEqual([])
      for (const format of ['A4', 'Letter']) {
        const paper = (await page.pdf({ format })).toString('latin1')
        // Several pages prove that the page's layout does not cut the paper off.
        expect(paper.match(/\/Type ?\/Page\b/g)?.length ?? 0, format).toBeGreaterThan(3)
      }
      await page.setViewportSize(PHONE)
      await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
      await handout.getByRole('button', { name: TEXTS[lang].handout.close, exact: true }).click()
      await expect(lesson.headline(0)).toBeVisible()
    })
  })
}

test('the list has the handout of a lesson that is not open, with the result that a part shows', async ({
  mesoscope,
}) => {
  await mesoscope.open()
  await mesoscope.button('top.learn').click()
  const name = `${TEXTS.en.lessons.handout}: ${DRAINING.title.en}`
  await mesoscope.dialog.getByRole('button', { name, exact: true }).click()
  await expect(mesoscope.dialog.getByRole('heading', { name: withValues(DRAINING.parts[0].title.en) })).toBeVisible()
  await expect(mesoscope.dialog.getByRole('article')).toContainText(/\/shop was down for [\d.]+\ss: /, {
    timeout: 45_000,
  })
  await mesoscope.page.keyboard.press('Escape')
  await expect(mesoscope.dialog).toHaveCount(0)
})

test('the handout of the lesson on upgrades has at most five pages, and no event numbers', async ({
  mesoscope,
  page,
}) => {
  await mesoscope.open('', '?lesson=rolling-upgrades')
  await mesoscope.run('command.handout')
  await expect(page.getByRole('button', { name: TEXTS.en.handout.print, exact: true })).toBeEnabled({ timeout: 45_000 })
  await expect(mesoscope.dialog.getByRole('article')).not.toContainText(/event \d/)
  const paper = (await page.pdf({ format: 'A4' })).toString('latin1')
  expect(paper.match(/\/Type ?\/Page\b/g)?.length).toBeLessThanOrEqual(5)
})

test('the handout of a launch explains its twelve steps on one page', async ({ mesoscope, page }) => {
  const overview = new Overview(mesoscope)
  await overview.open()
  await overview.example('plain')
  await mesoscope.run('command.handout')
  await expect(page.getByRole('button', { name: TEXTS.en.handout.print, exact: true })).toBeEnabled({ timeout: 45_000 })
  await expect(mesoscope.dialog.getByRole('heading', { level: 1 })).toHaveText(/^\/web is running after [\d.]+\ss$/)
  await expect(mesoscope.dialog.getByRole('article')).toContainText(/After \/web was submitted\s*Name\s+Date/)
  await expect(mesoscope.dialog.getByRole('listitem')).toHaveCount(12)
  await mesoscope.dialog.getByRole('textbox').fill('https://example.org/')
  await page.keyboard.press('Tab')
  await expect(mesoscope.dialog.getByRole('link', { name: TEXTS.en.handout.openRun }).locator('svg')).toBeVisible()
  for (const format of ['A4', 'Letter'])
    expect((await page.pdf({ format })).toString('latin1').match(/\/Type ?\/Page\b/g), format).toHaveLength(1)
  // The drawing's background must not cover the QR code, which hangs into it.
  await page.emulateMedia({ media: 'print' })
  await page.setViewportSize({ width: 710, height: 1050 })
  await mesoscope.dialog
    .getByRole('link', { name: TEXTS.en.handout.openRun })
    .click({ trial: true, position: { x: 20, y: 80 } })
})

test('the handout of the first lesson begins with all twelve steps', async ({ mesoscope }) => {
  await mesoscope.open('', '?lesson=twelve-steps')
  await mesoscope.run('command.handout')
  const first = mesoscope.dialog.getByRole('article').locator('section').first()
  await expect(first.locator('li > b')).toHaveText(
    Array.from({ length: 12 }, (_, index) => `${index + 1}`),
    { timeout: 60_000 },
  )
})

test('the handout of a run does not break its page inside a loop', async ({ mesoscope, page }) => {
  await mesoscope.open('#/s/no-room?v=1&view=overview')
  await mesoscope.run('command.toEnd')
  await expect.poll(() => mesoscope.state()).toMatchObject({ at: 30_000 })
  await mesoscope.run('command.handout')
  await expect(page.getByRole('button', { name: TEXTS.en.handout.print, exact: true })).toBeEnabled({ timeout: 45_000 })
  const slice = mesoscope.dialog.locator('figure + figure > svg').last()
  const { breakY, offerY } = await slice.evaluate((svg: SVGSVGElement) => {
    const holder = document.body.appendChild(document.createElement('div'))
    holder.innerHTML = decodeURIComponent(svg.querySelector('image').href.baseVal.replace(/^[^,]*,/, ''))
    // The last offer is the first row of the loop that ends the figure.
    const offer = [...holder.querySelectorAll('text')].findLast((text) => /^sends\s3\soffers/.test(text.textContent))
    const origin = holder.firstElementChild.getBoundingClientRect().top
    return { breakY: svg.viewBox.baseVal.y, offerY: offer.getBoundingClientRect().top - origin }
  })
  expect(breakY).toBeLessThan(offerY)
})
