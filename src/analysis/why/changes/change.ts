/** Input of the search for scenario changes that get a waiting app running, and helpers that build their patches. */
import { must } from '#base/assert.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { PendingWorkload } from '#derive/why/pendingWorkload.ts'
import type { ActionName } from '#model/actions/actions.ts'
import type { FixKind, FixFacts, FixLabel } from '#model/fixes.ts'
import type { Explanation } from '#model/explanation.ts'
import type { PatchOperation } from '#model/patch.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { AppSettings } from './settings.ts'
import { type Path, setValueOp, createActionListOnce } from './patchOps.ts'

/** A change that might help, as a JSON Patch on the scenario. */
export interface Change {
  readonly operations: readonly PatchOperation[]
  /** How drastic the change is, for sorting. Adding or removing one thing costs 1, and halving an amount 0.5. */
  readonly cost: number
  /** `does` is the kind of change and selects its text, `facts` fill that in, and `also` lists further parts. */
  readonly label: FixLabel
  /** Set if the change is omitted when the app starts by itself after a while. */
  readonly isLastResort?: true
  /** Set if the change prevents failed launches, and so is worth making even if the app starts no sooner. */
  readonly preventsFailures?: boolean
  /** Kind of change that makes this one unnecessary if it helps. */
  readonly supersededBy?: FixKind
}

/** The wait to be fixed: the scenario, the moment that the user asks about, the diagnosis, and what waits. */
export interface WaitProblem {
  readonly document: ScenarioDocument
  readonly moment: TraceMoment
  readonly explanation: Explanation
  readonly workload: PendingWorkload
  /** Place in the document that defines the waiting app or tasks, or null. */
  readonly settings: AppSettings | null
}

/** The functions that propose changes, by cause ('NoOffers'). A key with a variant ('NoOffers.slow') wins. */
export type ChangesByCause = Readonly<Record<string, readonly ((problem: WaitProblem) => readonly Change[])[]>>

/** Operation that adds an action at the problem's `moment`, or `afterMs` later, unless it has its own time. */
export function addActionOp({ document, moment }: WaitProblem, action: object, afterMs = 0): PatchOperation {
  const value = { atMs: Math.ceil(moment.at) + afterMs, ...action }
  return document.actions ? { op: 'add', path: '/actions/-', value } : { op: 'add', path: '/actions', value: [value] }
}

type ChangeOptions = Partial<Omit<Change, 'operations' | 'label'>>

export function makeChange(patch: Change['operations'], does: FixKind, facts: FixFacts, rest?: ChangeOptions): Change {
  return { operations: createActionListOnce(patch), label: { does, facts }, cost: 1, ...rest }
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
