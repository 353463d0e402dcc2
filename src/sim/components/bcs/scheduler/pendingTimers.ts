/**
 * Whether one of the scheduler's background timers is still going to change a task. Only the end of a run depends on
 * this, so it may read other components, which BCS itself cannot.
 */
import type { NetworkView } from '../../../kernel/definition.ts'
import { instanceIds } from '../../schedulerInstances.ts'
import { expectsUpdates } from './apps.ts'
import type { BcsData } from './data.ts'

export const awaitsTimer = (data: BcsData, view: NetworkView): boolean =>
  awaitsOfferLife(data, view) || awaitsSilenceCheck(data, view)

/** Another framework has waiting work, and may get the offers in the pool once they expire. */
function awaitsOfferLife({ pool, framework }: BcsData, view: NetworkView): boolean {
  if (pool.size === 0) return false
  const others = view.scenario.frameworks.flatMap(({ id }) => (id === framework ? [] : instanceIds(id)))
  return others.some((id) => {
    const { pending = 0 }: { pending?: number } = view.dataOf(id) ?? {}
    return pending > 0 && view.areConnected(`driver:${id}`, 'master')
  })
}

/** A taskgroup without an executor sends no more updates, and will be marked as lost. */
function awaitsSilenceCheck({ store }: BcsData, view: NetworkView): boolean {
  return [...store.groups.values()].some(
    (group) => expectsUpdates(group) && view.stateOf(`executor:${group.id}@${group.agent}`) === null,
  )
}
