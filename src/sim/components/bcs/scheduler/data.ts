/** Data of the scheduler of the framework Tencent BCS. Source: docs/reference/bcs.md#scheduler-states, #scheduler. */
import type { SentBy } from '#model/messages/channels.ts'
import type { ProcessSpec } from '#model/bcs/process.ts'
import type { Evolved } from '#model/dialects.ts'
import type { Offer as AnyOffer } from '#model/messages/objects.ts'
import type { BcsSpec } from '#model/scenario/types.ts'
import type { AppPoint } from '#model/trace/series.ts'
import type { Api } from '../../../kernel/definition.ts'
import { ownRecord } from '../../define.ts'
import type { GroupStatus, TaskState } from './status.ts'
import type { InstanceLog } from '../../instanceLog.ts'

export interface App {
  readonly spec: ProcessSpec
  status: string
  /** Whether its user stopped the application. */
  stopping: boolean
  /** When it was first told to stop. */
  stopSinceMs?: number
  /** Whether a launch found no fitting offer in time. */
  gaveUp: boolean
  /** Agents that the last launch attempt skipped: `excluded` by a constraint, or `avoided` as recently lost. */
  unusableAgents: Pick<AppPoint, 'excluded' | 'avoided'>
}

/** One instance of an application: an executor with a task for each process. */
export interface Taskgroup {
  /** Id of the taskgroup and of its executor. */
  readonly id: string
  readonly app: string
  readonly index: number
  /** The agent's id in the scenario. */
  readonly agent: string
  readonly slaveId: string
  readonly tasks: Map<string, TaskState>
  status: GroupStatus
  lastUpdateAt: number
  readonly launchedAt: number
  /** Number of reschedules that led to this taskgroup. Each instance of an application counts its own. */
  rescheduleCount: number
  /** Whether a transaction is launching its successor. */
  replaced: boolean
  /** Set if it has ended, or is lost, and the restart policy has no attempt left. */
  isOutOfRestarts?: true
}

export type TransactionKind = 'launch' | 'reschedule' | 'delete'

/** A job that the scheduler retries until it succeeds or expires. */
export interface Transaction {
  readonly id: string
  readonly kind: TransactionKind
  readonly app: string
  /** Indexes of taskgroups still to launch. */
  indexesToLaunch: readonly number[]
  readonly createdAt: number
  /** Delay of a reschedule before its first attempt, ms. */
  readonly delayMs: number
  /** Number of consecutive attempts without a fitting offer. */
  failedAttempts: number
  /** Id of the taskgroup that a reschedule replaces, else null. */
  readonly replaces: string | null
}

/** Persistent state, which survives the process. */
export interface BcsStore {
  frameworkId: string | null
  readonly apps: Map<string, App>
  readonly groups: Map<string, Taskgroup>
  readonly transactions: Map<string, Transaction>
  nextTransaction: number
}

/** An offer with the field names of the v1 API. */
export type Offer = Evolved<AnyOffer>

export interface PooledOffer {
  readonly offer: Offer
  readonly since: number
}

export interface BcsData {
  readonly framework: string
  readonly spec: BcsSpec
  driver: string
  store: BcsStore
  /** One offer per host. */
  readonly pool: Map<string, PooledOffer>
  /** Virtual time at which a host's agent was lost. */
  readonly lostAt: Map<string, number>
  /** When the last event arrived from the master. */
  lastEventAt: number
  /** Number of launches that wait for an offer. */
  pending: number
  /** By application, for those with many tasks. */
  readonly instanceLogs: Map<string, InstanceLog>
}

export type BcsApi = Api<BcsData, SentBy['scheduler']>

export function makeStore(): BcsStore {
  return { frameworkId: null, apps: new Map(), groups: new Map(), transactions: new Map(), nextTransaction: 1 }
}

export const appMachineId = (api: BcsApi, app: string): string => `${schedulerComponentId(api)}/app:${app}`
export const groupMachineId = (api: BcsApi, id: string): string => `${schedulerComponentId(api)}/taskgroup:${id}`
export const transactionMachineId = (api: BcsApi, id: string): string =>
  `${schedulerComponentId(api)}/transaction:${id}`

/** The scheduler's id. `api.id` is either that id, or that of a child state machine, such as `SCHEDULER/app:web`. */
export function schedulerComponentId({ id }: BcsApi): string {
  const slash = id.indexOf('/')
  return slash < 0 ? id : id.slice(0, slash)
}

/** The transaction whose state machine `api` belongs to. `ownGroup` does the same for a taskgroup. */
export const ownTransaction = (api: BcsApi): Transaction => ownRecord(api, api.data.store.transactions)

export const ownGroup = (api: BcsApi): Taskgroup => ownRecord(api, api.data.store.groups)

export function taskgroupsOfApp({ store }: BcsData, app: string): readonly Taskgroup[] {
  return [...store.groups.values()].filter((group) => group.app === app)
}

export function updatePendingCount({ data }: BcsApi): void {
  data.pending = 0
  for (const { indexesToLaunch } of data.store.transactions.values()) data.pending += indexesToLaunch.length
}
