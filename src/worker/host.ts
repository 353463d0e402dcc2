/** Entry point of the Web Worker: handles the page's messages, and runs simulations and questions in time slices. */
import { compiledStepper } from '#sim/charts/compile.ts'
import { CORE } from '#sim/components/cluster.ts'
import { ComponentLoader } from '#sim/components/loading.ts'
import type { FromWorker, ToWorker } from '#model/protocol.ts'
import type { Question } from '#model/questions.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { type Open, RunManager } from './runManager.ts'
import type * as QuestionsModule from './questions.ts'

const scope = globalThis as unknown as DedicatedWorkerGlobalScope
const nowMs = (): number => performance.now()
const post = (message: FromWorker, transfer: ArrayBuffer[] = []): void => scope.postMessage(message, transfer)

/** Downloads the definitions of the components that a scenario needs beyond those in `CORE`. */
const componentLoader = new ComponentLoader()
const runManager = new RunManager(CORE, { nowMs, post })

// Compiles the state machines while the page is still starting, so that the first run need not wait for that.
for (const { machine } of CORE.definitions.values()) compiledStepper(machine)

const QUESTION_SLICE_MS = 10

/** The queue of the page's analysis requests, such as a search for fixes. `n` pairs an answer with its request. */
let questions: QuestionsModule.Questions | null = null

/** Yields through a `MessageChannel`, so that queued messages of the page are handled between two slices. */
const sliceChannel = new MessageChannel()
let isScheduled = false

function scheduleSlice(): void {
  if (isScheduled || !(runManager.busy || questions?.busy)) return
  isScheduled = true
  sliceChannel.port2.postMessage(null)
}

sliceChannel.port1.onmessage = () => {
  isScheduled = false
  runManager.work()
  questions?.work(QUESTION_SLICE_MS)
  scheduleSlice()
}

let questionsModule: Promise<typeof QuestionsModule> | undefined

/** Loads the analysis layer with the first question, so that the first run does not wait for it. */
async function ask(n: number, question: Question): Promise<void> {
  try {
    const module = await (questionsModule = import('./questions.ts')).catch(() => null)
    if (!module) return post({ type: 'loadFailed' })
    questions ??= new module.Questions(nowMs, post)
    questions.ask(n, question)
    scheduleSlice()
  } catch (error) {
    post({ type: 'answer', n, ok: false, answer: String(error) })
  }
}

/** Waits for the same module as `ask`, so that it cannot overtake its question. */
async function cancel(n: number): Promise<void> {
  await questionsModule?.catch(() => undefined)
  questions?.cancel(n)
}

/** Starts a run, or starts it again after an edit. `epoch` numbers the edits, so that the page can drop old replies. */
async function openRun(request: Open): Promise<void> {
  const parsed = parseScenario(request.text)
  try {
    if (parsed.ok) runManager.cluster = await componentLoader.loadFor(parsed.value)
  } catch {
    return post({ type: 'crashed', run: request.run, epoch: request.epoch })
  }
  // For an invalid scenario, this reports the issues.
  runManager.open(request, parsed)
}

function handle(message: ToWorker): Promise<void> | void {
  switch (message.type) {
    case 'open':
      return openRun(message)
    case 'goal':
      // How far to simulate. `beside` marks the second run of a comparison, which has the lower priority.
      return runManager.setGoal(message.run, message.untilMs, message.records, message.beside)
    case 'rest':
      // Playback has paused, so the user may edit the run at this time.
      return runManager.prepareCheckpointAt(message.run, message.atMs)
    case 'close':
      return runManager.close(message.run)
    case 'ping':
      return post({ type: 'pong', n: message.n })
    case 'ask':
      return void ask(message.n, message.question)
    case 'cancel':
      return void cancel(message.n)
  }
}

let messageQueue = Promise.resolve()

// Messages keep their order while the code of components is loading. After an error the page starts a new worker.
scope.onmessage = ({ data }: MessageEvent<ToWorker>) => {
  messageQueue = messageQueue
    .then(() => handle(data))
    .then(scheduleSlice)
    .catch(reportError)
}
