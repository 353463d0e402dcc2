import { describe, expect, it } from 'vitest'
import { rows } from '../agent/table.fixture.ts'
import { driverMachine } from './driver.ts'
import { libraryMachine } from './library.ts'
import { customMachine, defaultMachine } from './multi.ts'
import { singleMachine } from './single.ts'
import { taskMachine } from './task.ts'

const left = { type: 'exited', peer: 'agent-1' }

describe('the v0 driver of an executor', () => {
  const keeping = rows(driverMachine, { agent: 'agent-1', checkpoint: true })
  const ending = rows(driverMachine, { agent: 'agent-1', checkpoint: false })

  it.each([
    ['registering', 'connected: callRegistered', { type: 'ExecutorRegisteredMessage' }],
    ['registering', '-', { type: 'RunTaskMessage' }],
    ['registering', 'shuttingDown: callShutdown', { type: 'ShutdownExecutorMessage' }],
    ['registering', 'shuttingDown: callShutdown', left],
    ['connected', 'connected: callLaunch', { type: 'RunTaskMessage' }],
    ['connected', 'connected: callMessage', { type: 'FrameworkToExecutorMessage' }],
    ['connected', 'connected: forgetUpdate', { type: 'StatusUpdateAcknowledgementMessage' }],
    ['connected', 'connected: sendUpdate', { type: 'sendStatusUpdate' }],
    ['connected', 'disconnected: startRecoveryTimer', left],
    ['connected', '-', { type: 'exited', peer: 'agent-2' }],
    ['disconnected', '-', { type: 'RunTaskMessage' }],
    ['disconnected', 'disconnected: callKill', { type: 'KillTaskMessage' }],
    ['disconnected', 'disconnected: reregister', { type: 'ReconnectExecutorMessage' }],
    ['disconnected', 'connected: cancelRecoveryTimer callReregistered', { type: 'ExecutorReregisteredMessage' }],
    ['disconnected', 'shuttingDown: cancelRecoveryTimer callShutdown', { type: 'recoveryTimeout' }],
    ['shuttingDown', '-', { type: 'KillTaskMessage' }],
    ['shuttingDown', '-', { type: 'StatusUpdateAcknowledgementMessage' }],
    ['shuttingDown', 'shuttingDown: sendUpdate', { type: 'sendStatusUpdate' }],
    ['shuttingDown', 'stopped: endProcess', { type: 'executorShutdownGrace' }],
    ['connected', 'stopped: endProcess', { type: 'stop' }],
  ])('of a checkpointing framework in %s: %s', (state, next, event) => {
    expect(keeping(state, event)).toBe(next)
  })

  it('without checkpoints ends with its agent', () => {
    expect(ending('connected', left)).toBe('shuttingDown: callShutdown')
  })
})

describe('the v1 library of an executor', () => {
  const keeping = rows(libraryMachine, { agent: 'agent-1', checkpoint: true })
  const ending = rows(libraryMachine, { agent: 'agent-1', checkpoint: false })

  it.each([
    ['connecting', 'subscribing: subscribe', { type: 'connected' }],
    ['subscribing', 'subscribing: subscribe', { type: 'subscribeRetry' }],
    ['subscribing', 'subscribed: cancelSubscribeRetry callRegistered armHeartbeat', { type: 'SUBSCRIBED' }],
    ['subscribing', '-', { type: 'LAUNCH' }],
    ['subscribing', 'subscribing: keepUpdate', { type: 'sendStatusUpdate' }],
    ['subscribing', '-', { type: '503' }],
    ['subscribed', 'subscribed: callLaunchGroup', { type: 'LAUNCH_GROUP' }],
    ['subscribed', 'subscribed: callAcknowledged', { type: 'ACKNOWLEDGED' }],
    ['subscribed', 'subscribed: sendUpdate', { type: 'sendStatusUpdate' }],
    ['subscribed', 'subscribed: sendHeartbeat', { type: 'heartbeat' }],
    ['subscribed', 'disconnected: cancelHeartbeat startRecoveryTimer connect', left],
    ['disconnected', 'disconnected: connect', { type: 'connectDelay' }],
    ['disconnected', 'disconnected: startConnectDelay', { type: 'refused' }],
    ['disconnected', 'subscribing: cancelRecoveryTimer cancelConnectDelay subscribe', { type: 'connected' }],
    ['disconnected', 'shuttingDown: cancelRecoveryTimer cancelConnectDelay callShutdown', { type: 'recoveryTimeout' }],
    ['subscribed', 'shuttingDown: cancelHeartbeat callShutdown', { type: 'SHUTDOWN' }],
    ['shuttingDown', 'shuttingDown: callAcknowledged', { type: 'ACKNOWLEDGED' }],
  ])('of a checkpointing framework in %s: %s', (state, next, event) => {
    expect(keeping(state, event)).toBe(next)
  })

  it('without checkpoints ends with its agent', () => {
    expect(ending('subscribed', left)).toBe('shuttingDown: cancelHeartbeat callShutdown')
  })
})

