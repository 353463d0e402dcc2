/** Runs a case of kind `sorter`: only the DRF sorter, without allocation runs and time. */
import { isPlainObject } from '#base/json.ts'
import {
  type Resources,
  addResources,
  containsResources,
  equalResources,
  formatResources,
  subtractResources,
} from '#model/resources.ts'
import { boolean, optional, required, withDefault } from '#model/scenario/shape.ts'
import { allocated, reallocated, setWeight, shareOf, sortedTags, unallocated } from '#sim/allocator/sorter.ts'
import { activate, addClient, deactivate, makeTotals, removeClient, Sorter } from '#sim/allocator/sorterTree.ts'
import { type CaseResult, atStep, isNear, listed } from './caseResult.ts'
import { NUMBER, RESOURCES, type Step, TEXT, TEXTS, mapOf, splitStep, step } from './caseShapes.ts'

interface Play {
  readonly sorter: Sorter
  /** Resource names, in the order of the sorter's arrays of amounts (its columns). */
  readonly names: string[]
  /** Client names, indexed by the number (tag) under which the sorter knows them. */
  readonly clients: string[]
  readonly agents: Map<string, Resources>
  /** Resources by client, then by agent. */
  readonly held: Map<string, Map<string, Resources>>
}

const NAME = required(TEXT)

/** Scalars by column; a new name gets a new column. */
function columns(play: Play, resources: Resources): number[] {
  const { totals } = play.sorter
  const amounts = totals.milli.map(() => 0)
  for (const entry of resources) {
    if (entry.ranges !== null) continue
    let column = play.names.indexOf(entry.name)
    if (column < 0) {
      column = play.names.push(entry.name) - 1
      totals.milli.push(0)
      totals.counted.push(true)
      amounts.push(0)
    }
    amounts[column] = (amounts[column] as number) + entry.milli
  }
  return amounts
}

function addTotal(play: Play, resources: Resources, factor: 1 | -1): void {
  const { totals } = play.sorter
  columns(play, resources).forEach((milli, s) => {
    totals.milli[s] = (totals.milli[s] as number) + factor * milli
  })
  totals.version += 1
}

function unknownClient(play: Play, client: string): string | null {
  return play.sorter.leaves.has(client) ? null : `there is no client ${client}`
}

const clientStep = (act: (play: Play, client: string) => void) =>
  step({ client: NAME }, (play: Play, { client }) => unknownClient(play, client) ?? act(play, client))

function heldOn(play: Play, client: string, agent: string): Resources {
  return play.held.get(client)?.get(agent) ?? []
}

function setHeld(play: Play, client: string, agent: string, resources: Resources): void {
  const byAgent = play.held.get(client) ?? new Map<string, Resources>()
  play.held.set(client, byAgent.set(agent, resources))
}

const doAddAgent = step({ agent: NAME, resources: required(RESOURCES) }, (play: Play, { agent, resources }) => {
  play.agents.set(agent, addResources(play.agents.get(agent) ?? [], resources))
  addTotal(play, resources, 1)
})

const doRemoveAgent = step({ agent: NAME }, (play: Play, { agent }) => {
  const resources = play.agents.get(agent)
  if (resources === undefined) return `there is no agent ${agent}`
  play.agents.delete(agent)
  addTotal(play, resources, -1)
})

const doAddClient = step(
  { client: NAME, active: withDefault(boolean(), true) },
  (play: Play, { client, active: isActive }) => {
    if (play.sorter.leaves.has(client)) return `${client} is there already`
    addClient(play.sorter, client, play.clients.push(client) - 1)
    if (isActive) activate(play.sorter, client)
  },
)

const doRemoveClient = clientStep((play, client) => {
  removeClient(play.sorter, client)
  play.held.delete(client)
})

/** The steps `allocated` and `unallocated`. */
const doMove = (allocates: boolean) =>
  step({ client: NAME, agent: NAME, resources: required(RESOURCES) }, (play: Play, { client, agent, resources }) => {
    if (!play.sorter.leaves.has(client)) return unknownClient(play, client)
    const before = heldOn(play, client, agent)
    if (!allocates && !containsResources(before, resources)) return `${client} holds only '${formatResources(before)}'`
    setHeld(play, client, agent, allocates ? addResources(before, resources) : subtractResources(before, resources))
    if (allocates) allocated(play.sorter, client, columns(play, resources))
    else unallocated(play.sorter, client, columns(play, resources))
    return null
  })

