/** Form for one part of a lesson: its texts, where the run stops, what is highlighted (subjects), and its exercises. */
import { resultAt } from '#narration/result/result.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { openPart } from '#features/lessons/store/authoring/editorRun.ts'
import { type Lesson, type Part, subjectsOf, type Task } from '#model/lesson/document.ts'
import { viewOfPart } from '#model/lesson/lessonView.ts'
import { shownCursor } from '#store/playback/selectedRow.ts'
import type { Cursor } from '#store/session/session.ts'
import { type ReactNode, useMemo } from 'react'
import { Button } from '#ui/widgets/Button.tsx'
import { CheckField } from '#ui/widgets/CheckField.tsx'
import { useApp, useBranch, useSession } from '#ui/widgets/context.ts'
import { newGoal } from './conditions.ts'
import { AddButton, Folded, Section, TextField } from './fields.tsx'
import { FlowFields } from './FlowFields.tsx'
import styles from './form.module.css'
import { GoalForm } from './GoalForm.tsx'
import { movePartHere } from './newParts.ts'
import { NEW_QUESTION, QuestionForm } from './QuestionForm.tsx'
import { SubjectFields } from './SubjectField.tsx'
import { focusAfterRender, type OnChange, useEditor, useEditorWords, usePartChange } from './useEditor.ts'

interface PartFormProps {
  readonly lesson: Lesson
  readonly index: number
  /** The playback position at which the part stops the run; null if the run no longer has that moment. */
  readonly stop: Cursor | null
}

/** Offers to move the part to the cursor, or the cursor back to the part, once the two differ. */
function MomentControls({ lesson, index, stop }: PartFormProps): ReactNode {
  const app = useApp()
  const words = useEditorWords()
  const { t } = words
  const isMomentMissing = useEditor((state) => state.isMomentMissing)
  // The kind of diagram and its level of detail, if the lesson prescribes them.
  const { figure, depth, isFlow = false } = viewOfPart(lesson, index)
  const isCursorAtPart = useSession((session) => {
    const { view } = session
    const isSameFigure = figure === undefined || (figure === view.figure && isFlow === Boolean(view.isFlow))
    const isSameDepth = view.figure !== 'sequence' || (depth ?? view.depth) === view.depth
    return shownCursor(session).ordinal === stop?.ordinal && isSameFigure && isSameDepth
  })
  const movePartToCursor = (): void => {
    movePartHere(app, words, index)
    focusAfterRender('[name=subject]')
  }
  if (isCursorAtPart) return null
  return (
    <>
      {isMomentMissing ? <p className={styles.warning}>{t('part.lost')}</p> : null}
      <div className={styles.buttons}>
        {isMomentMissing ? null : <Button onClick={() => openPart(app, index)}>{t('part.show')}</Button>}
        <Button onClick={movePartToCursor}>{t('part.move')}</Button>
      </div>
    </>
  )
}

/** A `Task` here is an action that the learner must perform, not a Mesos task. */
function TaskForm({ task, onChange }: Readonly<{ task: Task; onChange: OnChange<Task | undefined> }>): ReactNode {
  const { t } = useEditorWords()
  const change: OnChange<Partial<Task>> = (changes, field) => onChange({ ...task, ...changes }, field)
  return (
    <Section title={t('task')} removeLabel={t('task.remove')} onRemove={() => onChange(undefined)}>
      <TextField of={task} field="text" onChange={change} name="task" label={t('task')} isBare />
      <TextField of={task} field="hint" onChange={change} name="taskHint" label={t('task.hint')} isLong />
    </Section>
  )
}

function ResultPreview({ moment }: { readonly moment: TraceMoment }): ReactNode {
  const words = useEditorWords()
  const result = useMemo(() => resultAt(moment, words), [moment, words])
  return <p className={result ? 'muted' : styles.warning}>{result?.headline ?? words.t('part.noResult')}</p>
}

function RareFields({ lesson, index }: Omit<PartFormProps, 'stop'>): ReactNode {
  const { t } = useEditorWords()
  const change = usePartChange(index)
  const part = lesson.parts[index] as Part
  return (
    <>
      <Folded title={t('part.labels')}>
        <TextField of={part} field="button" onChange={change} label={t('part.button')} />
        {viewOfPart(lesson, index).isFlow ? <FlowFields part={part} onChange={change} /> : null}
      </Folded>
      <Folded title={t('part.notes')}>
        <TextField of={part} field="notes" onChange={change} label={t('part.notes')} isBare isLong />
      </Folded>
    </>
  )
}

export function PartForm({ lesson, index, stop }: PartFormProps): ReactNode {
  const { t } = useEditorWords()
  const change = usePartChange(index)
  const part = lesson.parts[index] as Part
  const { question, task, goal } = part
  const [trace, scenario] = [useBranch((branch) => branch.trace), useBranch((branch) => branch.scenario)]
  const { ordinal, at = 0 } = stop ?? {}
  const moment = useMemo(
    () => (ordinal === undefined ? null : { trace, scenario, ordinal, at }),
    [trace, scenario, ordinal, at],
  )
  const addQuestion = (): void => {
    change({ question: NEW_QUESTION })
    focusAfterRender('[name=question]')
  }
  const addGoal = (): void => {
    // The learner is about to change the run, so its result would soon be out of date.
    const withoutResult = part.generated?.includes('showsResult') && { showsResult: undefined }
    change({
      ...withoutResult,
      goal: newGoal(
        { trace, scenario },
        subjectsOf(part).find(({ kind }) => kind !== 'row'),
      ),
    })
    focusAfterRender('[name=condition1]')
  }
  return (
    <div className={styles.form}>
      <TextField of={part} field="title" onChange={change} label={t('part.title')} />
      <TextField
        of={part}
        field="text"
        onChange={change}
        label={t('part.text')}
        placeholder={t('part.textHint')}
        isLong
      />
      <SubjectFields part={part} moment={moment} onChange={change} />
      <MomentControls lesson={lesson} index={index} stop={stop} />
      <CheckField
        label={t('part.showsResult')}
        checked={part.showsResult === true}
        onChange={(isOn) => change({ showsResult: isOn || undefined })}
      />
      {part.showsResult && moment ? <ResultPreview moment={moment} /> : null}
      {question ? <QuestionForm question={question} parts={lesson.parts} index={index} onChange={change} /> : null}
      {task ? <TaskForm task={task} onChange={(next, field) => change({ task: next }, field)} /> : null}
      {goal ? <GoalForm lesson={lesson} goal={goal} onChange={(next, field) => change({ goal: next }, field)} /> : null}
      <div className={styles.buttons}>
        {question ? null : <AddButton name="addQuestion" label={t('question.add')} onClick={addQuestion} />}
        {goal || task ? null : <AddButton name="addGoal" label={t('goal.add')} onClick={addGoal} />}
      </div>
      <RareFields lesson={lesson} index={index} />
    </div>
  )
}
