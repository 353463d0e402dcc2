/**
 * Runs a JSON test script against the DRF sorter. `step(schema, handler)` defines a command or an expectation; its
 * handler returns a text only if the step fails.
 */
import { getOrAdd } from '#base/collections.ts'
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
import {
  addAllocation,
  replaceAllocation,
  setWeight,
  shareOf,
  sortedRows,
  subtractAllocation,
} from '#sim/allocator/sorter.ts'
import { activate, addClient, deactivate, makeTotals, removeClient, Sorter } from '#sim/allocator/sorterTree.ts'
import { isNear, sortedListText, firstDifference } from './caseResult.ts'
import { NUMBER, RESOURCES, type Step, TEXT, TEXTS, unlimitedMap, splitStep, step } from './caseShapes.ts'

interface Harness {
  readonly sorter: Sorter
  /** In the order of the sorter's arrays of amounts (its columns). */
  readonly resourceNames: string[]
  /** Client names, indexed by the number (tag) under which the sorter knows them. */
  readonly clients: string[]
  readonly agents: Map<string, Resources>
  /** Resources by client, then by agent. */
  readonly held: Map<string, Map<string, Resources>>
}

const NAME = required(TEXT)

/** Converts scalars to the sorter's array of thousandths. Adds a column to the sorter for each new resource name. */
function amountsByColumn(harness: Harness, resources: Resources): number[] {
  const { totals } = harness.sorter
  const amounts = totals.milli.map(() => 0)
  for (const entry of resources) {
    if (entry.ranges !== null) continue
    let column = harness.resourceNames.indexOf(entry.name)
    if (column < 0) {
      column = harness.resourceNames.push(entry.name) - 1
      totals.milli.push(0)
      totals.counted.push(true) // The resource counts in shares.
      amounts.push(0)
    }
    amounts[column] = (amounts[column] as number) + entry.milli
  }
  return amounts
}

function changeTotals(harness: Harness, resources: Resources, sign: 1 | -1): void {
  const { totals } = harness.sorter
  amountsByColumn(harness, resources).forEach((milli, column) => {
    totals.milli[column] = (totals.milli[column] as number) + sign * milli
  })
  totals.version += 1 // Invalidates the cached shares.
}

function unknownClientError(harness: Harness, client: string): string | null {
  return harness.sorter.leaves.has(client) ? null : `there is no client ${client}`
}

const clientStep = (act: (harness: Harness, client: string) => void) =>
  step({ client: NAME }, (harness: Harness, { client }) => unknownClientError(harness, client) ?? act(harness, client))

/** Replaces a part of what a client holds on an agent. Returns the error if the client does not hold it, else null. */
function replaceHeld(harness: Harness, client: string, agent: string, from: Resources, to: Resources): string | null {
  if (!harness.sorter.leaves.has(client)) return unknownClientError(harness, client)
  const byAgent = getOrAdd(harness.held, client, () => new Map())
  const before = byAgent.get(agent) ?? []
  if (!containsResources(before, from)) return `${client} holds only '${formatResources(before)}'`
  byAgent.set(agent, addResources(subtractResources(before, from), to))
  return null
}

const ALLOCATION = { client: NAME, agent: NAME, resources: required(RESOURCES) }

/** The sorter keeps only a client's sums, so expectations by agent read `held`, which must add up to those sums. */
function sorterAgreesOn(harness: Harness, client: string): boolean {
  const held = [...(harness.held.get(client)?.values() ?? [])].flat()
  const sums = harness.sorter.leaves.get(client)?.held
  return amountsByColumn(harness, held).every((milli, column) => milli === (sums?.[column] ?? 0))
}

