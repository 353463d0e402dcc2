/** Simulates the launches shown on the landing page, in a worker that the full simulator (the lab) can take over. */
import { SimClient } from '#store/simulator/simClient.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { TraceStore } from '#model/trace/store.ts'

const RUN = 'story'
const PARENT_RUN = null
const NO_LIMIT = Number.MAX_SAFE_INTEGER

export type StoryRun = ReturnType<typeof startRun>

/** `Promise.withResolvers`, which ES2023 lacks. */
function deferred() {
  let settle!: { readonly resolve: () => void; readonly reject: (error: Error) => void }
  const promise = new Promise<void>((resolve, reject) => void (settle = { resolve, reject }))
  return { promise, ...settle }
}

/** The worker simulates one document at a time, each as a new epoch of the same run. The story's comes first. */
export function startRun(makeWorker: () => Worker) {
  const ready = deferred()
  let current = { epoch: 1, trace: new TraceStore(), finished: deferred() }
  const { trace, finished } = current
  const failure = deferred()
  const fail = (message?: string): void =>
    [ready, current.finished, failure].forEach(({ reject }) => reject(new Error(message)))
  const client = new SimClient(makeWorker, {
    onReset: (_, records, strings) => current.trace.truncate(records, strings),
    onChunk: (_, chunk) => current.trace.append(chunk),
    onProgress: (_, __, halted) => {
      if (trace.count > 0) ready.resolve()
      if (halted !== null) current.finished.resolve()
    },
    onIssues: (_, issues) => fail(issues.map(({ message }) => message).join('\n')),
    onCrash: (_, message) => fail(message),
    onRestart: () => undefined,
  })
  const runToEnd = (document: ScenarioDocument): void => {
    client.open(RUN, current.epoch, JSON.stringify(document), PARENT_RUN)
    client.setGoal(RUN, NO_LIMIT, NO_LIMIT)
  }
  let queue: Promise<unknown> = finished.promise
  const simulate = (document: ScenarioDocument): Promise<TraceStore> => {
    const result = queue.then(async () => {
      client.close(RUN)
      current = { epoch: current.epoch + 1, trace: new TraceStore(), finished: deferred() }
      runToEnd(document)
      await current.finished.promise
      return current.trace
    })
    queue = result
    return result
  }
  client.start()
  runToEnd(FIRST_APP)
  return {
    /** The story's run. */
    trace,
    /** Runs a further document, which must have an end. */
    simulate,
    /** Resolves when the run has its first records. */
    ready: ready.promise,
    /** Resolves when the run has ended. */
    finished: finished.promise,
    /** Resolves with the first error of any run. */
    failed: new Promise<Error>((resolve) => void failure.promise.catch(resolve)),
    /** Returns the worker without ending it, so that the lab can use it. */
    release: () => client.handOverWorker(),
    /** Resolves `ready` for a run that was released before it had records. */
    markReady: ready.resolve,
  }
}
