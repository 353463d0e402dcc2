import type { Locator } from '@playwright/test'
import { TEXTS } from '#content/locales/allLanguages.ts'
import type { TextsOf } from '#content/locales/words.ts'
import { nightlyIf } from '../nightly.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { axeOn } from '../pages/axe.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

/** Opens the editor's form. */
async function form(mesoscope: Mesoscope): Promise<Locator> {
  const { page } = mesoscope
  await page.keyboard.press('ControlOrMeta+k')
  const search = mesoscope.dialog.getByRole('searchbox', { name: mesoscope.word('palette.label') })
  await search.fill(mesoscope.word('command.editor'))
  await search.press('Enter')
  return page.getByRole('dialog', { name: mesoscope.word('editor.title') })
}

type Scenario = {
  roles?: Record<string, unknown>
}

for (const lang of ['en', 'zh'] as const) {
  const word = (key: keyof TextsOf<'editor'>, n: number | string = ''): string =>
    String(TEXTS[lang].editor[key]).replace(/\{\w+\}/, String(n))

  test(`roles are added in the form and run immediately, and the cursor keeps its moment (${lang})${nightlyIf(lang === 'en')}`, async ({
    page,
  }) => {
    const mesoscope = new Mesoscope(page, lang)
    const scenario = async () => (await mesoscope.state()).scenario as unknown as Scenario
    await mesoscope.open(`#/s/first-app?v=1&lang=${lang}`)
    await mesoscope.goto(150)
    const { at } = await mesoscope.state()
    const editor = await form(mesoscope)

    await editor.getByRole('button', { name: word('addRole') }).click()
    const role = editor.getByRole('list', { name: word('roles') }).getByRole('listitem')
    await role.getByRole('textbox', { name: word('name') }).fill('prod')
    await role.getByRole('textbox', { name: word('name') }).press('Enter')
    await role.getByRole('textbox', { name: word('guarantees') }).fill('cpus:1')
    await role.getByRole('textbox', { name: word('guarantees') }).press('Enter')
    await expect.poll(async () => (await scenario()).roles).toMatchObject({ prod: { quota: { guarantees: 'cpus:1' } } })

    const limits = role.getByRole('textbox', { name: word('limits') })
    await limits.fill('plenty')
    await limits.press('Enter')
    await expect(role.getByRole('alert')).toContainText('plenty')
    await expect(limits).toHaveValue('plenty')
    const { violations } = await axeOn(page).include('[role=dialog]').analyze()
    expect(violations.map(({ id, nodes }) => `${id} ${nodes[0]?.html}`)).toEqual([])

    expect((await mesoscope.state()).at).toBe(at)
  })
}
