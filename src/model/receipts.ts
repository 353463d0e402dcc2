/**
 * A receipt cites the file and function of Mesos, Marathon or BCS (`sources.ts`) that a simulated rule follows. These
 * are the receipts of timers, allocator refusals, offer mismatches and task reasons; `messages/` has the rest. The
 * second argument of `receiptOf` names how the simulation simplifies the rule.
 */
import { receiptOf, type Simplification } from './simplifications.ts'
import type { Receipt } from './messages/catalogue.ts'
import type { Role } from './roles.ts'
import { timerEntry } from './timerEntry.ts'
import { NO_MATCH_REASONS, type NoMatchReason } from './trace/series.ts'

/** Receipts by timer name. A prefix (`master heartbeat`) restricts an entry to one `Role`, a kind of component. */
const TIMERS = {
  allocationInterval: receiptOf('hierarchical.cpp: initialize'),
  allocate: receiptOf('hierarchical.cpp: generateOffers'),
  filter: receiptOf('hierarchical.cpp: expire, _expire'),
  inverseFilter: receiptOf('hierarchical.cpp: updateInverseOffer'),
  offerTimeout: receiptOf('master.cpp: offerTimeout'),
  agentPingTimeout: receiptOf('master/constants.hpp: DEFAULT_AGENT_PING_TIMEOUT'),
  agentRemovalRateLimit: receiptOf('master/flags.cpp: agent_removal_rate_limit'),
  agentReregisterTimeout: receiptOf('master/flags.cpp: agent_reregister_timeout'),
  allocatorRecoveryTimeout: receiptOf('hierarchical.cpp: recover'),
  failoverTimeout: receiptOf('master.cpp: frameworkFailoverTimeout'),
  'master heartbeat': receiptOf('master/constants.hpp: DEFAULT_HEARTBEAT_INTERVAL'),
  registryGcInterval: receiptOf('master/constants.hpp: DEFAULT_REGISTRY_GC_INTERVAL'),
  registryFetch: receiptOf('registrar.cpp: recover', 'takesTime'),
  registryFetchTimeout: receiptOf('master/flags.cpp: registry_fetch_timeout'),
  registryStore: receiptOf('registrar.cpp: update', 'takesTime'),
  registryStoreTimeout: receiptOf('master/flags.cpp: registry_store_timeout'),
  registrationBackoff: receiptOf('slave.cpp: doReliableRegistration'),
  pingWatchdog: receiptOf('slave.cpp: pingTimeout'),
  executorRegistrationTimeout: receiptOf('slave/constants.hpp: EXECUTOR_REGISTRATION_TIMEOUT'),
  executorReregistrationTimeout: receiptOf('slave/constants.hpp: EXECUTOR_REREGISTRATION_TIMEOUT'),
  executorReregistrationRetry: receiptOf('slave/flags.cpp: executor_reregistration_retry_interval'),
  executorShutdownGrace: receiptOf('slave/constants.hpp: DEFAULT_EXECUTOR_SHUTDOWN_GRACE_PERIOD'),
  recoveryTimeout: receiptOf('slave/constants.hpp: RECOVERY_TIMEOUT'),
  statusUpdateRetry: receiptOf('slave/constants.hpp: STATUS_UPDATE_RETRY_INTERVAL_MIN'),
  'agent heartbeat': receiptOf('slave/constants.hpp: DEFAULT_EXECUTOR_HEARTBEAT_INTERVAL'),
  'execdriver heartbeat': receiptOf('executor/executor.cpp: heartbeat'),
  gcDelay: receiptOf('slave/constants.hpp: GC_DELAY'),
  diskWatchInterval: receiptOf('slave/constants.hpp: DISK_WATCH_INTERVAL', 'sandboxSize'),
  reap: receiptOf('reap.cpp: MIN_REAP_INTERVAL', 'pollDelay'),
  launchAuthorization: receiptOf('slave.cpp: authorizeTask', 'takesTime'),
  fetch: receiptOf('slave.cpp: launchExecutor', 'takesTime'),
  imagePull: receiptOf('slave.cpp: launchExecutor', 'takesTime'),
  containerLaunch: receiptOf('slave.cpp: launchExecutor', 'takesTime'),
  memoryGrowth: receiptOf('slave.cpp: launchExecutor', 'takesTime'),
  containerUpdate: receiptOf('slave.cpp: registerExecutor', 'takesTime'),
  containerRecovery: receiptOf('slave.cpp: _recoverContainerizer', 'takesTime'),
  subscribeBackoff: receiptOf('sched.cpp: doReliableRegistration'),
  connectDelay: receiptOf('scheduler/constants.hpp: DEFAULT_CONNECTION_DELAY_MAX'),
  'execdriver connectDelay': receiptOf('executor/executor.cpp: backoff'),
  subscribeRetry: receiptOf('launcher/executor.cpp: doReliableRegistration'),
  subscribeAgain: receiptOf('launcher/executor.cpp: doReliableRegistration', 'batchFrameworks'),
  killGrace: receiptOf('launcher/executor.cpp: kill'),
  operationRetry: receiptOf('status_update_manager/operation.cpp: update'),
  zkSessionTimeout: receiptOf('contender/zookeeper.cpp: contend'),
  dockerInspect: receiptOf('docker/executor.cpp: DockerExecutorProcess::launchTask'),
  'executor containerLaunch': receiptOf('default_executor.cpp: launchGroup', 'takesTime'),
  'executor killRetry': receiptOf('docker/executor.cpp: _killTask'),
  selfExit: receiptOf('launcher/executor.cpp: selfTerminate'),
  'executor healthCheck': receiptOf('health_checker.cpp: failure'),
  maxCompletionTime: receiptOf('launcher/executor.cpp: taskCompletionTimeout'),
  'task run': receiptOf('launcher/executor.cpp: launch', 'taskEnd'),
  stopAt: receiptOf('sched.cpp: stop', 'batchFrameworks'),
  taskDue: receiptOf('scheduler.hpp: resourceOffers', 'batchFrameworks'),
  processExit: receiptOf('process.hpp: exited', 'takesTime'),
  // Marathon
  launchTokenRefresh: receiptOf('LaunchTokenConfig.scala: launchTokenRefreshInterval'),
  reviveInterval: receiptOf('ReviveOffersConfig.scala: minReviveOffersInterval'),
  reviveRepeat: receiptOf('ReviveOffersStreamLogic.scala: reviveRepeater'),
  backoff: receiptOf('RateLimiter.scala: addDelay'),
  delayCleanup: receiptOf('RateLimiterActor.scala: CleanupOverdueDelays'),
  offerMatchingTimeout: receiptOf('OfferMatcherManagerConfig.scala: offerMatchingTimeout'),
  overdueTasks: receiptOf('OverdueInstancesActor.scala: check'),
  taskLostExpunge: receiptOf('TaskJobsConfig.scala: taskLostExpungeInterval'),
  reconciliation: receiptOf('MarathonConf.scala: reconciliationInterval'),
  scaleApps: receiptOf('MarathonConf.scala: scaleAppsInterval'),
  killRetry: receiptOf('KillConfig.scala: killRetryTimeout'),
  snapshot: receiptOf('InstanceTrackerActor.scala: initializing', 'takesTime'),
  recount: receiptOf('TaskStartActor.scala: firstSyncDelay'),
  'scheduler healthCheck': receiptOf('HealthCheckActor.scala: preStart'),
  healthTimeout: receiptOf('HealthCheckWorker.scala: run'),
  readinessCheck: receiptOf('ReadinessCheckExecutorImpl.scala: execute'),
  readinessTimeout: receiptOf('ReadinessCheckExecutorImpl.scala: akkaHttpGet'),
  connectRetry: receiptOf('InfoResource.scala: index', 'userRetries'),
  // BCS
  ackWait: receiptOf('executor/executor.go: waitForAckAndExit'),
  exitLook: receiptOf('app/app.go: handleExecutorFinish'),
  httpTimeout: receiptOf('proc-daemon/connection.go: NewHttpConnection'),
  inspectLook: receiptOf('executor/executor.go: loopInspectTasks'),
  shutdownLook: receiptOf('executor/executor.go: innerShutdown'),
  'executor heartbeat': receiptOf('manager/manager.go: ProcessHeartBeatPeriodSeconds'),
  checkInterval: receiptOf('manager/manager.go: loopCheckProcess'),
  startGracePeriod: receiptOf('manager/manager.go: loopCheckProcess'),
  stopTimeout: receiptOf('manager/manager.go: StopProcess'),
  stopPoll: receiptOf('manager/manager.go: StopProcess'),
  unpack: receiptOf('download.go: downloadAndTarProcessPackages', 'takesTime'),
  transfer: receiptOf('download.go: downloadProcessPackages', 'takesTime'),
  startCmd: receiptOf('manager/manager.go: startProcess', 'takesTime'),
  stopCmd: receiptOf('manager/manager.go: StopProcess', 'takesTime'),
  reloadCmd: receiptOf('executor/executor.go: ReloadTasks', 'takesTime'),
  'process run': receiptOf('manager/manager.go: processIsOk', 'processEnd'),
  lifetime: receiptOf('scheduler/transaction.go: TRANSACTION_DEFAULT_LIFEPERIOD'),
  transactionLook: receiptOf('scheduler/transaction.go: handleTransaction', 'hostResources'),
  offerLife: receiptOf('offer/offerpool.go: checkOffers'),
  masterSilence: receiptOf('scheduler/scheduler.go: discvMesos'),
  silenceCheck: receiptOf('scheduler/scheduler.go: DATA_CHECK_INTERVAL'),
} satisfies Record<string, Receipt>

