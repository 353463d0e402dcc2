import { describe, expect, it } from 'vitest'
import { executorMachine } from './executorMachine.ts'
import { agentMachine } from './machine.ts'
import { rows } from './table.fixture.ts'
import { streamMachine, updatesMachine } from './updatesMachines.ts'

const master = { from: 'master' }
const ids = (slaveId: string) => ({ ...master, body: { slaveId } })
const ping = (connected: boolean) => ({ type: 'PingSlaveMessage', from: 'observer:agent-1', body: { connected } })

describe('the agent’s lifecycle', () => {
  const fresh = rows(agentMachine, { slaveId: null })
  const known = rows(agentMachine, { slaveId: 'S0' })

  it.each([
    ['recovering.containers', 'disconnected.noMaster: stopRecovering pauseUpdates findLeader', { type: 'recovered' }],
    ['recovering.containers', 'recovering.executors: reconnectExecutors', { type: 'containersRecovered' }],
    ['recovering.containers', 'recovering.containers: refuseExecutor', { type: 'RegisterExecutorMessage' }],
    ['recovering.containers', 'recovering.containers: replyUnavailable', { type: 'SUBSCRIBE' }],
    ['recovering.executors', 'recovering.executors: reregisterExecutor', { type: 'ReregisterExecutorMessage' }],
    ['recovering.executors', 'recovering.executors: subscribeExecutor', { type: 'SUBSCRIBE' }],
    ['recovering.executors', '-', { type: 'RunTaskMessage', ...master }],
    ['recovering.executors', '-', { type: 'KillTaskMessage', ...master }],
    [
      'recovering.executors',
      'disconnected.noMaster: stopRecovering killUnregisteredExecutors pauseUpdates findLeader',
      { type: 'executorReregistrationTimeout' },
    ],
    [
      'disconnected.noMaster',
      'disconnected.registering: linkMaster waitToRegister',
      { type: 'detected', leader: 'master' },
    ],
    ['disconnected.noMaster', '-', { type: 'RunTaskMessage', ...master }],
    ['disconnected.registering', 'disconnected.registering: register', { type: 'registrationBackoff' }],
    ['disconnected.registering', 'disconnected.registering: runTask', { type: 'RunTaskMessage', ...master }],
    ['disconnected.registering', '-', { type: 'RunTaskMessage', from: 'driver:batch' }],
    ['disconnected.registering', '-', { type: 'ShutdownFrameworkMessage', ...master }],
    ['disconnected.registering', '-', { type: 'StatusUpdateAcknowledgementMessage', ...master }],
    [
      'disconnected.registering',
      'running: stopRegistering checkpointId resumeUpdates sendTotals restartPingWatchdog',
      { type: 'SlaveRegisteredMessage', ...ids('S0') },
    ],
    ['disconnected.registering', '-', { type: 'SlaveRegisteredMessage', from: 'other', body: { slaveId: 'S0' } }],
    ['running', 'running: sendPong restartPingWatchdog', ping(true)],
    ['running', 'disconnected.noMaster: cancelPingWatchdog sendPong pauseUpdates findLeader', ping(false)],
    ['disconnected.registering', 'disconnected.registering: sendPong', ping(false)],
    ['recovering.executors', 'recovering.executors: sendPong', ping(false)],
    ['running', 'disconnected.noMaster: cancelPingWatchdog pauseUpdates findLeader', { type: 'pingWatchdog' }],
    [
      'running',
      'disconnected.noMaster: cancelPingWatchdog pauseUpdates findLeader',
      { type: 'detected', leader: 'master' },
    ],
    ['running', 'running: masterExited', { type: 'exited', peer: 'master' }],
    ['running', 'running: executorExited', { type: 'exited', peer: 'execdriver:t@agent-1' }],
    ['running', 'terminating: cancelPingWatchdog shutdown', { type: 'SIGUSR1' }],
    ['running', 'terminating: cancelPingWatchdog shutdown', { type: 'ShutdownMessage', ...master }],
    ['running', '-', { type: 'ShutdownMessage', from: 'observer:agent-1' }],
    ['terminating', 'ended: endAgent', { type: 'lastFrameworkRemoved' }],
    ['terminating', '-', { type: 'RunTaskMessage', ...master }],
    ['terminating', 'terminating: refuseExecutor', { type: 'RegisterExecutorMessage' }],
  ])('of a new agent in %s: %s', (state, next, event) => {
    expect(fresh(state, event)).toBe(next)
  })

  it.each([
    [
      'disconnected.registering',
      'running: stopRegistering resumeUpdates sendTotals reconcileTasks restartPingWatchdog',
      { type: 'SlaveReregisteredMessage', ...ids('S0') },
    ],
    ['disconnected.registering', '-', { type: 'SlaveReregisteredMessage', ...ids('S1') }],
    ['running', 'running: sendTotals', { type: 'SlaveRegisteredMessage', ...ids('S0') }],
    ['running', 'running: sendTotals reconcileTasks', { type: 'SlaveReregisteredMessage', ...ids('S0') }],
    ['running', 'crashed: cancelPingWatchdog crash', { type: 'SlaveRegisteredMessage', ...ids('S1') }],
    ['running', 'terminating: cancelPingWatchdog unregister shutdown', { type: 'SIGUSR1' }],
    ['running', 'running: onSchedulerAck', { type: 'StatusUpdateAcknowledgementMessage', ...master }],
    ['disconnected.registering', 'disconnected.registering: executorUpdate', { type: 'StatusUpdateMessage' }],
    ['running', 'running: forwardUpdateToMaster', { type: 'forward' }],
    ['terminating', '-', { type: 'forward' }],
  ])('of a registered agent in %s: %s', (state, next, event) => {
    expect(known(state, event)).toBe(next)
  })
})

