/** Proposes changes for a process of Tencent's BCS. It cannot be updated here, and gives up a launch that finds no room. */
import { executorShare } from '#facts/why/processDemand.ts'
import { fieldInAnyCase } from '#model/bcs/keyCase.ts'
import type { ScalarName } from '#model/shortages.ts'
import { type Change, combineChanges, type WaitProblem } from './change.ts'
import { rewritesPast } from './order.ts'
import { type LoweredRequest, setValueOp } from './patchOps.ts'
import { deleteAndSubmit } from './refused.ts'
import { pathAsWritten, submissionOf } from './bcsDocument.ts'

/** Deletes the process, and submits it as the problem's document has it. */
export function resubmitProcess(problem: WaitProblem): Change | null {
  const submission = submissionOf(problem)
  if (!submission) return null
  const { process, spec } = submission
  return deleteAndSubmit(problem, {
    deletion: { do: 'stopProcess', process: spec.id },
    submission: { do: 'submitProcess', process },
    stopMs: Math.max(
      ...spec.processes.map(({ gracePeriod, behaviour }) => (gracePeriod ?? 0) * 1000 + behaviour.stopMs),
    ),
  })
}

/** Adds the changes that delete the process and submit it again, because new room is of no use to a launch that is given up. */
export function withResubmissions(problem: WaitProblem, changes: readonly Change[]): readonly Change[] {
  const { awaitingOfferCount, appState } = problem.workload
  const resubmit = awaitingOfferCount > 0 && resubmitProcess(problem)
  if (!resubmit) return changes
  const combined = changes.filter((change) => !rewritesPast(change)).map((change) => combineChanges([change, resubmit]))
  const hasGivenUp = appState?.gaveUp && appState.queued === 0
  return hasGivenUp
    ? [...changes, resubmit, ...combined]
    : [...changes, ...combined.map((change): Change => ({ ...change, isLastResort: true }))]
}

/** Lowers the processes' limits in proportion, so that a taskgroup with its executor takes `amount`. */
export function shrinkProcesses(problem: WaitProblem, name: ScalarName, amount: number): readonly LoweredRequest[] {
  const submission = submissionOf(problem)
  const available = amount - executorShare(problem.workload, name)
  if (!submission || available <= 0 || (name !== 'cpus' && name !== 'mem')) return []
  const { process, spec } = submission
  const total = spec.processes.reduce((sum, one) => sum + one[name], 0)
  const hasTemplate = fieldInAnyCase(process, 'spec', 'template') !== undefined
  const [key, scale] = name === 'cpus' ? ['cpu', 1000] : ['memory', 1]
  return spec.processes.map((one, k) => {
    const place = hasTemplate ? ['spec', 'template', 'spec', 'processes', k] : ['spec']
    const path = pathAsWritten(submission, [...place, 'resources', 'limits', key])
    // 1e-6 absorbs floating-point error.
    const lowered = Math.floor((one[name] * available * scale) / total + 1e-6) / scale
    return { part: one.procName, amount: lowered, operation: setValueOp(problem.document, path, String(lowered)) }
  })
}
