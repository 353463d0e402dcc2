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

/** A container's states, from the least to the most to blame for a delay. `starting` follows the last download. */
const STATES_BY_BLAME = ['starting', 'failed', 'fetching', 'pulling']

/**
 * Returns the task and the state machine's id of the container that holds up the launch of `task`'s pod. Of several in
 * one state, that is the last to enter it. Only containers with a download have a state machine; null if there is none.
 */
export function slowestContainer(moment: TraceMoment, agent: string, executorId: string, task: string) {
  const containers = tasksOfInstance(moment, agent, task).flatMap((id) => {
    const machine = `executor:${executorId}@${agent}/container:${id}`
    const [newest, previous] = stateIndex(moment.trace).history(machine, moment.ordinal, /* limit */ 2)
    // After the launch, the machine is removed and has the state ''. We then use the state that it ended in.
    const change = newest?.state === '' ? previous : newest
    return change ? [{ machine, task: id, blame: STATES_BY_BLAME.indexOf(change.state), since: change.ordinal }] : []
  })
  return containers.sort((a, b) => b.blame - a.blame || b.since - a.since)[0] ?? null
}
