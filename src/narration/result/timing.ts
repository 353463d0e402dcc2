/** The contents of the Timing tab. If the result has phases for the workload, they are the same. */
import { sum } from 'd3'
import { launchOfTask } from '../cluster/launch.ts'
import { pageOverviewOf } from '../contest/pageOverview.ts'
import { lacksInstances } from '#facts/history/service.ts'
import { tasksUntil, workloadOwner } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import { scanOf } from '../chapters/overview.ts'
import { Phrases, roundedMs } from '../text/phrases.ts'
import type { Formats } from '../text/whyText.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { isLaunchedBeforeOutage, launchPhases, phasesSoFar } from './launchPhases.ts'
import { isOutage } from './outageParts.ts'
import { type Phase, phasesOfLaunch } from './phases.ts'
import { resultAt, wordedPhase } from './result.ts'
import { isStuck, workloadOfChapter } from './subject.ts'
import type { Result } from './types.ts'

export interface Timing extends Pick<Result, 'phases' | 'owner' | 'isTrouble'> {
  readonly name: string
  /** The sum of the phases, rounded as in a headline. */
  readonly time: string
  /** `lastTask`: the phases are only those of the newest task's launch, as for a replacement or a finished job. */
  readonly scope: 'total' | 'soFar' | 'lastTask'
}

function lastTaskPhases(now: TraceMoment, workload: Workload): readonly Phase[] {
  const task = tasksUntil(workload, now.ordinal).at(-1)
  const launch = task && launchOfTask(now, task.framework, task.id)
  const first = launch?.phases[0]
  if (!task || !first || launch.progress !== 'done') return []
  const phases = phasesOfLaunch(now, workload, [task], { fromMs: first.fromMs, toMs: launch.phases.at(-1)?.toMs ?? 0 })
  // The launch ends when the scheduler hears of it, which after an outage says nothing about how long it took to start.
  return phases.some(({ kind }) => isOutage(kind)) ? [] : phases
}

/** About the result's subject if its owner matches, or else the matching workload with the newest chapter. */
export function timingAt(now: TraceMoment, words: Formats, matches: (owner: Owner) => boolean): Timing | null {
  const scan = scanOf(now.trace, now.scenario)
  const phrases = new Phrases(words, now.scenario)
  const timingOf = (workload: Workload, phases: Timing['phases'], scope: Timing['scope'], result?: Result) => {
    const ms = sum(phases, (phase) => phase.ms)
    const time = phrases.duration(result?.measure ? roundedMs(ms) : ms)
    const isTrouble = result?.isTrouble ?? false
    return { name: phrases.nameOf(workload), owner: workloadOwner(workload), phases, time, scope, isTrouble }
  }
  const result = resultAt(now, words)
  if (result?.subject && matches(workloadOwner(result.subject)) && result.phases.length > 0)
    return timingOf(result.subject, result.phases, result.waiting ? 'soFar' : 'total', result)

  const chapter = pageOverviewOf(now.trace, now.scenario, words)
    .chaptersAt(now.ordinal)
    .findLast((one) => one.owner && matches(one.owner) && one.outcome !== 'refused' && workloadOfChapter(scan, one))
  const workload =
    (chapter && workloadOfChapter(scan, chapter)) ??
    tasksUntil(scan.history, now.ordinal).findLast((task) => matches(workloadOwner(task.workload)))?.workload
  if (!workload) return null
  const worded = (phases: readonly Phase[]) => phases.map((phase) => wordedPhase(phrases, now, workload, phase))
  const isOpen = chapter && (chapter.outcome === null || (isStuck(chapter) && workload.kind !== 'job'))
  if (isOpen && (lacksInstances(workload, now.ordinal) || isLaunchedBeforeOutage(now, workload)))
    return timingOf(workload, worded(phasesSoFar({ now, scan }, workload, chapter)), 'soFar')
  const phases = chapter ? launchPhases({ now, scan }, chapter) : []
  if (phases.length > 0) return timingOf(workload, worded(phases), 'total')
  return timingOf(workload, worded(lastTaskPhases(now, workload)), 'lastTask')
}
