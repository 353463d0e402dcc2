/**
 * Proposes changes of a waiting app that remove its obstacles (`misfits`): the reasons for which Marathon declines an
 * agent. Each change is a JSON Patch of the scenario, with a label for the user and a cost for sorting (default 1).
 * `settings` has the app's values and their paths in the scenario; `podPath` is set only for a pod.
 */
import { fieldOf } from '#base/json.ts'
import type { FixKind } from '#model/fixes.ts'
import type { Misfit } from '#model/explanation.ts'
import { insufficientResource } from '#model/shortages.ts'
import { type WaitProblem, type Change, appIdOf, makeChange, namesIn, combineChanges } from './change.ts'
import { type AppSettings, type Definition, definitionsAt } from './settings.ts'
import { containersOf } from './pod.ts'
import { removeValueOp, setValueOp } from './patchOps.ts'
import { lowerDemandToFit, volumesOf } from './amounts.ts'
import { dropConstraints, dropUnmetConstraints, correctConstraints, otherRegion } from './constraints.ts'

/** One change for each obstacle on any agent, other than a lack of scalars. */
export function removeOneObstacle(problem: WaitProblem): readonly Change[] {
  const { settings, workload, explanation } = problem
  if (!settings || workload.kind !== 'marathon') return []
  const reasons = new Set(explanation.agents.flatMap(({ misfits }) => misfits.map(({ reason }) => reason)))
  const hasRoomInOtherRole = Boolean(explanation.facts.unaccepted)
  return [
    ...(reasons.has('InsufficientDisk') ? onRootDisk(problem, settings) : []),
    ...(reasons.has('InsufficientPorts') ? otherPorts(problem, settings) : []),
    ...(reasons.has('UnfulfilledConstraint') ? correctConstraints(problem, settings) : []),
    ...(reasons.has('UnfulfilledConstraint') ? dropConstraints(settings) : []),
    ...(reasons.has('UnfulfilledRole') || hasRoomInOtherRole ? otherRoles(problem, settings) : []),
    ...(reasons.has('DeclinedScarceResources') ? onGpuAgents(problem, settings) : []),
    ...(reasons.has('Region') ? otherRegion(problem, settings, explanation.facts.region ?? '') : []),
    ...stopOldInstancesFirst(problem, settings),
  ]
}

/** A misfit with `disk` is about a volume's type of disk, which a lower demand does not fix. */
const isShortOfScalar = ({ reason, disk }: Misfit): boolean =>
  insufficientResource(reason) !== undefined && disk === undefined

/** Removes all obstacles on the agent that fits best, if it has several and the app can avoid each. */
export function removeAllObstacles(problem: WaitProblem): readonly Change[] {
  const { settings, workload, explanation } = problem
  const { closest } = explanation
  if (!settings || !closest || workload.kind !== 'marathon') return []
  const nonScalar = closest.misfits.filter((misfit) => !isShortOfScalar(misfit))
  // A new region rewrites the list of constraints, and so comes before their removal.
  const regionFirst = nonScalar.toSorted((a, b) => Number(b.reason === 'Region') - Number(a.reason === 'Region'))
  // One list of changes for each obstacle; an empty list means that the app cannot avoid it.
  const removals = [
    ...(closest.misfits.some(isShortOfScalar) ? [lowerDemandToFit(problem, settings, closest.free)] : []),
    ...regionFirst.map((misfit) => changesAgainst(problem, settings, misfit)),
  ]
  const parts = removals.flat()
  return parts.length < 2 || removals.some(({ length }) => length === 0) ? [] : [combineChanges(parts)]
}

/** The changes of the app that remove one obstacle (not a lack of scalars). Of alternatives, only the first. */
function changesAgainst(problem: WaitProblem, settings: AppSettings, misfit: Misfit): readonly Change[] {
  const { reason, needed = '', offered = '' } = misfit
  if (reason === 'UnfulfilledConstraint') return dropUnmetConstraints(settings, needed)
  if (reason === 'UnfulfilledRole') return otherRoles(problem, settings).slice(0, 1)
  if (reason === 'InsufficientPorts') return otherPorts(problem, settings).slice(0, 1)
  if (reason === 'InsufficientDisk') return onRootDisk(problem, settings)
  if (reason === 'DeclinedScarceResources') return onGpuAgents(problem, settings)
  return reason === 'Region' ? otherRegion(problem, settings, offered) : []
}

