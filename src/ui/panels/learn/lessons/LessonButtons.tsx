/** A lesson's Back and Next. At an exercise (`task`), Next solves it; at the end it opens the next built-in lesson. */
import { LESSONS } from '#content/lessons/index.ts'
import type { LessonProgress } from '#derive/lessons/lessonProgress.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { beginLesson, endLesson, loadBuiltInLesson } from '#store/learning/lessonOpening.ts'
import { pressNext, playToNextPart } from '#store/learning/lessonNext.ts'
import { pressBack } from '#store/learning/lessonPlay.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { type MouseEvent, type ReactNode, useEffect, useRef } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { useListener } from '../../../widgets/useListener.ts'
import styles from './lesson.module.css'

/** Time after reaching the last part during which Next is ignored, so that the part is not skipped. */
const LEAVE_GUARD_MS = 800

/** Page Down and Page Up step through the lesson regardless of the focus, unless a dialog is open. */
function usePageKeys(): void {
  const app = useApp()
  const onKeyDown = (event: KeyboardEvent): void => {
    const { dialog, presenting } = app.panels.getState()
    // The presentation handles these keys itself.
    if ((event.key !== 'PageDown' && event.key !== 'PageUp') || dialog !== null || presenting) return
    event.preventDefault()
    event.stopPropagation()
    if (event.key === 'PageUp') pressBack(app)
    else void pressNext(app)
  }
  useListener(window, 'keydown', onKeyDown, { capture: true })
}

/** What Next does at the end: closes a user's lesson, or opens the next built-in one, or the gallery of incidents. */
function useExit(lesson: Lesson): { label: string; run: () => void } {
  const app = useApp()
  const { t } = useWords('lessons')
  const builtInIndex = LESSONS.findIndex(({ id }) => id === lesson.id)
  if (builtInIndex < 0) return { label: t('finish'), run: () => endLesson(app) }
  const nextLesson = LESSONS[builtInIndex + 1]
  if (!nextLesson) return { label: t('real'), run: () => openDialog(app.panels, 'learn', 'challenges') }
  const run = (): void =>
    void app.opener.writer.lifetimes.loadForOpening(loadBuiltInLesson(nextLesson.id)).then((loaded) => {
      if (loaded && loaded !== 'superseded') beginLesson(app, loaded)
    })
  return { label: t('lesson.following'), run }
}

interface ButtonsProps {
  readonly lesson: Lesson
  readonly progress: LessonProgress
}

export function LessonButtons({ lesson, progress: { part, task } }: ButtonsProps): ReactNode {
  const app = useApp()
  const { t } = useWords('lessons')
  usePageKeys()
  const nextButton = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    // An embedded lesson must not take the focus from its host page.
    if (!app.store.getState().embed) nextButton.current?.focus({ preventScroll: true })
  }, [app, lesson])
  const isEnd = part === lesson.parts.length - 1 && task !== 'open'
  const endReachedAt = useRef(0)
  useEffect(() => {
    endReachedAt.current = performance.now()
  }, [isEnd])
  const exit = useExit(lesson)
  const leave = (): void => {
    if (performance.now() - endReachedAt.current >= LEAVE_GUARD_MS) exit.run()
  }
  // `detail` counts clicks. The second click of a double click must not solve an exercise that has just appeared.
  const advance = ({ detail }: MouseEvent) => (detail > 1 ? playToNextPart(app) : pressNext(app))
  const nextLabel = task === 'open' ? t('lesson.do') : t('narration.next')
  if (lesson.parts.length === 1 && isEnd) return null
  return (
    <div className={styles.actions}>
      <Button onClick={() => pressBack(app)}>{t('narration.back')}</Button>
      <Button variant={task === 'open' ? 'outline' : 'primary'} ref={nextButton} onClick={isEnd ? leave : advance}>
        {isEnd ? exit.label : nextLabel}
      </Button>
    </div>
  )
}
