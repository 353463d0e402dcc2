/** The process of a task: it behaves as its command describes, handles signals, and reports its end to its parent. */
import type { SentBy } from '#model/messages/channels.ts'
import { assign } from 'xstate'
import { nextInt } from '#base/rng.ts'
import type { ProcessExit } from '#model/launchFailures.ts'
import { behaviourInEnvironment, parseCommand, type ProcessBehaviour } from '#model/process.ts'
import type { Api, Definition, Effects } from '../../kernel/definition.ts'
import { isMessage, on, type Received } from '../../kernel/handlers.ts'
import { recordCause } from '../causes.ts'
import { defineComponent, setupMachine } from '../define.ts'

export interface TaskProcessInput {
  readonly taskId: string
  /** Id of the executor that is its parent process. */
  readonly parent: string
  /** For a container of a pod: the scenario's id of its framework. */
  readonly podFramework?: string
  /** Time and code of an exit that the scenario forces, unless the command ends earlier. */
  readonly exit?: ProcessExit
  /** Time until the process exceeds the limit of its own cgroup, ms. */
  readonly memoryKillMs?: number
}

/** State of the process, read by its executor's health checks and by scenario actions. */
export interface TaskProcess extends TaskProcessInput, ProcessBehaviour {
  readonly runMs: number | null
  readonly exitCode: number | null
  readonly signal: string | null
  readonly ignoresSigterm: boolean
  readonly healthy: boolean
  /** Whether readiness checks succeed. */
  readonly ready: boolean
  readonly outOfMemory?: true
}

/** How often Mesos polls for ended child processes, as long as it watches at most 50. Source: reap.cpp. */
export const REAP_INTERVAL_MS = 100

// Events and timers, with the names that traces contain. A timer without an event of its own sends its name.
const RUN_TIME_ELAPSED = 'run'
const SHUTDOWN_FINISHED = 'shutDown'
const REAPED = 'reap'
const HEALTHY_TIMER = 'run healthy'
const READY_TIMER = 'run ready'
const SHUTDOWN_TIMER = 'run shutdown'

/** The actions here change the context. All others are in `EFFECTS` below. */
const task = setupMachine<typeof EFFECTS, TaskProcess, TaskProcessInput>().extend({
  actions: {
    readCommand: assign(({ context: { exit }, event }) => {
      if (!isMessage(event, 'task', 'fork')) return {}
      const behaviour = behaviourInEnvironment(event.body.environment)
      const script = parseCommand(event.body.command)
      const exitsEarly = exit !== undefined && exit.afterMs < (script.runMs ?? Infinity)
      const run = exitsEarly ? { ...script, runMs: exit.afterMs, exitCode: exit.exitCode } : script
      return { ...run, ...behaviour, healthy: behaviour.healthyAfterMs === 0, ready: behaviour.readyAfterMs === 0 }
    }),
    storeExitCode: assign({ exitCode: ({ event }) => event['exitCode'] as number, signal: null }),
    storeSigterm: assign({ exitCode: null, signal: 'Terminated' }),
    storeSigkill: assign({ exitCode: null, signal: 'Killed' }),
    storeOutOfMemory: assign({ exitCode: null, signal: 'Killed', outOfMemory: true }),
    storeHealth: assign(({ event }) => {
      const healthy = event['healthy'] === true
      return { healthy, ready: healthy }
    }),
    becomeHealthy: assign({ healthy: true }),
    becomeReady: assign({ ready: true }),
  },
  guards: {
    ignoresSigterm: ({ context }) => context.ignoresSigterm,
    hasShutdownDelay: ({ context }) => context.shutdownMs > 0,
  },
})

export const taskMachine = task.createMachine({
  id: 'task',
  context: ({ input }) => ({
    ...input,
    runMs: null,
    exitCode: null,
    signal: null,
    ignoresSigterm: false,
    healthy: true,
    ready: true,
    healthyAfterMs: 0,
    readyAfterMs: 0,
    shutdownMs: 0,
  }),
  initial: 'created',
  states: {
    created: { on: { fork: { target: 'running', actions: 'readCommand' } } },
    running: {
      entry: 'startTimers',
      exit: 'cancelTimers',
      on: {
        [RUN_TIME_ELAPSED]: 'ended',
        end: { target: 'ended', actions: 'storeExitCode' }, // A scenario action ends the task.
        SIGTERM: [
          { guard: 'ignoresSigterm' },
          { guard: 'hasShutdownDelay', actions: 'startShutdownTimer' },
          { target: 'ended', actions: 'storeSigterm' },
        ],
        [SHUTDOWN_FINISHED]: { target: 'ended', actions: 'storeSigterm' },
        SIGKILL: { target: 'ended', actions: 'storeSigkill' },
        memoryLimit: { target: 'ended', actions: 'storeOutOfMemory' },
        setHealth: { actions: ['storeHealth', 'cancelHealthTimers', 'noteHealth'] },
        healthy: { actions: ['becomeHealthy', 'noteHealth'] },
        ready: { actions: ['becomeReady', 'noteHealth'] },
        'GET {path}': { actions: 'answerProbe' },
        connect: { actions: 'answerProbe' },
      },
    },
    ended: { entry: 'startReapTimer', on: { [REAPED]: 'reaped' } },
    reaped: { type: 'final', entry: 'reportExitToParent' },
  },
})

