/**
 * When an app or a batch job waits for instances, the simulator names one cause and adds facts, which are filled into
 * the sentence that explains the wait. For example, the cause `InsufficientCpus` may come with the facts
 * `{ agent: 'node-1', needed: '4', offered: '2' }`. Each cause sets only a few keys.
 *
 * The keys are public, so they cannot be renamed: `mesoscope explain` prints them (docs/explain-format.md lists the causes).
 * BCS is Tencent's Mesos framework, which is simulated besides Marathon.
 */
import type { AllowedValue } from './marathon/allowedValues.ts'

export type AgentAvailability =
  | 'active'
  | 'deactivated'
  | 'draining'
  | 'maintenance' // Its maintenance window has begun or is near, so the framework avoids it.
  | 'down' // It was shut down for maintenance.
  | 'unreachable'
  | 'unlisted' // It is not on the master's whitelist.
  | 'ignored' // It has a fault domain and the master has none, so the master ignores its registration.
  | 'avoided' // BCS does not use an agent for three minutes after it was lost.

/** Possible values of `WhyFacts.how`, for each cause that has several variants. */
interface VariantsByCause {
  NotDeployed:
    | 'refused' // Marathon rejected the app.
    | 'unheard' // Marathon was not running when the app was submitted.
    | 'forgotten' // Its scheduler was restarted without its stored data.
    | 'deleted'
    | 'onlyInDump' // The imported dump has only failed tasks of it.
  SchedulerGone:
    | 'ended' // Its process is not running.
    | 'disconnected' // It has tasks from before the run, but has not connected in this run.
    | 'removed' // The master has removed the framework.
    | 'restarting' // It exited when the leading master changed, and will be restarted.
  MasterUnreachable:
    | 'cut' // The link is cut.
    | 'unheard' // The master has lost contact, and the scheduler must register again.
    | 'missed' // The status update of an ended task has not reached the scheduler.
  DeploymentWaits: 'locked' // Its own step is done, but the deployment locks the app until it ends.
  NotRescheduled:
    | 'policy' // The restart policy of BCS forbids it.
    | 'maxtimes' // The policy's restarts are used up.
    | 'gaveUp' // BCS has stopped looking for offers.
  Backoff: 'over' // The delay has passed, and the next offer is awaited.
  OffersSuppressed:
    | 'revives' // The scheduler will send REVIVE at `revivesAtMs`.
    | 'lost' // Its REVIVE was lost.
  Filtered: 'revives' // A REVIVE at `revivesAtMs` will end the filter early.
  HeldByOthers: 'passed' // The resources keep being offered to other frameworks first.
  AgentsUnavailable:
    | 'volume' // The instance's persistent volume is on that agent.
    | 'domain' // The master ignores the agent because of its fault domain.
    | 'soon' // The agent's maintenance is about to begin.
  UnfulfilledConstraint: 'volume' // The instance's reservation is on an agent that violates the constraint.
  OtherRole: 'systemPort' // DC/OS itself uses the `port`.
  UnfulfilledRole: 'systemPort'
  QuotaLimit: 'large' // A single instance needs more than the whole limit.
  InsufficientPorts: 'taken' // A required port is in use.
  Pulling: 'aborts' // The executor registration timeout will end the download.
  Starting:
    | 'unheard' // The launch has not reached the agent.
    | 'idle' // The executor has registered, but has not begun the task.
    | 'started' // The executor has reported the task as running, but the scheduler does not know that.
    | 'daemonDown' // The daemon of BCS that starts processes on the agent is down.
    | 'daemonLost' // That daemon crashed while it prepared the process, and its successor does not continue.
    | 'restarts' // The process is being stopped and started again.
  Unreachable:
    | 'launching' // A task was assigned to an agent that the master cannot reach.
    | 'poweredOff' // The agent's host is dead, and the master has not given up on it yet.
    | 'justLost' // The master has just given up on the agent.
    | 'unreported' // It gave up earlier, but the scheduler has not been told.
    | 'strategy' // Marathon waits for `inactiveAfterSeconds`.
    | 'expunge' // During a deployment, it waits for `expungeAfterSeconds`.
    | 'overdue' // That time has passed, but Marathon has not checked yet.
    | 'forever' // The app's unreachable strategy is disabled.
    | 'volume' // The instance's persistent volume is on the lost agent.
    | 'lost' // The scheduler never launches a lost task again.
    | 'missed' // A process has ended, and the news has not come through the master yet.
  KillUnanswered:
    | 'slow' // The old instance has not ended yet.
    | 'stuck' // It has not ended, and the deployment has been hanging since `fromMs`.
  OldVersion:
    | 'stalled' // The upgrade may start no extra instance, and has stopped no old one.
    | 'unchecked' // The same, because Marathon's last release counts only Mesos' checks as proof of health.
  NoOffers:
    | 'recovers' // A restarted master makes no offers until enough agents are back.
    | 'returning' // The agent has not registered with the restarted master yet.
    | 'unscheduled' // The scheduler is not looking for offers yet.
    | 'cancelled' // The same, because the deployment was cancelled before it reached the app.
    | 'expires' // The master rescinds offers before the scheduler answers.
    | 'slow' // The scheduler handles its messages late.
    | 'unanswered' // The master has had no answer to an earlier offer.
    | 'acceptLost' // The answer was lost, and the scheduler does not launch the tasks again.
}

