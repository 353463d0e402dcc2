/**
 * The card that plays a lesson. A lesson is a list of parts. Each stops the run at one moment, highlights `subjects` on
 * the page, and may have a question, a `task` (one action to perform) or a `goal` (a challenge). The `panels` store
 * holds the page's UI state, including the index of the current part.
 */
import { TERMS } from '#content/glossary/terms.ts'
import { LESSONS } from '#content/lessons/index.ts'
import { LESSON_TEXTS } from '#content/locales/features/lessons.ts'
import type { LessonProgress } from '#derive/lessons/lessonProgress.ts'
import { termsOfParts } from '#derive/lessons/lessonTerms.ts'
import { type Lesson, type Part, hasSubjectKind, type Subject, subjectsOf } from '#model/lesson/document.ts'
import { learnerProgressStore } from '#store/learning/learning.ts'
import { saveReachedPart } from '#store/learning/saveProgress.ts'
import { syncLessonWithPlayback } from '#store/learning/lessonPace.ts'
import { failedNextCount } from '#store/learning/lessonStores.ts'
import { currentBranch } from '#store/session/session.ts'
import { memo, type ReactNode, useCallback, useEffect, useLayoutEffect, useMemo, useState } from 'react'
import { useApp, useBranch, useOpenPanels, useSession, useWords } from '../../../widgets/context.ts'
import { lazily } from '../../../widgets/lazily.tsx'
import { TermList } from '../../../widgets/TermList.tsx'
import { OffScriptNotice } from './OffScriptNotice.tsx'
import styles from './lesson.module.css'
import { LessonButtons } from './LessonButtons.tsx'
import { LessonHead } from './LessonHead.tsx'
import { markSubjects } from './markSubject.ts'
import { QuestionBox } from './QuestionBox.tsx'
import { SubjectPanels } from './SubjectPanel.tsx'
import { TaskBox } from './TaskBox.tsx'
import { usePartTexts, usePlayedAnswer, useProgress } from './useLesson.ts'

const GoalPanel = lazily(async () => (await import('../challenge/GoalPanel.tsx')).GoalPanel)

const Terms = memo(function Terms({ lesson, part }: { readonly lesson: Lesson; readonly part: number }): ReactNode {
  const { t, lang, documentLang, series, colon } = useWords(LESSON_TEXTS)
  const terms = termsOfParts(lesson, TERMS, documentLang)[part] ?? []
  if (terms.length === 0) return null
  return (
    <details className={styles.terms}>
      <summary>
        {t('lesson.terms')}
        <span>{`${colon}${series(terms.map((term) => term[lang]))}`}</span>
      </summary>
      <TermList terms={terms} />
    </details>
  )
})

/**
 * Opens the panels that the part points at, and folds the others. Apps are shown inside the card, so that Next does not
 * move. Outside a presentation, a part with a goal folds nothing: the learner needs the whole page to investigate.
 */
function usePanelsOf({ goal }: Part, subjects: readonly Subject[]): void {
  const { panels } = useApp()
  const keepsWholePage = useOpenPanels(({ presenting }) => goal !== undefined && !presenting)
  useLayoutEffect(() => {
    const has = (...kinds: Subject['kind'][]): boolean => hasSubjectKind({ subjects }, ...kinds)
    // `order` is the panel with the DRF order, which shows the frameworks' shares.
    const used = { apps: false, order: has('share'), cluster: has('agent', 'task'), timeline: has('track', 'bar') }
    panels.setState({ lessonPanels: keepsWholePage ? null : used })
    return () => panels.setState({ lessonPanels: null })
  }, [panels, keepsWholePage, subjects])
}

