/** Forecasts, fixes and summaries state the periods in which an app lacks instances. */
import { readFileSync } from 'node:fs'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import { summaryLines } from '#narration/chapters/summary.ts'
import { expect, it } from 'vitest'
import { answerAt } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'
import { publicAnswer } from './explainWithFixes.ts'

const read = (name: string) =>
  JSON.parse(readFileSync(new URL(`__cases__/periods/${name}.json`, import.meta.url), 'utf8'))
const plain = (text: string): string => text.replaceAll('\u00a0', ' ')
const withAction = (document, action) => ({ ...document, actions: [...document.actions, action], untilMs: 300_000 })

/** Each line of a summary, with its details. */
function summaryOf(document): readonly string[] {
  const { overview, end } = overviewOfRun(document)
  return plain(summaryLines(overview, end, wordsFor('en', 'chapters').gap).join('\n')).split(/\n(?= *[\d.]+ s {2})/)
}

it('says that a crash loop goes on, also between two failures', () => {
  const { en, zh, harms } = answerAt(read('loop-ends'), 50, { app: '/api' })
  expect(plain(en)).toContain(
    'If you do nothing, /api is down from 54.1 s to 57.1 s, and again and again after that, because it keeps failing.',
  )
  expect(plain(zh)).toContain('/api 在第 54.1 至 57.1 秒中断服务，此后因不断失败而反复如此')
  expect(harms[0].loopFromMs).toBe(harms[0].periods[0].fromMs)
  expect(answerAt(read('loop-ends'), 25, { app: '/api' }).en).toContain('again and again after that')
})

it('does not credit waiting with the update that ends a loop', () => {
  const update = { atMs: 100_000, do: 'updateApp', framework: 'marathon', app: { id: '/api', cmd: './serve' } }
  const { en } = answerAt(withAction(read('loop-ends'), update), 50, { app: '/api' }, FULL_BUDGET)
  expect(en).not.toContain('Without a change')
  expect(en.match(/again and again/g)).toHaveLength(1)
  expect(plain(en)).toMatch(
    /later actions, \/api is down from 54.1 s to 57.1 s, from [^,]*, from [^,]*, and from 96.1 s to 100.1 s\./,
  )
})

it.each([{ do: 'scaleApp', instances: 0 }, { do: 'destroyApp' }])('ends a loop at a later $do', (action) => {
  const document = withAction(read('loop-ends'), { atMs: 100_000, framework: 'marathon', app: '/api', ...action })
  const { en } = answerAt(document, 50, { app: '/api' }, FULL_BUDGET)
  expect(en.match(/again and again/g)).toHaveLength(1)
})

it('does not take the failures that later actions cause for a loop', () => {
  const { actions, ...rest } = read('loop-ends')
  const submit = { ...actions[0], app: { id: '/api', cmd: './serve' } }
  const crashes = [100, 200, 300].map((s) => ({ atMs: s * 1000, do: 'failTask', framework: 'marathon', task: '/api' }))
  const { en } = answerAt(
    { ...rest, actions: [submit, ...crashes], untilMs: 310_000 },
    100.5,
    { app: '/api' },
    FULL_BUDGET,
  )
  expect(plain(en)).toMatch(/later actions, \/api is down from 200 s to [\d.]+ s and from 300 s to [\d.]+ s\./)
})

it('gives the real end of a shortfall, in a forecast as in the summary', () => {
  const answer = answerAt(read('back-at'), 40, { app: '/web' }, FULL_BUDGET)
  expect(plain(answer.en)).toContain('/web has only 1 of 2 instances from 60 s to 82.1 s.')
  expect(answer.en).not.toContain('210')
  expect(publicAnswer(answer).laterHarms[0].service).toMatchObject({ falls: 2, toMs: 210_000, serving: 2 })
  expect(summaryOf(read('back-at')).join()).toContain('/web had only 1 of 2 instances from 60 s to 82.1 s.')
})

it.each([
  ['drainAgent', /Drain agent-1|agent-1 is drained/],
  ['powerOff', /agent-1 loses power/],
])('puts an outage under the %s that ended the instances, and not under an open update', (name, title) => {
  const { actions, ...rest } = read('blamed-update')
  const document = { ...rest, actions: [...actions.slice(0, 2), { ...actions[2], do: name }], untilMs: 200_000 }
  const lines = summaryOf(document).filter((line) => line.includes('/web was down from 50 s on.'))
  expect(lines).toEqual([expect.stringMatching(title)])
  expect(lines[0]).not.toContain('not found')
})

it('names the framework of an app whose id is ambiguous', () => {
  const { en } = answerAt(read('whose-app'), 40, { framework: 'prod' }, FULL_BUDGET)
  expect(plain(en)).toContain('/web (prod) has 2 of 2 running within a second; /web (dev) is down from 40 s on')
  const summary = summaryOf(read('whose-app')).join('\n')
  expect(summary).toMatch(/\/web \(dev\)[^]*\/web \(prod\)/)
  expect(summary).not.toMatch(/\/web(?! \()/)
})

it('ignores an overlap of milliseconds', () => {
  const summary = summaryOf(read('since')).join('\n')
  expect(summary).toContain('/web had only 1 of 3 instances from 40 s on.')
  expect(summary).not.toContain('since 60.1 s')
})
