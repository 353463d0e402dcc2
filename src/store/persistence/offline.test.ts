import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { Intents } from '../session/intents.ts'
import { enableOfflineUse } from './offline.ts'

describe('registration of the service worker', () => {
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  const opened = (moment: () => number) => {
    const register = vi.fn(() => new Promise<ServiceWorkerRegistration>(() => undefined))
    enableOfflineUse({ navigator: { serviceWorker: { register } } } as unknown as Window, {} as Intents, () =>
      String(moment()),
    )
    return register
  }

  it('takes place 5 s after the page was opened if nothing moves', () => {
    const register = opened(() => 300)
    vi.advanceTimersByTime(4900)
    expect(register).not.toHaveBeenCalled()
    vi.advanceTimersByTime(200)
    expect(register).toHaveBeenCalledTimes(1)
  })

  it('waits while the run grows or plays', () => {
    const end = Date.now() + 9000
    const register = opened(() => Math.min(Date.now(), end))
    vi.advanceTimersByTime(9500)
    expect(register).not.toHaveBeenCalled()
    vi.advanceTimersByTime(1500)
    expect(register).toHaveBeenCalledTimes(1)
  })

  it('takes place after a minute beside a run that always grows', () => {
    const register = opened(() => Date.now())
    vi.advanceTimersByTime(70_000)
    expect(register).toHaveBeenCalledTimes(1)
  })
})
