/** Lists what was changed in a scenario: settings with their values, and actions. */
import { asObject, fieldOf, type Fields, withMemberAt } from '#base/json.ts'
import { changedValues, editsBetween, isSameButForTime } from '#views/compare/edits.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import { parseApp } from '#model/marathon/answer.ts'
import { appJson } from '#model/marathon/write.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { minimalDocument } from '#model/scenario/print.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { actionLabel } from '../acting/actionLabel.ts'
import { replacedDefinition } from '#model/marathon/replacedDefinition.ts'
import { appChangeTexts, type ChangeWords, editorLabel, settingText, shortList, valueText } from './changedFields.ts'
import { setupChangeTexts } from './setupChanges.ts'

const MAX_LINES = 6
/** The parameters that an action's label leaves out. */
const PARAMETERS = ['weight', 'guarantees', 'limits', 'resources']

type Update = Extract<Action, { readonly do: 'updateApp' }>

function storedBefore({ framework, app, atMs }: Update, trace: TraceStore): Fields | undefined {
  return asObject(appAt(trace, framework, String(app['id']), trace.ordinalAt(atMs - 1))?.point.app) ?? undefined
}

function updated(stored: Fields, { app, replace }: Update): Fields {
  const replaced = replace ? replacedDefinition(stored, app) : null
  if (replaced) return replaced
  // An update may repeat the app's whole definition, or leave out what stays the same.
  return changedValues(stored, app)
    .filter(({ right }) => right !== undefined)
    .reduce((definition, { path, right }) => withMemberAt(definition, path, right), stored)
}

function parameterTexts(words: ChangeWords, action: Action, trace: TraceStore): readonly string[] {
  if (action.do === 'addAgent') return Object.entries(action.agent.attributes ?? {}).map((pair) => pair.join(' '))
  if (action.do !== 'updateApp')
    return PARAMETERS.filter((key) => fieldOf(action, key)).map(
      (key) => `${editorLabel(words, key)} ${valueText(words, fieldOf(action, key))}`,
    )
  const stored = storedBefore(action, trace)
  return stored ? appChangeTexts(words, stored, updated(stored, action)) : []
}

/** Apps are compared as Marathon stores them, because a form spells out defaults that the lesson leaves out. */
function eventChangeTexts(words: ChangeWords, before: Action, after: Action, trace: TraceStore): readonly string[] {
  if (before.do === 'updateApp' && after.do === 'updateApp') {
    const stored = storedBefore(after, trace) ?? {}
    return appChangeTexts(words, updated(stored, before), updated(stored, after))
  }
  if (before.do !== 'submitApp' || after.do !== 'submitApp')
    return changedValues(before, after).map((change) => settingText(words, change))
  const [a, b] = [parseApp(before.app), parseApp(after.app)]
  return a.ok && b.ok
    ? appChangeTexts(words, appJson(a.value), appJson(b.value))
    : appChangeTexts(words, before.app, after.app)
}

/** `trace` is the run of `edited`. */
export function changeTexts(
  words: ChangeWords,
  original: ScenarioDocument,
  edited: ScenarioDocument,
  trace: TraceStore,
): readonly string[] {
  const { t } = words.with('changes')
  // The scenario editor leaves out default values, which changes nothing.
  const from = minimalDocument(original)
  const to = minimalDocument(edited)
  const { left, right: added } = editsBetween(from, to)
  const removed = new Set(left)
  const nameOf = (action: Action): string => actionLabel(words, action as ActionDraft)
  const timeOf = ({ atMs = 0 }: Action): string =>
    words.t('unit.s', { n: words.number(atMs / 1000, 1) }).replace(' ', '\u00a0')
  const label = (action: Action): string => t('action', { action: nameOf(action), time: timeOf(action) })
  const actionText = (action: Action): string => {
    const isEdited = (other: Action): boolean => other.atMs === action.atMs && nameOf(other) === nameOf(action)
    const before = [...removed].find(isEdited) ?? [...removed].find((other) => isSameButForTime(other, action))
    if (before) removed.delete(before)
    if (before && !isEdited(before))
      return t('moved', { action: nameOf(action), time: timeOf(action), before: timeOf(before) })
    const details = before ? eventChangeTexts(words, before, action, trace) : parameterTexts(words, action, trace)
    return [label(action), words.series(shortList(words, details))].filter(Boolean).join(words.colon)
  }
  const actionTexts = added.map(actionText)
  const removals = [...removed].map((action) => t('removed', { what: label(action) }))
  return [setupChangeTexts(words, from, to), actionTexts, removals].flatMap((texts) =>
    shortList(words, texts, MAX_LINES),
  )
}
