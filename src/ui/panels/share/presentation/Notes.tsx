/** The presenter's notes: text for the current step, the next headline, a clock. */
import type { Words } from '#content/locales/words.ts'
import { momentAt } from '#views/moment/moment.ts'
import { headlineOf } from '#views/steps/step.ts'
import { usePartTexts, useProgress } from '#features/lessons/ui/lessons/useLesson.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { sessionAsShown } from '#store/playback/selectedRow.ts'
import { currentBranch, cursorAtRecord, runAt, type Session } from '#store/session/session.ts'
import { findLaunchStep, stopsIn } from '#store/session/shownDiagram.ts'
import { type ReactNode, useEffect, useState } from 'react'
import { useApp, useSession, useWords } from '../../../widgets/context.ts'
import { useMoment } from '../../../widgets/useMoment.ts'
import styles from './presentation.module.css'

const twoDigits = (n: number): string => String(n).padStart(2, '0')

/** Elapsed time as `1:02:03` or `02:03`. */
export function elapsedText(ms: number): string {
  const s = Math.floor(Math.max(0, ms) / 1000)
  const hours = Math.floor(s / 3600)
  return `${hours > 0 ? `${hours}:` : ''}${twoDigits(Math.floor(s / 60) % 60)}:${twoDigits(s % 60)}`
}

function Clock({ startedAtMs }: { readonly startedAtMs: number }): ReactNode {
  const { t } = useWords('presentation')
  const [now, setNow] = useState(() => Date.now())
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1000)
    return () => clearInterval(timer)
  }, [])
  const date = new Date(now)
  return (
    <p className={styles.clock}>
      <span>
        <b>{elapsedText(now - startedAtMs)}</b> {t('elapsed')}
      </span>
      <span>
        <b>{`${twoDigits(date.getHours())}:${twoDigits(date.getMinutes())}`}</b> {t('clock')}
      </span>
    </p>
  )
}

interface SlideTexts {
  readonly headline: string
  readonly note?: string
  /** Headline of the next part; null at the end. */
  readonly next: string | null
  /** Whether the next key press performs the lesson's exercise instead of going to the next part. */
  readonly nextPerformsAction?: boolean
}

function SlideNotes({ headline, note, next, nextPerformsAction }: SlideTexts): ReactNode {
  const { t, colon } = useWords('presentation')
  return (
    <>
      <h2>{headline}</h2>
      <p className={styles.note}>{note || t('none')}</p>
      <p className="secondary">
        {nextPerformsAction ? t('goal') : next === null ? t('last') : `${t('next')}${colon}${next}`}
      </p>
    </>
  )
}

function LessonNotes({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const { part, task } = useProgress(lesson)
  const [partText, nextPartText] = [usePartTexts(lesson, part), usePartTexts(lesson, part + 1)]
  const [current, next] = lesson.parts.slice(part)
  const headline = partText(current?.title ?? current?.text)
  const nextHeadline = next ? nextPartText(next.title ?? next.text ?? next.question?.text) : null
  const note = partText(current?.notes)
  return <SlideNotes headline={headline} note={note} next={nextHeadline} nextPerformsAction={task === 'open'} />
}

const FORWARD = 1

/** The record at which the next key press stops. After the last numbered step, it moves by one row. */
function nextStopOf(session: Session): number | undefined {
  const stop = findLaunchStep(session, FORWARD) ?? stopsIn(session).nextStop(session.cursor.ordinal)
  return stop?.ordinal
}

function headlineOfRowAt(session: Session, ordinal: number, words: Words): string {
  const now = runAt(session, cursorAtRecord(currentBranch(session).trace, ordinal))
  return headlineOf(momentAt(now, session.view, words, { isArriving: true }), words) ?? ''
}

/** Without a lesson, the slides are the rows and results of the run. */
function RunNotes(): ReactNode {
  const words = useWords()
  const { store } = useApp()
  const headline = headlineOf(useMoment(), words) ?? words.with('overview').t('before')
  const nextStop = useSession((session) => nextStopOf(sessionAsShown(session)))
  const next = nextStop === undefined ? null : headlineOfRowAt(store.getState(), nextStop, words)
  return <SlideNotes headline={headline} next={next} />
}

interface NotesProps {
  readonly lesson: Lesson | null
  /** Start of the presentation, ms of real time. */
  readonly startedAtMs: number
}

export function Notes({ lesson, startedAtMs }: NotesProps): ReactNode {
  const { t } = useWords('lessons')
  return (
    <section className={styles.notes} aria-label={t('lesson.notes')}>
      {lesson ? <LessonNotes lesson={lesson} /> : <RunNotes />}
      <Clock startedAtMs={startedAtMs} />
    </section>
  )
}
