/** The presenter's notes: text for the current step, the next headline, a clock. */
import { PRESENTATION_TEXTS } from '#content/locales/features/presentation.ts'
import { LESSON_TEXTS } from '#content/locales/features/lessons.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { type ReactNode, useEffect, useState } from 'react'
import { useWords } from '../../../widgets/context.ts'
import styles from './presentation.module.css'
import { type SlideTexts, useLessonTexts, useStepTexts } from './usePresented.ts'

function twoDigits(n: number): string {
  return String(n).padStart(2, '0')
}

/** Elapsed time as `1:02:03` or `02:03`. */
export function elapsedText(ms: number): string {
  const s = Math.floor(Math.max(0, ms) / 1000)
  const hours = Math.floor(s / 3600)
  return `${hours > 0 ? `${hours}:` : ''}${twoDigits(Math.floor(s / 60) % 60)}:${twoDigits(s % 60)}`
}

function Clock({ since }: { readonly since: number }): ReactNode {
  const { t } = useWords(PRESENTATION_TEXTS)
  const [now, setNow] = useState(() => Date.now())
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1000)
    return () => clearInterval(timer)
  }, [])
  const date = new Date(now)
  return (
    <p className={styles.clock}>
      <span>
        <b>{elapsedText(now - since)}</b> {t('elapsed')}
      </span>
      <span>
        <b>{`${twoDigits(date.getHours())}:${twoDigits(date.getMinutes())}`}</b> {t('clock')}
      </span>
    </p>
  )
}

function Texts({ headline, note, next, nextPerformsAction }: SlideTexts): ReactNode {
  const { t, colon } = useWords(PRESENTATION_TEXTS)
  return (
    <>
      <h2>{headline}</h2>
      <p className={styles.note}>{note ?? t('none')}</p>
      <p className="secondary">
        {nextPerformsAction ? t('goal') : next === null ? t('last') : `${t('next')}${colon}${next}`}
      </p>
    </>
  )
}

const LessonNotes = ({ lesson }: { readonly lesson: Lesson }): ReactNode => <Texts {...useLessonTexts(lesson)} />
const LaunchStepNotes = (): ReactNode => <Texts {...useStepTexts()} />

interface NotesProps {
  readonly lesson: Lesson | null
  /** Start of the presentation, ms of real time. */
  readonly since: number
}

export function Notes({ lesson, since }: NotesProps): ReactNode {
  const { t } = useWords(LESSON_TEXTS)
  return (
    <section className={styles.notes} aria-label={t('lesson.notes')}>
      {lesson ? <LessonNotes lesson={lesson} /> : <LaunchStepNotes />}
      <Clock since={since} />
    </section>
  )
}
