/** Notices that a run ends before the first health check of a running task, which makes its app look stuck. */
import { parsePodTaskId, parseTaskId } from '#model/marathon/ids.ts'
import type { TraceChunk } from '#model/trace/chunk.ts'
import { TracePiece } from '#model/trace/piece.ts'
import { RECORD } from '#model/trace/records.ts'

/** Time after a check in which the deployment usually goes on. */
const AFTER_CHECK_S = 30

interface CheckTimer {
  readonly armedAtMs: number
  /** Null once it has fired or is cancelled. */
  readonly dueAtMs: number | null
  readonly isFirst: boolean
}

export class PendingChecks {
  readonly #strings: string[] = []
  /** By machine: `marathon/health:/web@3001#0` for Marathon's checks of an app, or else an executor. */
  readonly #timers = new Map<string, CheckTimer>()
  readonly #runningSinceMs = new Map<string, number>()

  /** The caller must pass all chunks, in order. */
  addChunk(chunk: TraceChunk): void {
    for (const text of chunk.strings) this.#strings.push(text)
    const records = new TracePiece(chunk, this.#strings)
    for (let i = 0; i < chunk.count; i += 1) {
      if (records.type[i] === RECORD.task) this.#readTask(records, i)
      else if (records.type[i] === RECORD.timer && records.nameAt(i).startsWith('healthCheck'))
        this.#readTimer(records, i)
    }
  }

  #readTask(records: TracePiece, i: number): void {
    const task = records.taskIdAt(i)
    if (records.nameAt(i) !== 'TASK_RUNNING') this.#runningSinceMs.delete(task)
    else if (!this.#runningSinceMs.has(task)) this.#runningSinceMs.set(task, records.at[i] ?? 0)
  }

  #readTimer(records: TracePiece, i: number): void {
    const key = `${records.machineAt(i)} ${records.nameAt(i)}`
    const dueAtMs = records.timerEventOf(i) === 'armed' ? (records.due[i] ?? null) : null
    this.#timers.set(key, { armedAtMs: records.at[i] ?? 0, dueAtMs, isFirst: !this.#timers.has(key) })
  }

  /** A sentence about the first such task, or null. */
  note(endMs: number): string | null {
    if (this.#timers.size === 0) return null
    const newestByApp = new Map<string, { task: string; sinceMs: number }>()
    for (const [task, sinceMs] of this.#runningSinceMs) {
      const app = (parseTaskId(task) ?? parsePodTaskId(task))?.app
      if (app !== undefined) newestByApp.set(app, { task, sinceMs })
    }
    for (const [key, { armedAtMs, dueAtMs, isFirst }] of this.#timers) {
      if (dueAtMs === null || dueAtMs <= endMs) continue
      const ofMarathon = /\/health:(.*)@/.exec(key)?.[1]
      const isUnchecked = ofMarathon ? (newestByApp.get(ofMarathon)?.sinceMs ?? 0) > armedAtMs : isFirst
      const app = isUnchecked && (ofMarathon ?? [...newestByApp].find(([, { task }]) => key.includes(task))?.[0])
      if (!app) continue
      const dueS = Math.round(dueAtMs / 1000)
      return `the run ends at ${endMs / 1000} s, before the next health check of ${app} at ${dueS} s; --until ${dueS + AFTER_CHECK_S} runs past it`
    }
    return null
  }
}