describe('the machine of an executor on its agent', () => {
  const facts = { frameworkId: 'F', executorId: 'e', recovered: false, docker: false, pullMs: null, fetchMs: null }
  const mesos = rows(executorMachine, { ...facts, launchMs: 20, failing: [] })

  it.each([
    [
      'registering.starting',
      'registering.waiting: startContainer',
      { type: 'xstate.after.containerLaunch.agentExecutor.registering.starting' },
    ],
    [
      'registering.waiting',
      'running: cancelRegistrationTimer confirmRegistration',
      { type: 'registers', hasWork: true },
    ],
    [
      'registering.waiting',
      'running: cancelRegistrationTimer confirmSubscription',
      { type: 'registers', hasWork: true, v1: true },
    ],
    [
      'registering.waiting',
      'terminating.asked: cancelRegistrationTimer askToShutDown',
      { type: 'registers', hasWork: false },
    ],
    [
      'registering.waiting',
      'terminating.destroyed: cancelRegistrationTimer noteRegistrationTimeout destroyContainer',
      { type: 'executorRegistrationTimeout' },
    ],
    [
      'registering.pulling',
      'terminated: cancelRegistrationTimer noteCrashDuringLaunch reportTermination',
      { type: 'launchFailed' },
    ],
    ['registering.returning', 'running: cancelRegistrationTimer confirmReregistration', { type: 'reregisters' }],
    [
      'registering.returning',
      'terminating.destroyed: cancelRegistrationTimer noteReregistrationTimeout destroyContainer',
      { type: 'notReturned' },
    ],
    ['registering.waiting', '-', { type: 'notReturned' }],
    ['running', '-', { type: 'registers', hasWork: true }],
    ['running', 'terminating.destroyed: cancelRunningTimers noteMemoryLimit destroyContainer', { type: 'memoryLimit' }],
    ['running', 'running: confirmSubscription', { type: 'registers', v1: true }],
    ['running', 'terminating.asked: cancelRunningTimers askToShutDown', { type: 'shutdown' }],
    [
      'terminating.asked',
      'terminating.destroyed: cancelGraceTimer destroyContainer',
      { type: 'executorShutdownGrace' },
    ],
    ['terminating.asked', '-', { type: 'shutdown' }],
    ['terminating.asked', 'terminated: cancelGraceTimer reportTermination', { type: 'containerEnded' }],
    ['terminating.destroyed', 'terminated: reportTermination', { type: 'containerEnded' }],
    ['running', 'terminated: cancelRunningTimers reportTermination', { type: 'containerEnded' }],
    ['terminated', 'removed: forgetMachine', { type: 'removed' }],
    ['running', 'running: startReapTimer', { type: 'exited' }],
  ])('in %s: %s', (state, next, event) => {
    expect(mesos(state, event)).toBe(next)
  })

  it.each([
    ['mesos, image and uris', { docker: false, pullMs: 1, fetchMs: 1 }, ['pulling', 'fetching', 'starting']],
    ['docker, image and uris', { docker: true, pullMs: 1, fetchMs: 1 }, ['fetching', 'pulling', 'starting']],
    ['docker, image there', { docker: true, pullMs: null, fetchMs: null }, ['starting']],
    ['mesos, uris only', { docker: false, pullMs: null, fetchMs: 1 }, ['fetching', 'starting']],
  ])('prepares a container: %s', (_what, more, states) => {
    const context = { ...facts, launchMs: 20, failing: [], ...more }
    const step = rows(executorMachine, context)
    const timers = { pulling: 'imagePull', fetching: 'fetch', starting: 'containerLaunch' }
    const walked: string[] = []
    let state = step('known', { type: 'nothing' }).split(':')[0] ?? ''
    while (state !== 'registering.waiting' && walked.length < 5) {
      const phase = state.slice('registering.'.length) as keyof typeof timers
      walked.push(phase)
      const fired = { type: `xstate.after.${timers[phase]}.agentExecutor.registering.${phase}` }
      state = step(state, fired).split(':')[0] ?? ''
    }
    expect(walked).toEqual(states)
  })
})

