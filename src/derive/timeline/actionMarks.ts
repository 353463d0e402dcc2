/** The row of the user's actions and markers. */
import { TRAITS } from '#model/actions/traits.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { changedFields } from '../history/changes.ts'
import { countUntil, stepsUntil } from '../history/steps.ts'
import type { UserAction } from '../history/types.ts'
import type { ItemText, Mark, SeenRun } from './types.ts'

const MAX_CHANGES = 3

/** Labels of an update or rollback that name the version which it made; null for other actions. */
function versionLabels({ history, words, ordinal }: SeenRun, k: number): readonly string[] | null {
  const { action, ordinal: from } = history.actions[k] as UserAction
  if (action.do !== 'updateApp' && action.do !== 'cancelDeployment') return null
  const name = canonicalPath(String(typeof action.app === 'string' ? action.app : action.app['id']))
  const versions = history.workload(name, action.framework)?.versions ?? []
  const version = versions[countUntil(versions, from - 1)]
  // A version after the next action may be the result of that one.
  if (!version || version.ordinal > Math.min(ordinal, history.actions[k + 1]?.ordinal ?? Infinity)) return null
  const { cause, number: n } = version
  if (cause === 'rollback') return [words.t('deed.rollback', { name, n }), words.t('deed.short.rollback')]
  const fields = changedFields(version).map((field) => field.name)
  if (cause !== 'update' || fields.length === 0) return null
  const changes = words.series(fields.slice(0, MAX_CHANGES)) + (fields.length > MAX_CHANGES ? '…' : '')
  return [words.t('deed.update', { name, changes, n }), words.t('deed.short.update')]
}

function actionText(run: SeenRun, k: number): ItemText {
  const { action } = run.history.actions[k] as UserAction
  const what = run.names.action(action)
  const short = TRAITS[action.do].kind === 'launch' ? [run.words.t('deed.short.submit')] : []
  const isDone = action.impossible === undefined
  const labels = isDone ? (versionLabels(run, k) ?? [what, ...short]) : [run.words.t('deed.noEffect', { what })]
  return { labels, detail: labels[0] as string }
}

export function actionMarks(run: SeenRun): readonly Mark[] {
  const actions = stepsUntil(run.history.actions, run.ordinal).map(({ atMs, ordinal }, k): Mark => ({
    variant: 'action',
    fromMs: atMs,
    ordinal,
    text: () => actionText(run, k),
  }))
  const markers = run.markers.map(({ at, ordinal, name }): Mark => ({
    variant: 'marker',
    fromMs: at,
    ordinal,
    text: () => ({ labels: [name], detail: name }),
  }))
  return [...actions, ...markers].sort((a, b) => a.fromMs - b.fromMs)
}
