/**
 * Handles executors' requests to BCS' per-host daemon. The response is always an HTTP 200 with the result in its body.
 * With `asImplemented`, we follow BCS' code where it differs from its design. Source: docs/reference/bcs.md#daemon.
 */
import { packageFileName, packagePath } from '#model/bcs/packageUrl.ts'
import type { DaemonAnswer, ProcessInfo } from '#model/messages/bcsBodies.ts'
import { type Effects } from '../../../kernel/definition.ts'
import { type MessageEvent, type Received, receiver } from '../../../kernel/handlers.ts'
import { DAEMON_ERROR_CODES } from '../info.ts'
import { md5Of } from '../registry.ts'
import {
  processMachineId,
  statusInfo,
  statusOf,
  unixSeconds,
  cachedPackages,
  type DaemonApi,
  type ProcessEntry,
  type OpenDaemonRequest,
} from './data.ts'

/** Directory of the daemon for packages and working directories. */
const WORKSPACE = '/data/bcs/process'

export type Outcome = Pick<DaemonAnswer, 'result'> & Partial<Pick<DaemonAnswer, 'code' | 'message' | 'data'>>

export function respond(api: DaemonApi, { to, call }: OpenDaemonRequest, outcome: Outcome): void {
  const { result, code = 0, message = result ? 'success' : '', data } = outcome
  api.send(to, '200', { call, result, code, message, ...(data ? { data } : {}) })
}

export function respondWithError(api: DaemonApi, to: OpenDaemonRequest, code: number, message: string): void {
  respond(api, to, { result: false, code, message })
}

/**
 * Directory name of an unpacked package. The code of BCS trims all characters of ".tar.gz" from the end: `data.tar.gz`
 * becomes `d`. Source: docs/reference/bcs.md#packages.
 */
export function extractedName(file: string, asImplemented: boolean): string {
  return asImplemented ? file.replace(/[.targz]+$/, '') : file.replace(/\.tar\.gz$/, '')
}

/** Replaces the variables whose values only the daemon knows. Source: docs/reference/bcs.md#process-documents. */
function expandVariables(text: string): string {
  return text
    .replaceAll('${work_base_dir}', `${WORKSPACE}/work_dir`)
    .replaceAll('${run_base_dir}', `${WORKSPACE}/run_dir`)
}

function withLocalPaths(api: DaemonApi, info: ProcessInfo): ProcessInfo {
  const { asImplemented } = api.data
  const uris = info.uris.map((uri) => {
    const file = packageFileName(uri.value)
    return {
      ...uri,
      outputDir: expandVariables(uri.outputDir),
      packagesFile: `${WORKSPACE}/packages_dir/${file}`,
      extractDir: `${WORKSPACE}/extract_dir/${extractedName(file, asImplemented)}`,
    }
  })
  const { workDir, pidFile, startCmd, stopCmd, reloadCmd, envs } = info
  return {
    ...info,
    uris,
    workDir: expandVariables(workDir),
    pidFile: expandVariables(pidFile),
    startCmd: expandVariables(startCmd),
    stopCmd: expandVariables(stopCmd),
    reloadCmd: expandVariables(reloadCmd),
    envs: envs.map(expandVariables),
  }
}

/** Adds the package to the cache if the scenario says that it was cached before the start. */
function cacheIfPreloaded(api: DaemonApi, { uris, behaviour }: ProcessInfo): void {
  const [uri] = uris
  if (uri && behaviour.cached) cachedPackages(api)[uri.packagesFile ?? ''] ??= md5Of(packagePath(uri.value))
}

/** `POST /process`: answers at once; the process is prepared and started afterwards. */
function createProcess(api: DaemonApi, event: Received<'daemon', 'POST /process'>): void {
  const { process } = event.body
  const { processes } = api.data
  const replyTo = replyToOf(event)
  if (processes.has(process.id))
    return respondWithError(api, replyTo, DAEMON_ERROR_CODES.create, `process ${process.id} already exists`)
  const now = unixSeconds(api)
  const entry: ProcessEntry = {
    info: withLocalPaths(api, process),
    message: '',
    pid: 0,
    exitCode: api.data.asImplemented ? 0 : null, // BCS' code never reads the exit code, and always sends 0.
    registerTime: now,
    lastStartTime: 0,
    executorHeartBeatTime: now,
    stopRequest: null,
    stopTimeout: process.stopTimeout,
    restartRequest: null,
    reloadRequest: null,
  }
  processes.set(process.id, entry)
  cacheIfPreloaded(api, entry.info)
  respond(api, replyTo, { result: true })
  api.spawn('daemon/process', processMachineId(api, process.id), { id: process.id })
  api.sendEvent(processMachineId(api, process.id), { type: 'create' })
}

