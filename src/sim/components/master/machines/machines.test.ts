import { describe, expect, it } from 'vitest'
import type { AnyStateMachine } from 'xstate'
import { compiledStepper } from '../../../charts/compile.ts'
import { oracleStepper } from '../../../charts/reference.fixture.ts'
import { allocatorMachine } from '../../allocator/machine.ts'
import { agentMachine } from './agent.ts'
import { frameworkMachine } from './framework.ts'
import { masterMachine } from './master.ts'
import { observerMachine } from './observer.ts'
import { offerMachine } from './offer.ts'
import { taskMachine } from './task.ts'

type Event = { readonly type: string; readonly [key: string]: unknown }
/** State, event, next state, effects. The next state is null if the event is ignored. */
type Row = readonly [from: string, event: Event | string, to: string | null, effects: string]

function effectsOf(effects: readonly { readonly type: string; readonly timer?: string }[]): string {
  return effects
    .map(({ type, timer }) => (timer === undefined ? type : `${type} ${timer.split('.')[2] ?? ''}`))
    .join(' ')
}

/** Steps the compiled and the reference stepper of a chart and expects the row's result from both. */
function walk(machine: AnyStateMachine, context: object, rows: readonly Row[]): void {
  for (const [from, given, to, effects] of rows) {
    const event = typeof given === 'string' ? { type: given } : given
    for (const stepper of [compiledStepper(machine), oracleStepper(machine)]) {
      const step = stepper.step({ value: from, context }, event)
      const result = { from, event, to: step.taken ? step.state.value : null, effects: effectsOf(step.effects) }
      expect(result).toEqual({ from, event, to, effects })
    }
  }
}

const ARM = 'chart.arm failoverTimeout'
const STOP = 'chart.cancel failoverTimeout'

describe('the machine of a framework', () => {
  const active = 'connected.active'
  const force = { type: 'SUBSCRIBE', takesOver: true, failoverTimeoutMs: 0 }
  const same = { type: 'SUBSCRIBE', sameAddress: true }
  const other = { type: 'SUBSCRIBE' }

  it('follows its table: registration, takeover, loss and removal', () => {
    walk(frameworkMachine, { id: 'F', failoverTimeoutMs: 0 }, [
      ['absent', other, active, 'storeSubscription storeAddress addActive answerRegistered'],
      ['absent', 'recover', 'recovered', 'addRecovered'],
      ['recovered', force, active, 'updateSubscription storeAddress activate answerRegistered updateOnAgents'],
      ['recovered', 'remove', 'completed', 'removeFramework'],
      ['recovered', 'exited', null, ''],
      [active, same, active, 'updateSubscription rescindOffers storeAddress answerReregistered updateOnAgents'],
      [active, other, active, 'refuseNewcomer'],
      [
        active,
        force,
        active,
        'updateSubscription notifyOldScheduler storeAddress discardOffers answerRegistered updateOnAgents',
      ],
      [active, 'exited', 'disconnected', `onDisconnected deactivate rescindOffers ${ARM}`],
      [active, 'DeactivateFrameworkMessage', 'connected.inactive', 'deactivate rescindOffers'],
      [active, 'call', null, ''],
      [active, 'remove', 'completed', 'deactivate discardOffers removeFramework'],
      [
        'connected.inactive',
        same,
        active,
        'updateSubscription rescindOffers storeAddress activate answerReregistered updateOnAgents',
      ],
      [
        'connected.inactive',
        force,
        active,
        'updateSubscription notifyOldScheduler storeAddress discardOffers activate answerRegistered updateOnAgents',
      ],
      ['connected.inactive', other, 'connected.inactive', 'refuseNewcomer'],
      ['connected.inactive', 'exited', 'disconnected', `onDisconnected ${ARM}`],
      ['connected.inactive', 'remove', 'completed', 'removeFramework'],
      ['disconnected', 'call', 'disconnected', 'refuseDisconnected'],
      [
        'disconnected',
        same,
        active,
        `${STOP} updateSubscription rescindOffers storeAddress activate answerReregistered updateOnAgents`,
      ],
      [
        'disconnected',
        force,
        active,
        `${STOP} updateSubscription storeAddress activate answerRegistered updateOnAgents`,
      ],
      ['disconnected', other, 'disconnected', 'refuseNewcomer'],
      ['disconnected', 'xstate.after.failoverTimeout.framework.disconnected', 'completed', `${STOP} removeFramework`],
      ['disconnected', 'remove', 'completed', `${STOP} removeFramework`],
      ['completed', same, null, ''],
    ])
  })
})

