/**
 * Writes an app's status line for the head of its track: how many instances really serve, then the most serious problem.
 * For example: “3 of 3 serving (2 old); starting on agent-1”. What others believe is left to the track beside it.
 */
import type { Words } from '#content/locales/words.ts'
import { isRestartAt } from '#facts/history/steps.ts'
import { frameworkName } from '#narration/text/names.ts'
import {
  type AppState,
  type InstanceKind,
  instancesOfKind,
  isUpgradeStuck,
  isUpgrading,
  type SchedulerOutage,
} from '#facts/why/appState.ts'

/** The same status for less and less space. */
export interface StatusText {
  readonly full: string
  /** The numbers, and the problem in a few words. */
  readonly brief?: string
  readonly short: string
  readonly numbers?: string
}

/** `cause`: why the app waits, in a few words, if that is known. */
export function appStatusText(words: Words, app: AppState, cause: string | null): StatusText {
  const { t } = words.with('apps')
  const { serving, schedulerOutage, counts, workload } = app
  const { wanted } = counts
  if (wanted === 0 && !(serving > 0 && (app.isHanging || countOf(app, 'cutOff') > 0))) {
    const full = t(app.isHanging ? 'stopHangs' : app.instances.length > 0 ? 'stopping' : 'stopped')
    return { full, short: full }
  }
  const short = countText(words, app)
  const numbers = serving > wanted ? t('servingOnly', { serving }) : t('numbers', { running: serving, wanted })
  const first = withOldCount(words, app, short)
  if (schedulerOutage !== null) {
    const text = { full: first, short, numbers }
    return withSchedulerOutage(words, text, schedulerOutage, workload.framework)
  }
  const rest = problemText(words, app, cause)
  const full = rest === null ? (placementText(words, app) ?? first) : t('and', { first, rest })
  if (!isUpgrading(app)) return { full, short, numbers }
  const doing = isRestartAt(workload, counts.ordinal) ? 'restarting' : 'upgrading'
  const brief = t('and', { first: numbers, rest: t(isUpgradeStuck(app) ? 'upgradeStuckShort' : doing) })
  return { full, brief, short, numbers }
}

/** The count stays in every form: tasks keep running without their scheduler, and the diagram shows the outage too. */
export function withSchedulerOutage(
  words: Words,
  { full, short, numbers = short }: StatusText,
  outage: SchedulerOutage,
  id: string,
): StatusText {
  const { t } = words.with('apps')
  const framework = frameworkName(id)
  const remark = t(`schedulerShort.${outage}`, { framework })
  return {
    full: t('and', { first: full, rest: t(`scheduler.${outage}`, { framework }) }),
    brief: t('and', { first: numbers, rest: remark }),
    short,
    numbers,
  }
}

const countOf = (app: AppState, kind: InstanceKind): number => instancesOfKind(app, kind).length

const verbOf = ({ hasUnreported }: AppState) => (hasUnreported ? 'started' : 'running')

const UNUSUAL_KINDS: readonly InstanceKind[] = ['old', 'cutOff', 'dead', 'unhealthy', 'checking']

/** “Running” would be ambiguous if some instances run without serving, or count as running without doing so. */
function countText(words: Words, app: AppState): string {
  const { t } = words.with('apps')
  const [running, { wanted }] = [app.serving, app.counts]
  if (running > wanted) return t('surplus', { serving: running, wanted })
  return t(UNUSUAL_KINDS.some((kind) => countOf(app, kind) > 0) ? 'serving' : verbOf(app), { running, wanted })
}

export function withOldCount(words: Words, app: AppState, all: string): string {
  const count = countOf(app, 'old')
  if (count === 0 || app.instances.some(({ awaitsRollback }) => awaitsRollback)) return all
  return words.with('apps').t(count === app.serving ? 'allOld' : 'someOld', { all, count })
}

const agentsOf = (app: AppState, kind: InstanceKind): readonly string[] => [
  ...new Set(instancesOfKind(app, kind).map(({ agent }) => agent)),
]

/** “3 of 3 running on agent-1”, or “… on 2 agents”; null unless all is well. */
function placementText(words: Words, app: AppState): string | null {
  const { t } = words.with('apps')
  const [agent, ...others] = agentsOf(app, 'serving')
  const params = { running: app.serving, wanted: app.counts.wanted }
  if (agent === undefined || params.running !== params.wanted || countOf(app, 'old') > 0) return null
  return others.length === 0
    ? t(`${verbOf(app)}On`, { ...params, agent })
    : t(`${verbOf(app)}OnSeveral`, { ...params, agents: others.length + 1 })
}

/** The app's most serious problem, or null. */
export function problemText(words: Words, app: AppState, cause: string | null): string | null {
  const { t } = words.with('apps')
  const firstOf = (...kinds: readonly ('dead' | 'cutOff' | 'unhealthy' | 'checking' | 'leaving')[]) => {
    const kind = kinds.find((one) => countOf(app, one) > 0)
    return kind ? t(kind, { count: countOf(app, kind) }) : null
  }
  const isNewVersion = isUpgrading(app)
  if (app.isCrashLooping && app.hasFinished) return t('finishing')
  if (app.isCrashLooping) return t(isNewVersion ? 'newFailing' : 'failing')
  if (app.isHanging) return t('hanging')
  if (isUpgradeStuck(app)) return cause === null ? t('upgradeStuck') : t('upgradeStuckFor', { cause })
  const trouble = firstOf('dead', 'cutOff', 'unhealthy')
  if (trouble !== null) return trouble
  if (app.serving - countOf(app, 'old') >= app.counts.wanted) return firstOf('leaving')
  const checking = countOf(app, 'checking')
  if (checking > 0) return t(isNewVersion ? 'newChecking' : 'checking', { count: checking })
  const [agent, ...otherAgents] = agentsOf(app, 'starting')
  if (agent !== undefined) return otherAgents.length === 0 ? t('startsOn', { agent }) : t('starts')
  const unreachable = countOf(app, 'unreachable')
  if (unreachable > 0) return t('unreachable', { count: unreachable })
  return cause === null ? t('waits') : t('waitsFor', { cause })
}
