/**
 * Effects with which BCS' per-host daemon starts, checks and stops a user's process. `asImplemented`: follow the code
 * of BCS where it differs from its design. `OpenDaemonRequest`: an executor's request that is still to be answered.
 * Source: docs/reference/bcs.md#starting-a-process, #stopping-a-process.
 */
import type { Exit } from '#model/messages/bcsBodies.ts'
import { nextInt } from '#base/rng.ts'
import type { SimEvent } from '../../../kernel/definition.ts'
import type { MessageEvent } from '../../../kernel/handlers.ts'
import { DAEMON_ERROR_CODES, processId } from '../info.ts'
import { osProcess } from '../osProcess.ts'
import { answer, fail } from './answers.ts'
import { type DaemonApi, daemonDisk, ownProcess, unixSeconds, type OpenDaemonRequest } from './data.ts'
import { isRunning } from './checks.ts'
import { releaseLock } from './packages.ts'

/** Source: docs/reference/bcs.md#stopping-a-process. */
const STOP_POLL_MS = 1000
const COMMAND_NOT_FOUND = 127

/**
 * Whether a command can be run. The code of BCS treats the whole command as a path, so a command with arguments is not
 * found.
 */
function isFoundCommand(api: DaemonApi, command: string): boolean {
  return !(api.data.asImplemented && /\s/.test(command.trim()))
}

/** Runs the start command and waits for its end: it must start the process in the background. */
export function execStart(api: DaemonApi): void {
  const { info } = ownProcess(api)
  const { agent, asImplemented } = api.data
  if (!isFoundCommand(api, info.startCmd)) {
    const message = `fork/exec ${info.startCmd}: no such file or directory`
    api.sendEvent(api.id, { type: 'startCmd', exitCode: COMMAND_NOT_FOUND, message })
    return
  }
  api.startProcess(osProcess({ id: info.id, agent, behaviour: info.behaviour, tellsExit: !asImplemented }))
  const { startCmd, workDir, envs, user } = info
  api.send(processId(info.id), 'StartCmd', { command: startCmd, workDir, envs, user })
}

export function noteStarted(api: DaemonApi): void {
  const entry = ownProcess(api)
  entry.lastStartTime = unixSeconds(api)
  const { restarting } = entry
  if (restarting) answer(api, restarting, { result: true })
  entry.restarting = null
}

/** Arms a timer that only shows the start grace period; the check itself compares whole seconds. */
export function armGrace(api: DaemonApi): void {
  api.startTimer('startGracePeriod', ownProcess(api).info.startGracePeriod * 1000, { type: 'startGracePeriod' })
}

export function noteRunning(api: DaemonApi): void {
  const entry = ownProcess(api)
  if (entry.pid === 0) entry.pid = nextInt(api.rng, 1000, 32_767)
  entry.message = `process ${entry.info.id} is running`
}

export function noteFailed(api: DaemonApi, event: SimEvent): void {
  const entry = ownProcess(api)
  const code = event['exitCode'] as number | undefined
  entry.message = (event['message'] as string | undefined) ?? `exit status ${code ?? 1}`
  if (!api.data.asImplemented && code !== undefined) entry.exitCode = code
  releaseLock(api)
}

/** Stores the exit code, which the daemon receives only in the design. The next check changes the state. */
export function noteExit(api: DaemonApi, event: MessageEvent<'processExit', Exit>): void {
  ownProcess(api).exitCode = event.body.exitCode
}

export function noteDone(api: DaemonApi): void {
  const entry = ownProcess(api)
  entry.message = `process ${entry.info.id} is done`
  tellStopped(api, { result: true })
  if (entry.restarting) api.sendEvent(api.id, { type: 'create' })
}

function tellStopped(api: DaemonApi, outcome: Parameters<typeof answer>[2]): void {
  const entry = ownProcess(api)
  if (entry.stop) answer(api, entry.stop, outcome)
  entry.stop = null
}

