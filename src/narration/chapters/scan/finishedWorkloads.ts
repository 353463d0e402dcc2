/**
 * The Overview tells a run in chapters, each one cause and its outcome, such as "Scale /web to 3: 3 of 3 running". This
 * module watches the workloads (apps) whose latest chapter has ended; it remains their `currentChapter` until the next
 * one begins. Usually the user's next request begins that. This module does so in two cases without a request:
 *
 * - The app is rescaled or lacks instances, as in the rollback of its group. That is a new cause.
 * - All its instances run, but its deployment hangs. The cause is still the same, so the chapter is called a sequel.
 *
 * `progress.ts` reads the trace, reports to the `on…` methods, and calls `beginChapters` once per simulated second and
 * at the end of the run. An ordinal is the index of a trace record. The periodic call comes just before the record
 * `check.scanOrdinal` is processed, so both cases look at the state after the record before it (`check.moment`).
 */
import { countsAt, hasTooFewRunning } from '../facts.ts'
import { beginNextChapter } from './chapters.ts'
import type { ProgressCheck, WorkloadLog } from './types.ts'
import { beginSequelIfDeploymentHangs } from './waitChapters.ts'

export class FinishedWorkloads {
  /** Workloads whose chapter has ended before their deployment, which may yet hang. */
  private readonly stillDeploying = new Set<WorkloadLog>()
  /** The first change of each workload since the last call of `beginChapters`. */
  private readonly firstChangeOrdinals = new Map<WorkloadLog, number>()

  onChapterEnded(workload: WorkloadLog, ordinal: number): void {
    if (countsAt(workload, ordinal)?.deploying) this.stillDeploying.add(workload)
  }

  /** The workload's definition or its numbers of instances have changed. */
  onChange(workload: WorkloadLog, ordinal: number): void {
    if (!this.firstChangeOrdinals.has(workload)) this.firstChangeOrdinals.set(workload, ordinal)
  }

  beginChapters(check: ProgressCheck): void {
    for (const [workload, changeOrdinal] of this.firstChangeOrdinals)
      beginChapterIfRescaledOrShort(check, workload, changeOrdinal)
    this.firstChangeOrdinals.clear()
    for (const workload of this.stillDeploying) {
      const end = workload.currentChapter?.end
      const isDeploying = countsAt(workload, check.moment.ordinal)?.deploying
      const endedWithAllRunning = end?.state === 'running'
      if (endedWithAllRunning && isDeploying) beginSequelIfDeploymentHangs(check, workload, end)
      else this.stillDeploying.delete(workload)
    }
  }
}

function beginChapterIfRescaledOrShort(
  { scan, scanOrdinal }: ProgressCheck,
  workload: WorkloadLog,
  changeOrdinal: number,
): void {
  const end = workload.currentChapter?.end
  if (!end) return
  // A request that Marathon has yet to answer already has a chapter, which will tell of the change.
  if (workload.unansweredChapter) return
  const lastReadOrdinal = scanOrdinal - 1 // Differs from `check.moment` only by the run's final `halted` record.
  const isRescaled = countsAt(workload, lastReadOrdinal)?.wanted !== countsAt(workload, end.ordinal)?.wanted
  if (!isRescaled && !hasTooFewRunning(workload, lastReadOrdinal)) return
  // Playback shows the chapter from `scanOrdinal` on. It reaches back to the change, but not into the previous chapter.
  const firstOrdinal = Math.max(changeOrdinal, end.ordinal + 1)
  // `demand`: the scheduler wants tasks without a request.
  const chapter = beginNextChapter(scan, workload, scanOrdinal, { origin: 'demand', firstOrdinal })
  chapter.addEvent({ ordinal: scanOrdinal, kind: 'demand' })
}