describe('a status-update stream', () => {
  const stream = rows(streamMachine, { key: 'F t', hasPending: false })
  const ack = (facts: object) => ({ type: 'acknowledgement', matches: true, terminal: false, more: false, ...facts })

  it.each([
    ['idle', 'pending.sent: appendUpdate sendOldest', { type: 'update' }],
    ['idle', 'pending.held: appendUpdate', { type: 'update', paused: true }],
    ['pending.sent', 'pending.sent: appendUpdate', { type: 'update' }],
    ['pending.held', 'pending.held: appendUpdate', { type: 'update', paused: true }],
    ['pending.sent', 'pending.sent: resendOldest', { type: 'statusUpdateRetry' }],
    ['pending.sent', 'pending.sent: stopRetry removeOldest sendOldest', ack({ more: true })],
    ['pending.sent', 'idle: stopRetry removeOldest', ack({})],
    ['pending.sent', 'closed: stopRetry removeOldest close', ack({ terminal: true })],
    ['pending.sent', 'closed: stopRetry removeOldest close', ack({ terminal: true, more: true })],
    ['idle', '-', ack({})],
    ['pending.sent', 'pending.held: stopRetry', { type: 'pause' }],
    ['pending.held', 'pending.sent: sendOldest', { type: 'resume' }],
    ['pending.sent', 'pending.sent: stopRetry sendOldest', { type: 'resume' }],
    ['idle', '-', { type: 'resume' }],
    ['pending.held', 'closed: close', { type: 'cleanup' }],
  ])('in %s: %s', (state, next, event) => {
    expect(stream(state, event)).toBe(next)
  })

  it.each(['idle', 'pending.sent', 'pending.held'])(
    'in %s ignores known updates and acknowledgements of other updates',
    (state) => {
      expect(stream(state, { type: 'update', known: true })).not.toMatch(/append/)
      expect(stream(state, ack({ matches: false }))).not.toMatch(/pop/)
    },
  )

  it('that was read from disk waits for the registration', () => {
    expect(rows(streamMachine, { key: 'F t', hasPending: true })('opening', { type: 'nothing' })).toBe('pending.held:')
    expect(stream('opening', { type: 'nothing' })).toBe('idle:')
  })

  it('is paused and resumed by its manager', () => {
    const manager = rows(updatesMachine)
    expect(manager('paused', { type: 'resume' })).toBe('forwarding: resumeStreams')
    expect(manager('forwarding', { type: 'pause' })).toBe('paused: pauseStreams')
    expect(manager('paused', { type: 'update' })).toBe('paused: store')
  })
})