describe('executors', () => {
  const single = rows(singleMachine)
  it.each([
    ['starting', 'idle:', { type: 'registered' }],
    ['idle', 'running: launch', { type: 'launchTask' }],
    ['idle', 'gone: stopDriver', { type: 'shutdown' }],
    ['idle', 'gone: stopDriver', { type: 'killTask' }],
    ['running', 'killing: kill', { type: 'killTask' }],
    ['running', 'killing: killInShutdown', { type: 'shutdown' }],
    ['running', 'killing: killOverdue', { type: 'maxCompletionTime' }],
    ['running', 'killing:', { type: 'unhealthy' }],
    ['running', 'ended: reportEnd waitToExit', { type: 'exit' }],
    ['killing', 'killing: shortenGrace', { type: 'killTask' }],
    ['killing', 'killing: sendSigkill', { type: 'killGrace' }],
    ['killing', 'ended: reportEnd waitToExit', { type: 'exit' }],
    ['ended', 'gone: stopDriver', { type: 'selfExit' }],
    ['ended', '-', { type: 'killTask' }],
  ])('of one task in %s: %s', (state, next, event) => {
    expect(single(state, event)).toBe(next)
  })

  const custom = rows(customMachine)
  const pod = rows(defaultMachine)
  it('of several tasks run until their shutdown; the default executor ends with its last task', () => {
    expect(custom('serving', { type: 'lastEnded' })).toBe('-')
    expect(pod('serving', { type: 'lastEnded' })).toBe('leaving: waitToExit')
    expect(custom('serving', { type: 'shutdown' })).toBe('shuttingDown: killAll')
    expect(custom('shuttingDown', { type: 'lastEnded' })).toBe('-')
    expect(custom('serving', { type: 'launchTaskGroup' })).toBe('-')
    expect(pod('leaving', { type: 'settled' })).toBe('gone: stopDriver')
  })
})

describe("a task's process", () => {
  const facts = { taskId: 't', parent: 'p', runMs: null, exitCode: null, signal: null, healthy: true }
  const meek = rows(taskMachine, { ...facts, ignoresSigterm: false })
  const stubborn = rows(taskMachine, { ...facts, ignoresSigterm: true })

  it('ends by itself, by a signal, or only by SIGKILL', () => {
    expect(meek('created', { type: 'fork', body: { command: 'sleep 1' } })).toBe('running: startTimers')
    expect(meek('running', { type: 'run' })).toBe('ended: cancelTimers startReapTimer')
    expect(meek('running', { type: 'SIGTERM' })).toBe('ended: cancelTimers startReapTimer')
    expect(stubborn('running', { type: 'SIGTERM' })).toBe('-')
    expect(stubborn('running', { type: 'SIGKILL' })).toBe('ended: cancelTimers startReapTimer')
    expect(meek('ended', { type: 'reap' })).toBe('reaped: reportExitToParent')
  })
})
