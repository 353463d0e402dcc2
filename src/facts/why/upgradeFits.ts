import { asObject, asObjects } from '#base/json.ts'
import type { Workload } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { appAt } from '../trace/seriesIndex.ts'
import { emptyWorkloadOf, marathonNeeds } from './pendingWorkload.ts'
import { fitsIfOffersReturn, isActive, makeFitSearch } from './search.ts'

/** Whether an upgrade of a Marathon app could launch a new instance: beside the old ones, or in the place of one. */
export function upgradeFits(moment: TraceMoment, { id, framework }: Workload): boolean {
  const spec = moment.scenario.frameworks.find((one) => one.id === framework)
  const { app, wanted = 0 } = appAt(moment.trace, framework, id, moment.ordinal)?.point ?? {}
  if (spec?.kind !== 'marathon' || !app) return false
  const { upgradeStrategy, container } = asObject(app) ?? {}
  const minHealthy = Math.ceil(wanted * Number(asObject(upgradeStrategy)?.['minimumHealthCapacity'] ?? 1))
  const isResident = asObjects(asObject(container)?.['volumes']).some(({ persistent }) => persistent)
  if (minHealthy < wanted || isResident) return true
  const { roles, demand } = marathonNeeds(spec, app)
  const { agentFits, checkQuota } = makeFitSearch(moment, { ...emptyWorkloadOf(spec), roles, demand }, demand)
  const fit = agentFits.filter(isActive).find(fitsIfOffersReturn)
  const reserved = fit?.free.filter((resource) => resource.role !== '*') ?? []
  return fit !== undefined && checkQuota(roles[0] ?? '*', demand, reserved) === null
}
