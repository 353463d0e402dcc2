/**
 * Proposes to ask for less, so that a waiting instance fits: fewer resources, other ports, other constraints. A change
 * is a JSON Patch of the scenario, with a label for the user (a kind, and facts that fill it in) and a cost for sorting
 * (default 1). `../fixes.ts` simulates it to see whether it helps.
 *
 * A misfit is a need that an agent does not meet. `source` has the app's settings (`values`) and their paths in the
 * scenario; `podPath` is set only for a pod.
 */
import { fieldOf } from '#base/json.ts'
import { agentsStartedBy, siteOf } from '#derive/why/agentSnapshots.ts'
import { listsConstraint } from '#derive/why/declineFacts.ts'
import { hostnamesAt } from '#model/marathon/hostnames.ts'
import { distinctFieldValues } from '#model/marathon/hosts.ts'
import type { DiskNeed } from '#model/marathon/disks.ts'
import type { FixKind } from '#model/fixes.ts'
import type { Misfit } from '#model/explanation.ts'
import { formatMilli, quantities, resourcesOf } from '#model/resources.ts'
import { SCALARS, type ScalarName, insufficientResource } from '#model/shortages.ts'
import {
  type WaitProblem,
  type Change,
  appIdOf,
  makeChange,
  namesIn,
  removeValueOp,
  setValueOp,
  combineChanges,
} from './case.ts'
import { type AppSource, type Definition, definitionsAt } from './source.ts'
import { containersOf, shrinkContainers } from './pod.ts'

/** Minimum share of each resource that a program needs: it is slow with few CPUs, and killed with too little memory. */
const MIN_SHARES: Readonly<Record<ScalarName, number>> = { cpus: 0.25, gpus: 0.25, mem: 0.5, disk: 0.5 }

/** Persistent volumes of a resident app, which take disk in addition to the app's own. */
function volumesOf({ values, pathOf, podPath }: AppSource) {
  const holder = podPath ? values : (values['container'] ?? {})
  const { volumes = [] } = holder as { volumes?: { persistent?: Partial<DiskNeed> }[] }
  return volumes.flatMap(({ persistent }, index) => {
    const path = [...(podPath ?? pathOf('container')), 'volumes', index, 'persistent']
    return persistent ? [{ path, size: persistent.size ?? 0, type: persistent.type }] : []
  })
}

/** Shrinks the largest volume until all fit, unless too little of it would be left. */
function smallerVolume({ document }: WaitProblem, source: AppSource, missingMb: number): readonly Change[] {
  const [largest] = volumesOf(source).toSorted((a, b) => b.size - a.size)
  const value = Math.floor((largest?.size ?? 0) - missingMb)
  if (!largest || value < largest.size * MIN_SHARES.disk) return []
  const path = [...largest.path, 'size']
  const cost = (largest.size - value) / largest.size
  return [makeChange([setValueOp(document, path, value)], 'smallerVolume', { mb: value }, { cost })]
}

/** Lowers the demand to the free resources of an agent, unless these are too few for the program. */
function reduceDemand(problem: WaitProblem, source: AppSource, resources: string): readonly Change[] {
  // A resource with a `source` is a path or mount disk. Amounts are in thousandths.
  const free = quantities(resourcesOf(resources).filter((resource) => resource.source === undefined))
  const { demand } = problem.pending
  if (!demand || demand.disks.length > 0) return []
  const short = SCALARS.filter((name) => demand.scalars[name] > (free.get(name) ?? 0))
  const freeMilli = (name: ScalarName): number => free.get(name) ?? 0
  if (short.length === 1 && short[0] === 'disk' && volumesOf(source).length > 0)
    return smallerVolume(problem, source, (demand.scalars.disk - freeMilli('disk')) / 1000)
  if (short.length === 0 || short.some((name) => freeMilli(name) < demand.scalars[name] * MIN_SHARES[name])) return []
  const operations = short.flatMap((name) =>
    source.podPath
      ? shrinkContainers(problem.document, source, name, (demand.scalars[name] - freeMilli(name)) / 1000)
      : [setValueOp(problem.document, source.pathOf(name), freeMilli(name) / 1000)],
  )
  const cost = short.reduce((sum, name) => sum + 1 - freeMilli(name) / demand.scalars[name], 0)
  const asked = short.map((name) => `${name}:${formatMilli(freeMilli(name))}`).join(';')
  return [makeChange(operations, 'ask', { resources: asked }, { cost })]
}

export function lowerDemands(problem: WaitProblem): readonly Change[] {
  const { source, explanation } = problem
  if (!source) return []
  const agentsShortOfScalars = explanation.agents.filter(
    ({ standing, misfits }) =>
      standing === 'active' && misfits.length > 0 && misfits.every(({ reason }) => insufficientResource(reason)),
  )
  return agentsShortOfScalars.flatMap(({ free }) => reduceDemand(problem, source, free))
}

