/** Entry point of the Web Worker: handles the page's messages, and runs simulations and questions in time slices. */
import { compiledStepper } from '#sim/charts/compile.ts'
import { CORE } from '#sim/components/cluster.ts'
import { ComponentLoader } from '#sim/components/loading.ts'
import type { FromWorker, ToWorker } from '#model/protocol.ts'
import type { Question } from '#model/questions.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { type Open, RunManager } from './runManager.ts'
import type { Questions } from './questions.ts'

const scope = globalThis as unknown as DedicatedWorkerGlobalScope

/** Downloads the definitions of the components that a scenario needs beyond those in `CORE`. */
const componentLoader = new ComponentLoader()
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
    // A partial answer, while the work goes on.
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

/** Starts a run, or starts it again after an edit. `epoch` numbers the edits, so that the page can drop old replies. */
async function open(request: Open): Promise<void> {
  const parsed = parseScenario(request.text)
  try {
    if (parsed.ok) runManager.cluster = await componentLoader.loadFor(parsed.value)
  } catch {
    return scope.postMessage({ type: 'crashed', run: request.run, epoch: request.epoch } satisfies FromWorker)
  }
  // For an invalid scenario, this reports the issues.
  runManager.open(request, parsed)
}

async function handle(message: ToWorker): Promise<void> {
  switch (message.type) {
    case 'open':
      await open(message)
      break
    case 'goal':
      // How far to simulate. `beside` marks the second run of a comparison, which has the lower priority.
      runManager.setGoal(message.run, message.untilMs, message.records, message.beside)
      break
    case 'rest':
      // Playback has paused, so the user may edit the run at this time.
      runManager.prepareCheckpointAt(message.run, message.atMs)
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
