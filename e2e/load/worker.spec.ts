import { deflateRawSync } from 'node:zlib'
import { held } from '../pages/held.ts'
import { expect, test } from '../test.ts'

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
  await page.clock.install()
  await mesoscope.open()
  await mesoscope.goto(80)
  const before = await mesoscope.state()
  const [worker] = page.workers()
  await worker?.evaluate(() => self.close())
  await page.clock.runFor(10_000) // The silence after which a worker counts as crashed.
  await expect(mesoscope.notices).toContainText(mesoscope.word('notice.restarting'), { timeout: 15_000 })
  expect(await mesoscope.state()).toMatchObject({ scenario: before.scenario, record: before.record, at: before.at })
  await mesoscope.page.evaluate(() => window.mesoscope.load('decline-then-launch'))
  expect((await mesoscope.state()).records).toBeGreaterThan(10)
})

for (const [lang, other] of [
  ['en', 'zh'],
  ['zh', 'en'],
])
  test(`a link to a step asks for its whole first screen at once, in ${lang} alone, and shows the progress`, async ({
    page,
    context,
  }) => {
    const scripts = new Set<string>()
    context.on('request', (request) => {
      const name = /assets\/(.+)-.{8}\.js$/.exec(request.url())?.[1]
      if (name) scripts.add(name)
    })
    const release = await held(context, '**/assets/lab-*.js')
    await page.goto(`/#/s/first-app?v=1&view=overview&at=235&lang=${lang}`, { waitUntil: 'commit' })
    await expect(page.getByRole('progressbar')).toHaveAttribute('value', /^0\.\d+$/)
    await expect.poll(() => [...scripts]).toEqual(expect.arrayContaining(['lab', 'host', 'simulator', lang]))
    const atOnce = [...scripts]
    release()
    await expect(page.locator('[data-why]')).toBeVisible()
    // The loss of a message is simulated by the worker's analysis, which loads with the first question.
    const later = [...scripts].filter((name) => !atOnce.includes(name))
    expect(later.filter((name) => /^[A-Z]/.test(name) || name === other)).toEqual([])
    expect(atOnce).not.toContain(other)
  })

for (const [name, fragment] of [
  ['a built-in scenario', '#/s/first-app'],
  ['its own scenario', OWN_SCENARIO],
])
  test(`a link with ${name} keeps what the user does at once in the browser’s history`, async ({ mesoscope, page }) => {
    const errors: string[] = []
    page.on('pageerror', ({ message }) => errors.push(message))
    await page.goto(`/${fragment}`)
    await mesoscope.ready()
    await mesoscope.goto(20)
    await page.evaluate(() => window.mesoscope.load('playground'))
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
