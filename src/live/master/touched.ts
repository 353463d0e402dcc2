/** Notes from trace records which of the master's tasks and agents may have changed. Only those are compared. */
import { RECORD } from '#model/trace/records.ts'
import type { RecordWatcher } from '../run.ts'

const taskIdIn = (updateJson: string): string => JSON.parse(updateJson).update.status.taskId

export class Touched {
  /** Task ids of status updates in flight, by the ordinals (indexes in the trace) of their `sent` records. */
  private readonly updatesInFlight = new Map<number, string>()
  readonly taskIds = new Set<string>()
  /** Set when an update arrives that was sent before we began to watch, so that we do not know its task. */
  hasUnknownTask = false
  isAnyAgentTouched = false

  readonly onRecord: RecordWatcher = (records, i) => {
    const type = records.type[i]
    if (type === RECORD.task) this.taskIds.add(records.taskIdAt(i))
    else if (type === RECORD.state) this.isAnyAgentTouched ||= records.machineAt(i).startsWith('master/agent:')
    else if (records.nameAt(i) === 'StatusUpdateMessage' && records.toAt(i) === 'master') this.onUpdate(records, i)
  }

  /** An update touches its task when it is delivered, but only the record of its sending names the task. */
  private readonly onUpdate: RecordWatcher = (records, i) => {
    const type = records.type[i]
    const sentOrdinal = records.link[i] as number
    if (type === RECORD.sent) this.updatesInFlight.set(records.first + i, taskIdIn(records.bodyText(i)))
    else if (type === RECORD.lost) this.updatesInFlight.delete(sentOrdinal)
    else if (type === RECORD.delivered) {
      const taskId = this.updatesInFlight.get(sentOrdinal)
      this.updatesInFlight.delete(sentOrdinal)
      if (taskId === undefined) this.hasUnknownTask = true
      else this.taskIds.add(taskId)
    }
  }

  clear(): void {
    this.taskIds.clear()
    this.hasUnknownTask = false
    this.isAnyAgentTouched = false
  }
}
