/** Builds the marks on the timeline's ruler: the actions, the frameworks that start late, and the user's markers. */
import { TRAITS } from '#model/actions/traits.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { startsLate } from '#model/scenario/timedEntries.ts'
import { changedFields, isRollback } from '../history/changes.ts'
import { stepsUntil } from '../history/steps.ts'
import type { UserAction } from '../history/types.ts'
import type { ItemText, Mark, SeenRun } from './types.ts'

const MAX_NAMED_FIELDS = 3

export function actionMarks(run: SeenRun): readonly Mark[] {
  const actions = stepsUntil(run.history.actions, run.ordinal).map(({ action, atMs, ordinal }, actionIndex): Mark => ({
    variant: TRAITS[action.do].kind === 'fault' ? 'fault' : 'action',
    fromMs: atMs,
    ordinal,
    text: () => actionText(run, actionIndex),
    source: { list: 'actions', index: actionIndex },
  }))
  const markers = run.markers.map(({ at, ordinal, name }): Mark => ({
    variant: 'marker',
    fromMs: at,
    ordinal,
    text: () => ({ labels: [name], detail: name }),
  }))
  return [...actions, ...frameworkMarks(run), ...markers].sort((a, b) => a.fromMs - b.fromMs)
}

function frameworkMarks({ scenario, trace, at, words, names }: SeenRun): readonly Mark[] {
  return scenario.frameworks.flatMap((framework, index): Mark | [] => {
    const { id, startAtMs: fromMs } = framework
    if (!startsLate(framework) || fromMs > at) return []
    const what = words.t('mark.framework', { name: names.component(id) })
    const text = (): ItemText => ({ labels: [what, names.component(id)], detail: what })
    return { variant: 'action', fromMs, ordinal: trace.ordinalAt(fromMs), text, source: { list: 'frameworks', index } }
  })
}

/** `labels` are alternatives, longest first: the timeline draws the first that fits. */
function actionText(run: SeenRun, actionIndex: number): ItemText {
  const { action } = run.history.actions[actionIndex] as UserAction
  const what = run.names.action(action)
  if (action.impossible !== undefined) {
    const noEffect = run.words.t('mark.noEffect', { what })
    return { labels: [noEffect], detail: noEffect }
  }
  const appId = action.do === 'submitApp' ? action.app['id'] : undefined
  // Of an id with groups, the last part tells most.
  const short = typeof appId === 'string' ? `/${appId.split('/').at(-1)}` : run.words.t('mark.short.submit')
  const labels = TRAITS[action.do].kind === 'launch' ? [what, short] : [what]
  return versionText(run, actionIndex) ?? { labels, detail: what }
}

/** The text of an update or rollback, with the version which it made; null for other actions. */
function versionText({ history, words, ordinal: lastSeenOrdinal }: SeenRun, actionIndex: number): ItemText | null {
  const { action, ordinal: actionOrdinal } = history.actions[actionIndex] as UserAction
  if (action.do !== 'updateApp' && action.do !== 'cancelDeployment') return null
  const name = canonicalPath(String(typeof action.app === 'string' ? action.app : action.app['id']))
  const versions = history.workload(name, action.framework)?.versions ?? []
  // We take the first version after the action, unless the next action came before it. Ordinals are record indexes.
  const version = versions.find(({ ordinal }) => ordinal >= actionOrdinal)
  const nextActionOrdinal = history.actions[actionIndex + 1]?.ordinal ?? Infinity
  if (!version || version.ordinal > Math.min(lastSeenOrdinal, nextActionOrdinal)) return null
  const { number } = version
  const cause = isRollback(version) ? 'rollback' : version.cause
  if (cause !== 'update' && cause !== 'rollback') return null
  const what = words.t(`mark.${cause}`, { name, n: number })
  const fields = changedFields(version).map((field) => field.name)
  const changes = words.series(fields.slice(0, MAX_NAMED_FIELDS)) + (fields.length > MAX_NAMED_FIELDS ? '…' : '')
  const detail = cause === 'update' && fields.length > 0 ? words.t('mark.changes', { what, changes }) : what
  return { labels: [what, words.t(`mark.short.${cause}`)], detail }
}
