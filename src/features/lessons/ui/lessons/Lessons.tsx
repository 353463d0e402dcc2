/** Lists the course, the other lessons by topic and the user's own, with buttons that manage the progress. */
import { type BuiltInLesson, DEMO_ID, loadCourse, loadLessons } from '#features/lessons/content/lessons/index.ts'
import { documentText } from '#content/locales/documentText.ts'
import { TOPICS } from '#features/lessons/content/lessons/topics.ts'
import { courseMinutes, lessonMinutes } from '#features/lessons/facts/lessonMinutes.ts'
import { scoredParts } from '#features/lessons/facts/questions.ts'
import {
  learnerProgressStore,
  type LessonRecord,
  parseLearning,
  printLearning,
} from '#features/lessons/store/learning/learning.ts'
import { withProgress } from '#features/lessons/store/learning/learningMerge.ts'
import { beginLesson, continueLesson } from '#features/lessons/store/learning/lessonOpening.ts'
import { clearLearning } from '#features/lessons/store/learning/saveProgress.ts'
import { isAnswered } from '#model/lesson/givenAnswers.ts'
import { continueAt, progressStateOf } from '#model/lesson/progress.ts'
import { applyHandover } from '#store/session/handover.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { type ReactNode, use, useState } from 'react'
import { useStore } from 'zustand'
import { saveText } from '#ui/panels/share/dialog/files.ts'
import { NOW_YOU_DECIDE } from '#ui/story/labLinks.ts'
import { Button, IconButton } from '#ui/widgets/Button.tsx'
import { Confirm } from '#ui/widgets/Confirm.tsx'
import { Icon } from '#ui/widgets/Icon.tsx'
import { askForFiles } from '#ui/widgets/askForFiles.ts'
import { useApp, useWords } from '#ui/widgets/context.ts'
import { OwnLessons } from '../editor/OwnLessons.tsx'
import { CourseResult } from './CourseResult.tsx'
import styles from './learn.module.css'
import { LessonPicture } from './LessonPicture.tsx'

/** Loaded when the list is first opened. */
let allLessons: Promise<[course: readonly BuiltInLesson[], all: readonly BuiltInLesson[]]> | undefined
const loadAllOnce = () => (allLessons ??= Promise.all([loadCourse(), loadLessons()]))

const MAX_FILE_BYTES = 200_000

function ProgressButtons(): ReactNode {
  const progressStore = learnerProgressStore(useApp())
  const { t } = useWords('lessons')
  const [message, setMessage] = useState('')
  const [isConfirming, setConfirming] = useState(false)
  const exportFile = (): void =>
    saveText('mesoscope-progress.json', 'application/json', printLearning(progressStore.getState()))
  const importFile = async (chosen: File): Promise<void> => {
    const imported = chosen.size > MAX_FILE_BYTES ? null : parseLearning(await chosen.text())
    if (!imported) return setMessage(t('learn.progress.refused'))
    progressStore.setState((current) => withProgress(current, imported))
    setMessage(t('learn.progress.imported', { count: Object.keys(imported.lessons).length }))
  }
  const clear = (): void => {
    clearLearning(progressStore)
    setMessage('')
    setConfirming(false)
  }
  if (isConfirming)
    return (
      <Confirm
        question={t('learn.progress.clear.question')}
        confirmLabel={t('learn.progress.clear')}
        onConfirm={clear}
        onCancel={() => setConfirming(false)}
      />
    )
  return (
    <section className={styles.progress} aria-label={t('learn.progress')}>
      <p className="muted grow">{t('learn.progress.text')}</p>
      <Button variant="bare" onClick={() => setConfirming(true)}>
        {t('learn.progress.clear')}
      </Button>
      <Button variant="bare" onClick={exportFile}>
        {t('learn.progress.export')}
      </Button>
      <Button variant="bare" onClick={() => askForFiles('oneJsonFile', importFile)}>
        {t('learn.progress.import')}
      </Button>
      {message ? <p role="alert">{message}</p> : null}
    </section>
  )
}

interface LessonItemProps {
  readonly lesson: BuiltInLesson
  readonly progress: LessonRecord | undefined
  /** Whether this is the recommended lesson. */
  readonly isNext: boolean
}

