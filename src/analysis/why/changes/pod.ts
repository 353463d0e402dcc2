/**
 * Locates a Marathon pod's settings in the scenario document, so that proposed fixes can patch pods as well as apps.
 * `AppSettings` has a definition's `values`, and `pathOf` gives the JSON path at which to patch one of its keys.
 */
import type { Fields } from '#base/json.ts'
import type { ScalarName } from '#model/shortages.ts'
import { objectAt, objectsAt, numberOf, textAt } from '#model/import/dump/values.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { type Definition, definitionsAt, podDefinitions } from '#model/scenario/definitions.ts'
import type { AppSettings } from './settings.ts'
import { type LoweredRequest, type Path, setValueOp } from './patchOps.ts'

/** Keys of an app that a pod has in another place. */
const POD_KEYS: Readonly<Record<string, Path>> = {
  acceptedResourceRoles: ['scheduling', 'placement', 'acceptedResourceRoles'],
  constraints: ['scheduling', 'placement', 'constraints'],
  upgradeStrategy: ['scheduling', 'upgrade'],
  unreachableStrategy: ['scheduling', 'unreachableStrategy'],
  backoffSeconds: ['scheduling', 'backoff', 'backoff'],
}

/** Presents a pod like an app: placement keys at the top level, and constraints as [field, operator, value]. */
function settingsOf(pod: Fields, path: Path): AppSettings {
  const placement = objectAt(pod['scheduling'], 'placement')
  const constraints = objectsAt(placement, 'constraints').map((constraint) =>
    ['fieldName', 'operator', 'value'].flatMap((key) => textAt(constraint, key) || []),
  )
  const values = { ...pod, ...placement, constraints }
  return { values, pathOf: (key) => [...path, ...(POD_KEYS[key] ?? [key])], podPath: path }
}

/** The newest definition of a pod up to a time. `refusedActions` are the indexes of actions that had no effect. */
export function findPodSettings(
  document: ScenarioDocument,
  id: string,
  atMs: number,
  refusedActions: readonly number[] = [],
): AppSettings | null {
  const last = podDefinitions(document, id, atMs, refusedActions).at(-1)
  return last ? settingsOf(last.values, last.path) : null
}

/** A pod's containers, each with its path in the scenario. Empty for an app. */
export function containersOf({ values, podPath }: AppSettings): readonly Definition[] {
  return podPath ? definitionsAt(values, podPath, 'containers') : []
}

const DEFAULT_AMOUNTS: Readonly<Record<ScalarName, number>> = { cpus: 1, mem: 128, disk: 0, gpus: 0 }

export function amountOf({ values }: Definition, name: ScalarName): number {
  return numberOf(objectAt(values, 'resources')[name]) ?? DEFAULT_AMOUNTS[name]
}

/** Lowers the pod's total of one resource by `shortfall`, taking from each container in proportion to its request. */
export function shrinkContainers(
  document: ScenarioDocument,
  settings: AppSettings,
  name: ScalarName,
  shortfall: number,
): readonly LoweredRequest[] {
  const containers = containersOf(settings).filter((container) => amountOf(container, name) > 0)
  const total = containers.reduce((sum, container) => sum + amountOf(container, name), 0)
  // Rounds down to 0.001 CPUs or to whole units of the others; 1e-6 absorbs floating-point error.
  const scale = name === 'cpus' ? 1000 : 1
  return containers.map((container) => {
    const exact = (amountOf(container, name) * (total - shortfall)) / total
    const amount = Math.floor(exact * scale + 1e-6) / scale
    const operation = setValueOp(document, [...container.path, 'resources', name], amount)
    return { part: textAt(container.values, 'name'), amount, operation }
  })
}
