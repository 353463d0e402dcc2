import { afterEach, beforeEach, expect, it, vi } from 'vitest'

beforeEach(() => void vi.useFakeTimers().resetModules())
afterEach(() => void vi.useRealTimers().unstubAllGlobals())

/** A browser whose history throws after a number of writes. */
async function browser(limit: number) {
  const location = { hash: '#/story/1' }
  let writes = 0
  const write = (_state: null, _title: string, hash: string): void => {
    if ((writes += 1) > limit) throw new Error('SecurityError')
    location.hash = hash
  }
  vi.stubGlobal('location', location).stubGlobal('history', { pushState: write, replaceState: write })
  return { location, ...(await import('./storyHistory.ts')) }
}

it('stays within Safari’s limit while a key repeats for 30 s, and ends at the last page', async () => {
  const { location, writeStoryAddress } = await browser(100)
  for (let press = 0; press < 1000; press += 1) {
    writeStoryAddress(String(1 + (press % 12)), false)
    vi.advanceTimersByTime(30)
  }
  writeStoryAddress('end', false)
  vi.runAllTimers()
  expect(location.hash).toBe('#/story/end')
})

it.each([0, 100])('reaches the lab and stays there, if the history allows %i writes', async (limit) => {
  const { location, writeStoryAddress, leaveStoryAddress } = await browser(limit)
  for (let press = 0; press < 60; press += 1) writeStoryAddress(String(1 + (press % 12)), false)
  leaveStoryAddress('#/s/playground')
  vi.runAllTimers()
  expect(location.hash).toBe('#/s/playground')
})