const STEPS: Readonly<Record<string, Step<Harness>>> = {
  'do addAgent': step({ agent: NAME, resources: required(RESOURCES) }, (harness, { agent, resources }) => {
    harness.agents.set(agent, addResources(harness.agents.get(agent) ?? [], resources))
    changeTotals(harness, resources, 1)
  }),
  'do removeAgent': step({ agent: NAME }, (harness, { agent }) => {
    const resources = harness.agents.get(agent)
    if (resources === undefined) return `there is no agent ${agent}`
    harness.agents.delete(agent)
    changeTotals(harness, resources, -1)
  }),
  'do addClient': step({ client: NAME, active: withDefault(boolean(), true) }, (harness, { client, active }) => {
    if (harness.sorter.leaves.has(client)) return `${client} is there already`
    addClient(harness.sorter, client, harness.clients.push(client) - 1)
    if (active) activate(harness.sorter, client)
  }),
  'do removeClient': clientStep((harness, client) => {
    removeClient(harness.sorter, client)
    harness.held.delete(client)
  }),
  'do activate': clientStep(({ sorter }, client) => activate(sorter, client)),
  'do deactivate': clientStep(({ sorter }, client) => deactivate(sorter, client)),
  'do allocated': step(ALLOCATION, (harness, { client, agent, resources }) => {
    const error = replaceHeld(harness, client, agent, [], resources)
    return error ?? addAllocation(harness.sorter, client, amountsByColumn(harness, resources))
  }),
  'do unallocated': step(ALLOCATION, (harness, { client, agent, resources }) => {
    const error = replaceHeld(harness, client, agent, resources, [])
    return error ?? subtractAllocation(harness.sorter, client, amountsByColumn(harness, resources))
  }),
  'do updateAllocation': step(
    { client: NAME, agent: NAME, from: required(RESOURCES), to: required(RESOURCES) },
    (harness, { client, agent, from, to }) =>
      replaceHeld(harness, client, agent, from, to) ??
      replaceAllocation(harness.sorter, client, amountsByColumn(harness, from), amountsByColumn(harness, to)),
  ),
  'do updateWeight': step({ client: NAME, weight: required(NUMBER) }, (harness, { client, weight }) =>
    weight > 0 ? setWeight(harness.sorter, client, weight) : 'the weight is not above 0',
  ),
  'expect order': step(
    { clients: required(TEXTS), anyOrder: withDefault(boolean(), false) },
    (harness, { clients: wanted, anyOrder }) => {
      const order = sortedRows(harness.sorter).map((tag) => harness.clients[tag] ?? '')
      const text = (names: readonly string[]) => (anyOrder ? sortedListText(names) : names.join(', '))
      return text(order) === text(wanted) ? null : `the order is ${order.join(', ')}; expected ${wanted.join(', ')}`
    },
  ),
  'expect shares': step(
    { shares: required(unlimitedMap(NUMBER)), tolerance: required(NUMBER) },
    (harness, { shares: wanted, tolerance }) => {
      for (const [client, share] of Object.entries(wanted)) {
        const leaf = harness.sorter.leaves.get(client)
        if (leaf === undefined) return `there is no client ${client}`
        const actual = shareOf(harness.sorter.totals, leaf.held, harness.sorter.weights.get(client) ?? 1)
        if (!isNear(actual, share, tolerance)) return `the share of ${client} is ${actual}; expected ${share}`
      }
      return null
    },
  ),
  'expect clients': step(
    { has: withDefault(TEXTS, []), lacks: withDefault(TEXTS, []), count: optional(NUMBER) },
    ({ sorter }, { has: present, lacks: lacking, count }) => {
      const missing = present.find((client) => !sorter.leaves.has(client))
      if (missing !== undefined) return `${missing} is not a client`
      const extra = lacking.find((client) => sorter.leaves.has(client))
      if (extra !== undefined) return `${extra} is a client`
      return count === undefined || count === sorter.leaves.size
        ? null
        : `${sorter.leaves.size} clients; expected ${count}`
    },
  ),
  'expect allocation': step(
    { client: optional(TEXT), agent: optional(TEXT), resources: required(RESOURCES) },
    (harness, { client, agent, resources: wanted }) => {
      const miscounted = [...harness.held.keys()].find((name) => !sorterAgreesOn(harness, name))
      if (miscounted !== undefined) return `the sorter's sums for ${miscounted} differ from its allocations`
      let sum: Resources = []
      for (const [name, byAgent] of harness.held) {
        for (const [heldOn, resources] of byAgent) {
          const isSelected = (client === undefined || client === name) && (agent === undefined || agent === heldOn)
          if (isSelected) sum = addResources(sum, resources)
        }
      }
      return equalResources(sum, wanted) ? null : `'${formatResources(sum)}'; expected '${formatResources(wanted)}'`
    },
  ),
}

export function runSorterCase(json: Readonly<Record<string, unknown>>): string | null {
  const sorter = new Sorter(makeTotals(), /* flat */ false)
  const harness: Harness = { sorter, resourceNames: [], clients: [], agents: new Map(), held: new Map() }
  return firstDifference(json.steps, (record) => {
    const key = isPlainObject(record) && record.do !== undefined ? 'do' : 'expect'
    const { name, fields } = splitStep(record, key)
    const perform = STEPS[`${key} ${name}`]
    return { name, difference: perform ? perform(harness, fields) : 'is not a step of a sorter' }
  })
}
