import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import type { Download, Page } from '@playwright/test'
import { nightlyIf } from '../nightly.ts'
import type { Key } from '../pages/dictionary.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

async function saved(page: Page, act: () => Promise<void>): Promise<{ name: string; bytes: Buffer }> {
  const waiting = page.waitForEvent('download')
  await act()
  const download: Download = await waiting
  return { name: download.suggestedFilename(), bytes: await readFile(await download.path()) }
}

/** Waits for the code that handles imports, which is loaded after the first picture. */
async function takesImports(page: Page): Promise<void> {
  await expect(page.locator('[data-listens]')).toBeAttached()
}

/** Pastes a text into the page. */
async function paste(page: Page, text: string): Promise<void> {
  await takesImports(page)
  await page.evaluate((said) => {
    const data = new DataTransfer()
    data.setData('text/plain', said)
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, bubbles: true, cancelable: true }))
  }, text)
}

/** Drops a file on the diagram. */
async function drop(page: Page, name: string, text: string): Promise<void> {
  await takesImports(page)
  await page.evaluate(
    ([file, said]) => {
      const data = new DataTransfer()
      data.items.add(new File([said as string], file as string))
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }))
    },
    [name, text],
  )
}

for (const lang of ['en', 'zh'] as const) {
  test(`a moment is exported as pictures and texts (${lang})${nightlyIf(lang === 'zh')}`, async ({ page }) => {
    const mesoscope = new Mesoscope(page, lang)
    await mesoscope.open(`#/s/first-app?v=1&depth=1&lang=${lang}`)
    await mesoscope.goto(240)
    await mesoscope.drawn()
    await mesoscope.openExports()
    const save = (key: Key) => saved(page, () => mesoscope.button(key).click())

    const svg = (await save('share.svg')).bytes.toString()
    expect(svg).toContain(mesoscope.word('lane.master'))
    expect(svg).toContain('RunTaskMessage')
    expect(svg).toContain(mesoscope.word('share.credit'))
    expect(svg).not.toMatch(/class=|color\(srgb/)
    expect((await save('share.png')).bytes.subarray(1, 4).toString()).toBe('PNG')
    const mermaid = (await save('share.mermaid')).bytes.toString()
    expect(mermaid).toMatch(/^sequenceDiagram\n/)
    expect(mermaid).toContain('RunTaskMessage')
    expect((await save('share.plantuml')).bytes.toString()).toMatch(/^@startuml\n[\s\S]*@enduml\n$/)
    expect(JSON.parse((await save('share.file')).bytes.toString())).toMatchObject({ version: 1, seed: 12 })

    await expect(page.getByRole('textbox', { name: mesoscope.word('share.curl') })).toHaveValue(/^curl -X POST/)
  })
}

test('a dropped scenario opens, a pasted app is submitted, and a pasted template is filled in', async ({
  mesoscope,
  page,
}) => {
  await mesoscope.open()
  const scenario = { version: 1, title: 'Dropped', agents: [{ id: 'a' }], frameworks: [{ id: 'm', kind: 'marathon' }] }
  await drop(page, 'mine.json', JSON.stringify(scenario))
  await expect(mesoscope.button('scenario.menu', { title: 'Dropped' })).toBeVisible()
  await mesoscope.goto(30)
  await paste(page, '{"id":"/pasted","cmd":"sleep 60"}')
  await expect(mesoscope.notices).toContainText(mesoscope.word('notice.import.submitted', { name: '/pasted' }))
  await page.evaluate(() => window.mesoscope.goto(300))
  await expect(mesoscope.apps).toContainText('/pasted')

  await paste(page, 'id: /ledger\ncmd: ./ledger\nmem: {{ram}}\nenv:\n  WORKERS: {{workers}}')
  await expect(mesoscope.notices).toContainText(':5 {{workers}} is a placeholder')
  for (const name of ['ram', 'workers']) await mesoscope.dialog.getByRole('textbox', { name, exact: true }).fill('64')
  await mesoscope.dialog.getByRole('button', { name: 'Fill in' }).click()
  await expect(mesoscope.dialog).toContainText('Marathon would accept this.')
})

test('hostile files, texts and links are reported as plain text, and only scripts of the build run', async ({
  mesoscope,
  page,
}) => {
  const attack = '<img src=x onerror="window.hurt=1"><script>window.hurt=2</script>'
  await mesoscope.open()
  await paste(page, attack)
  await expect(mesoscope.notices).toContainText('neither a scenario')
  await drop(page, `${attack}.json`, JSON.stringify({ version: 1, agents: [{ id: attack }], frameworks: [] }))
  await expect(mesoscope.notices).toContainText(attack)
  await paste(page, JSON.stringify({ version: 1, title: attack, agents: [{ id: 'a' }], frameworks: [] }))
  await expect(mesoscope.button('scenario.menu', { title: attack })).toBeVisible()
  await page.evaluate((text) => window.mesoscope.load(`#/s/${encodeURIComponent(text)}?v=1`).catch(() => 0), attack)
  await expect(mesoscope.notices.getByRole('img')).toHaveCount(0)

  const blocked = await page.evaluateHandle(async () => {
    // The test's own server, under a name that makes it another origin.
    const otherOrigin = `http://127.0.0.1:${location.port}`
    const found: string[] = []
    document.addEventListener('securitypolicyviolation', (event) => found.push(event.effectiveDirective))
    const inline = document.createElement('script')
    inline.textContent = 'window.hurt = 1'
    document.head.append(inline)
    const foreign = document.createElement('script')
    foreign.src = `${otherOrigin}/hurt.js`
    document.head.append(foreign)
    const button = document.createElement('button')
    button.setAttribute('onclick', 'window.hurt = 2')
    document.body.append(button)
    button.click()
    button.remove()
    await fetch(otherOrigin).catch(() => undefined)
    return found
  })
  // The browser reports violations in later tasks, which frames can overtake.
  await expect
    .poll(async () => [...new Set(await blocked.jsonValue())].toSorted())
    .toEqual(['connect-src', 'script-src-attr', 'script-src-elem'])
  expect(await page.evaluate(() => 'hurt' in window)).toBe(false)
})

test('an edited scenario runs immediately, at the same moment, and the editor completes keys', async ({
  mesoscope,
  page,
}) => {
  await mesoscope.open()
  await mesoscope.goto(150)
  const { at } = await mesoscope.state()
  await mesoscope.run('command.editor')
  const editor = page.getByRole('dialog', { name: mesoscope.word('editor.title') })
  await editor.getByRole('button', { name: mesoscope.word('editor.addAgent') }).click()
  const agents = async () => (await mesoscope.state()).scenario as { agents?: { id: string }[] }
  await expect.poll(async () => (await agents()).agents?.length).toBe(2)
  expect((await mesoscope.state()).at).toBe(at)

  await editor.getByRole('radio', { name: mesoscope.word('editor.json') }).check()
  const text = editor.getByRole('textbox', { name: mesoscope.word('editor.label') })
  await text.click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.type('x')
  await expect(editor.getByRole('status')).toContainText('your text is kept')
  await expect(text).toContainText('}x')
  await page.keyboard.press('Backspace')
  await expect(editor.getByRole('status')).toContainText(mesoscope.word('editor.good'))
  expect((await mesoscope.state()).at).toBe(at)

  await page.keyboard.press('ControlOrMeta+Home')
  await page.keyboard.press('ArrowRight')
  await page.keyboard.type('"net')
  await expect(page.getByRole('option', { name: /network/ })).toBeVisible()
})

test('an embedded page is controlled by its parent', async ({ page }) => {
  await page.goto('/embed-example.html')
  const state = page.getByRole('status')
  await expect(state).toContainText('first-app, event 0')
  await page.getByRole('button', { name: 'Go to event 100' }).click()
  await expect(state).toContainText('event 100 of')
  await page.getByRole('button', { name: 'Open “Two frameworks”' }).click()
  await expect(state).toContainText('two-frameworks')
})

test.describe('with its service worker', () => {
  test.use({ serviceWorkers: 'allow' })

  test('the page opens again without a network', async ({ mesoscope, page, context }) => {
    await mesoscope.open()
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined))
    await context.setOffline(true)
    await page.reload()
    await mesoscope.ready()
    await mesoscope.drawn()
    await mesoscope.openExports()
    await expect(mesoscope.dialog).toBeVisible()
  })
})

