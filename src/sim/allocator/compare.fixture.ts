/** Compares the fast and the slow allocator after an operation. */
import { expect } from 'vitest'
import { type Resources, formatResources } from '#model/resources.ts'
import type { Pair } from './pair.fixture.ts'
import { slowFrameworkOrder, slowFree, slowRoleOrder } from './slow.fixture.ts'
import { filtersInForce, frameworkOrder, roleOrder } from './views.fixture.ts'
import { agentUsage, heldRows } from './views.ts'

function heldTexts(rows: readonly { framework: string; role: string; agent: string; resources: Resources }[]) {
  return rows.map((h) => `${h.agent} ${h.role} ${h.framework} ${formatResources(h.resources)}`).sort()
}

function filterText(filter: { agent: string; role: string; framework: string }, resources: Resources): string {
  return `${filter.agent} ${filter.role} ${filter.framework} ${formatResources(resources)}`
}

/** Expects equal held and free resources, filters and orders in both allocators. */
export function compare({ fast, slow }: Pair): void {
  const roles = [...slow.tracked.keys()]
  const found = {
    held: heldTexts(heldRows(fast)),
    free: slow.agents.map(({ id }) => formatResources(agentUsage(fast, id).free)),
    filters: filtersInForce(fast)
      .map((filter) => filterText(filter, filter.resources))
      .sort(),
    roles: roleOrder(fast).flatMap(({ leaf, name }) => (leaf ? [name.replace(/\/\.$/, '')] : [])),
    frameworks: roles.map((role) => frameworkOrder(fast, role).map(({ name }) => name)),
  }
  const wanted = {
    held: heldTexts(slow.held),
    free: slow.agents.map((agent) => formatResources(slowFree(slow, agent))),
    filters: slow.filters.map((filter) => filterText(filter, filter.refused)).sort(),
    roles: slowRoleOrder(slow),
    frameworks: roles.map((role) => slowFrameworkOrder(slow, role).map(({ id }) => id)),
  }
  // This runs after every operation, and `expect` costs more than both allocators together.
  if (JSON.stringify(found) !== JSON.stringify(wanted)) expect(found).toEqual(wanted)
}
