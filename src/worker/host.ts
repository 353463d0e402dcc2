/** Entry point of the Web Worker: handles the page's messages, and runs simulations and questions in time slices. */
import { compiledStepper } from '#sim/charts/compile.ts'
import { CORE } from '#sim/components/cluster.ts'
import { LoadingCluster } from '#sim/components/loading.ts'
import type { FromWorker, ToWorker } from '#model/protocol.ts'
import type { Question } from '#model/questions.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { type Open, RunManager } from './runManager.ts'
import type { Questions } from './questions.ts'

const scope = globalThis as unknown as DedicatedWorkerGlobalScope

const componentLoader = new LoadingCluster()
const runManager = new RunManager(CORE, {
  nowMs: () => performance.now(),
  post: (message: FromWorker, transfer: ArrayBuffer[]) => scope.postMessage(message, transfer),
})

// Compiles the state machines while the page is still starting, so that the first run need not wait for that.
for (const { machine } of CORE.definitions.values()) compiledStepper(machine)

const SLICE_MS = 10

/** The queue of the page's analysis requests, such as a search for fixes. `n` pairs an answer with its request. */
let questions: Questions | null = null

/** Loads the analysis layer with the first question, so that the first run does not wait for it. */
const loadQuestions = async (): Promise<Questions> => {
  const { Questions: Loaded } = await import('./questions.ts')
  questions ??= new Loaded(
    () => performance.now(),
    (n, reply) => scope.postMessage({ type: 'answer', n, ...reply } satisfies FromWorker),
    (n, answer) => scope.postMessage({ type: 'part', n, answer } satisfies FromWorker),
  )
  return questions
}

/** Yields through a `MessageChannel`, so that queued messages of the page are handled between two slices. */
const nextSlice = new MessageChannel()
let isScheduled = false

function schedule(): void {
  if (isScheduled || !(runManager.busy || questions?.busy)) return
  isScheduled = true
  nextSlice.port2.postMessage(null)
}

nextSlice.port1.onmessage = () => {
  isScheduled = false
  runManager.work()
  questions?.work(SLICE_MS)
  schedule()
}

async function ask(n: number, question: Question): Promise<void> {
  try {
    const loaded = await loadQuestions()
    loaded.ask(n, question)
    schedule()
  } catch (error) {
    scope.postMessage({ type: 'answer', n, ok: false, answer: String(error) } satisfies FromWorker)
  }
}

async function open(request: Open): Promise<void> {
  const parsed = parseScenario(request.text)
  const cluster = parsed.ok ? await componentLoader.loadFor(parsed.value).catch(() => null) : runManager.cluster
  const { run, epoch } = request
  if (!cluster) return scope.postMessage({ type: 'crashed', run, epoch } satisfies FromWorker)
  runManager.cluster = cluster
  runManager.open(request, parsed)
}

async function handle(message: ToWorker): Promise<void> {
  switch (message.type) {
    case 'open':
      await open(message)
      break
    case 'goal':
      runManager.goal(message.run, message.untilMs, message.records, message.beside)
      break
    case 'rest':
      runManager.rest(message.run, message.atMs)
      break
    case 'close':
      runManager.close(message.run)
      break
    case 'ping':
      scope.postMessage({ type: 'pong', n: message.n } satisfies FromWorker)
      break
    case 'ask':
      void ask(message.n, message.question)
      break
  }
  schedule()
}

let messageQueue = Promise.resolve()

// Messages keep their order while the code of components is loading. After an error the page starts a new worker.
scope.onmessage = ({ data }: MessageEvent<ToWorker>) => {
  messageQueue = messageQueue.then(() => handle(data)).catch(reportError)
}
