/**
 * A user's process under Tencent BCS, with the scripts that start, stop and reload it. It is not a child of a Mesos
 * process, so it continues when executor, agent or daemon end. BCS' daemon runs a script with the message `StartCmd`,
 * `StopCmd` or `ReloadCmd`. The scenario's `behaviour` says how long the script takes and what it achieves. Source:
 * docs/reference/bcs.md#components, #starting-a-process.
 */
import type { Exit } from '#model/messages/bcsBodies.ts'
import type { SentBy } from '#model/messages/channels.ts'
import type { Behaviour } from '#model/bcs/process.ts'
import { assign } from 'xstate'
import type { Api, Effects, ProcessPlan } from '../../kernel/definition.ts'
import { recordCause } from '../causes.ts'
import { setupMachine, defineComponent } from '../define.ts'
import { daemonId, processId } from './info.ts'

export interface OsProcessInput {
  readonly id: string
  readonly agent: string
  readonly behaviour: Behaviour
  /** Whether the daemon is notified of the exit code, as in BCS' design but not in its code. */
  readonly reportsExitCode: boolean
}

interface OsContext extends OsProcessInput {
  readonly healthy: boolean
  /** Exit code, once the process has exited. */
  readonly exitCode: number | null
}

// Timers and events, by their names in traces. The message `StartCmd` starts a script; the timer `startCmd` ends it.
const START_SCRIPT_ENDED = 'startCmd'
const STOP_SCRIPT_ENDED = 'stopCmd'
const RELOAD_SCRIPT_ENDED = 'reloadCmd'
const RUN_TIME_ELAPSED = 'run'
const ENDED_BY_USER = 'end'

const os = setupMachine<typeof EFFECTS, OsContext, OsProcessInput>().extend({
  actions: {
    storeHealth: assign({ healthy: ({ event }) => event['healthy'] === true }),
    storeOwnExitCode: assign({ exitCode: ({ context }) => context.behaviour.exitCode }),
    storeForcedExitCode: assign({ exitCode: ({ event }) => event['exitCode'] as number }),
  },
  guards: {
    staysForeground: ({ context }) => context.behaviour.foreground,
    startFails: ({ context }) => context.behaviour.startExitCode !== 0,
    obeysStop: ({ context }) => context.behaviour.obeysStop,
    unkillable: ({ context }) => context.behaviour.unkillable,
    reportsExitCode: ({ context }) => context.reportsExitCode,
  },
})

export const osProcessMachine = os.createMachine({
  id: 'process',
  context: ({ input }) => ({ ...input, healthy: true, exitCode: null }),
  initial: 'created',
  states: {
    created: {
      on: { StartCmd: [{ guard: 'staysForeground', target: 'foreground' }, { target: 'launching' }] },
    },
    launching: {
      entry: 'runStartScript',
      on: {
        [START_SCRIPT_ENDED]: [
          { guard: 'startFails', target: 'gone', actions: 'reportStartFailed' },
          { target: 'running', actions: 'reportStarted' },
        ],
        SIGKILL: { target: 'gone', actions: 'reportKilled' },
      },
    },
    // The start script is the process itself and does not return. The daemon waits for it, and never stops it.
    foreground: {
      entry: 'startRunTimer',
      exit: 'cancelRunTimer',
      on: {
        [RUN_TIME_ELAPSED]: { target: 'gone', actions: ['storeOwnExitCode', 'reportForegroundExit'] },
        [ENDED_BY_USER]: { target: 'gone', actions: ['storeForcedExitCode', 'reportForegroundExit'] },
      },
    },
    running: {
      entry: 'startRunTimer',
      exit: 'cancelRunTimer',
      on: {
        [RUN_TIME_ELAPSED]: { target: 'exited', actions: 'storeOwnExitCode' },
        [ENDED_BY_USER]: { target: 'exited', actions: 'storeForcedExitCode' },
        StopCmd: { actions: 'runStopScript' },
        [STOP_SCRIPT_ENDED]: [
          { guard: 'obeysStop', target: 'gone', actions: 'reportStopped' },
          { actions: 'reportStopIgnored' },
        ],
        healthCheck: { actions: 'answerHealthCheck' },
        setHealth: { actions: ['storeHealth', 'noteHealth'] },
        ReloadCmd: { actions: 'runReloadScript' },
        [RELOAD_SCRIPT_ENDED]: { actions: 'reportReloaded' },
        SIGKILL: [
          { guard: 'unkillable', actions: 'reportKillSurvived' },
          { target: 'gone', actions: 'reportKilled' },
        ],
      },
    },
    exited: { always: [{ guard: 'reportsExitCode', target: 'gone', actions: 'reportOwnExit' }, { target: 'gone' }] },
    gone: { type: 'final', entry: 'endProcess' },
  },
})

