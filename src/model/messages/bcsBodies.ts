/**
 * Message payloads of BCS (Tencent's Mesos framework): its executor asks a daemon on the agent to download packages
 * from a registry and to run processes. Facts: docs/reference/bcs.md#process-data, #daemon.
 */
import type { Behaviour, ProcessTemplate } from '../bcs/process.ts'

export interface PackageUri extends Omit<ProcessTemplate['uris'][number], 'pullPolicy'> {
  /** BCS' code ignores this field. */
  readonly pullPolicy?: 'Always' | 'IfNotPresent'
  /** Set by the daemon, like `packagesFile`. */
  readonly extractDir?: string
  readonly packagesFile?: string
}

export interface HealthCheck {
  readonly type: 'HTTP' | 'TCP' | 'COMMAND'
  readonly delaySeconds: number
  readonly intervalSeconds: number
  /** Number of failed checks after which the process is killed; 0 for never. */
  readonly consecutiveFailures: number
  readonly gracePeriodSeconds: number
}

export interface ProcessInfo {
  /** Id of the task. */
  readonly id: string
  readonly workDir: string
  readonly processName: string
  readonly uris: readonly PackageUri[]
  readonly pidFile: string
  readonly startCmd: string
  readonly stopCmd: string
  readonly reloadCmd: string
  /** In seconds. */
  readonly startGracePeriod: number
  /** Time from the stop command to SIGKILL, in seconds. */
  readonly stopTimeout: number
  readonly resource: { readonly cpus: number; readonly mem: number }
  readonly envs: readonly string[]
  /** User that runs the process; if empty, the daemon's own. BCS' code never sets it. */
  readonly user: string
  readonly executorId: string
  /** The checks that the executor performs. BCS' design describes them, but its code has only an empty interface. */
  readonly healthChecks: readonly HealthCheck[]
  /** Simulated behaviour of the process; not part of BCS' messages. */
  readonly behaviour: Behaviour
}

export type ProcessStatus = 'staging' | 'starting' | 'running' | 'stopping' | 'stopped'

export interface StatusInfo {
  readonly id: string
  readonly status: ProcessStatus
  /** Exit code; null if the process has not ended or a signal ended it. BCS' code never reads it and sends 0. */
  readonly exitCode: number | null
  readonly message: string
  readonly pid: number
  /** Unix time in seconds. */
  readonly registerTime: number
  readonly lastStartTime: number
}

/** Requests to the daemon by name; `call` identifies the request that an answer belongs to. */
export interface DaemonCalls {
  'POST /process': { readonly call: number; readonly process: ProcessInfo }
  'GET /process/{id}/status': { readonly call: number; readonly id: string }
  'PUT /process/{id}/stop/{timeout}': { readonly call: number; readonly id: string; readonly timeout: number }
  'DELETE /process/{id}': { readonly call: number; readonly id: string }
  'PUT /process/{id}/reload': { readonly call: number; readonly id: string }
  'PUT /process/{id}/restart': { readonly call: number; readonly id: string }
  'POST /heartbeat': { readonly call: number; readonly id: string }
}

/** Answer of the daemon. The HTTP status is always 200; `result` and the code in the body report the outcome. */
export interface DaemonAnswer {
  readonly call: number
  readonly result: boolean
  readonly code: number
  readonly message: string
  readonly data?: StatusInfo
}

/** Requests from a daemon to the package registry; `process` identifies the process that the answer is for. */
export interface RegistryCalls {
  'GET /api/storage{path}': { readonly process: string; readonly path: string }
  /** `downloadMs`: simulated duration of the transfer. */
  'GET {path}': { readonly process: string; readonly path: string; readonly downloadMs: number }
}

export type RegistryAnswer = { readonly process: string; readonly of: 'metadata' | 'package'; readonly md5: string }

/** Result of a command or signal that the daemon executed, or (in BCS' design only) the end of the process itself. */
export interface Exit {
  readonly id: string
  readonly of: 'StartCmd' | 'StopCmd' | 'ReloadCmd' | 'SIGKILL' | 'process'
  readonly exitCode: number | null
  /** Whether the process has ended. */
  readonly gone: boolean
}

type Script = { readonly command: string; readonly workDir: string; readonly envs: readonly string[] }

/** Requests to a process: the scripts that the daemon runs, SIGKILL, and the health check of its executor. */
export interface ProcessCalls {
  StartCmd: Script & { readonly user: string }
  StopCmd: Script
  ReloadCmd: Script
  SIGKILL: Record<string, never>
  healthCheck: { readonly type: HealthCheck['type'] }
}

/** Result of a health check. */
export interface Checked {
  readonly id: string
  readonly healthy: boolean
}
