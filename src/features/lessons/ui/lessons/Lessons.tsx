/** Lists lessons and challenges by topic, then the user's own, with buttons to clear, export and import progress. */
import { CHALLENGES } from '#features/lessons/content/gallery/lessons.ts'
import { type BuiltInLesson, FIRST_COURSE, loadLessons } from '#features/lessons/content/lessons/index.ts'
import { documentText } from '#content/locales/documentText.ts'
import { TOPICS } from '#features/lessons/content/lessons/topics.ts'
import { lessonMinutes } from '#features/lessons/derive/lessonMinutes.ts'
import { scoredParts } from '#features/lessons/derive/questions.ts'
import {
  learnerProgressStore,
  type LessonRecord,
  parseLearning,
  printLearning,
} from '#features/lessons/store/learning/learning.ts'
import { withProgress } from '#features/lessons/store/learning/learningMerge.ts'
import { beginLesson, continueLesson } from '#features/lessons/store/learning/lessonOpening.ts'
import { clearLearning, type ProgressState, progressStateOf } from '#features/lessons/store/learning/saveProgress.ts'
import { applyHandover } from '#store/session/handover.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { sum } from 'd3'
import { type ReactNode, use, useState } from 'react'
import { useStore } from 'zustand'
import { saveText } from '#ui/panels/share/dialog/files.ts'
import { NOW_YOU_DECIDE } from '#ui/story/labLinks.ts'
import { Button } from '#ui/widgets/Button.tsx'
import { Icon } from '#ui/widgets/Icon.tsx'
import { askForFiles } from '#ui/widgets/askForFiles.ts'
import { useApp, useWords } from '#ui/widgets/context.ts'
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
  const progressState = progressStateOf(lesson, progress)
  const isBegun = progress !== undefined && !progress.done
  const actions = [
    ...(isBegun ? [{ label: t('goOn'), run: () => void continueLesson(app, lesson) }] : []),
    { label: t(progress ? 'lesson.again' : 'lesson.begin'), run: () => void beginLesson(app, lesson) },
    { label: t('handout'), run: () => openDialog(app.panels, 'handout', lesson.id) },
  ]
  const state = progress?.done ? 'done' : isNext ? 'next' : 'ahead'
  const notes = [t('minutes', { count: lessonMinutes(lesson) })]
  if (progressState === 'seen')
    notes.push(t('lesson.seen', { n: progress?.answered?.length ?? 0, of: scoredParts(lesson).length }))
  else if (isBegun) notes.push(t('lesson.reached', { n: progress.reached, of: lesson.parts.length }))
  if (progress?.done) notes.push(t('lesson.done'))
  return (
    <li className={styles.stop} data-state={state} data-lesson={lesson.id} data-progress={progressState}>
      <span className={styles.place} aria-hidden="true">
        {progress?.done ? <Icon name="check" /> : n}
      </span>
      <LessonPicture id={lesson.id} />
      <div className={styles.about}>
        <h4>{documentText(lesson.subtitle, lang)}</h4>
        <p>{title}</p>
        <p className={styles.note}>
          {FIRST_COURSE.includes(lesson.id) ? <b className={styles.course}>{t('learn.course')}</b> : null}{' '}
          {notes.join(' · ')}
        </p>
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

function TopicChallenges({ ids }: { readonly ids: readonly string[] }): ReactNode {
  const app = useApp()
  const { t, lang } = useWords('lessons')
  const solved = useWords('gallery').t('gallery.solved')
  const saved = useStore(learnerProgressStore(app), (state) => state.lessons)
  if (ids.length === 0) return null
  return (
    <div className={styles.challenges}>
      <span>{t('learn.challenges')}</span>
      {CHALLENGES.filter(({ id }) => ids.includes(id)).map((challenge) => (
        <Button
          key={challenge.id}
          aria-description={saved[challenge.id]?.done ? solved : undefined}
          onClick={() => beginLesson(app, challenge)}
        >
          {saved[challenge.id]?.done ? <Icon name="check" /> : null}
          {documentText(challenge.title, lang)}
        </Button>
      ))}
    </div>
  )
}

function DecideEntry(): ReactNode {
  const app = useApp()
  const { t } = useWords('lessons')
  return (
    <div className={styles.challenges}>
      <Button onClick={() => void applyHandover(app, NOW_YOU_DECIDE)}>{t('learn.decide')}</Button>
      <span>{t('learn.decide.text')}</span>
    </div>
  )
}

export function Lessons(): ReactNode {
  const { t, list } = useWords('lessons')
  const saved = useStore(learnerProgressStore(useApp()), (state) => state.lessons)
  const lessons = use(loadAllOnce())
  const withIds = (ids: readonly string[]) => lessons.filter(({ id }) => ids.includes(id))
  const numberOf = (lesson: BuiltInLesson): number => lessons.indexOf(lesson) + 1
  const course = withIds(FIRST_COURSE)
  const firstIn = (state: ProgressState) =>
    [...course, ...lessons].find((lesson) => progressStateOf(lesson, saved[lesson.id]) === state)
  const next = firstIn('started') ?? firstIn('new') ?? firstIn('seen')
  return (
    <>
      <p className={styles.note}>
        {t('learn.course.text', { list: list(course.map(numberOf).map(String)), minutes: sum(course, lessonMinutes) })}
      </p>
      {TOPICS.map((topic) => (
        <section key={topic.id} className={styles.topic} aria-label={t(`topic.${topic.id}`)}>
          <h3>{t(`topic.${topic.id}`)}</h3>
          <ol>
            {withIds(topic.lessons).map((lesson) => (
              <LessonItem
                key={lesson.id}
                lesson={lesson}
                n={numberOf(lesson)}
                progress={saved[lesson.id]}
                isNext={lesson === next}
              />
            ))}
          </ol>
          {topic.id === 'offers' ? <DecideEntry /> : null}
          <TopicChallenges ids={topic.challenges} />
        </section>
      ))}
      <OwnLessons />
      <ProgressButtons />
    </>
  )
}
