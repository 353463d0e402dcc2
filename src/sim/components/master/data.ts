/**
 * The master's data. A crash deletes everything except what the registrar wrote to disk (`registrar.ts`).
 * A record's `machine` is its state machine. The trace is the run's recording, with time series of samples (points).
 * Source: src/master/master.hpp.
 */
import type { SentBy } from '#model/messages/channels.ts'
import { makeWindow, type SlidingWindow } from '#base/window.ts'
import type { AgentInfo, ExecutorInfo, FrameworkInfo, MasterInfo } from '#model/messages/objects.ts'
import type { OfferConstraints } from '#model/offerConstraints.ts'
import type { Resources } from '#model/resources.ts'
import type { Machine } from '../../kernel/bulk.ts'
import type { Api } from '../../kernel/definition.ts'
import type { StoredStatus } from '../seenStatuses.ts'
import type {
  MachineRecord,
  QuotaRecord,
  Registry,
  RegistryOperation,
  RegistryAgent,
  RegistryDrain,
  RegistryLost,
} from './registry.ts'

export type MasterApi = Api<MasterData, SentBy['master']>

export class FrameworkRecord {
  /** Suffix of the state machine's id: its `name`, made unique if another framework has it too. */
  readonly key: string
  /** The framework's id in the scenario, which is also `FrameworkInfo.name`. */
  readonly name: string
  readonly id: string
  info: FrameworkInfo
  /** Address of the registered driver; empty until it subscribes after a failover of the master. */
  pid = ''
  /** Whether the scheduler uses the v1 HTTP API instead of the v0 driver. */
  v1 = false
  suppressed: readonly string[] = []
  constraints: OfferConstraints | null = null
  /** Active tasks: live ones, and those with an unacknowledged terminal update. */
  readonly tasks = new Map<string, TaskRecord>()
  /** Tasks on unreachable agents. */
  readonly unreachable = new Map<string, TaskRecord>()
  /** Ended tasks, newest last. The number is limited. */
  readonly completed = new Map<string, TaskRecord>()
  /** Number of outstanding offers; the offers themselves are in `MasterData.offers`. */
  offerCount = 0
  /** Virtual ms at which this master first knew the framework, at which it last subscribed, and of its removal. */
  readonly registeredAt: number
  reregisteredAt: number
  unregisteredAt: number | null = null
  /** Cached reference to its machine. */
  machine: Machine | null = null

  constructor(key: string, id: string, info: FrameworkInfo, now: number) {
    this.key = key
    this.name = info.name
    this.id = id
    this.info = { ...info, id }
    this.registeredAt = now
    this.reregisteredAt = now
  }
}

export interface AgentRecord {
  /** Suffix of the state machine's id, `master/agent:KEY`. */
  readonly key: string
  /** The agent's id in the scenario, which is also its address. */
  readonly name: string
  readonly id: string
  info: AgentInfo
  /** Copies of `info.attributes` and `info.domain`, for speed: every offer reads them. */
  attributes: AgentInfo['attributes']
  domain: AgentInfo['domain']
  total: Resources
  /** The part of `total` that was reserved at run time: `checkpointed_resources`. */
  reserved: Resources
  capabilities: readonly string[]
  /** Tasks by `taskKey`. */
  readonly tasks: Map<string, TaskRecord>
  /** Executors by framework id and executor id. */
  readonly executors: Map<string, Map<string, ExecutorRecord>>
  /** The oldest offer, which mostly is the only one. */
  offer: OfferRecord | null
  /** All later offers, oldest first, or null. */
  furtherOffers: OfferRecord[] | null
  /**
   * Ids of killed tasks by framework id, until the agent confirms the kill. Sent again without the kill policy when the
   * agent re-registers.
   */
  readonly killed: Map<string, Set<string>>
  /** Uuids of operations whose result the agent has not reported. */
  operations: Set<string>
  /** Resources of the agent's tasks and executors, by framework id. */
  readonly used: Map<string, Resources>
  /** False once the agent is removed; offers may still refer to the record. */
  registered: boolean
  /** Virtual times in ms at which the agent registered with this master, and last re-registered (null: never). */
  readonly registeredAt: number
  reregisteredAt: number | null
  /** Cached id of the agent's time series in the trace. */
  seriesId: number | null
  /** Cached reference to its machine. */
  machine: Machine | null
}

export interface ExecutorRecord {
  readonly info: ExecutorInfo
  readonly role: string
  readonly resources: Resources
}