describe('the machine of an agent', () => {
  const on = 'registered.connected.active'
  const off = 'registered.disconnected'
  const timer = 'agentReregisterTimeout'

  it('follows its table: registration, loss, return, drain and removal', () => {
    walk(agentMachine, { id: 'S0', reregisterTimeoutMs: 600_000 }, [
      ['unknown', 'RegisterSlaveMessage', 'registering', 'writeAdmit'],
      ['unknown', 'ReregisterSlaveMessage', 'reregistering', 'writeReachable'],
      ['unknown', 'recover', 'recovered', ''],
      ['registering', 'RegisterSlaveMessage', null, ''],
      ['registering', 'written', on, 'admit'],
      ['reregistering', 'ReregisterSlaveMessage', null, ''],
      ['reregistering', 'written', on, 'readmit'],
      ['reregistering', { type: 'written', operatorState: 'draining' }, 'registered.connected.draining', 'readmit'],
      [on, 'RegisterSlaveMessage', on, 'resendRegistered'],
      [on, 'ReregisterSlaveMessage', on, 'reconcile sendDrainAndFrameworks'],
      [on, 'exited', off, `disconnect rescindOffers endUncheckpointedTasks chart.arm ${timer}`],
      [on, 'markUnreachable', 'markingUnreachable', 'writeUnreachable'],
      [on, 'UnregisterSlaveMessage', 'removing', 'writeRemoval'],
      [on, 'markGone', 'markingGone', 'writeGone'],
      [on, 'deactivate', 'registered.connected.deactivated', 'deactivate rescindOffers'],
      [on, 'drain', 'registered.connected.draining', 'deactivate rescindOffers startDraining'],
      ['registered.connected.deactivated', 'reactivate', on, 'activate'],
      ['registered.connected.draining', 'drained', 'registered.connected.drained', 'finishDraining'],
      ['registered.connected.draining', { type: 'drained', markGone: true }, 'markingGone', 'finishDraining writeGone'],
      ['registered.connected.draining', 'reactivate', null, ''],
      ['registered.connected.drained', 'reactivate', on, 'activate'],
      [off, 'ReregisterSlaveMessage', on, `chart.cancel ${timer} reconcile reconnect activate sendDrainAndFrameworks`],
      [
        off,
        { type: 'ReregisterSlaveMessage', operatorState: 'deactivated' },
        'registered.connected.deactivated',
        `chart.cancel ${timer} reconcile reconnect sendDrainAndFrameworks`,
      ],
      [off, 'RegisterSlaveMessage', 'removing', `chart.cancel ${timer} writeRemovalOfReplaced`],
      [off, `xstate.after.${timer}.agent.registered.disconnected`, off, 'removeWhenPermitted'],
      [off, 'notBack', 'markingUnreachable', `chart.cancel ${timer} writeUnreachable`],
      [on, 'notBack', null, ''],
      [off, 'drain', off, 'startDraining'],
      [off, 'drained', off, 'finishDraining'],
      [off, { type: 'drained', markGone: true }, 'markingGone', `chart.cancel ${timer} finishDraining writeGone`],
      [off, 'markUnreachable', 'markingUnreachable', `chart.cancel ${timer} writeUnreachable`],
      ['recovered', 'ReregisterSlaveMessage', on, 'readmit'],
      ['recovered', 'markUnreachable', 'markingUnreachable', 'writeUnreachable'],
      ['recovered', 'markGone', 'markingGone', 'writeGone'],
      ['markingUnreachable', 'ReregisterSlaveMessage', null, ''],
      ['markingUnreachable', 'written', 'unreachable', 'becomeUnreachable'],
      ['unreachable', 'ReregisterSlaveMessage', 'reregistering', 'writeReachable'],
      ['unreachable', 'markGone', 'markingGone', 'writeGone'],
      ['markingGone', 'written', 'gone', 'becomeGone'],
      ['gone', 'ReregisterSlaveMessage', 'gone', 'shutDown'],
      ['removing', 'written', 'removed', 'becomeRemoved'],
      ['removed', 'ReregisterSlaveMessage', 'reregistering', 'writeReachable'],
    ])
  })
})

describe('an offer', () => {
  it('ends once', () => {
    walk(offerMachine, { id: 'O0' }, [
      ['outstanding', 'accept', 'accepted', 'endAccepted'],
      ['outstanding', 'decline', 'declined', 'endDeclined'],
      ['outstanding', 'discard', 'discarded', 'endDiscarded'],
      ['outstanding', 'rescind', 'rescinded', 'endRescinded'],
      ['outstanding', 'offerTimeout', 'rescinded', 'endAtTimeout'],
      ['accepted', 'decline', null, ''],
      ['declined', 'rescind', null, ''],
      ['discarded', 'accept', null, ''],
      ['rescinded', 'accept', null, ''],
    ])
  })
})