const doUpdateAllocation = step(
  { client: NAME, agent: NAME, from: required(RESOURCES), to: required(RESOURCES) },
  (play: Play, { client, agent, from, to }) => {
    if (!play.sorter.leaves.has(client)) return unknownClient(play, client)
    const before = heldOn(play, client, agent)
    if (!containsResources(before, from)) return `${client} holds only '${formatResources(before)}'`
    setHeld(play, client, agent, addResources(subtractResources(before, from), to))
    reallocated(play.sorter, client, columns(play, from), columns(play, to))
    return null
  },
)

const doUpdateWeight = step({ client: NAME, weight: required(NUMBER) }, (play: Play, { client, weight }) =>
  weight > 0 ? setWeight(play.sorter, client, weight) : 'the weight is not above 0',
)

const expectOrder = step(
  { clients: required(TEXTS), anyOrder: withDefault(boolean(), false) },
  (play: Play, { clients: wanted, anyOrder }) => {
    const order = sortedTags(play.sorter).map((tag) => play.clients[tag] ?? '')
    const text = (names: readonly string[]) => (anyOrder ? listed(names) : names.join(', '))
    return text(order) === text(wanted) ? null : `the order is ${order.join(', ')}; expected ${wanted.join(', ')}`
  },
)

const expectShares = step(
  { shares: required(mapOf(NUMBER)), tolerance: required(NUMBER) },
  (play: Play, { shares: wanted, tolerance }) => {
    for (const [client, share] of Object.entries(wanted)) {
      const leaf = play.sorter.leaves.get(client)
      if (leaf === undefined) return `there is no client ${client}`
      const actual = shareOf(play.sorter.totals, leaf.alloc, play.sorter.weights.get(client) ?? 1)
      if (!isNear(actual, share, tolerance)) return `the share of ${client} is ${actual}; expected ${share}`
    }
    return null
  },
)

const expectClients = step(
  { has: withDefault(TEXTS, []), lacks: withDefault(TEXTS, []), count: optional(NUMBER) },
  ({ sorter }: Play, { has: present, lacks: lacking, count }) => {
    const missing = present.find((client) => !sorter.leaves.has(client))
    if (missing !== undefined) return `${missing} is not a client`
    const extra = lacking.find((client) => sorter.leaves.has(client))
    if (extra !== undefined) return `${extra} is a client`
    return count === undefined || count === sorter.leaves.size
      ? null
      : `${sorter.leaves.size} clients; expected ${count}`
  },
)

const expectAllocation = step(
  { client: optional(TEXT), agent: optional(TEXT), resources: required(RESOURCES) },
  (play: Play, { client, agent, resources: wanted }) => {
    let sum: Resources = []
    for (const [name, byAgent] of play.held) {
      for (const [on, resources] of byAgent) {
        if ((client ?? name) === name && (agent ?? on) === on) sum = addResources(sum, resources)
      }
    }
    return equalResources(sum, wanted) ? null : `'${formatResources(sum)}'; expected '${formatResources(wanted)}'`
  },
)

const STEPS: Readonly<Record<string, Step<Play>>> = {
  'do addAgent': doAddAgent,
  'do removeAgent': doRemoveAgent,
  'do addClient': doAddClient,
  'do removeClient': doRemoveClient,
  'do activate': clientStep(({ sorter }, client) => activate(sorter, client)),
  'do deactivate': clientStep(({ sorter }, client) => deactivate(sorter, client)),
  'do allocated': doMove(true),
  'do unallocated': doMove(false),
  'do updateAllocation': doUpdateAllocation,
  'do updateWeight': doUpdateWeight,
  'expect order': expectOrder,
  'expect shares': expectShares,
  'expect clients': expectClients,
  'expect allocation': expectAllocation,
}

export function runSorterCase(json: Readonly<Record<string, unknown>>): CaseResult {
  if (!Array.isArray(json.steps)) return { ok: false, difference: `'steps' is not a list` }
  const sorter = new Sorter(makeTotals(), false)
  const play: Play = { sorter, names: [], clients: [], agents: new Map(), held: new Map() }
  for (const [index, record] of json.steps.entries()) {
    const key = isPlainObject(record) && record.do !== undefined ? 'do' : 'expect'
    const { name, keys } = splitStep(record, key)
    const perform = Object.hasOwn(STEPS, `${key} ${name}`) ? STEPS[`${key} ${name}`] : undefined
    const difference = perform ? perform(play, keys) : 'is not a step of a sorter'
    if (difference !== null) return atStep(index, name, difference)
  }
  return { ok: true }
}
