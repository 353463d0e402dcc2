import type { Page } from '@playwright/test'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { expect, test } from '../test.ts'

const TITLE = '<b>Tuesday</b> & 周二'
const CLASSROOM = 'http://classroom.test'

/** The clipboard's content by type. A page on plain http can read it only when the user pastes. */
async function pasted(page: Page): Promise<Record<string, string>> {
  const content = await page.evaluateHandle(() => {
    const found: Record<string, string> = {}
    const onPaste = (event: ClipboardEvent): void => {
      for (const type of event.clipboardData.types) found[type] = event.clipboardData.getData(type)
      event.preventDefault()
      event.stopPropagation()
    }
    window.addEventListener('paste', onPaste, { capture: true, once: true })
    return found
  })
  await page.keyboard.press('ControlOrMeta+v')
  return content.jsonValue()
}

test('over plain http, a run is copied under its title, and found by it after Start again', async ({
  browser,
  baseURL,
}) => {
  const context = await browser.newContext({ baseURL: CLASSROOM, reducedMotion: 'reduce', serviceWorkers: 'block' })
  // The test's own server, under a name for which the browser has no Clipboard API.
  await context.route(`${CLASSROOM}/**`, async (route) => {
    await route.fulfill({ response: await route.fetch({ url: route.request().url().replace(CLASSROOM, baseURL) }) })
  })
  const page = await context.newPage()
  const mesoscope = new Mesoscope(page)
  const overview = new Overview(mesoscope)
  await overview.open()
  await overview.example('plain')
  expect(await page.evaluate(() => navigator.clipboard)).toBeUndefined()
  await mesoscope.button('top.share').click()
  const title = mesoscope.dialog.getByRole('textbox', { name: 'Title' })
  await expect(title).toHaveValue(/^\/web is running/)
  await expect(title).toBeFocused()
  await page.keyboard.insertText(TITLE)
  await mesoscope.button('share.copy').click()
  await expect(mesoscope.button('share.copied')).toBeVisible()
  const link = await mesoscope.dialog.getByRole('textbox', { name: 'Link', exact: true }).inputValue()
  await title.focus()
  expect(await pasted(page)).toEqual({
    'text/plain': link,
    'text/html': expect.stringContaining('>&lt;b&gt;Tuesday&lt;/b&gt; &amp; 周二</a>'),
  })
  await expect(mesoscope.dialog.getByRole('link', { name: 'Preview the page' })).toHaveAttribute(
    'href',
    `${new URL(link).hash}&preview=1`,
  )
  await page.keyboard.press('Escape')
  await expect(page).toHaveTitle(`${TITLE} · Mesoscope`)

  await mesoscope.run('command.startAgain')
  await expect(mesoscope.button('scenario.menu', { title: 'Playground' })).toBeVisible()
  await expect(mesoscope.notices).toContainText(TITLE)
  await page.goto('about:blank')
  await page.goto('/')
  await mesoscope.ready()
  await page.getByRole('navigation', { name: 'Your recent runs' }).getByRole('link', { name: TITLE }).click()
  await expect(mesoscope.button('scenario.menu', { title: TITLE })).toBeVisible()
  await expect(mesoscope.caption).toContainText('/web is running')
  await context.close()
})
