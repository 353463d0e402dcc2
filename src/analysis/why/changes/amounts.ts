/**
 * Proposes that a waiting app asks for fewer CPUs or less memory or disk, so that it fits on an agent. Each change is a
 * JSON Patch of the scenario, with the key of its label ('ask' for less) and a cost for sorting: the fraction given up.
 * A misfit is a need that an agent does not meet. `settings` has the app's values and their paths in the scenario, and
 * `podPath` is set only for a pod. Amounts named `…Milli` are in thousandths of a CPU or of a MB.
 */
import { pushTo } from '#base/collections.ts'
import { sameJson } from '#base/json.ts'
import { executorShare } from '#facts/why/processDemand.ts'
import type { FixFacts } from '#model/fixes.ts'
import type { DiskNeed } from '#model/marathon/disks.ts'
import { formatMilli, quantities, resourcesOf, toMilli } from '#model/resources.ts'
import { SCALARS, type ScalarName, insufficientResource } from '#model/shortages.ts'
import { shrinkProcesses } from './bcs.ts'
import { type WaitProblem, type Change, appIdOf, combineChanges, makeChange } from './change.ts'
import type { AppSettings } from './settings.ts'
import { largestRequestForAll } from './largestRequest.ts'
import { shrinkContainers } from './pod.ts'
import { type LoweredRequest, setValueOp } from './patchOps.ts'
import { stopFirst } from './upgrades.ts'

/** No demand is lowered below this fraction. Few CPUs only slow a program down, but too little memory kills it. */
const MIN_FRACTIONS: Readonly<Record<ScalarName, number>> = { cpus: 0.25, gpus: 0.25, mem: 0.5, disk: 0.5 }

/** To take resources from instances that run is as drastic as to add an agent. */
const SHRINKS_RUNNING_COST = 1.5

export function lowerDemands(problem: WaitProblem): readonly Change[] {
  const { explanation, settings, workload } = problem
  const agentsShortOfScalars = explanation.agents.filter(
    ({ standing, misfits }) =>
      standing === 'active' && misfits.length > 0 && misfits.every(({ reason }) => insufficientResource(reason)),
  )
  const forOneMore = agentsShortOfScalars.flatMap(({ free }) => lowerDemandToFit(problem, free))
  const largest = largestRequestForAll(problem, agentsShortOfScalars)
  const [lowered] = largest === null ? [] : lowerDemandToFit(problem, largest)
  if (!lowered) return forOneMore
  const forAll = { ...lowered, cost: lowered.cost + (workload.serving > 0 ? SHRINKS_RUNNING_COST : 0) }
  // The others are tried after the request with which all run, and only if that has a price.
  const isOther = ({ operations }: Change): boolean => !sameJson(operations, forAll.operations)
  const others = forOneMore.filter(isOther)
  // In a full cluster, the smaller instances find room only once the running ones have stopped.
  const makeRoom = settings && workload.running > 0 ? [stopFirst(problem, settings, workload.running)] : []
  return [
    forAll,
    ...makeRoom.map((stop) => combineChanges([forAll, stop])),
    ...others.map((other): Change => ({ ...other, cost: forAll.cost + other.cost, supersededBy: ['ask'] })),
  ]
}

