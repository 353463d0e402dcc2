/** Loads the lab's files while the user is in the story, so that the lab opens quickly. */
export function prefetchLab(): void {
  if (!import.meta.env.PROD || !('serviceWorker' in navigator)) return
  // The service worker stores the whole page, which also makes it available offline.
  navigator.serviceWorker.register('./sw.js', { scope: './' }).catch(() => undefined)
}
