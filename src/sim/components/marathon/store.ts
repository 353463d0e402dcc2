/** The data that Marathon stores in ZooKeeper. Source: docs/reference/marathon.md#launch-path, #deployments. */
import type { SimTime } from '#base/units.ts'
import { isBelow } from '#model/marathon/ids.ts'
import type { CheckResult } from '#model/trace/causes.ts'
import type { AppFailures } from '#model/trace/series.ts'
import type { App } from '#model/marathon/shape.ts'
import type { TaskStatus } from '#model/messages/objects.ts'

export type Goal = 'Running' | 'Stopped' | 'Decommissioned'

/** The agent that an instance was launched on. */
export interface Placement {
  /** The agent's id in the scenario. */
  readonly agent: string
  /** The name that Marathon's API reports and matches. */
  readonly hostname: string
  readonly slaveId: string
  readonly region: string | null
  readonly zone: string | null
  readonly attributes: Readonly<Record<string, string>>
}

/** One version of an app, from which instances are created. */
export interface RunSpec {
  readonly app: App
  readonly version: SimTime
  readonly lastScalingAt: SimTime
  /** Version of the last change other than scaling. Backoff and rolling upgrades depend on it. */
  readonly configVersion: SimTime
}

/** The task of one container of a pod. */
export interface ContainerRecord {
  readonly id: string
  /** Newest status from Mesos; null before the first. */
  status: TaskStatus | null
  /** For the trace: the last result of its own health check, and whether it has ever passed. */
  check?: { readonly isPassing: boolean; readonly hasPassed: boolean }
}

/** One task of an instance. Each relaunch creates a new one. */
export interface TaskRecord {
  readonly id: string
  /** Only for a pod. The other members then combine all containers, and `id` is that of the first. */
  readonly containers?: readonly ContainerRecord[]
  readonly placement: Placement
  /** Host port for each declared port; null if it needs none. */
  readonly hostPorts: readonly (number | null)[]
  readonly stagedAt: SimTime
  startedAt: SimTime | null
  /** Newest state from Mesos; null before the first status update. */
  state: string | null
  /** Result of the executor's own check (COMMAND and MESOS_*). */
  mesosHealthy: boolean | null
  /** Set once the task counts as a failure of its app. */
  isCountedAsFailure?: true
  /** Only the simulator keeps this: a new leader of Marathon forgets the results of its checks. */
  hasBeenHealthy?: true
  /** Result of Marathon's own checks, as last written to the simulation's trace. */
  notedCheck?: CheckResult
  /** For the trace: whether the task's last answer to each of the app's health checks was a success, by index. */
  answers?: Record<number, boolean>
  /** For the trace: whether the task has passed its readiness check, or has needed none. */
  wasReady?: boolean
  /** For the trace: the combined result of those answers and of the readiness check, as last written. */
  notedProbe?: CheckResult
}

/** A persistent volume on an agent's disk. Source: LocalVolume.scala. */
export interface LocalVolume {
  /** `APP#CONTAINER_PATH#UUID`, with an app id such as `/shop/db` written as `shop_db`. */
  readonly id: string
  readonly containerPath: string
  readonly sizeMilli: number // Thousandths of a MB.
  /** The path or mount disk that it is on. */
  readonly source?: string
}

/** Resources reserved on an agent for an instance of a resident app. Source: Reservation.scala. */
export interface ReservationRecord {
  readonly agent: string
  readonly hostname: string
  readonly slaveId: string
  /** Labels of the reserved resources, as text. */
  readonly labels: string
  readonly volumes: readonly LocalVolume[]
  /** Time by which the reservation must lead to a launch; null once it has. */
  timeoutAt: SimTime | null
}

/** Source: Instance.scala; docs/reference/marathon.md#instances. */
export interface InstanceRecord {
  readonly id: string
  spec: RunSpec
  goal: Goal
  condition: string
  incarnation: number // Number of launches so far.
  task: TaskRecord | null
  /** Reservation of a resident app's instance; null if it has none. */
  reservation: ReservationRecord | null
  /** Time of the last change of the condition. */
  since: SimTime
  /** Time since which the task is unreachable; null if it is reachable. */
  unreachableSinceMs: SimTime | null
  /** Time since which the instance is continuously active; null if it is not active. */
  activeSince: SimTime | null
  /** Combined result of all health checks; null: unknown. */
  healthy: boolean | null
}

