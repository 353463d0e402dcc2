/**
 * Types and helpers for proposing changes to a scenario that may get a waiting app running. Each change is simulated,
 * and those that help are shown as fixes. A change edits the scenario's JSON (`document`): it sets values, or adds
 * actions, which are timed events such as restarting an agent.
 */
import { must } from '#base/assert.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { PendingWorkload } from '#facts/why/pendingWorkload.ts'
import type { ActionName } from '#model/actions/actions.ts'
import type { FixKind, FixFacts, FixLabel } from '#model/fixes.ts'
import type { Explanation } from '#model/explanation.ts'
import type { WrittenText } from '#model/import/writtenValues.ts'
import type { PatchOperation } from '#model/patch.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { AppSettings } from './settings.ts'
import { type Path, setValueOp, createActionListOnce } from './patchOps.ts'

/** Pause between two actions of one change, such as a crash and the restart. */
export const ACTION_GAP_MS = 1000

/** A change that might help, as a JSON Patch on the scenario. */
export interface Change {
  readonly operations: readonly PatchOperation[]
  /** How drastic the change is, for sorting. Adding or removing one thing costs 1, and halving an amount 0.5. */
  readonly cost: number
  /** Describes the change: its kind (`does`), the parameters of its text (`facts`), and combined changes (`also`). */
  readonly label: FixLabel
  /** Set if the change should be suggested only when the app does not start by itself after a while. */
  readonly isLastResort?: true
  /** Set if the change prevents failed launches, and so is worth making even if the app starts no sooner. */
  readonly preventsFailures?: boolean
  /** Set if the edit helps only as a correction of the earlier request, and not as an update now. */
  readonly correctsRequest?: boolean
  /** If a change of one of these kinds helps as well, the present one is not suggested. */
  readonly supersededBy?: readonly FixKind[]
}

/** The wait to be fixed: the scenario, the moment that the user asks about, the diagnosis, and what waits. */
export interface WaitProblem {
  readonly document: ScenarioDocument
  readonly moment: TraceMoment
  readonly explanation: Explanation
  readonly workload: PendingWorkload
  /** Place in the document that defines the waiting app or tasks, or null. */
  readonly settings: AppSettings | null
  /** Set if the document was read from files, whose text is still known. */
  readonly writtenText?: WrittenText | undefined
  /** Set if the forecast has found that a pull will time out. */
  readonly assumesKeptPull?: true | undefined
}

/** The functions that propose changes, by cause ('NoOffers'). A more specific key ('NoOffers.slow') is preferred. */
export type ChangesByCause = Readonly<Record<string, readonly ((problem: WaitProblem) => readonly Change[])[]>>

/** Operation that adds an action at the problem's `moment`, or `afterMs` later, unless it has its own time. */
export function addActionOp({ document, moment }: WaitProblem, action: object, afterMs = 0): PatchOperation {
  const value = { atMs: Math.ceil(moment.at) + afterMs, ...action }
  return document.actions ? { op: 'add', path: '/actions/-', value } : { op: 'add', path: '/actions', value: [value] }
}

type ChangeOptions = Partial<Omit<Change, 'operations' | 'label'>>

/** Several operations may each create `/actions`. `createActionListOnce` makes the later ones append to it instead. */
export function makeChange(patch: Change['operations'], kind: FixKind, facts: FixFacts, rest?: ChangeOptions): Change {
  return { operations: createActionListOnce(patch), label: { does: kind, facts }, cost: 1, ...rest }
}

/** A change that adds one action. The action's fields, except for its name (`do`), become the label's facts. */
export function actionChange(
  problem: WaitProblem,
  kind: FixKind,
  action: FixFacts & { readonly do: ActionName },
  options?: ChangeOptions,
): Change {
  const { do: _, ...facts } = action
  return makeChange([addActionOp(problem, action)], kind, facts, options)
}

/** Makes one change of several. It goes by the first one's kind, and its label names them all. */
export function combineChanges(changes: readonly Change[]): Change {
  const first = must(changes[0], 'there is a change to combine')
  const labels = changes.flatMap(({ label: { does, facts, also = [] } }) => [{ does, facts }, ...also])
  const label = labels.length > 1 ? { ...first.label, also: labels.slice(1) } : first.label
  const operations = createActionListOnce(changes.flatMap((part) => part.operations))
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
export function waitingFrameworkEntry({ document, workload }: WaitProblem) {
  const index = document.frameworks.findIndex(({ id }) => id === workload.framework)
  const entry = (document.frameworks[index] ?? {}) as Readonly<Record<string, unknown>>
  return { index, entry, flags: (entry['flags'] ?? {}) as Readonly<Record<string, unknown>> }
}
