/** Watches the allocator while it decides. Nothing here reads the trace, from which the page ranks the frameworks. */
import { clientFramework } from '#sim/allocator/clients.ts'
import { FilterLookup } from '#sim/allocator/filterLookup.ts'
import { shareOf, weightOfNode } from '#sim/allocator/sorter.ts'
import { vi } from 'vitest'

/** For each inner node of the sorters, its children with their shares and the ids of the frameworks below them. */
function siblingsIn({ roleSorter, roles }) {
  const levels = []
  const read = (sorter, parent) => {
    const children = [...parent.children, ...parent.inactive].map((node) => ({
      share: shareOf(sorter.totals, node.held, /* weight */ 1),
      weight: weightOfNode(sorter, node),
      frameworks: frameworksBelow(sorter, node),
    }))
    levels.push(children)
    return children.flatMap(({ frameworks }) => frameworks)
  }
  const frameworksBelow = (sorter, node) => {
    if (!node.leaf) return read(sorter, node)
    return sorter.flat ? [node.path] : read(roles[node.row].sorter, roles[node.row].sorter.root)
  }
  read(roleSorter, roleSorter.root)
  return levels
}

/**
 * Each grant that the allocator makes during `simulate`, with the shares by which it had sorted for that agent, and the
 * frameworks that it had passed over because of a filter. It indexes an agent's filters just before it sorts, and its
 * last check before a grant is that of the filters.
 */
export function withDecisions<Result>(simulate: () => Result) {
  const { indexAgent, isFiltered } = FilterLookup.prototype
  const decisions = []
  let visit = null
  const spies = [
    vi.spyOn(FilterLookup.prototype, 'indexAgent').mockImplementation(function (agent) {
      const { state } = this
      visit = { run: state.runs, agent: state.agents.id[agent], levels: siblingsIn(state), filtered: [] }
      indexAgent.call(this, agent)
    }),
    vi.spyOn(FilterLookup.prototype, 'isFiltered').mockImplementation(function (client, candidate) {
      const { id } = clientFramework(this.state, client)
      const isPassedOver = isFiltered.call(this, client, candidate)
      if (isPassedOver) visit = { ...visit, filtered: [...visit.filtered, id] }
      else decisions.push({ ...visit, winner: id })
      return isPassedOver
    }),
  ]
  try {
    return { result: simulate(), decisions }
  } finally {
    for (const spy of spies) spy.mockRestore()
  }
}
