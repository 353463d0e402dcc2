/**
 * Names what took most of a launch's time, for the Overview: "mostly pulling nginx". The answer is a phase of the
 * task's own launch (waiting for an offer, pulling, starting and so on), or else a diagnosed wait of its app or job.
 */
import { isObstacle } from '../../history/causeClasses.ts'
import { launchOfTask, type Phase } from '../../cluster/launch.ts'
import type { Task } from '../../history/types.ts'
import { isSampledCoarsely } from '../../history/thresholds.ts'
import { waitsOf } from '../../history/waits.ts'
import { isResourceShortage } from './why.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** Null if nothing took more than half of `totalMs`. Only the time within the Overview's current chapter counts. */
export function dominantPhaseText(context: WorkloadContext, task: Task, totalMs: number): string | null {
  const { scan, phrases, workload, chapter, moment } = context
  // After failures, the phases of the last launch do not explain the total.
  if (chapter.failures.length > 0) return null
  const halfMs = totalMs / 2
  const launch = launchOfTask(scan.traceMomentAt(moment), workload.framework, task.id)
  const chapterStartMs = scan.timeOf(chapter.firstOrdinal)
  const phases = launch?.phases.map((whole) => ({ ...whole, fromMs: Math.max(whole.fromMs, chapterStartMs) }))
  const phase = phases?.find(({ fromMs, toMs }) => toMs - fromMs > halfMs)
  if (!launch || !phase) return waitOutsidePhasesText(context, halfMs)
  if (phase.kind === 'offer') return offerPhaseText(context, phase)
  if (phase.kind === 'starting' && workload.kind === 'process') return phrases.t('phase.process')
  // In a pod, the task that held up the launch (`awaited`) may be another container, with another image.
  const awaitedTask = scan.history.tasksWithId(launch.awaited, moment.ordinal).at(-1) ?? task
  // A backoff, and the phases that only pass messages on, have no text.
  const phaseText = phrases.tOrEmpty(`phase.${phase.kind}`, { image: awaitedTask.image ?? '' })
  return phaseText || waitOutsidePhasesText(context, halfMs)
}

/** Names a long wait outside the launch phases: for the deployment, or for a launch that never reached its agent. */
function waitOutsidePhasesText(context: WorkloadContext, halfMs: number): string | null {
  const { scan, phrases, chapter } = context
  const chapterStartMs = scan.timeOf(chapter.firstOrdinal)
  const longWait = waitsSoFar(context).find(({ fromMs, toMs }) => toMs - Math.max(fromMs, chapterStartMs) > halfMs)
  if (longWait?.why === 'DeploymentWaits') return phrases.t('phase.deployment')
  const neverReachedAgent = longWait?.why === 'Starting' && longWait.facts.how === 'unheard'
  return neverReachedAgent ? phrases.t('phase.unheard') : null
}

/** Returns the workload's waits with their causes. Empty in a large cluster, where diagnosing them costs too much. */
function waitsSoFar({ scan, workload: { history }, moment }: WorkloadContext) {
  if (!history || isSampledCoarsely(scan.scenario)) return []
  const spans = waitsOf(scan.traceMomentAt(moment), history)
  return spans.map(({ fromMs, toMs, step: { why, facts } }) => ({ fromMs, toMs, why, facts }))
}

/** Names what a launch waited for before it got its offer, by the cause in the middle of that phase. */
function offerPhaseText(context: WorkloadContext, { fromMs, toMs }: Phase): string | null {
  const { scan, phrases, events } = context
  const middleMs = (fromMs + toMs) / 2
  const { why, facts } = waitsSoFar(context).findLast((wait) => wait.fromMs <= middleMs) ?? {}
  if (why === 'DeploymentWaits') return phrases.t('phase.deployment')
  const oldInstancesHoldResources = facts?.oldOn !== undefined
  if (why && isResourceShortage(why)) return phrases.t(oldInstancesHoldResources ? 'phase.oldInstances' : 'phase.room')
  // For other obstacles, such as a master that is down, "waiting for an offer" would mislead.
  if (why && isObstacle(why)) return null
  // A `round` is one offers message and its answers.
  const hasDeclined = events.some(
    ({ round }) => round && round.declines.length > 0 && scan.timeOf(round.sentOrdinal) <= middleMs,
  )
  return phrases.t(hasDeclined ? 'phase.fittingOffer' : 'phase.offer')
}
