/**
 * Suggests up to three things for the user to try next. Repairs come first, then changes that the run has not had yet:
 *
 *     after a launch         ship a broken version, power off its host, let two teams compete
 *     after the bad version  roll back
 *     after an upgrade       replay, starting the new instances first
 *     after the power-off    restart the agent, replay with the app spread out
 *     in a contest           raise a weight, set a limit; if no task ever ends, add an agent
 *
 * `moment` is the playback position. A workload is an app or job; `stepAt` finds the current entry of its history.
 * A repair undoes a fault that the user caused. A fix is different: it changes the scenario so that a waiting app runs.
 * Fixes are searched elsewhere, and `subjectToFix` only picks the app or framework for them.
 */
import type { Subject } from '#model/explanation.ts'
import { nextAgent } from '../cluster/nextAgent.ts'
import { scopeIncludes } from '#model/launchFaults.ts'
import { brokenVersionOf } from './brokenVersion.ts'
import { contestOf, type Team } from '../contest/contest.ts'
import { queuedAt } from '../contest/taskCounts.ts'
import { teamSizes } from '../contest/teams.ts'
import { drfOrderAfter } from '#facts/drf/order.ts'
import { quotaAt } from '#facts/drf/quota.ts'
import { roleSettingAction, canHaveQuota } from '#facts/drf/settings.ts'
import { historyOf } from '#facts/history/history.ts'
import { isApp, statesAt, stepAt, stepsUntil, workloadsUntil } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import type { Chapter } from '../chapters/chapter.ts'
import { scanOf } from '../chapters/overview.ts'
import { type UntimedAction, repairsAt, rollbacksAt } from '../repairs/repairs.ts'
import type { Replay } from './replays.ts'
import { isDestroyed } from '../result/impacts.ts'
import { isStuck, workloadOfChapter } from '../result/subject.ts'
import type { Result } from '../result/types.ts'
import { subjectOf } from '#facts/trace/owners.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { upgradeFits } from '#facts/why/upgradeFits.ts'
import { groupRepairs } from '../repairs/repairGroups.ts'
import { mostHelpfulFirst } from '../repairs/repairOrder.ts'
import { schedulerOutageAt } from '#facts/why/appState.ts'

export const MAX_EXPERIMENTS = 3
const TILT_FACTOR = 3

/** `name`: the action's target. `amount`: the new weight, or the CPU limit. */
export type Experiment = Readonly<
  | { kind: 'repair'; action: UntimedAction; together?: readonly UntimedAction[] }
  | { kind: 'crash' | 'addAgent'; action: UntimedAction }
  | { kind: 'brokenVersion' | 'cutLink'; action: UntimedAction; name: string }
  | { kind: 'weight' | 'limit'; action: UntimedAction; name: string; amount: number }
  | (Replay & { replay: () => void })
  | { kind: 'compete' }
>

/** The master turns a framework away once it has removed it, and a destroyed app launches nothing. */
function isFutile(moment: TraceMoment, repair: UntimedAction): boolean {
  const history = historyOf(moment)
  if (repair.do === 'restartScheduler') return statesAt(history, repair.framework, moment.ordinal).includes('removed')
  if (repair.do !== 'repairLaunches' || repair.app === undefined) return false
  const apps = workloadsUntil(history, moment.ordinal).filter(({ framework, id }) =>
    scopeIncludes(repair, { framework, app: id }),
  )
  return apps.length > 0 && apps.every((app) => isDestroyed(app, moment.ordinal))
}

/** A scheduler can replace instances only while it is running and connected to a master. */
export function canDeploy(moment: TraceMoment, framework: string): boolean {
  const isMasterDown = statesAt(historyOf(moment), 'master', moment.ordinal).includes('down')
  return !isMasterDown && schedulerOutageAt(moment, framework) === null
}

/** Repairs of the cluster, and then rollbacks. With `app`, only its own rollback, and what helps it comes first. */
function repairsFor(moment: TraceMoment, app: Workload | null): readonly Experiment[] {
  const repairs = repairsAt(moment).filter((repair) => !isFutile(moment, repair))
  const workloads = app ? [app] : workloadsUntil(historyOf(moment), moment.ordinal)
  const rollbacks = rollbacksAt(
    moment,
    workloads.filter(({ framework }) => canDeploy(moment, framework)),
  )
  const groups = groupRepairs(moment, [...repairs, ...rollbacks])
  return (app ? mostHelpfulFirst(moment, app, groups, rollbacks[0]) : groups)
    .slice(0, MAX_EXPERIMENTS)
    .map(([action, ...together]) => ({ kind: 'repair', action, ...(together.length > 0 && { together }) }))
}

