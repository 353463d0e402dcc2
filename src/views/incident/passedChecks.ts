/** Completes the label of a passed health check: how long it took, and how many instances have recovered with it. */
import type { DiagramRow } from '../diagram/types.ts'
import { IN_FLIGHT_MS, stepAt } from '#facts/history/steps.ts'
import { roundedTime } from '#narration/text/phrases.ts'
import type { Result } from '#narration/result/types.ts'
import { isPassedCheck } from './launches.ts'
import { lengthOf } from './reportedWaits.ts'
import { relabelled } from './rowFacts.ts'
import type { Entry } from './timeline.ts'
import type { IncidentContext } from './types.ts'

/** A wait that the breakdown omits gets no figure beside one that it reports, since the two would seem to disagree. */
function withWait({ words, phrases, waits }: IncidentContext, row: DiagramRow): DiagramRow {
  const { waited } = row
  if (!waited) return row
  const health = waits.filter(({ phase }) => phase.kind === 'health')
  const own = health.find(({ span }) => Math.abs(span.toMs - waited.toMs) < IN_FLIGHT_MS)
  if (!own && health.length > 0) return { ...row, showsTime: true }
  const time = own && !own.isTotal ? own.time : roundedTime(phrases, lengthOf(waited))
  return relabelled(row, (label) => words.t('row.after', { label, time }))
}

/** For a check by which an app that had lost instances regains some; null for any other row, and in an upgrade. */
function recoveryAt({ subject, affected, period }: Result, row: DiagramRow | null) {
  if (!row || !affected || !subject || !isPassedCheck(row) || row.owner?.app !== subject.id) return null
  const service = stepAt(subject.service, row.completeOrdinal)
  const isUpgrade = (stepAt(subject.versions, row.completeOrdinal)?.ordinal ?? -1) >= period.ordinal
  if (!service || isUpgrade || row.completeOrdinal < period.ordinal || service.instances > service.wanted) return null
  return { count: service.instances, wanted: service.wanted }
}

export function withCheckLabels(context: IncidentContext, result: Result, entries: readonly Entry[]): readonly Entry[] {
  const recoveries = entries.map(({ row }) => recoveryAt(result, row))
  const isOneByOne = new Set(recoveries.flatMap((one) => one?.count ?? [])).size > 1
  return entries.map((entry, index) => {
    if (!entry.row || !isPassedCheck(entry.row)) return entry
    const [row, counts] = [withWait(context, entry.row), isOneByOne && recoveries[index]]
    const counted = (label: string): string => (counts ? context.words.t('row.recovered', { label, ...counts }) : label)
    return { ...entry, row: relabelled(row, counted) }
  })
}
