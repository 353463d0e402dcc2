/** Builds an update whose instances start but never become healthy. Simulated tasks read that from their environment. */
import { asList, asObject, asObjects, type Fields, withMemberAt } from '#base/json.ts'
import { embeddedPod, podRequest } from '#model/marathon/podDocument.ts'
import { BEHAVIOUR_VARIABLES, HEALTH_COMMAND } from '#model/process.ts'
import type { Workload } from '#facts/history/types.ts'
import type { UntimedAction } from '../repairs/repairs.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { appDefinitionAt } from '#facts/trace/seriesIndex.ts'

/** For a workload without health checks. A command needs no port, and the grace period keeps the upgrade stuck. */
const TIMING = { delaySeconds: 1, intervalSeconds: 2, timeoutSeconds: 1, gracePeriodSeconds: 7200 }
const APP_CHECK = { protocol: 'COMMAND', command: { value: HEALTH_COMMAND }, ...TIMING }
const POD_CHECK = { exec: { command: { shell: HEALTH_COMMAND } }, ...TIMING }

const neverHealthy = (variables: unknown) => ({ ...asObject(variables), [BEHAVIOUR_VARIABLES.healthyAfter]: 'never' })

/** Breaks the first container that has a health check, or else the first container. */
function brokenPod(pod: Fields): Fields {
  const containers = asObjects(pod['containers'])
  const index = Math.max(
    0,
    containers.findIndex(({ healthCheck }) => healthCheck),
  )
  const { environment, healthCheck = POD_CHECK, ...rest } = containers[index] ?? {}
  return withMemberAt(pod, ['containers', index], { ...rest, environment: neverHealthy(environment), healthCheck })
}

export function brokenVersionOf({ trace, ordinal }: TraceMoment, { id, framework }: Workload): UntimedAction {
  const definition = appDefinitionAt(trace, framework, id, ordinal)
  const pod = embeddedPod(definition)
  if (pod) return { ...podRequest(brokenPod(pod), id), framework }
  const { env, healthChecks } = asObject(definition) ?? {}
  const app = { id, env: neverHealthy(env), ...(asList(healthChecks).length === 0 && { healthChecks: [APP_CHECK] }) }
  return { do: 'updateApp', framework, app }
}
