/** Names stay whole and texts stay in their boxes, during overlapping faults of hosts with names of 20 characters. */
import { deflateRawSync } from 'node:zlib'
import { nightlyIf } from '../nightly.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { settled } from '../pages/settled.ts'
import { textProblems } from '../pages/texts.ts'
import { brokenWords, textsOutOfBoxes } from '../pages/wholeWords.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

const host = (rack: string, n: number): string => `prod-eu-rack${rack}-node-${n}`
const submit = (atMs: number, app: object) => ({ atMs, do: 'submitApp', framework: 'marathon', app })

/** One host loses power, and another is cut off and reconnected meanwhile. Then the master crashes, and a third dies. */
function incident(hostsPerRack: number): string {
  const cut = ['master', host('b', 1)]
  const scenario = {
    version: 1,
    agents: ['a', 'b', 'c'].map((rack) => ({
      id: `prod-eu-rack${rack}-node`,
      count: hostsPerRack,
      resources: 'cpus:4;mem:4096',
      attributes: { rack },
    })),
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [
      submit(5000, { id: '/web-shop', cmd: 'sleep 9999', cpus: 1, instances: 12, constraints: [['rack', 'GROUP_BY']] }),
      submit(10_000, { id: '/order-db', cmd: 'sleep 9999', cpus: 1, instances: 2 }),
      { atMs: 20_000, do: 'powerOff', agent: host('a', 1) },
      { atMs: 30_000, do: 'cutLink', between: cut },
      { atMs: 150_000, do: 'healLink', between: cut },
      { atMs: 200_000, do: 'crashMaster' },
      { atMs: 205_000, do: 'powerOff', agent: host('c', 1) },
    ],
    untilMs: 206_000,
  }
  return `#/d/${deflateRawSync(JSON.stringify(scenario)).toString('base64url')}?v=1&view=overview`
}

const CASES = [
  { lang: 'en', viewport: LAPTOP, hostsPerRack: 4 },
  { lang: 'zh', viewport: LAPTOP, hostsPerRack: 2 },
  { lang: 'en', viewport: PHONE, hostsPerRack: 2 },
  { lang: 'zh', viewport: PHONE, hostsPerRack: 4 },
] as const

for (const { lang, viewport, hostsPerRack } of CASES) {
  test.describe(`${viewport.width} px, ${lang}${nightlyIf(lang === 'zh')}`, () => {
    test.use({ viewport, locale: lang === 'zh' ? 'zh-CN' : 'en-US', contextOptions: { reducedMotion: 'reduce' } })

    test('no name is broken and no text is cut', async ({ page }) => {
      test.setTimeout(180_000)
      const mesoscope = new Mesoscope(page, lang)
      await mesoscope.open(incident(hostsPerRack))
      const lines = await page.evaluate(() => window.mesoscope.lines(0, Number.MAX_SAFE_INTEGER))
      const records = lines
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line) as { i: number; at: number })
      for (const atMs of [31_000, 140_000, 190_000, 206_000]) {
        await mesoscope.goto(records.findLast(({ at }) => at <= atMs)?.i ?? 0)
        await mesoscope.drawn()
        const problems = async (): Promise<readonly string[]> => {
          await settled(page)
          return [
            ...(await brokenWords(page)),
            ...(await textsOutOfBoxes(page)),
            ...(await textProblems(page.locator('body'))),
          ]
        }
        await expect.poll(problems, { message: `at ${atMs} ms` }).toEqual([])
      }
    })
  })
}
