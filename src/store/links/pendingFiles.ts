/** Keeps files that were dropped or pasted on the opening page until the lab can open them. */
import { type Source, sourcesIn } from './sources.ts'

export interface Held {
  readonly sources: Promise<readonly Source[]> | null
  readonly text: string
}

let held: Held | null = null

/** Must be called during the event: the browser clears its data afterwards. */
export function heldIn(data: DataTransfer): Held {
  return { sources: data.files.length > 0 ? sourcesIn(data) : null, text: data.getData('text/plain') }
}

/** Keeps the event's files or text; returns false if there are none. */
export function hold(data: DataTransfer | null): boolean {
  const found = data && heldIn(data)
  if (!found || (found.sources === null && found.text.trim() === '')) return false
  held = found
  return true
}

export function takeHeld(): Held | null {
  const taken = held
  held = null
  return taken
}
