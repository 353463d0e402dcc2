/** Messages between the page and the worker that reads logs. */
import type { ReadLogsResult } from './readLogs.ts'

export interface LogFileRef {
  readonly name: string
  readonly isInside: boolean
  /** A `Blob`, which the model's types do not know. The worker also accepts an `ArrayBuffer`. */
  readonly blob: unknown
}

export type LogAnswer =
  | { readonly state: 'reading'; readonly part: number }
  | { readonly state: 'read'; readonly read: ReadLogsResult }
  | { readonly state: 'failed'; readonly why: string }
