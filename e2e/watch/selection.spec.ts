import type { Locator } from '@playwright/test'
import { axeOn, violationsOf } from '../pages/axe.ts'
import type { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: 'reduce' } })

async function launch(mesoscope: Mesoscope) {
  const overview = new Overview(mesoscope)
  await overview.open()
  await overview.example('plain')
  const { record, at } = await mesoscope.state()
  return { cursor: { record, at }, clock: await mesoscope.clock.innerText() }
}

const labelOf = ({ rows }: Mesoscope, hasText: RegExp): Locator =>
  rows.locator('[data-row-label]').filter({ hasText }).first()
const headlineOf = ({ caption }: Mesoscope): Locator => caption.getByRole('heading').first()
const selectedIn = ({ rows, page }: Mesoscope): Locator => rows.and(page.locator('.selected'))

test('Next keeps the focus from a selected row to the result, and an action at a row announces its branch', async ({
  mesoscope,
  page,
}) => {
  const { cursor, clock } = await launch(mesoscope)
  await labelOf(mesoscope, /^sends/).click()
  await expect(mesoscope.clock).not.toHaveText(clock)
  await expect(page.getByRole('tab', { name: mesoscope.word('sheet.machines') })).toBeVisible()
  await mesoscope.button('narration.next').focus()
  do await page.keyboard.press('Enter')
  while ((await selectedIn(mesoscope).count()) > 0)
  await expect(mesoscope.clock).toHaveText(clock)
  expect(await mesoscope.state()).toMatchObject(cursor)

  const quiet = page.getByText('Nothing changes from here on')
  await mesoscope.button('narration.next').click()
  await expect(quiet).toBeVisible()
  await labelOf(mesoscope, /^accepts/).click()
  await expect(quiet).toBeHidden()
  await page.keyboard.press('Escape')
  await expect(quiet).toBeVisible()

  // The selection lasts through a change of depth.
  const end = await mesoscope.clock.innerText()
  await labelOf(mesoscope, /^sends/).click()
  await mesoscope.chooseDepth(3)
  await expect(selectedIn(mesoscope)).toHaveCount(1)
  await expect(mesoscope.clock).not.toHaveText(end)
  await expect(page.getByRole('tab', { name: mesoscope.word('sheet.machines') })).toBeVisible()

  await page.getByRole('radio', { name: mesoscope.word('depth.0') }).check()
  await labelOf(mesoscope, /^accepts/).click()
  const rowMs = Number(await mesoscope.scrubber.getAttribute('aria-valuenow'))
  const note = mesoscope.word('branch.fromSelection', { s: (rowMs / 1000).toFixed(3) })
  await new Overview(mesoscope).openForm()
  await expect(mesoscope.dialog).toContainText(note)
  await mesoscope.button('dialog.close').click()
  await mesoscope.breakIt('act.crash')
  await expect(page.getByRole('menu')).toContainText(note)
  expect(await violationsOf(axeOn(page).include('[role=menu]:popover-open'))).toEqual([])
  await mesoscope.menuItem('Crash the master').click()
  await expect(mesoscope.notices).toContainText(
    mesoscope.word('notice.branched', { name: 'After step 6: Crash the master' }),
  )
  expect((await mesoscope.state()).scenario).toMatchObject({ actions: [{}, { do: 'crashMaster', atMs: rowMs + 1 }] })
  await page.keyboard.press('b')
  await expect(mesoscope.notices.getByRole('listitem')).toHaveText([/“@ /])
})

