/**
 * GitHub locations of the Mesos, Marathon and BCS files that `receipts.ts` and `messages/` cite, at the commits that
 * were read (docs/reference). A source has the form `FILE` or `FILE: function, function`, with the short names of the
 * tables below.
 */
import { SOURCE_LINES } from './sourceLines.ts'

const MESOS = {
  'contender/zookeeper.cpp': 'src/master/contender/zookeeper.cpp',
  'default_executor.cpp': 'src/launcher/default_executor.cpp',
  'docker/executor.cpp': 'src/docker/executor.cpp',
  'exec.cpp': 'src/exec/exec.cpp',
  'executor/executor.cpp': 'src/executor/executor.cpp',
  'framework.cpp': 'src/master/framework.cpp',
  'health_checker.cpp': 'src/checks/health_checker.cpp',
  'hierarchical.cpp': 'src/master/allocator/mesos/hierarchical.cpp',
  'launcher/executor.cpp': 'src/launcher/executor.cpp',
  'master.cpp': 'src/master/master.cpp',
  'master/constants.hpp': 'src/master/constants.hpp',
  'master/flags.cpp': 'src/master/flags.cpp',
  'master/http.cpp': 'src/master/http.cpp',
  'mesos.proto': 'include/mesos/mesos.proto',
  'offer_constraints_filter.cpp': 'src/master/allocator/mesos/offer_constraints_filter.cpp',
  'process.hpp': '3rdparty/libprocess/include/process/process.hpp',
  'reap.cpp': '3rdparty/libprocess/src/reap.cpp',
  'registrar.cpp': 'src/master/registrar.cpp',
  'resources.cpp': 'src/common/resources.cpp',
  'sched.cpp': 'src/sched/sched.cpp',
  'scheduler.hpp': 'include/mesos/scheduler.hpp',
  'scheduler/constants.hpp': 'src/scheduler/constants.hpp',
  'scheduler/scheduler.cpp': 'src/scheduler/scheduler.cpp',
  'slave.cpp': 'src/slave/slave.cpp',
  'slave/constants.hpp': 'src/slave/constants.hpp',
  'slave/flags.cpp': 'src/slave/flags.cpp',
  'slave/http.cpp': 'src/slave/http.cpp',
  'status_update_manager/operation.cpp': 'src/status_update_manager/operation.cpp',
  'task_status_update_manager.cpp': 'src/slave/task_status_update_manager.cpp',
  'v1/executor.proto': 'include/mesos/v1/executor/executor.proto',
} as const

/** Paths below `src/main/scala/mesosphere/`. */
const MARATHON = {
  'AppTasksResource.scala': 'marathon/api/v2/AppTasksResource.scala',
  'AppsResource.scala': 'marathon/api/v2/AppsResource.scala',
  'DeploymentsResource.scala': 'marathon/api/v2/DeploymentsResource.scala',
  'Events.scala': 'marathon/core/event/Events.scala',
  'GroupsResource.scala': 'marathon/api/v2/GroupsResource.scala',
  'HealthCheckActor.scala': 'marathon/core/health/impl/HealthCheckActor.scala',
  'HealthCheckWorker.scala': 'marathon/core/health/impl/HealthCheckWorker.scala',
  'HttpEventStreamServlet.scala': 'marathon/core/event/impl/stream/HttpEventStreamServlet.scala',
  'InfoResource.scala': 'marathon/api/v2/InfoResource.scala',
  'InstanceTrackerActor.scala': 'marathon/core/task/tracker/impl/InstanceTrackerActor.scala',
  'KillConfig.scala': 'marathon/core/task/termination/KillConfig.scala',
  'LaunchTokenConfig.scala': 'marathon/core/flow/LaunchTokenConfig.scala',
  'MarathonConf.scala': 'marathon/MarathonConf.scala',
  'MarathonExceptionMapper.scala': 'marathon/api/MarathonExceptionMapper.scala',
  'NoOfferMatchReason.scala': 'mesos/NoOfferMatchReason.scala',
  'OfferMatcherManagerConfig.scala': 'marathon/core/matcher/manager/OfferMatcherManagerConfig.scala',
  'OverdueInstancesActor.scala': 'marathon/core/task/jobs/impl/OverdueInstancesActor.scala',
  'PodsResource.scala': 'marathon/api/v2/PodsResource.scala',
  'QueueResource.scala': 'marathon/api/v2/QueueResource.scala',
  'LeaderResource.scala': 'marathon/api/v2/LeaderResource.scala',
  'TasksResource.scala': 'marathon/api/v2/TasksResource.scala',
  'RateLimiter.scala': 'marathon/core/launchqueue/impl/RateLimiter.scala',
  'RateLimiterActor.scala': 'marathon/core/launchqueue/impl/RateLimiterActor.scala',
  'ReadinessCheckExecutorImpl.scala': 'marathon/core/readiness/impl/ReadinessCheckExecutorImpl.scala',
  'RestResource.scala': 'marathon/api/RestResource.scala',
  'ReviveOffersConfig.scala': 'marathon/core/launchqueue/ReviveOffersConfig.scala',
  'ReviveOffersStreamLogic.scala': 'marathon/core/launchqueue/impl/ReviveOffersStreamLogic.scala',
  'TaskJobsConfig.scala': 'marathon/core/task/jobs/TaskJobsConfig.scala',
  'TaskStartActor.scala': 'marathon/core/deployment/impl/TaskStartActor.scala',
} as const

