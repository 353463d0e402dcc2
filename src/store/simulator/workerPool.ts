/**
 * A pool of web workers for analyses that need many simulated runs. A question is one request to a worker. The protocol
 * matches replies to requests by a number `n`, which is arbitrary here, because each worker answers one question at a
 * time. A worker that crashes or hangs is replaced, and its question is retried once.
 */
import type { FromWorker, ToWorker } from '#model/protocol.ts'
import type { Question, QuestionKind, QuestionMap, Reply } from '#model/questions.ts'

interface Job {
  readonly question: Question
  readonly resolve: (reply: Reply) => void
  readonly onPartialAnswer: ((answer: unknown) => void) | undefined
  tries: number
}

interface Slot {
  readonly worker: Worker
  job: Job | null
  /** Pings since the worker's last message. */
  missedPings: number
}

/** A question fails once it has crashed this many workers. */
const MAX_TRIES = 2
const PING_MS = 2000
const MAX_MISSED_PINGS = 8
/** Upper limit: more workers would only compete for memory bandwidth. */
const MAX_WORKERS = 8

/** One worker for each core except one, which is left to the page. */
export function poolSize(hardwareConcurrency: number | undefined): number {
  return Math.max(1, Math.min(MAX_WORKERS, (hardwareConcurrency ?? 2) - 1))
}

export class WorkerPool {
  private slots: Slot[] = []
  private readonly waiting: Job[] = []
  private pingTimer: ReturnType<typeof setInterval> | null = null
  private readonly makeWorker: () => Worker
  private readonly size: number
  private stopped = false

  constructor(makeWorker: () => Worker, size: number) {
    this.makeWorker = makeWorker
    this.size = size
  }

  /** Never rejects; after `stop`, the reply has `ok: false`. `onPartialAnswer` receives intermediate results. */
  ask<Kind extends QuestionKind>(
    question: Question<Kind>,
    onPartialAnswer?: (answer: QuestionMap[Kind]['answer']) => void,
  ): Promise<Reply<Kind>> {
    return new Promise((resolve) => {
      this.waiting.push({ question, resolve, onPartialAnswer, tries: 0 } as Job)
      this.dispatch()
    })
  }

  /** Ends all workers at once, including busy ones. */
  stop(): void {
    this.stopped = true
    if (this.pingTimer !== null) clearInterval(this.pingTimer)
    for (const { worker, job } of this.slots.splice(0)) {
      worker.terminate()
      if (job) this.waiting.unshift(job)
    }
    this.dispatch() // Fails all waiting jobs.
  }

  /** Assigns queued questions to idle workers; starts workers on demand. */
  private dispatch(): void {
    if (this.stopped) {
      for (const { resolve } of this.waiting.splice(0)) resolve({ ok: false, answer: 'stopped' })
      return
    }
    while (this.waiting.length > 0) {
      const slot = this.slots.find(({ job }) => job === null) ?? this.tryAddSlot()
      if (!slot) return
      const job = this.waiting.shift() as Job
      job.tries += 1
      slot.job = job
      slot.missedPings = 0
      slot.worker.postMessage({ type: 'ask', n: 1, question: job.question } satisfies ToWorker)
    }
  }

  private tryAddSlot(): Slot | null {
    if (this.slots.length >= this.size) return null
    const worker = this.makeWorker()
    const slot: Slot = { worker, job: null, missedPings: 0 }
    this.slots.push(slot)
    this.pingTimer ??= setInterval(() => this.watchdogTick(), PING_MS)
    worker.onmessage = ({ data }: MessageEvent<FromWorker>) => {
      slot.missedPings = 0
      if (data.type === 'part') slot.job?.onPartialAnswer?.(data.answer)
      if (data.type !== 'answer' || !slot.job) return
      const { resolve } = slot.job
      slot.job = null
      resolve(data)
      this.dispatch()
    }
    worker.onerror = () => this.discard(slot)
    worker.onmessageerror = () => this.discard(slot)
    return slot
  }

  /** Ends a failed worker and retries its question. `dispatch` starts another worker only if a question waits. */
  private discard(slot: Slot): void {
    const { job } = slot
    slot.worker.terminate()
    slot.job = null
    this.slots = this.slots.filter((other) => other !== slot)
    if (!job) return
    if (job.tries < MAX_TRIES) this.waiting.unshift(job)
    else job.resolve({ ok: false, answer: 'the simulator stopped on it twice' })
    this.dispatch()
  }

  private watchdogTick(): void {
    for (const slot of this.slots) {
      if (!slot.job) continue
      if (slot.missedPings >= MAX_MISSED_PINGS) this.discard(slot)
      else {
        slot.missedPings += 1
        slot.worker.postMessage({ type: 'ping', n: 0 } satisfies ToWorker)
      }
    }
  }
}
