/**
 * What remains of a lesson that was closed. After its ending, a link leads to the next lesson. An embedded page has no
 * Learn menu, so it offers to reopen the lesson.
 */
import type { Lesson } from '#model/lesson/document.ts'
import type { App } from '#store/app.ts'
import type { ReactNode } from 'react'
import { createStore, useStore } from 'zustand'
import { Button } from '#ui/widgets/Button.tsx'
import { useApp, useSession, useWords } from '#ui/widgets/context.ts'
import { lazily } from '#ui/widgets/lazily.tsx'
import styles from './closed.module.css'

const NextLessonLink = lazily<{ readonly lesson: Lesson }>(
  async () => (await import('./LessonButtons.tsx')).NextLessonLink,
)

interface Closed {
  readonly lesson: Lesson
  /** Identifies the run on which the lesson played. */
  readonly lifetime: AbortSignal
  readonly fullPageUrl: string
  readonly wasAtEnding: boolean
}

const closedLessonStore = createStore<Closed | null>(() => null)

export function rememberClosedLessons({ panels, store }: App): void {
  let { lifetime } = store.getState()
  panels.subscribe((now, { lesson, isAtEnding: wasAtEnding }) => {
    // Panels also change while the lesson's run is being replaced, so only a new lesson sets the lifetime.
    if (now.lesson && now.lesson !== lesson) lifetime = store.getState().lifetime
    if (now.lesson || !lesson) return
    const url = new URL(location.href) // The address still names the lesson.
    url.searchParams.delete('embed')
    closedLessonStore.setState({ lesson, lifetime, fullPageUrl: url.href, wasAtEnding }, /* replace */ true)
  })
}

/** Null once the embedding site has loaded another run. */
export function useClosedLesson(): Closed | null {
  const closed = useStore(closedLessonStore)
  return useSession(({ lifetime }) => lifetime === closed?.lifetime) ? closed : null
}

function Links({ lesson, fullPageUrl }: Closed): ReactNode {
  const app = useApp()
  const { t } = useWords('lab')
  const restart = async () =>
    (await import('#features/lessons/store/learning/lessonOpening.ts')).beginLesson(app, lesson)
  return (
    <div className={styles.closed}>
      <Button onClick={() => void restart()}>{t('embed.again')}</Button>
      <a href={fullPageUrl} target="_blank" rel="noreferrer">
        {t('embed.fullPage')}
      </a>
    </div>
  )
}

export function ClosedLesson(): ReactNode {
  const closed = useClosedLesson()
  const isEmbedded = useSession(({ embed }) => embed)
  if (!closed) return null
  if (isEmbedded) return <Links {...closed} />
  return closed.wasAtEnding ? <NextLessonLink lesson={closed.lesson} /> : null
}
