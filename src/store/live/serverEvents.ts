/**
 * Listens to the events of `mesoscope serve` while the tab is visible. A browser opens at most six HTTP/1.1 connections
 * to a host, over all its tabs, so the streams of hidden tabs would block the visible one.
 *
 * `onOpen` adds the listeners to each new stream. Its first event, `session`, has the server's current state.
 * Returns a function that stops listening.
 */
export function listenWhileVisible(onOpen: (source: EventSource) => void): () => void {
  let source: EventSource | null = null
  const followVisibility = (): void => {
    source?.close()
    source = document.hidden ? null : new EventSource('live/events')
    if (source) onOpen(source)
  }
  document.addEventListener('visibilitychange', followVisibility)
  followVisibility()
  return () => {
    document.removeEventListener('visibilitychange', followVisibility)
    source?.close()
  }
}