type TaskApi = Api<Record<string, never>, SentBy['task']>

/** Called when a scenario action has set the health: cancels the timers that would change it. */
function cancelHealthTimers(api: TaskApi): void {
  for (const name of [HEALTHY_TIMER, READY_TIMER]) api.cancelTimer(name)
}

function noteFinishedContainer(api: TaskApi): void {
  const { taskId, podFramework, exitCode, signal } = api.context as TaskProcess
  if (podFramework !== undefined && signal === null && !exitCode)
    recordCause(api, { note: 'finished', framework: podFramework, task: taskId })
}

/** Answers a scheduler's health or readiness check, which arrives over the network. */
function answerProbe(api: TaskApi, event: Received<'task', 'GET {path}' | 'connect'>): void {
  const { healthy, ready } = api.context as TaskProcess
  const { check, unmapped } = event.body
  if (unmapped) return api.send(event.from ?? '', 'refused', { check }) // Nothing listens on that port of the host.
  const isReadinessCheck = check.includes('/readiness:') // `check` is the id of the scheduler's machine that asks.
  const passes = isReadinessCheck ? ready : healthy
  const [success, failure] = event.type === 'connect' ? (['connected', 'refused'] as const) : (['200', '503'] as const)
  api.send(event.from ?? '', passes ? success : failure, { check })
}

const EFFECTS = {
  /** Starts the timers of the process. Without a duration it runs until it is killed. */
  startTimers: (api) => {
    const { runMs, memoryKillMs, healthyAfterMs, readyAfterMs } = api.context as TaskProcess
    if (runMs !== null) api.startTimer(RUN_TIME_ELAPSED, runMs)
    if (memoryKillMs !== undefined) api.startTimer('memoryGrowth', memoryKillMs, { type: 'memoryLimit' })
    if (healthyAfterMs) api.startTimer(HEALTHY_TIMER, healthyAfterMs, { type: 'healthy' })
    if (readyAfterMs) api.startTimer(READY_TIMER, readyAfterMs, { type: 'ready' })
  },
  cancelTimers: (api) => {
    for (const name of [RUN_TIME_ELAPSED, SHUTDOWN_TIMER, 'memoryGrowth']) api.cancelTimer(name)
    cancelHealthTimers(api)
  },
  /** A second SIGTERM has no effect. */
  startShutdownTimer: (api) => {
    const { shutdownMs } = api.context as TaskProcess
    if (api.timerDueAt(SHUTDOWN_TIMER) === null) api.startTimer(SHUTDOWN_TIMER, shutdownMs, { type: SHUTDOWN_FINISHED })
  },
  cancelHealthTimers,
  noteHealth: (api, { type }) => {
    const { healthy, ready } = api.context as TaskProcess
    recordCause(api, { note: 'health', process: api.id, healthy, ready, isSick: type === 'setHealth' && !healthy })
  },
  /** An ended process is a zombie until its parent detects it. */
  startReapTimer: (api) => {
    noteFinishedContainer(api)
    api.startTimer(REAPED, nextInt(api.rng, 0, REAP_INTERVAL_MS))
  },
  reportExitToParent: (api) => {
    const { taskId, parent, exitCode, signal, outOfMemory } = api.context as TaskProcess
    const cause = outOfMemory ? { outOfMemory } : {}
    api.send(parent, 'exit', { taskId, exitCode: signal === null ? (exitCode ?? 0) : null, signal, ...cause })
  },
  answerProbe: on(['GET {path}', 'connect'], answerProbe),
} satisfies Effects<TaskApi>

export const TASK: Definition = defineComponent<TaskApi>({
  kind: 'task',
  machine: taskMachine,
  data: () => ({}),
  effects: EFFECTS,
})
