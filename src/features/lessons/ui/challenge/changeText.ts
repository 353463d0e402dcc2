/** Lists what a learner has changed in a challenge's scenario: settings with their values, and actions. */
import { asObject, fieldOf, withMemberAt } from '#base/json.ts'
import type { Words } from '#content/locales/words.ts'
import { changedValues, editsBetween } from '#views/compare/edits.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import { parseApp } from '#model/marathon/answer.ts'
import { appJson } from '#model/marathon/write.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { minimalDocument } from '#model/scenario/print.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { actionLabel } from '#ui/acting/actionLabel.ts'
import { replacedDefinition } from '#features/lessons/facts/replacedDefinition.ts'
import { appChangeTexts, editorLabel, settingText, valueText } from './changedFields.ts'
import { timeText } from './goalText.ts'

const MAX_LISTED = 3
/** The parameters that an action's label leaves out. */
const PARAMETERS = ['weight', 'guarantees', 'limits', 'resources']

function shortList(words: Words, texts: readonly string[]): readonly string[] {
  const count = texts.length - MAX_LISTED
  return count > 1 ? [...texts.slice(0, MAX_LISTED), words.with('challenge').t('change.more', { count })] : texts
}

function parameterTexts(words: Words, action: Action, trace: TraceStore): readonly string[] {
  if (action.do === 'addAgent') return Object.entries(action.agent.attributes ?? {}).map((pair) => pair.join(' '))
  if (action.do !== 'updateApp')
    return PARAMETERS.filter((key) => fieldOf(action, key)).map(
      (key) => `${editorLabel(words, key)} ${valueText(words, fieldOf(action, key))}`,
    )
  const stored = appAt(trace, action.framework, String(action.app['id']), trace.ordinalAt(action.atMs - 1))
  const before = asObject(stored?.point.app)
  if (!before) return []
  const replaced = action.replace ? replacedDefinition(before, action.app) : null
  if (replaced) return appChangeTexts(words, before, replaced)
  // An update may repeat the app's whole definition, or leave out what stays the same.
  const after = changedValues(before, action.app)
    .filter(({ right }) => right !== undefined)
    .reduce((app, { path, right }) => withMemberAt(app, path, right), before)
  return appChangeTexts(words, before, after)
}

/** Apps are compared as Marathon stores them, because a form spells out defaults that the lesson leaves out. */
function eventChangeTexts(words: Words, before: Action, after: Action): readonly string[] {
  if (before.do !== 'submitApp' || after.do !== 'submitApp')
    return changedValues(before, after).map((change) => settingText(words, change))
  const [a, b] = [parseApp(before.app), parseApp(after.app)]
  return a.ok && b.ok
    ? appChangeTexts(words, appJson(a.value), appJson(b.value))
    : appChangeTexts(words, before.app, after.app)
}

const isSameEvent = (a: Action, b: Action): boolean => a.do === b.do && a.atMs === b.atMs

/** `trace` is the run of `edited`. */
export function changeTexts(
  words: Words,
  original: ScenarioDocument,
  edited: ScenarioDocument,
  trace: TraceStore,
): readonly string[] {
  const { t } = words.with('challenge')
  // The scenario editor leaves out default values, which changes nothing.
  const [from, to] = [minimalDocument(original), minimalDocument(edited)]
  const { left: removed, right: added, keys } = editsBetween(from, to)
  const label = (action: Action): string =>
    t('change.action', { action: actionLabel(words, action as ActionDraft), time: timeText(action.atMs, words) })
  const actionText = (action: Action): string => {
    const before = removed.find((other) => isSameEvent(other, action))
    const details = before ? eventChangeTexts(words, before, action) : parameterTexts(words, action, trace)
    return [label(action), words.series(shortList(words, details))].filter(Boolean).join(words.colon)
  }
  const settings = keys.flatMap((key) => changedValues(fieldOf(from, key), fieldOf(to, key), [key], key))
  const deleted = removed.filter((action) => !added.some((other) => isSameEvent(other, action)))
  return [
    settings.map((change) => settingText(words, change)),
    added.map(actionText),
    deleted.map((action) => t('change.removed', { action: label(action) })),
  ].flatMap((texts) => shortList(words, texts))
}
