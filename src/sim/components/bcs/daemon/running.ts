/**
 * How the per-host daemon of the framework Tencent BCS starts and stops a user's process. These are the actions of the
 * state machine in `processMachine.ts`, which exists once per process; `ownProcess` returns that process's record.
 * - To start, the daemon runs the start script. Its periodic check (`checks.ts`) later finds the process, or not.
 * - To stop, it runs the stop script, polls until the process has ended, and sends SIGKILL after a timeout.
 * - A restart is a stop, followed by a new start.
 *
 * The OS process is a simulated component at the address `processId(…)`, and a script is a message to it. An event's
 * `replyTo` is the executor's request to answer, if any. With `asImplemented`, we simulate BCS' real code where it
 * differs from its design. Source: docs/reference/bcs.md#starting-a-process, #stopping-a-process.
 */
import { nextInt } from '#base/rng.ts'
import type { Effects } from '../../../kernel/definition.ts'
import { DAEMON_ERROR_CODES, processId } from '../info.ts'
import { osProcess } from '../osProcess.ts'
import { respond, respondWithError, type Outcome } from './answers.ts'
import { ownProcess, unixSeconds, storedProcesses, type DaemonApi, type OpenDaemonRequest } from './data.ts'
import { isRunning } from './checks.ts'
import { releasePackageLock } from './packages.ts'
import { AWAIT_PROCESS_END, POLL_TICK, PROCESS_GONE, START_SCRIPT_ENDED } from './processMachine.ts'

/** Source: docs/reference/bcs.md#stopping-a-process. */
const STOP_POLL_MS = 1000
const COMMAND_NOT_FOUND = 127

/** The code of BCS treats the whole command as a path, so a command with arguments is not found. */
function canExecute(api: DaemonApi, command: string): boolean {
  return !(api.data.asImplemented && /\s/.test(command.trim()))
}

/** Answers the process's request of this kind, if one is open. */
function respondIfOpen(api: DaemonApi, request: `${'stop' | 'restart' | 'reload'}Request`, outcome: Outcome): void {
  const entry = ownProcess(api)
  if (entry[request]) respond(api, entry[request], outcome)
  entry[request] = null
}

const START_EFFECTS = {
  /** Runs the start script and waits for its end: it must start the process in the background. */
  runStartScript: (api) => {
    const { info } = ownProcess(api)
    const { agent, asImplemented } = api.data
    if (!canExecute(api, info.startCmd)) {
      const message = `fork/exec ${info.startCmd}: no such file or directory`
      api.sendEvent(api.id, { type: START_SCRIPT_ENDED, exitCode: COMMAND_NOT_FOUND, message })
      return
    }
    api.startProcess(osProcess({ id: info.id, agent, behaviour: info.behaviour, reportsExitCode: !asImplemented }))
    const { startCmd, workDir, envs, user } = info
    api.send(processId(info.id), 'StartCmd', { command: startCmd, workDir, envs, user })
  },
  noteStarted: (api) => {
    ownProcess(api).lastStartTime = unixSeconds(api)
    respondIfOpen(api, 'restartRequest', { result: true })
  },
  /** This timer only makes the grace period visible to the user. The periodic check uses `lastStartTime` instead. */
  startGraceTimer: (api) => api.startTimer('startGracePeriod', ownProcess(api).info.startGracePeriod * 1000),
  /** The periodic check has found the process. Its pid is 0 until it is first found; we then invent one. */
  noteRunning: (api) => {
    const entry = ownProcess(api)
    if (entry.pid === 0) entry.pid = nextInt(api.rng, 1000, 32_767)
    entry.message = `process ${entry.info.id} is running`
  },
  /** The start script has failed, or the periodic check has not found the process. */
  noteFailed: (api, event) => {
    const entry = ownProcess(api)
    const code = event['exitCode'] as number | undefined
    entry.message = (event['message'] as string | undefined) ?? `exit status ${code ?? 1}`
    if (!api.data.asImplemented && code !== undefined) entry.exitCode = code
    releasePackageLock(api) // If it still holds the lock for fetching its package, others must not wait for it.
  },
  /** A process with `reportsExitCode` has ended. It still counts as running until the next periodic check. */
  storeExitCode: (api, event) => {
    ownProcess(api).exitCode = event['exitCode'] as number | null
  },
} satisfies Effects<DaemonApi>

