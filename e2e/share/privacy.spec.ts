/** No secret of an imported or live app reaches the address, the history, or anything made for others. */
import { deflate, inflate } from '#cli/deflate.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { decodeLink } from '#model/link/decode.ts'
import { encodeLink } from '#model/link/encode.ts'
import { readFile } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import { TEXTS } from '../../src/content/locales/allLanguages.ts'
import { archive } from '../../src/model/import/zip.fixture.ts'
import { MARKER, SECRET_APP, SECRET_DOCKER_APP, SECRET_STATE } from '../../src/model/secrets/secrets.fixture.ts'
import { addresses, recordAddresses, unpacked } from '../pages/addresses.ts'
import { LiveServer } from '../pages/liveServer.ts'
import type { Mesoscope } from '../pages/mesoscope.ts'
import { Reader } from '../pages/reader.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })
test.beforeEach(({ page }) => recordAddresses(page))

const LINK = '#/s/first-app?v=1&at=300'

async function drop(page: Page, name: string, content: string | Uint8Array): Promise<void> {
  await expect(page.locator('[data-listens]')).toBeAttached()
  await page.evaluate(
    ({ file, bytes }) => {
      const data = new DataTransfer()
      data.items.add(new File([Uint8Array.from(bytes)], file))
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }))
    },
    { file: name, bytes: [...Buffer.from(content)] },
  )
}

const scenarioText = async (mesoscope: Mesoscope) => JSON.stringify((await mesoscope.state()).scenario)

async function saved(mesoscope: Mesoscope, key): Promise<string> {
  const download = mesoscope.page.waitForEvent('download')
  await mesoscope.button(key).click()
  return readFile(await (await download).path(), 'utf8')
}

