/** Plans the rows for a crash that has interrupted a launch, and the run that each of them opens. */
import { interruptedLaunches } from '#narration/pauses/interruptedLaunch.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { onlyAddsInstances } from '#narration/chapters/facts.ts'
import { periodAt } from '#narration/result/period.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { type StepRow, type StepsQuestion, withFaultAt } from '#features/whatIf/model/faultSteps.ts'
import { TRAITS } from '#model/actions/traits.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { withAction } from '#model/scenario/edit.ts'
import { isLargeCluster } from '#model/scenario/size.ts'
import { exceedsBudget } from '#features/whatIf/facts/budget.ts'
import { documentUntil } from '#features/whatIf/narration/events.ts'
import type { RowPeriod } from './rowResult.ts'
import { subjectOf } from '#features/whatIf/facts/subjects.ts'

/** Longer than the default launch timeout, and than the ping timeout of DC/OS. */
const STEPS_PERIOD_MS = 600_000

/** If the user has not restarted the component, the rows do so this long after the crash. */
const ASSUMED_RESTART_MS = 10_000

/** After a power failure or a cut link, every row would wait for the same missed pings. */
const CRASHES: ReadonlySet<string> = new Set(['crashMaster', 'crashScheduler', 'crashAgent'])

export type StepsPlan = NonNullable<ReturnType<typeof stepsPlanAt>>

/** Null unless the last action is such a crash, or its repair. */
export function stepsPlanAt(now: TraceMoment, whole: ScenarioDocument) {
  if (isLargeCluster(now.scenario)) return null
  const [scan, period] = [scanOf(now.trace, now.scenario), periodAt(now)]
  const fault = period.fault ?? period.actions.at(-1)
  const launch = fault && CRASHES.has(fault.action.do) && interruptedLaunches(scan, [fault]).at(-1)
  if (!fault || !launch || !onlyAddsInstances(launch.root, now.ordinal)) return null
  const fromMs = scan.timeOf(launch.root.firstOrdinal)
  const repair = period.fault && period.actions.at(-1)
  const action = repair?.action ?? { ...fault.action, do: TRAITS[fault.action.do].repair }
  const restart = { ...action, atMs: repair?.atMs ?? fault.atMs + ASSUMED_RESTART_MS } as Action
  const toMs = fromMs + (restart.atMs - fault.atMs) + STEPS_PERIOD_MS
  // The crash cannot move past another fault or repair, which may be of the same component.
  const hasEarlierFault = now.scenario.actions.some(
    ({ atMs, do: name }) => atMs > fromMs && atMs < fault.atMs && ['fault', 'recovery'].includes(TRAITS[name].kind),
  )
  if (hasEarlierFault || fault.atMs - fromMs > STEPS_PERIOD_MS / 2 || exceedsBudget(now, toMs)) return null
  const document = repair ? documentUntil(now, whole) : withAction(documentUntil(now, whole), restart)
  const question: StepsQuestion = {
    text: JSON.stringify(document),
    target: subjectOf(now, launch.workload),
    chapterId: launch.root.id,
    fromMs,
    faultMs: fault.atMs,
    toMs,
  }
  return { document, question, fault, restart, isRestartAssumed: !repair }
}

/** The document of a row, its actions from the crash on, and a period for the result of each. */
export function runOfStep({ document: own, question }: StepsPlan, { faultMs }: StepRow) {
  const document = withFaultAt(own, question.faultMs, faultMs)
  const actions = (document.actions ?? []).filter(({ atMs = 0 }) => atMs >= faultMs)
  const times = [...new Set(actions.map(({ atMs = 0 }) => atMs))]
  const periods = times.map((lastChangeMs, index): RowPeriod => {
    const toMs = Math.min(question.toMs, (times[index + 1] ?? Infinity) - 1)
    return { target: question.target, fromMs: faultMs, toMs, lastChangeMs }
  })
  return { document, actions, periods, endMs: question.toMs }
}
