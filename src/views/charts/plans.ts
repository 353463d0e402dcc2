/**
 * A plan is the hand-written layout of the chart of one simulated state machine; drawing.ts reads it. It places the
 * states and groups them into frames and folds. The arrows are not listed, because they come from the machine's
 * transitions. Lists of names are separated by spaces.
 */

/**
 * Rows of cells, separated by spaces. A cell names a state (by the end of its dotted path) or a fold, and `.` is
 * empty. A name in neighbouring cells makes one wider box: `['a b', 'c c']` draws a and b above a wide c.
 */
export type Grid = readonly string[]

/** Rare states, drawn as one box until it is opened. */
export interface Fold {
  /** Names of the folded states; a compound state includes all its descendants. */
  readonly states: string
  /** Layout of the expanded fold: its states, and the boxes and frames that they lead to or come from. */
  readonly grid: Grid
}

export interface Plan {
  readonly grid: Grid
  /**
   * By the frame's name, the boxes that it outlines. A transition that they all share is drawn once, from the frame.
   */
  readonly frames?: Readonly<Record<string, string>>
  readonly folds?: Readonly<Record<string, Fold>>
  /** The states of a run without failures, in order, and after `|` other common ways. Their arrows are always drawn. */
  readonly usual?: string
  /** A frame whose states follow each other in any order. Its title says so, in place of the arrows. */
  readonly anyOrder?: string
  /** An initial state that leads to any state saved before a restart. A note says so, in place of the arrows. */
  readonly restores?: string
  /** A state that every state leads to. A note says so, in place of the arrows. */
  readonly fromAny?: string
  /** Labels for arrows that stand for many events: `'a>b': 'x'` gives the arrow from a to b the text `chartEvent.x`. */
  readonly names?: Readonly<Record<string, string>>
}

const MASTER_AGENT: Plan = {
  grid: [
    'unknown registering active withheld',
    'left left comingBack markingUnreachable',
    'left left unreachable unreachable',
  ],
  frames: { registered: 'active withheld' },
  folds: {
    withheld: {
      states: 'deactivated draining drained disconnected',
      grid: [
        'comingBack active active active',
        '. deactivated draining drained',
        'disconnected disconnected disconnected disconnected',
      ],
    },
    comingBack: {
      states: 'recovered reregistering',
      grid: ['markingUnreachable unknown unreachable', 'recovered recovered reregistering', 'registered . left'],
    },
    left: {
      states: 'markingGone gone removing removed',
      grid: ['unreachable markingGone gone .', 'registered removing removed comingBack'],
    },
  },
  usual: 'unknown registering active',
  restores: 'unknown',
  names: {
    'registered>left': 'agentLeaves',
    'registered>markingUnreachable': 'markUnreachable',
    'comingBack>registered': 'agentReturns',
    'withheld>active': 'agentIsBack',
    'active>withheld': 'agentIsWithheld',
  },
}

const MASTER_TASK: Plan = {
  grid: ['staging starting running killing', 'absent outOfReach . ended', '. completed completed ended'],
  frames: { launched: 'staging starting running killing' },
  folds: {
    outOfReach: {
      states: 'unreachable.unreachable unreachable.lost',
      grid: ['launched launched', 'unreachable.unreachable unreachable.lost', 'ended completed'],
    },
    ended: {
      states: 'terminal',
      grid: [
        'launched outOfReach outOfReach completed',
        'finished failed killed error',
        'terminal.lost dropped gone goneByOperator',
      ],
    },
  },
  usual: 'absent staging starting running killing',
  anyOrder: 'launched',
  restores: 'absent',
  names: {
    'launched>ended': 'taskEnds',
    'outOfReach>ended': 'taskEnds',
    'outOfReach>launched': 'agentReturns',
    'launched>outOfReach': 'unreachable',
    'ended>outOfReach': 'unreachable',
  },
}

