/** The action `answerOffer`: the chosen launches, and the framework's own decisions afterwards. */
import { YOU_DECIDE } from '#content/scenarios/you-decide.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { recordAt } from '#model/trace/decode.ts'
import { describe, expect, it } from 'vitest'
import { simulate } from '../simulate.ts'

/** Names of a framework's tasks in the order in which its scheduler receives TASK_RUNNING. */
function running(document: ScenarioDocument, actions: readonly Action[], untilMs: number): readonly string[] {
  const parsed = parseScenario({ ...document, actions, untilMs })
  if (!parsed.ok) throw new Error(parsed.error.map(({ message }) => message).join('\n'))
  const { trace } = simulate(parsed.value, { checkEvery: 1 })
  const found: string[] = []
  for (let i = 0; i < trace.count; i += 1) {
    const record = recordAt(trace, i)
    const isIt = record.type === 'task' && record.seenBy === 'scheduler' && record.state === 'TASK_RUNNING'
    if (isIt) found.push(record.task.replace(/\.instance-.*/, ''))
  }
  return found
}

describe('an answer in place of Marathon’s', () => {
  const answered = (launch: readonly string[], untilMs = 3990) =>
    running(
      YOU_DECIDE,
      [{ atMs: 3000, do: 'answerOffer', framework: 'marathon', agent: 'agent-1', launch }],
      untilMs,
    ).filter((name) => name !== 'model')

  it('launches the chosen apps that fit', () => {
    expect(answered(['/search'])).toEqual(['search'])
    // Each needs three CPUs, and the offer has four.
    expect(answered(['/train', '/report'])).toEqual(['train'])
    expect(answered([])).toEqual([])
  })

  it('is used for one offer: Marathon decides on the next one', () => {
    expect(answered(['/search'], 10_000)).toEqual(['search', 'web'])
  })
})

it('launches as many tasks of a batch framework as the answer names', () => {
  const agents = ['a', 'b'].map((id) => ({ id, resources: 'cpus:4;mem:4096;ports:[31000-31009]' }))
  const tasks = [{ id: 't', cpus: 1, mem: 64, count: 3, runMs: null }]
  const document: ScenarioDocument = { version: 1, seed: 4, agents, frameworks: [{ id: 'f', kind: 'batch', tasks }] }
  const answer = (agent: string, launch: readonly string[]): Action => ({
    atMs: 10,
    do: 'answerOffer',
    framework: 'f',
    agent,
    launch,
  })
  expect(running(document, [], 1400)).toHaveLength(3)
  expect(running(document, [answer('a', ['t']), answer('b', [])], 1400)).toHaveLength(1)
})
