/** Rewrites changes of the scenario's past as actions just after the moment of the question, as an operator would make them. */
import { sameJson } from '#base/json.ts'
import { applyPatch, type PatchOperation } from '#model/patch.ts'
import { pointer } from '#model/pointer.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { acting, type Case, type Change } from './case.ts'
import { placeOfApp } from './place.ts'

type Values = Readonly<Record<string, unknown>>

/** Values with which an update removes a key. */
const REMOVED: Values = { constraints: [], healthChecks: [], readinessChecks: [], requirePorts: false }

/** The action that an operation adds, or null. */
function actionOf(of: Case, operation: PatchOperation): Values | null {
  if (operation.op !== 'add') return null
  if (operation.path === '/agents/-') return { atMs: Math.ceil(of.moment.at), do: 'addAgent', agent: operation.value }
  if (operation.path === '/actions') return (operation.value as readonly Values[])[0] ?? null
  return operation.path === '/actions/-' ? (operation.value as Values) : null
}

/** A forced update with the effect of operations on the app's document; null if they change anything else. */
function updateOf({ document, moment, waiter, place }: Case, operations: readonly PatchOperation[]): Values | null {
  const id = waiter.point?.id
  if (!place || id === undefined || waiter.kind !== 'marathon') return null
  const patched = applyPatch(document, operations)
  const after = patched.ok ? placeOfApp(patched.value as ScenarioDocument, id, moment.at)?.values : undefined
  const keys = Object.keys({ ...place.values, ...after }).filter((key) => !sameJson(place.values[key], after?.[key]))
  const isOwn = ({ path }: PatchOperation): boolean =>
    keys.some((key) => `${path}/`.startsWith(`${pointer(...place.pathOf(key))}/`))
  if (!after || !operations.every(isOwn)) return null
  const removed: Values = { ...REMOVED, acceptedResourceRoles: [...new Set(['*', ...waiter.roles])] }
  const values = keys.map((key) => [key, after[key] ?? removed[key]] as const)
  if (values.some(([, value]) => value === undefined)) return null
  const app = { id, ...Object.fromEntries(values) }
  return { atMs: Math.ceil(moment.at), do: 'updateApp', framework: waiter.framework, app, force: true }
}

/** Null if no action has the change's effect, as for a flag. */
export function asActions(of: Case, change: Change): Change | null {
  const actions = change.operations.map((operation) => actionOf(of, operation)).filter((action) => action !== null)
  const others = change.operations.filter((operation) => actionOf(of, operation) === null)
  const update = others.length === 0 ? null : updateOf(of, others)
  if (update === null && others.length > 0) return null
  // The run has handled the moment's own millisecond.
  const operations = [...(update ? [update] : []), ...actions].map((action) =>
    acting(of, { ...action, atMs: Number(action['atMs']) + 1 }),
  )
  return { ...change, operations }
}
