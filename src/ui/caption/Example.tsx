/** What the caption adds for an unchanged example: its question at the start, and its lesson after the answer. */
import type { Example } from '#content/scenarios/examples.ts'
import type { App } from '#store/app.ts'
import { exampleOf, titleOf } from '#store/links/builtIn.ts'
import { hasReachedAnswer } from '#store/playback/example.ts'
import { isAwaitingLink, type Session } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { Button } from '../widgets/Button.tsx'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import styles from './caption.module.css'
import { PremiseText } from './Premise.tsx'
import { WatchButton } from './WatchButton.tsx'

/** The example that rests where it opens, or before its first record. */
export function exampleAtStart(session: Session): Example | null {
  const { playing, selection, cursor } = session
  const example = playing || selection !== null || isAwaitingLink(session) ? null : exampleOf(session)
  return cursor.at === example?.opensAtMs || cursor.ordinal < 0 ? example : null
}

export function ExampleQuestion({ example }: { readonly example: Example }): ReactNode {
  const { t, lang } = useWords('examples')
  return (
    <>
      <div className={styles.text}>
        <div className={styles.place}>{titleOf(example.document, lang)}</div>
        <h2>{t(`question.${example.id}`)}</h2>
        <PremiseText />
      </div>
      <WatchButton />
    </>
  )
}

export function answeredExample(session: Session): Example | null {
  const example = exampleOf(session)
  return example && hasReachedAnswer(session, example) ? example : null
}

/** Stands above the result that answers it. */
export function AnsweredQuestion(): ReactNode {
  const { t } = useWords('examples')
  const example = useSession(answeredExample)
  return example && <div className={styles.question}>{t(`question.${example.id}`)}</div>
}

async function openLesson(app: App, id: string): Promise<void> {
  const { beginLesson, loadBuiltInLesson } = await import('#features/lessons/store/learning/lessonOpening.ts')
  const lesson = await app.opener.writer.lifetimes.loadForOpening(loadBuiltInLesson(id))
  if (lesson && lesson !== 'superseded') beginLesson(app, lesson)
}

export function ExampleLesson(): ReactNode {
  const app = useApp()
  const { t } = useWords('examples')
  const lesson = useSession(answeredExample)?.lesson
  if (!lesson) return null
  return (
    <Button variant="link" className={styles.link} data-not-exported onClick={() => void openLesson(app, lesson)}>
      {t('lesson')}
    </Button>
  )
}
