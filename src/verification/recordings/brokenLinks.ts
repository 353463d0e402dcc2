/** Pairs the closed connections in a recording (`real`) with those in the simulated run (`sim`), by their two ends. */
import { pushTo } from '#base/collections.ts'
import type { LoggedEvent, Actor } from './eventLog.ts'
import type { ComparedLog } from './names.ts'

/** Names one end of a link in the same way for both logs. An executor is named after its task, or else its framework. */
function endName({ index, names }: ComparedLog, { role, id }: Actor, otherEnd: Actor): string {
  if (role === 'agent') return names.agent(id)
  if (role === 'framework') {
    const [framework = id] = [...index.schedulersByFramework].find(([, schedulers]) => schedulers.includes(id)) ?? []
    return names.framework(framework)
  }
  if (role !== 'executor') return role
  const framework = index.frameworkByExecutorKey.get(`${id}@${otherEnd.id}`)
  if (framework === undefined) return `executor ${id}`
  const isCommandExecutor = index.tasksByFramework.get(framework)?.includes(id) // It has its task's id.
  return `executor ${isCommandExecutor ? names.task(framework, id) : names.framework(framework)}`
}

function brokenLinksByEnds(side: ComparedLog): ReadonlyMap<string, readonly LoggedEvent[]> {
  const byEnds = new Map<string, LoggedEvent[]>()
  for (const event of side.log.items) {
    const { kind, from, to } = event
    if (kind === 'broken') pushTo(byEnds, `${endName(side, from, to)} → ${endName(side, to, from)}`, event)
  }
  return byEnds
}

/** Pairs the k-th recorded break between two ends with the k-th simulated one. Surplus breaks are left out. */
export function pairBrokenLinks(real: ComparedLog, sim: ComparedLog) {
  const simulated = brokenLinksByEnds(sim)
  return [...brokenLinksByEnds(real)].flatMap(([ends, recorded]) =>
    (simulated.get(ends) ?? []).flatMap((event, k) => (recorded[k] ? [[recorded[k], event] as const] : [])),
  )
}
