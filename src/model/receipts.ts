/**
 * A receipt cites the file and function of Mesos, Marathon or BCS (`sources.ts`) that a simulated rule follows. These
 * are the receipts of timers, allocator refusals, offer mismatches and task reasons; `messages/` has the rest.
 */
import { SIMPLIFIED } from './simplifications.ts'
import type { Receipt } from './messages/catalogue.ts'
import type { Role } from './roles.ts'
import type { Source } from './sources.ts'
import { NO_MATCH_REASONS, type NoMatchReason } from './trace/series.ts'

/** `simplified` says how the simulation differs from the source. */
function receipt(source: Source, simplified?: string): Receipt {
  return simplified === undefined ? { source } : { source, simplified }
}

/** Receipts by timer name. A prefix (`master heartbeat`) restricts an entry to one `Role`, a kind of component. */
const TIMERS: Readonly<Record<string, Receipt>> = {
  allocationInterval: receipt('hierarchical.cpp: initialize'),
  allocate: receipt('hierarchical.cpp: generateOffers'),
  filter: receipt('hierarchical.cpp: expire, _expire'),
  inverseFilter: receipt('hierarchical.cpp: updateInverseOffer'),
  offerTimeout: receipt('master.cpp: offerTimeout'),
  agentPingTimeout: receipt('master/constants.hpp: DEFAULT_AGENT_PING_TIMEOUT'),
  agentRemovalRateLimit: receipt('master/flags.cpp: agent_removal_rate_limit'),
  agentReregisterTimeout: receipt('master/flags.cpp: agent_reregister_timeout'),
  allocatorRecoveryTimeout: receipt('hierarchical.cpp: recover'),
  failoverTimeout: receipt('master.cpp: frameworkFailoverTimeout'),
  'master heartbeat': receipt('master/constants.hpp: DEFAULT_HEARTBEAT_INTERVAL'),
  registryGcInterval: receipt('master/constants.hpp: DEFAULT_REGISTRY_GC_INTERVAL'),
  registryFetch: receipt('registrar.cpp: recover', SIMPLIFIED.takesTime),
  registryFetchTimeout: receipt('master/flags.cpp: registry_fetch_timeout'),
  registryStore: receipt('registrar.cpp: update', SIMPLIFIED.takesTime),
  registryStoreTimeout: receipt('master/flags.cpp: registry_store_timeout'),
  registrationBackoff: receipt('slave.cpp: doReliableRegistration'),
  pingWatchdog: receipt('slave.cpp: pingTimeout'),
  executorRegistrationTimeout: receipt('slave/constants.hpp: EXECUTOR_REGISTRATION_TIMEOUT'),
  executorReregistrationTimeout: receipt('slave/constants.hpp: EXECUTOR_REREGISTRATION_TIMEOUT'),
  executorReregistrationRetry: receipt('slave/flags.cpp: executor_reregistration_retry_interval'),
  executorShutdownGrace: receipt('slave/constants.hpp: DEFAULT_EXECUTOR_SHUTDOWN_GRACE_PERIOD'),
  recoveryTimeout: receipt('slave/constants.hpp: RECOVERY_TIMEOUT'),
  statusUpdateRetry: receipt('slave/constants.hpp: STATUS_UPDATE_RETRY_INTERVAL_MIN'),
  'agent heartbeat': receipt('slave/constants.hpp: DEFAULT_EXECUTOR_HEARTBEAT_INTERVAL'),
  'execdriver heartbeat': receipt('executor/executor.cpp: heartbeat'),
  gcDelay: receipt('slave/constants.hpp: GC_DELAY'),
  diskWatchInterval: receipt('slave/constants.hpp: DISK_WATCH_INTERVAL', SIMPLIFIED.sandboxSize),
  reap: receipt('reap.cpp: MIN_REAP_INTERVAL', SIMPLIFIED.pollDelay),
  launchAuthorization: receipt('slave.cpp: authorizeTask', SIMPLIFIED.takesTime),
  fetch: receipt('slave.cpp: launchExecutor', SIMPLIFIED.takesTime),
  imagePull: receipt('slave.cpp: launchExecutor', SIMPLIFIED.takesTime),
  containerLaunch: receipt('slave.cpp: launchExecutor', SIMPLIFIED.takesTime),
  memoryGrowth: receipt('slave.cpp: launchExecutor', SIMPLIFIED.takesTime),
  containerUpdate: receipt('slave.cpp: registerExecutor', SIMPLIFIED.takesTime),
  containerRecovery: receipt('slave.cpp: recover', SIMPLIFIED.takesTime),
  subscribeBackoff: receipt('sched.cpp: doReliableRegistration'),
  connectDelay: receipt('scheduler/constants.hpp: DEFAULT_CONNECTION_DELAY_MAX'),
  'execdriver connectDelay': receipt('executor/executor.cpp: backoff'),
  subscribeRetry: receipt('launcher/executor.cpp: doReliableRegistration'),
  subscribeAgain: receipt('launcher/executor.cpp: doReliableRegistration', SIMPLIFIED.batchFrameworks),
  killGrace: receipt('launcher/executor.cpp: kill'),
  operationRetry: receipt('status_update_manager/operation.cpp: update'),
  zkSessionTimeout: receipt('contender/zookeeper.cpp: contend'),
  dockerInspect: receipt('docker/executor.cpp: launchTask'),
  'executor containerLaunch': receipt('default_executor.cpp: launchGroup', SIMPLIFIED.takesTime),
  'executor killRetry': receipt('docker/executor.cpp: _killTask'),
  selfExit: receipt('launcher/executor.cpp: selfTerminate'),
  'executor healthCheck': receipt('health_checker.cpp: failure'),
  maxCompletionTime: receipt('launcher/executor.cpp: taskCompletionTimeout'),
  'task run': receipt('launcher/executor.cpp: launch', SIMPLIFIED.taskEnd),
  stopAt: receipt('sched.cpp: stop', SIMPLIFIED.batchFrameworks),
  taskDue: receipt('scheduler.hpp: resourceOffers', SIMPLIFIED.batchFrameworks),
  processExit: receipt('process.hpp: exited', SIMPLIFIED.takesTime),

  launchTokenRefresh: receipt('LaunchTokenConfig.scala: launchTokenRefreshInterval'),
  reviveInterval: receipt('ReviveOffersConfig.scala: minReviveOffersInterval'),
  reviveRepeat: receipt('ReviveOffersStreamLogic.scala: reviveRepeater'),
  backoff: receipt('RateLimiter.scala: addDelay'),
  delayCleanup: receipt('RateLimiterActor.scala: CleanupOverdueDelays'),
  offerMatchingTimeout: receipt('OfferMatcherManagerConfig.scala: offerMatchingTimeout'),
  overdueTasks: receipt('OverdueInstancesActor.scala: check'),
  taskLostExpunge: receipt('TaskJobsConfig.scala: taskLostExpungeInterval'),
  reconciliation: receipt('MarathonConf.scala: reconciliationInterval'),
  scaleApps: receipt('MarathonConf.scala: scaleAppsInterval'),
  masterSilence: receipt('HeartbeatActor.scala: HeartbeatActor'),
  killRetry: receipt('KillConfig.scala: killRetryTimeout'),
  snapshot: receipt('InstanceTrackerActor.scala: initializing', SIMPLIFIED.takesTime),
  recount: receipt('TaskStartActor.scala: firstSyncDelay'),
  'scheduler healthCheck': receipt('HealthCheckActor.scala: preStart'),
  healthTimeout: receipt('HealthCheckWorker.scala: run'),
  readinessCheck: receipt('ReadinessCheckExecutorImpl.scala: execute'),
  readinessTimeout: receipt('ReadinessCheckExecutorImpl.scala: akkaHttpGet'),
  connectRetry: receipt('InfoResource.scala: index', SIMPLIFIED.userRetries),

  ackWait: receipt('executor/executor.go: waitForAckAndExit'),
  exitLook: receipt('app/app.go: handleExecutorFinish'),
  httpTimeout: receipt('proc-daemon/connection.go: NewHttpConnection'),
  inspectLook: receipt('executor/executor.go: loopInspectTasks'),
  shutdownLook: receipt('executor/executor.go: innerShutdown'),
  'executor heartbeat': receipt('manager/manager.go: ProcessHeartBeatPeriodSeconds'),
  checkInterval: receipt('manager/manager.go: loopCheckProcess'),
  startGracePeriod: receipt('manager/manager.go: loopCheckProcess'),
  stopTimeout: receipt('manager/manager.go: StopProcess'),
  stopPoll: receipt('manager/manager.go: StopProcess'),
  unpack: receipt('download.go: downloadAndTarProcessPackages', SIMPLIFIED.takesTime),
  transfer: receipt('download.go: downloadProcessPackages', SIMPLIFIED.takesTime),
  startCmd: receipt('manager/manager.go: startProcess', SIMPLIFIED.takesTime),
  stopCmd: receipt('manager/manager.go: StopProcess', SIMPLIFIED.takesTime),
  reloadCmd: receipt('executor/executor.go: ReloadTasks', SIMPLIFIED.takesTime),
  'process run': receipt('manager/manager.go: processIsOk', SIMPLIFIED.processEnd),
  lifetime: receipt('scheduler/transaction.go: TRANSACTION_DEFAULT_LIFEPERIOD'),
  transactionLook: receipt('scheduler/transaction.go: startTransactionLoop', SIMPLIFIED.hostResources),
  offerLife: receipt('offer/offerpool.go: checkOffers'),
  silenceCheck: receipt('scheduler/scheduler.go: DATA_CHECK_INTERVAL'),
}

