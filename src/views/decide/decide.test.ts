import { YOU_DECIDE } from '#content/scenarios/you-decide.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { contendersAt, nextOfferedFramework, WEIGHT_AHEAD_MS, weightToBeFirst } from './contenders.ts'
import { decisions } from './decisions.ts'
import {
  couldMarathonChoose,
  findSchedulerAnswer,
  appStatesAt,
  lackingResource,
  offerChoice,
  leftoverResources,
} from './offerChoice.ts'

function ran(...more: readonly Action[]) {
  const document: ScenarioDocument = { ...YOU_DECIDE, actions: [...(YOU_DECIDE.actions ?? []), ...more] }
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error('the scenario is valid')
  const { trace } = simulate(parsed.value)
  return { scenario: parsed.value, trace, asked: decisions(trace) }
}

const own = ran()
const first = own.asked.find(({ kind, framework }) => kind === 'answer' && framework === 'marathon')
if (!first) throw new Error('Marathon gets an offer')
const choice = offerChoice(own.trace, first.ordinal - 1, first)

describe('the choice at an offer', () => {
  it('is between the apps that wait at that time, with room for some of them', () => {
    expect(choice).toMatchObject({ framework: 'marathon', agent: 'agent-1', offered: { cpus: 4, memMb: 8192 } })
    expect(choice.waiting.map(({ id, cpus, memMb }) => `${id} ${cpus} ${memMb}`).sort()).toEqual([
      '/report 3 4096',
      '/search 2 3072',
      '/train 3 5120',
      '/web 1 2048',
    ])
  })

  it('leaves less room with each selected app', () => {
    const rest = leftoverResources(choice, ['/search'])
    expect(rest).toEqual({ cpus: 2, memMb: 5120 })
    expect(choice.waiting.map((one) => [one.id, lackingResource(one, rest)]).sort()).toEqual([
      ['/report', 'cpus'],
      ['/search', null],
      ['/train', 'cpus'],
      ['/web', null],
    ])
  })

  it('could be Marathon’s if no other app fits afterwards', () => {
    const answers = [['/web', '/train'], ['/search', '/web'], ['/train'], []]
    expect(answers.map((launch) => couldMarathonChoose(choice, launch))).toEqual([true, true, false, false])
  })

  it("returns Marathon's own answer", () => {
    expect(findSchedulerAnswer(own.trace, first.ordinal - 1, choice)).toEqual(['/report', '/web'])
  })

  it('is applied in the continued run', () => {
    const { trace } = ran({
      atMs: first.at,
      do: 'answerOffer',
      framework: 'marathon',
      agent: 'agent-1',
      launch: ['/search'],
    })
    const { running, waiting } = appStatesAt(trace, trace.ordinalAt(first.at + 10_000), 'marathon')
    // Marathon receives the remaining resources in another offer and launches /web there.
    expect([[...running].sort(), [...waiting].sort()]).toEqual([
      ['/search', '/web'],
      ['/report', '/train'],
    ])
  })
})

describe('the choice of the allocator', () => {
  const question = own.asked.find(({ kind, agent }) => kind === 'framework' && agent === 'agent-3')
  if (!question) throw new Error('the new agent is offered')
  const contenders = contendersAt(own.trace, question.ordinal)

  it('is between frameworks with their dominant shares', () => {
    expect(question.framework).toBe('analytics')
    expect(contenders.total).toEqual({ cpus: 10, memMb: 24_576 })
    expect(contenders.frameworks).toMatchObject([
      { framework: 'analytics', used: { cpus: 2, memMb: 8192 }, resource: 'memMb', share: 1 / 3 },
      { framework: 'marathon', used: { cpus: 4, memMb: 6144 }, resource: 'cpus', share: 0.4 },
    ])
  })

  it('is changed by a weight if possible', () => {
    expect(weightToBeFirst(contenders, 'analytics', own.scenario)).toBeNull()
    const weight = weightToBeFirst(contenders, 'marathon', own.scenario) as number
    const { trace } = ran({ atMs: question.at - WEIGHT_AHEAD_MS, do: 'setWeight', role: '*', weight })
    const from = trace.ordinalAt(question.at - 1) + 1
    expect([weight, nextOfferedFramework(trace, from, 'agent-3')]).toEqual([2, 'marathon'])
  })
})
