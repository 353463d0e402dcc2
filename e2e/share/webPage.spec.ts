/** Share › Save as a web page, and the saved file. */
import { readFileSync, statSync, writeFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { TEXTS } from '#content/locales/allLanguages.ts'
import { MARKER } from '#model/secrets/secrets.fixture.ts'
import type { Route } from '@playwright/test'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Reader } from '../pages/reader.ts'
import { CHALLENGE, PART_TEXTS, SECRET_LESSON, SECRET_RUN, TEMPLATE, withApp, writeWebPage } from '../pages/webPage.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const output = (name: string): string => test.info().outputPath(name)
const scenarioText = async (mesoscope: Mesoscope) => JSON.stringify((await mesoscope.state()).scenario)
const isAt = (mesoscope: Mesoscope, record: number) =>
  expect.poll(async () => (await mesoscope.state()).record).toBe(record)
const lessonOf = (mesoscope: Mesoscope) =>
  mesoscope.page.getByRole('region', { name: mesoscope.word('lesson.title'), exact: true })

/** Returns the file's URL. */
async function save(mesoscope: Mesoscope, name: string): Promise<string> {
  await mesoscope.command('command.share')
  return saveFromDialog(mesoscope, name)
}

async function saveFromDialog(mesoscope: Mesoscope, name: string): Promise<string> {
  const download = mesoscope.page.waitForEvent('download')
  await mesoscope.button('share.webPage').click()
  await (await download).saveAs(output(name))
  return pathToFileURL(output(name)).href
}

async function open(mesoscope: Mesoscope, url: string): Promise<void> {
  await mesoscope.page.goto(url)
  await mesoscope.ready()
  await mesoscope.drawn()
}

/** A saved run opens as a page to read. */
async function openInLab(mesoscope: Mesoscope, url: string): Promise<void> {
  await mesoscope.page.goto(url)
  const reader = new Reader(mesoscope.page)
  await reader.complete()
  await reader.openLab()
  await mesoscope.drawn()
}

async function reload(mesoscope: Mesoscope): Promise<void> {
  await mesoscope.page.reload()
  await mesoscope.ready()
}

