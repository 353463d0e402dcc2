/**
 * A task in BCS' executor. The events `starting` to `stopped` are its process's status, polled from the host's daemon.
 * `report` sends Mesos a status update, and the event `again` repeats it. `asked`: the shutdown was requested.
 * Source: docs/reference/bcs.md#task-states.
 */
import { setupMachine } from '../../define.ts'
import type { TASK_EFFECTS } from './executor.ts'

const task = setupMachine<typeof TASK_EFFECTS, { readonly id: string }>().extend({
  guards: {
    wasAsked: ({ event }) => event['asked'] === true,
    endedWell: ({ event }) => event['endedWell'] === true,
  },
})

const ended = [
  { guard: 'wasAsked', target: 'finish' },
  { guard: 'endedWell', target: 'finish' },
  { target: 'failed' },
] as const
const again = { actions: 'report' } as const

export const taskMachine = task.createMachine({
  id: 'processTask',
  context: ({ input }) => input,
  initial: 'staging',
  on: { broken: '.error', createFailed: '.failed' },
  states: {
    // No update: an executor does not report TASK_STAGING.
    staging: { on: { starting: 'starting', running: 'running', stopping: 'killing', stopped: ended } },
    starting: { entry: 'report', on: { running: 'running', stopping: 'killing', stopped: ended, again } },
    running: {
      entry: ['report', 'startChecking'],
      on: { starting: 'starting', stopping: 'killing', stopped: ended, again },
    },
    killing: { entry: 'report', on: { running: 'running', stopped: ended, again } },
    finish: { type: 'final', entry: ['report', 'taskEnded'] },
    failed: { type: 'final', entry: ['report', 'taskEnded'] },
    error: { type: 'final', entry: 'report' },
  },
})
