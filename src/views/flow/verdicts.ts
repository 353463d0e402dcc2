/** Why a scheduler accepted or declined the offer of each host. */
import { groupBy } from '#base/collections.ts'
import { demandOfApp } from '#model/demand.ts'
import { reasonsOfDeclines, recordedDecline } from '#narration/refusals/declineReason.ts'
import { historyOf } from '#facts/history/history.ts'
import type { Task } from '#facts/history/types.ts'
import { answeredOffers } from '#facts/records/offers.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import type { AcceptReason, FlowRow, Verdict } from './types.ts'

/** One verdict for each offer and each app or job that was waiting. */
export function declineVerdicts(run: RunIndex, sent: number): readonly Verdict[] {
  return reasonsOfDeclines(run, [sent]).flatMap(({ reasons, ...offer }) =>
    (reasons.length > 0 ? reasons : [null]).map((reason) => ({ ...offer, isAccepted: false, reason })),
  )
}

/** Two declines with the same cause may differ in the missing amount. */
export function causeOf({ reason }: Verdict): string {
  if (reason?.kind !== 'misfit') return reason?.kind ?? ''
  return reason.isOldVersion ? 'oldVersion' : reason.reason
}

/** For each host, the verdicts that share a card: those of an accept, or of a decline with the same cause. */
export function cardsByHost({ kind, verdicts }: FlowRow): readonly (readonly (readonly Verdict[])[])[] {
  return [...groupBy(verdicts, ({ agent }) => agent).values()].map((own) => {
    if (kind === 'accept') return [own]
    // A host can be declined twice in a row, for the parts of its resources that two roles may use.
    const ofLastOffer = own.filter(({ id }) => id === own.at(-1)?.id)
    return [...groupBy(ofLastOffer, causeOf).values()]
  })
}

/** The number of apps that were waiting at the decline of an offer, but were too many to get a verdict. */
export function omittedAppCount(run: RunIndex, row: FlowRow, verdict: Verdict): number {
  return recordedDecline(run.trace, row.framework ?? '', verdict.id)?.omittedApps ?? 0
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
