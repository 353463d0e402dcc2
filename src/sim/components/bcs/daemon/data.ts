/** Data of BCS' per-host daemon, which runs users' processes. Source: docs/reference/bcs.md#process-states, #daemon. */
import type { ProcessInfo, ProcessStatus, StatusInfo } from '#model/messages/bcsBodies.ts'
import type { SentBy } from '#model/messages/channels.ts'
import { EPOCH_MS } from '#base/units.ts'
import type { Api } from '../../../kernel/definition.ts'
import { ownRecord } from '../../define.ts'

/** Executor that waits for the response to a request, and the number of that request. */
export interface OpenDaemonRequest {
  readonly call: number
  readonly to: string
}

export interface ProcessEntry {
  info: ProcessInfo
  message: string
  pid: number
  exitCode: number | null
  readonly registerTime: number
  lastStartTime: number
  /** Time of the executor's last heartbeat, in Unix seconds. */
  executorHeartBeatTime: number
  /** The stop request that is still to be answered; likewise `restartRequest` and `reloadRequest`. */
  stopRequest: OpenDaemonRequest | null
  /** Timeout of the current stop, in seconds. */
  stopTimeout: number
  restartRequest: OpenDaemonRequest | null
  reloadRequest: OpenDaemonRequest | null
}

/** Contents of a process's file. A restarted daemon continues from its `status`. */
export type StoredProcess = Omit<ProcessEntry, 'stopRequest' | 'restartRequest' | 'reloadRequest'> & {
  readonly status: ProcessStatus
}

export interface DaemonData {
  readonly agent: string
  /** Whether to behave like the code of BCS where it differs from the design. */
  readonly asImplemented: boolean
  readonly processes: Map<string, ProcessEntry>
  /** For each package file, the ids of the processes that need it. The first of them holds the file's lock. */
  readonly locks: Map<string, string[]>
  /** Time until the first periodic check of the processes; null: random. */
  readonly firstCheckDelayMs: number | null
}

export type DaemonApi = Api<DaemonData, SentBy['daemon']>

export const processMachineId = ({ data }: DaemonApi, id: string): string => `daemon:${data.agent}/process:${id}`

export function unixSeconds(api: DaemonApi): number {
  return Math.floor((EPOCH_MS + api.now) / 1000)
}

/** The files of the daemon's processes, by their ids. */
export function storedProcesses({ disk }: DaemonApi): Record<string, StoredProcess> {
  return (disk['processes'] ??= {}) as Record<string, StoredProcess>
}

/** The md5 of each package file on the disk. */
export function cachedPackages({ disk }: DaemonApi): Record<string, string> {
  return (disk['packages'] ??= {}) as Record<string, string>
}

/** Each process has a state machine. Returns the process of the machine that `api` belongs to. */
export const ownProcess = (api: DaemonApi): ProcessEntry => ownRecord(api, api.data.processes)

/** The top-level state of the process's state machine, whose states are dotted paths. */
export function statusOf(api: DaemonApi, id: string): ProcessStatus {
  const state = api.stateOf(processMachineId(api, id)) ?? 'stopped'
  return (state.split('.')[0] ?? state) as ProcessStatus
}

export function statusInfo(api: DaemonApi, entry: ProcessEntry): StatusInfo {
  const { info, exitCode, message, pid, registerTime, lastStartTime } = entry
  return { id: info.id, status: statusOf(api, info.id), exitCode, message, pid, registerTime, lastStartTime }
}

/** Writes the process's file. Called at every change. */
export function store(api: DaemonApi): void {
  const { stopRequest: _stop, restartRequest: _restart, reloadRequest: _reload, ...kept } = ownProcess(api)
  storedProcesses(api)[kept.info.id] = { ...kept, status: statusOf(api, kept.info.id) }
}
