/** Starts the simulator's worker. The first starts before the page's script, so that both are loaded in parallel. */
import type { FromWorker } from '#model/protocol.ts'

/** Makes the page offer a reload (`ui/shell/gone.js`): a new version may have replaced the files of this tab. */
const reportMissingFile = () => dispatchEvent(new Event('vite:preloadError'))

function makeSimulator(): Worker {
  const worker = new Worker(new URL('./worker/host.ts', import.meta.url), { type: 'module', name: 'simulator' })
  // An exception in the worker has a message; a script that could not be loaded has none.
  worker.addEventListener('error', ({ message }) => !message && reportMissingFile())
  worker.addEventListener(
    'message',
    ({ data }: MessageEvent<FromWorker>) => data.type === 'loadFailed' && reportMissingFile(),
  )
  return worker
}

let waiting: Worker | null = null

/** Called once, by the first script. */
export function startFirstWorker(): void {
  waiting = makeSimulator()
}

/** Keeps a worker that its user no longer needs for the next call of `takeSimulator`. */
export function giveSimulator(worker: Worker): void {
  waiting = worker
}

/** Returns the waiting worker, or a new one. */
export function takeSimulator(): Worker {
  const taken = waiting ?? makeSimulator()
  waiting = null
  return taken
}
