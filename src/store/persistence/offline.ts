/**
 * Registers the service worker, which makes the page work offline. A notice reports a new version; the page never
 * reloads by itself.
 */
import type { Intents } from '../session/intents.ts'
import { watchUpdates } from './updates.ts'

/** Delay of the registration, ms, so that it does not slow down the first render. */
const REGISTER_DELAY_MS = 5000
/** The registration then waits for a second without activity, but not forever: a real-time run is never quiet. */
const QUIET_MS = 1000
const MAX_QUIET_CHECKS = 60

/** Interval and number of retries if the network is unavailable. */
const RETRY_MS = 30_000
const MAX_TRIES = 10

/**
 * Registers the service worker once the page is quiet, because it then downloads all files. `activityKey` returns
 * another value whenever the simulation or the playback advances. Without browser support the page works online only.
 */
export function enableOfflineUse({ navigator }: Window, intents: Intents, activityKey: () => string): void {
  if (!('serviceWorker' in navigator)) return
  const { serviceWorker } = navigator
  let tries = 0
  let isWatchingUpdates = false
  const offerUpdate = (run: () => void): void =>
    intents.notify({ key: 'notice.fresh', params: {}, tone: 'info', button: { label: 'notice.fresh.use', run } })
  const retry = (): void => {
    if (tries < MAX_TRIES) setTimeout(register, RETRY_MS)
  }
  const register = (): void => {
    tries += 1
    serviceWorker.register('./sw.js', { scope: './' }).then((registration?: ServiceWorkerRegistration) => {
      // A browser under automation may block service workers by registering nothing.
      if (!registration) return
      if (!isWatchingUpdates) watchUpdates(registration, serviceWorker, offerUpdate)
      isWatchingUpdates = true
      whenInstallFails(registration, retry)
    }, retry)
  }
  const registerWhenQuiet = (checkCount: number): void => {
    const keyBefore = activityKey()
    const check = () =>
      activityKey() === keyBefore || checkCount === MAX_QUIET_CHECKS ? register() : registerWhenQuiet(checkCount + 1)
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
