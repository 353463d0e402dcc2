/** Small clusters that run twice, with and without an edit, and the steps of their comparison at once. */
import { atOnce } from '#base/steps.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { simulate } from '#sim/simulate.ts'
import type { DiagramModel } from '../diagram/model.ts'
import { aligning } from './alignment.ts'
import { shownDifferencesInSteps } from './differences.ts'
import { commonRowsInSteps } from './rows.ts'
import { layingOut, type SharedModel } from './sharedAxis.ts'

export interface Ran {
  readonly document: ScenarioDocument
  readonly scenario: Scenario
  readonly trace: TraceStore
}

export function ran(document: unknown): Ran {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  return { document: document as ScenarioDocument, scenario: parsed.value, trace: simulate(parsed.value).trace }
}

const SUBMIT = {
  atMs: 3000,
  do: 'submitApp',
  framework: 'marathon',
  app: { id: '/web', cmd: 'sleep 600', cpus: 1, mem: 64 },
}

const KNOWN = new Map<string, Ran>()

/**
 * Marathon on two agents with an app of one instance, plus `actions`. Memoized: equal arguments return the same
 * object.
 */
export function marathonRun(actions: readonly object[] = [], more: object = {}): Ran {
  const key = JSON.stringify([actions, more])
  const known = KNOWN.get(key) ?? madeRun(actions, more)
  KNOWN.set(key, known)
  return known
}

function madeRun(actions: readonly object[], more: object): Ran {
  return ran({
    version: 1,
    agents: ['a', 'b'].map((id) => ({ id, resources: 'cpus:4;mem:4096;ports:[31000-31005]' })),
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [SUBMIT, ...actions],
    untilMs: 40_000,
    ...more,
  })
}

export function aligned(left: TraceStore, right: TraceStore, span: Span = { untilMs: Infinity }): Alignment {
  return atOnce(aligning(left, right, span))
}

/** Number of records in [from, to) with this verdict. */
export function countVerdict(side: Side, from: number, to: number, verdict: number): number {
  return side.verdict.subarray(Math.max(0, from), Math.min(to, side.count)).filter((one) => one === verdict).length
}

export function shownDifferences(alignment: Alignment, left: DiagramModel, right: DiagramModel): Differences {
  return atOnce(shownDifferencesInSteps(alignment, left, right))
}

export function commonRows(
  alignment: Alignment,
  left: DiagramModel,
  right: DiagramModel,
  open: readonly number[],
): Rows {
  return atOnce(commonRowsInSteps(alignment, left, right, open))
}

export function layOut(left: SharedModel, right: SharedModel, rows: Rows): void {
  atOnce(layingOut(left, right, rows))()
}
