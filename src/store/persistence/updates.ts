/** Notices when the service worker has downloaded a new version of the page. */

/** We reload after this time anyway, because a tab without a service worker gets no `controllerchange` event. */
const TAKEOVER_TIMEOUT_MS = 3000

/**
 * Activates a new version. A plain reload would still be served by the old service worker while one of its pages is
 * open; so the new worker is told to take over, and the page reloads afterwards.
 */
function activateNewVersion(registration: ServiceWorkerRegistration, container: ServiceWorkerContainer): void {
  // Another tab has already activated the new worker, so no event will follow.
  if (!registration.waiting) return location.reload()
  container.addEventListener('controllerchange', () => location.reload(), { once: true })
  registration.waiting.postMessage({ type: 'SKIP_WAITING' })
  setTimeout(() => location.reload(), TAKEOVER_TIMEOUT_MS)
}

/** Calls `offer` when a new version is ready. Its argument switches to that version, and reloads the page. */
export function watchUpdates(
  registration: ServiceWorkerRegistration,
  container: ServiceWorkerContainer,
  offer: (activate: () => void) => void,
): void {
  const offerIfInstalled = (worker: ServiceWorker | null): void => {
    // The very first version is no update and causes no notice.
    if (worker?.state === 'installed' && container.controller) offer(() => activateNewVersion(registration, container))
  }
  const watchDownload = (): void => {
    const worker = registration.installing
    worker?.addEventListener('statechange', () => offerIfInstalled(worker))
  }
  offerIfInstalled(registration.waiting)
  // The browser checks for an update when the page opens, so a download may already have begun.
  watchDownload()
  registration.addEventListener('updatefound', watchDownload)
}
