import { BRIEFING_TEXTS } from '#content/locales/features/briefing.ts'
import { HANDOUT_TEXTS } from '#content/locales/features/handout.ts'
import { PRESENTATION_TEXTS } from '#content/locales/features/presentation.ts'
import type { Locator, Page } from '@playwright/test'
import { held } from './pages/held.ts'
import { Mesoscope } from './pages/mesoscope.ts'
import { Storyboard } from './pages/storyboard.ts'
import { expect, test } from './test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

type Lang = 'en' | 'zh'
const TITLE = { en: 'Who decides?', zh: '谁来决定？' } as const
const QUESTION = { en: 'Why does the scheduler say no?', zh: '调度器为什么拒绝？' } as const

function word(lang: Lang, key: keyof typeof BRIEFING_TEXTS.en): string {
  return String(BRIEFING_TEXTS[lang][key])
}

function card(page: Page, lang: Lang = 'en'): Locator {
  return page.getByRole('region', { name: word(lang, 'card') })
}

/** The link in the Share dialog, once it contains `part`. */
async function linkWith(mesoscope: Mesoscope, part: string): Promise<string> {
  const link = mesoscope.dialog.getByRole('textbox', { name: new RegExp(`^${mesoscope.word('share.link')}`) })
  await expect(link).toHaveValue(new RegExp(part))
  return link.inputValue()
}

for (const lang of ['en', 'zh'] as const) {
  test(`a lesson for a class is prepared with few clicks: three frames, a handout, a link with a question (${lang})`, async ({
    page,
    browser,
    baseURL,
  }) => {
    const mesoscope = new Mesoscope(page, lang)
    const board = new Storyboard(mesoscope)
    let presses = 0
    const press = async (target: Locator): Promise<void> => {
      presses += 1
      await target.click()
    }
    await mesoscope.open(`#/s/first-app?v=1&lang=${lang}`)
    await expect.poll(async () => (await mesoscope.state()).records).toBeGreaterThan(300)

    await press(mesoscope.button('top.share'))
    await press(mesoscope.menuItem(mesoscope.word('command.storyboard')))
    for (const n of [1, 2, 3] as const) {
      const before = (await mesoscope.state()).record
      presses += 1
      await page.keyboard.press('PageDown')
      await expect.poll(async () => (await mesoscope.state()).record).toBeGreaterThan(before)
      await expect.poll(async () => (await mesoscope.state()).playing).toBe(false)
      await mesoscope.drawn()
      await press(board.button('add'))
      await expect(board.caption(n)).toHaveValue(mesoscope.word(`step.${n}.headline`))
    }

    await press(board.button('handout'))
    await mesoscope.dialog.getByRole('textbox', { name: word(lang, 'title'), exact: true }).fill(TITLE[lang])
    await mesoscope.dialog.getByRole('textbox', { name: word(lang, 'question'), exact: true }).fill(QUESTION[lang])
    const paper = mesoscope.dialog.getByRole('article')
    await expect(paper.getByRole('heading', { name: TITLE[lang] })).toBeVisible()
    await expect(paper.getByText(QUESTION[lang])).toBeVisible()
    await expect(paper.getByRole('img')).toHaveCount(3)
    await expect(mesoscope.dialog.getByRole('button', { name: HANDOUT_TEXTS[lang].print, exact: true })).toBeEnabled()
    await press(mesoscope.dialog.getByRole('button', { name: HANDOUT_TEXTS[lang].close, exact: true }))

    await press(board.button('goTo', 1))
    await press(mesoscope.button('top.share'))
    await press(mesoscope.menuItem(mesoscope.word('command.share')))
    presses += 1
    const until = mesoscope.dialog.getByRole('combobox', { name: word(lang, 'until') })
    await until.selectOption({ index: 2 })
    const link = await linkWith(mesoscope, 'to=')
    await press(mesoscope.button('share.copy'))
    expect(presses).toBeLessThanOrEqual(16)

    // A student opens the link in another browser.
    const context = await browser.newContext({ baseURL: baseURL ?? '', reducedMotion: 'reduce', locale: 'en-US' })
    const student = new Mesoscope(await context.newPage(), lang)
    await student.open(new URL(link).hash)
    const told = card(student.page, lang)
    await expect(told.getByRole('heading', { name: TITLE[lang] })).toBeVisible()
    await expect(told).not.toContainText(QUESTION[lang])
    const { record } = await student.state()
    await told.getByRole('button', { name: word(lang, 'play'), exact: true }).click()
    await expect(told).toContainText(QUESTION[lang], { timeout: 20_000 })
    const stopped = await student.state()
    expect(stopped.playing).toBe(false)
    expect(stopped.record).toBeGreaterThan(record)
    await context.close()
  })
}