export function refuseStop(api: DaemonApi, event: SimEvent): void {
  const waiting = event['waiting'] as OpenDaemonRequest | null
  const { info } = ownProcess(api)
  const message = `process ${info.id} can't be stopped`
  if (waiting) fail(api, waiting, DAEMON_ERROR_CODES.stop, message)
}

export function answerStop(api: DaemonApi, event: SimEvent): void {
  const waiting = event['waiting'] as OpenDaemonRequest | null
  if (waiting) answer(api, waiting, { result: true })
}

/**
 * Runs the stop command and waits for its end without a limit. If the process has ended already, the command has no
 * effect.
 */
export function execStop(api: DaemonApi, event: SimEvent): void {
  const entry = ownProcess(api)
  const { info } = entry
  entry.stop = event['waiting'] as OpenDaemonRequest | null
  entry.stopTimeout = event['timeout'] as number
  const id = processId(info.id)
  if (info.stopCmd === '' || !isFoundCommand(api, info.stopCmd) || !api.isUp(id)) return stopCmdEnded(api)
  api.link(id)
  api.send(id, 'StopCmd', { command: info.stopCmd, workDir: info.workDir, envs: info.envs })
}

/**
 * Called when the stop command has ended. In the code of BCS a timeout of 0 seconds causes a panic: the request dies
 * and the stop never completes.
 */
export function stopCmdEnded(api: DaemonApi): void {
  const panics = api.data.asImplemented && ownProcess(api).stopTimeout === 0
  if (panics) ownProcess(api).stop = null
  api.sendEvent(api.id, { type: 'stopCmd', panics })
}

export function startPolling(api: DaemonApi): void {
  api.startTimer('stopTimeout', ownProcess(api).stopTimeout * 1000, { type: 'stopTimeout' })
  poll(api)
}

/** Checks at once, then every second, whether the process has ended. */
export function poll(api: DaemonApi): void {
  if (isRunning(api, ownProcess(api))) api.startTimer('stopPoll', STOP_POLL_MS, { type: 'stopLook' })
  else api.sendEvent(api.id, { type: 'stopPoll', found: false })
}

export function stopPolling(api: DaemonApi): void {
  api.cancelTimer('stopTimeout')
  api.cancelTimer('stopPoll')
}

/**
 * Sends SIGKILL from the daemon itself. Simplified: the process reports whether it has ended; the daemon does not read
 * /proc.
 */
export function kill(api: DaemonApi): void {
  const id = processId(ownProcess(api).info.id)
  if (api.isUp(id)) api.send(id, 'SIGKILL', {})
  else api.sendEvent(api.id, { type: 'killed', gone: true })
}

export function noteSurvived(api: DaemonApi): void {
  const entry = ownProcess(api)
  entry.message = `stop process ${entry.info.id} pid ${entry.pid} failed`
  tellStopped(api, { result: false, code: DAEMON_ERROR_CODES.stop, message: entry.message })
}

export function reload(api: DaemonApi, event: SimEvent): void {
  const { info } = ownProcess(api)
  const waiting = event['waiting'] as OpenDaemonRequest
  if (info.reloadCmd === '')
    return fail(api, waiting, DAEMON_ERROR_CODES.stop, `process ${info.id} has no reload command`)
  ownProcess(api).reloading = waiting
  api.send(processId(info.id), 'ReloadCmd', { command: info.reloadCmd, workDir: info.workDir, envs: info.envs })
}

export function answerReload(api: DaemonApi): void {
  const entry = ownProcess(api)
  if (entry.reloading) answer(api, entry.reloading, { result: true })
  entry.reloading = null
}

/** Removes the process from memory. The code of BCS keeps its file, so that a restarted daemon reads it again. */
export function forget(api: DaemonApi): void {
  const { info } = ownProcess(api)
  if (!api.data.asImplemented) delete daemonDisk(api).processes[info.id]
  api.data.processes.delete(info.id)
  api.removeMachine(api.id)
}
