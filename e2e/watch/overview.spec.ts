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

  test('a double click submits one app, whose launch is linked, exported, inspected and removed', async ({
    mesoscope,
    page,
  }) => {
    const overview = new Overview(mesoscope)
    await overview.open()
    await overview.formButton('submit').dblclick()
    await overview.skipToResult()
    expect(await page.evaluate(() => String(getSelection()))).toBe('')
    await expect(overview.chapters).toHaveCount(2)
    const { record } = await mesoscope.state()
    await expect(page).toHaveURL(new RegExp(`at=${record}&.*view=overview`))

    await test.step('the picture has its rows and caption', async () => {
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
      await mesoscope.button('dialog.close').click()
    })

    await test.step('a row selects its message, and a detailed depth opens at the same moment', async () => {
      await overview.rows.first().press('Enter')
      await page.keyboard.press('i')
      await expect(mesoscope.inspector).toContainText('POST /v2/apps')
      await mesoscope.chooseDepth(2)
      await expect(mesoscope.diagram).toBeVisible()
      expect(await mesoscope.state()).toMatchObject({ view: 'sequence', depth: 2, record })
    })

    await page.keyboard.press('Escape')
    await page.getByRole('radio', { name: mesoscope.word('depth.0') }).check()
    await mesoscope.button('command.startAgain').click()
    await expect(overview.chapters).toHaveCount(1)
    expect((await mesoscope.state()).scenario).toBe('playground')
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
