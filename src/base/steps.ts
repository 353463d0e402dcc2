/** Long computations are generators that yield every 1 or 2 ms, so that the page or worker stays responsive. */

/** Runs such a generator to its end without pausing, and returns its result. */
export function runToCompletion<T>(steps: Generator<unknown, T>): T {
  for (;;) {
    const { done, value } = steps.next()
    if (done === true) return value
  }
}
