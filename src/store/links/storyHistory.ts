/** Writes the story's addresses to the browser's history. */
import { isStoryAddress, parseStoryAddress } from './storyAddress.ts'

/** Safari throws after 100 changes of the history in 30 s. After a burst, the story therefore writes once a second. */
const BURST = { writes: 40, ms: 30_000 }
const THROTTLE_MS = 1000
let writeTimes: readonly number[] = []
/** `from` is the address at which the write was planned. */
let planned: { readonly from: string; readonly to: string; readonly isNewEntry: boolean } | null = null

/** Returns false if the browser refuses. */
function tryWrite(to: string, isNewEntry: boolean): boolean {
  writeTimes = [...writeTimes, performance.now()].slice(-BURST.writes)
  try {
    history[isNewEntry ? 'pushState' : 'replaceState'](null, '', to)
    return true
  } catch {
    return false
  }
}

/** A write is dropped if the user has navigated meanwhile. */
function writePlanned(): void {
  if (planned?.from === location.hash && planned.to !== (location.hash || '#/story'))
    tryWrite(planned.to, planned.isNewEntry)
  planned = null
}

/**
 * Writes the address of a story page. Moving on within the story replaces the history entry, so that Back leaves the
 * story at once.
 */
export function writeStoryAddress(part: string, isNewEntry: boolean): void {
  const earlier = planned
  const to = part === '' ? '#/story' : `#/story/${part}`
  planned = { from: location.hash, to, isNewEntry: isNewEntry || earlier?.isNewEntry === true }
  if (earlier) return
  const isBurst = performance.now() - (writeTimes.at(-BURST.writes) ?? -Infinity) < BURST.ms
  if (isBurst) setTimeout(writePlanned, THROTTLE_MS)
  else writePlanned()
}

/** Adds the lab's entry to the history. */
export function leaveStoryAddress(labAddress: string): void {
  writePlanned()
  // The lab takes over this entry, so that a reload does not add another one.
  if (parseStoryAddress(location.hash).is === 'decide' && tryWrite(labAddress, false)) return
  // Back must find the opening, but these addresses lead on to the lab. So can the plain one, under `mesoscope serve`.
  const opensLab = ['submit', 'learn', 'waiting'].includes(parseStoryAddress(location.hash).is)
  if (opensLab || !isStoryAddress(location.hash)) tryWrite('#/story', false)
  if (!tryWrite(labAddress, true)) location.hash = labAddress
}
