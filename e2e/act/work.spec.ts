import { TEXTS } from '#content/locales/allLanguages.ts'
import { nightlyIf } from '../nightly.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { written } from '../pages/words.ts'
import { PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const actionsOf = async (mesoscope: Mesoscope) =>
  ((await mesoscope.state()).scenario.actions ?? []).map((one) => one.do)

for (const lang of ['en', 'zh'] as const) {
  test.describe(`BCS, ${lang}${nightlyIf(lang === 'en')}`, () => {
    test.use(lang === 'zh' ? { locale: 'zh-CN', viewport: PHONE, hasTouch: true } : {})

    test('a process is submitted as prefilled, reloaded and stopped', async ({ page }) => {
      test.setTimeout(120_000)
      const mesoscope = new Mesoscope(page, lang)
      const texts = TEXTS[lang].apps
      const toEnd = async (): Promise<void> => {
        await mesoscope.computed()
        await mesoscope.goto((await mesoscope.state()).records - 1)
      }
      await mesoscope.open('#/s/bcs-launch?v=1&at=400')
      await mesoscope.button('act.submit.process').click()
      await mesoscope.dialog.getByRole('button', { name: mesoscope.word('act.submit.process') }).click()
      await toEnd()
      const row = page.locator('[data-app=server]')
      // On a phone the list is in the sheet, which closes after each action.
      const showApps = async (): Promise<void> => {
        if (lang === 'zh') await mesoscope.more('transport.details')
      }
      await showApps()
      await expect(row).toContainText(written(lang, texts.running, { running: 1, wanted: 1 }))
      await row.getByText(written(lang, texts.reloadProcess), { exact: true }).click()
      await toEnd()
      await showApps()
      await row.getByText(written(lang, texts.stopProcess), { exact: true }).click()
      await toEnd()
      await expect(row).toHaveCount(0)
      expect(await actionsOf(mesoscope)).toEqual(['submitProcess', 'submitProcess', 'reloadProcess', 'stopProcess'])
    })
  })
}

test('an app can be followed alone, and its accept names it', async ({ mesoscope, page }) => {
  const submit = (id: string, atMs: number) => ({
    atMs,
    do: 'submitApp',
    framework: 'marathon',
    app: { id, cmd: 'serve', cpus: 1, mem: 32, constraints: [['hostname', 'IS', id.slice(1)]] },
  })
  await mesoscope.open('#/s/first-app?v=1&at=261')
  await page.evaluate((document) => window.mesoscope.load(document), {
    version: 1,
    agents: [{ id: 'web' }, { id: 'api' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [submit('/web', 10_000), submit('/api', 10_001)],
    untilMs: 12_000,
  })
  await page.getByRole('radiogroup', { name: 'Depth' }).getByText('Messages').click()
  await mesoscope.goto((await mesoscope.find({ type: 'sent', step: 8 })) - 1)
  const accept = (app: string) => mesoscope.diagram.getByText(new RegExp(`ACCEPT: .*${app}`))
  await expect(accept('/web')).toBeVisible()
  await expect(accept('/api')).toBeVisible()
  await page.getByRole('button', { name: 'Follow: everything' }).click()
  await page.getByRole('menuitemradio', { name: '/api', exact: true }).click()
  await expect(accept('/web')).toHaveCount(0)
  await expect(accept('/api')).toBeVisible()
})
