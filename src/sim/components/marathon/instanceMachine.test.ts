import { describe, expect, it } from 'vitest'
import { compiledStepper } from '../../charts/compile.ts'
import { instanceMachine } from './instanceMachine.ts'
import { killMachine } from './kills.ts'
import { launcherMachine } from './launcher.ts'
import { deploymentMachine } from './deployment.ts'
import { scaleMachine } from './scale.ts'
import { marathonMachine } from './machine.ts'

type Chart = Parameters<typeof compiledStepper>[0]
type Event = { readonly type: string; readonly [key: string]: unknown }

function step(chart: Chart, from: string, event: Event): readonly [to: string, ...effects: string[]] {
  const { state, effects } = compiledStepper(chart).step({ value: from, context: {} }, event)
  return [state.value, ...effects.map((effect) => ('timer' in effect ? `${effect.type} ${effect.timer}` : effect.type))]
}

const ACTIVE = ['Provisioned', 'Staging', 'Starting', 'Running', 'Killing', 'Unreachable', 'UnreachableInactive']
const TERMINAL = ['Finished', 'Killed', 'Failed', 'Error', 'Gone', 'Dropped', 'Unknown']

/** Status update, its reason, and the resulting condition. Source: docs/reference/marathon.md#instances. */
const CONDITIONS: readonly (readonly [state: string, reason: string | null, condition: string])[] = [
  ['TASK_STAGING', null, 'Staging'],
  ['TASK_STARTING', null, 'Starting'],
  ['TASK_RUNNING', null, 'Running'],
  ['TASK_KILLING', null, 'Killing'],
  ['TASK_UNREACHABLE', null, 'Unreachable'],
  ['TASK_LOST', 'REASON_RECONCILIATION', 'Unreachable'],
  ['TASK_LOST', 'REASON_SLAVE_DISCONNECTED', 'Unreachable'],
  ['TASK_LOST', 'REASON_SLAVE_REMOVED', 'Unreachable'],
  ['TASK_LOST', 'REASON_TASK_UNKNOWN', 'Unknown'],
  ['TASK_LOST', 'REASON_INVALID_OFFERS', 'Gone'],
  ['TASK_FINISHED', null, 'Finished'],
  ['TASK_KILLED', null, 'Killed'],
  ['TASK_FAILED', null, 'Failed'],
  ['TASK_ERROR', null, 'Error'],
  ['TASK_GONE', null, 'Gone'],
  ['TASK_GONE_BY_OPERATOR', null, 'Gone'],
  ['TASK_DROPPED', null, 'Dropped'],
  ['TASK_UNKNOWN', null, 'Unknown'],
]

describe('an instance', () => {
  it.each(CONDITIONS)('after %s (%s) is %s, from every active condition', (type, reason, condition) => {
    for (const from of ACTIVE) {
      expect(step(instanceMachine, from, { type, reason })).toEqual([condition, 'applyChange'])
    }
  })

  it.each(TERMINAL)('that is %s stays so after any update', (condition) => {
    for (const [type, reason] of CONDITIONS) {
      expect(step(instanceMachine, condition, { type, reason })).toEqual([condition])
    }
  })

  it.each(['Scheduled', ...TERMINAL])('that is %s can be provisioned', (condition) => {
    expect(step(instanceMachine, condition, { type: 'provision' })).toEqual(['Provisioned', 'provision', 'applyChange'])
  })

  it.each(ACTIVE)('that is %s is not provisioned', (condition) => {
    expect(step(instanceMachine, condition, { type: 'provision' })).toEqual([condition])
  })

  it('is inactive before it is expunged, when Mesos reports it as unreachable again', () => {
    const described = (isInactive: boolean) =>
      step(instanceMachine, 'Unreachable', { type: 'TASK_UNREACHABLE', isInactive })
    expect(described(true)).toEqual(['UnreachableInactive', 'applyChange'])
    expect(described(false)).toEqual(['Unreachable', 'applyChange'])
  })

  it.each([
    ['TASK_UNREACHABLE', 'REASON_SLAVE_REMOVED', 'UnreachableInactive'],
    ['TASK_LOST', 'REASON_SLAVE_REMOVED', 'UnreachableInactive'],
    ['TASK_LOST', 'REASON_INVALID_OFFERS', 'Gone'],
  ])('with a timeout of 0 s is given up by %s %s as %s', (type, reason, condition) => {
    const event = { type, reason, isInactive: true }
    expect(step(instanceMachine, 'Running', event)).toEqual([condition, 'applyChange'])
  })

  it('with a reservation on an agent that is gone waits for another offer', () => {
    for (const from of ACTIVE)
      expect(step(instanceMachine, from, { type: 'TASK_GONE_BY_OPERATOR', reserved: true })).toEqual([
        'Scheduled',
        'applyChange',
      ])
    expect(step(instanceMachine, 'Running', { type: 'TASK_GONE', reserved: true })).toEqual(['Gone', 'applyChange'])
  })

  it.each(['Scheduled', ...ACTIVE, ...TERMINAL])('is restored from the store as %s, without effects', (condition) => {
    const { state, effects } = compiledStepper(instanceMachine).initial({ condition })
    expect([state.value, effects]).toEqual([condition, []])
  })
})

