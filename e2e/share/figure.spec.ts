import { readFile } from 'node:fs/promises'
import type { Locator, Page } from '@playwright/test'
import type { Key } from '../pages/dictionary.ts'
import type { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

async function saved(mesoscope: Mesoscope, key: Key) {
  const [download] = await Promise.all([mesoscope.page.waitForEvent('download'), mesoscope.button(key).click()])
  return { name: download.suggestedFilename(), text: await readFile(await download.path(), 'utf8') }
}

const textsOf = (svg: string): string => svg.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ')

/** Checks that no text leaves its box in a viewer that has only a wider font. */
async function expectWholeInWiderFont(viewer: Page, svg: string): Promise<void> {
  // Like librsvg, this viewer ignores `textLength`. The spacing makes the letters as wide as those of DejaVu Sans.
  await viewer.setContent(svg.replace(/ textLength="[^"]*"/g, ''))
  const { checked, escaped } = await viewer.evaluate(async () => {
    await document.fonts.load('12px Geist')
    const contains = (outer, inner) =>
      outer.left <= inner.left && outer.right >= inner.right && outer.top <= inner.top && outer.bottom >= inner.bottom
    const boxes = [...document.querySelectorAll('rect')]
      .map((rect) => rect.getBoundingClientRect())
      .filter(({ height }) => height > 20)
    const texts = [...document.querySelectorAll('text')]
    const hasEscaped = (element) => {
      const around = boxes.filter((box) => contains(box, element.getBoundingClientRect()))
      element.style.letterSpacing = '0.07em'
      return around.some((box) => !contains(box, element.getBoundingClientRect()))
    }
    return { checked: texts.length, escaped: texts.filter(hasEscaped).map(({ textContent }) => textContent) }
  })
  expect(checked).toBeGreaterThan(30)
  expect(escaped).toEqual([])
}

test('the figure of an outage is saved and copied', async ({ mesoscope, page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  const overview = new Overview(mesoscope)
  await overview.open('#/s/dead-host?v=1')
  await overview.caption.getByRole('button', { name: 'Watch', exact: true }).click()
  await overview.skipToResult()
  await mesoscope.openExports()

  await test.step('as an image and as Mermaid', async () => {
    await mesoscope.button('share.copyImage').click()
    await expect(mesoscope.button('share.copied')).toBeVisible()
    expect(await page.evaluate(async () => (await navigator.clipboard.read())[0].types)).toEqual(['image/png'])
    await mesoscope.button('share.copyMermaid').click()
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/^sequenceDiagram\n {2}title /)
  })

  await mesoscope.dialog.getByRole('textbox', { name: mesoscope.word('share.note') }).fill('<b>Look</b> & see')
  const { name, text } = await saved(mesoscope, 'share.svg')

  await test.step('named after its headline, with the note as text, the setup and the collapsed relaunch', async () => {
    expect(name).toBe('web-was-down-for-86-s.svg')
    expect(textsOf(text)).toMatch(
      /down for 86 s.*5 of 5 pings missed.*launch \/web × 3 on agent-2.*Simulated with Mesoscope/,
    )
    expect(textsOf(text)).toMatch(/&lt;b&gt;Look&lt;\/b&gt; &amp; see.*3 agents; Mesos. default/)
    expect(text).not.toContain('accepts agent-2')
    const [, width, height] = /viewBox="0 0 (\d+) (\d+)"/.exec(text)
    expect(Number(width) / Number(height)).toBeGreaterThan(16 / 9)
    expect((await saved(mesoscope, 'share.mermaid')).text).toContain('Note: #60;b#62;Look#60;/b#62; #38; see')
  })

  await test.step('the same from a dark phone', async () => {
    await page.emulateMedia({ colorScheme: 'dark' })
    await page.setViewportSize(PHONE)
    const onPhone = (await saved(mesoscope, 'share.svg')).text
    expect(textsOf(onPhone)).toBe(textsOf(text))
    // The size and the background.
    expect(onPhone.split('/>')[0]).toBe(text.split('/>')[0])
  })

  await test.step('whole in a wider font', async () => expectWholeInWiderFont(await context.newPage(), text))
})

test('a narrow laptop exports its collapsed launch, and Mermaid has the next offer', async ({ mesoscope, page }) => {
  await page.setViewportSize({ width: 1280, height: 800 })
  const overview = new Overview(mesoscope)
  await overview.open('#/s/no-room?v=1')
  await overview.caption.getByRole('button', { name: 'Watch', exact: true }).click()
  await overview.skipToResult()
  await expect(overview.region).toContainText(/launch \/web\s×\s3 on 3 agents/)
  await mesoscope.openExports()
  const { text: mermaid } = await saved(mesoscope, 'share.mermaid')
  for (const text of [textsOf((await saved(mesoscope, 'share.svg')).text), mermaid]) {
    expect(text).toMatch(/launch \/web\s×\s3 on 3 agents/)
    expect(text).toContain('Next offer in')
  }
})

test('an export keeps the chapters above a selected row, and ends at that row', async ({ mesoscope, page }) => {
  const overview = new Overview(mesoscope)
  await overview.open()
  await overview.example('docker')
  for (const label of ['Power off agent-1', 'Drain it instead']) {
    await overview.experiment(label).click()
    await expect(overview.experiment(label)).toBeHidden()
    await overview.skipToResult()
  }
  const exportAt = async (row: Locator): Promise<string> => {
    await row.click()
    await expect(row).toHaveAttribute('aria-pressed', 'true')
    await mesoscope.openExports()
    const { text } = await saved(mesoscope, 'share.svg')
    await page.keyboard.press('Escape')
    return textsOf(text)
  }
  await overview.region.getByText('Show steps').click()
  const whole = await exportAt(overview.rows.last())
  for (const text of ['s Drain agent-1', 'an operator drains', 'accepts']) expect(whole).toContain(text)
  const earlier = await exportAt(overview.rows.filter({ hasText: 'killed: the agent' }))
  expect(earlier).toMatch(/an operator drains.*killed: the agent/)
  expect(earlier).not.toMatch(/accepts|replaced on/)
})

test('a comparison is exported with both runs, and its link fits a phone', async ({ mesoscope, page, browser }) => {
  const overview = new Overview(mesoscope)
  await overview.open()
  await overview.example('plain')
  for (const label of ['Power off agent-1', 'Drain it instead']) {
    await overview.experiment(label).click()
    await expect(overview.experiment(label)).toBeHidden()
    await overview.skipToResult()
  }
  await overview.experiment('Compare with the power-off').click()
  await expect(page.locator('[data-run]')).toHaveCount(2)
  await mesoscope.openExports()
  const { text: svg } = await saved(mesoscope, 'share.svg')
  expect(textsOf(svg)).toMatch(/Power off agent-1\s*86\ss/)
  for (const text of [textsOf(svg), (await saved(mesoscope, 'share.mermaid')).text])
    for (const part of ['an operator drains agent-1', 'the host dies', '5 of 5 pings missed'])
      expect(text).toContain(part)

  // Its cluster keeps a margin, and a phone unfolds the whole explanation below a note.
  await page.keyboard.press('Escape')
  await page
    .getByRole('button', { name: /^Cluster of/ })
    .first()
    .click()
  expect((await page.locator('[data-agent=agent-2]').first().boundingBox()).x).toBeGreaterThan(4)
  await mesoscope.button('top.share').click()
  await mesoscope.dialog
    .getByRole('textbox', { name: mesoscope.word('share.note') })
    .fill('This hit us on Tuesday, and again on Friday, when nobody was there.')
  const field = mesoscope.dialog.getByRole('textbox', { name: 'Link', exact: true })
  await expect(field).toHaveValue(/&say=/)

  const phone = await (await browser.newContext({ viewport: PHONE, hasTouch: true })).newPage()
  await phone.goto(await field.inputValue())
  await phone.getByText('What changed, and why it matters').click()
  await expect(phone.locator('[data-cause]').last()).toBeInViewport({ ratio: 0.99 })
  await phone.context().close()
})
