/** Puts the cards or tiles of each rack or zone below its name. */
import type { AgentView } from '#derive/cluster/agents.ts'
import type { Place } from '#derive/cluster/places.ts'
import { truncate } from '../../../widgets/textWidth.ts'
import type { ClusterView } from './model.ts'
import { type Scene, shifted, stackVertically, TEXT_LINE_HEIGHT } from './scene.ts'

export const PLACE_HEAD_HEIGHT = TEXT_LINE_HEIGHT

const hasPlaces = (places: readonly Place[]): boolean => places.some(({ zone, rack }) => zone !== null || rack !== null)

function placeName({ words: { t, series } }: ClusterView, { zone, rack }: Place): string {
  const names = [zone === null ? [] : t('place.zone', { zone }), rack === null ? [] : t('place.rack', { rack })].flat()
  return names.length > 0 ? series(names) : t('place.none')
}

export function placesScene(
  view: ClusterView,
  places: readonly Place[],
  gap: number,
  layout: (agents: readonly AgentView[]) => Scene,
): Scene {
  if (!hasPlaces(places)) return layout(places[0]?.agents ?? [])
  const sections = places.map((place): Scene => {
    const name = placeName(view, place)
    const body = shifted(layout(place.agents), 0, PLACE_HEAD_HEIGHT)
    const head = { key: `place ${name}`, x: 0, y: 0, width: view.width, height: PLACE_HEAD_HEIGHT }
    const label = { key: head.key, x: 2, y: head.height / 2 - 1, text: truncate(name, view.width) }
    return {
      height: body.height,
      boxes: [{ ...head, variant: 'area', ariaLabel: name }, ...body.boxes],
      labels: [{ ...label, tone: 'strong' }, ...body.labels],
    }
  })
  return stackVertically(sections, gap)
}