describe('the machine of a task', () => {
  it('holds its resources while it is live, and stays terminal', () => {
    walk(taskMachine, { frameworkId: 'F', taskId: 't' }, [
      ['absent', 'TASK_STAGING', 'live.staging', 'holdResources'],
      ['absent', 'TASK_FINISHED', 'terminal.finished', ''],
      ['live.staging', 'TASK_STARTING', 'live.starting', ''],
      ['live.staging', 'TASK_RUNNING', 'live.running', ''],
      ['live.staging', 'TASK_KILLED', 'terminal.killed', 'freeResources'],
      ['live.starting', 'TASK_RUNNING', 'live.running', ''],
      ['live.running', 'TASK_RUNNING', 'live.running', ''],
      ['live.running', 'TASK_KILLING', 'live.killing', ''],
      ['live.running', 'TASK_FAILED', 'terminal.failed', 'freeResources'],
      ['live.killing', 'TASK_FINISHED', 'terminal.finished', 'freeResources'],
      ['live.running', 'unreachable', 'unreachable.unreachable', 'freeResources moveToUnreachable'],
      ['live.running', 'lostWithAgent', 'unreachable.lost', 'freeResources moveToUnreachable'],
      ['unreachable.unreachable', 'TASK_RUNNING', 'live.running', 'holdResources'],
      ['unreachable.lost', 'TASK_RUNNING', 'live.running', 'holdResources'],
      ['unreachable.lost', 'TASK_FINISHED', 'terminal.finished', ''],
      ['unreachable.unreachable', 'TASK_GONE_BY_OPERATOR', 'terminal.goneByOperator', ''],
      ['terminal.finished', 'TASK_RUNNING', null, ''],
      ['terminal.lost', 'TASK_FINISHED', null, ''],
      ['terminal.finished', 'acknowledged', 'completed', 'complete'],
      ['live.running', 'acknowledged', null, ''],
    ])
  })
})

describe('an observer', () => {
  const context = (missed: number, awaitsPong: boolean) => ({ missed, awaitsPong, missLimit: 5 })

  it('counts missed pings and reports the agent at the last one', () => {
    walk(observerMachine, context(0, true), [
      ['connected', 'agentPingTimeout', 'connected', 'sendPing'],
      ['connected', 'PongSlaveMessage', 'connected', 'cancelMarkUnreachable'],
      ['connected', 'disconnect', 'disconnected', ''],
      ['disconnected', 'reconnect', 'connected', ''],
    ])
    walk(observerMachine, context(4, true), [
      ['disconnected', 'agentPingTimeout', 'disconnected', 'sendPing markUnreachable'],
    ])
    walk(observerMachine, context(4, false), [['connected', 'agentPingTimeout', 'connected', 'sendPing']])
    const { state } = compiledStepper(observerMachine).step(
      { value: 'connected', context: context(3, true) },
      { type: 'PongSlaveMessage' },
    )
    expect(state.context).toEqual(context(0, false))
  })
})

describe('the machine of the master', () => {
  it('ignores messages before it has read the registry, and ends if that fails', () => {
    walk(masterMachine, { registryFetchTimeoutMs: 60_000 }, [
      ['recovering', 'RegisterSlaveMessage', null, ''],
      ['recovering', 'SUBSCRIBE', 'recovering', 'replyUnavailable'],
      ['recovering', 'registryRead', 'leading', 'chart.cancel registryFetchTimeout startLeading'],
      ['recovering', 'xstate.after.registryFetchTimeout.master.recovering', 'recovering', 'exitFatally'],
      ['leading', 'SUBSCRIBE', 'leading', 'SUBSCRIBE'],
      ['leading', 'registryStoreTimeout', 'leading', 'exitFatally'],
    ])
  })
})

describe('the allocator', () => {
  it('performs one run for all triggers, and none while paused', () => {
    walk(allocatorMachine, {}, [
      ['idle', 'queued', 'queued', 'dispatchRun'],
      ['queued', 'queued', null, ''],
      ['queued', 'allocate', 'idle', 'run expireDeferredFilters'],
      ['queued', 'pause', 'queuedPaused', 'pause'],
      ['queuedPaused', 'resume', 'queued', 'resume'],
      ['queuedPaused', 'allocate', 'paused', 'run expireDeferredFilters'],
      ['idle', 'pause', 'paused', 'pause'],
      ['paused', 'resume', 'idle', 'resume'],
      ['idle', 'filter', 'idle', 'expireFilter'],
      ['queued', 'filter', 'queued', 'deferFilterExpiry'],
      ['paused', 'addSlave', 'paused', 'addSlave'],
    ])
  })
})
