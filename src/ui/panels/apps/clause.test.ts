import { describe, expect, it } from 'vitest'
import { APP_TEXTS } from '#content/locales/features/apps.ts'
import { filled, type Params, type Sentence } from '#content/locales/words.ts'
import type { Placed } from '#derive/why/instances.ts'
import { type AppState, clauseOf, standingOf, standingOfTasks } from './clause.ts'

const say = ((key: keyof typeof APP_TEXTS.en, params: Params = {}) => {
  const sentence: Sentence = APP_TEXTS.en[key]
  return filled(
    typeof sentence === 'string' ? sentence : (params['count'] === 1 && sentence.one) || sentence.other,
    params,
  )
}) as unknown as Parameters<typeof clauseOf>[0]

const NAMES = { agent: (id: string) => id.replace('agent-', 'Agent '), framework: 'Marathon' }

const on = (agent: string, stage: Placed['stage']): Placed => ({ task: `t@${agent}`, agent, stage, leaves: false })

function state(wanted: number, placed: readonly Placed[], more: Partial<AppState> = {}): AppState {
  const running = placed.filter(({ stage }) => stage === 'running').length
  return {
    status: 'Running',
    trouble: null,
    hasRoom: true,
    instances: { wanted, serving: running, running, current: running, old: 0, placed },
    ...more,
  }
}

const told = (of: AppState): readonly [string, string] => [standingOf(of), clauseOf(say, NAMES, of)]

describe("an app's state in a clause", () => {
  it('names the agents on which the app runs', () => {
    expect(told(state(1, [on('agent-1', 'running')]))).toEqual(['runs', 'runs on Agent 1'])
    expect(told(state(2, [on('agent-1', 'running'), on('agent-1', 'running')]))).toEqual([
      'runs',
      'all 2 run on Agent 1',
    ])
    expect(told(state(2, [on('agent-1', 'running'), on('agent-2', 'running')]))).toEqual(['runs', '2 run on 2 agents'])
  })

  it('gives the reason why the app does not run', () => {
    expect(told(state(1, []))).toEqual(['waits', 'waits for an offer'])
    expect(told(state(1, [], { hasRoom: false }))).toEqual(['waits', 'waits: no agent has room'])
    expect(told(state(1, [], { status: 'Delayed' }))[1]).toBe('waits: started too often, and failed')
    expect(told(state(1, [on('agent-1', 'launching')]))).toEqual(['starts', 'starts on Agent 1'])
    expect(told(state(0, []))[0]).toBe('stopped')
  })

  it('contains both parts if only some instances run, and names trouble first', () => {
    expect(told(state(2, [on('agent-1', 'running')], { hasRoom: false }))[1]).toBe(
      '1 of 2 run; waits: no agent has room',
    )
    expect(told(state(1, [on('agent-1', 'running')], { trouble: 'unhealthy' }))).toEqual([
      'sick',
      'runs, but fails its health check',
    ])
  })
})

describe('the symbol of a framework that has launched all its tasks', () => {
  it('shows “runs” while a task is alive, and “stopped” once all have ended normally', () => {
    expect(standingOfTasks(['TASK_FINISHED', 'TASK_RUNNING'])).toBe('runs')
    expect(standingOfTasks(['TASK_FINISHED', 'TASK_KILLED'])).toBe('stopped')
  })

  it('shows trouble if a task was lost or failed', () => {
    expect(standingOfTasks(['TASK_LOST'])).toBe('sick')
    expect(standingOfTasks(['TASK_FINISHED', 'TASK_FAILED'])).toBe('sick')
  })
})
