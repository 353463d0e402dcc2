/** An upgrade starts all new instances before it stops an old one if both of its capacities are 1. */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { SETTINGS } from '#model/settings/settings.ts'
import type { SettingTarget } from '#model/settings/types.ts'

export const FULL_CAPACITY = 1

/** The document with `maximumOverCapacity` at 1. Null if the app cannot have that, as with a persistent volume. */
export function withFullOverCapacity(document: ScenarioDocument, target: SettingTarget): ScenarioDocument | null {
  const place = SETTINGS.maximumOverCapacity.place(document, target)
  if (!place || place.isFixed) return null
  return place.value === FULL_CAPACITY ? document : place.withValue(FULL_CAPACITY)
}