describe('a launcher', () => {
  const count = (scheduled: number, launchable: number) => ({ type: 'count', scheduled, launchable })

  it('matches offers exactly while an instance may be launched', () => {
    expect(step(launcherMachine, 'idle', count(2, 1))).toEqual(['matching'])
    expect(step(launcherMachine, 'idle', count(2, 0))).toEqual(['backingOff', 'armBackoff'])
    expect(step(launcherMachine, 'matching', count(0, 0))).toEqual(['idle', 'forgetStatistics'])
  })

  it('restarts its timer when the backoff changes', () => {
    expect(step(launcherMachine, 'backingOff', count(1, 0))).toEqual([
      'backingOff',
      'chart.cancel backoff',
      'armBackoff',
    ])
    expect(step(launcherMachine, 'backingOff', { type: 'backoff' })).toEqual(['backingOff', 'refreshLauncher'])
  })
})

describe('a kill', () => {
  it('waits until fewer are in flight, then is sent repeatedly', () => {
    expect(step(killMachine, 'queued', { type: 'issue' })).toEqual(['issued', 'sendKill'])
    expect(step(killMachine, 'issued', { type: 'killRetry' })).toEqual(['issued', 'sendKill'])
    expect(step(killMachine, 'queued', { type: 'killRetry' })).toEqual(['queued'])
  })
})

describe('a deployment', () => {
  it('runs its steps in sequence', () => {
    const done = (last: boolean) => ({ type: 'stepDone', last })
    expect(step(deploymentMachine, 'planned', { type: 'begin', last: false })).toEqual(['deploying', 'startStep'])
    expect(step(deploymentMachine, 'deploying', { type: 'actionDone' })).toEqual(['deploying', 'markAppDone'])
    expect(step(deploymentMachine, 'deploying', done(false))).toEqual(['deploying', 'endStep', 'startStep'])
    expect(step(deploymentMachine, 'deploying', done(true))).toEqual(['succeeded', 'endStep', 'succeed'])
  })

  it('without steps succeeds at once, and fails when it is cancelled', () => {
    expect(step(deploymentMachine, 'planned', { type: 'begin', last: true })).toEqual(['succeeded', 'succeed'])
    expect(step(deploymentMachine, 'deploying', { type: 'cancel' })).toEqual(['failed', 'fail'])
  })

  it('scales down before it scales up', () => {
    expect(step(scaleMachine, 'planned', { type: 'begin' })).toEqual(['killing', 'killSurplus'])
    expect(step(scaleMachine, 'killing', { type: 'noneLeft' })).toEqual(['starting', 'startMissing'])
    expect(step(scaleMachine, 'starting', { type: 'recount' })).toEqual(['starting', 'replaceLostInstances'])
    expect(step(scaleMachine, 'starting', { type: 'allReady' })).toEqual([
      'scaled',
      'chart.cancel recount',
      'endAction',
    ])
  })
})

describe('the leader', () => {
  const leading = (state: string) => `leading.${state}`

  it('registers, and exits when it is disconnected', () => {
    expect(step(marathonMachine, leading('starting'), { type: 'registered' })[0]).toBe(leading('registered'))
    expect(step(marathonMachine, leading('registered'), { type: 'disconnected' })[0]).toBe('abdicating')
    expect(step(marathonMachine, 'abdicating', { type: 'processExit' })).toEqual(['abdicating', 'exitForRestart'])
  })

  it('accepts offers only while registered, requests and updates always', () => {
    expect(step(marathonMachine, leading('starting'), { type: 'resourceOffers' })).toEqual([leading('starting')])
    expect(step(marathonMachine, leading('starting'), { type: 'POST /v2/apps' })).toEqual([
      leading('starting'),
      'postApp',
    ])
    expect(step(marathonMachine, leading('starting'), { type: 'statusUpdate' })[1]).toBe('statusUpdate')
  })

  it('leaves after an error from Mesos', () => {
    expect(step(marathonMachine, leading('registered'), { type: 'error' })).toEqual(['leaving', 'exitSoon'])
    expect(step(marathonMachine, 'leaving', { type: 'POST /v2/apps' })).toEqual(['leaving'])
  })
})
