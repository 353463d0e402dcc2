import { readFileSync } from 'node:fs'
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

const STRATEGY = { inactiveAfterSeconds: 60, expungeAfterSeconds: 60 }
const CUT_OFF = {
  version: 1,
  agents: [{ id: 'agent', count: 2, resources: 'cpus:4;mem:4096' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [
    {
      atMs: 5000,
      do: 'submitApp',
      framework: 'marathon',
      app: { id: '/pay', cmd: 'serve', cpus: 3, instances: 2, unreachableStrategy: STRATEGY },
    },
    { atMs: 20_000, do: 'cutLink', between: ['agent-1', 'master'] },
    { atMs: 30_000, do: 'addAgent', agent: { id: 'agent-3', resources: 'cpus:4;mem:4096' } },
  ],
  untilMs: 200_000,
}

for (const [title, later] of [
  ['extends the run', []],
  ['branches if a later action is in the way', [{ atMs: 250_000, do: 'crashMaster' }]],
] as const)
  test(`the button of what happens next goes there, and ${title}`, async ({ page }) => {
    const mesoscope = new Mesoscope(page, 'en')
    await mesoscope.open('#/s/playground?v=1')
    await page.evaluate((scenario) => window.mesoscope.load(scenario), {
      ...CUT_OFF,
      actions: [...CUT_OFF.actions, ...later],
    })
    await mesoscope.computed()
    await mesoscope.goto((await mesoscope.state()).records - 1)
    await expect(mesoscope.caption).toContainText('its next reconciliation, and the replacement is running at 616', {
      timeout: 20_000,
    })
    await mesoscope.caption.getByRole('button', { name: /^Wait until 616/ }).click()
    await expect(mesoscope.apps).toContainText('3 serving', { timeout: 20_000 })
    expect(JSON.stringify((await mesoscope.state()).scenario)).not.toContain('crashMaster')
    await expect(page.getByText('Nobody acts after 200 s').first()).toBeVisible({ visible: later.length > 0 })
  })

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

  test(`an offer is explained by its allocation run, the choice of the framework and of the agent (${lang})`, async ({
    page,
  }) => {
    const mesoscope = new Mesoscope(page, lang)
    await mesoscope.open(`#/s/two-frameworks?v=1&lang=${lang}`)
    await mesoscope.goto((await mesoscope.state()).records - 1)
    await page.keyboard.press('u')
    await mesoscope.dialog.getByRole('radio', { name: word('subject.offer') }).check()
    const order = mesoscope.dialog.getByRole('table', { name: word('order') })
    await expect(order).toContainText(word('got'), { timeout: 20_000 })
    await expect(order.getByRole('row')).not.toHaveCount(1)
    expect(await faults(mesoscope)).toEqual([])
  })
}

async function openAtEnd(mesoscope: Mesoscope, name: string): Promise<void> {
  const scenario = JSON.parse(readFileSync(`src/analysis/why/__cases__/statements/${name}.json`, 'utf8'))
  await mesoscope.open('#/s/playground?v=1')
  await mesoscope.page.evaluate((document) => window.mesoscope.load(document), { untilMs: 60_000, ...scenario })
  await mesoscope.computed()
  await mesoscope.goto((await mesoscope.state()).records - 1)
}

for (const [name, fix, count] of [
  ['spread', /^Add an agent with zone east/, '8 of 8'],
  ['bothroles', /^Also accept resources of role edge/, '6 of 6'],
] as const)
  test(`a fix acts now, and reaches the stated count: ${name}`, async ({ page }) => {
    const mesoscope = new Mesoscope(page, 'en')
    await openAtEnd(mesoscope, name)
    await mesoscope.setSpeed('16×')
    const button = mesoscope.caption.getByRole('button', { name: fix })
    await expect(button).toContainText(`if done now, ${count} are running at`, { timeout: 30_000 })
    await button.click()
    await expect(mesoscope.apps).toContainText(`${count} running`, { timeout: 30_000 })
  })

test('the caption of a crash loop has its fix, and no forecast that it fails again', async ({ page }) => {
  const mesoscope = new Mesoscope(page, 'en')
  await openAtEnd(mesoscope, 'next-attempt')
  await expect(mesoscope.caption).toContainText('Give it 768 MB of memory', { timeout: 30_000 })
  await expect(mesoscope.caption.locator('[data-next]')).toHaveCount(0)
})