test('a link restores a selected row, and a double click moves the cursor to it', async ({ mesoscope, page }) => {
  const { cursor, clock } = await launch(mesoscope)
  await labelOf(mesoscope, /^accepts/).click()
  await expect(headlineOf(mesoscope)).toContainText('accepts')
  await expect(mesoscope.inspector).toHaveCount(0)
  const rowClock = await mesoscope.clock.innerText()
  await page.keyboard.press('i')
  await expect(page).toHaveURL(/sel=ev.*details/)
  await page.reload()
  await expect(mesoscope.inspector).toContainText('ACCEPT')
  await expect(mesoscope.clock).toHaveText(rowClock)
  expect(await mesoscope.state()).toMatchObject(cursor)
  await page.keyboard.press('Escape')
  await expect(mesoscope.clock).toHaveText(clock)

  // The offer's card closes at the first click, which moves the rows below it.
  await labelOf(mesoscope, /^sends/).click()
  await labelOf(mesoscope, /^accepts/).dblclick({ delay: 60 })
  await expect(mesoscope.clock).toHaveText(rowClock)
  await expect(labelOf(mesoscope, /running/)).toHaveCount(0)
})

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true })

  test('a tap selects a row, Back moves the selection, and a tap on empty space ends it', async ({
    mesoscope,
    page,
  }) => {
    const { cursor } = await launch(mesoscope)
    await labelOf(mesoscope, /^accepts/).tap()
    await mesoscope.button('narration.back').tap()
    await expect(selectedIn(mesoscope)).toContainText('offers')
    await page.locator('[data-diagram]').tap({ position: { x: 3, y: 200 } })
    await expect(selectedIn(mesoscope)).toHaveCount(0)
    expect(await mesoscope.state()).toMatchObject(cursor)
  })
})

/** Four apps. A dead host has cost /web and /api one instance each, and only that of /api is replaced. */
const TWO_APPS_AFFECTED =
  '#/s/playground?v=1&at=9404&t=395132&n=TASK_RUNNING&k=e400d847&view=overview&x=3VTfb9owEP5XJj-HkZ9sDU8MsnVaaRB0kxCKkEkMWCR25Di0qOJ_3zkQ4tFN69K3PSX-fHff3fm7WyxMA3VxLClnBTIWzwjLcYF8yzRNy0AJRz4qylVG5SDPkYHWAmfkkYsd4BkWWG45AxjDpf-MaAJwF-cUoDhThyIlJH9H2ZoyKg8KzksV3kAZyZDvWbaBKCskZjEB3DkejToFG1IwW6YgOe-s6ObPaVTstterE-rpxJZp1cRlnmBJWhFXcd0j-HERE-RLUZKGxNGq-1eSU4MJ2ytoFEzuwnkwWv4IprOv4T0Y2OioleO-gakp58w2DmbhbBhOguVtMLh7uJ0vB58fginYMrInAkG5W4JTuR1uSbwDdlBULrjkMU_BaBiOx4P7kWoPzzLMEhVzj9MS-oPed0-uBxUlISk-zEjMWXLSC2WSCDC9YKAcSTPCS6mbbQSOyYQIypML_AGkdIz0ljhNS2IlvXRE8pQfMsLkXzrT9EQL17Otelhwkgw2pzC4-ta9rE4dF3BBCl6KSu-VSny3D3KEd7rp9RNa7E7K7-dcyMJfOGoUO47CIqTV4HlNDTl_JCJcrxvSM52jZWm5mkcscLEd40JWb3Yx8TStQJoSC_nS6ONLo6uSf8d-84ZxfiSr1htFSQ2OAoOAlB4XaMsLyYAUfL9Mw--T5ac5_Looiq63T9t82Yayp0rkTAIvtA-u5CFXKh-Fw28wMCpyvDvd0Az6pUaocoMkrmqq9pRWk_3LstJetYhx-orprjeIFtLVItpe-4VRV_5frQvHdLz2--L8qk00y3zF5MIOj6LoJw'

test('a selection stays in the chapter of a result, although another app’s chapter has the same offer', async ({
  mesoscope,
  page,
}) => {
  await mesoscope.open(TWO_APPS_AFFECTED)
  const openChapter = page.locator('[data-diagram]').getByRole('button', { name: /loses 1 instance/, expanded: true })
  for (const depth of [0, 1] as const) {
    if (depth !== 0) await mesoscope.chooseDepth(depth)
    await labelOf(mesoscope, /^sends|^ResourceOffers/).click()
    await expect(headlineOf(mesoscope)).toContainText('offers 3 agents')
    do {
      await expect(openChapter).toContainText('/web')
      await mesoscope.button('narration.next').click()
    } while ((await selectedIn(mesoscope).count()) > 0)
    await expect(headlineOf(mesoscope)).toHaveText('/web has only 2 of 3 instances')
  }
})
