/** The controls of the app form that a task needs, found with the form's own list of fields. */
import { asObject } from '#base/json.ts'
import type { Words } from '#content/locales/words.ts'
import { type AppJson, keysWithoutField, SECTIONS } from '#ui/panels/act/submit/appForm.ts'
import type { Control } from './taskRoute.ts'

const inDialog = (selector: string, label: string): Control => ({
  selector: `[role=dialog] ${selector}`,
  labels: [label],
})

/** A variable or label has no field until the learner has added its row. */
function rowControls(words: Words, kind: 'variable' | 'label', rows: unknown): readonly Control[] {
  const { t } = words.with('submit')
  return Object.entries(asObject(rows) ?? {}).map(([name, value]) => ({
    ...inDialog('label', t('rows.valueOf', { name })),
    wanted: String(value),
    fallback: inDialog('fieldset button', t(`rows.add.${kind}`)),
  }))
}

/** `change` has the keys that the task's solution sets. The last control on the screen is marked, so the order is reversed. */
export function appFormControls(words: Words, change: AppJson): readonly Control[] {
  const { t, maybe } = words.with('submit')
  const json = [inDialog('[role=tab]', t('submit.json')), inDialog('label', t('submit.json'))]
  if (keysWithoutField(change).length > 0) return json
  const fields = SECTIONS.flatMap((section) => section.fields)
    .filter(({ id, read }) => id !== 'id' && read(change) !== read({}))
    .flatMap(({ id, read }) => {
      if (id === 'variables') return rowControls(words, 'variable', change['env'])
      if (id === 'labels') return rowControls(words, 'label', change['labels'])
      return { ...inDialog('label', maybe(`submit.${id}`, {}, id)), wanted: read(change) }
    })
  return [inDialog('button', t('submit.update')), ...fields.toReversed()]
}
