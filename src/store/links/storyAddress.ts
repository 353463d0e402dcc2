/** URLs of the story, the introductory tour: `#/story` its opening, `#/story/7` a step, `#/story/end` the whole run. */
const NAMED_PAGES = ['end', 'submit', 'learn', 'examples', 'waiting', 'decide'] as const

/** The lab keeps this address for as long as it shows “Now you decide”. */
export const DECIDE_ADDRESS = '#/story/decide'

export type StoryAddress =
  | { readonly is: 'opening' | (typeof NAMED_PAGES)[number] }
  | { readonly is: 'step'; readonly n: number }

export function parseStoryAddress(hash: string): StoryAddress {
  const part = /^#\/story\/([\w-]+)/.exec(hash)?.[1] ?? ''
  const named = NAMED_PAGES.find((name) => name === part)
  if (named) return { is: named }
  const n = Number(part)
  return Number.isInteger(n) && n > 0 ? { is: 'step', n } : { is: 'opening' }
}

export function isStoryAddress(hash: string): boolean {
  return /^#\/story\b/.test(hash)
}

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
  // Back must find the opening, and from now on the lab opens at an address without a fragment, as it does at these.
  const opensLab = ['submit', 'learn', 'waiting'].includes(parseStoryAddress(location.hash).is)
  if (opensLab || !isStoryAddress(location.hash)) tryWrite('#/story', false)
  if (!tryWrite(labAddress, true)) location.hash = labAddress
}
