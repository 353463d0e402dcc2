/** Editor form for a lesson's ending: its takeaways, and the What if and the challenge that it offers. */
import { documentText } from '#content/locales/documentText.ts'
import { CHALLENGES } from '#features/lessons/content/gallery/lessons.ts'
import { type Changes, withChangedKeys } from '#features/lessons/store/authoring/lessonEdits.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { LESSON_LIMITS } from '#model/lesson/limits.ts'
import { isSettingId, SETTING_IDS } from '#model/settings/ids.ts'
import type { ReactNode } from 'react'
import { CheckField } from '#ui/widgets/CheckField.tsx'
import { SelectField } from '#ui/widgets/Field.tsx'
import { useWords } from '#ui/widgets/context.ts'
import { AddButton, Folded, TextField } from './fields.tsx'
import { PartSelect } from './PartSelect.tsx'
import { focusAfterRender, type OnChange, useEditorWords } from './useEditor.ts'

interface EndingFormProps {
  readonly lesson: Lesson
  readonly onChange: OnChange<Changes<Lesson>>
}

/** None, the known ids, and any other value that a file has set. */
const optionsWith = (ids: readonly string[], value: string): readonly string[] => [...new Set(['', ...ids, value])]

function NextFields({ lesson: { next = {}, parts }, onChange }: EndingFormProps): ReactNode {
  const { t, lang, colon } = useEditorWords()
  const settingWords = useWords('whatIf')
  const { setting = '', challenge = '', choices = [] } = next
  const change: OnChange<Changes<typeof next>> = (changes, field) => {
    const changed = withChangedKeys(next, changes)
    onChange({ next: Object.keys(changed).length > 0 ? changed : undefined }, field)
  }
  const settingName = (option: string): string => {
    const [id = '', ...subject] = option.split(':')
    return isSettingId(id) ? [settingWords.t(`name.${id}`), ...subject].join(colon) : option
  }
  const challengeName = (id: string): string => documentText(CHALLENGES.find((one) => one.id === id)?.title ?? id, lang)
  return (
    <>
      <SelectField
        label={t('next.setting')}
        value={setting}
        options={optionsWith(SETTING_IDS, setting)}
        nameOf={(option) => settingName(option) || t('next.none')}
        onChange={(option) => change(option ? { setting: option } : { setting: undefined, part: undefined })}
      />
      {setting ? (
        <PartSelect
          label={t('next.part')}
          parts={parts}
          first={1}
          defaultName={t('next.lastPart')}
          value={next.part}
          onChange={(part) => change({ part })}
        />
      ) : null}
      <SelectField
        label={t('next.challenge')}
        value={challenge}
        options={optionsWith(
          CHALLENGES.map(({ id }) => id),
          challenge,
        )}
        nameOf={(option) => challengeName(option) || t('next.none')}
        onChange={(option) => change({ challenge: option || undefined })}
      />
      {choices.map((choice, index) => (
        <TextField
          key={index}
          name={`choice${index}`}
          label={t('next.choice', { n: index + 1 })}
          placeholder={t('next.choiceHint')}
          of={choice}
          field="text"
          onChange={({ text }, field) => change({ choices: choices.with(index, { ...choice, text }) }, field)}
        />
      ))}
    </>
  )
}

export function EndingForm({ lesson, onChange }: EndingFormProps): ReactNode {
  const { t } = useEditorWords()
  const { takeaways = [] } = lesson
  const add = (): void => {
    onChange({ takeaways: [...takeaways, ''] })
    focusAfterRender(`[name=takeaway${takeaways.length}]`)
  }
  return (
    <Folded title={t('ending')}>
      {takeaways.map((takeaway, index) => (
        <TextField
          key={index}
          name={`takeaway${index}`}
          label={t('takeaway', { n: index + 1 })}
          placeholder={t('takeaway.hint')}
          of={{ text: takeaway }}
          field="text"
          onChange={({ text }, field) => onChange({ takeaways: takeaways.with(index, text) }, field)}
          isLong
        />
      ))}
      {takeaways.length < LESSON_LIMITS.takeaways ? <AddButton label={t('takeaway.add')} onClick={add} /> : null}
      <CheckField
        label={t('showsScore')}
        checked={lesson.showsScore !== false}
        onChange={(isOn) => onChange({ showsScore: isOn ? undefined : false })}
      />
      <NextFields lesson={lesson} onChange={onChange} />
    </Folded>
  )
}
