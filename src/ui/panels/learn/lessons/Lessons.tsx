/** Lists the built-in and the user's own lessons, with buttons to clear, export and import the learner's progress. */
import { type BuiltInLesson, loadLessons } from '#content/lessons/index.ts'
import { documentText } from '#content/locales/documentText.ts'
import { lessonMinutes } from '#derive/lessons/lessonMinutes.ts'
import { withProgress } from '#store/learning/learningMerge.ts'
import { learnerProgressStore, type LessonRecord, parseLearning, printLearning } from '#store/learning/learning.ts'
import { clearLearning } from '#store/learning/saveProgress.ts'
import { beginLesson, continueLesson } from '#store/learning/lessonOpening.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { type ReactNode, use, useState } from 'react'
import { useStore } from 'zustand'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { Icon } from '../../../widgets/Icon.tsx'
import { askForFiles } from '../../../widgets/askForFiles.ts'
import { saveText } from '../../share/dialog/files.ts'
import { OwnLessons } from '../editor/OwnLessons.tsx'
import styles from './learn.module.css'
import { LessonPicture } from './LessonPicture.tsx'

/** Loaded when the list is first opened. */
let allLessons: Promise<readonly BuiltInLesson[]> | undefined
const loadAllOnce = () => (allLessons ??= loadLessons())

const MAX_FILE_BYTES = 200_000

function ProgressButtons(): ReactNode {
  const progressStore = learnerProgressStore(useApp())
  const { t } = useWords('lessons')
  const [isFileInvalid, setFileInvalid] = useState(false)
  const exportFile = (): void =>
    saveText('mesoscope-progress.json', 'application/json', printLearning(progressStore.getState()))
  const importFile = async (chosen: File): Promise<void> => {
    const imported = chosen.size > MAX_FILE_BYTES ? null : parseLearning(await chosen.text())
    setFileInvalid(imported === null)
    if (imported) progressStore.setState((current) => withProgress(current, imported))
  }
  return (
    <section className={styles.progress} aria-label={t('learn.progress')}>
      <p className={styles.note}>{t('learn.progress.text')}</p>
      <Button onClick={() => clearLearning(progressStore)}>{t('learn.progress.clear')}</Button>
      <Button onClick={exportFile}>{t('learn.progress.export')}</Button>
      <Button onClick={() => askForFiles('oneJsonFile', importFile)}>{t('learn.progress.import')}</Button>
      {isFileInvalid ? <p role="alert">{t('learn.progress.refused')}</p> : null}
    </section>
  )
}

interface LessonItemProps {
  readonly lesson: BuiltInLesson
  readonly n: number
  readonly progress: LessonRecord | undefined
  /** Whether this is the recommended lesson: one in progress, else the first unfinished one. */
  readonly isNext: boolean
}

/** A lesson in the list: its question, length, progress, and a button to start it. */
function LessonItem({ lesson, n, progress, isNext }: LessonItemProps): ReactNode {
  const app = useApp()
  const { t, lang, colon } = useWords('lessons')
  const title = t('lesson.name', { n, title: documentText(lesson.title, lang) })
  const isBegun = progress !== undefined && !progress.done
  const actions = [
    ...(isBegun ? [{ label: t('goOn'), run: () => void continueLesson(app, lesson) }] : []),
    { label: t(progress ? 'lesson.again' : 'lesson.begin'), run: () => void beginLesson(app, lesson) },
    { label: t('handout'), run: () => openDialog(app.panels, 'handout', lesson.id) },
  ]
  const state = progress?.done ? 'done' : isNext ? 'next' : 'ahead'
  const notes = [t('minutes', { count: lessonMinutes(lesson) })]
  if (isBegun) notes.push(t('lesson.reached', { n: progress.reached, of: lesson.parts.length }))
  if (progress?.done) notes.push(t('lesson.done'))
  return (
    <li className={styles.stop} data-state={state}>
      <span className={styles.place} aria-hidden="true">
        {progress?.done ? <Icon name="check" /> : n}
      </span>
      <LessonPicture id={lesson.id} />
      <div className={styles.about}>
        <h3>{documentText(lesson.subtitle, lang)}</h3>
        <p>{title}</p>
        <p className={styles.note}>{notes.join(' · ')}</p>
      </div>
      <div className={styles.lessonActions}>
        {actions.map(({ label, run }, i) => (
          <Button
            key={label}
            variant={i > 0 ? 'bare' : isNext ? 'primary' : 'outline'}
            data-first={i === 0 && isNext ? '' : undefined}
            aria-label={`${label}${colon}${title}`}
            onClick={run}
          >
            {label}
          </Button>
        ))}
      </div>
    </li>
  )
}

export function Lessons(): ReactNode {
  const app = useApp()
  const saved = useStore(learnerProgressStore(app), (state) => state.lessons)
  const lessons = use(loadAllOnce())
  const isUnfinished = ({ id }: BuiltInLesson): boolean => saved[id]?.done !== true
  const next = lessons.find((lesson) => isUnfinished(lesson) && saved[lesson.id]) ?? lessons.find(isUnfinished)
  return (
    <>
      <ol>
        {lessons.map((lesson, i) => (
          <LessonItem key={lesson.id} lesson={lesson} n={i + 1} progress={saved[lesson.id]} isNext={lesson === next} />
        ))}
      </ol>
      <OwnLessons />
      <ProgressButtons />
    </>
  )
}
