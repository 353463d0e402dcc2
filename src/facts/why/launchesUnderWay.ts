/** Subtracts what launches will take that the master does not know of yet, so that a forecast does not promise it. */
import { fieldOf } from '#base/json.ts'
import { type ClusterView, emptyClusterOf } from '#model/marathon/answer.ts'
import { dependsOn } from '#model/marathon/dependencies.ts'
import { changeGroup } from '#model/marathon/group.ts'
import { parseRunSpec } from '#model/marathon/pod.ts'
import { definitionOfAction } from '#model/marathon/appRequest.ts'
import type { App } from '#model/marathon/shape.ts'
import { appJson } from '#model/marathon/write.ts'
import { IN_FLIGHT_MS } from '../history/steps.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { appAt, appsAt, tasksAt } from '../trace/seriesIndex.ts'
import { afterLaunches } from './afterLaunches.ts'
import type { AgentSnapshot } from './agentSnapshots.ts'
import { packings } from './packing.ts'
import { appPendingWorkload, emptyWorkloadOf, marathonNeeds, type PendingWorkload } from './pendingWorkload.ts'
import { makeFitSearch } from './search.ts'

export function afterLaunchesUnderWay(moment: TraceMoment, agents: readonly AgentSnapshot[]): readonly AgentSnapshot[] {
  const queued = appsAt(moment.trace, moment.ordinal).filter(({ point }) => point.queued > 0 && !point.gone)
  const workloads = [...queued.map((app) => appPendingWorkload(moment, app)), ...submissionsInFlight(moment)]
  if (workloads.length === 0) return agents
  const knownToMaster = new Set(tasksAt(moment.trace, moment.ordinal).map(({ task }) => task))
  let remaining = agents
  for (const workload of workloads) {
    const { demand, placed, awaitingOfferCount, instanceWithReservation } = workload
    // An instance with a reservation takes nothing that is free.
    if (!demand || instanceWithReservation) continue
    const accepted = placed.filter(({ stage, task }) => stage === 'launching' && !knownToMaster.has(task))
    const search = (on: readonly AgentSnapshot[]) =>
      makeFitSearch(moment, workload, { ...demand, instances: awaitingOfferCount }, on)
    const afterAccepts = search(
      search(remaining).agentFits.map((fit) =>
        afterLaunches(demand, fit, accepted.filter(({ agent }) => agent === fit.snapshot.agent).length),
      ),
    )
    const { best } = packings(afterAccepts)
    const free = new Map(
      afterAccepts.agentFits.map((fit) => [
        fit.snapshot.agent,
        afterLaunches(demand, fit, best.get(fit.snapshot) ?? 0),
      ]),
    )
    // A search marks the agents that its own scheduler avoids, so only the resources are taken from it.
    remaining = remaining.map((one) => ({ ...one, freeInAnyRole: (free.get(one.agent) ?? one).freeInAnyRole }))
  }
  return remaining
}

/** The apps and pods that a request launches at once. An app of a group first waits for its dependencies. */
function launchedBy(action: object, cluster: ClusterView): readonly App[] {
  const definition = definitionOfAction(action)
  if (definition) {
    const parsed = parseRunSpec(definition, cluster)
    return parsed.ok ? [parsed.value] : []
  }
  const group = fieldOf(action, 'group')
  const change = group ? changeGroup(group, cluster) : null
  if (!change?.ok) return []
  const { apps, dependencies } = change.value
  return apps.filter((app) => !apps.some((other) => dependsOn(app, other.id, dependencies)))
}

/** New apps and pods whose request has not reached Marathon yet. */
function submissionsInFlight({ scenario, trace, ordinal, at }: TraceMoment): readonly PendingWorkload[] {
  const recent = scenario.actions.filter(({ atMs }) => atMs > at - IN_FLIGHT_MS && atMs <= at)
  return recent.flatMap((action) => {
    const spec = scenario.frameworks.find(({ id }) => 'framework' in action && id === action.framework)
    if (spec?.kind !== 'marathon') return []
    const unknown = launchedBy(action, emptyClusterOf(spec)).filter(({ id }) => !appAt(trace, spec.id, id, ordinal))
    return unknown.map((app) => {
      const { roles, demand } = marathonNeeds(spec, appJson(app))
      return { ...emptyWorkloadOf(spec), roles, demand, wanted: demand.instances, awaitingOfferCount: demand.instances }
    })
  })
}
