/**
 * The tooltip card of an item in the timeline. An item is either a `Box`, which draws a bar (a period), or a `Glyph`,
 * which is one symbol for the marks (instants, such as failures) that fall on the same spot.
 *
 * A click on the item pins its card. The card then also says why the item's task ended, and has a button that takes the
 * sequence diagram to the item's messages.
 */
import type { Box, Glyph } from '#views/timeline/scene.ts'
import { taskEndAsOf, endText } from '#views/timeline/taskBars.ts'
import { momentText, periodText } from '#views/timeline/times.ts'
import type { TrackRow, SeenRun } from '#views/timeline/types.ts'
import { type ReactNode, useLayoutEffect, useRef } from 'react'
import { Button } from '../widgets/Button.tsx'
import { useApp } from '../widgets/context.ts'
import { useEscape } from '../widgets/useEscape.ts'
import { useListener } from '../widgets/useListener.ts'
import styles from './timeline.module.css'

const MAX_MARKS = 5
const HALF_CARD_WIDTH_PX = 176

export interface PointedItem {
  readonly item: Box | Glyph
  readonly row: TrackRow
  /** The run up to the furthest moment that the user has seen, together with the translations (`words`). */
  readonly run: SeenRun
  /** The middle of the card's lower edge, in px from the window's top left corner. CSS centres the card on `x`. */
  readonly x: number
  readonly y: number
}

const isBox = (item: Box | Glyph): item is Box => 'bar' in item

/** A glyph's `mark` is the most serious of its `marks`, and stands for all of them. */
const barOrMarkOf = (item: Box | Glyph) => (isBox(item) ? item.bar : item.mark)

export const taskOf = (item: Box | Glyph) => barOrMarkOf(item).task

function describeMarks({ marks }: Glyph, { words }: SeenRun): ReactNode {
  const lines = marks
    .slice(0, MAX_MARKS)
    .map((mark) => periodText(words, mark.fromMs) + words.colon + mark.text().detail)
  if (marks.length > MAX_MARKS) lines.push(`+${marks.length - MAX_MARKS}`)
  return lines.map((line, i) => <p key={i}>{line}</p>)
}

function describeBar({ bar }: Box, row: TrackRow, { words, at: nowMs }: SeenRun): ReactNode {
  const durationSoFarMs = Math.min(bar.toMs, nowMs) - bar.fromMs
  return (
    <p>
      {bar.task ? '' : row.name + words.colon}
      {bar.text(durationSoFarMs).detail}
      <small>{periodText(words, bar.fromMs, bar.toMs)}</small>
    </p>
  )
}

interface ItemCardProps {
  readonly pointed: PointedItem
  /** Given only for a pinned card. */
  readonly onClose?: () => void
}

export function ItemCard({ pointed, onClose }: ItemCardProps): ReactNode {
  const { store, playback } = useApp()
  const card = useRef<HTMLDivElement>(null)
  // In the top layer it is placed in the window, even where the timeline is enlarged.
  useLayoutEffect(() => card.current?.showPopover(), [])
  useEscape(onClose)
  useListener(window, 'pointerdown', ({ target }) => !card.current?.contains(target as Node) && onClose?.())
  const { item, row, run } = pointed
  const { t } = run.words
  const task = taskOf(item)
  const isPinned = onClose !== undefined
  const taskEnd = task && taskEndAsOf(task, run.ordinal)
  // Goes to the end of the item's task if it has ended, and otherwise to the start of the item.
  const goToMessages = (): void => {
    const { fromMs, ordinal: startOrdinal } = barOrMarkOf(item)
    // When two runs are compared, the other run's record indexes (ordinals) mean nothing in this one, so we go by time.
    const isInOtherRun = row.branchId !== undefined && row.branchId !== store.getState().current
    if (isInOtherRun) playback.seekTime(taskEnd?.atMs ?? fromMs)
    else playback.jumpToRecord(taskEnd?.ordinal ?? startOrdinal)
    onClose?.()
  }
  // Keeps the whole card within the window.
  const centreX = Math.max(HALF_CARD_WIDTH_PX, Math.min(innerWidth - HALF_CARD_WIDTH_PX, pointed.x))
  return (
    <div
      ref={card}
      popover="manual"
      className={styles.card}
      style={{ left: centreX, bottom: innerHeight - pointed.y }}
      role={isPinned ? 'status' : 'tooltip'}
    >
      {isBox(item) ? describeBar(item, row, run) : describeMarks(item, run)}
      {isPinned && task && isBox(item) ? (
        <p>
          {taskEnd
            ? t('task.ended', { at: momentText(run.words, taskEnd.atMs), cause: endText(run, taskEnd) })
            : t('task.alive')}
        </p>
      ) : null}
      {isPinned ? <Button onClick={goToMessages}>{t('messages')}</Button> : null}
    </div>
  )
}
