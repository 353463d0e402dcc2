import { describe, expect, it } from 'vitest'
import { englishRefusal, whyImpossibleAt, refuse } from '#model/errors/refusal.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { jsonLine } from '#model/trace/decode.ts'
import { RunWarnings } from '#model/warnings/run.ts'
import { simulate } from '#sim/simulate.ts'
import { warningText } from './warningText.ts'
import { wordsFor } from './allLanguages.ts'
import { translatedRefusal } from './refusalText.ts'

const DOCUMENT = {
  version: 1,
  untilMs: 3000,
  agents: [{ id: 'a1' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [1000, 2000].map((atMs) => ({ atMs, do: 'crashAgent', agent: 'a1' })),
} as const

function run() {
  const parsed = parseScenario(DOCUMENT)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  const { trace } = simulate(parsed.value)
  const actions = Array.from({ length: trace.count }, (_, i) => i).filter((i) => trace.typeOf(i) === 'action')
  return { trace, actions }
}

describe('the refusal of an action', () => {
  it('has a code in the trace, and only its English text in the exported line', () => {
    const { trace, actions } = run()
    expect(actions.map((i) => whyImpossibleAt(trace, i))).toEqual([null, { code: 'notRunning', params: { id: 'a1' } }])
    expect(jsonLine(trace, actions[1])).toBe(
      `{"i":${actions[1]},"at":2000,"type":"action","cause":null,"do":"crashAgent","agent":"a1","impossible":"a1 does not run"}`,
    )
  })

  it('is translated in a warning', () => {
    const { trace } = run()
    const { found } = new RunWarnings(DOCUMENT).addRecords(trace, 0, trace.count)
    expect(found.map(warningText(wordsFor('en', 'warnings')))).toEqual([
      'crashAgent at 2 s did nothing: a1 does not run',
    ])
    expect(found.map(warningText(wordsFor('zh', 'warnings')))).toEqual(['2 秒时的 crashAgent 没有作用：a1 没有运行'])
  })

  it('keeps names that look like a part of the sentence', () => {
    const refusal = refuse('noTask', { framework: 'a has no task {task}', task: '$&' })
    expect(englishRefusal(refusal)).toBe('a has no task {task} has no task $&')
    expect(translatedRefusal(wordsFor('zh', 'refusals'), refusal)).toBe('a has no task {task} 没有任务 $&')
  })
})
