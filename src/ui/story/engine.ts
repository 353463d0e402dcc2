/** Simulates the launch shown on the landing page, in a worker that the full simulator (the lab) can take over. */
import { SimClient } from '#store/simulator/simClient.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { TraceStore } from '#model/trace/store.ts'

const RUN = 'story'
/** The run is never edited, so it stays in its first epoch, and it is no branch of another run. */
const EPOCH = 1
const PARENT_RUN = null
const NO_LIMIT = Number.MAX_SAFE_INTEGER

export type StoryRun = ReturnType<typeof startRun>

/** `Promise.withResolvers`, which ES2023 lacks. */
function deferred() {
  let settle!: { readonly resolve: () => void; readonly reject: (error: Error) => void }
  const promise = new Promise<void>((resolve, reject) => void (settle = { resolve, reject }))
  return { promise, ...settle }
}

export function startRun(makeWorker: () => Worker) {
  const trace = new TraceStore()
  const ready = deferred()
  const finished = deferred()
  const fail = (message?: string): void => [ready, finished].forEach(({ reject }) => reject(new Error(message)))
  const client = new SimClient(makeWorker, {
    onReset: (_, records, strings) => trace.truncate(records, strings),
    onChunk: (_, chunk) => trace.append(chunk),
    onProgress: (_, __, halted) => {
      if (trace.count > 0) ready.resolve()
      if (halted !== null) finished.resolve()
    },
    onIssues: (_, issues) => fail(issues.map(({ message }) => message).join('\n')),
    onCrash: (_, message) => fail(message),
    onRestart: () => undefined,
  })
  client.start()
  client.open(RUN, EPOCH, JSON.stringify(FIRST_APP), PARENT_RUN)
  // Simulate to the end: neither virtual time nor the number of records is limited.
  client.setGoal(RUN, NO_LIMIT, NO_LIMIT)
  return {
    trace,
    /** Resolves when the run has its first records. */
    ready: ready.promise,
    /** Resolves when the run has ended. */
    finished: finished.promise,
    /** Returns the worker without ending it, so that the lab can use it. */
    release: () => client.handOverWorker(),
    /** Resolves `ready` for a run that was released before it had records. */
    markReady: ready.resolve,
  }
}
