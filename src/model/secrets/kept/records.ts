/** Says which keys and values of trace records a lesson's pattern may name, if no document has them. */
// The schemas of apps, groups and pods fill `MEMBER_NAMES`.
import '../../marathon/readPod.ts'
import { MEMBER_NAMES } from '../../marathon/reader.ts'
import { MESSAGE_ENTRIES } from '../../messages/index.ts'

const setOf = (words: string): ReadonlySet<string> => new Set(words.split(/\s+/))

/** Fields that hold an id, a fixed word or an amount. */
const PUBLIC_FIELDS = setOf(`action agent agentId app appId condition containerId deploymentId do eventType executorId
  framework frameworkId from groupId host hostname id instanceId latestState of offerId offerIds peer reason region
  resources role roles runSpecId runSpecVersion seenBy slaveId state status statusUpdateState task taskId taskIds
  taskStatus to trigger type uuid what why zone`)

/** The other fields of records and of their messages (`model/messages/`). */
const OTHER_FIELDS = setOf(`actions active agentCapabilities agentInfo agents alive allocationInfo apiVersion
  appDefinition arguments arrivesAt at attributes behaviour between body buildref cached call capabilities cause check
  checkpoint checkpointedResources clientIp code command completedFrameworks config connected connection
  consecutiveFailures cpu currentStep data decline_offer_duration deployments depth details discovery domain downloadMs
  dueAt duration durationMs elected envs errors event events executorIds executorInfo executorInfos exitCode
  expectedAgents extractDir failover failover_timeout failoverTimeout filters force foreground frameworkInfo frameworks
  gone gracePeriod grants guarantees headers healthy heartbeatIntervalSeconds hostnames i impossible instance interval
  inverseOfferId inverseOfferIds inverseOffers isAllocated killPolicy lastStartTime launchExecutor leader limits
  local_port_max local_port_min marathon_config markGone master masterInfo maxCompletionTime maxGraceMs maxGracePeriod
  md5 memory mesos_role message metadata min_revive_offers_interval namespace networkInfos obeysStop offerConstraints
  offerFilters offers open operationInfo operations operationUuid outOfMemory outputDir packagesFile pid pidFile
  pidFileNewline pids plan policy principal process processes processName procName pullPolicy pwd query reconciliations
  refusals refusalsOmitted refuseSeconds registerTime reloadCmd remoteAddress request requests resource restartPolicy
  result run runMs shareCgroups shutdownGracePeriod signal simulate slave slaveInfo spec stage start startCmd
  startExitCode startGracePeriod startMs statuses statusUpdateUuid statusUuid step steps stopCmd stopMs stopTimeout
  suppressedRoles takeover taskGroup taskInfos tasks tasksHealthy tasksRunning tasksStaged tasksUnhealthy template
  timeout timestamp total totalPingTimeoutSeconds unacknowledgedTasks unacknowledgedUpdates unavailability unkillable
  unmapped unpackMs unreachableTime update updateOversubscribedResources updates used variables webuiUrl weight workDir
  workPath`)

/** Objects whose keys the user chooses, so that a key says nothing about its value. */
const USER_MAPS = setOf('annotations env envs environment headers labels options parameters query secrets')

export function isRecordField(key: string): boolean {
  return PUBLIC_FIELDS.has(key) || OTHER_FIELDS.has(key) || MEMBER_NAMES.has(key) || isListIndex(key)
}

/** A longer number could be a PIN that was pasted as a key. */
const isListIndex = (key: string): boolean => /^(?:\*|\d{1,3})$/.test(key)

export const isInUserMap = (path: readonly string[]): boolean => path.some((key) => USER_MAPS.has(key))

/** Whether a value at this path of a record cannot be a secret. A text that ends in `*` is a prefix. */
export function isPublicValue(path: readonly string[], value: unknown): boolean {
  if (!path.every(isRecordField)) return false
  if (value === '*') return true
  if (isInUserMap(path)) return false
  if (typeof value !== 'string') return true
  if (value.includes('://')) return false
  const field = path.findLast((key) => !isListIndex(key)) ?? ''
  return PUBLIC_FIELDS.has(field) || (field === 'source' && value.startsWith('SOURCE_'))
}

/** Whether a record's name, or its beginning, cannot be a secret. A request to an unknown route is named after it. */
export function isPublicName(name: string): boolean {
  if (name.includes('://')) return false
  if (!/(?:^|\s)\//.test(name)) return true
  return MESSAGE_ENTRIES.some((entry) => entry.name.startsWith(name.replace(/\*$/, '')))
}
