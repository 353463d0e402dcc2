/**
 * The tasks of a recurring job arrive one by one. Those that start at once share a chapter, so that they do not fill
 * the Overview. A new chapter begins only after trouble, or with a task that has to wait.
 */
import { isRecurring, nextArrivalMs } from '#model/scenario/arrivals.ts'
import { stepAt } from '#facts/history/steps.ts'
import { LASTING_MS } from '#facts/history/thresholds.ts'
import type { Workload } from '#facts/history/types.ts'
import { unplacedCountAt } from '../facts.ts'
import { beginNextChapter } from './chapters.ts'
import type { Scan } from './scan.ts'
import type { ProgressCheck, WorkloadLog } from './types.ts'

export function expectsMoreTasks({ jobParts }: WorkloadLog, nowMs: number): boolean {
  return jobParts.some(({ spec, isStopped }) => !isStopped && isRecurring(spec) && nextArrivalMs(spec, nowMs) !== null)
}

export class RecurringJobs {
  /** For each job whose chapter has ended: the record since which it has a task without an offer. */
  private readonly waitingSince = new Map<WorkloadLog, number>()

  /** The counts of one of a job's parts have changed, perhaps because a task has arrived. */
  onChange(scan: Scan, job: WorkloadLog, history: Workload, ordinal: number): void {
    if (!job.jobParts.some(({ spec }) => spec.id === history.id && isRecurring(spec))) return
    if (unplacedCountAt(scan, job, ordinal) <= 0) return void this.waitingSince.delete(job)
    const wantedAt = (at: number): number => stepAt(history.counts, at)?.wanted ?? 0
    const chapter = job.currentChapter
    if (wantedAt(ordinal) <= wantedAt(ordinal - 1) || !chapter) return
    job.cachedDemand = null
    scan.workloads.setNeedsOffers(job, true)
    // The job's first chapter already shows the task with which it began.
    if (scan.timeOf(chapter.firstOrdinal) === scan.timeOf(ordinal)) return
    const isAfterTrouble = chapter.end !== null && (chapter.end.state !== 'running' || chapter.origin === 'loss')
    if (isAfterTrouble) beginNextChapter(scan, job, ordinal, { origin: 'demand' })
    else if (chapter.end && !this.waitingSince.has(job)) this.waitingSince.set(job, ordinal)
    job.currentChapter?.addEvent({ ordinal, kind: 'demand', subject: history.id })
  }

  /** Called once per simulated second. */
  beginChapters({ scan, scanOrdinal, moment }: ProgressCheck): void {
    for (const [job, sinceOrdinal] of this.waitingSince) {
      if (moment.atMs - scan.timeOf(sinceOrdinal) <= LASTING_MS) continue
      this.waitingSince.delete(job)
      const end = job.currentChapter?.end
      if (!end || unplacedCountAt(scan, job, moment.ordinal) <= 0) continue
      const firstOrdinal = Math.max(sinceOrdinal, end.ordinal + 1)
      beginNextChapter(scan, job, scanOrdinal, { origin: 'demand', firstOrdinal })
    }
  }
}
