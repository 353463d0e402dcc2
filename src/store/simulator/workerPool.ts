/**
 * Additional simulation workers for questions that need many runs. Each worker answers one question at a time. A worker
 * that crashes or hangs is replaced, and its question is retried once on another worker.
 */
import type { FromWorker, ToWorker } from '#model/protocol.ts'
import type { Question, QuestionKind, QuestionMap, Reply } from '#model/questions.ts'

interface Job {
  readonly question: Question
  readonly done: (reply: Reply) => void
  readonly hearPart: ((answer: unknown) => void) | undefined
  tries: number
}

interface Lane {
  worker: Worker
  job: Job | null
  /** Pings since the worker's last message. */
  unheard: number
}

/** Workers that one question may crash before it is rejected. */
const MAX_TRIES = 2
const PING_MS = 2000
const MAX_UNHEARD = 8
/** Upper limit: more workers would only compete for memory bandwidth. */
const MAX_WORKERS = 8

/** One worker for each core except one, which is left to the page. */
export function poolSize(hardwareConcurrency: number | undefined): number {
  return Math.max(1, Math.min(MAX_WORKERS, (hardwareConcurrency ?? 2) - 1))
}

export class WorkerPool {
  private readonly lanes: Lane[] = []
  private readonly waiting: Job[] = []
  private timer: ReturnType<typeof setInterval> | null = null
  private readonly makeWorker: () => Worker
  private readonly size: number
  private stopped = false

  constructor(makeWorker: () => Worker, size: number) {
    this.makeWorker = makeWorker
    this.size = size
  }

  /** Never rejects; after `stop`, the reply has `ok: false`. `hearPart` gets what is known of the answer before it is complete. */
  ask<Kind extends QuestionKind>(
    question: Question<Kind>,
    hearPart?: (answer: QuestionMap[Kind]['answer']) => void,
  ): Promise<Reply<Kind>> {
    return new Promise((done) => {
      this.waiting.push({
        question: question as Question,
        done: done as Job['done'],
        hearPart: hearPart as Job['hearPart'],
        tries: 0,
      })
      this.hand()
    })
  }

  /** Ends all workers at once, including busy ones. */
  stop(): void {
    this.stopped = true
    if (this.timer !== null) clearInterval(this.timer)
    const jobs = [...this.lanes.flatMap(({ job }) => job ?? []), ...this.waiting]
    for (const { worker } of this.lanes) worker.terminate()
    this.lanes.length = 0
    this.waiting.length = 0
    for (const { done } of jobs) done({ ok: false, answer: 'stopped' })
  }

  /** Assigns queued questions to idle workers; starts workers on demand. */
  private hand(): void {
    if (this.stopped) {
      for (const { done } of this.waiting.splice(0)) done({ ok: false, answer: 'stopped' })
      return
    }
    while (this.waiting.length > 0) {
      const lane = this.lanes.find(({ job }) => job === null) ?? this.newLane()
      if (!lane) return
      const job = this.waiting.shift() as Job
      job.tries += 1
      lane.job = job
      lane.unheard = 0
      lane.worker.postMessage({ type: 'ask', n: 1, question: job.question } satisfies ToWorker)
    }
  }

  private newLane(): Lane | null {
    if (this.lanes.length >= this.size) return null
    const lane: Lane = { worker: this.makeWorker(), job: null, unheard: 0 }
    this.lanes.push(lane)
    this.listen(lane)
    this.timer ??= setInterval(() => this.watch(), PING_MS)
    return lane
  }

  private listen(lane: Lane): void {
    const { worker } = lane
    worker.onmessage = ({ data }: MessageEvent<FromWorker>) => {
      lane.unheard = 0
      if (data.type === 'part') lane.job?.hearPart?.(data.answer)
      if (data.type !== 'answer' || !lane.job) return
      const { done } = lane.job
      lane.job = null
      done(data)
      this.hand()
    }
    worker.onerror = () => this.replace(lane)
    worker.onmessageerror = () => this.replace(lane)
  }

  private replace(lane: Lane): void {
    const { job } = lane
    lane.worker.terminate()
    lane.job = null
    lane.unheard = 0
    lane.worker = this.makeWorker()
    this.listen(lane)
    if (!job) return
    if (job.tries < MAX_TRIES) this.waiting.unshift(job)
    else job.done({ ok: false, answer: 'the simulator stopped on it twice' })
    this.hand()
  }

  private watch(): void {
    for (const lane of this.lanes) {
      if (!lane.job) continue
      if (lane.unheard >= MAX_UNHEARD) this.replace(lane)
      else {
        lane.unheard += 1
        lane.worker.postMessage({ type: 'ping', n: 0 } satisfies ToWorker)
      }
    }
  }
}
