import type { Resource, Resources } from '#model/resources.ts'

/** Takes an amount from an offer's entries of one scalar, in their order. Returns less if they do not suffice. */
export function takeAmount(entries: Resources, wantedMilli: number): Resources {
  const taken: Resource[] = []
  let leftMilli = wantedMilli
  for (const entry of entries) {
    const milli = Math.min(leftMilli, entry.milli)
    if (milli > 0) taken.push({ ...entry, milli })
    leftMilli -= milli
  }
  return taken
}
