/**
 * The faults among the actions, for the narration: duration, narrated effects, and the action that repairs each. A
 * fault that no action ends is narrated until the run's next step.
 */
import type { ActionName } from '#model/actions/actions.ts'
import { cutWaysOf } from '#model/actions/cutWays.ts'
import { covers } from '#model/launchFaults.ts'
import type { Action, ActionOf } from '#model/scenario/document.ts'

/** An action that the user can take now. */
export type Offered = { [A in ActionName]: Omit<ActionOf<A>, 'atMs'> }[ActionName]

/** A timer of the trace that continues the run automatically: its name, and the beginning of its owner's id. */
export interface Awaited {
  readonly timer: string
  readonly of: string
}

export interface Fault<A extends ActionName> {
  /** Whether the action is a fault; absent if it always is. */
  readonly isFault?: (action: ActionOf<A>) => boolean
  /** Whether a later action ends the fault. */
  readonly endedBy?: (fault: ActionOf<A>, later: Action) => boolean
  /** Action that repairs the fault; absent if none is needed. */
  readonly next?: (fault: ActionOf<A>) => Offered
  readonly awaits?: (fault: ActionOf<A>) => Awaited
  /** The agent whose tasks are counted. */
  readonly agent?: (fault: ActionOf<A>) => string
  /** Whether status updates that wait at agents are counted. */
  readonly holdsReports?: boolean
}

const ofAgent = ({ agent }: { readonly agent: string }): string => agent

function isOnAgent(later: Action, names: readonly ActionName[], agent: string): boolean {
  return names.includes(later.do) && 'agent' in later && later.agent === agent
}

function isOnFramework(later: Action, name: ActionName, framework: string): boolean {
  return later.do === name && 'framework' in later && later.framework === framework
}

function isHealed(fault: Action, later: Action): boolean {
  if (later.do !== 'healLink') return false
  const [a, b] = later.between
  return cutWaysOf(fault).every(([from, to]) => (from === a && to === b) || (from === b && to === a))
}

/** Marathon relaunches a task after its app's backoff. */
const RELAUNCH: Awaited = { timer: 'backoff', of: '' }

export const FAULTS = {
  crashMaster: {
    endedBy: (_, later) => later.do === 'restartMaster',
    next: () => ({ do: 'restartMaster' }),
    holdsReports: true,
  },
  restartMaster: { holdsReports: true },
  crashScheduler: {
    endedBy: ({ framework }, later) => isOnFramework(later, 'restartScheduler', framework),
    next: ({ framework }) => ({ do: 'restartScheduler', framework }),
    awaits: ({ framework }) => ({ timer: 'failoverTimeout', of: `master/framework:${framework}` }),
    holdsReports: true,
  },
  restartScheduler: { holdsReports: true },
  teardown: {},
  crashAgent: {
    endedBy: ({ agent }, later) => isOnAgent(later, ['restartAgent'], agent),
    next: ({ agent }) => ({ do: 'restartAgent', agent }),
    awaits: ({ agent }) => ({ timer: 'agentReregisterTimeout', of: `master/agent:${agent}` }),
    agent: ofAgent,
  },
  unregisterAgent: {
    endedBy: ({ agent }, later) => isOnAgent(later, ['restartAgent'], agent),
    next: ({ agent }) => ({ do: 'restartAgent', agent }),
  },
  restartAgent: { holdsReports: true },
  markAgentGone: {},
  deactivateAgent: {
    endedBy: ({ agent }, later) => isOnAgent(later, ['reactivateAgent', 'markAgentGone'], agent),
    next: ({ agent }) => ({ do: 'reactivateAgent', agent }),
    agent: ofAgent,
  },
  drainAgent: {
    endedBy: ({ agent }, later) => isOnAgent(later, ['reactivateAgent', 'markAgentGone'], agent),
    next: ({ agent }) => ({ do: 'reactivateAgent', agent }),
  },
  reactivateAgent: {},
  crashExecutor: { awaits: () => RELAUNCH },
  failTask: { awaits: () => RELAUNCH },
  exceedMemory: { awaits: () => RELAUNCH },
  failLaunches: {
    endedBy: (fault, later) => later.do === 'repairLaunches' && covers(later, fault),
    next: ({ agent, app }) => ({
      do: 'repairLaunches',
      ...(agent === undefined ? {} : { agent }),
      ...(app === undefined ? {} : { app }),
    }),
  },
  killTask: {},
  setHealth: {
    isFault: ({ healthy }) => !healthy,
    endedBy: (fault, later) => later.do === 'setHealth' && later.task === fault.task,
    next: ({ task }) => ({ do: 'setHealth', task, healthy: true }),
  },
  crashDaemon: {
    endedBy: ({ agent }, later) => isOnAgent(later, ['restartDaemon'], agent),
    next: ({ agent }) => ({ do: 'restartDaemon', agent }),
  },
  restartDaemon: {},
  suppress: {
    endedBy: ({ framework }, later) => isOnFramework(later, 'revive', framework),
    next: ({ framework }) => ({ do: 'revive', framework }),
  },
  cutLink: {
    endedBy: isHealed,
    next: ({ between }) => ({ do: 'healLink', between }),
    holdsReports: true,
  },
  cutOneWay: {
    endedBy: isHealed,
    next: ({ from, to }) => ({ do: 'healLink', between: [from, to] }),
    holdsReports: true,
  },
  healLink: { holdsReports: true },
  setLatency: {},
  loseNext: {},
  duplicateNext: {},
  delayNext: {},
  deliverAt: {},
} as const satisfies { readonly [A in ActionName]?: Fault<A> }

export type FaultName = keyof typeof FAULTS