/** A request that names a process (`id`). The response repeats `call`, the request's number. */
type Request = MessageEvent<string, { readonly call: number; readonly id: string }>

function replyToOf({ from = '', body }: MessageEvent<string, { readonly call: number }>): OpenDaemonRequest {
  return { call: body.call, to: from }
}

/** The process that a request names. If there is none, the request fails with `code`. */
function findProcessOrFail(api: DaemonApi, request: Request, code: number): ProcessEntry | undefined {
  const entry = api.data.processes.get(request.body.id)
  if (!entry) respondWithError(api, replyToOf(request), code, `process ${request.body.id} not found`)
  return entry
}

const on = receiver<DaemonApi, 'daemon'>()

export const ANSWER_EFFECTS = {
  createProcess: on('POST /process', createProcess),
  inspectProcess: on('GET /process/{id}/status', (api, request) => {
    const entry = findProcessOrFail(api, request, DAEMON_ERROR_CODES.inspect)
    if (entry) respond(api, replyToOf(request), { result: true, data: statusInfo(api, entry) })
  }),
  stopProcess: on('PUT /process/{id}/stop/{timeout}', (api, request) => {
    const { id, timeout } = request.body
    if (findProcessOrFail(api, request, DAEMON_ERROR_CODES.stop))
      api.sendEvent(processMachineId(api, id), { type: 'stop', timeout, replyTo: replyToOf(request) })
  }),
  /** Deletes only a stopped process. For an unknown process it also reports success. */
  deleteProcess: on('DELETE /process/{id}', (api, request) => {
    const { id } = request.body
    const status = api.data.processes.has(id) ? statusOf(api, id) : 'stopped'
    const error = `process ${id} status ${status} can't be deleted`
    if (status !== 'stopped') return respondWithError(api, replyToOf(request), DAEMON_ERROR_CODES.delete, error)
    api.sendEvent(processMachineId(api, id), { type: 'delete' })
    respond(api, replyToOf(request), { result: true })
  }),
  /** We made up this route, because BCS' design names only the function, and its code has no handler for it. */
  heartBeat: on('POST /heartbeat', (api, request) => {
    const entry = api.data.processes.get(request.body.id)
    if (entry) entry.executorHeartBeatTime = unixSeconds(api)
    respond(api, replyToOf(request), { result: entry !== undefined })
  }),
  /** Reload and restart have no error codes of their own, and use that of stop. */
  reloadProcess: on('PUT /process/{id}/reload', (api, request) => {
    const { id } = request.body
    if (!findProcessOrFail(api, request, DAEMON_ERROR_CODES.stop)) return
    const isAccepted = api.sendEvent(processMachineId(api, id), { type: 'reload', replyTo: replyToOf(request) })
    if (!isAccepted) respondWithError(api, replyToOf(request), DAEMON_ERROR_CODES.stop, `process ${id} does not run`)
  }),
  /** Stops the process as StopProcess does, then starts it again, beginning with its package. */
  restartProcess: on('PUT /process/{id}/restart', (api, request) => {
    const { id } = request.body
    const entry = findProcessOrFail(api, request, DAEMON_ERROR_CODES.stop)
    if (!entry) return
    if (statusOf(api, id) !== 'running')
      return respondWithError(api, replyToOf(request), DAEMON_ERROR_CODES.stop, `process ${id} does not run`)
    entry.restartRequest = replyToOf(request)
    api.sendEvent(processMachineId(api, id), { type: 'stop', timeout: entry.info.stopTimeout, replyTo: null })
  }),
} satisfies Effects<DaemonApi>
