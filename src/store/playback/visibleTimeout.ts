/**
 * Like `setTimeout`, but a time that ends while the tab is hidden starts again when it is shown, so that nothing plays
 * unseen. Returns a function that cancels it.
 */
export function setVisibleTimeout(run: () => void, ms: number): () => void {
  let cancel: () => void
  const start = (): void => {
    const timer = setTimeout(() => (globalThis.document?.hidden ? awaitTab() : run()), ms)
    cancel = () => clearTimeout(timer)
  }
  const awaitTab = (): void => {
    document.addEventListener('visibilitychange', start, { once: true })
    cancel = () => document.removeEventListener('visibilitychange', start)
  }
  start()
  return () => cancel()
}