/** Lowers the demand of one instance to what an agent has free (`cpus:1;mem:512`), unless that is too little. */
export function lowerDemandToFit(problem: WaitProblem, freeText: string): readonly Change[] {
  const { settings, workload } = problem
  const { demand } = workload
  // Path and mount disks, which are the resources with a `source`, are not handled here.
  if (!demand || demand.disks.length > 0) return []
  const free = quantities(resourcesOf(freeText).filter(({ source }) => source === undefined))
  const amounts = SCALARS.map((name) => ({ name, neededMilli: demand.scalars[name], freeMilli: free.get(name) ?? 0 }))
  const shortages = amounts.filter(({ neededMilli, freeMilli }) => neededMilli > freeMilli)
  const [firstShortage] = shortages
  if (!firstShortage) return []
  if (shortages.length === 1 && firstShortage.name === 'disk' && settings && volumesOf(settings).length > 0)
    return shrinkLargestVolume(problem, settings, (firstShortage.neededMilli - firstShortage.freeMilli) / 1000)
  if (shortages.some(({ name, neededMilli, freeMilli }) => freeMilli < neededMilli * MIN_FRACTIONS[name])) return []
  const requests = shortages.map(({ name, neededMilli, freeMilli }) =>
    lowerAmount(problem, name, neededMilli, freeMilli).map((request) => ({ ...request, name })),
  )
  if (requests.some(({ length }) => length === 0)) return []
  const cost = shortages.reduce((sum, { neededMilli, freeMilli }) => sum + 1 - freeMilli / neededMilli, 0)
  // The label has what the user writes, which leaves out the executor's part.
  const written = (amount: 'neededMilli' | 'freeMilli'): string =>
    shortages
      .map((one) => `${one.name}:${formatMilli(one[amount] - toMilli(executorShare(workload, one.name)))}`)
      .join(';')
  // An outdated instance in the queue does not ask for what the app's definition says.
  const app = workload.appState?.outdated ? null : appIdOf(workload) || workload.firstJobId
  const facts = { resources: written('freeMilli'), ...(app && { how: 'lower', app, before: written('neededMilli') }) }
  const operations = requests.flat().map(({ operation }) => operation)
  return [makeChange(operations, 'ask', { ...facts, ...partsFact(requests.flat()) }, { cost })]
}

/** `front=cpus:1;mem:512, search=cpus:2;mem:1024` if several containers or processes share the request. */
function partsFact(requests: readonly (LoweredRequest & { readonly name: ScalarName })[]): FixFacts {
  const byPart = new Map<string, string[]>()
  for (const { part, name, amount } of requests) pushTo(byPart, part, `${name}:${amount}`)
  const parts = [...byPart].map(([part, amounts]) => `${part}=${amounts.join(';')}`)
  return parts.length > 1 ? { parts: parts.join(', ') } : {}
}

function lowerAmount(problem: WaitProblem, name: ScalarName, neededMilli: number, freeMilli: number) {
  const { document, settings, workload } = problem
  if (workload.kind === 'bcs') return shrinkProcesses(problem, name, freeMilli / 1000)
  if (settings?.podPath) return shrinkContainers(document, settings, name, (neededMilli - freeMilli) / 1000)
  const amount = freeMilli / 1000
  return settings ? [{ part: '', amount, operation: setValueOp(document, settings.pathOf(name), amount) }] : []
}

/** Shrinks the largest volume until all fit, unless too little of it would be left. */
function shrinkLargestVolume({ document }: WaitProblem, settings: AppSettings, missingMb: number): readonly Change[] {
  const [largest] = volumesOf(settings).toSorted((a, b) => b.size - a.size)
  const newSizeMb = Math.floor((largest?.size ?? 0) - missingMb)
  if (!largest || newSizeMb < largest.size * MIN_FRACTIONS.disk) return []
  const path = [...largest.path, 'size']
  const cost = (largest.size - newSizeMb) / largest.size
  return [makeChange([setValueOp(document, path, newSizeMb)], 'smallerVolume', { mb: newSizeMb }, { cost })]
}

/** Persistent volumes of a resident app, which take disk in addition to the app's own. */
export function volumesOf({ values, pathOf, podPath }: AppSettings) {
  const podOrContainer = podPath ? values : (values['container'] ?? {})
  const { volumes = [] } = podOrContainer as { volumes?: { persistent?: Partial<DiskNeed> }[] }
  return volumes.flatMap(({ persistent }, index) => {
    const path = [...(podPath ?? pathOf('container')), 'volumes', index, 'persistent']
    return persistent ? [{ path, size: persistent.size ?? 0, type: persistent.type }] : []
  })
}
