/**
 * Seeded random streams. The state of a stream is one uint32, so that a checkpoint can store and compare it. The
 * generator is `mulberry32`: good enough for latencies and shuffles, and equal on every machine.
 */
export interface RngState {
  /** uint32 */
  s: number
}

/**
 * 32-bit FNV-1a hash of a text. Streams are seeded by the name of their owner, so that an additional agent does not
 * shift the draws of others.
 */
export function hashText(text: string): number {
  let h = 0x811c9dc5
  for (let i = 0; i < text.length; i += 1) {
    h ^= text.charCodeAt(i)
    h = Math.imul(h, 0x01000193)
  }
  return h >>> 0
}

/** Creates the stream of a name. Equal for composed and decomposed letters (`ä` as one character or as two). */
export function makeRng(seed: number, name: string): RngState {
  const mixed = Math.imul(hashText(name.normalize()) ^ Math.imul(seed >>> 0, 0x9e3779b1), 0x85ebca6b)
  return { s: (mixed ^ (mixed >>> 13)) >>> 0 }
}

/** Draws the next uint32 and advances the stream. */
export function nextUint32(rng: RngState): number {
  rng.s = (rng.s + 0x6d2b79f5) >>> 0
  let t = rng.s
  t = Math.imul(t ^ (t >>> 15), t | 1)
  t ^= t + Math.imul(t ^ (t >>> 7), t | 61)
  return (t ^ (t >>> 14)) >>> 0
}

/** Draws a uniform whole number in [low, high], both included. */
export function nextInt(rng: RngState, low: number, high: number): number {
  if (high <= low) return low
  return low + Math.floor((nextUint32(rng) / 2 ** 32) * (high - low + 1))
}

/** Shuffles in place (Fisher–Yates). */
export function shuffle<T>(rng: RngState, items: T[]): T[] {
  for (let i = items.length - 1; i > 0; i -= 1) {
    const j = nextInt(rng, 0, i)
    const held = items[i] as T
    items[i] = items[j] as T
    items[j] = held
  }
  return items
}

/** Draws a uuid in the format of version 4: lower case, 36 characters. */
export function nextUuid(rng: RngState): string {
  const hex = [nextUint32(rng), nextUint32(rng), nextUint32(rng), nextUint32(rng)]
    .map((word) => word.toString(16).padStart(8, '0'))
    .join('')
  const variant = '89ab'[parseInt(hex[16] as string, 16) & 3]
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-${variant}${hex.slice(17, 20)}-${hex.slice(20, 32)}`
}
