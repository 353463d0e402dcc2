/**
 * A task in BCS' executor. The events `starting` to `stopped` are its process's status, polled from the host's daemon.
 * Each state sends Mesos a status update, and the event `again` repeats it. `broken`: the task's data is unreadable.
 * Source: docs/reference/bcs.md#task-states.
 */
import { setupMachine } from '../../define.ts'
import type { TASK_EFFECTS } from './executor.ts'

const task = setupMachine<typeof TASK_EFFECTS, { readonly id: string }>().extend({
  guards: {
    isShutdownRequested: ({ event }) => event['asked'] === true,
    exitedWithZero: ({ event }) => event['endedWell'] === true,
  },
})

const finishOrFail = [
  { guard: 'isShutdownRequested', target: 'finish' },
  { guard: 'exitedWithZero', target: 'finish' },
  { target: 'failed' },
] as const
const again = { actions: 'sendUpdate' } as const

export const taskMachine = task.createMachine({
  id: 'processTask',
  context: ({ input }) => input,
  initial: 'staging',
  on: { broken: '.error', createFailed: '.failed' },
  states: {
    // No update: an executor does not report TASK_STAGING.
    staging: { on: { starting: 'starting', running: 'running', stopping: 'killing', stopped: finishOrFail } },
    starting: { entry: 'sendUpdate', on: { running: 'running', stopping: 'killing', stopped: finishOrFail, again } },
    running: {
      entry: ['sendUpdate', 'startHealthChecks'],
      on: { starting: 'starting', stopping: 'killing', stopped: finishOrFail, again },
    },
    killing: { entry: 'sendUpdate', on: { running: 'running', stopped: finishOrFail, again } },
    finish: { type: 'final', entry: ['sendUpdate', 'shutDownGroup'] },
    failed: { type: 'final', entry: ['sendUpdate', 'shutDownGroup'] },
    error: { type: 'final', entry: 'sendUpdate' },
  },
})
