/** The memory that waiting work has asked of a host in vain, as the host's newest answer on the sheet has it. */
import { historyOf } from '#facts/history/history.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { QueuedWork } from './schedulers.ts'
import type { FlowSheet } from './sheet.ts'

export interface MemoryRequest {
  readonly agent: string
  /** The id of the app or job. */
  readonly name: string
  /** In MB. */
  readonly mem: number
}

/** While work waits, its hosts are declined again, so that the newest answers are among so many rows. */
const SEARCHED_ROWS = 100

export function memoryRequestsAt(
  sheet: FlowSheet,
  ordinal: number,
  queues: ReadonlyMap<string, readonly QueuedWork[]>,
): readonly MemoryRequest[] {
  const end = 1 + sheet.indexAt(ordinal)
  const newest = new Map<string, MemoryRequest | null>()
  for (const { framework, verdicts, stop } of sheet.rows.slice(Math.max(0, end - SEARCHED_ROWS), end)) {
    const queued = queues.get(framework ?? '') ?? []
    for (const { agent, reason } of queued.length > 0 ? verdicts : []) {
      if (reason?.kind !== 'misfit' || !queued.some(({ name }) => name === reason.subject)) continue
      const versions = historyOf(sheet.run).workload(reason.subject, framework ?? '')?.versions ?? []
      const isOld = reason.isOldVersion || stepAt(versions, stop) !== stepAt(versions, ordinal)
      const isMemory = reason.reason === 'InsufficientMemory' && !isOld
      const request = { agent, name: reason.subject, mem: Number(reason.needed ?? 0) }
      newest.set(`${agent} ${framework} ${reason.subject}`, isMemory ? request : null)
    }
  }
  return [...newest.values()].filter((request) => request !== null)
}