export type TimerKey = keyof typeof TIMERS

export function timerReceipt(role: Role, name: string): Receipt | undefined {
  return timerEntry(TIMERS, role, name)
}

/** Receipts of the allocator's reasons to refuse a framework (docs/reference/mesos.md#allocation-checks). */
const REFUSALS: Readonly<Record<string, Receipt>> = {
  Inactive: receiptOf('hierarchical.cpp: deactivateFramework'),
  Suppressed: receiptOf('hierarchical.cpp: suppressRoles'),
  OfferConstraints: receiptOf(
    'offer_constraints_filter.cpp: OfferConstraintsFilterImpl::isAgentExcluded',
    'regexSyntax',
  ),
  NothingAllocatable: receiptOf('resources.cpp: isAllocatableTo'),
  MinAllocatable: receiptOf('hierarchical.cpp: allocatable'),
  Gpus: receiptOf('hierarchical.cpp: isCapableOfReceivingAgent'),
  Region: receiptOf('hierarchical.cpp: isCapableOfReceivingAgent'),
  Incapable: receiptOf('hierarchical.cpp: stripIncapableResources'),
  GuaranteeUnserved: receiptOf('hierarchical.cpp: __generateOffers'),
  QuotaLimit: receiptOf('hierarchical.cpp: __generateOffers'),
  Headroom: receiptOf('hierarchical.cpp: __generateOffers'),
  AgentCapability: receiptOf('hierarchical.cpp: isFiltered'),
  Filtered: receiptOf('hierarchical.cpp: isFiltered'),
}

