/**
 * HTTP messages between client and Marathon, and the events that Marathon streams. Rows: name, kind, the diagram's
 * lowest level of detail (1-3) that shows the message, upstream source, options. `step` is its number in DC/OS' task
 * launch figure; `simplified` names a known simplification. Facts: docs/reference/marathon.md#rest-interface.
 */
import type { MessageKind } from './catalogue.ts'
import type { Source } from '../sources.ts'
import { defineMessages } from './defineMessages.ts'

/** HTTP statuses of Marathon's answers; error statuses are drawn like faults. */
const SUCCESSES = ['200', '201', '202', '204'] as const
const ERRORS = ['400', '403', '404', '409', '422', '500'] as const

/** Types of events except `status_update_event`, which is a step of the launch figure and has its own row below. */
export const EVENTS = [
  ['event_stream_attached', 'control', 'Events.scala: EventStreamAttached'],
  ['event_stream_detached', 'control', 'Events.scala: EventStreamDetached'],
  ['api_post_event', 'control', 'Events.scala: ApiPostEvent'],
  ['pod_created_event', 'control', 'Events.scala: PodEvent'],
  ['pod_updated_event', 'control', 'Events.scala: PodEvent'],
  ['pod_deleted_event', 'control', 'Events.scala: PodEvent'],
  ['group_change_success', 'control', 'Events.scala: GroupChangeSuccess'],
  ['group_change_failed', 'fault', 'Events.scala: GroupChangeFailed'],
  ['deployment_info', 'control', 'Events.scala: DeploymentStatus'],
  ['deployment_step_success', 'control', 'Events.scala: DeploymentStepSuccess'],
  ['deployment_step_failure', 'fault', 'Events.scala: DeploymentStepFailure'],
  ['deployment_success', 'control', 'Events.scala: DeploymentSuccess'],
  ['deployment_failed', 'fault', 'Events.scala: DeploymentFailed'],
  ['instance_changed_event', 'status', 'Events.scala: InstanceChanged'],
  ['instance_health_changed_event', 'status', 'Events.scala: InstanceHealthChanged'],
  ['unknown_instance_terminated_event', 'status', 'Events.scala: UnknownInstanceTerminated'],
  ['add_health_check_event', 'control', 'Events.scala: AddHealthCheck'],
  ['remove_health_check_event', 'control', 'Events.scala: RemoveHealthCheck'],
  ['failed_health_check_event', 'fault', 'Events.scala: FailedHealthCheck'],
  ['health_status_changed_event', 'status', 'Events.scala: HealthStatusChanged'],
  ['unhealthy_instance_kill_event', 'fault', 'Events.scala: UnhealthyInstanceKillEvent'],
  ['app_terminated_event', 'control', 'Events.scala: AppTerminatedEvent'],
  ['scheduler_registered_event', 'control', 'Events.scala: SchedulerRegisteredEvent'],
  ['scheduler_reregistered_event', 'control', 'Events.scala: SchedulerReregisteredEvent'],
  ['scheduler_disconnected_event', 'fault', 'Events.scala: SchedulerDisconnectedEvent'],
  ['framework_message_event', 'control', 'Events.scala: MesosFrameworkMessageEvent'],
] as const satisfies readonly (readonly [type: string, kind: MessageKind, source: Source])[]

/** Types of events that a client of `GET /v2/events` receives. */
export type EventType = (typeof EVENTS)[number][0] | 'status_update_event'
export type AnswerStatus = (typeof SUCCESSES | typeof ERRORS)[number]
/** HTTP status of an answer, as a number. */
export type StatusCode = AnswerStatus extends `${infer Code extends number}` ? Code : never

const EVENT_OPTIONS = { simplified: 'noEventBuffer' } as const
const CHECK_OPTIONS = { simplified: 'healthAnswer' } as const