const MARATHON_INSTANCE: Plan = {
  grid: ['stored Staging . Killing', 'Scheduled Provisioned Starting Running', 'Scheduled ended outOfReach Expunged'],
  frames: { launched: 'Provisioned Staging Starting Running Killing' },
  folds: {
    outOfReach: {
      states: 'Unreachable UnreachableInactive',
      grid: ['launched launched', 'Unreachable UnreachableInactive', 'ended Scheduled'],
    },
    ended: {
      states: 'Finished Killed Failed Error Gone Dropped Unknown',
      grid: ['launched launched outOfReach Scheduled', 'Finished Failed Killed Error', 'Gone Dropped Unknown .'],
    },
  },
  usual: 'stored Scheduled Provisioned Starting Running Killing | Provisioned Staging Starting',
  anyOrder: 'launched',
  restores: 'stored',
  fromAny: 'Expunged',
  names: {
    'launched>ended': 'taskEnds',
    'outOfReach>ended': 'taskEnds',
    'outOfReach>launched': 'agentReturns',
    'launched>outOfReach': 'TASK_UNREACHABLE',
    'stored>Scheduled': 'create',
    'Unreachable>UnreachableInactive': 'awayTooLong',
    'launched>Scheduled': 'volumeGone',
    'outOfReach>Scheduled': 'volumeGone',
  },
}

const AGENT_EXECUTOR: Plan = {
  grid: ['known container waiting returning', '. . running asked', 'removed terminated terminated destroyed'],
  frames: { registering: 'container waiting returning', terminating: 'asked destroyed' },
  folds: {
    container: {
      states: 'preparing pulling fetching starting',
      grid: [
        'pulling pulling pulling terminating',
        'preparing . starting waiting',
        'fetching fetching fetching terminated',
      ],
    },
  },
  usual: 'known container waiting running asked | running destroyed',
  restores: 'known',
  names: {
    'registering>terminated': 'containerFails',
    'registering>terminating': 'givenUp',
    'known>container': 'create',
    'pulling>fetching': 'nextFiles',
    'preparing>fetching': 'nextFiles',
    'fetching>pulling': 'nextImage',
    'waiting>running': 'registers',
    'container>waiting': 'containerLaunch',
  },
}

const DAEMON_PROCESS: Plan = {
  grid: ['known staging starting', 'deleted stopped running', '. stopped stopping'],
  folds: {
    staging: {
      states: 'staging',
      grid: ['stopped locking metadata downloading', '. lost executing unpacking', '. known starting .'],
    },
    stopping: {
      states: 'stopping',
      grid: ['. . stopped stopped', 'hung command polling killing', '. running running running'],
    },
  },
  usual: 'known staging',
  restores: 'known',
  names: {
    'known>staging': 'create',
    'starting>stopped': 'stopPoll',
    'running>stopped': 'stopPoll',
    'stopping>running': 'survives',
    'killing>running': 'survives',
  },
}

const PLAIN_SCHEDULER: Plan = {
  grid: ['unregistered subscribing registered', 'tearingDown . leaving'],
  frames: { running: 'unregistered subscribing registered' },
}

