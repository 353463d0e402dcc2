/** Says why an upgrade or a scale-down has killed or spared instances, by the reason that Marathon recorded. */
import { oldServingCount, versionsBeforeRollback } from '#model/headcount.ts'
import { listOf } from '#base/json.ts'
import type { CausePoint } from '#model/trace/causes.ts'
import { causesSeries } from '#model/trace/series.ts'
import { isAlive } from '#facts/history/instances.ts'
import { serviceOutagesOf } from '#facts/history/service.ts'
import { endCauseOfStep, stepAt, stepsUntil, tasksOf } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import { groupBy } from '#base/collections.ts'
import { countsAt, endCauseOf, versionAt, versionCreatedBy } from '../facts.ts'
import { instanceCount } from '#facts/history/census.ts'
import type { OptionalTexts } from '../../text/phrases.ts'
import { definitionOf, unstartedCount } from '../rows/rules.ts'
import type { Scan } from '../scan/scan.ts'
import { rescalingOf } from './versions.ts'
import type { WorkloadContext } from './workloadStatus.ts'

export function upgradeKillSentences(context: WorkloadContext): OptionalTexts {
  const { phrases, counts, state, diagnosis } = context
  if (phrases.words.hidesCauses) return []
  const scaleDown = scaleDownText(context) || scaleKillsText(context)
  if (scaleDown) return [scaleDown]
  const isTrouble = (state === 'failing' || state === 'waiting') && counts.running < counts.wanted
  if (!isTrouble && !(state === 'running' && hasCausedOutage(context))) return []
  const isChecked = hasChecks(context)
  // An old instance that made way for a new one which had passed its checks is what everybody expects.
  const surprises = upgradeKills(context).flatMap(({ trigger, ...kill }) =>
    trigger && (trigger !== 'ready' || !isChecked) ? { ...kill, trigger } : [],
  )
  const done = surprises.filter(({ task }) => !isAlive(task, context.cursor))
  if (surprises.length > 0)
    return [...groupBy(done, ({ trigger }) => trigger)].map(([trigger, kills]) => {
      const { ordinal = 0, isResumed } = kills[0] ?? {}
      const params = { count: instanceCount(tasksOf(kills)), wanted: countsAt(context.workload, ordinal)?.wanted ?? 0 }
      return phrases.t(`tell.oldGone.${trigger === 'surplus' && isResumed ? 'resumed' : trigger}`, params)
    })
  const awaitsCheck = state === 'failing' || diagnosis?.why === 'Unhealthy' || diagnosis?.why === 'NotReady'
  const doOldServe = counts.deploying && oldServingCount(context.census) > 0
  const isRollback = versionsBeforeRollback(context.census).length > 0
  return [awaitsCheck && doOldServe && isChecked && !isRollback && phrases.t('tell.oldProtected')]
}

/** Whether a kill of the upgrade has taken the app down in this chapter. */
function hasCausedOutage({ workload: { history }, chapter, cursor, moment }: WorkloadContext): boolean {
  return (history ? serviceOutagesOf(history, { ordinal: cursor, at: moment.atMs }) : []).some(
    ({ step: { task, ordinal } }) => task && ordinal >= chapter.firstOrdinal && endCauseOf(task, cursor) === 'upgrade',
  )
}

/** Names the running instances that a scale-down has killed, if those that it kept do not all serve or age chose them. */
function scaleKillsText(context: WorkloadContext): string | false {
  const { phrases, workload, events, census } = context
  const cursor = census.moment.ordinal
  const kills = events.filter(
    ({ kind, task, ordinal }) => kind === 'kill' && ordinal <= cursor && task && endCauseOf(task, ordinal) === 'scale',
  )
  const kept = kills[0] ? unstartedCount(context, workload, kills[0].ordinal) : 0
  const stopped = kills.filter(({ task, ordinal }) => task && isAlive(task, ordinal) && !isAlive(task, cursor))
  const count = instanceCount(tasksOf(stopped))
  const fact = count > 0 && phrases.t('tell.keptUnstarted', { count, kept })
  if (kept > 0) return phrases.paragraph([fact, phrases.t('tell.kill.beforeQueued')])
  if (!stopped[0]?.task) return false
  if (census.serving < census.wanted)
    return phrases.t('tell.scaleKilled', { count, agents: phrases.agentsOf(tasksOf(stopped)) })
  const age = killNoteOf(context.scan, stopped[0].task, 'scale')?.age
  return age ? phrases.t(`tell.scaleKilled.${age}`, { count: instanceCount(tasksOf(kills)) }) : false
}

/** An update that also scales down kills old instances before it launches any. Source: TaskReplaceActor.scala. */
function scaleDownText(context: WorkloadContext): string | false {
  const { phrases, chapter, cursor } = context
  const version = versionCreatedBy(chapter, cursor)
  const [from, to] = (version && rescalingOf(context, version)) ?? [0, 0]
  if (to === 0 || to > from || chapter.isSequel) return false
  const early = upgradeKills(context).filter(
    ({ task, trigger }) => trigger && trigger !== 'ready' && !isAlive(task, cursor),
  )
  return early.length > 0 && phrases.t('tell.oldGone.scaledDown', { count: instanceCount(tasksOf(early)) })
}

/** The running tasks that the upgrade has decided to kill, from its start. None if it decided nothing in this chapter. */
function upgradeKills({ scan, workload, chapter, cursor }: WorkloadContext) {
  const { firstOrdinal } = chapter.root
  const startOrdinal = Math.min(firstOrdinal, versionAt(workload, cursor)?.ordinal ?? Infinity)
  const kills = workload.tasks.flatMap((task) => {
    const ordinal = task.steps.find((step) => endCauseOfStep(step) === 'upgrade')?.ordinal ?? -1
    return ordinal >= startOrdinal && ordinal <= cursor && isAlive(task, ordinal) ? { task, ordinal } : []
  })
  if (kills.every(({ ordinal }) => ordinal < firstOrdinal)) return []
  const downs = scan.history.component(workload.framework)?.steps.filter(({ down }) => down) ?? []
  return kills.map(({ task, ordinal }) => {
    const isResumed = (stepAt(downs, ordinal)?.ordinal ?? -1) > (versionAt(workload, ordinal)?.ordinal ?? 0)
    return { task, ordinal, isResumed, trigger: killNoteOf(scan, task, 'upgrade')?.trigger }
  })
}

/** The note lies at the record of the decision. An instance that had ended by itself has none. */
function killNoteOf({ trace }: Scan, task: Task, cause: 'upgrade' | 'scale') {
  const ordinal = task.steps.find((step) => endCauseOfStep(step) === cause)?.ordinal ?? -1
  const notes = trace.series.get(causesSeries())
  for (let k = notes ? trace.pointIndexAt(notes, ordinal) : -1; notes?.ordinals[k] === ordinal; k -= 1) {
    const note = trace.pointBody(notes, k) as CausePoint
    if (note.note === 'kill' && note.task === task.id && (note.trigger ?? note.age)) return note
  }
  return undefined
}

function hasChecks(context: WorkloadContext): boolean {
  const { workload, cursor } = context
  const definition = definitionOf(context, workload, cursor)
  if (['healthChecks', 'readinessChecks'].some((key) => listOf(definition, key).length > 0)) return true
  // The checks of a pod belong to its containers, and show in their tasks.
  const version = versionAt(workload, cursor)?.number
  return workload.tasks.some(
    (task) => task.version === version && stepsUntil(task.steps, cursor).some(({ state }) => state === 'checking'),
  )
}
