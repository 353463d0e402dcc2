/**
 * Data of Tencent BCS' process-executor, which has a per-host daemon run its tasks as plain OS processes. Source:
 * docs/reference/bcs.md#task-states, #executor-states.
 */
import type { CheckResult } from '#model/trace/causes.ts'
import type { DaemonCalls, ProcessInfo } from '#model/messages/bcsBodies.ts'
import type { SentBy } from '#model/messages/channels.ts'
import { fieldOf, isPlainObject, parseOrUndefined } from '#base/json.ts'
import { bytesOfText } from '#base/platform.ts'
import { readUtf8 } from '#base/utf8.ts'
import type { TaskInfo } from '#model/messages/objects.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { fromBase64, toBase64 } from '#model/scheduler/bytes.ts'
import type { Api } from '../../../kernel/definition.ts'
import { ownRecord } from '../../define.ts'
import type { ExecutorInput } from '../../executor/input.ts'

/** The loops that start, poll and stop the tasks' processes. Each sends one request to the daemon at a time. */
export const LOOPS = ['launch', 'inspect', 'shutdown'] as const
export type LoopName = (typeof LOOPS)[number]

export interface Loop {
  /** Tasks left in the current round. */
  queue: string[]
  /** The request whose response the loop waits for. */
  openRequest: DaemonRequest | null
}

export interface TaskEntry {
  readonly id: string
  readonly process: ProcessInfo
  message: string // Sent with the task's status updates.
  /** Null before the first health check. */
  healthy: boolean | null
  /** The result of the checks as last written to the trace. Unlike `healthy`, it has failures in the grace period. */
  notedProbe?: CheckResult
  /** Number of consecutive failed checks. */
  failures: number
  runningAt: number // Virtual ms at which the health checks began; 0 before that.
  /** Whether the shutdown of the task is complete. */
  isShutDown: boolean
}

export interface DaemonRequest {
  readonly id: number
  readonly loop: LoopName
  readonly task: string
  readonly name: keyof DaemonCalls
}

export class ExecutorData {
  readonly input: ExecutorInput
  /** Whether to behave like the code of BCS where it differs from the design. */
  readonly asImplemented: boolean
  startedAt = 0
  readonly tasks = new Map<string, TaskEntry>()
  /** For each task, the uuid of its newest update that is not acknowledged. */
  readonly pendingUpdates = new Map<string, string>()
  readonly loops: Record<LoopName, Loop> = { launch: idleLoop(), inspect: idleLoop(), shutdown: idleLoop() }
  nextRequestId = 1
  /** Number of rounds of the inspect loop. */
  inspectRounds = 0
  /** Whether a scheduler, user or signal requested the shutdown. Tasks that end afterwards count as finished. */
  isShutdownRequested = false

  constructor(input: ExecutorInput, scenario: Scenario) {
    this.input = input
    this.asImplemented = isAsImplemented(scenario, input.framework)
  }
}

export type ExecutorApi = Api<ExecutorData, SentBy['executor']>

export function isAsImplemented(scenario: Scenario, framework: string): boolean {
  const spec = scenario.frameworks.find(({ id }) => id === framework)
  return spec?.kind === 'bcs' && spec.asImplemented
}

export const taskMachineId = (executor: string, id: string): string => `${executor}/task:${id}`

/** Each task has a state machine. Returns the task of the machine that `api` belongs to. */
export const ownTask = (api: ExecutorApi): TaskEntry => ownRecord(api, api.data.tasks)

/** Encodes `TaskInfo.data` as base64 of JSON (BCS' "DataClass"). Source: docs/reference/bcs.md#process-data. */
export function encodeData(process: ProcessInfo): string {
  return toBase64(bytesOfText(JSON.stringify({ procInfo: process })))
}

/** Returns null if the data does not come from a BCS scheduler. */
export function decodeData({ data = '' }: TaskInfo): ProcessInfo | null {
  const bytes = fromBase64(data)
  const info = bytes && fieldOf(parseOrUndefined(readUtf8(bytes, 0, bytes.length)), 'procInfo')
  return isPlainObject(info) ? (info as unknown as ProcessInfo) : null // -- the cast is safe: `encodeData` wrote it
}

function idleLoop(): Loop {
  return { queue: [], openRequest: null }
}
