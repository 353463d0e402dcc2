/** Shows the open lesson below the diagram. At startup, opens the URL's `?lesson=ID` or resumes the last lesson. */
import { learnerProgressStore } from '#features/lessons/store/learning/learning.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { App } from '#store/app.ts'
import { type ReactNode, useEffect } from 'react'
import { useApp, useOpenPanels } from '#ui/widgets/context.ts'
import { lazily } from '#ui/widgets/lazily.tsx'
import { rememberClosedLessons } from './ClosedLesson.tsx'

export const LessonRunner = lazily<{ readonly lesson: Lesson }>(
  async () => (await import('./LessonRunner.tsx')).LessonRunner,
)

async function openAtStart(app: App): Promise<void> {
  // A URL fragment (more than a bare `#`) links to a run, and takes precedence over `?lesson=`.
  const named = location.hash.length < 2 ? new URLSearchParams(location.search).get('lesson') : null
  // Punctuation that follows a link in a text is no part of the id.
  const lessonId = /^[\w-]+|.+/.exec(named ?? '')?.[0]
  if (lessonId === undefined && learnerProgressStore(app).getState().current === null) return
  const { lifetime } = app.store.getState()
  const {
    beginLesson,
    loadBuiltInLesson: loadLesson,
    restoreLessonAfterReload,
  } = await import('#features/lessons/store/learning/lessonOpening.ts')
  const [lesson] = await Promise.all([lessonId === undefined ? null : loadLesson(lessonId), app.page.ready])
  if (!lesson && named)
    app.intents.notify({ key: 'notice.link.unknownLesson', params: { about: named }, tone: 'error' })
  if (!lesson) return restoreLessonAfterReload(app)
  if (!lifetime.aborted) beginLesson(app, lesson)
}

const STARTED = new WeakSet<App>()

export function LessonSlot(): ReactNode {
  const app = useApp()
  const lesson = useOpenPanels(({ lesson: open, presenting }) => (presenting ? null : open))
  useEffect(() => {
    if (STARTED.has(app)) return
    STARTED.add(app)
    if (app.store.getState().embed) rememberClosedLessons(app)
    void openAtStart(app)
  }, [app])
  return lesson ? <LessonRunner lesson={lesson} /> : null
}
