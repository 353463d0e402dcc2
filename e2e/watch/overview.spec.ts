import { readFile } from 'node:fs/promises'
import { nightlyIf } from '../nightly.ts'
import { axeOn, violationsOf } from '../pages/axe.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Opening } from '../pages/opening.ts'
import { Overview } from '../pages/overview.ts'
import { expect, test } from '../test.ts'

test('two clicks from the opening page launch three instances @smoke @everywhere', async ({ page, mesoscope }) => {
  const [opening, overview] = [new Opening(page), new Overview(mesoscope)]
  await opening.open()
  await expect(page.getByText(opening.word('simulated'))).toBeVisible()
  await opening.link('submit').click()
  await expect(overview.form).toContainText('All 3 fit.')
  await overview.formButton('submit').click()
  await overview.skipToResult()
  await expect(mesoscope.apps).toContainText('3 of 3 running')
  await expect(overview.chapters.last()).toContainText(/Submit \/web.*running after/)
  for (const label of [/You to Marathon: .*\/web/, /offer/, /accept/, /launch/, /running/])
    await expect(overview.region.getByRole('group').getByRole('button', { name: label }).first()).toBeVisible()
  expect(await mesoscope.state()).toMatchObject({ view: 'overview', depth: 1, playing: false })
  await overview.openForm()
  await expect(overview.field('name')).toHaveValue('/api')
})

test('Back and Next move by one row, also when pressed during a flight', async ({ mesoscope }) => {
  const overview = new Overview(mesoscope)
  await overview.open()
  await overview.example('plain')
  const [count, { record }] = [await overview.rows.count(), await mesoscope.state()]
  await mesoscope.setSpeed('1/4×')
  for (const step of [12, 11, 10, 9, 8]) {
    await mesoscope.button('narration.back').click()
    await expect(overview.caption).toContainText(`step ${step} of 12`)
  }
  await expect(overview.rows).toHaveCount(count - 2)
  for (let n = 0; n < 5; n += 1) await mesoscope.button('narration.next').click()
  await overview.paused()
  await expect(overview.rows).toHaveCount(count)
  await expect.poll(async () => (await mesoscope.state()).record).toBe(record)
  const drawing = () => overview.region.getByRole('group').innerHTML()
  const landed = await drawing()
  await mesoscope.more('command.replay')
  await mesoscope.goto(record)
  await expect.poll(drawing).toBe(landed)
})