test('the storyboard is presented frame by frame, and ends with the question', async ({ mesoscope, page }) => {
  const board = new Storyboard(mesoscope)
  await mesoscope.open('#/s/first-app?v=1')
  for (const [n, record] of [107, 240].entries()) {
    await mesoscope.goto(record)
    await mesoscope.drawn()
    await page.keyboard.press('Shift+A')
    await expect(board.captions).toHaveCount(n + 1)
  }
  await board.caption(2).fill('Here it says yes')
  await mesoscope.run('command.share')
  await mesoscope.dialog.getByText(BRIEFING_TEXTS.en.more).click()
  await mesoscope.dialog.getByRole('textbox', { name: BRIEFING_TEXTS.en.question }).fill(QUESTION.en)
  await page.keyboard.press('Escape')
  await board.button('present').click()
  const heading = page
    .getByRole('complementary', { name: PRESENTATION_TEXTS.en.name })
    .getByRole('heading', { level: 2 })
  await expect(heading).toHaveText(mesoscope.word('step.3.headline'))
  await expect.poll(async () => (await mesoscope.state()).record).toBe(107)
  await page.keyboard.press('PageDown')
  await expect(heading).toHaveText('Here it says yes')
  await expect.poll(async () => (await mesoscope.state()).record).toBe(240)
  await page.keyboard.press('PageDown')
  await expect(heading).toHaveText(QUESTION.en)
  await page.keyboard.press('Escape')
  await expect(board.captions).toHaveCount(2)
})

test.describe('the texts of a link', () => {
  const HOSTILE = '<img src=x onerror="window.hurt=1"> https://example.org/ \u202Eevil'

  test('are rendered as plain text, survive a reload, and are removed from the address when they are closed', async ({
    mesoscope,
    page,
  }) => {
    const query = new URLSearchParams({ v: '1', at: '107', title: HOSTILE, note: HOSTILE, ask: HOSTILE })
    await mesoscope.open(`#/s/first-app?${query.toString().replaceAll('+', '%20')}`)
    await expect(card(page).getByText('<img src=x onerror="window.hurt=1">')).toHaveCount(3)
    await expect(card(page).getByRole('img')).toHaveCount(0)
    await expect(card(page).getByRole('link')).toHaveCount(0)
    expect(await card(page).textContent()).not.toContain('\u202E')
    expect(await page.evaluate(() => 'hurt' in window)).toBe(false)
    await page.reload()
    await mesoscope.ready()
    await expect(card(page)).toBeVisible()
    await card(page).getByRole('button', { name: BRIEFING_TEXTS.en.close }).click()
    await expect(card(page)).toHaveCount(0)
    await expect.poll(() => page.url()).not.toContain('title=')
  })

  test('belong to their run: another scenario opens without them', async ({ mesoscope, page }) => {
    await mesoscope.open('#/s/first-app?v=1&at=107&ask=Why')
    await expect(card(page)).toContainText('Why')
    await page.evaluate(() => window.mesoscope.load('two-frameworks'))
    await expect(card(page)).toHaveCount(0)
    await expect(page).toHaveURL(/two-frameworks/)
    await page.goBack()
    await expect(card(page)).toContainText('Why')
  })
})

test('a link whose run is still being simulated shows that, and explains no wrong step', async ({ page, context }) => {
  const mesoscope = new Mesoscope(page)
  const release = await held(context, '**/assets/host*.js')
  await page.goto('/#/s/first-app?v=1&at=178&t=8405')
  await expect(mesoscope.clock).toContainText(mesoscope.word('dialog.loading'))
  await expect(page.getByText(mesoscope.word('step.0.headline'))).toHaveCount(0)
  release()
  await mesoscope.ready()
  await expect(mesoscope.clock).toContainText('179')
})
