/** The menus that act on all hosts of a rack or zone. An action skips the hosts on which it would have no effect. */
import type { Words } from '#content/locales/words.ts'
import { type PlaceName, type RackOrZone, racksOf, zonesOf } from '#narration/cluster/places.ts'
import { agentsStartedBy } from '#facts/why/agentSnapshots.ts'
import type { App } from '#store/app.ts'
import { actionMoment } from '#store/playback/selectedRow.ts'
import { type ActionDraft, type ClusterStatus, clusterStatusAt, noEffectReason } from '#store/session/possible.ts'
import type { MenuAction, MenuGroup } from '../widgets/Menu.tsx'
import { placeName } from '../wording/placeName.ts'
import { groupActionLabel } from './actionLabel.ts'
import { allowsGroupAction, groupActionEntry } from './groupActions.ts'

const RACK_ACTIONS = ['restartAgent', 'healLink', 'reactivateAgent', 'powerOff', 'cutLink', 'drainAgent'] as const
type RackAction = (typeof RACK_ACTIONS)[number]

/** With more racks and zones, each gets a submenu. */
const MAX_LISTED_PLACES = 3

const allowedActions = (app: App) => RACK_ACTIONS.filter((name) => allowsGroupAction(app, name))

export const allowsRackMenus = (app: App): boolean => allowedActions(app).length > 0

function draftsFor(name: RackAction, { members }: RackOrZone, status: ClusterStatus): readonly ActionDraft[] {
  const needsRunningAgent = name === 'cutLink' || name === 'drainAgent'
  return members
    .filter(({ id }) => !status.gone.has(id) && !(needsRunningAgent && status.down.has(id)))
    .map(({ id }): ActionDraft =>
      name === 'cutLink' || name === 'healLink' ? { do: name, between: ['master', id] } : { do: name, agent: id },
    )
    .filter((draft) => noEffectReason(draft, status) === null)
}

function placeEntries(
  app: App,
  words: Words,
  place: RackOrZone,
  status: ClusterStatus,
  actions = allowedActions(app),
): readonly MenuAction[] {
  const { zone, rack, members } = place
  const name = words.with('chapters').t(rack === null ? 'hosts.zone' : 'hosts.rack', { name: rack ?? zone ?? '' })
  return actions.flatMap((action) => {
    const [first, ...others] = draftsFor(action, place, status)
    if (!first) return []
    const [some, all] = [others.length + 1, members.length]
    const note = some < all ? words.t('act.someHosts', { some, all }) : undefined
    return { ...groupActionEntry(app, words, [first, ...others], groupActionLabel(words, first, name)), note }
  })
}

function racksAndZones(app: App): readonly RackOrZone[] {
  const agents = agentsStartedBy(actionMoment(app))
  return [...racksOf(agents), ...zonesOf(agents)]
}

function placesMenu(app: App, words: Words, places: readonly RackOrZone[]): readonly MenuGroup[] {
  const status = clusterStatusAt(actionMoment(app))
  const groups = places
    .map((place) => ({ label: placeName(words, place), items: placeEntries(app, words, place, status) }))
    .filter(({ items }) => items.length > 0)
  if (groups.length === 0)
    return [{ items: [{ label: words.t('act.title'), disabledReason: words.t('act.noneApplies') }] }]
  if (places.length <= MAX_LISTED_PLACES) return groups
  return [{ items: groups.map(({ label, items }) => ({ label, isAction: true, submenu: () => [{ items }] })) }]
}

/** The menu of a heading in the cluster panel: its rack, and then its whole zone. */
export function headingMenu(app: App, words: Words, heading: PlaceName): readonly MenuGroup[] {
  const isNamed = ({ zone, rack }: PlaceName) => zone === heading.zone && (rack === null || rack === heading.rack)
  return placesMenu(app, words, racksAndZones(app).filter(isNamed))
}

/** The submenu of Break it. Empty if the cluster has no rack or zone. */
export function rackSubmenuEntries(app: App, words: Words): readonly MenuAction[] {
  const places = allowsRackMenus(app) ? racksAndZones(app) : []
  if (places.length === 0) return []
  return [
    { label: words.t('act.rackOrZone'), icon: 'rack', isAction: true, submenu: () => placesMenu(app, words, places) },
  ]
}

/** Empty if there is no rack to power off. */
export function powerOffFirstRackEntries(app: App, words: Words): readonly MenuAction[] {
  const moment = actionMoment(app)
  const [rack] = allowsGroupAction(app, 'powerOff') ? racksOf(agentsStartedBy(moment)) : []
  return rack ? placeEntries(app, words, rack, clusterStatusAt(moment), ['powerOff']) : []
}
