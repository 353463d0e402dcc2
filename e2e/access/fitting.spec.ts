/** Checks that texts fit at every size, with long names as in real clusters, in both languages. */
import type { Page } from '@playwright/test'
import { nightlyIf } from '../nightly.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { ScreenCheck } from '../pages/screen.ts'
import { PHONE } from '../pages/windows.ts'
import { test } from '../test.ts'

const LONG_NAMES = {
  version: 1,
  title: { en: 'Payments before Black Friday, three agents', zh: '大促之前的支付集群，三个代理节点' },
  agents: [
    { id: 'rack-12-node-07', resources: 'cpus:4;mem:8192;ports:[31000-32000]' },
    { id: 'rack-12-node-08', resources: 'cpus:4;mem:8192;ports:[31000-32000]' },
    { id: 'agent-3', resources: 'cpus:2;mem:4096;ports:[31000-32000]' },
  ],
  frameworks: [
    { id: 'marathon', kind: 'marathon' },
    { id: 'nightly-fraud-analytics', kind: 'batch', tasks: [{ id: 'score', count: 2, cpus: 1, mem: 512 }] },
  ],
  actions: [
    ['/prod/payments-gateway-service', 1, 512],
    ['/prod/eu-west/checkout/recommendation-engine', 2, 1024],
    ['/search', 16, 2048],
  ].map(([id, cpus, mem], i) => ({
    atMs: 6000 + i * 100,
    do: 'submitApp',
    framework: 'marathon',
    app: { id, cpus, mem, cmd: 'sleep 9999', instances: 1 },
  })),
  untilMs: 40_000,
}

/** The departures of all messages up to the launches: offers, answers and queues crowd each other there. */
async function stepsIn(page: Page): Promise<readonly number[]> {
  const lines = (await page.evaluate(() => window.mesoscope.lines(0, Number.MAX_SAFE_INTEGER))).trim().split('\n')
  const records = lines.map((line) => JSON.parse(line) as { i: number; type: string; step?: number })
  const steps = records.filter(({ type, step }) => type === 'sent' && step !== undefined)
  return steps.slice(0, steps.findLastIndex(({ step }) => step === 7) + 1).map(({ i }) => i)
}

const CASES = [
  { lang: 'en', viewport: { width: 1440, height: 900 }, prefersDetails: true },
  { lang: 'zh', viewport: PHONE, prefersDetails: true },
  { lang: 'zh', viewport: { width: 1920, height: 1080 }, prefersDetails: false },
  { lang: 'en', viewport: { width: 834, height: 1112 }, prefersDetails: false },
] as const

for (const { lang, viewport, prefersDetails } of CASES) {
  test.describe(`${prefersDetails ? 'Messages' : 'Overview'}, ${viewport.width} px, ${lang}${nightlyIf(viewport.width > 1000)}`, () => {
    const locale = lang === 'zh' ? 'zh-CN' : 'en-US'
    test.use({ viewport, locale, prefersDetails, contextOptions: { reducedMotion: 'reduce' } })

    test('no text is truncated, covered or overlapping', async ({ page }) => {
      test.setTimeout(180_000)
      const mesoscope = new Mesoscope(page, lang)
      const check = new ScreenCheck(page)
      const look = async (state: string): Promise<void> => {
        await mesoscope.drawn()
        await check.look(state)
      }
      await mesoscope.open('#/s/first-app?v=1')
      await look('the first picture')
      await mesoscope.goto(await mesoscope.find({ type: 'sent', step: 9 }))
      await look('step 9 of the twelve')
      await page.evaluate((document) => window.mesoscope.load(document), LONG_NAMES)
      for (const record of await stepsIn(page)) {
        await mesoscope.goto(record)
        await look(`long names, record ${record}`)
      }
      await mesoscope.goto((await mesoscope.state()).records - 1)
      await look('an app without room')
      await page.keyboard.type('ki')
      await look('a selected message')
      await page.keyboard.press('P')
      await look('the next depth')
      await mesoscope.open('', '?lesson=two-acknowledgements')
      await mesoscope.goto(90)
      await look('a lesson')
      check.expectNothingBroken()
    })
  })
}
