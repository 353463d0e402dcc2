/** Why a scheduler accepted or declined the offer of each host. */
import { groupBy } from '#base/collections.ts'
import { demandOfApp } from '#model/demand.ts'
import { reasonsOfDeclines } from '../declineReason.ts'
import { historyOf } from '../history/history.ts'
import { stepAt } from '../history/steps.ts'
import type { Task } from '../history/types.ts'
import { answeredOffers } from '../records/offers.ts'
import type { RunIndex } from '../records/runIndex.ts'
import { appAt } from '../trace/seriesIndex.ts'
import type { AcceptReason, Verdict } from './types.ts'

/** The app of a framework that was most recently submitted, changed or scaled. */
function lastRequestedApp(run: RunIndex, framework: string, ordinal: number): string | null {
  let latest: { id: string; ordinal: number } | null = null
  for (const { id, framework: owner, versions, counts } of historyOf(run).workloads) {
    if (owner !== framework) continue
    const scaled = counts.findLast((step, i) => step.ordinal <= ordinal && step.wanted !== counts[i - 1]?.wanted)
    const requested = Math.max(stepAt(versions, ordinal)?.ordinal ?? -1, scaled?.ordinal ?? -1)
    if (requested > (latest?.ordinal ?? -1)) latest = { id, ordinal: requested }
  }
  return latest?.id ?? null
}

/** If several apps are waiting, the reason is that of the app that the user acted on last. */
export function declineVerdicts(run: RunIndex, sent: number, framework: string): readonly Verdict[] {
  const general = reasonsOfDeclines(run, [sent], null)
  const hasMisfit = general.some(({ reason }) => reason?.kind === 'misfit')
  const hasApps = run.scenario.frameworks.find(({ id }) => id === framework)?.kind !== 'batch'
  const app = hasMisfit && hasApps ? lastRequestedApp(run, framework, sent) : null
  const preferred = app === null ? [] : reasonsOfDeclines(run, [sent], app)
  return general.map((offer, index) => {
    const reason = preferred[index]?.reason
    return { ...offer, isAccepted: false, reason: reason && reason.kind !== 'idle' ? reason : offer.reason }
  })
}

function acceptReason(run: RunIndex, sent: number, task: Task, isFirst: boolean): AcceptReason | null {
  const kind = run.scenario.frameworks.find(({ id }) => id === task.framework)?.kind
  // BCS chooses from a pool of offers, and an outside scheduler by rules of its own.
  if (kind !== 'marathon' && kind !== 'batch') return null
  if (/disk\([^)]*\)\[/.test(task.resources)) return { kind: 'volume' }
  const app = appAt(run.trace, task.framework, task.app, sent)?.point.app
  const constraints = app ? demandOfApp(app, null).constraints : []
  const constraint = constraints.find(({ operator }) => operator === 'UNIQUE') ?? constraints[0]
  if (constraint) return { kind: 'constraint', field: constraint.field, operator: constraint.operator }
  return { kind: isFirst ? 'firstFit' : 'nextFit' }
}

/** `earlier`: the tasks that the scheduler has launched on other offers of the same round. */
export function acceptVerdicts(run: RunIndex, sent: number, earlier: readonly Task[]): readonly Verdict[] {
  // The offers of one ACCEPT are all of one agent.
  const [offer] = answeredOffers(run, sent)
  const launched = historyOf(run).launchedBy(sent)
  if (!offer) return []
  if (launched.length === 0) return [{ ...offer, isAccepted: true, reason: null, tasks: [] }]
  return [...groupBy(launched, ({ workload }) => workload)].map(([workload, tasks]) => {
    const isFirst = !earlier.some((task) => task.workload === workload)
    const reason = acceptReason(run, sent, tasks[0], isFirst)
    return { ...offer, isAccepted: true, reason, tasks: tasks.map(({ id }) => id) }
  })
}