test.describe('without motion', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } })

  test('an app that is too big says why in place, and a fix launches it', async ({ mesoscope }) => {
    const overview = new Overview(mesoscope)
    await overview.open()
    await overview.example('big')
    await expect(overview.caption).toContainText(/\/too-big.*6 CPUs/)
    await expect(overview.rows.filter({ hasText: /declines/ }).first()).toContainText('CPUs')
    await overview.caption
      .getByRole('button', { name: /Request/ })
      .first()
      .click({ timeout: 40_000 })
    await expect(mesoscope.apps).toContainText('1 of 1 running')
    await overview.skipToResult()
    await expect(mesoscope.dialog).toHaveCount(0)
  })

  test('a crashing app pauses as failing; Undo and Start again remove it', async ({ mesoscope }) => {
    const overview = new Overview(mesoscope)
    await overview.open()
    await overview.example('crash')
    await expect(overview.chapters.last()).toContainText('exited with code 1')
    await expect(overview.caption).toContainText('keeps failing')
    await mesoscope.button('transport.undo').click()
    await expect(overview.chapters).toHaveCount(1)
    await overview.example('docker')
    await expect(overview.chapters).toHaveCount(2)
    await mesoscope.button('command.startAgain').click()
    await expect(overview.chapters).toHaveCount(1)
    expect((await mesoscope.state()).scenario).toBe('playground')
  })

  test('a double click submits one app, and selects no text', async ({ mesoscope, page }) => {
    const overview = new Overview(mesoscope)
    await overview.open()
    await overview.formButton('submit').dblclick()
    await overview.skipToResult()
    expect(await page.evaluate(() => String(getSelection()))).toBe('')
    await expect(overview.chapters).toHaveCount(2)
  })

  test('the short form names a wrong field, and More… takes its values along', async ({ mesoscope }) => {
    const overview = new Overview(mesoscope)
    await overview.open()
    await overview.field('name').fill('<b>Web</b>')
    await overview.formButton('submit').click()
    await expect(overview.field('name')).toBeFocused()
    await expect(overview.form.getByRole('alert')).toHaveText(overview.formWord('error.name'))
    await overview.field('name').fill('shop')
    await overview.field('mem').fill('3 GB')
    await overview.field('instances').fill('5')
    await expect(overview.form).toContainText('Only 3 of 5')
    await overview.formButton('more').click()
    await mesoscope.dialog.getByRole('tab', { name: 'JSON' }).click()
    const json = await mesoscope.dialog.getByRole('textbox', { name: 'JSON' }).inputValue()
    expect(JSON.parse(json)).toMatchObject({ id: '/shop', mem: 3072, instances: 5 })
  })

  test('in a low window the fields scroll, and Submit app stays in view', async ({ page, mesoscope }) => {
    const overview = new Overview(mesoscope)
    for (const [width, height] of [
      [1366, 520],
      [664, 390],
    ]) {
      await page.setViewportSize({ width, height })
      await overview.open()
      await overview.openForm()
      await overview.formButton('example.big').click()
      await expect(overview.formButton('submit')).toBeInViewport({ ratio: 1 })
      await overview.form.getByRole('checkbox').check()
      await expect(overview.formButton('submit')).toBeInViewport({ ratio: 1 })
    }
  })

  test('a row selects its message, and a detailed depth opens at the same moment', async ({ page, mesoscope }) => {
    const overview = new Overview(mesoscope)
    await overview.open()
    await overview.example('plain')
    await overview.rows.first().press('Enter')
    await page.keyboard.press('i')
    await expect(mesoscope.inspector).toContainText('POST /v2/apps')
    const { record } = await mesoscope.state()
    await mesoscope.chooseDepth(2)
    await expect(mesoscope.diagram).toBeVisible()
    expect(await mesoscope.state()).toMatchObject({ view: 'sequence', depth: 2, record })
  })

  test('a link carries the Overview; released links and embeds open the detailed diagram', async ({
    page,
    browser,
    mesoscope,
  }) => {
    const overview = new Overview(mesoscope)
    await overview.open()
    await overview.example('plain')
    const { record } = await mesoscope.state()
    await expect(page).toHaveURL(new RegExp(`at=${record}&.*view=overview`))
    const other = new Mesoscope(await (await browser.newContext()).newPage())
    const views = {
      [page.url()]: 'overview',
      '/#/s/first-app?v=1&at=240': 'sequence',
      '/#/s/first-app?v=1&depth=2': 'sequence',
      '/#/s/first-app?v=1&view=concept': 'sequence',
      '/#/s/two-frameworks?v=1': 'overview',
      '/?embed=1#/s/first-app?v=1': 'sequence',
      '/?embed=1#/s/first-app?v=1&view=overview': 'overview',
    }
    for (const [address, view] of Object.entries(views)) {
      await other.page.goto('about:blank')
      await other.page.goto(new URL(address, page.url()).href)
      await other.ready()
      expect((await other.state()).view, address).toBe(view)
    }
    await other.page.context().close()
  })

  test('the picture of the Overview has its chapters, rows and caption', async ({ page, mesoscope }) => {
    const overview = new Overview(mesoscope)
    await overview.open()
    await overview.example('plain')
    const texts = [
      await overview.rows.first().locator('[data-row-label]').textContent(),
      await overview.caption.getByRole('heading').textContent(),
    ]
    await mesoscope.openExports()
    const download = page.waitForEvent('download')
    await mesoscope.dialog.getByRole('button', { name: /SVG/ }).click()
    const svg = await readFile(await (await download).path(), 'utf8')
    // A text may be broken into lines.
    const letters = svg.replaceAll(/<[^>]*>|\s/g, '')
    for (const text of texts) expect(letters).toContain(String(text).replaceAll(/\s/g, ''))
    expect(svg).not.toContain('var(--')
  })

  for (const [lang, colorScheme, width, height] of [
    ['en', 'light', 1366, 650],
    ['zh', 'dark', 390, 664],
  ] as const) {
    test(`rows and caption are in view, and axe finds nothing: ${lang}, ${width} px${nightlyIf(lang === 'zh')}`, async ({
      page,
    }) => {
      await page.setViewportSize({ width, height })
      await page.emulateMedia({ colorScheme })
      const overview = new Overview(new Mesoscope(page, lang))
      await overview.open(`#/s/playground?v=1&lang=${lang}`)
      await overview.example('docker')
      await expect(overview.rows.last()).toBeInViewport({ ratio: 0.9 })
      await expect(overview.caption.getByRole('heading')).toBeInViewport({ ratio: 1 })
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width)
      expect(await violationsOf(axeOn(page))).toEqual([])
      await page.keyboard.press('Tab')
      await overview.region
        .getByRole('button', { name: overview.word('lane.executors'), exact: true })
        .first()
        .focus()
      await expect(page.getByRole('tooltip')).toBeInViewport({ ratio: 1 })
    })
  }
})
