/**
 * Asks workers the questions of `model/questions.ts`. Each open question has a worker to itself, so it delays neither
 * the run on the screen nor another question. A worker that crashes or hangs is replaced, and its question is retried.
 */
import { getOrAdd } from '#base/collections.ts'
import type { FromWorker, ToWorker } from '#model/protocol.ts'
import type { Question, QuestionKind, QuestionMap, Reply } from '#model/questions.ts'
import { createWatchdog } from './watchdog.ts'

export interface AskOptions<Kind extends QuestionKind> {
  /** Stops the worker's work on the question. The reply then has `ok: false`. */
  readonly signal: AbortSignal
  /** Receives the answer as far as it is known. */
  readonly onPart?: (part: QuestionMap[Kind]['answer']) => void
}

/** A question fails once it has crashed this many workers. */
const MAX_TRIES = 2
/** Stepping asks at every row, so an idle worker waits this long for the next question. */
const KEEP_WORKER_MS = 30_000
/** Answers are remembered for this many scenarios, and for this many questions about each. */
const MAX_REMEMBERED = { scenarios: 4, questions: 200 }
const ABORTED = { ok: false, answer: 'aborted' } as const
const LOAD_FAILED = { ok: false, answer: 'a file of the page could not be loaded; reload the page' } as const

/** The scenario's text, which can be long, and the rest of the question as JSON. Equal questions have equal keys. */
export function keysOf(question: Question): readonly [text: string, rest: string] {
  return ['text' in question ? question.text : '', JSON.stringify({ ...question, text: undefined })]
}

const failureOf = (error: unknown) =>
  ({ ok: false, answer: error instanceof Error ? error.message : String(error) }) as const

function dropOldest(map: Map<string, unknown>, maxSize: number): void {
  const [oldest] = map.keys()
  if (map.size > maxSize && oldest !== undefined) map.delete(oldest)
}

export class QuestionWorkers {
  private readonly makeWorker: () => Worker
  /** The idle workers, each with the timer that ends it. */
  private readonly idle = new Map<Worker, ReturnType<typeof setTimeout>>()
  /** By `keysOf`. A run is a function of its document, so an answer is never stale. */
  private readonly replies = new Map<string, Map<string, Reply>>()
  private questionCount = 0

  constructor(makeWorker: () => Worker) {
    this.makeWorker = makeWorker
  }

  /** Never rejects. A question that was answered recently is not asked again. */
  async ask<Kind extends QuestionKind>(question: Question<Kind>, options: AskOptions<Kind>): Promise<Reply<Kind>> {
    for (let tries = 0; tries < MAX_TRIES; tries += 1) {
      if (options.signal.aborted) return ABORTED
      const reply = this.knownReply(question) ?? (await this.askWorker(question, options).catch(failureOf))
      if (options.signal.aborted) return ABORTED
      if (reply?.ok) this.remember(question as Question, reply)
      if (reply) return reply
    }
    return { ok: false, answer: 'the simulator stopped on it twice' }
  }

  knownReply<Kind extends QuestionKind>(question: Question<Kind>): Reply<Kind> | undefined {
    const [text, rest] = keysOf(question as Question)
    return this.replies.get(text)?.get(rest)
  }

  private remember(question: Question, reply: Reply): void {
    const [text, rest] = keysOf(question)
    dropOldest(getOrAdd(this.replies, text, () => new Map()).set(rest, reply), MAX_REMEMBERED.questions)
    dropOldest(this.replies, MAX_REMEMBERED.scenarios)
  }

  /** Null if the worker has crashed or hangs. Rejects if the browser refuses to create a worker. */
  private async askWorker<Kind extends QuestionKind>(question: Question<Kind>, { signal, onPart }: AskOptions<Kind>) {
    const [worker = this.makeWorker()] = this.idle.keys()
    this.stopIdling(worker)
    this.questionCount += 1
    const n = this.questionCount // The worker may still send parts of an aborted question.
    const post = (message: ToWorker): void => worker.postMessage(message)
    return new Promise<Reply<Kind> | null>((resolve) => {
      const finish = (reply: Reply<Kind> | null): void => {
        watchdog.stop()
        signal.removeEventListener('abort', abort)
        worker.onmessage = null
        worker.onmessageerror = null
        if (reply && reply !== LOAD_FAILED) this.startIdling(worker)
        else worker.terminate()
        resolve(reply)
      }
      const abort = (): void => {
        post({ type: 'cancel', n })
        finish(ABORTED)
      }
      const fail = (): void => finish(null)
      const ping = (): void => post({ type: 'ping', n: 0 })
      const watchdog = createWatchdog({ nowMs: () => performance.now(), ping, onHang: fail })
      watchdog.watchNewWorker()
      signal.addEventListener('abort', abort)
      worker.onerror = ({ message }) => finish(message ? null : LOAD_FAILED) // Only an exception has a message.
      worker.onmessageerror = fail
      worker.onmessage = ({ data }: MessageEvent<FromWorker>) => {
        watchdog.onMessage(data)
        if (data.type === 'loadFailed') finish(LOAD_FAILED)
        if (data.type === 'part' && data.n === n) onPart?.(data.answer as QuestionMap[Kind]['answer'])
        if (data.type === 'answer' && data.n === n) finish(data)
      }
      post({ type: 'ask', n, question: question as Question })
    })
  }

  private startIdling(worker: Worker): void {
    const end = (): void => {
      this.stopIdling(worker)
      worker.terminate()
    }
    worker.onerror = end
    this.idle.set(worker, setTimeout(end, KEEP_WORKER_MS))
  }

  private stopIdling(worker: Worker): void {
    clearTimeout(this.idle.get(worker))
    this.idle.delete(worker)
  }
}
