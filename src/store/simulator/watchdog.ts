/** Pings a worker every second, and reports when it stays silent for too long. */

/** Time without an answer, ms, after which the worker counts as hung; only while the page is awake. */
const SILENCE_MS = 10_000
/** Limit for the first message of a new worker, whose script may still be loading over a slow network. */
const FIRST_ANSWER_MS = 30_000
const PING_MS = 1000
/** A gap this long between watchdog ticks means a suspended or overloaded page, and is not counted as silence. */
const LATE_MS = 1500

interface WatchdogHost {
  readonly nowMs: () => number
  readonly ping: () => void
  readonly onHang: () => void
}

export function createWatchdog({ nowMs, ping, onHang }: WatchdogHost) {
  let timer: ReturnType<typeof setInterval> | undefined
  let lastTickAt = 0
  let silentMs = 0
  let maxSilentMs = FIRST_ANSWER_MS
  let isAwaitingPong = false
  const tick = (): void => {
    const elapsedMs = nowMs() - lastTickAt
    lastTickAt += elapsedMs
    if (!isAwaitingPong) {
      isAwaitingPong = true
      silentMs = 0
      return ping()
    }
    if (elapsedMs < LATE_MS) silentMs += elapsedMs
    if (silentMs > maxSilentMs) onHang()
  }
  return {
    watchNewWorker(): void {
      maxSilentMs = FIRST_ANSWER_MS
      isAwaitingPong = false
      timer ??= setInterval(tick, PING_MS)
    },
    onMessage({ type }: { readonly type: string }): void {
      silentMs = 0
      maxSilentMs = SILENCE_MS
      if (type === 'pong') isAwaitingPong = false
    },
    stop(): void {
      clearInterval(timer)
      timer = undefined
    },
  }
}
