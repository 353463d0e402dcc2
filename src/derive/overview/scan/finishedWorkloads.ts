/**
 * Watches the workloads (apps) whose Overview chapter has ended, for example with "3 of 3 running". Usually the user's
 * next request begins the next chapter. This module begins one in two cases without a request:
 *
 * - The app is rescaled or lacks instances, as in the rollback of its group.
 * - All its instances run, but its deployment hangs.
 *
 * `progress.ts` reads the trace, reports to the `on…` methods, and calls `beginChapters` once per simulated second and
 * at the end of the run. An ordinal is the index of a trace record; `scanOrdinal` is that of the record being read.
 */
import { countsAt, hasTooFewRunning } from '../facts.ts'
import { beginNextChapter } from './chapters.ts'
import type { ProgressCheck, WorkloadLog } from './types.ts'
import { beginSequelIfDeploymentHangs } from './waitChapters.ts'

export class FinishedWorkloads {
  /** Workloads whose chapter has ended before their deployment, which may yet hang. */
  private readonly stillDeploying = new Set<WorkloadLog>()
  /** The first change of each workload since the last call of `beginChapters`. */
  private readonly changeOrdinals = new Map<WorkloadLog, number>()

  onChapterEnded(workload: WorkloadLog, ordinal: number): void {
    if (countsAt(workload, ordinal)?.deploying) this.stillDeploying.add(workload)
  }

  onChange(workload: WorkloadLog, ordinal: number): void {
    if (!this.changeOrdinals.has(workload)) this.changeOrdinals.set(workload, ordinal)
  }

  beginChapters(check: ProgressCheck): void {
    for (const [workload, changeOrdinal] of this.changeOrdinals) beginIfChanged(check, workload, changeOrdinal)
    this.changeOrdinals.clear()
    for (const workload of this.stillDeploying) {
      const end = workload.currentChapter?.end
      const isDeploying = countsAt(workload, check.moment.ordinal)?.deploying
      const endedWithAllRunning = end?.state === 'running'
      if (endedWithAllRunning && isDeploying) beginSequelIfDeploymentHangs(check, workload, end)
      else this.stillDeploying.delete(workload)
    }
  }
}

function beginIfChanged({ scan, scanOrdinal }: ProgressCheck, workload: WorkloadLog, changeOrdinal: number): void {
  const end = workload.currentChapter?.end
  if (!end) return
  // A request that Marathon has yet to answer already has a chapter, which will tell of the change.
  if (workload.unansweredChapter) return
  // The periodic check runs before the current record is processed.
  const lastReadOrdinal = scanOrdinal - 1
  const isRescaled = countsAt(workload, lastReadOrdinal)?.wanted !== countsAt(workload, end.ordinal)?.wanted
  if (!isRescaled && !hasTooFewRunning(workload, lastReadOrdinal)) return
  // The new chapter is backdated to the change, but must not overlap the previous chapter.
  const firstOrdinal = Math.max(changeOrdinal, end.ordinal + 1)
  // `demand`: the scheduler wants tasks without a request.
  const chapter = beginNextChapter(scan, workload, scanOrdinal, { origin: 'demand', firstOrdinal })
  chapter.addEvent({ ordinal: scanOrdinal, kind: 'demand' })
}
