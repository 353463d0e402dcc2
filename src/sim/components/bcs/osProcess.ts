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
import { setupMachine, defineComponent } from '../define.ts'
import { daemonId, processId } from './info.ts'

export interface OsProcessInput {
  readonly id: string
  readonly agent: string
  readonly behaviour: Behaviour
  /** Whether the daemon is notified of the exit code, as in BCS' design but not in its code. */
  readonly tellsExit: boolean
}

interface OsContext extends OsProcessInput {
  readonly healthy: boolean
  /** Exit code, once the process has exited. */
  readonly exitCode: number | null
}

// Timers and events. Their values are the names that traces contain.
const START_SCRIPT_ENDED = 'startCmd'
const STOP_SCRIPT_ENDED = 'stopCmd'
const RELOAD_SCRIPT_ENDED = 'reloadCmd'
const RUN_TIME_ELAPSED = 'run'
const ENDED_BY_USER = 'end'

const os = setupMachine<typeof EFFECTS, OsContext, OsProcessInput>().extend({
  actions: {
    noteHealth: assign({ healthy: ({ event }) => event['healthy'] === true }),
    endByItself: assign({ exitCode: ({ context }) => context.behaviour.exitCode }),
    endWith: assign({ exitCode: ({ event }) => event['exitCode'] as number }),
  },
  guards: {
    staysForeground: ({ context }) => context.behaviour.foreground,
    startFails: ({ context }) => context.behaviour.startExitCode !== 0,
    obeysStop: ({ context }) => context.behaviour.obeysStop,
    unkillable: ({ context }) => context.behaviour.unkillable,
    tellsExit: ({ context }) => context.tellsExit,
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
      entry: 'runStartCmd',
      on: {
        [START_SCRIPT_ENDED]: [
          { guard: 'startFails', target: 'gone', actions: 'startCmdFailed' },
          { target: 'running', actions: 'startCmdDone' },
        ],
        SIGKILL: { target: 'gone', actions: 'killed' },
      },
    },
    // The start command is the process itself and does not return. The daemon waits for it, and never stops it.
    foreground: {
      entry: 'startClock',
      exit: 'stopClock',
      on: {
        [RUN_TIME_ELAPSED]: { target: 'gone', actions: ['endByItself', 'foregroundDone'] },
        [ENDED_BY_USER]: { target: 'gone', actions: ['endWith', 'foregroundDone'] },
      },
    },
    running: {
      entry: 'startClock',
      exit: 'stopClock',
      on: {
        [RUN_TIME_ELAPSED]: { target: 'exited', actions: 'endByItself' },
        [ENDED_BY_USER]: { target: 'exited', actions: 'endWith' },
        StopCmd: { actions: 'runStopCmd' },
        [STOP_SCRIPT_ENDED]: [
          { guard: 'obeysStop', target: 'gone', actions: 'stopCmdEnded' }, // The script has ended the process.
          { actions: 'stopCmdDone' }, // The script has returned, but the process runs on.
        ],
        healthCheck: { actions: 'answerCheck' },
        setHealth: { actions: 'noteHealth' },
        ReloadCmd: { actions: 'runReloadCmd' },
        [RELOAD_SCRIPT_ENDED]: { actions: 'reloadCmdDone' },
        SIGKILL: [
          { guard: 'unkillable', actions: 'survived' },
          { target: 'gone', actions: 'killed' },
        ],
      },
    },
    exited: { always: [{ guard: 'tellsExit', target: 'gone', actions: 'tellExit' }, { target: 'gone' }] },
    gone: { type: 'final', entry: 'vanish' },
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
  runStartCmd: (api) => api.startTimer(START_SCRIPT_ENDED, contextOf(api).behaviour.startMs),
  startCmdDone: (api) => reportExitToDaemon(api, 'StartCmd', { exitCode: 0, gone: false }),
  startCmdFailed: (api) =>
    reportExitToDaemon(api, 'StartCmd', { exitCode: contextOf(api).behaviour.startExitCode, gone: true }),
  foregroundDone: (api) => reportExitToDaemon(api, 'StartCmd', { exitCode: contextOf(api).exitCode, gone: true }),
  startClock: (api) => {
    const { runMs } = contextOf(api).behaviour
    if (runMs !== null) api.startTimer(RUN_TIME_ELAPSED, runMs)
  },
  stopClock: (api) => api.cancelTimer(RUN_TIME_ELAPSED),
  runStopCmd: (api) => api.startTimer(STOP_SCRIPT_ENDED, contextOf(api).behaviour.stopMs),
  stopCmdDone: (api) => reportExitToDaemon(api, 'StopCmd', { exitCode: 0, gone: false }),
  stopCmdEnded: (api) => reportExitToDaemon(api, 'StopCmd', { exitCode: 0, gone: true }),
  // Simplified: the reload script takes as long as the stop script.
  runReloadCmd: (api) => api.startTimer(RELOAD_SCRIPT_ENDED, contextOf(api).behaviour.stopMs),
  reloadCmdDone: (api) => reportExitToDaemon(api, 'ReloadCmd', { exitCode: 0, gone: false }),
  survived: (api) => reportExitToDaemon(api, 'SIGKILL', { exitCode: null, gone: false }),
  killed: (api) => reportExitToDaemon(api, 'SIGKILL', { exitCode: null, gone: true }),
  tellExit: (api) => reportExitToDaemon(api, 'process', { exitCode: contextOf(api).exitCode, gone: true }),
  answerCheck: (api, event) => {
    const { id, healthy } = contextOf(api)
    api.send(event.from ?? '', 'checked', { id, healthy })
  },
  vanish: (api) => api.endProcess(api.id),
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
