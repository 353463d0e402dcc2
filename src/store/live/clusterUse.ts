/** Lets the opening page notice that clients use the cluster of `mesoscope serve`. */
import { tryStorage } from '../persistence/failure.ts'
import { listenWhileVisible, WAS_SHOWN_KEY } from './serverEvents.ts'

/** Calls `offer` once the cluster has been changed, and `show` if that happens before the first click or key press. */
export function watchClusterUse(offer: () => void, show: () => void): () => void {
  if (!document.querySelector('meta[name="mesoscope-live"]')) return () => undefined
  // This page opens a link by a reload, after which the cluster must not come back.
  tryStorage(() => sessionStorage.removeItem(WAS_SHOWN_KEY))
  let isUntouched = true
  let editsAtLoad: number | undefined
  const onEdit = (): void => {
    offer()
    if (isUntouched) show()
  }
  for (const name of ['pointerdown', 'keydown'])
    window.addEventListener(name, () => (isUntouched = false), { once: true, capture: true })
  return listenWhileVisible((source) => {
    source.addEventListener('edit', onEdit)
    source.addEventListener('session', ({ data }: MessageEvent<string>) => {
      // `shown`: the server was started with a cluster that its printed address cannot hold.
      const { shown, edits } = JSON.parse(data) as { readonly shown: boolean; readonly edits: number }
      editsAtLoad ??= edits
      if (edits > editsAtLoad || (shown && !location.hash)) onEdit()
      else if (edits > 0 || shown) offer()
    })
  })
}