/** Paths below `bcs-runtime/bcs-mesos/`. */
const BCS = {
  'api/api.go': 'bcs-scheduler/src/manager/sched/api/api.go',
  'app/app.go': 'bcs-process-executor/app/app.go',
  'download.go': 'bcs-process-daemon/process-daemon/manager/download.go',
  'driver/driver.go': 'bcs-process-executor/process-executor/driver/driver.go',
  'executor/executor.go': 'bcs-process-executor/process-executor/executor/executor.go',
  'healthcheck/healthcheck.go': 'bcs-process-executor/process-executor/healthcheck/healthcheck.go',
  'manager/manager.go': 'bcs-process-daemon/process-daemon/manager/manager.go',
  'offer/offerpool.go': 'bcs-scheduler/src/manager/sched/offer/offerpool.go',
  'proc-daemon/connection.go': 'bcs-process-executor/process-executor/proc-daemon/connection.go',
  'proc-daemon/daemon.go': 'bcs-process-executor/process-executor/proc-daemon/daemon.go',
  'scheduler/scheduler.go': 'bcs-scheduler/src/manager/sched/scheduler/scheduler.go',
  'scheduler/transaction.go': 'bcs-scheduler/src/manager/sched/scheduler/transaction.go',
} as const

const REPOSITORIES = [
  ['Mesos', 'apache/mesos/blob/c1b42f79d157aa900be5cbb0c1023f1479962aa7/', MESOS],
  [
    'Marathon',
    'mesosphere/marathon/blob/90619da70d79a2ecf19368a21c6a695ea981bd74/src/main/scala/mesosphere/',
    MARATHON,
  ],
  ['BCS', 'TencentBlueKing/bk-bcs/blob/29cb73542950dda6feb4e2f41c2d9f98ef0ec4e9/bcs-runtime/bcs-mesos/', BCS],
] as const satisfies readonly (readonly [project: string, basePath: string, files: Readonly<Record<string, string>>])[]

export type SourceFile = keyof typeof MESOS | keyof typeof MARATHON | keyof typeof BCS
export type Source = SourceFile | `${SourceFile}: ${string}`

export interface SourcePlace {
  /** File and project, such as `Mesos · master.cpp`. */
  readonly file: string
  /** Names of the functions, or the file's name if no function is named. */
  readonly place: string
  /** URL of the first function on GitHub, at the commit that was read. */
  readonly url: string
}

export function sourceOf(source: Source): SourcePlace {
  const [name = '', functions] = source.split(': ')
  for (const [project, basePath, files] of REPOSITORIES) {
    const path = (files as Readonly<Record<string, string>>)[name]
    if (path === undefined) continue
    const line = SOURCE_LINES[name]?.[functions?.split(', ')[0] ?? '']
    const url = `https://github.com/${basePath}${path}${line === undefined ? '' : `#L${line}`}`
    return { file: `${project} · ${name}`, place: functions ?? name, url }
  }
  return { file: '', place: source, url: '' }
}
