/** Runs the latest deferred work after a pause, or at once on `flush`. */
export function createDebouncer(pauseMs: number) {
  let pendingWork: (() => void) | null = null
  let timer: ReturnType<typeof setTimeout> | undefined
  const cancel = (): void => {
    clearTimeout(timer)
    pendingWork = null
  }
  const flush = (): void => {
    const work = pendingWork
    cancel()
    work?.()
  }
  const defer = (work: () => void): void => {
    cancel()
    pendingWork = work
    timer = setTimeout(flush, pauseMs)
  }
  return { defer, flush, cancel, isPending: () => pendingWork !== null }
}
