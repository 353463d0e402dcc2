/** The simulator executes no images, commands or checks, so "it is running" rests on assumptions that we must state. */
import { fieldOf, listOf, memberAt } from '#base/json.ts'
import type { AssumedCheck, Findings } from '#model/explanation.ts'
import { embeddedPod } from '#model/marathon/podDocument.ts'
import { BEHAVIOUR_VARIABLES } from '#model/process.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { hostWarningsAt } from '#model/warnings/hosts.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { processesOf } from '#model/marathon/appProcesses.ts'
import { hasUnsimulatedCommand } from './behavior.ts'
import type { PendingWorkload } from './pendingWorkload.ts'
import { processSubmission } from './processSubmission.ts'

const UNREACHABLE_CHECKS: ReadonlySet<string> = new Set(['checkWithoutPort', 'checkPortUnmapped', 'checkOnHostPort'])

/** A check that cannot reach its port never passes, and its warning says so. */
export function hasUnreachableCheck({ scenario, at }: TraceMoment, { id }: AppPoint): boolean {
  return hostWarningsAt(scenario, id, at).some(({ code }) => UNREACHABLE_CHECKS.has(code))
}

function assumedMarathonChecks(appState: AppPoint): readonly AssumedCheck[] {
  const { healthyAfter, readyAfter } = BEHAVIOUR_VARIABLES
  const checks = new Set<AssumedCheck>()
  for (const { env = {}, healthChecks = [], readinessChecks = [] } of processesOf(appState)) {
    if (healthyAfter in env) continue // It is also the default for readiness.
    if (healthChecks.length > 0) checks.add('health')
    if (readinessChecks.length > 0 && !(readyAfter in env)) checks.add('readiness')
  }
  return [...checks]
}

function assumedBcsChecks({ scenario, at }: TraceMoment, { id }: AppPoint): readonly AssumedCheck[] {
  const processes = processSubmission(scenario, id, at)?.spec.processes ?? []
  return processes.some(({ healthChecks }) => healthChecks.length > 0) ? ['bcsHealth'] : []
}

/** The check that a count of serving instances includes, so that a text does not call them merely "running". */
export function checkOf(workload: PendingWorkload | null): Pick<Findings, 'check'> {
  const processes = workload?.kind === 'marathon' && workload.appState ? processesOf(workload.appState) : []
  // Marathon checks readiness only during a deployment.
  const isDeploying = Boolean(workload?.appState?.deployments.length)
  if (isDeploying && processes.some(({ readinessChecks = [] }) => readinessChecks.length > 0))
    return { check: 'readiness' }
  return processes.some(({ healthChecks = [] }) => healthChecks.length > 0) ? { check: 'health' } : {}
}

/** Whether new instances are on their way, so that any forecast rests on their checks. */
export function awaitsChecks({ why, facts, instances, failures }: Findings): boolean {
  const isLaunching = why === 'Pulling' || why === 'Starting' || instances.unready !== undefined
  return isLaunching && !failures && facts.check !== 'fails' && facts.check !== 'unseen'
}

export function assumedChecksOf(
  moment: TraceMoment,
  { appState, kind }: PendingWorkload,
): Pick<Findings, 'assumedChecks'> {
  if (!appState || hasUnreachableCheck(moment, appState)) return {}
  const assumedChecks = kind === 'bcs' ? assumedBcsChecks(moment, appState) : assumedMarathonChecks(appState)
  return assumedChecks.length > 0 ? { assumedChecks } : {}
}

function hasImage({ app }: AppPoint): boolean {
  const pod = embeddedPod(app)
  if (pod) return listOf(pod, 'containers').some((container) => fieldOf(container, 'image'))
  return Boolean(memberAt(app, ['container', 'docker', 'image']))
}

export function assumptionsOf(
  moment: TraceMoment,
  pending: PendingWorkload,
): Pick<Findings, 'assumesImage' | 'assumesRunning' | 'assumedChecks'> {
  const { appState, kind } = pending
  return {
    ...(kind === 'marathon' && appState && hasImage(appState) && { assumesImage: true }),
    ...(kind === 'marathon' && appState && hasUnsimulatedCommand(appState) && { assumesRunning: true }),
    ...assumedChecksOf(moment, pending),
  }
}
