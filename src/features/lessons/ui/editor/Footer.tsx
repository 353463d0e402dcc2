/** The lesson editor's main buttons, which stay in view: add a part (a page of the lesson), preview, share. */
import { previewLesson } from '#features/lessons/store/authoring/editorOpening.ts'
import { awaitsSolvedRun, isAtPart, openPart, showSolvedRun } from '#features/lessons/store/authoring/editorRun.ts'
import { playableLesson } from '#features/lessons/store/authoring/lessonEdits.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { LESSON_LIMITS } from '#model/lesson/limits.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useEffect, useState } from 'react'
import { Button, useShortcut } from '#ui/widgets/Button.tsx'
import { Icon } from '#ui/widgets/Icon.tsx'
import { useApp, useOpenPanels, useSessionShallow } from '#ui/widgets/context.ts'
import { useShownMoment } from '#ui/widgets/moment.ts'
import { useHighlight } from '#ui/widgets/useHighlight.ts'
import { ChangedRunNotice } from './ChangedRunNotice.tsx'
import { selectedSubject } from './clickedSubjects.ts'
import styles from './editor.module.css'
import { addPartHere, selectedSubjects, shownResult } from './newParts.ts'
import { findDraftProblems } from './problems.ts'
import { subjectName, subjectOptions } from './subjects.ts'
import { focusAfterRender, useEditor, useEditorWords } from './useEditor.ts'

interface FooterProps {
  readonly lesson: Lesson
  /** Brings the form of the open part into view. */
  readonly onShowForm: () => void
}

/** Says what a new part would show, since the editor covers the caption. */
function NewPartSummary(): ReactNode {
  const app = useApp()
  const words = useEditorWords()
  const moment = useShownMoment()
  // The new part will point at what is selected, so this renders again when that changes.
  useHighlight()
  const [view, isPlaying] = useSessionShallow((session) => [session.view, session.playing, session.selection] as const)
  const isScrubbing = useOpenPanels(({ scrubbing }) => scrubbing)
  useEditor((state) => state) // Adding or opening a part changes `isAtPart`.
  if (isPlaying || isScrubbing || (isAtPart(app) && !selectedSubject(app))) return null
  const subjects = selectedSubjects(app, words)
  if (subjects.length === 0) {
    const result = shownResult(app.store.getState(), words)
    return result && <p>{words.t('addResult', { headline: result.headline })}</p>
  }
  const options = subjectOptions(words, moment, view, subjects)
  const names = subjects.map((subject) => subjectName(words, subject, options))
  return <p>{words.t('addAbout', { subject: words.series(names) })}</p>
}

function AddPart({ lesson: { parts }, onShowForm }: FooterProps): ReactNode {
  const app = useApp()
  const words = useEditorWords()
  const { t } = words
  const moment = useShownMoment()
  const hasMaxParts = parts.length >= LESSON_LIMITS.parts
  const isAfterGoal = useEditor(awaitsSolvedRun)
  const addHere = (): void => {
    addPartHere(app, words)
    onShowForm()
    focusAfterRender('[name=text]')
  }
  const add = (): void => {
    if (isAfterGoal) void showSolvedRun(app).then((isShown) => isShown && addHere())
    else addHere()
  }
  const label = isAfterGoal ? t('addAfterGoal') : t('add', { s: words.number(moment.at / 1000, 1) })
  // A shortcut can request a new part. The effect rereads the store so that it handles each request only once.
  const isAddRequested = useOpenPanels(({ isNewPartRequested }) => isNewPartRequested)
  useEffect(() => {
    if (!isAddRequested || !app.panels.getState().isNewPartRequested) return
    app.panels.setState({ isNewPartRequested: false })
    add()
  })
  return (
    <>
      {isAfterGoal ? null : <NewPartSummary />}
      <Button
        name="addPart"
        variant={parts.length === 0 ? 'primary' : 'outline'}
        className={styles.addPart}
        data-chord={useShortcut('addMoment')}
        disabled={hasMaxParts}
        onClick={add}
      >
        <Icon name="plus" small />
        {hasMaxParts ? t('full', { max: LESSON_LIMITS.parts }) : label}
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
