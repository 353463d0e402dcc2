/**
 * Data of the status-update manager: one stream per framework and task. For frameworks that use checkpoints, the
 * records (UPDATE and ACK) are also stored on disk in order. Source: task_status_update_manager.cpp.
 */
import type { SentBy } from '#model/messages/channels.ts'
import type { StatusUpdate } from '#model/messages/objects.ts'
import type { Api } from '../../kernel/definition.ts'

/** STATUS_UPDATE_RETRY_INTERVAL_MIN and _MAX. Source: slave/constants.hpp. */
export const RETRY_MIN_MS = 10_000
export const RETRY_MAX_MS = 600_000

export interface StreamEntry {
  readonly key: string
  /** Id of the stream's state machine. */
  readonly machine: string
  readonly frameworkId: string
  readonly taskId: string
  readonly checkpoint: boolean
  /** Unacknowledged updates, oldest first. Only the first one is in flight. */
  readonly pending: StatusUpdate[]
  /** Uuids of all updates so far, also of acknowledged ones. */
  readonly received: Set<string>
  /** Uuids of sent, unacknowledged updates. Only an invariant reads them, to check that there is at most one. */
  readonly inFlight: Set<string>
  retryMs: number
}

export interface UpdatesData {
  readonly agent: string
  readonly streams: Map<string, StreamEntry>
}

export type UpdatesApi = Api<UpdatesData, SentBy['updates']>

export type StreamRecord =
  | { readonly type: 'UPDATE'; readonly update: StatusUpdate }
  | { readonly type: 'ACK'; readonly uuid: string }

/** The checkpoint file of one stream. `framework` is the framework's name. */
export interface StreamFile {
  readonly frameworkId: string
  readonly framework: string
  readonly taskId: string
  readonly records: StreamRecord[]
}

export interface UpdatesInput {
  readonly agent: string
}

export interface StreamInput {
  readonly key: string
  /** Whether the stream was read from disk with unacknowledged updates. */
  readonly hasPending: boolean
}

export function streamKey(frameworkId: string, taskId: string): string {
  return `${frameworkId} ${taskId}`
}

/** Files of all streams on an agent's disk. */
export function streamFiles(disk: Record<string, unknown>): Record<string, StreamFile> {
  return (disk['streams'] ??= {}) as Record<string, StreamFile>
}