/** Times are virtual ms, amounts as Mesos prints them. Several names are joined by commas. */
export type WhyFacts = Readonly<GeneralFacts & FitFacts & RoleFacts & FailureFacts>

/** Who is involved, and when the wait began or will end. */
type GeneralFacts = {
  how?: VariantsByCause[keyof VariantsByCause]
  /** The agent that the cause is about, or that fits best. */
  agent?: string
  /** For `AgentsUnavailable`: why `agent` cannot be used. */
  standing?: AgentAvailability
  /** Beside a reason for declining: no agent is offered at all, and this is why `agent` is not. */
  unusable?: AgentAvailability
  /** The waiting framework. For `HeldByOthers`: the frameworks that get the resources instead. */
  framework?: string
  /** One task for each instance that the cause applies to, and their number. `agent` and `task` name one of them. */
  tasks?: readonly string[]
  count?: number
  /** The agents of `tasks`, or the unreachable agents on which the instance would fit, if there are several. */
  agents?: readonly string[]
  /** For `Unreachable`, `KillUnanswered` and checks: the agent of each further instance that is awaited, in another variant. */
  alsoOn?: readonly string[]
  /** Beside another cause: the agent of each instance that is out of the master's reach, and has no replacement. */
  strandedOn?: readonly string[]
  /** For `HeldByOthers`: the frameworks that DRF puts first. `byRole`: only because of their roles' weighted shares. */
  lowerShares?: string
  byRole?: true
  /** For `NotDeployed`: the agent of each instance that is still running. */
  stillOn?: readonly string[]
  /** For `Unreachable`: the launches that were sent to the agents of `tasks` after they had lost power. */
  sentLater?: readonly string[]
  /** For `DeploymentWaits`: the app that must be deployed first. */
  app?: string
  task?: string
  /** The broken direction of a link that is cut one way only. */
  direction?: 'toMaster' | 'fromMaster'
  /** For `Unhealthy` and `NotReady`: why the check has not passed. For `KillUnanswered`: why the stop is not over. */
  check?:
    | 'cutOff' // The master cannot reach the agent.
    | 'ended' // The process has ended, and the scheduler does not know yet.
    | 'unseen' // The scheduler cannot reach the agent.
    | 'fails' // The health check has failed.
    | 'silent' // It has had no result yet.
    | 'undelivered' // The kill has not reached the process.
    | 'dropped' // The same, and it was first sent while no master led.
  /** When maintenance starts, the agent lost power, the master gave up on it, or a deployment started to hang. */
  fromMs?: number
  /** When the cause ends: a backoff, a decline filter, a maintenance window or an unreachable strategy runs out. */
  untilMs?: number
  /** Time at which the scheduler will ask for offers again, which ends its filters. */
  revivesAtMs?: number
  /** The duration behind the wait, such as the offer timeout or `inactiveAfterSeconds`. */
  ms?: number
  /** The app's `backoffFactor`. */
  factor?: number
  /** BCS: the restart policy, its `maxtimes`, and the state in which the taskgroup ended. */
  policy?: string
  maxtimes?: number
  state?: string
  /** The instance that waits for an offer was queued before the app was changed, and has the older definition. */
  outdated?: true
  /** The framework was removed as soon as it disconnected, because its failover timeout is 0. */
  noFailover?: true
  /** The deployment that hangs is the app's deletion. */
  deleting?: true
  /** BCS has stopped looking for offers. */
  gaveUp?: true
  /** For `Unreachable`: the host of `agent` has registered as a new agent since the instance was launched. */
  returned?: true
  /** The master has marked the agent unreachable. That lasts until it registers again, even if its link works. */
  markedUnreachable?: true
}