/**
 * Called once the stop script has ended or was skipped: tells the state machine to start polling. With a timeout of 0,
 * BCS' real Go code panics instead. The machine then hangs in `stopping`, and the request is never answered.
 */
function awaitProcessEnd(api: DaemonApi): void {
  const panics = api.data.asImplemented && ownProcess(api).stopTimeout === 0
  if (panics) ownProcess(api).stopRequest = null
  api.sendEvent(api.id, { type: AWAIT_PROCESS_END, panics })
}

/** Checks at once, then every second, whether the process has ended. */
function poll(api: DaemonApi): void {
  if (isRunning(api, ownProcess(api))) api.startTimer('stopPoll', STOP_POLL_MS, { type: POLL_TICK })
  else api.sendEvent(api.id, { type: PROCESS_GONE })
}

const STOP_EFFECTS = {
  /** Refuses a request to stop a process that is starting or stopping. */
  refuseStop: (api, event) => {
    const replyTo = event['replyTo'] as OpenDaemonRequest | null
    const message = `process ${ownProcess(api).info.id} can't be stopped`
    if (replyTo) respondWithError(api, replyTo, DAEMON_ERROR_CODES.stop, message)
  },
  answerAlreadyStopped: (api, event) => {
    const replyTo = event['replyTo'] as OpenDaemonRequest | null
    if (replyTo) respond(api, replyTo, { result: true })
  },
  /** Runs the stop script and waits for its end without a limit. Skips the script if the process has ended. */
  runStopScript: (api, event) => {
    const entry = ownProcess(api)
    const { info } = entry
    entry.stopRequest = event['replyTo'] as OpenDaemonRequest | null
    entry.stopTimeout = event['timeout'] as number
    const id = processId(info.id)
    if (info.stopCmd === '' || !canExecute(api, info.stopCmd) || !api.isUp(id)) return awaitProcessEnd(api)
    api.link(id) // If the process ends while the script runs, the daemon is notified and stops waiting for the script.
    api.send(id, 'StopCmd', { command: info.stopCmd, workDir: info.workDir, envs: info.envs })
  },
  awaitProcessEnd,
  startPolling: (api) => {
    api.startTimer('stopTimeout', ownProcess(api).stopTimeout * 1000)
    poll(api)
  },
  poll,
  stopPolling: (api) => {
    api.cancelTimer('stopTimeout')
    api.cancelTimer('stopPoll')
  },
  /** The real daemon reads /proc to see whether SIGKILL has worked. Here the simulated process reports that. */
  kill: (api) => {
    const id = processId(ownProcess(api).info.id)
    if (api.isUp(id)) api.send(id, 'SIGKILL', {})
    else api.sendEvent(api.id, { type: 'killed', gone: true })
  },
  noteStopped: (api) => {
    const entry = ownProcess(api)
    entry.message = `process ${entry.info.id} is done`
    respondIfOpen(api, 'stopRequest', { result: true })
    if (entry.restartRequest) api.sendEvent(api.id, { type: 'create' }) // Starts the process again.
  },
  reportFailedStop: (api) => {
    const entry = ownProcess(api)
    entry.message = `stop process ${entry.info.id} pid ${entry.pid} failed`
    const failure: Outcome = { result: false, code: DAEMON_ERROR_CODES.stop, message: entry.message }
    respondIfOpen(api, 'stopRequest', failure)
    respondIfOpen(api, 'restartRequest', failure)
  },
} satisfies Effects<DaemonApi>

export const RUNNING_EFFECTS = {
  ...START_EFFECTS,
  ...STOP_EFFECTS,
  runReloadScript: (api, event) => {
    const { info } = ownProcess(api)
    const replyTo = event['replyTo'] as OpenDaemonRequest
    if (info.reloadCmd === '')
      return respondWithError(api, replyTo, DAEMON_ERROR_CODES.stop, `process ${info.id} has no reload command`)
    ownProcess(api).reloadRequest = replyTo
    api.send(processId(info.id), 'ReloadCmd', { command: info.reloadCmd, workDir: info.workDir, envs: info.envs })
  },
  answerReload: (api) => respondIfOpen(api, 'reloadRequest', { result: true }),
  /** Removes the process from memory. The code of BCS keeps its file, so that a restarted daemon reads it again. */
  removeProcess: (api) => {
    const { info } = ownProcess(api)
    if (!api.data.asImplemented) delete storedProcesses(api)[info.id]
    api.data.processes.delete(info.id)
    api.removeMachine(api.id)
  },
} satisfies Effects<DaemonApi>
