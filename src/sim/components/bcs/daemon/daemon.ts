/**
 * BCS' process-daemon starts and watches users' processes for the executors on its host. It is always running and has
 * no connection to Mesos. Source: docs/reference/bcs.md#components, #daemon.
 */
import { nextInt } from '#base/rng.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { Effects, SimEvent } from '../../../kernel/definition.ts'
import { on, type Received } from '../../../kernel/handlers.ts'
import { setupMachine, defineComponent } from '../../define.ts'
import { ANSWER_EFFECTS } from './answers.ts'
import { type DaemonApi, type DaemonData, daemonDisk, processMachineId, store } from './data.ts'
import { armCheck, CHECK_INTERVAL_MS, checkAll } from './checks.ts'
import { askMetadata, askPackage, fromRegistry, notePackage, releaseLock, takeLock } from './packages.ts'
import { processMachine } from './processMachine.ts'
import * as running from './running.ts'

export interface DaemonInput {
  readonly agent: string
}

export const daemonMachine = setupMachine<typeof DAEMON_EFFECTS>().createMachine({
  id: 'daemon',
  context: {},
  initial: 'serving',
  states: {
    serving: {
      entry: 'readFiles',
      on: {
        checkInterval: { actions: 'checkAll' },
        'POST /process': { actions: 'createProcess' },
        'GET /process/{id}/status': { actions: 'inspectProcess' },
        'PUT /process/{id}/stop/{timeout}': { actions: 'stopProcess' },
        'DELETE /process/{id}': { actions: 'deleteProcess' },
        'POST /heartbeat': { actions: 'heartBeat' },
        'PUT /process/{id}/reload': { actions: 'reloadProcess' },
        'PUT /process/{id}/restart': { actions: 'restartProcess' },
        200: { actions: 'fromRegistry' },
        exit: { actions: 'commandEnded' },
        exited: { actions: 'processGone' },
      },
    },
  },
})

/** Restores an earlier daemon's stored processes, and arms the periodic check, at an offset if there are none. */
function readFiles(api: DaemonApi): void {
  const { processes, packages } = daemonDisk(api)
  const { data } = api
  data.packages = packages
  const hasNoProcesses = Object.keys(processes).length === 0
  for (const [id, { status, ...stored }] of Object.entries(processes)) {
    data.processes.set(id, { ...stored, stop: null, restarting: null, reloading: null })
    api.spawn('daemon/process', processMachineId(api, id), { id })
    api.sendEvent(processMachineId(api, id), { type: `was ${status}` })
  }
  const phase = data.checkPhaseMs ?? nextInt(api.rng, 1, CHECK_INTERVAL_MS)
  armCheck(api, hasNoProcesses ? phase : undefined)
}

const EVENT_OF = { StartCmd: 'startCmd', ReloadCmd: 'reloaded', SIGKILL: 'killed' } as const

function commandEnded(api: DaemonApi, event: Received<'daemon', 'exit'>): void {
  const exit = event.body
  const machine = processMachineId(api, exit.id)
  if (exit.of === 'process') api.sendEvent(machine, { type: 'processExit', body: exit })
  else if (exit.of === 'StopCmd') api.sendEvent(machine, { type: 'stopCmdExit' })
  else api.sendEvent(machine, { type: EVENT_OF[exit.of], exitCode: exit.exitCode, gone: exit.gone })
}

/** Ends a stop command whose process has ended. */
function processGone(api: DaemonApi, event: SimEvent): void {
  const id = (event.peer ?? '').slice('process:'.length)
  api.sendEvent(processMachineId(api, id), { type: 'stopCmdExit' })
}

const DAEMON_EFFECTS = {
  readFiles,
  checkAll,
  ...ANSWER_EFFECTS,
  fromRegistry: on('200', fromRegistry),
  commandEnded: on('exit', commandEnded),
  processGone,
} satisfies Effects<DaemonApi>

export const DAEMON = defineComponent<DaemonApi>({
  kind: 'process-daemon',
  machine: daemonMachine,
  data: (input, scenario) => daemonData((input as DaemonInput).agent, scenario),
  effects: DAEMON_EFFECTS,
})

export const PROCESS_EFFECTS = {
  takeLock,
  askMetadata,
  askPackage,
  notePackage,
  link: releaseLock,
  execStart: running.execStart,
  noteStarted: running.noteStarted,
  armGrace: running.armGrace,
  noteRunning: running.noteRunning,
  noteFailed: running.noteFailed,
  noteDone: running.noteDone,
  refuseStop: running.refuseStop,
  answerStop: running.answerStop,
  execStop: running.execStop,
  stopCmdEnded: running.stopCmdEnded,
  startPolling: running.startPolling,
  poll: running.poll,
  stopPolling: running.stopPolling,
  kill: running.kill,
  noteSurvived: running.noteSurvived,
  reload: running.reload,
  answerReload: running.answerReload,
  forget: running.forget,
  stopGrace: (api) => api.cancelTimer('startGracePeriod'),
  noteExit: on('processExit', running.noteExit),
  store,
} satisfies Effects<DaemonApi>

export const DAEMON_PROCESS = defineComponent<DaemonApi>({
  kind: 'daemon/process',
  machine: processMachine,
  effects: PROCESS_EFFECTS,
})

/** All schedulers share the daemons, so a daemon behaves like the code of BCS if any scheduler does. */
function daemonData(agent: string, scenario: Scenario): DaemonData {
  const schedulers = scenario.frameworks.filter((spec) => spec.kind === 'bcs')
  return {
    agent,
    asImplemented: schedulers.some(({ asImplemented }) => asImplemented),
    processes: new Map(),
    packages: {},
    locks: new Map(),
    checkPhaseMs: schedulers[0]?.flags.daemonCheckPhaseMs ?? null,
  }
}
