/**
 * Parses a scenario text once for the code view, the list of errors and the run, as a text of 2 MB takes a quarter of
 * a second.
 */
import { readScenario } from '#model/scenario/parse.ts'

type Read = ReturnType<typeof readScenario>

let last: { readonly text: string; readonly read: Read } | null = null

/** `readScenario` with a cache for the last text. */
export function readScenarioCached(text: string): Read {
  if (last?.text !== text) last = { text, read: readScenario(text) }
  return last.read
}
