import type { Words } from '#content/locales/words.ts'
import type { PlaceName } from '#narration/cluster/places.ts'

/** The heading of a rack or zone: `Zone west, Rack a`. */
export function placeName(words: Words, { zone, rack }: PlaceName): string {
  const { t, series } = words.with('cluster')
  const names = [zone === null ? [] : t('place.zone', { zone }), rack === null ? [] : t('place.rack', { rack })].flat()
  return names.length > 0 ? series(names) : t('place.none')
}
