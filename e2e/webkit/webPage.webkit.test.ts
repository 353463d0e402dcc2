import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { TEXTS } from '#content/locales/allLanguages.ts'
import { PART_TEXTS, SECRET_LESSON, SECRET_RUN, writeWebPage } from '../pages/webPage.ts'
import { isInstalled, WebKit } from './browser.ts'

describe.skipIf(!isInstalled)('a saved web page in Safari’s engine', () => {
  let browser: WebKit
  let folder = ''

  beforeAll(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'mesoscope-web-page-'))
    browser = await WebKit.start()
  })
  afterAll(async () => {
    await browser?.close()
    rmSync(folder, { recursive: true, force: true })
  })

  const loadAgain = async (): Promise<void> =>
    browser.open(await browser.until('a private address', () => location.hash.startsWith('#/kept/') && location.href))

  it('opens a run with a password, also at its private address, and reads logs', async () => {
    await browser.open(await writeWebPage(path.join(folder, 'run.html'), SECRET_RUN))
    await loadAgain()
    await browser.until('the saved moment', () => window.mesoscope.getState().record === 150)
    expect(await browser.run(() => indexedDB.databases())).toEqual([])
    await browser.click(TEXTS.en.reader.openLab)
    await browser.click('Scenario: Billing')
    await browser.click('Diagnose real logs…')
    await browser.click(TEXTS.en.logs.sample)
    await browser.says('example/shop:2.1')
  })

  it('opens a lesson, also at its private address', async () => {
    await browser.open(await writeWebPage(path.join(folder, 'lesson.html'), SECRET_LESSON))
    await browser.says(PART_TEXTS[0])
    await loadAgain()
    await browser.says(PART_TEXTS[0])
    await browser.click('Next')
    await browser.says(PART_TEXTS[1])
  })
})
