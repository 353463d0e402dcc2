/** The scenario's flag for each member of `marathon_config` in `GET /v2/info`. Source: InfoResource.scala. */
import type { MarathonSpec } from '../scenario/types.ts'

export const INFO_FLAGS = {
  decline_offer_duration: 'declineOfferDurationMs',
  features: 'enableFeatures',
  launch_token: 'launchTokens',
  launch_token_refresh_interval: 'launchTokenRefreshIntervalMs',
  local_port_max: 'localPortMax',
  local_port_min: 'localPortMin',
  maintenance_mode: 'maintenanceMode',
  max_instances_per_offer: 'maxInstancesPerOffer',
  mesos_heartbeat_failure_threshold: 'mesosHeartbeatFailureThreshold',
  mesos_heartbeat_interval: 'mesosHeartbeatIntervalMs',
  mesos_user: 'mesosUser',
  min_revive_offers_interval: 'minReviveOffersIntervalMs',
  offer_matching_timeout: 'offerMatchingTimeoutMs',
  reconciliation_initial_delay: 'reconciliationInitialDelayMs',
  reconciliation_interval: 'reconciliationIntervalMs',
  scale_apps_initial_delay: 'scaleAppsInitialDelayMs',
  scale_apps_interval: 'scaleAppsIntervalMs',
  task_launch_confirm_timeout: 'taskLaunchConfirmTimeoutMs',
  task_launch_timeout: 'taskLaunchTimeoutMs',
  task_lost_expunge_initial_delay: 'taskLostExpungeInitialDelayMs',
  task_lost_expunge_interval: 'taskLostExpungeIntervalMs',
  task_reservation_timeout: 'taskReservationTimeoutMs',
} as const satisfies Record<string, keyof MarathonSpec['flags']>
