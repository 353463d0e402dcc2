import { deflateRawSync } from 'node:zlib'
import { held } from './pages/held.ts'
import { expect, test } from './test.ts'

const OWN_SCENARIO = `#/d/${deflateRawSync(
  JSON.stringify({
    version: 1,
    agents: [{ id: 'node', count: 2, resources: 'cpus:4;mem:4096' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [{ atMs: 5000, do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'serve' } }],
  }),
).toString('base64url')}?v=1`

test('a crashed simulation worker is reported and restarted; scenario and position are kept', async ({
  mesoscope,
  page,
}) => {
  await mesoscope.open()
  await mesoscope.goto(80)
  const before = await mesoscope.state()
  const [worker] = page.workers()
  await worker?.evaluate(() => self.close())
  await expect(mesoscope.notices).toContainText(mesoscope.word('notice.restarting'), { timeout: 15_000 })
  expect(await mesoscope.state()).toMatchObject({ scenario: before.scenario, record: before.record, at: before.at })
  await mesoscope.page.evaluate(() => window.mesoscope.load('decline-then-launch'))
  expect((await mesoscope.state()).records).toBeGreaterThan(10)
})

test('a link to a built-in scenario plays before the worker is loaded, and the worker continues its run', async ({
  mesoscope,
  page,
}) => {
  const release = await held(page.context(), '**/host-*.js')
  await page.goto('/#/s/first-app')
  await mesoscope.ready()
  await expect(page.locator('[data-row]').first()).toBeVisible()
  await expect(page.locator('[data-room]').first()).toHaveCSS('display', 'grid')
  const early = await mesoscope.state()
  release()
  await mesoscope.computed()
  expect((await mesoscope.state()).records).toBeGreaterThan(early.records)
  const lines = () => page.evaluate(() => window.mesoscope.lines(0, Number.MAX_SAFE_INTEGER))
  const continued = await lines()
  await page.evaluate(() => window.mesoscope.load('first-app'))
  expect(await lines()).toBe(continued)
})

for (const [name, fragment] of [
  ['a built-in scenario', '#/s/first-app'],
  ['its own scenario', OWN_SCENARIO],
])
  test(`a link with ${name} keeps what the user does before the address can be written`, async ({
    mesoscope,
    page,
    context,
  }) => {
    const errors: string[] = []
    page.on('pageerror', ({ message }) => errors.push(message))
    const release = await held(context, '**/assets/saving-*.js')
    await page.goto(`/${fragment}`)
    await mesoscope.ready()
    await mesoscope.goto(20)
    await page.evaluate(() => window.mesoscope.load('playground'))
    expect(new URL(page.url()).hash).toBe(fragment)
    release()
    await expect(page).toHaveURL(/playground/)
    await page.goBack()
    await expect.poll(async () => (await mesoscope.state()).record).toBe(20)
    expect(errors).toEqual([])
  })

test('a link with an invalid scenario says what is wrong', async ({ mesoscope, page }) => {
  const scenario = JSON.stringify({ version: 1, agemts: [], frameworks: [] })
  await page.goto(`/#/d/${deflateRawSync(scenario).toString('base64url')}?v=1`)
  await expect(mesoscope.notices).toContainText('there is no such key here; did you mean "agents"?')
})

test('the worker loads the code for faults with the first fault, which does not import its entry', async ({
  mesoscope,
  page,
}) => {
  const urls = new Set<string>()
  page.context().on('request', (request) => urls.add(request.url()))
  const parts = () => [...urls].filter((url) => /\/(actions|batch|bcs|executors|external|pods)-[^/]+\.js$/.test(url))
  await page.goto('/#/story')
  await mesoscope.ready()
  expect(parts()).toEqual([])
  await page.evaluate(() =>
    window.mesoscope.load({ version: 1, agents: [], frameworks: [], actions: [{ atMs: 2000, do: 'crashMaster' }] }),
  )
  expect(await page.evaluate(() => window.mesoscope.lines(0, 1000))).toContain('crashMaster')
  expect(parts()).toEqual([expect.stringContaining('/actions-')])
  // Safari would run the entry a second time, and the worker would lose its runs.
  for (const url of parts()) expect(await (await page.request.get(url)).text()).not.toContain('./host-')
})

test('a file of the worker that cannot be loaded is reported, and other runs still work', async ({
  mesoscope,
  page,
}) => {
  await page
    .context()
    .route('**/bcs-*.js', (route) => route.fulfill({ contentType: 'text/javascript', body: 'throw 1' }))
  await mesoscope.open()
  await page.evaluate(() => void window.mesoscope.load('bcs-launch').catch(() => null))
  await expect(mesoscope.notices).toContainText(mesoscope.word('notice.loadFailed'))
  await page.evaluate(() => window.mesoscope.load('decline-then-launch'))
  expect((await mesoscope.state()).records).toBeGreaterThan(10)
})
