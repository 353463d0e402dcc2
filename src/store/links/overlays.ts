/** Overlays cover the run but have no address: dialogs, a presentation, and the panels of a small screen. */
const closers: (() => void)[] = []

/** Lets the browser's Back close an overlay, until the returned function is called. */
export function registerOverlay(close: () => void): () => void {
  closers.push(close)
  return () => void closers.splice(closers.indexOf(close), 1)
}

/** Closes the overlay that opened last. Returns false if none is open. */
export function closeTopOverlay(): boolean {
  const close = closers.at(-1)
  close?.()
  return close !== undefined
}
