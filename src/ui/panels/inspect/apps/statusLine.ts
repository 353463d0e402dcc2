/** Writes an app's status line for the app list: “2 of 3 running”, followed by what is wrong with the rest. */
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

function missingText(words: Words, state: AppState, cause: string | null): string {
  const { t } = words.with(APP_TEXTS)
  for (const name of ['unhealthy', 'checking'] as const) {
    const count = countInstancesInState(state, name)
    if (count > 0) return t(name, { count })
  }
  const [only, ...others] = agentsIn(state, 'launching')
  if (only !== undefined) return others.length === 0 ? t('startsOn', { agent: only }) : t('starts')
  const unreachable = countInstancesInState(state, 'unreachable')
  if (unreachable > 0) return t('unreachable', { count: unreachable })
  return cause === null ? t('waits') : t('waitsFor', { cause })
}

function troubleText(words: Words, state: AppState, { framework, cause }: Names): string | null {
  const { t } = words.with(APP_TEXTS)
  const { running, old, wanted } = state.counts
  if (state.scheduler !== null) return t(`scheduler.${state.scheduler}`, { framework })
  if (state.isLooping) return t('failing')
  if (state.isHanging && running >= wanted && state.counts.unconfirmed === 0) return t('hanging')
  // During an upgrade, “new version: 0 of 4 ready” already says that the new instances await their checks.
  const checking = old > 0 ? countInstancesInState(state, 'checking') : 0
  return unconfirmedText(words, state) ?? (running + checking < wanted ? missingText(words, state, cause) : null)
}

/** `running` counts ready instances of the current version, `serving` those of any version. */
export function appStatusLine(words: Words, state: AppState, names: Names): string {
  const { t } = words.with(APP_TEXTS)
  const { wanted, running, serving, old } = state.counts
  if (wanted === 0) return t(state.tasks.length > 0 ? 'stopping' : 'stopped')
  // An instance that is about to be killed still serves, but need not be of an old version.
  const outgoingText = serving > running ? t(old > 0 ? 'old' : 'leaving', { count: serving - running }) : null
  const remarks = [troubleText(words, state, names), outgoingText].filter((remark) => remark !== null)
  const [only, ...others] = agentsIn(state, 'running')
  // Instances that fail or await a check run too, but are not counted.
  const plainKey =
    countInstancesInState(state, 'checking') + countInstancesInState(state, 'unhealthy') > 0 ? 'ready' : 'running'
  const countKey = old > 0 && outgoingText !== null ? 'newReady' : plainKey
  if (remarks.length > 0 || only === undefined)
    return remarks.reduce((first, rest) => t('and', { first, rest }), t(countKey, { running, wanted }))
  if (others.length === 0) return t('runningOn', { running, wanted, agent: only })
  return t('runningOnSeveral', { running, wanted, agents: others.length + 1 })
}
