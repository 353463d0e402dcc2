/** The command executor: runs one task as its child process. Source: launcher/executor.cpp. */
import type { Effects } from '../../kernel/definition.ts'
import { on, type Received } from '../../kernel/handlers.ts'
import { setupMachine } from '../define.ts'
import { type ExecutorApi, withTask, defineExecutor } from './data.ts'
import { checkHealth } from './healthReport.ts'
import { countAcknowledged, onExit, stopDriver, waitToExit } from './exit.ts'
import { kill, sendSigkill, killOverdue, onKill, shortenGrace } from './kill.ts'
import { launch } from './supervise.ts'

/**
 * Part of the shutdown grace period that is reserved for SIGKILL, reaping and the last update. Source:
 * launcher/executor.cpp, shutdown.
 */
const SHUTDOWN_MARGIN_MS = 2000

export const singleMachine = setupMachine<typeof EFFECTS>().createMachine({
  id: 'singleTask',
  initial: 'starting',
  on: { acknowledged: { actions: 'countAcknowledged' } },
  states: {
    // The driver passes a kill on even before it is registered. Source: exec/exec.cpp, killTask.
    starting: { on: { registered: 'idle', killTask: 'gone', shutdown: 'gone' } },
    // A kill that arrives before its task ends the executor. Source: launcher/executor.cpp, kill.
    idle: { on: { launchTask: { target: 'running', actions: 'launch' }, killTask: 'gone', shutdown: 'gone' } },
    running: {
      on: {
        killTask: { target: 'killing', actions: 'kill' },
        shutdown: { target: 'killing', actions: 'killInShutdown' },
        maxCompletionTime: { target: 'killing', actions: 'killOverdue' },
        healthCheck: { actions: 'checkHealth' },
        unhealthy: 'killing', // `checkHealth` has begun the kill.
        exit: { target: 'ended', actions: 'reportEnd' },
      },
    },
    killing: {
      on: {
        killTask: { actions: 'shortenGrace' },
        shutdown: { actions: 'shortenGraceInShutdown' },
        killGrace: { actions: 'sendSigkill' },
        exit: { target: 'ended', actions: 'reportEnd' },
      },
    },
    // `settled`: all status updates are acknowledged. `selfExit`: the wait has timed out.
    ended: { entry: 'waitToExit', on: { selfExit: 'gone', settled: 'gone' } },
    gone: { type: 'final', entry: 'stopDriver' },
  },
})

/** Grace period of the task in a shutdown: shorter than the agent's grace period for the executor. */
function taskShutdownGraceMs(api: ExecutorApi): number {
  return Math.max(0, api.data.input.shutdownGraceMs - SHUTDOWN_MARGIN_MS)
}

const EFFECTS = {
  launch: on('launchTask', (api, { body }: Received<'executor', 'launchTask'>) => launch(api, body.task)),
  kill: onKill(kill),
  killInShutdown: withTask((api, task) => kill(api, task, taskShutdownGraceMs(api))),
  killOverdue: withTask(killOverdue),
  shortenGrace: onKill(shortenGrace),
  shortenGraceInShutdown: withTask((api, task) => shortenGrace(api, task, taskShutdownGraceMs(api))),
  sendSigkill: withTask(sendSigkill),
  checkHealth: withTask(checkHealth),
  reportEnd: onExit,
  waitToExit,
  countAcknowledged,
  stopDriver,
} satisfies Effects<ExecutorApi>

export const COMMAND_EXECUTOR = defineExecutor('command-executor', singleMachine, EFFECTS)