/** Moves volumes from path and mount disks to the root disk, without the keys that only those disks have. */
function onRootDisk({ document, pending }: WaitProblem, source: AppSource): readonly Change[] {
  const operations = volumesOf(source).flatMap(({ path, type, size }) =>
    type === 'path' || type === 'mount' ? [setValueOp(document, path, { type: 'root', size })] : [],
  )
  return operations.length === 0 ? [] : [makeChange(operations, 'rootVolume', { app: appIdOf(pending) })]
}

/** Port mappings of an app, or endpoints of a pod. */
function mappingsOf(source: AppSource): readonly Definition[] {
  if (source.podPath)
    return containersOf(source).flatMap(({ values, path }) => definitionsAt(values, path, 'endpoints'))
  const [container, path] = [source.values['container'], source.pathOf('container')]
  if (fieldOf(container, 'portMappings')) return definitionsAt(container, path, 'portMappings')
  return definitionsAt(fieldOf(container, 'docker'), [...path, 'docker'], 'portMappings')
}

/** Replaces static host ports by dynamic ones. */
function freeHostPorts({ document }: WaitProblem, source: AppSource): readonly Change[] {
  const fixed = mappingsOf(source).filter(({ values }) => values['hostPort'])
  if (fixed.length === 0) return []
  const operations = fixed.map(({ path }) => setValueOp(document, [...path, 'hostPort'], 0))
  return [makeChange(operations, 'anyPort', { port: fixed.map(({ values }) => values['hostPort']).join(', ') })]
}

function dropKey(source: AppSource, key: string, does: FixKind): readonly Change[] {
  return key in source.values ? [makeChange([removeValueOp(source.pathOf(key))], does, {})] : []
}

/** Removes the port that an app gets by default. */
function withoutPorts({ document }: WaitProblem, source: AppSource): readonly Change[] {
  const declaresPorts = ['ports', 'portDefinitions', 'container', 'containers', 'networks'].some(
    (key) => key in source.values,
  )
  if (declaresPorts) return []
  return [makeChange([setValueOp(document, source.pathOf('portDefinitions'), [])], 'noPorts', {})]
}

/** Each as [field, operator, value]; `values` has those of a pod in this form too. */
const constraintsOf = ({ values }: AppSource) => (values['constraints'] ?? []) as readonly (readonly string[])[]

function dropConstraints(source: AppSource): readonly Change[] {
  return constraintsOf(source).map((constraint, k, all) => {
    const operations = [removeValueOp([...source.pathOf('constraints'), k])]
    return makeChange(operations, 'dropConstraint', { constraint: constraint.join(' ') }, { cost: 1 / all.length })
  })
}

const MAX_CORRECTIONS = 2
const CORRECTION_COST = 0.1
/** An app writes a constraint as [field, operator, value]. */
const VALUE_INDEX = 2

/** Gives a constraint that no agent satisfies the value of an agent whose only misfit is that constraint. */
function correctConstraints({ document, moment, explanation }: WaitProblem, source: AppSource): readonly Change[] {
  const { field, needed = '' } = explanation.facts
  const k = constraintsOf(source).findIndex((one) => one[0] === field && listsConstraint(needed, one.join(':')))
  const [, operator] = constraintsOf(source)[k] ?? []
  if (field === undefined || operator === undefined) return []
  const agentsWithOneMisfit = new Set(
    explanation.agents.flatMap(({ agent, misfits }) => (misfits.length === 1 ? agent : [])),
  )
  const sites = agentsStartedBy(moment).flatMap((spec) => (agentsWithOneMisfit.has(spec.id) ? siteOf(spec) : []))
  const path = [...source.pathOf('constraints'), k, source.podPath ? 'value' : VALUE_INDEX]
  return distinctFieldValues(field, sites, hostnamesAt(moment.scenario, moment.at))
    .slice(0, MAX_CORRECTIONS)
    .map((value) => {
      const constraint = `${field} ${operator} ${value}`
      return makeChange(
        [setValueOp(document, path, value)],
        'correctConstraint',
        { constraint },
        { cost: CORRECTION_COST },
      )
    })
}

function otherPorts(problem: WaitProblem, source: AppSource): readonly Change[] {
  return [
    ...freeHostPorts(problem, source),
    ...dropKey(source, 'requirePorts', 'anyPort'),
    ...withoutPorts(problem, source),
  ]
}

/** Accepts reservations that were offered but that the app does not accept. */
function otherRoles(problem: WaitProblem, source: AppSource): readonly Change[] {
  const offered = problem.explanation.agents
    .flatMap(({ misfits }) => misfits.filter(({ reason }) => reason === 'UnfulfilledRole'))
    .map((misfit) => misfit.offered ?? '')
    .filter((role) => role !== '' && role !== '*')
  const acceptOffered = [...new Set(offered)].map((roles): Change => {
    const operations = [setValueOp(problem.document, source.pathOf('acceptedResourceRoles'), namesIn(roles))]
    return makeChange(operations, 'takeRole', { role: roles })
  })
  return [...dropKey(source, 'acceptedResourceRoles', 'anyRole'), ...acceptOffered]
}

