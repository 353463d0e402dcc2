/**
 * Registers the service worker, which makes the page work offline. A notice reports a new version; the page never
 * reloads by itself.
 */
import type { Intents } from '../session/intents.ts'

/** Delay of the registration, ms, so that it does not slow down the first render. */
const REGISTER_DELAY_MS = 5000
/** The registration then waits for a second without activity, but not forever: a live cluster is never quiet. */
const QUIET_MS = 1000
const MAX_WAITS = 60

/** Interval and number of retries if the network is unavailable. */
const RETRY_MS = 30_000
const MAX_TRIES = 10

/**
 * Registers the service worker, which downloads all files of the page, once the run is computed and paused. Without
 * browser support the page works online only. `activityKey` changes while the run grows or the cursor moves.
 */
export function enableOfflineUse({ navigator }: Window, intents: Intents, activityKey: () => string): void {
  if (!('serviceWorker' in navigator)) return
  const { serviceWorker } = navigator
  let tries = 0
  let isWatched = false
  const retry = (): void => {
    if (tries < MAX_TRIES) setTimeout(register, RETRY_MS)
  }
  const register = (): void => {
    tries += 1
    serviceWorker.register('./sw.js', { scope: './' }).then((registration) => {
      if (!isWatched) watchUpdates(registration, serviceWorker, intents)
      isWatched = true
      whenInstallFails(registration, retry)
    }, retry)
  }
  const registerWhenQuiet = (waits: number): void => {
    const keyBefore = activityKey()
    const check = () => (activityKey() === keyBefore || waits === MAX_WAITS ? register() : registerWhenQuiet(waits + 1))
    setTimeout(check, QUIET_MS)
  }
  setTimeout(() => registerWhenQuiet(0), REGISTER_DELAY_MS - QUIET_MS)
}

/** Calls `retry` if the first installation failed because a file could not be loaded. */
function whenInstallFails({ installing, active }: ServiceWorkerRegistration, retry: () => void): void {
  if (active) return
  installing?.addEventListener('statechange', () => {
    if (installing.state === 'redundant') retry()
  })
}

/** Time allowed for the new service worker to take over; an uncontrolled tab gets no event for that. */
const TAKEOVER_TIMEOUT_MS = 3000

/**
 * Activates a new version. A plain reload would still be served by the old service worker while one of its pages is
 * open; so the new worker is told to take over, and the page reloads afterwards.
 */
function takeOver(registration: ServiceWorkerRegistration, container: ServiceWorkerContainer): void {
  // Another tab has already activated the new worker, so no event will follow.
  if (!registration.waiting) return location.reload()
  container.addEventListener('controllerchange', () => location.reload(), { once: true })
  registration.waiting.postMessage({ type: 'SKIP_WAITING' })
  setTimeout(() => location.reload(), TAKEOVER_TIMEOUT_MS)
}

function watchUpdates(registration: ServiceWorkerRegistration, container: ServiceWorkerContainer, intents: Intents) {
  const button = { label: 'notice.fresh.use', run: () => takeOver(registration, container) } as const
  const announceUpdate = (): void => intents.notify({ key: 'notice.fresh', params: {}, tone: 'info', button })
  if (registration.waiting && container.controller) announceUpdate()
  registration.addEventListener('updatefound', () => {
    const newWorker = registration.installing
    newWorker?.addEventListener('statechange', () => {
      // The very first version is no update and causes no notice.
      if (newWorker.state === 'installed' && container.controller) announceUpdate()
    })
  })
}
