/**
 * Writes an app's status line for the app list: “2 of 3 running”, followed by what is wrong with the rest. Of an app's
 * counts, `running` is the ready instances of the current version, `serving` the ready ones of any version, and `old`
 * the instances of earlier versions.
 */
import { APP_TEXTS } from '#content/locales/features/apps.ts'
import type { Words } from '#content/locales/words.ts'
import { type AppState, countInstancesInState, type LiveTask } from '#derive/history/appState.ts'

interface Names {
  /** Display name of the app's framework. */
  readonly framework: string
  /** The cause of its wait in a few words, if one is known. */
  readonly cause: string | null
}

function agentsIn({ tasks }: AppState, state: LiveTask['state']): readonly string[] {
  return [...new Set(tasks.filter((task) => task.isCurrent && task.state === state).map(({ agent }) => agent))]
}

/** Text for instances that the master counts as running, although they are dead or cut off; null if there are none. */
function unconfirmedText(words: Words, { counts, tasks }: AppState): string | null {
  const { t } = words.with(APP_TEXTS)
  if (counts.unconfirmed === 0) return null
  const dead = new Set(tasks.filter(({ discrepancy }) => discrepancy === 'dead').map(({ instance }) => instance)).size
  return dead > 0 ? t('dead', { count: dead }) : t('cutOff', { count: counts.unconfirmed })
}

/** Why instances are missing: “1 fails its health check”, “starting on agent-1”, “waiting: …”. */
function missingText(words: Words, state: AppState, cause: string | null): string {
  const { t } = words.with(APP_TEXTS)
  for (const name of ['unhealthy', 'checking'] as const) {
    const count = countInstancesInState(state, name)
    if (count > 0) return t(name, { count })
  }
  const [agent, ...otherAgents] = agentsIn(state, 'launching')
  if (agent !== undefined) return otherAgents.length === 0 ? t('startsOn', { agent }) : t('starts')
  const unreachable = countInstancesInState(state, 'unreachable')
  if (unreachable > 0) return t('unreachable', { count: unreachable })
  return cause === null ? t('waits') : t('waitsFor', { cause })
}

/** The app's most serious problem, or null. */
function troubleText(words: Words, state: AppState, { framework, cause }: Names): string | null {
  const { t } = words.with(APP_TEXTS)
  const { running, old, wanted } = state.counts
  const { schedulerOutage, isCrashLooping, isHanging: oldInstanceWontStop } = state
  if (schedulerOutage !== null) return t(`scheduler.${schedulerOutage}`, { framework })
  if (isCrashLooping) return t('failing')
  if (oldInstanceWontStop && running >= wanted && state.counts.unconfirmed === 0) return t('hanging')
  // During an upgrade, “new version: 0 of 4 ready” already says that the new instances await their checks.
  const checking = old > 0 ? countInstancesInState(state, 'checking') : 0
  return unconfirmedText(words, state) ?? (running + checking < wanted ? missingText(words, state, cause) : null)
}

/** “new version: 1 of 3 ready” in an upgrade, “1 of 3 ready” if more run but are not ready, else “1 of 3 running”. */
function countText(words: Words, state: AppState): string {
  const { t } = words.with(APP_TEXTS)
  const { wanted, running, serving, old } = state.counts
  if (old > 0 && serving > running) return t('newReady', { running, wanted })
  const notReady = countInstancesInState(state, 'checking') + countInstancesInState(state, 'unhealthy')
  return t(notReady > 0 ? 'ready' : 'running', { running, wanted })
}

export function appStatusLine(words: Words, state: AppState, names: Names): string {
  const { t } = words.with(APP_TEXTS)
  const { wanted, running, serving, old } = state.counts
  if (wanted === 0) return t(state.tasks.length > 0 ? 'stopping' : 'stopped')
  // “2 old instances are serving”. After scaling down, instances of the current version are `leaving` instead.
  const outgoingText = serving > running ? t(old > 0 ? 'old' : 'leaving', { count: serving - running }) : null
  const remarks = [troubleText(words, state, names), outgoingText].filter((remark) => remark !== null)
  if (remarks.length > 0) return remarks.reduce((first, rest) => t('and', { first, rest }), countText(words, state))
  // All is well: “3 of 3 running on agent-1”, or “… on 2 agents”.
  const agents = agentsIn(state, 'running')
  if (agents[0] === undefined) return countText(words, state)
  if (agents.length === 1) return t('runningOn', { running, wanted, agent: agents[0] })
  return t('runningOnSeveral', { running, wanted, agents: agents.length })
}
