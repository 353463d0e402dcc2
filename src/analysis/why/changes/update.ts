/**
 * Turns a proposed edit of the scenario's past into actions at the moment that the user asks about. An edit of an app's
 * `cpus`, for example, becomes a forced `updateApp`. A large cluster can then test it without running from the start.
 */
import { type Fields, sameJson } from '#base/json.ts'
import { podRequest } from '#model/marathon/podDocument.ts'
import { applyPatch, type PatchOperation } from '#model/patch.ts'
import { pointer, valueAt } from '#model/pointer.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { addActionOp, type WaitProblem, type Change, type Path } from './case.ts'
import { sourceOfApp } from './source.ts'

/** Values with which an update removes a key. */
const REMOVED: Fields = { constraints: [], healthChecks: [], readinessChecks: [], requirePorts: false }

/** The action that an operation adds, or null. */
function actionOf(problem: WaitProblem, operation: PatchOperation): Fields | null {
  if (operation.op !== 'add') return null
  if (operation.path === '/agents/-')
    return { atMs: Math.ceil(problem.moment.at), do: 'addAgent', agent: operation.value }
  if (operation.path === '/actions') return (operation.value as readonly Fields[])[0] ?? null
  return operation.path === '/actions/-' ? (operation.value as Fields) : null
}

/** A forced replacement of the pod by its changed document; null if the operations change anything else. */
function replacementOf(
  { document, moment, pending }: WaitProblem,
  podPath: Path,
  operations: readonly PatchOperation[],
) {
  const isOwn = operations.every(({ path }) => path.startsWith(`${pointer(...podPath)}/`))
  const patched = isOwn ? applyPatch(document, operations) : null
  if (!patched?.ok) return null
  const pod = valueAt(patched.value, podPath.map(String)) as Fields
  const body = { ...pod, scaling: { kind: 'fixed', instances: pending.wanted } }
  return {
    atMs: Math.ceil(moment.at),
    framework: pending.framework,
    ...podRequest(body, pending.point?.id, true),
  }
}

/** A forced update with the effect of operations on the app's document; null if they change anything else. */
function updateOf(problem: WaitProblem, operations: readonly PatchOperation[]): Fields | null {
  const { document, moment, pending, source } = problem
  const id = pending.point?.id
  if (!source || id === undefined || pending.kind !== 'marathon') return null
  if (source.podPath) return replacementOf(problem, source.podPath, operations)
  const patched = applyPatch(document, operations)
  const after = patched.ok ? sourceOfApp(patched.value as ScenarioDocument, id, moment.at)?.values : undefined
  const keys = Object.keys({ ...source.values, ...after }).filter((key) => !sameJson(source.values[key], after?.[key]))
  const isOwn = ({ path }: PatchOperation): boolean =>
    keys.some((key) => `${path}/`.startsWith(`${pointer(...source.pathOf(key))}/`))
  if (!after || !operations.every(isOwn)) return null
  const removed: Fields = { ...REMOVED, acceptedResourceRoles: [...new Set(['*', ...pending.roles])] }
  const values = keys.map((key) => [key, after[key] ?? removed[key]] as const)
  if (values.some(([, value]) => value === undefined)) return null
  const app = { id, ...Object.fromEntries(values) }
  return { atMs: Math.ceil(moment.at), do: 'updateApp', framework: pending.framework, app, force: true }
}

/** Null if no action has the change's effect, as for a flag. */
export function asActions(problem: WaitProblem, change: Change): Change | null {
  const actions = change.operations.map((operation) => actionOf(problem, operation)).filter((action) => action !== null)
  const others = change.operations.filter((operation) => actionOf(problem, operation) === null)
  const update = others.length === 0 ? null : updateOf(problem, others)
  if (update === null && others.length > 0) return null
  // Each action comes 1 ms later, because the simulation has already processed the millisecond of the question.
  const operations = [...(update ? [update] : []), ...actions].map((action) =>
    addActionOp(problem, { ...action, atMs: Number(action['atMs']) + 1 }),
  )
  return { ...change, operations }
}
