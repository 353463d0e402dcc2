/** How the rows and the lane heads show a relay. */
import type { OverviewRow } from '#narration/chapters/chapter.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import type { Scan } from '#narration/chapters/scan/scan.ts'
import { instancesInMessage } from '#facts/records/instances.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { followedInstance, type Relay, relayOf } from './relay.ts'
import type { DiagramRow } from './types.ts'

/** Gives each row the followed instance's message. At the stop of a hop, the relay's rows count as complete. */
export function withFollowedLaunch(scan: Scan, chapterId: string, cursor: number, rows: readonly OverviewRow[]) {
  const [instance, relay] = [followedInstance(scan, chapterId), relayOf(scan, chapterId)]
  if (!instance && !relay) return rows
  const run = runIndex(scan.trace, scan.scenario)
  const isOfInstance = (record: number) =>
    run.isSent(record) && instancesInMessage(run, record).includes(instance ?? '')
  const isAtHop = relay?.hops.some(({ ordinal }) => ordinal === cursor)
  return rows.map((row): OverviewRow & Pick<DiagramRow, 'mainRecord' | 'relay' | 'hidesSteps'> => {
    const isRelay = row.id === relay?.rowId
    const mainRecord = isRelay ? relay.hops[0]?.record : row.records.find(isOfInstance)
    const hidesSteps = row.taskState === 'TASK_STARTING' && row.tasks.includes(relay?.task.id ?? '')
    if (!relay || (!isRelay && row.id !== relay.overlappedRowId)) return { ...row, mainRecord, hidesSteps }
    const atHop = isAtHop && row.completeOrdinal > cursor && { completeOrdinal: cursor, hops: relay.arrows }
    return { ...row, ...atHop, relay, hidesSteps, mainRecord }
  })
}

/** The hops at which a row stops. */
export const relayHopsOf = ({ id, relay }: DiagramRow): Relay['hops'] => (relay?.rowId === id ? relay.hops : [])

/** At the stop of a hop, the row stands for that message alone. At any other record it is unchanged. */
export function rowAtHop(row: DiagramRow, ordinal: number): DiagramRow {
  const { relay } = row
  const hopIndex = relay?.hops.findIndex((hop) => hop.ordinal === ordinal) ?? -1
  const record = relay?.hops[hopIndex]?.record
  if (!relay || record === undefined) return row
  const { task, earlyReport, startingArrivals } = relay
  const isOwn = row.id === relay.rowId
  const hops = row.hops.map((arrow, n) => {
    const isAhead = isOwn ? n > hopIndex : (startingArrivals[n] ?? 0) > ordinal
    const isPassed = isOwn && n < hopIndex
    return { ...arrow, isPassed, ...((isAhead || isPassed) && { isMuted: true as const }) }
  })
  const marks = (row.marks ?? []).filter(({ lane }) => hops.some(({ to, isMuted }) => to === lane && !isMuted))
  if (!isOwn) return { ...row, hops, marks }
  const records = earlyReport !== undefined && hops[hopIndex]?.to === 'master' ? [record, earlyReport] : [record]
  const ownMarks = marks.filter((mark) => mark.ordinal <= ordinal && mark.machine.includes(task.instance))
  const own = { records, mainRecord: record, tasks: [task.id], marks: ownMarks }
  return { ...row, ...own, hops, hopIndex, completeOrdinal: ordinal }
}

/**
 * If the row is a hop of the chapter's relay: whether each lane on the way has heard by now that the instance is
 * running. It has the lane ids of the Overview and of the other depths.
 */
export function knowledgeByLane(now: TraceMoment, chapterId: string, row: DiagramRow): ReadonlyMap<string, boolean> {
  const scan = scanOf(now.trace, now.scenario)
  const relay = relayOf(scan, chapterId)
  const isOneMessage = row.hopIndex !== undefined || row.records.length === 1
  if (!isOneMessage || !relay?.hops.some(({ record }) => record === row.records[0])) return new Map()
  const { task, hops, earlyReport, hasClient } = relay
  const hasArrived = (sent?: number): boolean => sent !== undefined && scan.deliveryAt(sent, now.ordinal) === 'arrived'
  const receivers = [
    ['agents', task.agent],
    ['master'],
    [`framework:${task.framework}`, task.framework],
    hasClient ? ['client'] : [],
  ]
  const hasHeard = (lane: string, n: number) =>
    hasArrived(hops[n]?.record) || (lane === 'master' && hasArrived(earlyReport))
  return new Map(receivers.flatMap((lanes, n) => lanes.map((lane) => [lane, hasHeard(lane, n)] as const)))
}