/** `app` is the subject of the result. No experiment is then aimed at another app. */
export function experimentsAt(moment: TraceMoment, app: Workload | null = null): readonly Experiment[] {
  const repairs = repairsFor(moment, app)
  const has = (...names: string[]): boolean => repairs.some((one) => 'action' in one && names.includes(one.action.do))
  const latestAction = stepAt(historyOf(moment).actions, moment.ordinal)?.action
  // Right after an update, its rollback is the only thing to try.
  const awaitsRollback = has('cancelDeployment', 'updateApp') && latestAction?.do === 'updateApp'
  if (awaitsRollback || has('restartMaster', 'restartScheduler')) return repairs
  const others = possibleExperiments(moment, app, repairs.length > 0)
  return [...repairs, ...others.filter((other) => !wasTried(moment, other))].slice(0, MAX_EXPERIMENTS)
}

/** The experiments for a cluster whose master and schedulers work, best first. */
function possibleExperiments(
  moment: TraceMoment,
  subject: Workload | null,
  needsRepair: boolean,
): readonly Experiment[] {
  const { ordinal, scenario } = moment
  const newestFirst = workloadsUntil(historyOf(moment), ordinal).toReversed()
  if (agentOfRunningTask(newestFirst, ordinal) === undefined) return [] // Nothing runs that an experiment could disturb.
  const workloads = subject ? [subject] : newestFirst
  const agent = agentOfRunningTask(workloads, ordinal)
  const crashMaster: Experiment = { kind: 'crash', action: { do: 'crashMaster' } }
  const compete: Experiment[] = scenario.frameworks.length === 1 && teamSizes(moment) ? [{ kind: 'compete' }] : []
  // While an earlier fault is in effect, we suggest no further change to agents, apps or roles.
  if (needsRepair || agent === undefined) return [crashMaster, ...compete]

  const experiments = subject ? [] : contestExperiments(moment)
  const app = workloads.find((workload) => isStableApp(workload, ordinal))
  const wasRolledBack = app && stepsUntil(app.versions, ordinal).some(({ cause }) => cause === 'rollback')
  // A broken version that cannot launch would only wait for resources.
  if (app && !wasRolledBack && canDeploy(moment, app.framework) && upgradeFits(moment, app))
    experiments.push({ kind: 'brokenVersion', name: app.id, action: brokenVersionOf(moment, app) })
  const powerOff: Experiment = { kind: 'crash', action: { do: 'powerOff', agent } }
  const cutLink: Experiment = { kind: 'cutLink', name: agent, action: { do: 'cutLink', between: ['master', agent] } }
  return [...experiments, powerOff, ...compete, crashMaster, cutLink]
}

/** Mesos shares out only what is free, so a weight or a limit moves the split only while tasks end and others wait. */
function contestExperiments(moment: TraceMoment): Experiment[] {
  const { trace, scenario, ordinal } = moment
  const phase = contestOf(scanOf(trace, scenario))?.phases.findLast(({ firstOrdinal }) => firstOrdinal <= ordinal)
  const waiting = phase?.teams.filter((team) => queuedAt(team, ordinal) > 0) ?? []
  if (!phase || waiting.length < 2) return []
  const tasksEnd = phase.plan().steadyFromMs !== null
  return tasksEnd
    ? tilts(moment, waiting)
    : [{ kind: 'addAgent', action: { do: 'addAgent', agent: nextAgent(moment) } }]
}

