/**
 * HTTP messages between client and Marathon, and the events that Marathon streams. Facts:
 * docs/reference/marathon.md#rest-interface.
 */
import { SIMPLIFIED } from '../simplifications.ts'
import type { MessageEntry, MessageKind } from './catalogue.ts'
import type { Role } from '../roles.ts'
import type { Source } from '../sources.ts'

interface Line<From extends Role, To extends Role, Name extends string> {
  readonly name: Name
  readonly from: From
  readonly to: To
  readonly kind: MessageKind
  readonly source: Source
  readonly depth?: 2 | 3
  readonly simplified?: string
}

function entry<const From extends Role, const To extends Role, const Name extends string>(
  line: Line<From, To, Name>,
): MessageEntry<From, To, Name> {
  const { name, from, to, kind, source, depth = 2, simplified } = line
  const receipt = simplified === undefined ? { source } : { source, simplified }
  return { name, from, to, figure: name, driver: name, http: name, kind, depth, receipt }
}

/** Entry of a message that is an arrow of the DC/OS figure. */
function step<const From extends Role, const To extends Role, const Name extends string>(
  [name, from, to]: readonly [name: Name, from: From, to: To],
  figure: string,
  about: Pick<MessageEntry, 'step' | 'kind' | 'receipt'>,
): MessageEntry<From, To, Name> {
  return { name, from, to, figure, driver: name, http: name, depth: 1, ...about }
}

const INIT = step(['GET /v2/info', 'client', 'scheduler'], 'init', {
  step: 1,
  kind: 'control',
  receipt: { source: 'InfoResource.scala: index', simplified: SIMPLIFIED.nameLookup },
})

const LAUNCH = step(['POST /v2/apps', 'client', 'scheduler'], 'launchProcess', {
  step: 4,
  kind: 'launch',
  receipt: { source: 'AppsResource.scala: create' },
})

const STATUS = step(['status_update_event', 'scheduler', 'client'], 'statusUpdate', {
  step: 12,
  kind: 'status',
  receipt: { source: 'Events.scala: MesosStatusUpdateEvent' },
})

const REQUESTS = [
  ['GET /v2/events', 'control', 'HttpEventStreamServlet.scala: newEventSource'],
  ['PUT /v2/apps/{id}', 'control', 'AppsResource.scala: replace'],
  ['DELETE /v2/apps/{id}', 'control', 'AppsResource.scala: delete'],
  ['POST /v2/apps/{id}/restart', 'control', 'AppsResource.scala: restart'],
  ['DELETE /v2/queue/{id}/delay', 'control', 'QueueResource.scala: resetDelay'],
  ['DELETE /v2/apps/{id}/tasks/{taskId}', 'control', 'AppTasksResource.scala: deleteOne'],
  ['PUT /v2/apps', 'control', 'AppsResource.scala: replaceMultiple'],
  ['PATCH /v2/apps', 'control', 'AppsResource.scala: patchMultiple'],
  ['PATCH /v2/apps/{id}', 'control', 'AppsResource.scala: patch'],
  ['DELETE /v2/apps/{id}/tasks', 'control', 'AppTasksResource.scala: deleteMany'],
  ['POST /v2/tasks/delete', 'control', 'TasksResource.scala: killTasks'],
  ['DELETE /v2/deployments/{id}', 'control', 'DeploymentsResource.scala: cancel'],
  ['POST /v2/groups', 'launch', 'GroupsResource.scala: createWithPath'],
  ['PUT /v2/groups', 'launch', 'GroupsResource.scala: update'],
  ['DELETE /v2/groups', 'control', 'GroupsResource.scala: delete'],
  ['POST /v2/pods', 'launch', 'PodsResource.scala: create'],
  ['PUT /v2/pods/{id}', 'control', 'PodsResource.scala: update'],
  ['DELETE /v2/pods/{id}', 'control', 'PodsResource.scala: remove'],
  ['DELETE /v2/pods/{id}::instances/{instanceId}', 'control', 'PodsResource.scala: killInstance'],
  ['DELETE /v2/pods/{id}::instances', 'control', 'PodsResource.scala: killInstances'],
  ['DELETE /v2/leader', 'control', 'LeaderResource.scala: delete'],
] as const satisfies readonly (readonly [name: string, kind: MessageKind, source: Source])[]

/** HTTP statuses of Marathon's answers; error statuses are drawn like faults. */
export const ANSWERS = [
  ['200', 'control'],
  ['201', 'control'],
  ['202', 'control'],
  ['204', 'control'],
  ['400', 'fault'],
  ['403', 'fault'],
  ['404', 'fault'],
  ['409', 'fault'],
  ['422', 'fault'],
  ['500', 'fault'],
] as const satisfies readonly (readonly [status: string, kind: MessageKind])[]

/** Types of events except `status_update_event`. */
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

/** Health and readiness checks over the network, and exit reports of the task's process. */
const TO_TASK = [
  ['GET {path}', 'status', 'HealthCheckWorker.scala: http'],
  ['connect', 'status', 'HealthCheckWorker.scala: tcp'],
] as const
const FROM_TASK = [
  ['200', 'status', 'HealthCheckWorker.scala: http'],
  ['503', 'fault', 'HealthCheckWorker.scala: http'],
  ['connected', 'status', 'HealthCheckWorker.scala: tcp'],
  ['refused', 'fault', 'HealthCheckWorker.scala: tcp'],
] as const
const PROBE = { depth: 3, simplified: SIMPLIFIED.healthAnswer } as const

/** Types of events that a client of `GET /v2/events` receives. */
export type EventType = (typeof EVENTS)[number][0] | 'status_update_event'
export type AnswerStatus = (typeof ANSWERS)[number][0]
/** HTTP status of an answer, as a number. */
export type StatusCode = AnswerStatus extends `${infer Code extends number}` ? Code : never

export const MARATHON_ENTRIES = [
  INIT,
  LAUNCH,
  STATUS,
  ...REQUESTS.map(([name, kind, source]) => entry({ name, from: 'client', to: 'scheduler', kind, source })),
  ...ANSWERS.map(([name, kind]) =>
    entry({
      name,
      from: 'scheduler',
      to: 'client',
      kind,
      source: kind === 'fault' ? 'MarathonExceptionMapper.scala: exceptionStatusEntity' : 'RestResource.scala: ok',
    }),
  ),
  ...EVENTS.map(([name, kind, source]) =>
    entry({ name, from: 'scheduler', to: 'client', kind, source, simplified: SIMPLIFIED.noEventBuffer }),
  ),
  ...TO_TASK.map(([name, kind, source]) => entry({ name, from: 'scheduler', to: 'task', kind, source, ...PROBE })),
  ...FROM_TASK.map(([name, kind, source]) => entry({ name, from: 'task', to: 'scheduler', kind, source, ...PROBE })),
]
