/**
 * Offers that a driver has forwarded and whose answer is still open, with the addresses of their agents. A `Map` would
 * have to hash millions of new ids in a large simulation. A scheduler mostly answers in the order of the offers, so a
 * list finds each offer next to the previous one. Source: sched.cpp, savedOffers.
 */
export interface SavedOffer {
  readonly id: string
  readonly slaveId: string
  /** Address of the agent. */
  readonly pid: string
}

export interface SavedOffers {
  /** Oldest first; null for an answered offer. */
  entries: (SavedOffer | null)[]
  /** Index of the offer that was looked up last. */
  lastFound: number
  size: number
}

export function makeSavedOffers(): SavedOffers {
  return { entries: [], lastFound: 0, size: 0 }
}

export function saveOffer(saved: SavedOffers, offer: SavedOffer): void {
  saved.entries.push(offer)
  saved.size += 1
}

export function savedOffer(saved: SavedOffers, id: string): SavedOffer | null {
  return saved.entries[indexOf(saved, id)] ?? null
}

/** Removes an offer. Does nothing if it is not saved. */
export function forgetOffer(saved: SavedOffers, id: string): void {
  const index = indexOf(saved, id)
  if (index < 0) return
  saved.entries[index] = null
  saved.size -= 1
  const answered = saved.entries.length - saved.size
  if (saved.size > 0 && answered < saved.size + COMPACTION_SLACK) return
  saved.entries = saved.entries.filter((offer) => offer !== null)
  saved.lastFound = 0
}

/** `entries` is compacted once answered offers outnumber the open ones by this many. */
const COMPACTION_SLACK = 64

/** Searches from the last look-up to the end, then from the start. */
function indexOf(saved: SavedOffers, id: string): number {
  const { entries, lastFound } = saved
  for (let k = 0; k < entries.length; k += 1) {
    const index = lastFound + k < entries.length ? lastFound + k : lastFound + k - entries.length
    if (entries[index]?.id !== id) continue
    saved.lastFound = index
    return index
  }
  return -1
}