/** Receipt of a timer, found by its owner's role and the first word of its name: `filter/F/R/A/0`, `gcDelay t0`. */
export function timerReceipt(role: Role, name: string): Receipt | undefined {
  const word = name.split(/[ /]/)[0] ?? name
  return TIMERS[`${role} ${word}`] ?? TIMERS[word]
}

/**
 * Receipts of the allocator's checks that refuse a framework, named as in docs/reference/mesos.md#allocation-checks.
 */
const REFUSALS: Readonly<Record<string, Receipt>> = {
  Inactive: receipt('hierarchical.cpp: deactivateFramework'),
  Suppressed: receipt('hierarchical.cpp: suppressRoles'),
  OfferConstraints: receipt('offer_constraints_filter.cpp: isAgentExcluded', SIMPLIFIED.regexSyntax),
  NothingAllocatable: receipt('resources.cpp: isAllocatableTo'),
  MinAllocatable: receipt('hierarchical.cpp: allocatable'),
  Gpus: receipt('hierarchical.cpp: isCapableOfReceivingAgent'),
  Region: receipt('hierarchical.cpp: isCapableOfReceivingAgent'),
  Incapable: receipt('hierarchical.cpp: stripIncapableResources'),
  GuaranteeUnserved: receipt('hierarchical.cpp: __generateOffers'),
  QuotaLimit: receipt('hierarchical.cpp: __generateOffers'),
  Headroom: receipt('hierarchical.cpp: __generateOffers'),
  AgentCapability: receipt('hierarchical.cpp: isFiltered'),
  Filtered: receipt('hierarchical.cpp: isFiltered'),
}