test('a saved run opens offline at its moment, without its password, and saves again @smoke', async ({
  mesoscope,
  page,
  context,
}) => {
  await mesoscope.open()
  await page.evaluate((document) => window.mesoscope.load(document), SECRET_RUN.document)
  await mesoscope.goto(150)
  const url = await save(mesoscope, 'run.html')
  expect(statSync(output('run.html')).size).toBeLessThan(2_700_000)
  await page.close()

  await context.setOffline(true)
  const recipient = new Mesoscope(await context.newPage())
  const problems: string[] = []
  context.on(
    'request',
    (request) => /^(blob:|data:|file:.*(run|again)\.html)/.test(request.url()) || problems.push(request.url()),
  )
  context.on('console', (message) => message.type() === 'error' && problems.push(message.text()))
  await open(recipient, url)
  await isAt(recipient, 150)
  expect(await scenarioText(recipient)).toMatch(/"env":\{"redacted-\d+":"redacted-/)
  expect(await scenarioText(recipient)).not.toContain(MARKER)
  await reload(recipient)
  await isAt(recipient, 150)
  await new Reader(recipient.page).openLab()
  await recipient.goto(170)
  await open(recipient, await save(recipient, 'again.html'))
  await isAt(recipient, 170)
  expect(problems).toEqual([])
})

test('a run with a password survives a reload, and is neither stored nor linked @everywhere', async ({
  mesoscope,
  page,
}) => {
  await open(mesoscope, await writeWebPage(output('run.html'), SECRET_RUN))
  await isAt(mesoscope, 150)
  await mesoscope.goto(170)
  await expect.poll(() => page.evaluate(() => location.hash)).toMatch(/^#\/kept\/.*at=170/)
  await reload(mesoscope)
  await isAt(mesoscope, 170)
  expect(await scenarioText(mesoscope)).toContain(MARKER)
  const stored = await page.evaluate(async () => [
    ...Object.keys(localStorage),
    ...Object.keys(sessionStorage),
    ...(await indexedDB.databases()),
  ])
  expect(stored).toEqual([])

  await new Reader(page).openLab()
  await mesoscope.run('command.copyLink')
  await expect(mesoscope.button('share.webPage')).toBeVisible()
  await expect(mesoscope.button('share.copy')).toBeHidden()
  await mesoscope.dialog.getByRole('textbox', { name: mesoscope.word('address.label') }).pressSequentially('a.example')
  await expect(mesoscope.dialog.getByRole('textbox', { name: 'Link', exact: true })).toHaveValue(
    /^https:\/\/a\.example\/#/,
  )
})

test('a lesson with a password continues after a reload @everywhere', async ({ mesoscope, page }) => {
  await open(mesoscope, await writeWebPage(output('lesson.html'), SECRET_LESSON))
  await expect(lessonOf(mesoscope)).toContainText(PART_TEXTS[0])
  await lessonOf(mesoscope).getByRole('button', { name: 'Next', exact: true }).click()
  await expect(lessonOf(mesoscope)).toContainText(PART_TEXTS[1])
  await expect
    .poll(() => page.evaluate(() => location.hash.includes(`at=${window.mesoscope.getState().record}&`)))
    .toBe(true)
  await reload(mesoscope)
  await expect(lessonOf(mesoscope)).toContainText(PART_TEXTS[1])
})

test('a built-in lesson opens without another run before it, and is saved', async ({ mesoscope, page }) => {
  const held: Route[] = []
  await page.route('**/assets/quota-*.js', (route) => void held.push(route))
  await page.goto('/?lesson=quota', { waitUntil: 'commit' })
  await expect.poll(() => held.length).toBe(1)
  await expect(page.getByText(mesoscope.word('shell.opening'), { exact: true }).last()).toBeVisible()
  await expect(mesoscope.button('top.share')).toHaveCount(0)
  await held[0]?.continue()
  await expect(lessonOf(mesoscope)).toBeVisible()
  await mesoscope.ready()
  await mesoscope.button('top.share').click()
  await expect(mesoscope.dialog).toContainText(mesoscope.word('share.holdsLesson'))
  const url = await saveFromDialog(mesoscope, 'lesson.html')
  await page.keyboard.press('Escape')
  const title = await lessonOf(mesoscope).getByRole('heading').last().innerText()
  await open(mesoscope, url)
  await expect(lessonOf(mesoscope)).toContainText(title)
  await reload(mesoscope)
  await expect(lessonOf(mesoscope)).toContainText(title)
})

test('the file warns before a change is lost, and then opens its own run', async ({ mesoscope, submit, page }) => {
  await openInLab(mesoscope, await writeWebPage(output('run.html'), SECRET_RUN))
  const original = await scenarioText(mesoscope)
  await submit.open()
  await submit.send()
  await expect.poll(() => scenarioText(mesoscope)).not.toBe(original)
  const asked: string[] = []
  page.on('dialog', (dialog) => void (asked.push(dialog.type()) === 1 ? dialog.dismiss() : dialog.accept()))
  await page.locator('a[href="#/story"]').click()
  await expect.poll(() => asked).toEqual(['confirm'])
  await expect(page).toHaveURL(/#\/kept\//)
  await reload(mesoscope)
  expect(asked).toEqual(['confirm', 'beforeunload'])
  await expect(mesoscope.notices).toContainText(mesoscope.word('notice.keep.gone'))
  expect(await scenarioText(mesoscope)).toBe(original)
  await mesoscope.command('command.runs')
  await expect(mesoscope.dialog).toContainText(mesoscope.word('runs.inMemory'))
})

test('a learner saves a solution from a file, and the served page judges it', async ({ mesoscope, page }) => {
  const status = lessonOf(mesoscope).getByRole('status').first()
  await open(mesoscope, await writeWebPage(output('task.html'), CHALLENGE))
  await page.locator('[data-app="/api"] [aria-haspopup=menu]').click()
  await mesoscope.menuItem(/^Edit/).click()
  await mesoscope.dialog.getByLabel('CPUs', { exact: true }).fill('1')
  await mesoscope.dialog.getByRole('button', { name: 'Update app' }).click()
  const download = page.waitForEvent('download')
  await mesoscope.button('goal.save').click()
  expect((await download).suggestedFilename()).toBe('the-large-api-solution.html')
  await (await download).saveAs(output('solution.html'))

  await mesoscope.open()
  await mesoscope.run('command.learn')
  const chooser = page.waitForEvent('filechooser')
  await page.getByRole('button', { name: TEXTS.en.lessonEditor.openFile }).click()
  await (await chooser).setFiles(output('solution.html'))
  await expect(status).toHaveText(mesoscope.word('goal.solved'))
  await expect(lessonOf(mesoscope)).toContainText('CPUs 30 → 1')
  await expect(page).toHaveURL(/#\/kept\//)
})

test('a run that is too large for a link opens from a file', async ({ mesoscope }) => {
  const document = withApp({ id: '/large', cmd: 'sleep 600', labels: { data: 'x '.repeat(2 ** 20) } })
  await open(mesoscope, await writeWebPage(output('large.html'), { document }))
  await reload(mesoscope)
  expect((await scenarioText(mesoscope)).length).toBeGreaterThan(2 ** 21)
})

test('the template starts at the opening page, has the licences and charts, and links to no other file', async ({
  mesoscope,
  page,
  context,
}) => {
  const fileLinks = page.locator(
    'a[href]:not([href^="#"], [href^="?lesson="][data-do], [href^="blob:"], [href^="https:"])',
  )
  await page.goto(pathToFileURL(TEMPLATE).href)
  await mesoscope.ready()
  await expect(fileLinks).toHaveCount(0)
  const popup = context.waitForEvent('page')
  await page.getByRole('link', { name: TEXTS.en.story.licenses }).click()
  await expect((await popup).locator('body')).toContainText(/xstate.*Apache License/s)
  await page.getByRole('link', { name: TEXTS.en.story.lab, exact: true }).click()
  await mesoscope.drawn()
  await mesoscope.command('command.help')
  await expect(page.getByRole('link', { name: mesoscope.word('help.licenses') })).toHaveAttribute('href', /^blob:/)
  await expect(fileLinks).toHaveCount(0)

  await page.keyboard.press('Escape')
  await open(mesoscope, `${pathToFileURL(TEMPLATE).href}#/s/first-app?v=1&at=0&view=overview`)
  await page.keyboard.press('End')
  await page.keyboard.press('M')
  const panel = page.getByRole('region', { name: mesoscope.word('beside.title') })
  await panel.getByRole('button', { name: 'Instance', exact: true }).click()
  await expect(panel.locator('[data-chart] [aria-current]')).toHaveAttribute('data-chart-state', 'Running')
})

test('the template opens the demo, also from its address, without a request', async ({ mesoscope, page }) => {
  const errors: string[] = []
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()))
  await page.goto(pathToFileURL(TEMPLATE).href)
  await page.getByRole('link', { name: TEXTS.en.story.watch }).click()
  await expect(lessonOf(mesoscope)).toBeVisible()
  await page.goto('about:blank')
  await page.goto(`${pathToFileURL(TEMPLATE).href}?lesson=demo`)
  await expect(lessonOf(mesoscope)).toBeVisible()
  expect(errors).toEqual([])
})

test('a truncated file says so', async ({ page }) => {
  for (const length of [6000, 50_000, 1_000_000, -100]) {
    writeFileSync(output(`cut${length}.html`), readFileSync(TEMPLATE).subarray(0, length))
    await page.goto(pathToFileURL(output(`cut${length}.html`)).href)
    await expect(page.getByRole('alert')).toContainText(TEXTS.en.loadErrors.truncated)
  }
})

test('a preview without scripts says how to open the file', async ({ browser }) => {
  const page = await browser.newPage({ javaScriptEnabled: false })
  await page.goto(pathToFileURL(TEMPLATE).href)
  await expect(page.getByText(TEXTS.zh.loadErrors.blocked)).toBeVisible()
  await expect(page.getByRole('link')).toHaveCount(0)
  await page.close()
})

test('Share says if the template is missing or out of reach', async ({ mesoscope, page }) => {
  await mesoscope.open()
  await mesoscope.command('command.share')
  await page.route('**/mesoscope.html', (route) => route.fulfill({ status: 404 }))
  await mesoscope.button('share.webPage').click()
  await expect(mesoscope.dialog).toContainText(mesoscope.word('webPage.noTemplate'))
  await page.route('**/mesoscope.html', (route) => route.abort())
  await mesoscope.button('share.webPage').click()
  await expect(mesoscope.dialog).toContainText(mesoscope.word('webPage.unreachable'))
})
