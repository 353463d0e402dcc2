/** Keeps files that were dropped or pasted on the landing page until the simulator has loaded and can open them. */
import { type Source, sourcesIn } from './sources.ts'

export interface DroppedData {
  readonly sources: Promise<readonly Source[]> | null
  readonly text: string
}

let held: DroppedData | null = null

/** Must be called during the event: the browser clears its data afterwards. */
export function readDroppedData(data: DataTransfer): DroppedData {
  return { sources: data.files.length > 0 ? sourcesIn(data) : null, text: data.getData('text/plain') }
}

/** Keeps the event's files or text; returns false if there are none. */
export function savePendingDrop(data: DataTransfer | null): boolean {
  const found = data && readDroppedData(data)
  if (!found || (found.sources === null && found.text.trim() === '')) return false
  held = found
  return true
}

export function takePendingDrop(): DroppedData | null {
  const taken = held
  held = null
  return taken
}
