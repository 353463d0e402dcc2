/** Checks the rule `realisticValues`, which refuses a value that reaches the goal but that no operator would use. */
import { asObjects } from '#base/json.ts'
import { type Finding, LIMIT_NAMES, type LimitName, VALUE_LIMITS, type ValueLimit } from '#model/lesson/goal.ts'
import { quantities } from '#model/resources.ts'
import { agentSizes, appVersions, finalApps, type JudgedRun } from './judgedRun.ts'

/** Only an app's last version counts, so that the learner can correct a refused value with another update. */
function finalSetting(run: JudgedRun, app: string, key: string): unknown {
  return appVersions(run, app).at(-1)?.definition[key]
}

/** A setting of each of the lesson's apps, as a percentage of its value in the unedited lesson. */
function percentagesOf(key: string, run: JudgedRun, original: JudgedRun): readonly number[] {
  return [...finalApps(original).keys()]
    .map((app) => (Number(finalSetting(run, app, key)) / Number(finalSetting(original, app, key))) * 100)
    .filter(Number.isFinite)
}

function toleratedFailureMs(run: JudgedRun): readonly number[] {
  return [...finalApps(run).keys()]
    .flatMap((app) => asObjects(finalSetting(run, app, 'healthChecks')))
    .map((check) => {
      const secondsPerFailure = Math.max(Number(check['intervalSeconds']), Number(check['timeoutSeconds']))
      return secondsPerFailure * Number(check['maxConsecutiveFailures']) * 1000
    })
}

const VALUES: Readonly<Record<LimitName, (run: JudgedRun, original: JudgedRun) => readonly number[]>> = {
  appSize: (run, original) => ['cpus', 'mem'].flatMap((key) => percentagesOf(key, run, original)),
  instances: (run, original) => percentagesOf('instances', run, original),
  healthCheck: toleratedFailureMs,
  agentCpus: ({ scenario }) =>
    agentSizes(scenario).map(({ resources }) => (quantities(resources).get('cpus') ?? 0) / 1000),
  pingTimeout: ({ scenario: { master } }) => [master.agentPingTimeoutMs * master.maxAgentPingTimeouts],
  offerTimeout: ({ scenario }) => [scenario.master.offerTimeoutMs ?? Infinity],
  allocationInterval: ({ scenario }) => [scenario.master.allocationIntervalMs],
  declineFilter: ({ scenario }) =>
    scenario.frameworks.flatMap((spec) =>
      spec.kind === 'marathon' ? spec.flags.declineOfferDurationMs : spec.kind === 'batch' ? spec.refuseMs : [],
    ),
  failoverTimeout: ({ scenario }) =>
    scenario.frameworks.flatMap((spec) =>
      spec.kind === 'marathon' ? spec.flags.failoverTimeoutMs : spec.kind === 'batch' ? spec.failoverTimeoutMs : [],
    ),
  registrationTimeout: ({ scenario }) => scenario.agents.map(({ flags }) => flags.executorRegistrationTimeoutMs),
}

/** A value that the unedited lesson already has is never refused. */
export function findUnrealisticValue(run: JudgedRun, original: JudgedRun): Finding | null {
  for (const limit of LIMIT_NAMES) {
    const { min = 0, max = Infinity }: ValueLimit = VALUE_LIMITS[limit]
    const given = VALUES[limit](original, original)
    const value = VALUES[limit](run, original).find((one) => (one < min || one > max) && !given.includes(one))
    if (value !== undefined) return { is: 'unrealistic', limit, value }
  }
  return null
}
