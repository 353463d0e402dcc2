import { HANDOUT_TEXTS } from '#content/locales/features/handout.ts'
import { Mesoscope } from './pages/mesoscope.ts'
import { Storyboard } from './pages/storyboard.ts'
import { axeOn } from './pages/axe.ts'
import { expect, test } from './test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test("a frame uses the light theme and ends below the now rule, regardless of the page's theme", async ({
  browser,
  baseURL,
}) => {
  const page = await browser.newPage({ baseURL: baseURL ?? '', colorScheme: 'dark', locale: 'en-US' })
  const mesoscope = new Mesoscope(page)
  const board = new Storyboard(mesoscope)
  await mesoscope.open('#/s/first-app?v=1&at=107')
  await expect.poll(async () => (await mesoscope.state()).record).toBe(107)
  await mesoscope.drawn()
  const height = (await mesoscope.diagram.boundingBox())?.height ?? 0
  await page.keyboard.press('Shift+A')
  await expect(board.caption(1)).toHaveValue(mesoscope.word('step.3.headline'))
  const frame = (await board.saved('svg')).toString().split('<svg').slice(2).join('<svg')
  const [r = 0, g = 0, b = 0] = (/<rect[^>]*fill="rgb\((\d+), (\d+), (\d+)\)/.exec(frame) ?? []).slice(1).map(Number)
  expect((r + g + b) / 3).toBeGreaterThan(230)
  expect(Number(/height="(\d+)"/.exec(frame)?.[1])).toBeLessThan(height * 0.8)
  await expect(page.locator(':root')).not.toHaveAttribute('data-theme', 'light')
  await page.close()
})

for (const lang of ['en', 'zh'] as const) {
  test(`a storyboard is reordered, captioned, saved, printed, and restored after a reload (${lang})`, async ({
    page,
  }) => {
    const mesoscope = new Mesoscope(page, lang)
    const board = new Storyboard(mesoscope)
    await mesoscope.open(`#/s/first-app?v=1&lang=${lang}`)
    await board.choose('command.storyboard')
    for (const [n, record] of [120, 240].entries()) {
      await mesoscope.goto(record)
      await mesoscope.drawn()
      await board.button('add').click()
      await expect(board.caption(n + 1)).toBeVisible()
    }
    await board.caption(1).fill('<script>window.hurt = 1</script>')
    await board.caption(2).hover()
    await board.button('earlier', 2).click()
    await expect(board.caption(2)).toHaveValue(/script/)
    const svg = (await board.saved('svg')).toString()
    expect(svg.match(/<svg/g)?.length).toBeGreaterThanOrEqual(3)
    expect(svg).toContain('2. &#60;script&#62;')
    expect(svg).not.toMatch(/<script|var\(|(?:href|src)="[^#]/)
    const parsed = await page.evaluate((text) => {
      const { documentElement } = new DOMParser().parseFromString(text, 'image/svg+xml')
      return [documentElement.nodeName, documentElement.getAttribute('width'), documentElement.getAttribute('height')]
    }, svg)
    expect(parsed[0]).toBe('svg')
    const png = await board.saved('png')
    expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([2 * Number(parsed[1]), 2 * Number(parsed[2])])
    const { violations } = await axeOn(page).analyze()
    expect(violations.map(({ id, nodes }) => `${id} ${nodes[0]?.html}`)).toEqual([])

    await board.button('handout').click()
    const paper = mesoscope.dialog.getByRole('article')
    await expect(paper.getByRole('heading', { name: /^2\. <script>/ })).toBeVisible()
    await expect(paper.getByRole('img')).toHaveCount(2)
    await expect(paper.getByText(HANDOUT_TEXTS[lang].openRun)).toBeVisible()
    for (const format of ['A4', 'Letter']) {
      const printed = (await page.pdf({ format })).toString('latin1')
      expect(printed.match(/\/Type ?\/Page\b/g)?.length, `two frames on ${format}`).toBeLessThanOrEqual(2)
    }
    await page.keyboard.press('Escape')

    await page.goto('about:blank')
    await mesoscope.open(`#/s/first-app?v=1&lang=${lang}`)
    await board.choose('command.storyboard')
    await expect(board.caption(2)).toHaveValue(/script/)
    await board.caption(1).hover()
    await board.button('remove', 1).click()
    await expect(board.caption(2)).toHaveCount(0)
    await board.button('goTo', 1).click()
    await expect.poll(async () => (await mesoscope.state()).record).toBe(120)
    expect(await page.evaluate(() => 'hurt' in window)).toBe(false)
  })
}

test('all twelve steps are added by one button, each with its headline', async ({ mesoscope, page }) => {
  const board = new Storyboard(mesoscope)
  await mesoscope.open('#/s/first-app?v=1')
  await expect.poll(async () => (await mesoscope.state()).records).toBeGreaterThan(300)
  await board.choose('command.storyboard')
  await board.button('allSteps').click()
  await expect(board.captions).toHaveCount(12)
  for (const [n, key] of [
    [1, 'step.1.headline'],
    [6, 'step.6.headline'],
    [12, 'step.12.headline'],
  ] as const)
    await expect(board.caption(n)).toHaveValue(mesoscope.word(key))
  // The page's cursor has not moved.
  expect((await mesoscope.state()).record).toBe(-1)
  await page.keyboard.press('ControlOrMeta+k')
  await expect(mesoscope.dialog).toBeVisible()
})
