/** The presenter's notes: text for the current step, the next headline, a clock. */
import { usePartTexts, useProgress } from '#features/lessons/ui/lessons/useLesson.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { launchStepsIn, type LaunchStepNumber } from '#store/playback/launchSteps.ts'
import { currentBranch } from '#store/session/session.ts'
import { type ReactNode, useEffect, useState } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { useShownCursor } from '../../../widgets/moment.ts'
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

/** Without a lesson, the slides are the twelve numbered messages of a task's launch. Step 0 precedes the first. */
function LaunchStepNotes(): ReactNode {
  const { t } = useWords()
  const { playback, store } = useApp()
  const { ordinal } = useShownCursor('atOnce')
  const { trace } = currentBranch(store.getState())
  const stepNumberAt = (record: number): number => {
    const lastStepMessage = launchStepsIn(trace).at(record)
    return lastStepMessage < 0 ? 0 : trace.stepOf(lastStepMessage)
  }
  const headlineOf = (step: number): string => t(`step.${step as 0 | LaunchStepNumber}.headline`)
  // Where the next key press would take the cursor; this call does not move it.
  const nextStop = playback.findLaunchStep(FORWARD)
  const next = nextStop && headlineOf(nextStop.step ?? stepNumberAt(nextStop.ordinal))
  return <SlideNotes headline={headlineOf(stepNumberAt(ordinal))} next={next} />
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
      {lesson ? <LessonNotes lesson={lesson} /> : <LaunchStepNotes />}
      <Clock startedAtMs={startedAtMs} />
    </section>
  )
}
