/** Collects the tasks, components and messages of a run so far, which the fuzzer's next action can target. */
import type { TaskPoint } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'

export interface ActionTargets {
  readonly tasks: readonly TaskPoint[]
  /** Ids of live components. */
  readonly components: readonly string[]
  /** Messages between two processes, newest last. */
  readonly messages: readonly {
    readonly from: string
    readonly to: string
    readonly name: string
    readonly id: string
    /** Time of arrival; NaN if the message is already lost. */
    readonly due: number
  }[]
}

const MAX_MESSAGES = 40

/** Tasks that have not ended: the last value of their series `task/…` is 1. */
function liveTasks(trace: TraceStore): TaskPoint[] {
  return [...trace.series.values()]
    .filter(({ name, values }) => name.startsWith('task/') && values.at(-1) === 1)
    .flatMap((series) => (trace.pointBody(series, series.points.length - 1) as TaskPoint | null) ?? [])
}

/** Scans the whole trace, because fuzz runs are short. */
export function findActionTargets(trace: TraceStore): ActionTargets {
  const alive = new Set<string>()
  const messages: ActionTargets['messages'][number][] = []
  for (let i = 0; i < trace.count; i += 1) {
    const type = trace.typeOf(i)
    const from = trace.fromAt(i)
    const isComponent = !from.includes('/') // Ids such as `master/offer:O7` name parts of a component.
    if (type === 'state' && isComponent) {
      // An empty state means that the component has stopped.
      if (trace.newStateAt(i) === '') alive.delete(from)
      else alive.add(from)
    }
    const due = trace.due[i] as number
    const isWithinProcess = due === trace.at[i] // Such a message has no latency.
    if (type !== 'sent' || isWithinProcess) continue
    messages.push({ from, to: trace.toAt(i), name: trace.nameAt(i), id: trace.messageId(i), due })
  }
  return { tasks: liveTasks(trace), components: [...alive], messages: messages.slice(-MAX_MESSAGES) }
}
