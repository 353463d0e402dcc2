/** What a trace's records say about the tasks of a run. It reads neither the history, nor notes, nor the simulator. */
import { getOrAdd } from '#base/collections.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { TraceStore } from '#model/trace/store.ts'

export interface RecordedTask {
  readonly id: string
  readonly agent: string
  readonly launchMs: number
  /** The life of its process, and the first delivery of a kill to the master or of a drain to its agent; or Infinity. */
  startMs: number
  exitMs: number
  stopOrderMs: number
  /** As the master has recorded them. */
  readonly states: { readonly atMs: number; readonly state: string }[]
}

interface AgentEvent {
  readonly atMs: number
  readonly agent: string
}

export function recordedRun(trace: TraceStore) {
  const tasks = new Map<string, RecordedTask>()
  const powerLosses: AgentEvent[] = []
  const markings: AgentEvent[] = []
  let updateMs = Infinity
  const orderStop = (atMs: number, isTarget: (task: RecordedTask) => boolean): void => {
    for (const task of tasks.values()) if (isTarget(task)) task.stopOrderMs = Math.min(task.stopOrderMs, atMs)
  }
  for (let ordinal = 0; ordinal < trace.count; ordinal += 1) {
    const type = trace.typeOf(ordinal)
    if (type === 'sent' || type === 'timer') continue
    const { at: atMs, name, of, from, to, task: id, agent, state, seenBy } = recordAt(trace, ordinal)
    if (type === 'task' && seenBy === 'master') {
      const times = { launchMs: atMs, startMs: Infinity, exitMs: Infinity, stopOrderMs: Infinity }
      getOrAdd(tasks, id, () => ({ id, agent, ...times, states: [] })).states.push({ atMs, state })
    } else if (type === 'state') {
      const task = of.startsWith('task:') && tasks.get(of.slice('task:'.length))
      if (task && to === 'running') task.startMs = atMs
      else if (task && from === 'running') task.exitMs = atMs
      if (of.startsWith('master/agent:') && to === 'unreachable') markings.push({ atMs, agent: of.split(':')[1] })
    } else if (type === 'delivered') {
      if (name === 'DrainSlaveMessage') orderStop(atMs, (task) => task.agent === to)
      if (name === 'KILL') orderStop(atMs, (task) => task.id === trace.body(trace.sentRecordOf(ordinal)).taskId)
    } else if (type === 'action') {
      const action = trace.body(ordinal)
      if (action.do === 'powerOff') powerLosses.push({ atMs, agent: action.agent })
      if (action.do === 'updateApp') updateMs = atMs
    }
  }
  return { tasks: [...tasks.values()], powerLosses, markings, updateMs }
}

export const isAliveAt = ({ startMs, exitMs }: RecordedTask, ms: number): boolean => startMs <= ms && ms < exitMs

export const stateAt = ({ states }: RecordedTask, ms: number): string =>
  states.findLast(({ atMs }) => atMs <= ms)?.state ?? ''