/** A lesson's picture, title and progress. A click anywhere on it starts or continues the lesson. */
function LessonItem({ lesson, progress, isNext }: LessonItemProps): ReactNode {
  const app = useApp()
  const { t, lang, colon } = useWords('lessons')
  const title = documentText(lesson.title, lang)
  const state = progressStateOf(lesson.parts.length, progress)
  const isBegun = progress !== undefined && !progress.done
  const action = t(isBegun ? 'goOn' : progress ? 'lesson.again' : 'lesson.begin')
  const answeredCount = scoredParts(lesson).filter((part) => isAnswered(progress?.firstAnswers?.[part])).length
  const status = {
    // The demo's title has its duration.
    new: lesson.id === DEMO_ID ? documentText(lesson.subtitle, lang) : t('minutes', { count: lessonMinutes(lesson) }),
    started: t('lesson.reached', { n: progress?.reached ?? 0, of: lesson.parts.length }),
    seen: t('lesson.seen', { n: answeredCount, of: scoredParts(lesson).length }),
    completed: t('lesson.done'),
  }[state]
  return (
    <li className={styles.lesson} data-lesson={lesson.id} data-progress={state}>
      <LessonPicture id={lesson.id} />
      <div className={styles.about}>
        <h4>{title}</h4>
        <p>
          {lesson.difficulty && state !== 'completed' ? t('learn.challenge') : status}
          {state === 'completed' ? <Icon name="check" /> : null}
        </p>
      </div>
      <Button
        variant={isNext ? 'primary' : 'outline'}
        className={styles.start}
        data-first={isNext ? '' : undefined}
        aria-label={`${action}${colon}${title}`}
        aria-description={documentText(lesson.subtitle, lang)}
        onClick={() => void (isBegun ? continueLesson(app, lesson) : beginLesson(app, lesson))}
      >
        {action}
      </Button>
      <IconButton
        icon="file"
        className={styles.handout}
        label={t('handout')}
        aria-label={`${t('handout')}${colon}${title}`}
        onClick={() => openDialog(app.panels, 'handout', lesson.id)}
      />
    </li>
  )
}

function DecideEntry(): ReactNode {
  const app = useApp()
  const { t, colon } = useWords('lessons')
  return (
    <li className={styles.lesson}>
      <LessonPicture id="decide" />
      <div className={styles.about}>
        <h4>{t('learn.decide')}</h4>
        <p>{t('learn.decide.text')}</p>
      </div>
      <Button
        className={styles.start}
        aria-label={`${t('lesson.begin')}${colon}${t('learn.decide')}`}
        onClick={() => void applyHandover(app, NOW_YOU_DECIDE)}
      >
        {t('lesson.begin')}
      </Button>
    </li>
  )
}

export function Lessons(): ReactNode {
  const { t } = useWords('lessons')
  const saved = useStore(learnerProgressStore(useApp()), (state) => state.lessons)
  const [course, lessons] = use(loadAllOnce())
  const others = TOPICS.flatMap((topic) => topic.lessons).flatMap((id) => lessons.filter((one) => one.id === id))
  const nextIn = (list: readonly BuiltInLesson[]) =>
    list[continueAt(list.map(({ id, parts }) => progressStateOf(parts.length, saved[id])))]
  const next = nextIn(course) ?? nextIn(others)
  const itemOf = (lesson: BuiltInLesson): ReactNode => (
    <LessonItem key={lesson.id} lesson={lesson} progress={saved[lesson.id]} isNext={lesson === next} />
  )
  return (
    <>
      <section className={styles.course} aria-label={t('learn.course')}>
        <h3>{t('learn.course')}</h3>
        <p>{t('learn.course.text', { minutes: courseMinutes(course) })}</p>
        <ol>{course.map(itemOf)}</ol>
        {course.some(({ id }) => saved[id]) ? <CourseResult /> : null}
      </section>
      <div className={styles.topics}>
        {TOPICS.map(({ id: topic, lessons: ids }) => (
          <section key={topic} aria-label={t(`topic.${topic}`)}>
            <h3>{t(`topic.${topic}`)}</h3>
            <ul>
              {others.filter(({ id }) => ids.some((one) => one === id)).map(itemOf)}
              {topic === 'offers' ? <DecideEntry /> : null}
            </ul>
          </section>
        ))}
      </div>
      <OwnLessons />
      <ProgressButtons />
    </>
  )
}
