/** The page's own font: when it is late or missing, and on systems with different fonts. */
import { existsSync, writeFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Opening } from '../pages/opening.ts'
import { settled } from '../pages/settled.ts'
import { expect, test } from '../test.ts'

const FONT = '**/*.woff2'
const LAUNCH = '#/s/first-app?v=1&view=overview&at=240'
const SYSTEM_FONTS = ['dejavu/DejaVuSans.ttf', 'liberation/LiberationSans-Regular.ttf'].map(
  (file) => `/usr/share/fonts/truetype/${file}`,
)

test.use({ contextOptions: { reducedMotion: 'reduce' } })

/** Every visible text of the lab with its place and width. */
async function labelsOf(page: Page): Promise<string[]> {
  await new Mesoscope(page).drawn()
  await settled(page)
  return page.evaluate(() => {
    const labels: string[] = []
    const range = document.createRange()
    const texts = document.createTreeWalker(document.getElementById('root'), NodeFilter.SHOW_TEXT)
    for (let text = texts.nextNode(); text; text = texts.nextNode()) {
      range.selectNodeContents(text)
      const { x, width } = range.getBoundingClientRect()
      if (width > 0 && !text.parentElement.closest('.unseen'))
        labels.push(`${text.textContent}: ${width.toFixed(1)} px wide at ${x.toFixed(1)}`)
    }
    return labels
  })
}

test('English labels are equally wide with only DejaVu Sans and with only Liberation Sans', async ({
  playwright,
  launchOptions,
  baseURL,
  viewport,
}, info) => {
  // The comparison needs both font files, which macOS and Windows lack. tools/browser.mjs installs them with Chromium.
  test.skip(!SYSTEM_FONTS.every((file) => existsSync(file)), 'needs Debian’s fonts-dejavu-core and fonts-liberation')
  const systems = []
  for (const [n, font] of SYSTEM_FONTS.entries()) {
    const config = info.outputPath(`fonts-${n}.conf`)
    const only = `<selectfont><acceptfont><glob>${font}</glob></acceptfont><rejectfont><glob>*</glob></rejectfont></selectfont>`
    const folders = `<dir>${font.replace(/[^/]+$/, '')}</dir><cachedir>${info.outputPath('cache')}</cachedir>`
    writeFileSync(config, `<fontconfig>${folders}${only}</fontconfig>`)
    const env = { ...process.env, FONTCONFIG_FILE: config }
    const browser = await playwright.chromium.launch({ ...launchOptions, env })
    const page = await browser.newPage({ baseURL, viewport, reducedMotion: 'reduce', serviceWorkers: 'block' })
    await new Mesoscope(page).open(LAUNCH)
    const labels = await labelsOf(page)
    const systemWidth = await page.evaluate(() => new OffscreenCanvas(1, 1).getContext('2d').measureText('Mesos').width)
    systems.push({ labels, systemWidth })
    await browser.close()
  }
  const [dejaVu, liberation] = systems
  expect(dejaVu.systemWidth).toBeGreaterThan(liberation.systemWidth)
  expect(dejaVu.labels.length).toBeGreaterThan(40)
  expect(dejaVu.labels).toEqual(liberation.labels)
})

test('the opening does not wait for the font, and a late font leaves the same drawing', async ({ mesoscope, page }) => {
  await mesoscope.open(LAUNCH)
  const labels = await labelsOf(page)

  const late = await page.context().newPage()
  const requests = []
  await late.route(FONT, (route) => void requests.push(route))
  await late.goto('/#/story', { waitUntil: 'domcontentloaded' })
  await expect(new Opening(late).question).toBeVisible()
  await late.goto('about:blank')
  await late.unroute(FONT)
  // The font arrives only after the lab's script has run.
  await late.route(FONT, async (route) => {
    await late.waitForFunction(() => 'mesoscope' in window)
    await route.continue()
  })
  await new Mesoscope(late).open(LAUNCH)
  expect(requests).toHaveLength(1)
  expect(await labelsOf(late)).toEqual(labels)
})

test('the lab opens if the font fails to load, or never arrives', async ({ mesoscope, page }) => {
  await page.route(FONT, (route) => route.abort())
  await mesoscope.open(LAUNCH)
  await page.goto('about:blank')

  await page.route(FONT, () => undefined)
  await page.goto(`/${LAUNCH}`, { waitUntil: 'domcontentloaded' })
  await mesoscope.ready()
  await mesoscope.drawn()
  await expect(page.locator('body')).not.toHaveCSS('font-family', /Geist/)
})