export const MARATHON_ENTRIES = [
  // Arrows of the DC/OS figure.
  ...defineMessages('client', 'scheduler', [
    ['GET /v2/info', 'control', 1, 'InfoResource.scala: index', { step: 1, simplified: 'nameLookup' }],
    ['POST /v2/apps', 'launch', 1, 'AppsResource.scala: create', { step: 4 }],
  ]),
  ...defineMessages('scheduler', 'client', [
    ['status_update_event', 'status', 1, 'Events.scala: MesosStatusUpdateEvent', { step: 12 }],
  ]),
  ...defineMessages('client', 'scheduler', [
    ['GET /v2/events', 'control', 2, 'HttpEventStreamServlet.scala: newEventSource'],
    ['PUT /v2/apps/{id}', 'control', 2, 'AppsResource.scala: replace'],
    ['DELETE /v2/apps/{id}', 'control', 2, 'AppsResource.scala: delete'],
    ['POST /v2/apps/{id}/restart', 'control', 2, 'AppsResource.scala: restart'],
    ['DELETE /v2/queue/{id}/delay', 'control', 2, 'QueueResource.scala: resetDelay'],
    ['DELETE /v2/apps/{id}/tasks/{taskId}', 'control', 2, 'AppTasksResource.scala: deleteOne'],
    ['PUT /v2/apps', 'control', 2, 'AppsResource.scala: replaceMultiple'],
    ['PATCH /v2/apps', 'control', 2, 'AppsResource.scala: patchMultiple'],
    ['PATCH /v2/apps/{id}', 'control', 2, 'AppsResource.scala: patch'],
    ['DELETE /v2/apps/{id}/tasks', 'control', 2, 'AppTasksResource.scala: deleteMany'],
    ['POST /v2/tasks/delete', 'control', 2, 'TasksResource.scala: killTasks'],
    ['DELETE /v2/deployments/{id}', 'control', 2, 'DeploymentsResource.scala: cancel'],
    ['POST /v2/groups', 'launch', 2, 'GroupsResource.scala: createWithPath'],
    ['PUT /v2/groups', 'launch', 2, 'GroupsResource.scala: update'],
    ['DELETE /v2/groups', 'control', 2, 'GroupsResource.scala: delete'],
    ['POST /v2/pods', 'launch', 2, 'PodsResource.scala: create'],
    ['PUT /v2/pods/{id}', 'control', 2, 'PodsResource.scala: update'],
    ['DELETE /v2/pods/{id}', 'control', 2, 'PodsResource.scala: remove'],
    ['DELETE /v2/pods/{id}::instances/{instanceId}', 'control', 2, 'PodsResource.scala: killInstance'],
    ['DELETE /v2/pods/{id}::instances', 'control', 2, 'PodsResource.scala: killInstances'],
    ['DELETE /v2/leader', 'control', 2, 'LeaderResource.scala: delete'],
  ]),
  ...defineMessages('scheduler', 'client', [
    ...SUCCESSES.map(
      (name) => [name, 'control', 2, name === '201' ? 'AppsResource.scala: create' : 'RestResource.scala: ok'] as const,
    ),
    ...ERRORS.map((name) => [name, 'fault', 2, 'MarathonExceptionMapper.scala: exceptionStatusEntity'] as const),
    ...EVENTS.map(([name, kind, source]) => [name, kind, 2, source, EVENT_OPTIONS] as const),
  ]),
  // Health and readiness checks over the network.
  ...defineMessages('scheduler', 'task', [
    ['GET {path}', 'status', 3, 'HealthCheckWorker.scala: http', CHECK_OPTIONS],
    ['connect', 'status', 3, 'HealthCheckWorker.scala: tcp', CHECK_OPTIONS],
  ]),
  ...defineMessages('task', 'scheduler', [
    ['200', 'status', 3, 'HealthCheckWorker.scala: http', CHECK_OPTIONS],
    ['503', 'fault', 3, 'HealthCheckWorker.scala: http', CHECK_OPTIONS],
    ['connected', 'status', 3, 'HealthCheckWorker.scala: tcp', CHECK_OPTIONS],
    ['refused', 'fault', 3, 'HealthCheckWorker.scala: tcp', CHECK_OPTIONS],
  ]),
]
