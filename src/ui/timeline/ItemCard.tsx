/** Tooltip of a timeline bar or mark. If clicked it stays open, adds why the task ended, and links to that moment. */
import type { Box, Glyph } from '#derive/timeline/scene.ts'
import { endStepAt, endText } from '#derive/timeline/taskBars.ts'
import { momentText, periodText } from '#derive/timeline/times.ts'
import type { TrackRow, SeenRun } from '#derive/timeline/types.ts'
import { type ReactNode, useRef } from 'react'
import { Button } from '../widgets/Button.tsx'
import { useApp } from '../widgets/context.ts'
import { useListener } from '../widgets/useListener.ts'
import styles from './timeline.module.css'

const MAX_MARKS = 5
const HALF_WIDTH_PX = 176

export interface PointedItem {
  /** A box draws a bar; a glyph draws one or several marks. */
  readonly item: Box | Glyph
  readonly row: TrackRow
  readonly run: SeenRun
  /** Where the card's lower edge is centred, in the window. */
  readonly x: number
  readonly y: number
}

export function taskOf(item: Box | Glyph) {
  return ('bar' in item ? item.bar : item.mark).task
}

/** `text` takes the item's duration so far in ms, which is 0 for a mark. */
function Description({ item, row, run: { words, at } }: PointedItem): ReactNode {
  if ('marks' in item) {
    const lines = item.marks
      .slice(0, MAX_MARKS)
      .map(({ fromMs, text }) => periodText(words, fromMs) + words.colon + text().detail)
    if (item.marks.length > MAX_MARKS) lines.push(`+${item.marks.length - MAX_MARKS}`)
    return lines.map((line, i) => <p key={i}>{line}</p>)
  }
  const { fromMs, toMs, text, task } = item.bar
  return (
    <p>
      {task ? '' : row.name + words.colon}
      {text(Math.min(toMs, at) - fromMs).detail}
      <small>{periodText(words, fromMs, toMs)}</small>
    </p>
  )
}

interface ItemCardProps {
  readonly pointed: PointedItem
  /** Given if the card stays until the user closes it. */
  readonly onClose?: () => void
}

export function ItemCard({ pointed, onClose }: ItemCardProps): ReactNode {
  const { store, playback } = useApp()
  const card = useRef<HTMLDivElement>(null)
  useListener(window, 'keydown', ({ key }) => key === 'Escape' && onClose?.())
  useListener(window, 'pointerdown', ({ target }) => !card.current?.contains(target as Node) && onClose?.())
  const { item, row, run } = pointed
  const { t } = run.words
  const task = taskOf(item)
  const isPinned = onClose !== undefined
  const end = task && endStepAt(task, run.ordinal)
  const jumpToItem = (): void => {
    const start = 'bar' in item ? item.bar : item.mark
    // Record indexes of the compared run mean nothing in the current one, so go by time there.
    const isComparedRun = row.branchId !== undefined && row.branchId !== store.getState().current
    if (isComparedRun) playback.seekTime(end?.atMs ?? start.fromMs)
    else playback.jumpToRecord((end ?? start).ordinal)
    onClose?.()
  }
  const left = Math.max(HALF_WIDTH_PX, Math.min(innerWidth - HALF_WIDTH_PX, pointed.x))
  return (
    <div
      ref={card}
      className={styles.card}
      style={{ left, bottom: innerHeight - pointed.y }}
      role={isPinned ? 'status' : 'tooltip'}
    >
      <Description {...pointed} />
      {isPinned && task && 'bar' in item ? (
        <p>
          {end ? t('task.ended', { at: momentText(run.words, end.atMs), cause: endText(run, end) }) : t('task.alive')}
        </p>
      ) : null}
      {isPinned ? <Button onClick={jumpToItem}>{t('messages')}</Button> : null}
    </div>
  )
}
