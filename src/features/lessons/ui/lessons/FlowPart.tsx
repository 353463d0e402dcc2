/** A lesson's card in Flow. It has the part's text only at the part's moment, and otherwise says what is going on. */
import { historyOf } from '#facts/history/history.ts'
import { isDownAt, serviceOutagesOf } from '#facts/history/service.ts'
import { workloadsUntil } from '#facts/history/steps.ts'
import { Phrases } from '#narration/text/phrases.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { LessonProgress } from '#features/lessons/views/lessonProgress.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { selectedRowIndex } from '#store/playback/flowMoves.ts'
import type { ReactNode } from 'react'
import { labelOf } from '#ui/flow/labels.ts'
import { RowText } from '#ui/flow/RowText.tsx'
import { useNow } from '#ui/flow/useNow.ts'
import { Button } from '#ui/widgets/Button.tsx'
import { useApp, useOpenPanels, useSession, useWords } from '#ui/widgets/context.ts'
import { useRunningMs } from '#ui/widgets/useRunningMs.ts'
import styles from './flowPart.module.css'
import lessonStyles from './lesson.module.css'
import questionStyles from './question.module.css'
import { type PartPlace, useComingPart } from './useFlowPart.ts'
import { usePartTexts } from './useLesson.ts'

const COUNTER_INTERVAL_MS = 100

/** Counts the seconds of the latest outage that is still going on. */
function OutageCounter({ now }: { readonly now: TraceMoment }): ReactNode {
  const { t, number } = useWords('lessons')
  const nowMs = useRunningMs(COUNTER_INTERVAL_MS) ?? now.at
  const app = workloadsUntil(historyOf(now), now.ordinal).findLast((one) => isDownAt(one, now.ordinal))
  const outage = app && serviceOutagesOf(app, now).at(-1)
  if (!app || !outage) return null
  return (
    <p className={styles.outage} role="timer" aria-live="off" data-outage={app.id}>
      {t('isDown', { name: app.id })} <b>{t('time.s', { s: number(Math.floor((nowMs - outage.fromMs) / 1000)) })}</b>
    </p>
  )
}

interface FlowPartProps {
  readonly lesson: Lesson
  readonly progress: LessonProgress
  readonly place: PartPlace
  /** The part's own content. */
  readonly children: ReactNode
}

interface ComingProps {
  readonly lesson: Lesson
  readonly part: number
  readonly headline: string
}

/**
 * A headline above the space that the coming part needs, so that it stays in place when the text arrives. The style
 * sheet lays out `data-space` invisibly: as text of the page, it would give the part away.
 */
function ComingPart({ lesson, part, headline }: ComingProps): ReactNode {
  const format = usePartTexts(lesson, part)
  const { title, text, question, showsResult } = lesson.parts[part] ?? {}
  return (
    <div className={lessonStyles.coming}>
      <h3 className={lessonStyles.headline}>{headline}</h3>
      <div className={lessonStyles.space} aria-hidden="true" data-has-result={showsResult || undefined}>
        <p className={lessonStyles.headline} data-space={format(title)} />
        <p className={lessonStyles.text} data-space={format(text)} />
        {question ? (
          <div className={questionStyles.question}>
            <p data-space={format(question.text)} />
            <div className={questionStyles.answers}>
              {question.answers?.map((answer, n) => (
                <p key={n} data-space={format(answer.text)} />
              ))}
            </div>
          </div>
        ) : null}
      </div>
    </div>
  )
}

function WhatIsGoingOn({ lesson, progress, place }: FlowPartProps): ReactNode {
  const words = useWords()
  const { sheet, last, ordinal } = useNow()
  const isPlaying = useSession(({ playing }) => playing)
  const isSeeking = useOpenPanels(({ isSeekingPart }) => isSeekingPart)
  const coming = useComingPart(progress, place)
  const own = usePartTexts(lesson, progress.part)(place === 'between' ? lesson.parts[coming]?.progress : undefined)
  const row = sheet.rows.slice(0, last + 1).findLast(({ isMinor }) => !isMinor)
  if (isSeeking) return null
  if (isPlaying) {
    const headline = own || (row ? labelOf(sheet.run, words, row, ordinal) : '')
    return headline ? <ComingPart lesson={lesson} part={coming} headline={headline} /> : null
  }
  if (!row) return null
  return (
    <div className={styles.row}>
      <RowText {...{ sheet, row }} context={new Phrases(words).timestamp(row.fromMs)} detail="sentences" />
    </div>
  )
}

export function FlowPart(props: FlowPartProps): ReactNode {
  const { lesson, progress, place, children } = props
  const { playback } = useApp()
  const words = useWords('lessons')
  const { now, sheet } = useNow()
  const selected = sheet.rows[useSession(selectedRowIndex)]
  const isAtEnding = useOpenPanels((panels) => panels.isAtEnding)
  const { showsResult, requests, goal } = lesson.parts[progress.part] ?? {}
  const hasOwnFigures = (showsResult || requests !== undefined) && place === 'atPart'
  const hasCounter = !isAtEnding && !goal && !hasOwnFigures
  if (selected)
    return (
      <div className={styles.row}>
        <RowText
          sheet={sheet}
          row={selected}
          context={new Phrases(words).timestamp(selected.fromMs)}
          detail="verdicts"
        />
        <Button onClick={() => playback.deselectRow()}>{words.t('toLesson')}</Button>
      </div>
    )
  return (
    <>
      {hasCounter ? <OutageCounter now={now} /> : null}
      {place === 'atPart' ? children : <WhatIsGoingOn {...props} />}
    </>
  )
}
