import type { Arrow } from '#derive/diagram/geometry.ts'
import type { Frame } from './frame.ts'

/** Whether a message is drawn paler: it is not the lesson's subject, or unrelated to the selected message or app. */
export function isDim(arrow: Arrow, { cone, selection, subject, meanings }: Frame): boolean {
  if (selection === arrow.sent) return false
  if (cone) return !cone.past.has(arrow.sent) && !cone.future.has(arrow.sent)
  return subject === null ? meanings.isOfOthers(arrow) : subject !== arrow.sent
}
