/** Starts the simulator's worker. The first starts before the page's script, so that both are loaded in parallel. */
export function makeSimulator(): Worker {
  return new Worker(new URL('./worker/host.ts', import.meta.url), { type: 'module', name: 'simulator' })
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
