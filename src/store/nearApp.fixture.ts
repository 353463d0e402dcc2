/** The page's store with the real simulator in the same thread; it runs when the test calls `work`. */
import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import type { FromWorker, ToWorker } from '#model/protocol.ts'
import { CLUSTER } from '#sim/components/index.ts'
import { RunManager } from '#worker/runManager.ts'
import { onTestFinished } from 'vitest'
import { makeApp, type App, type BrowserEnvironment } from './app.ts'
import { memoryStorage } from './persistence/memoryStorage.ts'

export interface NearApp {
  readonly app: App
  /** Delivers the pending messages to the simulator and runs it until it is idle. */
  readonly work: () => void
  /** Delivers them and runs one time slice, in which each reading of the clock takes `tickMs`. */
  readonly workOneSlice: (tickMs: number) => void
}

/** Parts of the browser's window that the store uses. */
const WINDOW = {
  navigator: { languages: ['en'] },
  location: { search: '', hash: '' },
  matchMedia: () => ({ matches: false }),
}

/** Contents of the browser's storage; empty by default. */
export type Browser = Pick<BrowserEnvironment, 'storage' | 'entryStorage'>

const FORGETFUL: Browser = {
  storage: { getItem: () => null, setItem: () => undefined, removeItem: () => undefined },
  entryStorage: memoryStorage(),
}

export function nearApp(browser: Browser = FORGETFUL): NearApp {
  const said: ToWorker[] = []
  const worker = {
    onmessage: null as ((event: { data: FromWorker }) => void) | null,
    postMessage: (message: ToWorker) => said.push(message),
    terminate: () => undefined,
  }
  let clock = 0
  let clockTickMs = 1
  const runManager = new RunManager(CLUSTER, {
    nowMs: () => (clock += clockTickMs),
    post: (data) => worker.onmessage?.({ data }),
  })
  // Further workers, which components start for their questions, never answer.
  const unused: unknown[] = [worker]
  const app = makeApp({
    makeWorker: () => (unused.pop() ?? { postMessage: () => undefined, terminate: () => undefined }) as Worker,
    ...browser,
    words: makeWords('en', en),
    window: WINDOW as unknown as Window,
  })
  app.client.start()
  onTestFinished(() => app.client.stop())
  const deliver = (): void => {
    for (const message of said.splice(0)) {
      if (message.type === 'open') runManager.open(message)
      if (message.type === 'goal') runManager.setGoal(message.run, message.untilMs, message.records, message.beside)
    }
  }
  const work = (): void => {
    deliver()
    while (runManager.busy) runManager.work()
  }
  const workOneSlice = (tickMs: number): void => {
    clockTickMs = tickMs
    deliver()
    runManager.work()
  }
  return { app, work, workOneSlice }
}
