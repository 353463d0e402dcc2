/** Puts the cards or tiles of each rack or zone below its name, which can open a menu. */
import type { AgentView } from '#narration/cluster/agents.ts'
import type { Place } from '#narration/cluster/places.ts'
import { textWidth, truncate } from '../../../widgets/textWidth.ts'
import type { ClusterView } from './model.ts'
import { type Scene, shifted, stackVertically, TEXT_LINE_HEIGHT } from './scene.ts'
import { placeName } from '../../../wording/placeName.ts'

export const PLACE_HEAD_HEIGHT = TEXT_LINE_HEIGHT
const TOUCH_HEAD_HEIGHT = 36
const MENU_SIGN = ' ▾'

const hasPlaces = (places: readonly Place[]): boolean => places.some(({ zone, rack }) => zone !== null || rack !== null)

export function placesScene(
  view: ClusterView,
  places: readonly Place[],
  gap: number,
  layout: (agents: readonly AgentView[]) => Scene,
): Scene {
  if (!hasPlaces(places)) return layout(places[0]?.agents ?? [])
  const sections = places.map((place): Scene => {
    const { zone, rack } = place
    const name = placeName(view.words, place)
    const hasMenu = view.hasRackMenus && hasPlaces([place])
    const height = hasMenu && view.isInSheet ? TOUCH_HEAD_HEIGHT : PLACE_HEAD_HEIGHT
    const body = shifted(layout(place.agents), 0, height)
    const head = { key: `place ${name}`, x: 0, y: 0, width: view.width, height }
    const sign = hasMenu ? MENU_SIGN : ''
    const text = truncate(name, view.width - textWidth(sign)) + sign
    const label = { key: head.key, x: 2, y: height / 2 - 1, text, color: hasMenu ? 'var(--focus)' : undefined }
    const target = hasMenu ? ({ kind: 'place', zone, rack } as const) : undefined
    return {
      height: body.height,
      boxes: [{ ...head, variant: 'area', ariaLabel: name, target }, ...body.boxes],
      labels: [{ ...label, tone: 'strong' }, ...body.labels],
    }
  })
  return stackVertically(sections, gap)
}