/** A weight that favours the first team, and a limit at a third of its tasks. No weight overrides a limit. */
function tilts(moment: TraceMoment, teams: readonly Team[]): Experiment[] {
  const { trace, ordinal } = moment
  const entries = drfOrderAfter(trace, ordinal)?.entries ?? []
  const ranked = teams.flatMap(
    ({ workload }) => entries.find(({ framework }) => framework === workload.framework) ?? [],
  )
  const [job, entry] = [teams[0]?.workload, ranked[0]]
  const hasLimit = ranked.some(({ role }) => Object.keys(quotaAt(trace, ordinal, role)?.limits ?? {}).length > 0)
  if (!job || entry?.framework !== job.framework || hasLimit || ranked.every(({ role }) => role === entry.role))
    return []
  const { framework: name, role } = entry
  const weight = TILT_FACTOR * entry.weight
  const raise: Experiment = { kind: 'weight', name, amount: weight, action: { do: 'setWeight', role, weight } }
  const taskCpus = job.jobParts[0]?.spec.cpus
  const running = job.tasks.filter(({ steps }) => stepAt(steps, ordinal)?.state === 'running').length
  if (!taskCpus || !canHaveQuota(role) || running < 2) return [raise]
  const amount = taskCpus * Math.round(running / TILT_FACTOR)
  return [raise, { kind: 'limit', name, amount, action: roleSettingAction(moment, role, 'limit', amount) }]
}

/** The agent of a task that runs both in the master's view and in fact. Earlier `workloads` are preferred. */
export function agentOfRunningTask(workloads: readonly Workload[], ordinal: number): string | undefined {
  for (const { tasks } of workloads) {
    const running = tasks.findLast(({ steps }) => {
      const step = stepAt(steps, ordinal)
      return step?.state === 'running' && step.discrepancy === null
    })
    if (running) return running.agent
  }
  return undefined
}

/** Whether a workload is an app whose instances all run, with no deployment under way. */
export function isStableApp({ kind, counts }: Workload, ordinal: number): boolean {
  const now = stepAt(counts, ordinal)
  return kind === 'app' && now !== undefined && now.wanted > 0 && now.running >= now.wanted && !now.deploying
}

/** Whether the run has had an action of the experiment's kind. */
function wasTried(moment: TraceMoment, experiment: Experiment): boolean {
  // `possibleExperiments` itself omits `compete` with two frameworks, and `brokenVersion` after a rollback.
  if (!('action' in experiment) || experiment.kind === 'brokenVersion') return false
  return stepsUntil(historyOf(moment).actions, moment.ordinal).some(({ action }) => action.do === experiment.action.do)
}

/** What the caption describes: a result, or else a chapter that the user has opened. */
export interface Described {
  readonly chapter: Chapter
  readonly result: Result | null
}

/** The app in the caption's headline. Null for a component, a batch job or a contest. */
export function describedApp({ trace, scenario }: TraceMoment, { chapter, result }: Described): Workload | null {
  const workload = result ? result.subject : workloadOfChapter(scanOf(trace, scenario), chapter)
  return workload && isApp(workload) ? workload : null
}

/** The app or framework that the caption is about, if it is waiting or keeps failing. */
export function subjectToFix({ chapter: open, result }: Described): Subject | null {
  if (result?.waiting) return result.waiting
  if (result?.interrupted?.isControlPlaneFault) return null // The repair is its fix.
  const chapter = result?.chapter ?? open
  const { owner } = chapter
  if (!owner || !isStuck(chapter)) return null
  return subjectOf(owner)
}

interface Suggestions {
  readonly experiments: readonly Experiment[]
  /** The waiting app or framework whose fixes are listed. */
  readonly fixesFor?: Subject
  /** Whether there may also be a button that compares this run with another one. */
  readonly mayCompare?: boolean
}

/**
 * Decides what to suggest. Repairs are always shown, and come first. Within a chapter (`isAtRow`), only they are.
 * `tested` are the experiments that a worker has tried. While it still does (null), the later ones wait, so that no
 * button moves from under the pointer.
 */
export function suggestionsAt(
  moment: TraceMoment,
  described: Described,
  isAtRow: boolean,
  tested: readonly Experiment[] | null,
): Suggestions {
  if (isAtRow) return { experiments: repairsFor(moment, null) }
  const all = experimentsAt(moment, describedApp(moment, described))
  const repairs = all.filter(({ kind }) => kind === 'repair')
  const others = tested ? [...tested, ...all.slice(repairs.length)].slice(0, MAX_EXPERIMENTS - repairs.length) : []
  const waiting = subjectToFix(described)
  if (waiting === null) return { experiments: [...repairs, ...others], mayCompare: true }
  // A waiting app gets only what helps it. For a batch framework waiting is normal, so it also gets an experiment.
  const extra = 'app' in waiting ? (tested ?? []) : others.slice(0, 1)
  // The last place is kept for the best fix.
  return { experiments: [...repairs, ...extra].slice(0, MAX_EXPERIMENTS - 1), fixesFor: waiting }
}
