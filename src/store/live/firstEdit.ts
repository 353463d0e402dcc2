/** Lets the landing page notice the first API request that changes the cluster of `mesoscope serve`. */
import { listenWhileVisible } from './serverEvents.ts'

/** Calls `changed` at most once, and only before the user's first click or key press. */
export function onFirstEdit(changed: () => void): void {
  if (!document.querySelector('meta[name="mesoscope-live"]')) return
  const onEdit = (): void => {
    stop()
    changed()
  }
  const stop = listenWhileVisible((source) => {
    source.addEventListener('edit', onEdit)
    source.addEventListener('session', ({ data }: MessageEvent<string>) => {
      // `shown`: the server was started with a cluster that is too large for a link.
      const { shown, edits } = JSON.parse(data) as { readonly shown: boolean; readonly edits: number }
      if (shown || edits > 0) onEdit()
    })
  })
  for (const name of ['pointerdown', 'keydown']) window.addEventListener(name, stop, { once: true, capture: true })
}
