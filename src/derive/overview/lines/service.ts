/** Says that an app is or was out of service, and why an upgrade has killed or spared the old instances. */
import { fieldOf, listOf } from '#base/json.ts'
import { serviceAt, serviceOutagesOf } from '../../history/service.ts'
import { IN_FLIGHT_MS, stepAt, stepsUntil } from '../../history/steps.ts'
import type { TaskStep } from '../../history/types.ts'
import { endCauseOfStep, versionAt } from '../facts.ts'
import { definitionOf } from '../rows/rules.ts'
import { oldServingTasks } from './versions.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** Empty if the app has served throughout the chapter and those that it continues. */
export function outOfServiceText({ scan, phrases, workload, chapter, moment, state }: WorkloadContext): string {
  // A new app that keeps failing has never been in service.
  const isFailingLaunch = chapter.kind === 'launch' && state === 'failing'
  if (!workload.isAppOrBcsProcess || !workload.history || isFailingLaunch) return ''
  const startMs = scan.timeOf(chapter.root.firstOrdinal)
  const outages = serviceOutagesOf(workload.history, scan.traceMomentAt(moment)).filter(({ toMs }) => toMs >= startMs)
  const [name, last] = [phrases.nameOf(workload), outages.at(-1)]
  if (last?.open) return phrases.t('tell.outOfService', { name, at: phrases.timestamp(last.fromMs) })
  const totalMs = outages.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0)
  return totalMs > 0 ? phrases.t('tell.outage', { name, time: phrases.duration(totalMs) }) : ''
}

/** For the title of an upgrade that has killed all old instances, and has no new one that serves. */
export function upgradeOutageText(context: WorkloadContext): string {
  const { phrases, workload, cursor } = context
  const isOut = workload.history && serviceAt(workload.history, cursor) === 0 && lastOldKill(context) !== undefined
  return isOut ? phrases.t('line.outOfService', { name: phrases.nameOf(workload) }) : ''
}

/** While the new version fails or waits: why the old instances are gone, or why they are not. */
export function oldInstancesFateText(context: WorkloadContext): string {
  const { phrases, counts, state, diagnosis, cursor } = context
  if (phrases.words.hidesCauses) return ''
  const kill = lastOldKill(context)
  if (kill) return phrases.t(oldGoneKey(context, kill), { at: phrases.timestamp(kill.atMs) })
  const awaitsCheck = state === 'failing' || diagnosis?.why === 'Unhealthy' || diagnosis?.why === 'NotReady'
  const doOldServe = counts.deploying && oldServingTasks(context).length > 0
  return awaitsCheck && doOldServe && hasChecks(context, cursor) ? phrases.t('tell.oldProtected') : ''
}

/** The decision to kill the last old instance, if the new version fails or waits. */
function lastOldKill({ workload, chapter, cursor, counts, state }: WorkloadContext): TaskStep | undefined {
  if ((state !== 'failing' && state !== 'waiting') || counts.old > 0 || counts.running >= counts.wanted)
    return undefined
  const kills = workload.tasks.flatMap(({ steps }) => steps.find((step) => endCauseOfStep(step) === 'upgrade') ?? [])
  const own = kills.filter(({ ordinal }) => ordinal >= chapter.root.firstOrdinal && ordinal <= cursor)
  return own.sort((a, b) => a.ordinal - b.ordinal).at(-1)
}

function oldGoneKey(context: WorkloadContext, { ordinal, atMs }: TaskStep) {
  const { scan, workload } = context
  const version = versionAt(workload, ordinal)
  const newTasks = workload.tasks.filter((task) => task.version === version?.number && stepAt(task.steps, ordinal))
  const schedulerSteps = stepsUntil(scan.history.component(workload.framework)?.steps ?? [], ordinal)
  const hasRestarted = schedulerSteps.some((step) => step.down && step.ordinal > (version?.ordinal ?? 0))
  if (hasRestarted && atMs - (schedulerSteps.at(-1)?.atMs ?? 0) < IN_FLIGHT_MS) return 'tell.oldGone.restart'
  const hasNewRun = newTasks.some(({ steps }) => stepsUntil(steps, ordinal).some(({ state }) => state === 'running'))
  if (hasNewRun) return hasChecks(context, ordinal) ? 'tell.oldGone' : 'tell.oldGone.unchecked'
  const strategy = fieldOf(definitionOf(context, workload, context.cursor), 'upgradeStrategy')
  return Number(fieldOf(strategy, 'minimumHealthCapacity')) < 1 ? 'tell.oldGone.strategy' : 'tell.oldGone'
}

function hasChecks(context: WorkloadContext, ordinal: number): boolean {
  const { workload } = context
  const definition = definitionOf(context, workload, ordinal)
  if (['healthChecks', 'readinessChecks'].some((key) => listOf(definition, key).length > 0)) return true
  // The checks of a pod belong to its containers, and show in their tasks.
  const version = versionAt(workload, ordinal)?.number
  return workload.tasks.some(
    (task) => task.version === version && stepsUntil(task.steps, ordinal).some(({ state }) => state === 'checking'),
  )
}