test('the secrets of a bundle survive Back and a reload, and are in nothing made for others', async ({
  mesoscope,
  page,
}) => {
  await mesoscope.open(LINK)
  const files = { 'state.json': SECRET_STATE, 'apps.json': [SECRET_APP, SECRET_DOCKER_APP] }
  const entries = Object.entries(files).map(([name, value]) => ({ name, text: JSON.stringify(value), method: 8 }))
  await drop(page, 'bundle.zip', archive(entries))
  await expect(page).toHaveURL(/#\/kept\//)
  await expect(mesoscope.notices).toContainText(mesoscope.word('notice.keep.private'))
  await page.goBack()
  await expect.poll(() => scenarioText(mesoscope)).not.toContain(MARKER)
  await page.goForward()
  await expect.poll(() => scenarioText(mesoscope)).toContain(MARKER)
  await page.reload()
  await mesoscope.ready()
  expect(await scenarioText(mesoscope)).toContain(MARKER)
  await mesoscope.goto(500)
  await drop(page, 'more.json', JSON.stringify({ ...SECRET_APP, id: '/more' }))
  await expect.poll(() => scenarioText(mesoscope)).toContain('/more')
  await page.evaluate(() => window.mesoscope.pause())
  await mesoscope.goto(900)
  await mesoscope.openExports()

  const privacy = page.getByRole('region', { name: TEXTS.en.privacy.title })
  await expect(privacy).toContainText('DB_PASSWORD (/billing)')
  await expect(privacy).toContainText('node0.corp.example')
  const field = page.getByRole('textbox', { name: new RegExp(`^${mesoscope.word('share.link')}`) })
  await expect(field).toHaveValue(/#\/d\//)
  const link = await field.inputValue()
  expect(unpacked(link)).toContain('/billing')
  const fields = await mesoscope.dialog.getByRole('textbox').evaluateAll((all) => all.map((one) => one.value))
  const texts = [...fields.map(unpacked), await addresses(page)]
  for (const key of ['share.svg', 'share.mermaid', 'share.plantuml', 'share.lines'])
    texts.push(await saved(mesoscope, key))
  expect(texts.at(-1)).toContain('/billing')
  for (const text of texts) expect(text.includes(MARKER) || text.includes('DB_PASSWORD')).toBe(false)

  await expect(mesoscope.dialog).toContainText(TEXTS.en.privacy.fileWarning)
  expect(await saved(mesoscope, 'share.file')).toContain(`${MARKER}-env`)
  await privacy.getByRole('checkbox').check()
  await expect.poll(async () => unpacked(await field.inputValue())).toContain(`${MARKER}-env`)

  await page.goto('about:blank')
  await page.goto(link)
  await new Reader(page).complete()
  await expect.poll(async () => (await mesoscope.state()).record).toBe(900)
  await expect(mesoscope.notices.getByRole('listitem')).toHaveCount(0)
})

const KEY = `PIN_${MARKER}`
const submit = (env: object) => ({
  atMs: 2000,
  do: 'submitApp',
  framework: 'marathon',
  app: { id: '/db', cmd: 'sleep 99', cpus: 0.1, mem: 32, env },
})

/** The page's text, and that of its pictures. */
async function printedText(page: Page): Promise<string> {
  const urls = await page.locator('article image').evaluateAll((all) => all.map((one) => one.getAttribute('href')))
  const images = urls.map(decodeURIComponent)
  return images.join() + (await page.locator('article').innerText())
}

for (const view of ['overview', 'flow'])
  test(`an export of the view ${view} has a refusal, and its key only on request`, async ({ mesoscope, page }) => {
    const link = await encodeLink({ document: { ...FIRST_APP, actions: [submit({ [KEY]: 5 })] } }, deflate)
    await page.goto(`/${link.value}&view=${view}&at=9999&t=5000`)
    await expect(page.locator('[data-caption]')).toContainText(KEY)
    await mesoscope.openExports()
    const exported = async () => [await saved(mesoscope, 'share.svg'), await saved(mesoscope, 'share.mermaid')].join()
    const redacted = await exported()
    expect(redacted).toContain('redacted-1')
    expect(redacted + (await page.title()) + (await addresses(page))).not.toContain(MARKER)
    await mesoscope.dialog.getByRole('checkbox', { name: TEXTS.en.privacy.includeOriginal }).check()
    const original = await exported()
    expect(original.split(KEY).length).toBe(redacted.split('redacted-1').length)
    await page.keyboard.press('Escape')
    await expect(page.locator('[data-caption]')).toContainText(KEY)
  })

/** Opens and closes Share, and compares each frame meanwhile with the last one before. Returns the preview's SVG. */
async function expectStillBehindShare(mesoscope: Mesoscope): Promise<string> {
  const { page, dialog } = mesoscope
  const frames = await page.evaluateHandle(() => {
    const regions = 'main, [data-caption] > [aria-live]:not([data-offscreen] *), [data-right-column]'
    const seen = new Set<string>()
    let hasOpened = false
    const record = (): void => {
      hasOpened ||= document.querySelector('[role=dialog]') !== null
      if (!hasOpened) seen.clear()
      const texts = [...document.querySelectorAll(regions)].map((one) => one.textContent)
      const scrolled = [...document.querySelectorAll(`:is(${regions}) *`)].map((one) => one.scrollTop).filter(Boolean)
      const sheet = document.querySelector('[data-flow] .moving')?.getAttribute('transform')
      seen.add(JSON.stringify({ scrolled, sheet, texts }))
      requestAnimationFrame(record)
    }
    record()
    return seen
  })
  await mesoscope.button('top.share').click()
  const picture = await dialog.getByRole('img', { name: mesoscope.word('share.preview') }).getAttribute('src')
  await page.keyboard.press('Escape')
  await expect(dialog).toHaveCount(0)
  const [first, ...others] = await frames.evaluate((seen) => [...seen])
  expect(others[0] ?? first).toBe(first)
  expect(picture).not.toContain(MARKER)
  return decodeURIComponent(picture)
}

async function openRun(mesoscope: Mesoscope, parts, query: string, atMs = 15_000): Promise<void> {
  await mesoscope.page.goto(`/${(await encodeLink(parts, deflate)).value}&at=9999&t=${atMs}&${query}`)
  // Share postpones notices, such as the one about this link's event.
  await mesoscope.notices.getByRole('button', { name: mesoscope.word('notice.dismiss') }).click()
}

test.describe('Share changes nothing on the screen', () => {
  test.use({ viewport: { width: 1366, height: 650 } })
  const apps = [2000, 6000, 10_000].map((atMs, n) => {
    const action = submit({ [KEY]: 'x' })
    return { ...action, atMs, app: { ...action.app, id: `/db${n}`, portDefinitions: [] } }
  })
  const refused = { ...submit({ [KEY]: 5 }), atMs: 12_000 }
  const document = { ...FIRST_APP, actions: [...apps, refused] }
  const shorter = { ...FIRST_APP, actions: [apps[0], refused] }

  test('in Flow, where it is scrolled back @everywhere', async ({ mesoscope, page }) => {
    await openRun(mesoscope, { document }, 'view=flow')
    await expect(page.locator('[data-caption]')).toContainText(KEY)
    await page.locator('[data-flow]').getByRole('listbox').hover()
    await page.mouse.wheel(0, -400)
    await expect(page.locator('[data-flow] [data-not-exported]').first()).toBeVisible()
    expect(await expectStillBehindShare(mesoscope)).toContain('redacted-')
  })

  test('in the state machines, where they are scrolled down', async ({ mesoscope, page }) => {
    await openRun(mesoscope, { document }, 'view=overview&panel=all-machines')
    await expect(page.locator('[data-caption]')).toContainText(KEY)
    const machines = page.locator('[data-machines]')
    await machines.hover()
    await page.mouse.wheel(0, 5000)
    const isScrolled = (board: Element) => [board, ...board.querySelectorAll('*')].some((one) => one.scrollTop > 0)
    await expect.poll(() => machines.evaluate(isScrolled)).toBe(true)
    expect(await expectStillBehindShare(mesoscope)).toContain('redacted-')
  })

  test('in the Overview, at a row of an earlier chapter', async ({ mesoscope, page }) => {
    await openRun(mesoscope, { document: shorter }, 'view=overview')
    await page.locator('[data-chapter] > button').filter({ hasText: '/db0' }).first().click()
    await page.locator('main [data-row]').nth(1).click({ force: true })
    await expect(page.locator('[data-caption]')).toContainText('between steps')
    await expectStillBehindShare(mesoscope)
  })

  test('in the inspector, at the end of a long command', async ({ mesoscope, page }) => {
    const action = submit({})
    const actions = [{ ...action, app: { ...action.app, cmd: `run ${`${MARKER} `.repeat(200)}` } }]
    await openRun(mesoscope, { document: { ...FIRST_APP, actions } }, 'view=sequence&depth=2', 2003)
    await page.locator('main [data-row]').first().click({ force: true })
    await page.getByText('All fields and the source').click()
    const column = page.locator('[data-right-column]')
    await expect(column).toContainText(MARKER)
    await column.locator('*').evaluateAll((all) => all.forEach((one) => (one.scrollTop = one.scrollHeight)))
    await expectStillBehindShare(mesoscope)
  })

  test('in a comparison, at a chosen difference', async ({ mesoscope, page }) => {
    const compared = { document: shorter, names: [null, 'Fewer'] }
    await openRun(mesoscope, { document, compared }, 'view=sequence')
    await page.getByRole('button', { name: TEXTS.en.compare.previous }).click()
    await expectStillBehindShare(mesoscope)
  })
})

test('the picture and the handout of a comparison omit a replaced key', async ({ mesoscope, page }) => {
  const [document, other] = [{ [KEY]: '' }, {}].map((env) => ({ ...FIRST_APP, actions: [submit(env)] }))
  const link = await encodeLink({ document, compared: { document: other, names: [null, 'Corrected'] } }, deflate)
  await page.goto(`/${link.value}`)
  await expect(page.locator('main')).toContainText(KEY)
  await mesoscope.openExports()
  const picture = await saved(mesoscope, 'share.svg')
  expect(picture + (await saved(mesoscope, 'share.mermaid'))).not.toContain(MARKER)
  expect(picture).toContain('redacted-1')
  const shared = await mesoscope.dialog.getByRole('textbox', { name: 'Link', exact: true }).inputValue()
  const { intro } = await decodeLink(shared, inflate, () => null)
  expect(intro.headline).not.toBe('')
  expect(JSON.stringify(intro)).not.toContain(MARKER)
  await mesoscope.dialog.getByRole('checkbox', { name: TEXTS.en.privacy.includeOriginal }).check()
  expect(await saved(mesoscope, 'share.svg')).toContain(KEY)

  await mesoscope.button('command.handout').click()
  await expect.poll(() => printedText(page)).toContain('redacted-1')
  expect(await printedText(page)).not.toContain(MARKER)
  const includeOriginal = page.getByRole('checkbox', { name: TEXTS.en.privacy.includeOriginal })
  await includeOriginal.check()
  await expect.poll(() => printedText(page)).toContain(KEY)
  await includeOriginal.uncheck()
  await expect.poll(() => printedText(page)).toContain('redacted-1')
  expect(await printedText(page)).not.toContain(MARKER)
  await page.keyboard.press('Escape')
  await expect(page.locator('main')).toContainText(KEY)
  expect(await scenarioText(mesoscope)).toContain(KEY)
})

test('a request to a live cluster reaches neither the address nor a copied link', async ({ mesoscope, page }) => {
  test.slow()
  const server = await LiveServer.start()
  try {
    await server.open(page, '#/s/first-app?v=1')
    await mesoscope.ready()
    await server.post('v2/apps', SECRET_APP)
    await expect.poll(() => scenarioText(mesoscope)).toContain(MARKER)
    await expect(page).toHaveURL(/#\/kept\//)
    await mesoscope.run('command.share')
    const field = page.getByRole('textbox', { name: new RegExp(`^${mesoscope.word('share.link')}`) })
    await expect(field).toHaveValue(/#\/d\//)
    expect(unpacked(await field.inputValue())).toContain('/billing')
    expect(unpacked(await field.inputValue()) + (await addresses(page))).not.toContain(MARKER)
    expect(JSON.stringify(await server.get('live'))).toContain(MARKER)
  } finally {
    await server.stop()
  }
})

test('speaker notes leave the address, and their lesson survives a reload and Back', async ({ mesoscope, page }) => {
  const parts = ['First', 'Second'].map((text, i) => ({
    text,
    notes: 'The answer is B',
    moment: { atMs: 2000 + 8000 * i },
  }))
  const source = { kind: 'lesson', version: 1, title: 'Mine', scenario: FIRST_APP, parts }
  const base = { id: 'first-app', document: FIRST_APP }
  const link = await encodeLink({ document: FIRST_APP, base, lesson: { source, part: 1 } }, deflate)
  await page.goto(`/${link.value}`)
  await expect(page).toHaveURL(/#\/kept\//)
  await mesoscope.kept('first-app')
  await page.reload()
  await expect(page.getByText('Second', { exact: true })).toBeVisible()
  await expect(mesoscope.notices).toHaveText('')
  await expect(page).toHaveURL(/#\/kept\//)

  await page.goto('/#/s/running-cluster?v=1')
  await expect(page.locator('[data-flow]')).toBeVisible()
  await expect(page.getByText('Second', { exact: true })).toHaveCount(0)
  await page.goBack()
  await expect(page.getByText('Second', { exact: true })).toBeVisible()
  await expect(page).toHaveURL(/#\/kept\//)
})
