/** Says how a learner's action differs from the one that a task asks for, in the words of the form that they used. */
import type { Words } from '#content/locales/words.ts'
import type { Difference } from '#features/lessons/narration/unaskedChanges.ts'
import { appKeyLabel } from '#ui/changes/changedFields.ts'

/** The checkbox that gives a key of an action the asked value, if there is one. */
function checkboxLabel(words: Words, key: string, asked: string): string | null {
  if (key === 'force' && asked === 'true') return words.with('submit').t('submit.force')
  return key.endsWith('.simulate.obeysStop') && asked === 'false' ? words.with('work').t('ignoresStop') : null
}

/** A key without a field of its own can only have been set in the JSON, and keeps its path. */
function fieldLabel(words: Words, key: string): string {
  if (key === 'process.metadata.name') return words.with('work').t('name')
  if (key === 'process.spec.instance') return words.with('work').t('count.process')
  const appKey = key.replace(/^app\./, '')
  const inActionForm = words.with('operate').maybe(`key.${key}`, {}, key)
  return appKeyLabel(words, appKey.split('.')) ?? words.with('submit').maybe(`submit.${appKey}`, {}, inActionForm)
}

export function nearMissText(words: Words, difference: Difference | null): string {
  const { t } = words.with('lessons')
  if (!difference) return t('nearMiss')
  if (!('key' in difference)) return t(`nearMiss.${difference.is}`)
  const key = fieldLabel(words, difference.key)
  if (difference.is === 'unasked') return t('nearMiss.unasked', { key })
  const label = checkboxLabel(words, difference.key, difference.asked)
  if (label !== null) return t('nearMiss.unticked', { label })
  return t(difference.given === '""' ? 'nearMiss.unset' : 'nearMiss.value', { ...difference, key })
}