export interface TaskRecord {
  /** Suffix of the state machine's id, `master/task:KEY`. */
  readonly key: string
  readonly taskId: string
  readonly name: string
  readonly frameworkId: string
  readonly slaveId: string
  /** Absent for a command task. */
  readonly executorId: string | undefined
  /** Role that its resources are allocated to. */
  readonly role: string
  readonly resources: Resources
  /** Whether the task's resources count as used on its agent: true while the task is in a live state. */
  holdsResources: boolean
  /** Newest known state: the agent's `latest_state`. */
  state: string
  reason: string | null
  /** State and reason last written to the trace, to skip repeats; empty before the first. */
  lastTracedState: string
  /** State and uuid of the last forwarded update. */
  forwardedState?: string | undefined
  forwardedUuid?: string | undefined
  /** Statuses seen by this master or the agent, oldest first. A repeat of the last state replaces the last status. */
  statuses: readonly StoredStatus[]
}

export interface OfferRecord {
  /** `MASTER-O0` */
  readonly id: string
  /** `O0`: suffix of the state machine's id. */
  readonly key: string
  /** The number in `id` and `key`. */
  readonly number: number
  readonly framework: FrameworkRecord
  readonly agent: AgentRecord
  readonly role: string
  readonly resources: Resources
  /** `resources` in the text form that messages carry. */
  readonly resourcesText: string
  /** Null until its machine has started. */
  machine: Machine | null
}

/** ZooKeeper considers a leader that died as leading until its session expires. */
export interface Session {
  /** Virtual time in ms at which the last leader died, or null. */
  diedAt: number | null
}

export class MasterData {
  session: Session = { diedAt: null }
  /** Set when the master begins to lead, like all fields below. */
  info: MasterInfo = { id: '', hostname: 'master', port: 5050 }
  /** Virtual time in ms at which this master was elected. */
  startedAt = 0
  nextFramework = 0
  nextAgent = 0
  readonly frameworks = new Map<string, FrameworkRecord>()
  /** Framework id by the address of its registered driver. */
  readonly frameworkIdsByPid = new Map<string, string>()
  /** Removed frameworks by id, newest last. The number is limited. */
  readonly completedFrameworks = new Map<string, FrameworkRecord>()
  /** Registered agents by slave id, connected or not. */
  readonly agents = new Map<string, AgentRecord>()
  /** Registered agents by name. */
  readonly agentsByName = new Map<string, AgentRecord>()
  /** Agents in the order of the allocator's last call, as a cache: the next call mostly has the same order. */
  readonly lastOfferedAgents: AgentRecord[] = []
  /** Names of agents whose registration is being written. */
  readonly registering = new Set<string>()
  /** Agents of the registry that have not re-registered since the failover, by slave id. */
  readonly recovered = new Map<string, RegistryAgent>()
  readonly unreachable = new Map<string, RegistryLost>()
  readonly gone = new Set<string>()
  /** Names of all agents ever known, by slave id. */
  readonly agentNames = new Map<string, string>()
  /** Slave ids of agents that an operator deactivated. Kept over a failover. */
  readonly deactivated = new Set<string>()
  readonly draining = new Map<string, RegistryDrain>()
  /** Offers by number: looking up ids is slow, and there may be millions of offers. */
  readonly offers: SlidingWindow<OfferRecord> = makeWindow()
  /** Number of the offer looked up last: the next look-up is mostly for the following one. */
  lastFoundOfferNumber = -1
  /** Inverse offers by id. */
  readonly inverseOffers = new Map<string, InverseOfferRecord>()
  /** Maintenance schedule of physical machines, by the name of their agent. */
  readonly maintenanceByHost = new Map<string, MachineRecord>()
  /** Operations that are being written, and those that wait for that write. */
  readonly registrar: Record<'storing' | 'queue', RegistryOperation[]> = { storing: [], queue: [] }
  /** Registry in memory, set on first use; only with `--registry=in_memory`. */
  registry: Registry | null = null
  readonly weights = new Map<string, number>()
  readonly quotas = new Map<string, QuotaRecord>()
  /** Virtual ms at which the rate limit next permits to mark an agent unreachable (agent_removal_rate_limit). */
  nextPermitMs = 0
  /** Slave ids of agents whose series must be written at the end of the event. */
  readonly changedAgents = new Set<string>()
  /** Number of calls to the allocator, and of handled callbacks; for the invariants. */
  callsToAllocator = 0
  callbacksHandled = 0
}

/** An unanswered request to a framework to leave an agent. */
export interface InverseOfferRecord {
  readonly id: string
  readonly key: string
  readonly framework: FrameworkRecord
  readonly agent: AgentRecord
}