export function refusalReceipt(reason: string): Receipt | undefined {
  return REFUSALS[reason]
}

/** Of Marathon's reasons to decline an offer, those that are simulated in a simplified way. */
const NO_MATCH_SIMPLIFIED: Readonly<Partial<Record<NoMatchReason, Simplification>>> = {
  NoCorrespondingReservationFound: 'goneReservation',
  InsufficientDisk: 'plainDisks',
}

export function noMatchReceipt(reason: NoMatchReason): Receipt {
  return receiptOf(`NoOfferMatchReason.scala: ${reason}`, NO_MATCH_SIMPLIFIED[reason])
}

/** Receipt of a reason of a task state; docs/reference/mesos.md#task-states lists when each is given. */
export function taskReasonReceipt(reason: string): Receipt | undefined {
  if (!/^REASON_[A-Z_]+$/.test(reason)) return undefined
  // Receipts cite the v0 protobuf, whose reasons say SLAVE for AGENT.
  return receiptOf(`mesos.proto: ${reason.replace('_AGENT', '_SLAVE')}`)
}

/** Receipts of trace records that are neither a message nor a timer, by the record's type. */
const RECORDS: Readonly<Record<string, Receipt>> = {
  allocation: receiptOf('hierarchical.cpp: __generateOffers', 'shuffles'),
  task: receiptOf('mesos.proto: TaskState'),
  exited: receiptOf('process.hpp: exited'),
}

export function recordReceipt(type: string): Receipt | undefined {
  return RECORDS[type]
}

/** Calls from an executor to its task's process. The catalogue of messages cites those of the command executor. */
const PROCESS_CALLS: Readonly<Record<string, Receipt>> = {
  'docker fork': receiptOf('docker/executor.cpp: DockerExecutorProcess::launchTask'),
  'docker SIGTERM': receiptOf('docker/executor.cpp: _killTask'),
  'docker SIGKILL': receiptOf('docker/executor.cpp: _killTask'),
  'default fork': receiptOf('default_executor.cpp: launchGroup', 'nestedContainer'),
  'default SIGTERM': receiptOf('default_executor.cpp: kill'),
  'default SIGKILL': receiptOf('default_executor.cpp: escalated'),
}

export function processCallReceipt(executor: 'docker' | 'default', name: string): Receipt | undefined {
  return PROCESS_CALLS[`${executor} ${name}`]
}

/** All receipts of the tables above, so that they can be verified against the real sources. */
export function ruleReceipts(): readonly { kind: string; name: string; receipt: Receipt }[] {
  const match = Object.fromEntries(NO_MATCH_REASONS.map((name) => [name, noMatchReceipt(name)]))
  return Object.entries({ timer: TIMERS, refusal: REFUSALS, match, record: RECORDS, executor: PROCESS_CALLS }).flatMap(
    ([kind, table]) => Object.entries(table).map(([name, receipt]) => ({ kind, name, receipt })),
  )
}
