/** Shows the open lesson below the diagram. At startup, resumes the last lesson. */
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

async function resumeLesson(app: App): Promise<void> {
  if (learnerProgressStore(app).getState().current === null) return
  const [{ restoreLessonAfterReload }] = await Promise.all([
    import('#features/lessons/store/learning/lessonOpening.ts'),
    app.page.ready,
  ])
  await restoreLessonAfterReload(app)
}

const STARTED = new WeakSet<App>()

export function LessonSlot(): ReactNode {
  const app = useApp()
  const lesson = useOpenPanels(({ lesson: open, presenting }) => (presenting ? null : open))
  useEffect(() => {
    if (STARTED.has(app)) return
    STARTED.add(app)
    rememberClosedLessons(app)
    void resumeLesson(app)
  }, [app])
  return lesson ? <LessonRunner lesson={lesson} /> : null
}