/** An instance that waits for its first offer. */
export function newInstance(id: string, spec: RunSpec, since: SimTime): InstanceRecord {
  return {
    id,
    spec,
    goal: 'Running',
    condition: 'Scheduled',
    incarnation: 0,
    task: null,
    reservation: null,
    since,
    unreachableSinceMs: null,
    activeSince: null,
    healthy: null,
  }
}

export type ActionName = 'StartApplication' | 'ScaleApplication' | 'RestartApplication' | 'StopApplication'

export interface DeploymentAction {
  readonly action: ActionName
  readonly app: string
}

export interface DeploymentRecord {
  readonly id: string
  readonly version: SimTime
  readonly steps: readonly (readonly DeploymentAction[])[]
  readonly affectedApps: readonly string[]
  /** Each app after the deployment (null: deleted), and before it in `originals` (null: not created yet). */
  readonly targets: ReadonlyMap<string, RunSpec | null>
  readonly originals: ReadonlyMap<string, RunSpec | null>
  /** Ids of instances that the request named as victims. */
  readonly requestedVictims: readonly string[]
}

/** The last failed task of an app, as Marathon shows it. Source: TaskFailure.scala. */
export interface TaskFailure {
  readonly appId: string
  readonly host: string
  readonly message: string
  readonly slaveId: string
  readonly state: string
  readonly taskId: string
  /** ISO time, as is `version`. */
  readonly timestamp: string
  readonly version: string
}

/** Persistent state in ZooKeeper, which survives the process. Source: docs/reference/marathon.md#launch-path. */
export class MarathonStore {
  frameworkId: string | null = null
  /** Apps and pods. */
  readonly apps = new Map<string, RunSpec>()
  /** Ids of all pods, also deleted ones. Tasks of any other pod come from an imported cluster, and are not killed. */
  readonly podIds = new Set<string>()
  /** Submitted groups, with the ids that each depends on. */
  readonly groups = new Map<string, readonly string[]>()
  readonly instances = new Map<string, InstanceRecord>()
  readonly deployments = new Map<string, DeploymentRecord>()
  /** Ids of the deployments that change each app; only `addDeployment` and `removeDeployment` write both maps. */
  readonly locks = new Map<string, readonly string[]>()
  /** Newest versions of each existing app, oldest first. */
  readonly versions = new Map<string, readonly RunSpec[]>()
  readonly failures = new Map<string, TaskFailure>()
  /** Failures by app, for the simulation's trace; Marathon itself does not count them. */
  readonly failureCounts = new Map<
    string,
    { readonly configVersion: SimTime; readonly taskId: string; readonly failures: AppFailures }
  >()
  /** Since when each app's deployment has only been waiting for old instances to stop. Also only for the trace. */
  readonly stopAwaitedSince = new Map<string, SimTime>()
  /** Last version assigned; every change gets a higher one. */
  lastVersion: SimTime = -1
}

export function addDeployment({ deployments, locks }: MarathonStore, plan: DeploymentRecord): void {
  deployments.set(plan.id, plan)
  for (const app of plan.affectedApps) locks.set(app, [...(locks.get(app) ?? []), plan.id])
}

export function removeDeployment({ deployments, locks }: MarathonStore, plan: DeploymentRecord): void {
  deployments.delete(plan.id)
  for (const app of plan.affectedApps) {
    const others = locks.get(app)?.filter((id) => id !== plan.id) ?? []
    if (others.length > 0) locks.set(app, others)
    else locks.delete(app)
  }
}

/** The app with this id. Requests below `/v2/apps` do not see pods. */
export function appSpec({ apps }: MarathonStore, id: string): RunSpec | undefined {
  const spec = apps.get(id)
  return spec?.app.pod ? undefined : spec
}

export function podSpec({ apps }: MarathonStore, id: string): RunSpec | undefined {
  const spec = apps.get(id)
  return spec?.app.pod ? spec : undefined
}

/** All apps of a group and its subgroups, without pods. */
export function appSpecs({ apps }: MarathonStore, group = '/'): readonly RunSpec[] {
  return [...apps.values()].filter(({ app }) => !app.pod && isBelow(app.id, group))
}
