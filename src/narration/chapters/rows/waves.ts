/** The rounds (waves) of an upgrade. Each begins with the kill of old instances. */
import { TRANSIT_MS } from '#facts/history/steps.ts'
import { instanceCount } from '#facts/history/census.ts'
import { taskStepAt, versionCreatedBy } from '../facts.ts'
import type { Scan } from '../scan/scan.ts'
import type { ChapterEvent, ChapterLog } from '../scan/types.ts'
import type { RowContext } from './rowTexts.ts'

/** The first kill can be sent before the new version is recorded. 0 if the chapter creates none. */
const newVersionOf = (scan: Scan, chapter: ChapterLog, { ordinal }: ChapterEvent): number =>
  versionCreatedBy(chapter, scan.trace.ordinalAt(scan.timeOf(ordinal) + TRANSIT_MS))?.number ?? 0

export function beginsWave(scan: Scan, chapter: ChapterLog, event: ChapterEvent): boolean {
  return event.kind === 'kill' && event.task !== undefined && event.task.version < newVersionOf(scan, chapter, event)
}

/** "Marathon replaces 1 of 3 old instances". Undefined for other rows. */
export function waveHeadline({ scan, phrases, chapter, firstEvent, tasks }: RowContext): string | undefined {
  const { workload } = chapter
  if (!workload || !beginsWave(scan, chapter, firstEvent)) return undefined
  const { ordinal } = firstEvent
  const version = newVersionOf(scan, chapter, firstEvent)
  const remaining = workload.tasks.filter((task) => {
    const wasKilled = (scan.taskLog(task).killOrdinals?.[0] ?? Infinity) < ordinal
    return task.version < version && !wasKilled && taskStepAt(task, ordinal)?.state !== 'ended'
  })
  const count = instanceCount(tasks)
  const old = instanceCount(remaining)
  const params = { scheduler: phrases.framework(workload.framework), count, old }
  return phrases.capitalize(phrases.t(count < old ? 'wave.some' : 'wave.last', params))
}