/** For causes such as `InsufficientCpus`, `UnfulfilledConstraint` and `ClusterFull`: why no agent fits. */
type FitFacts = {
  resource?: string
  /** What an instance needs (an amount, ports, roles or a constraint), and what `agent` offers instead. */
  needed?: string
  offered?: string
  /** The part of `needed` that is for the executor of a pod or of a BCS process. */
  forExecutor?: string
  /** Type of the missing disk. */
  disk?: string
  region?: string
  /** Set if `agent` has enough of the missing resource, but is declined for another reason: that reason. */
  near?: string
  /** Needs of which every agent lacks at least one, such as `cpus:2;mem:2048`, `ports`, `mount:MB` or `path:MB`. */
  together?: string
  /** Further resources of which no agent has enough free, such as `mem:2048`. */
  alsoShort?: string
  /** An agent that has more of the missing resource, but does not offer it to this workload. */
  withheld?: string
  /** Equal to `withheld`, but set only if the resource is withheld because it is reserved for other roles. */
  reservedOn?: string
  /** The field of a constraint that no agent satisfies, and the values that the agents have. */
  field?: string
  values?: string
  /** An agent that is large enough, but has other tasks. */
  busy?: string
  /** An agent that is large enough and has no task, but executors that hold its resources. */
  executorsOn?: string
  /** Set if disk is short because no agent has any among its resources. */
  noDisk?: true
  /** Batch frameworks whose tasks hold the room, and end by themselves. */
  turnover?: string
  /** Set with `turnover` if the scheduler may give up before those tasks end, as BCS does. */
  hasDeadline?: true
  /** An agent on which the instance fits once the app's own old instances there have ended. */
  oldOn?: string
  /** Other apps whose instances on `stoppingOn` hold the room, although their kill was decided seconds ago. */
  stopping?: string
  stoppingOn?: string
  /** An agent that has room, but only in a role that the app does not accept. */
  unaccepted?: string
  /** For `UnfulfilledRole` and `OtherRole`: the fixed host ports that exist only in a role that the app cannot use. */
  port?: string
  /** The other app, or the batch framework, whose task on `agent` has a fixed port that is needed. */
  portHolder?: string
  /** An agent that has room, but violates the constraints `excludedBy`. */
  excluded?: string
  excludedBy?: string
  /** An agent that satisfies the constraints, and what it does not have free: like `together`, but `ports:80` too. */
  eligible?: string
  lacks?: string
  /** For an unmet GROUP_BY: the instances in each group, as `west: 4, east: 1`, and the group of `agent`. */
  groups?: string
  fullGroup?: string
  /** The constraint that rules out the agents with enough resources. */
  constraint?: string
  /** An agent that the master cannot reach, and where the instance fits unless tasks unknown to the master run there. */
  unreachable?: string
}

/** For `OtherRole`, `QuotaLimit` and `Headroom`, and for resources that another role or framework has left behind. */
type RoleFacts = {
  role?: string
  /** The roles for which the resources are reserved or held back. */
  others?: string
  /** The quota limit of `role`, and how much of it is used. */
  limit?: string
  used?: string
  /** Set if the limit leaves room for only `allowed` of the `missing` instances. */
  allowed?: number
  missing?: number
  /** The part of `used` that is reserved but idle, and the apps whose stopped instances keep reservations. */
  reserved?: string
  reservedFor?: string
  /** Amount that the allocator holds back for the quota guarantees of the roles in `others`. */
  kept?: string
  /** An agent on which the instance would fit if leftovers were removed. */
  leftOn?: string
  /** Roles that have reservations on `leftOn`, but no framework. */
  orphaned?: string
  /** Frameworks that have tasks on `leftOn`, but no scheduler. */
  abandoned?: string
}

/** For a rejected app (`NotDeployed`), and for one whose tasks fail. */
type FailureFacts = {
  /** Error message of the refused request, or of the task failure that caused the backoff. */
  message?: string
  /** Paths of the refused values, joined by spaces. */
  paths?: string
  /** What Marathon allows in place of the refused values, where its message does not say. */
  allowedValues?: readonly AllowedValue[]
  /** The number of failed tasks, and the status message of the last one. */
  failures?: number
  lastFailure?: string
  /** Name of the setting that ended the last attempt. */
  timeout?: string
  timeoutMs?: number
  /** For an app imported from a real cluster: the reasons for which its Marathon declined its last offers. */
  reported?: string
}
