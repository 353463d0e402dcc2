/** Finds the tasks of a Marathon pod instance, and the nested container whose download delays the pod's launch. */
import { parsePodTaskId } from '#model/marathon/ids.ts'
import { historyOf } from '../history/history.ts'
import { stateIndex } from '../trace/stateIndex.ts'
import type { TraceMoment } from '../trace/moment.ts'

/** Tasks that are launched together with this one, if it belongs to a pod. */
export function tasksOfInstance(moment: TraceMoment, agent: string, task: string): readonly string[] {
  const own = parsePodTaskId(task)
  if (!own) return [task]
  return historyOf(moment)
    .tasksOn(agent)
    .flatMap(({ id }) => (id.startsWith(own.instance) && parsePodTaskId(id)?.incarnation === own.incarnation ? id : []))
}

/**
 * The container that holds up the launch of a task's group: one that still downloads, else one that has failed, else the
 * last to finish. Null if none had anything to download. `executor`: the key of its executor on the agent.
 */
export function slowestContainer(moment: TraceMoment, agent: string, executor: string, task: string) {
  const ranked = tasksOfInstance(moment, agent, task).flatMap((id) => {
    const machine = `executor:${executor}@${agent}/container:${id}`
    // A state machine that has ended has the empty state, so we read its last two states.
    const last = stateIndex(moment.trace)
      .history(machine, moment.ordinal, 2)
      .find(({ state }) => state !== '')
    if (!last) return []
    return { machine, task: id, rank: ['starting', 'failed', 'fetching', 'pulling'].indexOf(last.state), last }
  })
  return ranked.sort((a, b) => b.rank - a.rank || b.last.ordinal - a.last.ordinal)[0] ?? null
}
