/** Sorts agents by their rack or zone. */
import { naturalOrder } from '#base/naturalOrder.ts'
import type { AgentDocument } from '#model/scenario/document.ts'
import type { AgentSpec } from '#model/scenario/types.ts'
import { groups, least } from 'd3'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { agentsStartedBy } from '#facts/why/agentSnapshots.ts'
import type { AgentView } from './agents.ts'

export interface PlaceName {
  /** Both are null for the agents that have neither. */
  readonly zone: string | null
  readonly rack: string | null
}

export interface Place extends PlaceName {
  readonly agents: readonly AgentView[]
}

/** Mesos gives attributes no meaning. These are the names that operators use, such as `rack_id` or `availability-zone`. */
const RACK = /(?:^|[._-])rack(?:[_-]?(?:id|name))?$/i
const ZONE = /(?:^|[._-])(?:(?:availability)?zone|az)(?:[_-]?(?:id|name))?$/i

/** What the field of a constraint stands for, such as `rack_id` or `@zone`. */
export function placeKindOf(field: string): 'rack' | 'zone' | null {
  if (RACK.test(field)) return 'rack'
  return field === '@zone' || ZONE.test(field) ? 'zone' : null
}

function attribute({ attributes }: AgentSpec, name: RegExp): string | null {
  return Object.entries(attributes).find(([key]) => name.test(key))?.[1] ?? null
}

export function placeOf(spec: AgentSpec | undefined): PlaceName {
  if (!spec) return { zone: null, rack: null }
  return { zone: spec.domain?.zone ?? attribute(spec, ZONE), rack: attribute(spec, RACK) }
}

const placeKey = ({ zone, rack }: PlaceName): string => [zone, rack].filter((name) => name !== null).join('\n')

/** The sizes of the groups that `agentsByPlace` makes of these agents. Empty if none has a rack or zone. */
export function placeSizes(specs: readonly AgentSpec[]): readonly number[] {
  const places = specsByPlace(specs)
  return places.every(([key]) => key === '') ? [] : places.map(([, members]) => members.length)
}

function specsByPlace(specs: readonly AgentSpec[]) {
  return groups(specs, (spec) => placeKey(placeOf(spec))).sort(([a], [b]) => naturalOrder(a, b))
}

/** A rack, or with `rack` null a whole zone. Racks of one name in two zones are two racks. */
export interface RackOrZone extends PlaceName {
  readonly members: readonly AgentSpec[]
}

export function racksOf(specs: readonly AgentSpec[]): readonly RackOrZone[] {
  return specsByPlace(specs)
    .map(([, members]) => ({ ...placeOf(members[0]), members }))
    .filter(({ rack }) => rack !== null)
}

export function zonesOf(specs: readonly AgentSpec[]): readonly RackOrZone[] {
  return groups(specs, (spec) => placeOf(spec).zone)
    .flatMap(([zone, members]) => (zone === null ? [] : { zone, rack: null, members }))
    .sort((a, b) => naturalOrder(a.zone, b.zone))
}

/** Undefined unless all agents have a rack. */
export function smallestRack(specs: readonly AgentSpec[]): RackOrZone | undefined {
  if (specs.some((spec) => attribute(spec, RACK) === null)) return undefined
  return least(racksOf(specs), ({ members }) => members.length)
}

/** What puts a new agent into a rack, and into that rack's zone. */
export function placeInRack({ members: [neighbour] }: RackOrZone): Pick<AgentDocument, 'attributes' | 'domain'> {
  if (!neighbour) return {}
  const attributes = Object.entries(neighbour.attributes).filter(([key]) => RACK.test(key) || ZONE.test(key))
  return { attributes: Object.fromEntries(attributes), ...(neighbour.domain && { domain: neighbour.domain }) }
}

/** In the order of their names, with the agents that have no place last. */
export function agentsByPlace(moment: TraceMoment, agents: readonly AgentView[]): readonly Place[] {
  if (agents.length === 0) return []
  const specs = new Map(agentsStartedBy(moment).map((spec) => [spec.id, spec]))
  const placed = agents.map((agent) => ({ agent, ...placeOf(specs.get(agent.id)) }))
  return groups(placed, placeKey)
    .sort(([a], [b]) => Number(a === '') - Number(b === '') || naturalOrder(a, b))
    .map(([, members]) => ({
      zone: members[0]?.zone ?? null,
      rack: members[0]?.rack ?? null,
      agents: members.map(({ agent }) => agent),
    }))
}
