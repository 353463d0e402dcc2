/**
 * A user's process, with the scripts that start and stop it. It is not a child of a Mesos process, so it continues when
 * executor, agent or daemon end. The events `StartCmd`, `StopCmd` and `ReloadCmd` come from BCS' daemon; `startCmd`
 * etc. are the timers that end those scripts. `run` ends the process's run time; `end` is a user's action. Source:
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
  /** Whether the daemon is notified of the exit code, as in the design. */
  readonly tellsExit: boolean
}

interface OsContext extends OsProcessInput {
  readonly healthy: boolean
  /** Exit code, once the process has exited. */
  readonly ended: number | null
}

const os = setupMachine<typeof EFFECTS, OsContext, OsProcessInput>().extend({
  actions: {
    noteHealth: assign({ healthy: ({ event }) => event['healthy'] === true }),
    endByItself: assign({ ended: ({ context }) => context.behaviour.exitCode }),
    endWith: assign({ ended: ({ event }) => event['exitCode'] as number }),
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
  context: ({ input }) => ({ ...input, healthy: true, ended: null }),
  initial: 'created',
  states: {
    created: {
      on: { StartCmd: [{ guard: 'staysForeground', target: 'foreground' }, { target: 'launching' }] },
    },
    launching: {
      entry: 'runStartCmd',
      on: {
        startCmd: [
          { guard: 'startFails', target: 'gone', actions: 'startCmdFailed' },
          { target: 'running', actions: 'startCmdDone' },
        ],
        SIGKILL: { target: 'gone', actions: 'killed' },
      },
    },
    // The start command is the process itself and does not return.
    foreground: {
      entry: 'startClock',
      exit: 'stopClock',
      on: {
        run: { target: 'gone', actions: 'foregroundDone' },
        end: { target: 'gone', actions: 'foregroundDone' },
      },
    },
    running: {
      entry: 'startClock',
      exit: 'stopClock',
      on: {
        run: { target: 'exited', actions: 'endByItself' },
        end: { target: 'exited', actions: 'endWith' },
        StopCmd: { actions: 'runStopCmd' },
        stopCmd: [{ guard: 'obeysStop', target: 'gone', actions: 'stopCmdEnded' }, { actions: 'stopCmdDone' }],
        healthCheck: { actions: 'answerCheck' },
        setHealth: { actions: 'noteHealth' },
        ReloadCmd: { actions: 'runReloadCmd' },
        reloadCmd: { actions: 'reloadCmdDone' },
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
function reportExitToDaemon(api: OsApi, of: Exit['of'], exitCode: number | null, gone: boolean): void {
  const { id, agent } = contextOf(api)
  api.send(daemonId(agent), 'exit', { id, of, exitCode, gone })
}

function startClock(api: OsApi): void {
  const { runMs } = contextOf(api).behaviour
  if (runMs !== null) api.startTimer('run', runMs, { type: 'run' })
}

const EFFECTS = {
  runStartCmd: (api) => api.startTimer('startCmd', contextOf(api).behaviour.startMs, { type: 'startCmd' }),
  startCmdDone: (api) => reportExitToDaemon(api, 'StartCmd', 0, false),
  startCmdFailed: (api) => reportExitToDaemon(api, 'StartCmd', contextOf(api).behaviour.startExitCode, true),
  foregroundDone: (api) => reportExitToDaemon(api, 'StartCmd', contextOf(api).behaviour.exitCode, true),
  startClock,
  stopClock: (api) => api.cancelTimer('run'),
  runStopCmd: (api) => api.startTimer('stopCmd', contextOf(api).behaviour.stopMs, { type: 'stopCmd' }),
  stopCmdDone: (api) => reportExitToDaemon(api, 'StopCmd', 0, false),
  stopCmdEnded: (api) => reportExitToDaemon(api, 'StopCmd', 0, true),
  runReloadCmd: (api) => api.startTimer('reloadCmd', contextOf(api).behaviour.stopMs, { type: 'reloadCmd' }),
  reloadCmdDone: (api) => reportExitToDaemon(api, 'ReloadCmd', 0, false),
  survived: (api) => reportExitToDaemon(api, 'SIGKILL', null, false),
  killed: (api) => reportExitToDaemon(api, 'SIGKILL', null, true),
  tellExit: (api) => reportExitToDaemon(api, 'process', contextOf(api).ended, true),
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