/** Marks the subjects of the part, or of the chosen answer's outcome, while the run stands there. Returns them. */
function useSubjects(lesson: Lesson, { part: partIndex, places: partPositions }: LessonProgress): readonly Subject[] {
  const app = useApp()
  const words = useWords()
  const answer = usePlayedAnswer()
  const currentPart = lesson.parts[partIndex] as Part
  const stop = answer ? answer.stop : partPositions[partIndex]?.stop
  const subjectSource = answer ? currentPart.question?.answers?.[answer.index] : currentPart
  const subjects = useMemo(() => subjectsOf(subjectSource), [subjectSource])
  // Another view draws new elements, which have to be marked again.
  const view = useSession((session) => session.view)
  const isPausedThere = useSession(({ cursor, playing }) => !playing && cursor.ordinal === stop?.ordinal)
  useEffect(
    () => (isPausedThere ? markSubjects(app, words, subjects) : undefined),
    [app, words, subjects, isPausedThere, stop?.ordinal, view],
  )
  return subjects
}

/** A flag that is cleared when the run is edited (which changes its `epoch`) or the part changes. */
function useFlagForPart(): readonly [isSet: boolean, set: () => void] {
  const { store, panels } = useApp()
  const [flaggedKey, setFlaggedKey] = useState('')
  const set = useCallback(
    () => setFlaggedKey(`${currentBranch(store.getState()).epoch} ${panels.getState().part}`),
    [store, panels],
  )
  const currentKey = `${useBranch(({ epoch }) => epoch)} ${useOpenPanels(({ part }) => part)}`
  return [flaggedKey === currentKey, set]
}

export function LessonRunner({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const app = useApp()
  const { t } = useWords(LESSON_TEXTS)
  const progress = useProgress(lesson)
  const partIndex = progress.part
  const part = lesson.parts[partIndex] as Part
  const { title, text, task, question, goal } = part
  const partText = usePartTexts(lesson, partIndex)
  const subjects = useSubjects(lesson, progress)
  usePanelsOf(part, subjects)
  // Set when Next finds no further part in this run; each such press raises `failedNextCount`.
  const [isNextPartMissing, onNextFailed] = useFlagForPart()
  useEffect(() => failedNextCount.subscribe(onNextFailed), [onNextFailed])
  // Set when the learner presses Play while the part's task is still open.
  const [isPlayBlocked, onPlayBlocked] = useFlagForPart()
  useEffect(() => syncLessonWithPlayback(app, lesson, onPlayBlocked), [app, lesson, onPlayBlocked])
  useEffect(() => {
    const entry = LESSONS.find(({ id }) => id === lesson.id)
    if (entry) saveReachedPart(learnerProgressStore(app), entry.id, partIndex, lesson.parts.length)
  }, [app, lesson, partIndex])
  // Once an answer has moved the run on, the part's text no longer describes the picture.
  const isAnswered = usePlayedAnswer() !== null
  const content = (
    <>
      {isAnswered || partText(title) === '' ? null : <h3 className={styles.headline}>{partText(title)}</h3>}
      {isAnswered || partText(text) === '' ? null : <p className={styles.text}>{partText(text)}</p>}
      {task ? <TaskBox task={task} state={progress.task} isPlayBlocked={isPlayBlocked} say={partText} /> : null}
      {question ? <QuestionBox question={question} say={partText} /> : null}
    </>
  )
  return (
    <section className={styles.lesson} aria-label={t('lesson.title')}>
      <LessonHead lesson={lesson} part={partIndex} />
      <div className={styles.body} aria-live="polite">
        <div key={`${lesson.id} ${partIndex}`} className={styles.part}>
          {goal ? (
            <GoalPanel lesson={lesson} goal={goal}>
              {content}
            </GoalPanel>
          ) : (
            content
          )}
          <OffScriptNotice
            lesson={lesson}
            progress={progress}
            isNextPartMissing={isNextPartMissing && progress.next === null}
          />
        </div>
      </div>
      <SubjectPanels subjects={subjects} part={part} />
      <div className={styles.foot}>
        {goal ? null : <Terms key={partIndex} lesson={lesson} part={partIndex} />}
        <LessonButtons lesson={lesson} progress={progress} />
      </div>
    </section>
  )
}