type OsApi = Api<object, SentBy['process']>

const contextOf = (api: OsApi): OsContext => api.contextOf(api.id) as OsContext

/** `of` names the script, signal or process that has finished; `gone` says whether the user's process has ended. */
function reportExitToDaemon(api: OsApi, of: Exit['of'], { exitCode, gone }: Pick<Exit, 'exitCode' | 'gone'>): void {
  const { id, agent } = contextOf(api)
  api.send(daemonId(agent), 'exit', { id, of, exitCode, gone })
}

const EFFECTS = {
  runStartScript: (api) => api.startTimer(START_SCRIPT_ENDED, contextOf(api).behaviour.startMs),
  reportStarted: (api) => reportExitToDaemon(api, 'StartCmd', { exitCode: 0, gone: false }),
  reportStartFailed: (api) =>
    reportExitToDaemon(api, 'StartCmd', { exitCode: contextOf(api).behaviour.startExitCode, gone: true }),
  reportForegroundExit: (api) => reportExitToDaemon(api, 'StartCmd', { exitCode: contextOf(api).exitCode, gone: true }),
  startRunTimer: (api) => {
    const { runMs } = contextOf(api).behaviour
    if (runMs !== null) api.startTimer(RUN_TIME_ELAPSED, runMs)
  },
  cancelRunTimer: (api) => api.cancelTimer(RUN_TIME_ELAPSED),
  runStopScript: (api) => api.startTimer(STOP_SCRIPT_ENDED, contextOf(api).behaviour.stopMs),
  reportStopIgnored: (api) => reportExitToDaemon(api, 'StopCmd', { exitCode: 0, gone: false }),
  reportStopped: (api) => reportExitToDaemon(api, 'StopCmd', { exitCode: 0, gone: true }),
  // Simplified: the reload script takes as long as the stop script.
  runReloadScript: (api) => api.startTimer(RELOAD_SCRIPT_ENDED, contextOf(api).behaviour.stopMs),
  reportReloaded: (api) => reportExitToDaemon(api, 'ReloadCmd', { exitCode: 0, gone: false }),
  reportKillSurvived: (api) => reportExitToDaemon(api, 'SIGKILL', { exitCode: null, gone: false }),
  reportKilled: (api) => reportExitToDaemon(api, 'SIGKILL', { exitCode: null, gone: true }),
  reportOwnExit: (api) => reportExitToDaemon(api, 'process', { exitCode: contextOf(api).exitCode, gone: true }),
  answerHealthCheck: (api, event) => {
    const { id, healthy } = contextOf(api)
    api.send(event.from ?? '', 'checked', { id, healthy })
  },
  noteHealth: (api) => {
    const { healthy } = contextOf(api)
    recordCause(api, { note: 'health', process: api.id, healthy, ready: healthy, isSick: !healthy })
  },
  endProcess: (api) => api.endProcess(api.id),
} satisfies Effects<OsApi>

export const OS_PROCESS = defineComponent<OsApi>({
  kind: 'process',
  machine: osProcessMachine,
  data: () => ({}),
  effects: EFFECTS,
})

export function osProcess(input: OsProcessInput): ProcessPlan {
  const id = processId(input.id)
  return { process: id, host: input.agent, members: [{ kind: 'process', id, input }] }
}
