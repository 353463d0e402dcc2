/** Finds an instance's tasks and its machine in the scheduler, and the instances that changed last. */
import { getOrAdd } from '#base/collections.ts'
import { lastAtMost } from '#base/search.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { greatest } from 'd3'
import { toInstanceId } from '#facts/records/participants.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import { type StateChange, stateIndex } from '#facts/trace/stateIndex.ts'

export interface InstanceMachines {
  readonly id: string
  /** The first state record of any of its machines. */
  readonly firstOrdinal: number
  /** Only Marathon and BCS keep a machine for each instance: one in each of their scheduler processes. */
  readonly inSchedulers: string[]
  /** Ids of its tasks, in the order in which the master hears of them. */
  readonly tasks: string[]
}

/** A task's machine ends in `~FRAMEWORK` if another framework has a task with the same id. */
const INSTANCE_OR_TASK = /^(?:[^/]+\/(?:instance|taskgroup):(?<instance>.+)|master\/task:(?<task>.+?)(?:~.+)?)$/

class InstanceIndex {
  readonly byId = new Map<string, InstanceMachines>()
  /** By the index of a machine's id in the trace's strings; null if the machine is about no instance. */
  private readonly byMachine = new Map<number, InstanceMachines | null>()
  /** The state records of instances and tasks. */
  private readonly changes: number[] = []
  private recordsRead = 0
  private readonly trace: TraceStore

  constructor(trace: TraceStore) {
    this.trace = trace
  }

  grow(): void {
    const { trace, byMachine } = this
    for (let i = this.recordsRead; i < trace.count; i += 1) {
      if (trace.type[i] !== RECORD.state) continue
      const machine = trace.from[i] as number
      if (!byMachine.has(machine)) byMachine.set(machine, this.add(trace.text(machine), i))
      if (byMachine.get(machine)) this.changes.push(i)
    }
    this.recordsRead = trace.count
  }

  private add(machine: string, firstOrdinal: number): InstanceMachines | null {
    const { instance, task } = INSTANCE_OR_TASK.exec(machine)?.groups ?? {}
    const id = task === undefined ? instance : toInstanceId(task)
    if (id === undefined) return null
    const found = getOrAdd(this.byId, id, () => ({ id, firstOrdinal, inSchedulers: [], tasks: [] }))
    if (task === undefined) found.inSchedulers.push(machine)
    else if (!found.tasks.includes(task)) found.tasks.push(task)
    return found
  }

  /** The instances of the last `limit` changes up to a record, newest first. */
  changedLast(ordinal: number, limit: number): readonly InstanceMachines[] {
    const end = lastAtMost(this.changes, ordinal) + 1
    const newestFirst = this.changes.slice(Math.max(0, end - limit), end).reverse()
    return [...new Set(newestFirst.flatMap((i) => this.byMachine.get(this.trace.from[i] as number) ?? []))]
  }
}

export const instanceIndex = memoizePerTrace((trace) => new InstanceIndex(trace))

/** The instance's last change in any scheduler process. */
export function changeInScheduler(
  { trace, ordinal }: TraceMoment,
  instance: InstanceMachines,
): StateChange | undefined {
  const changes = instance.inSchedulers.flatMap((id) => stateIndex(trace).at(id, ordinal) ?? [])
  return greatest(changes, (change) => change.ordinal)
}