export function refusalReceipt(reason: string): Receipt | undefined {
  return REFUSALS[reason]
}

/** Marathon's reasons for not using an offer whose simulation is simplified. */
const NO_MATCH_SIMPLIFIED: Readonly<Partial<Record<NoMatchReason, string>>> = {
  NoCorrespondingReservationFound: SIMPLIFIED.goneReservation,
  InsufficientDisk: SIMPLIFIED.plainDisks,
}

export function noMatchReceipt(reason: NoMatchReason): Receipt {
  return receipt(`NoOfferMatchReason.scala: ${reason}`, NO_MATCH_SIMPLIFIED[reason])
}

/** Receipt of a reason of a task state; docs/reference/mesos.md#task-states lists when each is given. */
export function taskReasonReceipt(reason: string): Receipt | undefined {
  if (!/^REASON_[A-Z_]+$/.test(reason)) return undefined
  // Receipts cite the v0 protobuf, whose reasons say SLAVE for AGENT.
  return receipt(`mesos.proto: ${reason.replace('_AGENT', '_SLAVE')}`)
}

/** Receipts of record types that have no name of their own. */
const RECORDS: Readonly<Record<string, Receipt>> = {
  allocation: receipt('hierarchical.cpp: __generateOffers', SIMPLIFIED.shuffles),
  task: receipt('mesos.proto: TaskState'),
  exited: receipt('process.hpp: exited'),
}

export function recordReceipt(type: string): Receipt | undefined {
  return RECORDS[type]
}

export interface NamedReceipt {
  readonly kind: 'timer' | 'refusal' | 'match' | 'record'
  readonly name: string
  readonly receipt: Receipt
}

/** All receipts, for the checks. */
export function ruleReceipts(): readonly NamedReceipt[] {
  const of = (kind: NamedReceipt['kind'], table: Readonly<Record<string, Receipt>>): readonly NamedReceipt[] =>
    Object.entries(table).map(([name, found]) => ({ kind, name, receipt: found }))
  const matching = NO_MATCH_REASONS.map((name) => ({ kind: 'match' as const, name, receipt: noMatchReceipt(name) }))
  return [...of('timer', TIMERS), ...of('refusal', REFUSALS), ...matching, ...of('record', RECORDS)]
}
