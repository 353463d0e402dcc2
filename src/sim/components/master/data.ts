/**
 * What the master keeps in memory. A crash deletes it; only the registry (`registry.ts`) is stored on disk.
 *
 * Each framework, agent, task and offer has a record here, and also a state machine that follows its life cycle. A
 * record's `id` is the id that Mesos assigns, and its `key` is the suffix of its state machine's id.
 * All times are simulated milliseconds. The trace is the recording of the simulation, which the UI shows.
 * Source: src/master/master.hpp.
 */
import type { SentBy } from '#model/messages/channels.ts'
import { makeWindow, type SlidingWindow } from '#base/window.ts'
import type { AgentInfo, ExecutorInfo, FrameworkInfo, MasterInfo } from '#model/messages/objects.ts'
import type { OfferConstraints } from '#model/offerConstraints.ts'
import type { Resources } from '#model/resources.ts'
import type { MachineHandle } from '../../kernel/bulk.ts'
import type { Api } from '../../kernel/definition.ts'
import type { StoredStatus } from '../seenStatuses.ts'
import type {
  MachineRecord,
  QuotaRecord,
  Registry,
  RegistryOperation,
  RegistryAgent,
  RegistryDrain,
  RegistryLostAgent,
} from './registry.ts'

export type MasterApi = Api<MasterData, SentBy['master']>

export class FrameworkRecord {
  /** The `name`, made unique if another framework has it too. */
  readonly key: string
  /** The framework's id in the scenario, which is also `FrameworkInfo.name`. */
  readonly name: string
  readonly id: string
  info: FrameworkInfo
  /** Address of the registered driver; empty until it subscribes after a failover of the master. */
  pid = ''
  /** Whether the scheduler uses the v1 HTTP API instead of the v0 driver. */
  v1 = false
  /** Roles for which the scheduler wants no offers. */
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
  /** When this master first learned of the framework. */
  readonly registeredAt: number
  /** When the scheduler last subscribed. */
  reregisteredAt: number
  unregisteredAt: number | null = null
  /** Cached reference to the state machine. */
  machine: MachineHandle | null = null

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
  /** The oldest outstanding offer. It is kept apart so that an agent with a single offer needs no array. */
  offer: OfferRecord | null
  /** The other outstanding offers, oldest first; null if there are none. */
  furtherOffers: OfferRecord[] | null
  /** Ids of the tasks that are being killed, by framework id. The kills are repeated if the agent re-registers. */
  readonly killed: Map<string, Set<string>>
  /** Uuids of operations whose result the agent has not reported. */
  operations: Set<string>
  /** Resources of the agent's tasks and executors, by framework id. */
  readonly used: Map<string, Resources>
  /** False once the agent is removed; offers may still refer to the record. */
  registered: boolean
  readonly registeredAt: number
  reregisteredAt: number | null
  /** Cached id of the agent's time series in the trace. */
  seriesId: number | null
  /** Cached reference to the state machine. */
  machine: MachineHandle | null
}

export interface ExecutorRecord {
  readonly info: ExecutorInfo
  readonly role: string
  readonly resources: Resources
}

export interface TaskRecord {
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
  /** State and uuid of the last update that was forwarded to the scheduler. */
  forwardedState?: string | undefined
  forwardedUuid?: string | undefined
  /** Statuses seen by this master or the agent, oldest first. A repeat of the last state replaces the last status. */
  statuses: readonly StoredStatus[]
}

export interface OfferRecord {
  /** The master's id followed by `key`. */
  readonly id: string
  /** The letter O followed by `number`, such as `O7`. */
  readonly key: string
  readonly number: number
  readonly framework: FrameworkRecord
  readonly agent: AgentRecord
  readonly role: string
  readonly resources: Resources
  /** `resources` in the text form that messages carry. */
  readonly resourcesText: string
  /** Null until the state machine has started. */
  machine: MachineHandle | null
}

/** An unanswered request to a framework to leave an agent. */
export interface InverseOfferRecord {
  readonly id: string
  readonly key: string
  readonly framework: FrameworkRecord
  readonly agent: AgentRecord
}

/** The ZooKeeper session of the previous leader. A new master cannot lead until that session has expired. */
export interface LeaderSession {
  /** When the previous leader died; null if none has. */
  diedAt: number | null
}

/** An agent that is to be marked unreachable once the rate limit permits it. */
export interface Removal {
  readonly slaveId: string
  readonly after: 'missedPings' | 'disconnection' | 'failover'
}

export class MasterData {
  /** Also kept on the simulated disk, which stands in for ZooKeeper. */
  session: LeaderSession = { diedAt: null }
  /** Its `id` is empty until this master leads. */
  info: MasterInfo = { id: '', hostname: 'master', port: 5050 }
  /** When this master was elected. */
  startedAt = 0
  /** Serial numbers for the next framework id and the next slave id. */
  nextFramework = 0
  nextAgent = 0

  readonly frameworks = new Map<string, FrameworkRecord>()
  /** Framework id by the address of its registered driver. */
  readonly frameworkIdsByPid = new Map<string, string>()
  /** Removed frameworks by id, newest last. The number is limited. */
  readonly completedFrameworks = new Map<string, FrameworkRecord>()

  /** Registered agents by slave id, connected or not. */
  readonly agents = new Map<string, AgentRecord>()
  readonly agentsByName = new Map<string, AgentRecord>()
  /** Names of agents whose registration is being written to the registry. */
  readonly registering = new Set<string>()
  /** Agents of the registry that have not re-registered since the failover, by slave id. */
  readonly recovered = new Map<string, RegistryAgent>()
  readonly unreachable = new Map<string, RegistryLostAgent>()
  readonly gone = new Set<string>()
  /** Names and keys of all agents ever known, by slave id. */
  readonly agentNames = new Map<string, string>()
  readonly agentKeys = new Map<string, string>()
  /** Slave ids of agents that an operator deactivated. Restored from the registry after a failover. */
  readonly deactivated = new Set<string>()
  readonly draining = new Map<string, RegistryDrain>()

  /** Outstanding offers in a list indexed by their `number`, because a map is too slow for millions of offers. */
  readonly offers: SlidingWindow<OfferRecord> = makeWindow()
  /** Inverse offers by id. */
  readonly inverseOffers = new Map<string, InverseOfferRecord>()
  /** Maintenance schedule of physical machines, by the name of their agent. */
  readonly maintenanceByHost = new Map<string, MachineRecord>()

  /** Changes of the registry: those that are being written (`storing`), and those that wait for the next write. */
  readonly registrar: Record<'storing' | 'queue', RegistryOperation[]> = { storing: [], queue: [] }
  /** Registry in memory, set on first use; only with `--registry=in_memory`. */
  registry: Registry | null = null
  readonly weights = new Map<string, number>()
  readonly quotas = new Map<string, QuotaRecord>()
  /** The earliest time at which `--agent_removal_rate_limit` lets another agent be marked unreachable. */
  nextPermitMs = 0
  readonly removalQueue: Removal[] = []

  // The remaining fields serve the simulator, and have no counterpart in Mesos.
  /** Speeds up `offers.ts`: the agents that the allocator last offered, in order. It mostly repeats that order. */
  readonly lastOfferedAgents: AgentRecord[] = []
  /** Speeds up `findOffer`, which is mostly asked for consecutive offers. */
  lastFoundOfferNumber = -1
  /** Slave ids of the agents whose resource usage must be written to the trace after the current event. */
  readonly changedAgents = new Set<string>()
  /** These counts tell `invariants.ts` whether messages between the master and the allocator are still under way. */
  callsToAllocator = 0
  callbacksHandled = 0
}