/** Moves volumes from path and mount disks to the root disk, without the keys that only those disks have. */
function onRootDisk({ document, workload }: WaitProblem, settings: AppSettings): readonly Change[] {
  const operations = volumesOf(settings).flatMap(({ path, type, size }) =>
    type === 'path' || type === 'mount' ? [setValueOp(document, path, { type: 'root', size })] : [],
  )
  return operations.length === 0 ? [] : [makeChange(operations, 'rootVolume', { app: appIdOf(workload) })]
}

/** Port mappings of an app, or endpoints of a pod. */
function mappingsOf(settings: AppSettings): readonly Definition[] {
  if (settings.podPath)
    return containersOf(settings).flatMap(({ values, path }) => definitionsAt(values, path, 'endpoints'))
  const [container, path] = [settings.values['container'], settings.pathOf('container')]
  if (fieldOf(container, 'portMappings')) return definitionsAt(container, path, 'portMappings')
  return definitionsAt(fieldOf(container, 'docker'), [...path, 'docker'], 'portMappings')
}

/** Replaces static host ports by dynamic ones. */
function toDynamicPorts({ document }: WaitProblem, settings: AppSettings): readonly Change[] {
  const staticPorts = mappingsOf(settings).filter(({ values }) => values['hostPort'])
  if (staticPorts.length === 0) return []
  const operations = staticPorts.map(({ path }) => setValueOp(document, [...path, 'hostPort'], 0))
  return [makeChange(operations, 'anyPort', { port: staticPorts.map(({ values }) => values['hostPort']).join(', ') })]
}

function dropKey(settings: AppSettings, key: string, labelKey: FixKind): readonly Change[] {
  return key in settings.values ? [makeChange([removeValueOp(settings.pathOf(key))], labelKey, {})] : []
}

/** Removes the port that an app gets by default. */
function withoutPorts({ document }: WaitProblem, settings: AppSettings): readonly Change[] {
  const keysWithPorts = ['ports', 'portDefinitions', 'container', 'containers', 'networks']
  if (keysWithPorts.some((key) => key in settings.values)) return []
  return [makeChange([setValueOp(document, settings.pathOf('portDefinitions'), [])], 'noPorts', {})]
}

function otherPorts(problem: WaitProblem, settings: AppSettings): readonly Change[] {
  return [
    ...toDynamicPorts(problem, settings),
    ...dropKey(settings, 'requirePorts', 'anyPort'),
    ...withoutPorts(problem, settings),
  ]
}

/** Accepts reservations that were offered but that the app does not accept. */
function otherRoles(problem: WaitProblem, settings: AppSettings): readonly Change[] {
  const offered = problem.explanation.agents
    .flatMap(({ misfits }) => misfits.filter(({ reason }) => reason === 'UnfulfilledRole'))
    .map((misfit) => misfit.offered ?? '')
    .filter((roles) => roles !== '' && roles !== '*')
  const acceptOffered = [...new Set(offered)].map((roles): Change => {
    const operations = [setValueOp(problem.document, settings.pathOf('acceptedResourceRoles'), namesIn(roles))]
    return makeChange(operations, 'takeRole', { role: roles })
  })
  return [...dropKey(settings, 'acceptedResourceRoles', 'anyRole'), ...acceptOffered]
}

function onGpuAgents({ document, workload }: WaitProblem, settings: AppSettings): readonly Change[] {
  const path = [...settings.pathOf('labels'), 'GPU_SCHEDULING_BEHAVIOR']
  const facts = { app: appIdOf(workload) }
  return [makeChange([setValueOp(document, path, 'unrestricted')], 'gpuAgentsForApp', facts)]
}

/**
 * Stops old instances before new ones start, so that no additional room is needed. Source:
 * docs/reference/marathon.md#rolling-upgrade.
 */
function stopOldInstancesFirst({ document, workload }: WaitProblem, settings: AppSettings): readonly Change[] {
  if (workload.running === 0) return []
  const value = { minimumHealthCapacity: 0, maximumOverCapacity: 0 }
  return [makeChange([setValueOp(document, settings.pathOf('upgradeStrategy'), value)], 'oldFirst', {})]
}