/** By kind of machine: `master/task` is a task as the master sees it. Without a plan, states are drawn in order. */
export const PLANS: Readonly<Record<string, Plan>> = {
  master: { grid: ['contending recovering leading'] },
  'master/framework': {
    grid: ['absent active inactive', 'recovered completed disconnected'],
    frames: { connected: 'active inactive' },
  },
  'master/agent': MASTER_AGENT,
  'master/offer': {
    grid: ['outstanding outstanding outstanding outstanding', 'accepted declined rescinded discarded'],
  },
  'master/task': MASTER_TASK,
  allocator: { grid: ['idle queued', 'paused queuedPaused'] },
  agent: {
    grid: [
      'containers executors . crashed',
      '. noMaster registering running',
      'ended terminating terminating terminating',
    ],
    frames: { recovering: 'containers executors', disconnected: 'noMaster registering' },
    names: {
      'noMaster>registering': 'leaderFound',
      'registering>noMaster': 'leaderLost',
      'running>noMaster': 'masterLost',
      'running>crashed': 'wrongId',
    },
  },
  'agent/executor': AGENT_EXECUTOR,
  'updates/task': { grid: ['opening idle .', 'held sent closed'], frames: { pending: 'held sent' }, fromAny: 'closed' },
  execdriver: {
    grid: ['registering connected disconnected', '. shuttingDown stopped'],
    frames: { running: 'registering connected disconnected' },
    names: { 'connected>disconnected': 'exited', 'running>shuttingDown': 'stopOrAgentLost' },
    fromAny: 'stopped',
  },
  'exec-library': {
    grid: ['connecting subscribing subscribed', '. disconnected disconnected', '. shuttingDown stopped'],
    frames: { running: 'connecting subscribing subscribed disconnected' },
    names: {
      'subscribing>disconnected': 'exited',
      'subscribed>disconnected': 'exited',
      'running>shuttingDown': 'stopOrAgentLost',
    },
    fromAny: 'stopped',
  },
  'command-executor': { grid: ['starting idle running killing', 'gone gone ended ended'] },
  'docker-executor': { grid: ['starting idle inspecting running', 'gone gone ended stopping'] },
  'custom-executor': { grid: ['starting serving', 'shuttingDown shuttingDown'] },
  'default-executor': { grid: ['starting serving shuttingDown', 'gone leaving leaving'] },
  'default-executor/container': {
    grid: ['pulling pulling pulling pulling', 'preparing . starting failed', 'fetching fetching fetching fetching'],
  },
  driver: {
    grid: ['notStarted noMaster connecting connected', '. aborted stopped .'],
    frames: { running: 'noMaster connecting connected' },
    names: {
      'noMaster>connecting': 'leaderFound',
      'connecting>noMaster': 'leaderLost',
      'connected>noMaster': 'leaderLost',
      'connected>connecting': 'detected',
    },
  },
  library: {
    grid: ['notStarted disconnected delayed connecting', '. subscribed subscribing connected'],
    frames: { connected: 'connected subscribing subscribed' },
    names: {
      'disconnected>delayed': 'leaderFound',
      'connected>disconnected': 'masterLost',
      'subscribing>connected': 'refused',
    },
  },
  batch: PLAIN_SCHEDULER,
  external: { grid: ['connected subscribed', 'leaving closed'], frames: { running: 'connected subscribed' } },
  marathon: {
    grid: ['starting registered', 'leaving abdicating'],
    frames: { leading: 'starting registered' },
  },
  'marathon/instance': MARATHON_INSTANCE,
  'marathon/launcher': { grid: ['idle idle .', 'matching backingOff removed'], fromAny: 'removed' },
  'marathon/deployment': { grid: ['planned deploying failed', 'succeeded succeeded .'] },
  'marathon/scale': { grid: ['planned killing starting scaled', 'cancelled cancelled cancelled .'] },
  'marathon/replace': { grid: ['planned replacing replaced', 'cancelled cancelled .'] },
  'marathon/stop': { grid: ['planned stopping stopped', 'cancelled cancelled .'] },
  'marathon/kill': { grid: ['queued issued', 'done done'] },
  'marathon/health': { grid: ['added checking', 'removed removed'] },
  'marathon/readiness': { grid: ['added checking ready', 'removed removed .'] },
  'client/connection': { grid: ['looking attaching listening', 'lost lost lost'] },
  // Tencent's framework BCS: its scheduler, its executor, and the daemon that runs its processes.
  bcs: PLAIN_SCHEDULER,
  'bcs/taskgroup': {
    grid: ['error restarting finish .', 'starting running running killing', 'staging lost fail killed'],
    frames: { reported: 'staging starting running finish restarting killing killed lost fail error' },
    usual:
      'staging starting running killing killed | running finish | running restarting | running lost | running fail | starting error',
    anyOrder: 'reported',
  },
  'bcs/app': {
    grid: ['staging deploying running operating', '. error abnormal finish'],
    frames: { reported: 'staging deploying running operating error abnormal finish' },
    usual: 'staging deploying running operating | deploying error | running abnormal | running finish',
    anyOrder: 'reported',
  },
  'bcs/transaction': { grid: ['finish finish', 'init operating', 'timeout timeout'] },
  'process-driver': {
    grid: ['connecting subscribing subscribed .', 'waiting waiting waiting stopped'],
    fromAny: 'stopped',
  },
  'process-executor': {
    grid: [
      'unknown launching launching running',
      'busy.stopping busy.waiting free.waiting free.stopping',
      '. finish finish exited',
    ],
    frames: { busy: 'busy.stopping busy.waiting', free: 'free.waiting free.stopping' },
  },
  'process-executor/task': {
    grid: ['staging starting running killing', '. finish failed error'],
    frames: { live: 'staging starting running killing' },
    usual: 'staging starting running killing',
    anyOrder: 'live',
  },
  'daemon/process': DAEMON_PROCESS,
  process: { grid: ['created launching running exited', 'foreground gone gone gone'] },
}
