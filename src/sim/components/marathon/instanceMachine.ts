/**
 * An instance of an app: its conditions, and their changes by status updates. An ended task never runs again; the
 * instance does, with a new task. Source: Condition.scala, InstanceUpdater.scala; docs/reference/marathon.md#instances.
 */
import { setupMachine } from '../define.ts'
import type { INSTANCE_EFFECTS } from './marathon.ts'

export interface InstanceInput {
  /** Condition of a stored instance. */
  readonly condition: string
}

/** Reasons for which TASK_LOST means unreachable, not gone. */
const MAY_COME_BACK: ReadonlySet<unknown> = new Set([
  'REASON_RECONCILIATION',
  'REASON_SLAVE_DISCONNECTED',
  'REASON_SLAVE_REMOVED',
])

const instance = setupMachine<typeof INSTANCE_EFFECTS, InstanceInput>().extend({
  guards: {
    wasStoredAs: ({ context }, { condition }: { readonly condition: string }) => context.condition === condition,
    mayComeBack: ({ event }) => MAY_COME_BACK.has(event['reason']),
    // The sender sets `isInactive` once the task has been unreachable for the app's `inactiveAfterSeconds`.
    isInactive: ({ event }) => event['isInactive'] === true,
    isInactiveButMayComeBack: ({ event }) => event['isInactive'] === true && MAY_COME_BACK.has(event['reason']),
    hasReservation: ({ event }) => event['reserved'] === true,
    taskUnknown: ({ event }) => event['reason'] === 'REASON_TASK_UNKNOWN',
  },
})

const to = <const T extends string>(target: T) => ({ target, actions: 'applyChange' }) as const

const ON_STATUS_UPDATE = {
  TASK_STAGING: to('Staging'),
  TASK_STARTING: to('Starting'),
  TASK_RUNNING: to('Running'),
  TASK_KILLING: to('Killing'),
  TASK_FINISHED: to('Finished'),
  TASK_FAILED: to('Failed'),
  TASK_KILLED: to('Killed'),
  TASK_ERROR: to('Error'),
  TASK_UNREACHABLE: [{ guard: 'isInactive', ...to('UnreachableInactive') }, to('Unreachable')],
  TASK_GONE: to('Gone'),
  // The agent will not return, so its reservation is lost: the instance is scheduled again without a failure.
  TASK_GONE_BY_OPERATOR: [{ guard: 'hasReservation', ...to('Scheduled') }, to('Gone')],
  TASK_DROPPED: to('Dropped'),
  TASK_UNKNOWN: to('Unknown'),
  TASK_LOST: [
    { guard: 'isInactiveButMayComeBack', ...to('UnreachableInactive') },
    { guard: 'mayComeBack', ...to('Unreachable') },
    { guard: 'taskUnknown', ...to('Unknown') },
    to('Gone'),
  ],
} as const

const followsUpdates = { on: ON_STATUS_UPDATE } as const
const provision = { target: 'Provisioned', actions: ['provision', 'applyChange'] } as const
/** An ended instance can be launched again; `reschedule` starts a stopped one again on its reservation. */
const launchable = { on: { provision, reschedule: to('Scheduled') } } as const

/** The conditions of an instance that has had a task. */
const CONDITIONS = {
  Provisioned: followsUpdates,
  Staging: followsUpdates,
  Starting: followsUpdates,
  Running: followsUpdates,
  Killing: followsUpdates,
  Unreachable: followsUpdates,
  UnreachableInactive: followsUpdates,
  Finished: launchable,
  Killed: launchable,
  Failed: launchable,
  Error: launchable,
  Gone: launchable,
  Dropped: launchable,
  Unknown: launchable,
} as const

export const instanceMachine = instance.createMachine({
  id: 'instance',
  context: ({ input }) => input,
  initial: 'stored',
  states: {
    // Passes at once to the condition in the input, so that a new leader can restore its instances.
    stored: {
      always: [
        ...Object.keys(CONDITIONS).map((condition) => ({
          guard: { type: 'wasStoredAs' as const, params: { condition } },
          target: condition,
        })),
        { target: 'Scheduled' as const },
      ],
    },
    Scheduled: { on: { provision } },
    ...CONDITIONS,
    /** The instance is removed from the store. */
    Expunged: { type: 'final' },
  },
  on: { expunge: '.Expunged' },
})
