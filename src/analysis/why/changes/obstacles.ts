/**
 * Proposes changes of a waiting app that remove its obstacles (`misfits`): the reasons for which Marathon declines an
 * agent. Each change is a JSON Patch of the scenario, with a label for the user and a cost for sorting (default 1).
 * `settings` has the app's values and their paths in the scenario; `podPath` is set only for a pod.
 */
import { fieldOf } from '#base/json.ts'
import type { FixKind } from '#model/fixes.ts'
import type { Misfit } from '#model/explanation.ts'
import { DCOS_ROLE } from '#model/import/dcos.ts'
import { topLevelGroup } from '#model/marathon/ids.ts'
import { resourcesOf } from '#model/resources.ts'
import { insufficientResource } from '#model/shortages.ts'
import { type WaitProblem, type Change, appIdOf, makeChange, combineChanges } from './change.ts'
import { type Definition, definitionsAt } from '#model/scenario/definitions.ts'
import type { AppSettings } from './settings.ts'
import { containersOf } from './pod.ts'
import { removeValueOp, setValueOp } from './patchOps.ts'
import { stopOldInstancesFirst } from './upgrades.ts'
import { lowerDemandToFit, volumesOf } from './amounts.ts'
import { dropConstraints, dropUnmetConstraints, correctConstraints, allowOtherRegion } from './constraints.ts'
import { needsSystemPort } from './ports.ts'

/** Alternative changes, each of which removes one obstacle on some agent. `amounts.ts` handles a lack of scalars. */
export function removeOneObstacle(problem: WaitProblem): readonly Change[] {
  const { settings, workload, explanation } = problem
  if (!settings || workload.kind !== 'marathon') return []
  const reasons = new Set(explanation.agents.flatMap(({ misfits }) => misfits.map(({ reason }) => reason)))
  const { unaccepted, port } = explanation.facts
  const mayOtherRoleHelp = (reasons.has('UnfulfilledRole') || unaccepted) && !(port && needsSystemPort(problem))
  return [
    ...(reasons.has('InsufficientDisk') ? moveToRootDisk(problem, settings) : []),
    ...(reasons.has('InsufficientPorts') ? relaxPorts(problem, settings) : []),
    ...(reasons.has('UnfulfilledConstraint') ? correctConstraints(problem, settings) : []),
    ...(reasons.has('UnfulfilledConstraint') ? dropConstraints(settings) : []),
    ...(mayOtherRoleHelp ? acceptOtherRoles(problem, settings) : []),
    ...(reasons.has('DeclinedScarceResources') ? allowGpuAgents(problem, settings) : []),
    ...(reasons.has('Region') ? allowOtherRegion(problem, settings, explanation.facts.region ?? '') : []),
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
  // A change of region rewrites the whole list of constraints. If it came later, it would restore the dropped ones.
  const regionFirst = nonScalar.toSorted((a, b) => Number(b.reason === 'Region') - Number(a.reason === 'Region'))
  // An empty list means that the app cannot avoid that obstacle.
  const changesByObstacle = [
    ...(closest.misfits.some(isShortOfScalar) ? [lowerDemandToFit(problem, closest.free)] : []),
    ...regionFirst.map((misfit) => changesToRemove(problem, settings, misfit)),
  ]
  const parts = changesByObstacle.flat()
  const canAvoidAll = changesByObstacle.every((changes) => changes.length > 0)
  return canAvoidAll && parts.length > 1 ? [combineChanges(parts)] : []
}

/** The changes of the app that remove one obstacle (not a lack of scalars). Of alternatives, only the first. */
function changesToRemove(problem: WaitProblem, settings: AppSettings, misfit: Misfit): readonly Change[] {
  const { reason, needed = '', offered = '' } = misfit // What the app asks for, and what the agent has.
  if (reason === 'UnfulfilledConstraint') return dropUnmetConstraints(settings, needed)
  if (reason === 'UnfulfilledRole') return acceptOtherRoles(problem, settings).slice(0, 1)
  if (reason === 'InsufficientPorts') return relaxPorts(problem, settings).slice(0, 1)
  if (reason === 'InsufficientDisk') return moveToRootDisk(problem, settings)
  if (reason === 'DeclinedScarceResources') return allowGpuAgents(problem, settings)
  return reason === 'Region' ? allowOtherRegion(problem, settings, offered) : []
}

/** Moves volumes from path and mount disks to the root disk, without the keys that only those disks have. */
function moveToRootDisk({ document, workload }: WaitProblem, settings: AppSettings): readonly Change[] {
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
function makePortsDynamic({ document }: WaitProblem, settings: AppSettings): readonly Change[] {
  const staticPorts = mappingsOf(settings).filter(({ values }) => values['hostPort'])
  if (staticPorts.length === 0) return []
  const operations = staticPorts.map(({ path }) => setValueOp(document, [...path, 'hostPort'], 0))
  return [makeChange(operations, 'anyPort', { port: staticPorts.map(({ values }) => values['hostPort']).join(', ') })]
}

function dropKey(settings: AppSettings, key: string, labelKey: FixKind): readonly Change[] {
  return key in settings.values ? [makeChange([removeValueOp(settings.pathOf(key))], labelKey, {})] : []
}

/** Removes the port that an app gets by default. */
function dropDefaultPort({ document }: WaitProblem, settings: AppSettings): readonly Change[] {
  const keysWithPorts = ['ports', 'portDefinitions', 'container', 'containers', 'networks']
  if (keysWithPorts.some((key) => key in settings.values)) return []
  return [makeChange([setValueOp(document, settings.pathOf('portDefinitions'), [])], 'noPorts', {})]
}

function relaxPorts(problem: WaitProblem, settings: AppSettings): readonly Change[] {
  return [
    ...makePortsDynamic(problem, settings),
    ...dropKey(settings, 'requirePorts', 'anyPort'),
    ...dropDefaultPort(problem, settings),
  ]
}

/** Accepts the roles of resources that were offered, beside those that the app accepts already. */
function acceptOtherRoles({ document, explanation, workload }: WaitProblem, settings: AppSettings): readonly Change[] {
  const accepted = workload.demand?.acceptedRoles ?? []
  const offered = explanation.agents
    .filter(
      ({ agent, misfits }) =>
        agent === explanation.facts.unaccepted || misfits.some(({ reason }) => reason === 'UnfulfilledRole'),
    )
    .flatMap(({ free }) => resourcesOf(free).map(({ role }) => role))
  const added = [...new Set(offered)].filter((role) => !accepted.includes(role))
  const group = topLevelGroup(appIdOf(workload))
  const acceptOffered = added.map((role): Change => {
    const operations = [setValueOp(document, settings.pathOf('acceptedResourceRoles'), [...accepted, role])]
    // DC/OS 2 gives an app the role of its top-level group. Source: RoleSettings.scala.
    const variant = role === DCOS_ROLE && group !== null && group !== role && { how: 'group', group }
    return makeChange(operations, 'takeRole', { role, ...variant }, { supersededBy: ['anyRole'] })
  })
  return [...dropKey(settings, 'acceptedResourceRoles', 'anyRole'), ...acceptOffered]
}

function allowGpuAgents({ document, workload }: WaitProblem, settings: AppSettings): readonly Change[] {
  const path = [...settings.pathOf('labels'), 'GPU_SCHEDULING_BEHAVIOR']
  const facts = { app: appIdOf(workload) }
  return [makeChange([setValueOp(document, path, 'unrestricted')], 'gpuAgentsForApp', facts)]
}
