/** Whether the state in which one component has a task, an agent or a framework is no longer true. */
import type { TraceMoment } from '../trace/moment.ts'
import { historyOf } from './history.ts'
import { statesAt, stepAt, stepsUntil } from './steps.ts'
import type { Task } from './types.ts'

/** `running` for the master's `live.running` and for Marathon's `Running`. */
const lastName = (state: string): string => state.slice(state.lastIndexOf('.') + 1).toLowerCase()

function isReachable(moment: TraceMoment, component: string): boolean {
  const states = statesAt(historyOf(moment), component, moment.ordinal)
  return !states.includes('down') && !states.includes('cutOff')
}

/** Whether a task's host has been without power at any time since its launch. */
function hasLostHost(moment: TraceMoment, { agent, acceptOrdinal }: Task): boolean {
  return stepsUntil(historyOf(moment).component(agent)?.steps ?? [], moment.ordinal).some(
    ({ down }, k, steps) => down === 'powerOff' && (steps[k + 1]?.ordinal ?? Infinity) > acceptOrdinal,
  )
}

/** `state` is that of the master's record of an agent or a framework. */
export function isStaleComponentBelief(moment: TraceMoment, component: string, state: string): boolean {
  if (state.split('.').includes('connected')) return !isReachable(moment, component)
  return lastName(state) === 'unreachable' && isReachable(moment, component)
}

const BELIEVING_KINDS = /^(?:master\/task|process-executor\/task|daemon\/process)$/

/** `kind` is that of a state machine about the task. A scheduler's machine covers all containers of the instance. */
export function isStaleTaskBelief(moment: TraceMoment, task: Task, kind: string, state: string): boolean {
  if (kind === 'marathon/instance' || kind === 'bcs/taskgroup') return isStaleState(moment, task.launch.tasks, state)
  return BELIEVING_KINDS.test(kind) && isStaleState(moment, [task], state)
}

/** `tasks`: one task, or all containers of an instance. A state is also out of date while an update is on its way. */
function isStaleState(moment: TraceMoment, tasks: readonly Task[], state: string): boolean {
  const { trace, ordinal } = moment
  const isAlive = (task: Task) => stepAt(task.processChanges, ordinal)?.isAlive
  const isAborted = (task: Task): boolean => isAlive(task) === undefined && hasLostHost(moment, task)
  const areDead = tasks.length > 0 && tasks.every((task) => isAlive(task) === false || isAborted(task))
  const isRunningReport = (record: number): boolean => record <= ordinal && trace.nameAt(record) === 'TASK_RUNNING'
  const haveRun = (): boolean => tasks.length > 0 && tasks.every(({ records }) => records.some(isRunningReport))
  switch (lastName(state)) {
    case 'running':
    case 'killing':
      return areDead
    case 'staging':
    case 'starting':
      return areDead || (tasks.every((task) => stepsUntil(task.processChanges, ordinal).length === 1) && haveRun())
    // An instance is provisioned again after its last task has died.
    case 'provisioned':
      return (tasks.some(isAlive) && haveRun()) || (areDead && tasks.every(isAborted))
    case 'unreachable':
    case 'unreachableinactive':
      return tasks.some((task) => isAlive(task) && isReachable(moment, task.agent))
    case 'lost':
    case 'gone':
    case 'gonebyoperator':
      return tasks.some(isAlive)
    default:
      return false
  }
}
