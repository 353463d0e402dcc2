/**
 * Watches the workloads (apps) whose Overview chapter has ended, and begins a new chapter if one does not stay as it
 * was: its instance counts change without a request, as in a group's rollback, or its deployment hangs. An ordinal is
 * the index of a trace record. While the trace is read, `progress.ts` reports to the `on…` methods, and now and then
 * calls `beginChapters` with a `ProgressCheck`: the record being read (`scanOrdinal`), and the `moment` to judge.
 */
import { countsAt, hasTooFewRunning } from '../facts.ts'
import { beginNextChapter } from './chapters.ts'
import type { ProgressCheck, WorkloadLog } from './types.ts'
import { recordHangingDeployment } from './waitChapters.ts'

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
      if (end?.state === 'running' && isDeploying) recordHangingDeployment(check, workload, end)
      else this.stillDeploying.delete(workload)
    }
  }
}

function beginIfChanged({ scan, scanOrdinal }: ProgressCheck, workload: WorkloadLog, changeOrdinal: number): void {
  const end = workload.currentChapter?.end
  const hasUnansweredRequest = workload.unansweredChapter !== null
  if (!end || hasUnansweredRequest) return
  const previousOrdinal = scanOrdinal - 1
  const isRescaled = countsAt(workload, previousOrdinal)?.wanted !== countsAt(workload, end.ordinal)?.wanted
  if (!isRescaled && !hasTooFewRunning(workload, previousOrdinal)) return
  const firstOrdinal = Math.max(changeOrdinal, end.ordinal + 1)
  // `demand`: the scheduler wants tasks without a request.
  const chapter = beginNextChapter(scan, workload, scanOrdinal, { origin: 'demand', firstOrdinal })
  chapter.addEvent({ ordinal: scanOrdinal, kind: 'demand' })
}
