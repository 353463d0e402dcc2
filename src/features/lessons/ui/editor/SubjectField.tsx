/** What a lesson's part highlights (its subjects). Each is chosen from a drop-down, or picked on the page. */
import type { TraceMoment } from '#facts/trace/moment.ts'
import { isAtPart, openPart } from '#features/lessons/store/authoring/editorRun.ts'
import { lessonEditorStore, stopPicking } from '#features/lessons/store/authoring/editorState.ts'
import { partFieldsFor } from '#features/lessons/store/authoring/lessonEdits.ts'
import { type Part, showsResultDiagram, type Subject, subjectsOf } from '#model/lesson/document.ts'
import { LESSON_LIMITS } from '#model/lesson/limits.ts'
import { type ReactNode, useMemo } from 'react'
import { Button, IconButton } from '#ui/widgets/Button.tsx'
import { SelectField } from '#ui/widgets/Field.tsx'
import { useApp, useSession } from '#ui/widgets/context.ts'
import { AddButton } from './fields.tsx'
import styles from './form.module.css'
import { LISTED_KINDS, subjectKey, subjectName, type SubjectOption, subjectOptions } from './subjects.ts'
import { focusAfterRender, type PartChange, useEditor, useEditorWords } from './useEditor.ts'
import { clearSelection } from './useSubjectPicking.ts'

/** The diagram row at which the part pauses. Its key is ''. */
const DEFAULT_SUBJECT: Subject = { kind: 'row' }

interface SubjectFieldProps {
  readonly subject: Subject
  /** Its index among the part's subjects. */
  readonly index: number
  readonly options: readonly SubjectOption[]
  readonly defaultLabel: string
  readonly onChange: (subject: Subject) => void
}

function SubjectField({ subject, index, options, defaultLabel, onChange }: SubjectFieldProps): ReactNode {
  const words = useEditorWords()
  const { t } = words
  const value = subjectKey(subject)
  const find = (key: string) => options.find((option) => subjectKey(option.subject) === key)
  return (
    <SelectField
      label={index === 0 ? t('subject') : t('subject.nth', { n: index + 1 })}
      name={index === 0 ? 'subject' : `subject${index}`}
      value={value}
      onChange={(key) => onChange(find(key)?.subject ?? DEFAULT_SUBJECT)}
    >
      <option value="">{defaultLabel}</option>
      {value !== '' && !find(value) ? <option value={value}>{subjectName(words, subject, options)}</option> : null}
      {LISTED_KINDS.map((kind) => {
        const optionsOfKind = options.filter((option) => option.subject.kind === kind)
        return optionsOfKind.length === 0 ? null : (
          <optgroup key={kind} label={t(`subjects.${kind}`)}>
            {optionsOfKind.map((option) => (
              <option key={subjectKey(option.subject)} value={subjectKey(option.subject)}>
                {option.label}
              </option>
            ))}
          </optgroup>
        )
      })}
    </SelectField>
  )
}

/** Goes to the part's moment, where the next click on the page replaces the subject with this `index`. */
function PickButton({ index }: { readonly index: number }): ReactNode {
  const app = useApp()
  const { t } = useEditorWords()
  const isPicking = useEditor((state) => state.pickingIndex === index)
  const isMomentMissing = useEditor((state) => state.isMomentMissing)
  const toggle = (): void => {
    if (isPicking) return stopPicking(app)
    const editor = lessonEditorStore(app)
    app.intents.setPlaying(false)
    clearSelection(app)
    if (!isAtPart(app)) openPart(app, editor.getState().part)
    editor.setState({ pickingIndex: index })
  }
  return (
    <Button
      name={`pick${index}`}
      variant={isPicking ? 'primary' : 'outline'}
      aria-pressed={isPicking}
      disabled={isMomentMissing}
      onClick={toggle}
    >
      {t('subject.pick')}
    </Button>
  )
}

interface SubjectFieldsProps {
  readonly part: Part
  readonly moment: TraceMoment | null
  readonly onChange: PartChange
}

export function SubjectFields({ part, moment, onChange }: SubjectFieldsProps): ReactNode {
  const words = useEditorWords()
  const view = useSession((session) => session.view)
  const { subject: only, subjects: several } = part
  const subjects = useMemo(() => subjectsOf({ subject: only, subjects: several }), [only, several])
  const options = useMemo(
    () => (moment ? subjectOptions(words, moment, view, subjects) : []),
    [words, moment, view, subjects],
  )
  const defaultLabel = words.t(showsResultDiagram(part) ? 'subject.result' : 'subject.default')
  const change = (next: readonly Subject[]): void => onChange(partFieldsFor(next))
  const add = (): void => {
    change([...subjects, DEFAULT_SUBJECT])
    focusAfterRender(`[name=subject${subjects.length}]`)
  }
  const remove = (index: number): void => {
    change(subjects.toSpliced(index, 1))
    focusAfterRender('[name=subject]')
  }
  return (
    <>
      {subjects.map((subject, i) => (
        // oxlint-disable-next-line react/no-array-index-key -- a field keeps the focus while its subject changes
        <div key={i} className={styles.subject}>
          <SubjectField
            {...{ subject, options, defaultLabel }}
            index={i}
            onChange={(next) => change(subjects.with(i, next))}
          />
          <PickButton index={i} />
          {subjects.length > 1 ? (
            <IconButton icon="cross" label={words.t('subject.remove', { n: i + 1 })} onClick={() => remove(i)} />
          ) : null}
        </div>
      ))}
      {subjects.length < LESSON_LIMITS.subjects ? (
        <AddButton name="addSubject" label={words.t('subject.add')} onClick={add} />
      ) : null}
    </>
  )
}
