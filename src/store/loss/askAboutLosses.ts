/** Asks a worker of its own what lost messages would do. The session is only read. */
import { getOrAdd } from '#base/collections.ts'
import type { Launch, Loss, LossAnswer, LossAnswers } from '#model/loss.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { App } from '../app.ts'
import { WorkerPool } from '../simulator/workerPool.ts'

export interface LossQuestion {
  readonly document: ScenarioDocument
  readonly launch: Launch | null
  readonly losses: readonly Loss[]
}

/** Stepping asks at every row, so a worker that has answered waits this long for the next question. */
const KEEP_WORKER_MS = 30_000

/** An edit makes a new document, so an answer is never stale. */
const ANSWERS = new WeakMap<ScenarioDocument, Map<string, LossAnswer>>()
const IDLE_WORKERS = new WeakMap<App, { readonly pool: WorkerPool; readonly timer: ReturnType<typeof setTimeout> }>()

const keyOf = (launch: Launch | null, loss: Loss | undefined): string => JSON.stringify([launch, loss])

/** The answers that are already computed, in the order of the losses. */
export function knownAnswers({ document, launch, losses }: LossQuestion): readonly (LossAnswer | undefined)[] {
  return losses.map((loss) => ANSWERS.get(document)?.get(keyOf(launch, loss)))
}

/** Computes the answers that are not known yet. Resolves to the reason of a failure, or else to null. */
export async function askAboutLosses(
  app: App,
  question: LossQuestion,
  signal: AbortSignal,
  onProgress: (simulatedMs: number) => void,
): Promise<string | null> {
  const { document, launch } = question
  const known = knownAnswers(question)
  const losses = question.losses.filter((_, index) => !known[index])
  if (losses.length === 0 || signal.aborted) return null
  const cache = getOrAdd(ANSWERS, document, () => new Map())
  const store = ({ answers, simulatedMs }: LossAnswers): void => {
    for (const [index, answer] of answers.entries()) getOrAdd(cache, keyOf(launch, losses[index]), () => answer)
    if (!signal.aborted) onProgress(simulatedMs)
  }
  const pool = takeIdleWorker(app) ?? new WorkerPool(app.makeWorker, 1)
  const stop = (): void => pool.stop()
  signal.addEventListener('abort', stop)
  const reply = await pool.ask({ kind: 'losses', text: JSON.stringify(document), launch, losses }, store)
  signal.removeEventListener('abort', stop)
  if (signal.aborted) return null
  takeIdleWorker(app)?.stop()
  IDLE_WORKERS.set(app, { pool, timer: setTimeout(() => takeIdleWorker(app)?.stop(), KEEP_WORKER_MS) })
  if (!reply.ok) return String(reply.answer)
  store(reply.answer)
  return null
}

function takeIdleWorker(app: App): WorkerPool | undefined {
  const idle = IDLE_WORKERS.get(app)
  IDLE_WORKERS.delete(app)
  clearTimeout(idle?.timer)
  return idle?.pool
}