test('Share has a preview, and says when a link leaves out a branch or is long', async ({ mesoscope, page }) => {
  const { dialog } = mesoscope
  const share = async (): Promise<void> => {
    await page.getByRole('button', { name: 'Share', exact: true }).click()
    await expect(dialog.getByRole('textbox', { name: 'Link' })).toHaveValue(/#\//)
  }
  await mesoscope.open('#/s/first-app?v=1')
  await share()
  await expect(dialog.locator('input[readonly]')).toHaveValue(/#\/s\/first-app/)
  await expect(dialog.getByRole('img', { name: mesoscope.word('share.preview') })).toHaveJSProperty(
    'naturalWidth',
    1132,
  )
  await expect(dialog).toContainText('The recipient needs Mesoscope running at')
  await expect(dialog).not.toContainText(/branch|characters/)
  await page.keyboard.press('Escape')

  await mesoscope.goto(120)
  await mesoscope.run('command.branch')
  await share()
  await expect(dialog).toContainText('Your other branch is not included.')
  await dialog.getByRole('button', { name: 'Compare side by side' }).click()
  await expect(page.getByRole('button', { name: 'Close the comparison' }).first()).toBeVisible()
  await share()
  await expect(dialog.getByRole('textbox', { name: 'Link' })).toHaveValue(/&c=/)
  await expect(dialog).not.toContainText('branch')
  await page.keyboard.press('Escape')

  // Hashes do not compress.
  const idOf = (n: number): string => createHash('sha256').update(String(n)).digest('hex').slice(0, 30)
  const agents = Array.from({ length: 100 }, (_, n) => ({ id: `h${idOf(n)}` }))
  await page.evaluate((document) => window.mesoscope.load(document), { version: 1, agents, frameworks: [] })
  await share()
  await expect(dialog).toContainText(/This link has 2,\d{3} characters.*Save as a web page/)
})
