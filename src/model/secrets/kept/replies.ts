/** Says which fields of Marathon's replies a lesson's request may name, if no document has them. */
import { isRecordField } from './records.ts'

/** The fields that no message has (`sim/components/marathon/answers`). */
const REPLY_FIELDS: ReadonlySet<string> = new Set(
  `affectedApps affectedPods agentHostname agentRegion agentZone alive allocatedHostPort averageSeconds conditions
  contentType count counts currentActions declined delay features firstSuccess framework_name ha healthCheckResults
  http_config http_port https_port instanceID ipAddresses lastChanged lastConfigChangeAt lastFailure lastFailureCause
  lastKnownState lastResponse lastScalingAt lastSuccess lastTaskFailure lastUnusedOfferAt lastUnusedOffers lastUpdated
  lastUsedOfferAt launch_token launch_token_refresh_interval lifeTime localVolumes maintenance_mode master
  max_instances_per_offer medianSeconds mesos_heartbeat_failure_threshold mesos_heartbeat_interval mesos_leader_ui_url
  mesos_user offer offer_matching_timeout overdue plugins pod pods processed processedOffersCount processedOffersSummary
  queue readinessCheckResults ready reconciliation_initial_delay reconciliation_interval rejectSummaryLastOffers
  rejectSummaryLaunchAttempt running scale_apps_initial_delay scale_apps_interval servicePorts since spec specReference
  staged stagedAt startedAfterLastScaling startedAt stats statusSince task_launch_confirm_timeout task_launch_timeout
  task_lost_expunge_initial_delay task_lost_expunge_interval task_reservation_timeout tasksStats taskStats terminatedAt
  terminationHistory timeLeftSeconds totalSteps totalSummary unhealthy unusedOffersCount versionInfo versions
  withLatestConfig withOutdatedConfig zk zk_max_versions zk_session_timeout zk_timeout zookeeper_config`.split(/\s+/),
)

export function isReplyField(key: string): boolean {
  return REPLY_FIELDS.has(key) || isRecordField(key)
}
