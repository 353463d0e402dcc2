/**
 * The master's state machine of a task. Its resources are held exactly while it is live. Mesos does not enforce an
 * order of live states. A terminal state does not change, except that a task of an unreachable agent may return.
 * Source: master.cpp, updateTask, acknowledge, removeTask, __reregisterSlave.
 */
import { setupMachine } from '../../define.ts'
import type { TASK_EFFECTS } from '../tasks.ts'

/** Target states of updates. Entering a terminal one releases the task's resources. */
const LIVE = {
  TASK_STAGING: '#task.live.staging',
  TASK_STARTING: '#task.live.starting',
  TASK_RUNNING: '#task.live.running',
  TASK_KILLING: '#task.live.killing',
} as const
const TERMINAL = {
  TASK_FINISHED: '#task.terminal.finished',
  TASK_FAILED: '#task.terminal.failed',
  TASK_KILLED: '#task.terminal.killed',
  TASK_ERROR: '#task.terminal.error',
  TASK_LOST: '#task.terminal.lost',
  TASK_DROPPED: '#task.terminal.dropped',
  TASK_GONE: '#task.terminal.gone',
  TASK_GONE_BY_OPERATOR: '#task.terminal.goneByOperator',
} as const

/**
 * Target states when the task's agent is unreachable: `unreachable` for partition-aware frameworks, TASK_LOST for
 * others. The task may return from both.
 */
const AGENT_UNREACHABLE = {
  unreachable: { target: '#task.unreachable.unreachable', actions: 'moveToUnreachable' },
  lostWithAgent: { target: '#task.unreachable.lost', actions: 'moveToUnreachable' },
} as const

export interface TaskInput {
  readonly frameworkId: string
  readonly taskId: string
}

export const taskMachine = setupMachine<typeof TASK_EFFECTS, TaskInput>().createMachine({
  id: 'task',
  context: ({ input }) => input,
  initial: 'absent',
  states: {
    // Left at once: the first event is the state in which the master learns of the task.
    absent: { on: { ...LIVE, ...TERMINAL } },
    live: {
      entry: 'holdResources',
      exit: 'freeResources',
      initial: 'staging',
      states: { staging: {}, starting: {}, running: {}, killing: {} },
      on: { ...LIVE, ...TERMINAL, ...AGENT_UNREACHABLE },
    },
    // Here `acknowledged` can come from the master itself, when it ends the task without waiting for the scheduler.
    unreachable: {
      initial: 'unreachable',
      states: { unreachable: {}, lost: {} },
      on: { ...LIVE, ...TERMINAL, acknowledged: { target: 'completed', actions: 'complete' } },
    },
    terminal: {
      initial: 'finished',
      states: {
        finished: {},
        failed: {},
        killed: {},
        error: {},
        lost: {},
        dropped: {},
        gone: {},
        goneByOperator: {},
      },
      on: {
        acknowledged: { target: 'completed', actions: 'complete' },
        ...AGENT_UNREACHABLE,
      },
    },
    completed: { type: 'final' },
  },
})
