import { axeOn } from '../pages/axe.ts'
import { Opening } from '../pages/opening.ts'
import { Overview } from '../pages/overview.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ viewport: LAPTOP })

test('the request starts without the worker, and a size that is chosen meanwhile lands', async ({ page }) => {
  const opening = new Opening(page)
  let release!: () => void
  const released = new Promise<void>((resolve) => (release = resolve))
  await page.context().route('**/host-*.js', (route) => released.then(() => route.continue()))
  await page.goto('/', { waitUntil: 'commit' })
  await expect(opening.scene).toHaveAttribute('data-frame', 'queued', { timeout: 20_000 })
  await opening.size(1).check()
  release()
  await expect(opening.scene).toHaveAttribute('data-opening', 'running', { timeout: 30_000 })
  await expect(opening.scene).toContainText('my-app is running on agent-1')
  await opening.button('again').click()
  await opening.button('pause').click()
  await expect(opening.button('play')).toBeVisible()
})

test('on a phone, offers that reach the master before they have shrunk stay on the screen', async ({ page }) => {
  await page.setViewportSize(PHONE)
  await page.goto('/', { waitUntil: 'commit' })
  // As with a busy main thread, which holds up a change of width but not a movement.
  await page.addStyleTag({ content: '#story .offered { transition: width 0s 1000s !important }' })
  const offers = page.locator('.scene:not([data-opening=request]) .offered')
  await offers.first().waitFor()
  const rightEdges = await offers.evaluateAll((all) => {
    all[0].closest('.scene').setAttribute('data-reached', 'collected')
    all[0].closest('.scene').setAttribute('data-frame', 'collected')
    return all.map((offer) => offer.getBoundingClientRect().right)
  })
  expect(Math.max(...rightEdges)).toBeLessThan(PHONE.width)
})

test('an error in the simulator is shown', async ({ page }) => {
  const body = `onmessage = () => postMessage({ type: 'crashed', run: 'story', epoch: 1, message: 'out of memory' })`
  await page.context().route('**/host-*.js', (route) => route.fulfill({ contentType: 'text/javascript', body }))
  await page.goto('/')
  await expect(page.getByRole('alert')).toContainText(`${new Opening(page).word('failed')}out of memory`)
})

test.describe('with reduced motion', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } })

  test('the keys choose a size, and an app that waits leads to its run in the lab', async ({ page, mesoscope }) => {
    const [opening, overview] = [new Opening(page), new Overview(mesoscope)]
    await opening.open()
    await expect(opening.scene).toHaveAttribute('data-opening', 'choice')
    await expect(opening.scene.getByText('1 CPU short')).toHaveCount(2)
    for (const cpus of [2, 3, 4]) await opening.size(cpus).press('ArrowRight')
    await expect(opening.scene).toContainText('6 CPUs are free, but no agent has 5.')
    expect((await axeOn(page).analyze()).violations).toEqual([])
    await opening.link('scene.toLab').click()
    await overview.skipToResult()
    await expect(overview.caption).toContainText(/\/my-app is waiting.*5 CPUs/)
    await expect(page).toHaveTitle('/my-app is waiting · Mesoscope')
  })

  test('four cards are whole, the others follow, and one opens in a tab with its name', async ({ page }) => {
    const opening = new Opening(page)
    const cards = page.locator('[data-example]')
    await opening.open()
    await expect(cards).toHaveCount(12)
    await expect(cards.nth(3)).toBeInViewport({ ratio: 1 })
    await expect(page.getByRole('contentinfo')).toContainText(/Mesoscope \d+\.\d+\.\d+.*not affiliated/)
    await page.getByRole('button', { name: '中文' }).click()
    await expect(cards.filter({ hasText: /[一-鿿]/ })).toHaveCount(12)
    await page.getByRole('button', { name: 'English' }).click()
    await opening.link('allExamples').click()
    await expect(cards.nth(4)).toBeInViewport()
    await cards.filter({ hasText: 'A host dies' }).click()
    await expect(page).toHaveTitle('A host dies · Mesoscope', { timeout: 20_000 })
    await page.goBack()
    await expect(cards.nth(4)).toBeInViewport({ timeout: 20_000 })
    await expect(page).toHaveTitle('Mesoscope')
  })
})
