/** Input of the search for scenario changes that get a waiting app running, and helpers that build their patches. */
import { must } from '#base/assert.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { PendingWorkload } from '#derive/why/pendingWorkload.ts'
import type { ActionName } from '#model/actions/actions.ts'
import type { FixKind, FixFacts, FixLabel } from '#model/fixes.ts'
import type { Explanation } from '#model/explanation.ts'
import { applyPatch, type PatchOperation } from '#model/patch.ts'
import { pointer } from '#model/pointer.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { AppSource } from './source.ts'

/** A change that might help, as a JSON Patch on the scenario. */
export interface Change {
  readonly operations: readonly PatchOperation[]
  /** How drastic the change is, for sorting. Adding or removing one thing costs 1, and halving an amount 0.5. */
  readonly cost: number
  /** `does` selects the text that the user sees, `facts` fill it in, and `also` lists further parts of the change. */
  readonly label: FixLabel
  /** Set if the change is omitted when the app starts by itself after a while. */
  readonly isLastResort?: true
  /** Set if the change prevents failed launches, and so is worth making even if the app starts no sooner. */
  readonly endsFailures?: boolean
  /** Kind of change that makes this one unnecessary if it helps. */
  readonly supersededBy?: FixKind
}

/** The wait to be fixed: the scenario, the moment that the user asks about, the diagnosis, and what waits. */
export interface WaitProblem {
  readonly document: ScenarioDocument
  readonly moment: TraceMoment
  readonly explanation: Explanation
  readonly pending: PendingWorkload
  /** Place in the document that defines the waiting app or tasks, or null. */
  readonly source: AppSource | null
}

/** The functions that propose changes, by cause (`why`). An entry for a variant of it (`why.how`) takes precedence. */
export type ChangesByCause = Readonly<Record<string, readonly ((problem: WaitProblem) => readonly Change[])[]>>

export type Path = readonly (string | number)[]

/** Operation that sets the value at a path, including missing parents. */
export function setValueOp(document: ScenarioDocument, path: Path, value: unknown): PatchOperation {
  let inside: unknown = document
  for (const [depth, key] of path.entries()) {
    const here = inside as Readonly<Record<string | number, unknown>>
    const isThere = Object.hasOwn(here, key)
    const next = isThere ? here[key] : undefined
    if (depth === path.length - 1 || typeof next !== 'object' || next === null) {
      const rest = path.slice(depth + 1)
      const nested = rest.reduceRight<unknown>((inner, name) => ({ [name]: inner }), value)
      return { op: isThere ? 'replace' : 'add', path: pointer(...path.slice(0, depth + 1)), value: nested }
    }
    inside = next
  }
  return { op: 'replace', path: '', value }
}

export const removeValueOp = (path: Path): PatchOperation => ({ op: 'remove', path: pointer(...path) })

/** Operations that set one value at several paths. Only consecutive paths may share a missing parent. */
export function setValueOps(
  document: ScenarioDocument,
  paths: readonly Path[],
  value: unknown,
): readonly PatchOperation[] {
  let changed = document
  const operations: PatchOperation[] = []
  for (const [k, path] of paths.entries()) {
    const operation = setValueOp(changed, path, value)
    const nextHasSameParent = paths[k + 1]?.slice(0, -1).join() === path.slice(0, -1).join()
    // The next operation must see a parent that this one creates, or it would overwrite that parent.
    const patched = nextHasSameParent ? applyPatch(changed, [operation]) : null
    if (patched?.ok) changed = patched.value as ScenarioDocument
    operations.push(operation)
  }
  return operations
}

/** Operation that adds an action at the moment of the question, or `afterMs` later, unless it has its own time. */
export function addActionOp({ document, moment }: WaitProblem, action: object, afterMs = 0): PatchOperation {
  const value = { atMs: Math.ceil(moment.at) + afterMs, ...action }
  return document.actions ? { op: 'add', path: '/actions/-', value } : { op: 'add', path: '/actions', value: [value] }
}

/**
 * In a document without actions, each `addActionOp` creates the list and would overwrite the one before. This turns
 * `add /actions [a], add /actions [b]` into `add /actions [a], add /actions/- b`.
 */
export function appendLaterActions(operations: readonly PatchOperation[]): readonly PatchOperation[] {
  const first = operations.findIndex(({ path }) => path === '/actions')
  return operations.map((operation, k) =>
    k > first && operation.op === 'add' && operation.path === '/actions'
      ? { op: 'add', path: '/actions/-', value: (operation.value as readonly unknown[])[0] }
      : operation,
  )
}

type ChangeOptions = Partial<Omit<Change, 'operations' | 'label'>>

export function makeChange(patch: Change['operations'], does: FixKind, facts: FixFacts, more?: ChangeOptions): Change {
  return { operations: appendLaterActions(patch), label: { does, facts }, cost: 1, ...more }
}

/** A change that adds one action. The action's keys are the facts of its label. */
export function actionChange(
  problem: WaitProblem,
  does: FixKind,
  action: FixFacts & { readonly do: ActionName },
  options?: ChangeOptions,
): Change {
  const { do: _, ...facts } = action
  return makeChange([addActionOp(problem, action)], does, facts, options)
}

/** Makes one change of several. It goes by the first one's kind, and its label names them all. */
export function combineChanges(changes: readonly Change[]): Change {
  const first = must(changes[0], 'a change has a part')
  const parts = changes.flatMap(({ label: { does, facts, also = [] } }) => [{ does, facts }, ...also])
  const label = parts.length > 1 ? { ...first.label, also: parts.slice(1) } : first.label
  const operations = appendLaterActions(changes.flatMap((part) => part.operations))
  return { ...first, operations, label, cost: changes.reduce((sum, part) => sum + part.cost, 0) }
}

/** The names in a fact of an explanation, such as "web, batch". */
export const namesIn = (list = ''): readonly string[] => (list === '' ? [] : list.split(', '))

/** The id of the waiting app; empty for batch tasks. */
export const appIdOf = ({ appState }: PendingWorkload): string => appState?.id ?? ''

/** Operation that sets a value in the waiting framework's entry of the scenario. */
export function setInFrameworkOp(problem: WaitProblem, path: Path, value: unknown): PatchOperation {
  return setValueOp(problem.document, ['frameworks', waitingFrameworkEntry(problem).index, ...path], value)
}

/** The waiting framework in the document: its index, its entry as written (`entry`), and its flags. */
export function waitingFrameworkEntry({ document, pending }: WaitProblem) {
  const index = document.frameworks.findIndex(({ id }) => id === pending.framework)
  const entry = (document.frameworks[index] ?? {}) as Readonly<Record<string, unknown>>
  return { index, entry, flags: (entry['flags'] ?? {}) as Readonly<Record<string, unknown>> }
}
