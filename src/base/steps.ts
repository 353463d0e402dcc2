/** Work that is split into steps of one or two ms, so that the page can draw, or the worker answer, in between. */

/** Runs all steps at once. */
export function atOnce<T>(steps: Generator<unknown, T>): T {
  for (;;) {
    const { done, value } = steps.next()
    if (done === true) return value
  }
}