function onGpuAgents({ document, pending }: WaitProblem, source: AppSource): readonly Change[] {
  const path = [...source.pathOf('labels'), 'GPU_SCHEDULING_BEHAVIOR']
  const facts = { app: appIdOf(pending) }
  return [makeChange([setValueOp(document, path, 'unrestricted')], 'gpuAgentsForApp', facts)]
}

/** Adds a constraint on the region, without which Marathon uses only its own. */
function otherRegion({ document }: WaitProblem, source: AppSource, region: string): readonly Change[] {
  if (region === '') return []
  const all = [...constraintsOf(source), ['@region', 'IS', region]]
  const written = source.podPath
    ? all.map(([fieldName, operator, value]) => ({ fieldName, operator, ...(value && { value }) }))
    : all
  return [makeChange([setValueOp(document, source.pathOf('constraints'), written)], 'allowRegion', { region })]
}

/**
 * Stops old instances before new ones start, so that no additional room is needed. Source:
 * docs/reference/marathon.md#rolling-upgrade.
 */
function oldOnesFirst({ document, pending }: WaitProblem, source: AppSource): readonly Change[] {
  if (pending.running === 0) return []
  const value = { minimumHealthCapacity: 0, maximumOverCapacity: 0 }
  return [makeChange([setValueOp(document, source.pathOf('upgradeStrategy'), value)], 'oldFirst', {})]
}

/** One change for each obstacle on any agent, other than a lack of scalars. */
export function removeOneObstacle(problem: WaitProblem): readonly Change[] {
  const { source, pending, explanation } = problem
  if (!source || pending.kind !== 'marathon') return []
  const reasons = new Set(explanation.agents.flatMap(({ misfits }) => misfits.map(({ reason }) => reason)))
  return [
    ...(reasons.has('InsufficientDisk') ? onRootDisk(problem, source) : []),
    ...(reasons.has('InsufficientPorts') ? otherPorts(problem, source) : []),
    ...(reasons.has('UnfulfilledConstraint')
      ? [...correctConstraints(problem, source), ...dropConstraints(source)]
      : []),
    ...(reasons.has('UnfulfilledRole') || explanation.facts.unaccepted ? otherRoles(problem, source) : []),
    ...(reasons.has('DeclinedScarceResources') ? onGpuAgents(problem, source) : []),
    ...(reasons.has('Region') ? otherRegion(problem, source, explanation.facts.region ?? '') : []),
    ...oldOnesFirst(problem, source),
  ]
}

/** Drops the constraints that a misfit names, the last one first: each removal moves the later ones. */
function dropUnmet(source: AppSource, unmet: string): readonly Change[] {
  const isUnmet = constraintsOf(source).map((one) => listsConstraint(unmet.toLowerCase(), one.join(':').toLowerCase()))
  return dropConstraints(source)
    .filter((_, k) => isUnmet[k])
    .toReversed()
}

/** The changes of the app that remove one obstacle (not a lack of scalars). Of alternatives, only the first. */
function changesAgainst(
  problem: WaitProblem,
  source: AppSource,
  { reason, needed = '', offered = '' }: Misfit,
): readonly Change[] {
  if (reason === 'UnfulfilledConstraint') return dropUnmet(source, needed)
  if (reason === 'UnfulfilledRole') return otherRoles(problem, source).slice(0, 1)
  if (reason === 'InsufficientPorts') return otherPorts(problem, source).slice(0, 1)
  if (reason === 'InsufficientDisk') return onRootDisk(problem, source)
  if (reason === 'DeclinedScarceResources') return onGpuAgents(problem, source)
  return reason === 'Region' ? otherRegion(problem, source, offered) : []
}

const isScalar = ({ reason, disk }: Misfit): boolean => insufficientResource(reason) !== undefined && disk === undefined

/** Removes all obstacles on the agent that fits best, if it has several and the app can avoid each. */
export function removeAllObstacles(problem: WaitProblem): readonly Change[] {
  const { source, pending, explanation } = problem
  const { closest } = explanation
  if (!source || !closest || pending.kind !== 'marathon') return []
  // A new region rewrites the list of constraints, and so comes before their removal.
  const others = closest.misfits.filter((misfit) => !isScalar(misfit))
  const ordered = others.toSorted((a, b) => Number(b.reason === 'Region') - Number(a.reason === 'Region'))
  // One list of changes for each obstacle; an empty list means that the app cannot avoid it.
  const removals = [
    ...(closest.misfits.some(isScalar) ? [reduceDemand(problem, source, closest.free)] : []),
    ...ordered.map((misfit) => changesAgainst(problem, source, misfit)),
  ]
  const parts = removals.flat()
  return parts.length < 2 || removals.some(({ length }) => length === 0) ? [] : [combineChanges(parts)]
}
