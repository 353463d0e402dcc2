/** The lesson editor's main buttons, which stay in view: add a part (a page of the lesson), preview, share. */
import { previewLesson } from '#features/lessons/store/authoring/editorOpening.ts'
import { openPart } from '#features/lessons/store/authoring/editorRun.ts'
import { playableLesson } from '#features/lessons/store/authoring/lessonEdits.ts'
import type { Lesson, Subject } from '#model/lesson/document.ts'
import { LESSON_LIMITS } from '#model/lesson/limits.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useEffect, useState } from 'react'
import { Button, useShortcut } from '#ui/widgets/Button.tsx'
import { Icon } from '#ui/widgets/Icon.tsx'
import { useApp, useOpenPanels, useSessionShallow } from '#ui/widgets/context.ts'
import { useActionMoment } from '#ui/widgets/moment.ts'
import { useHighlight } from '#ui/widgets/useHighlight.ts'
import { ChangedRunNotice } from './ChangedRunNotice.tsx'
import styles from './editor.module.css'
import { LaterChapters } from './LaterChapters.tsx'
import { addPartHere, subjectOfNewPart } from './newParts.ts'
import { findDraftProblems } from './problems.ts'
import { subjectName, subjectOptions } from './subjects.ts'
import { focusAfterRender, useEditor, useEditorWords } from './useEditor.ts'

interface FooterProps {
  readonly lesson: Lesson
  /** Brings the form of the open part into view. */
  readonly onShowForm: () => void
}

function AddPart({ lesson: { parts }, onShowForm }: FooterProps): ReactNode {
  const app = useApp()
  const words = useEditorWords()
  const { t } = words
  const moment = useActionMoment()
  // The new part will point at what is selected, so this renders again when that changes.
  useHighlight()
  const { view } = useSessionShallow((session) => ({ view: session.view, selection: session.selection }))
  const selected = subjectOfNewPart(app, words)
  const nameOf = (subject: Subject): string =>
    subjectName(words, subject, subjectOptions(words, moment, view, [subject]))
  const hasMaxParts = parts.length >= LESSON_LIMITS.parts
  const add = (): void => {
    addPartHere(app, words)
    onShowForm()
    focusAfterRender('[name=text]')
  }
  // A shortcut can request a new part. The effect rereads the store so that it handles each request only once.
  const isAddRequested = useOpenPanels(({ isNewPartRequested }) => isNewPartRequested)
  useEffect(() => {
    if (!isAddRequested || !app.panels.getState().isNewPartRequested) return
    app.panels.setState({ isNewPartRequested: false })
    add()
  })
  return (
    <>
      {selected ? <p>{t('addAbout', { subject: nameOf(selected) })}</p> : null}
      <Button
        name="addPart"
        variant={parts.length === 0 ? 'primary' : 'outline'}
        className={styles.addPart}
        data-chord={useShortcut('addMoment')}
        disabled={hasMaxParts}
        onClick={add}
      >
        <Icon name="plus" small />
        {hasMaxParts ? t('full', { max: LESSON_LIMITS.parts }) : t('add', { s: words.number(moment.at / 1000, 1) })}
      </Button>
    </>
  )
}

export function Footer({ lesson, onShowForm }: FooterProps): ReactNode {
  const app = useApp()
  const words = useEditorWords()
  const { t } = words
  const [showsProblems, setShowsProblems] = useState(false)
  const partIndex = useEditor((state) => state.part ?? 0)
  const problems = showsProblems ? findDraftProblems(words, lesson) : []
  const isEmpty = lesson.parts.length === 0
  const ifValid = (run: () => void) => (): void => {
    const [firstProblem] = findDraftProblems(words, lesson)
    setShowsProblems(firstProblem !== undefined)
    if (!firstProblem) return run()
    openPart(app, firstProblem.part)
    onShowForm()
  }
  return (
    <div className={styles.footer}>
      {problems.length > 0 ? (
        <div role="alert" className={styles.problems}>
          {t('problems')} {problems.map(({ text }) => text).join(words.gap)}
        </div>
      ) : null}
      <ChangedRunNotice lesson={lesson} />
      <LaterChapters />
      <AddPart lesson={lesson} onShowForm={onShowForm} />
      <Button
        name="preview"
        disabled={isEmpty}
        data-tip={t('previewHere', { n: partIndex + 1 })}
        onClick={ifValid(() => previewLesson(app, playableLesson(lesson), partIndex))}
      >
        {t('preview')}
      </Button>
      <Button
        variant={isEmpty ? 'outline' : 'primary'}
        disabled={isEmpty}
        onClick={ifValid(() => openDialog(app.panels, 'shareLesson'))}
      >
        {t('share')}
      </Button>
    </div>
  )
}
