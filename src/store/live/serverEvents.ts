const RETRY_MS = 3000
/** Key in `sessionStorage`: whether the tab showed the live cluster when the page was left. */
export const WAS_SHOWN_KEY = 'mesoscope.wasLive'

/**
 * Listens to the events of `mesoscope serve` while the tab is visible. A browser opens at most six HTTP/1.1 connections
 * to a host, over all its tabs, so the streams of hidden tabs would block the visible one.
 *
 * `onOpen` adds the listeners to each new stream. Its first event, `session`, has the server's current state.
 * Returns a function that stops listening.
 */
export function listenWhileVisible(onOpen: (source: EventSource) => void): () => void {
  let source: EventSource | null = null
  let retry: ReturnType<typeof setTimeout> | undefined
  const followVisibility = (): void => {
    clearTimeout(retry)
    source?.close()
    source = document.hidden ? null : new EventSource('live/events')
    if (!source) return
    // A browser reconnects by itself, except after an HTTP error, such as a proxy's 502.
    source.addEventListener('error', () => {
      if (source?.readyState === EventSource.CLOSED) retry = setTimeout(followVisibility, RETRY_MS)
    })
    onOpen(source)
  }
  document.addEventListener('visibilitychange', followVisibility)
  followVisibility()
  return () => {
    document.removeEventListener('visibilitychange', followVisibility)
    clearTimeout(retry)
    source?.close()
  }
}
