import { TEXTS } from '#content/locales/allLanguages.ts'
import type { TextsOf } from '#content/locales/words.ts'
import { GALLERY_LINKS } from '#features/lessons/content/gallery/links.fixture.ts'
import { nightlyIf } from '../nightly.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { axeOn } from '../pages/axe.ts'
import { written } from '../pages/words.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const FULL = GALLERY_LINKS.find(({ id, run }) => id === 'half-the-cluster-free' && run === 'shows')?.link ?? ''

async function faults(mesoscope: Mesoscope): Promise<readonly string[]> {
  const { violations } = await axeOn(mesoscope.page).include('[role=dialog]').analyze()
  return violations.map(({ id, nodes }) => `${id} ${nodes[0]?.html}`)
}

for (const lang of ['en', 'zh'] as const) {
  const word = (key: keyof TextsOf<'why'>): string => String(TEXTS[lang].why[key])
  test(`the reason why an app waits is shown, and a fix gets it running (${lang})${nightlyIf(lang === 'zh')}`, async ({
    page,
  }) => {
    const mesoscope = new Mesoscope(page, lang)
    await mesoscope.open(`${FULL}&lang=${lang}`)
    // The fix plays every message of the launch, which takes over 15 s at normal speed.
    await mesoscope.setSpeed('16×')
    await mesoscope.computed()
    await mesoscope.goto((await mesoscope.state()).records - 1)
    const { caption, dialog } = mesoscope
    const fixes = caption.getByRole('group').getByRole('listitem')
    await expect(fixes.first()).toContainText('1', { timeout: 20_000 })
    await page.keyboard.press('u')
    await expect(dialog).toContainText(word('waits').replace('{name}', '/big'), { timeout: 20_000 })
    expect(await faults(mesoscope)).toEqual([])
    await expect(dialog.locator('h3 + p').first()).toContainText(/CPU/)
    // The dialog has the forecast and all fixes, but does not list the app again as its framework.
    await expect(dialog.locator('[data-next]')).toBeVisible({ timeout: 20_000 })
    await expect(dialog.getByRole('region', { name: word('fixes') })).toBeVisible({ timeout: 20_000 })
    await expect(dialog.getByRole('radio', { name: word('subject.framework') })).toHaveCount(0)
    await page.keyboard.press('Escape')
    // This wait will end, so its forecast is in the caption too.
    await expect(caption.locator('[data-next]')).toBeVisible({ timeout: 20_000 })
    await fixes.first().getByRole('button').click()
    await expect
      .poll(async () => JSON.stringify((await mesoscope.state()).scenario))
      .toContain('{"id":"/big","cpus":1}')
    await mesoscope.computed()
    await expect(mesoscope.apps).toContainText(written(lang, TEXTS[lang].apps.running, { running: 1, wanted: 1 }))
  })
}

test('an offer is explained by its allocation run, the choice of the framework and of the agent (zh)', async ({
  page,
}) => {
  const { why } = TEXTS.zh
  const mesoscope = new Mesoscope(page, 'zh')
  await mesoscope.open('#/s/two-frameworks?v=1&lang=zh')
  await mesoscope.goto((await mesoscope.state()).records - 1)
  await page.keyboard.press('u')
  await mesoscope.dialog.getByRole('radio', { name: why['subject.offer'] }).check()
  const order = mesoscope.dialog.getByRole('table', { name: why.order })
  await expect(order).toContainText(why.got, { timeout: 20_000 })
  await expect(order.getByRole('row')).not.toHaveCount(1)
  expect(await faults(mesoscope)).toEqual([])
})
