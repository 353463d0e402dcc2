/** The timeline's own controls: the end of a zoom, the rows out of view, and the top edge by which it is resized. */
import { bottomOfRows, type PlacedRow } from '#views/timeline/scene.ts'
import { timelineView } from '#store/session/timelineView.ts'
import { type ReactNode, type RefObject, useRef } from 'react'
import { useStore } from 'zustand'
import { Button } from '../widgets/Button.tsx'
import { useWords } from '../widgets/context.ts'
import { scaleOf } from './pointer.ts'
import styles from './timeline.module.css'

const KEY_STEP_PX = 32
/** Below this height the timeline folds, so that only its ruler is left. */
const MIN_HEIGHT_PX = 20
const MAX_WINDOW_FRACTION = 0.6

/** Ends a zoom. It floats above the timeline, and only while there is one. */
export function WholeRunButton(): ReactNode {
  const { t } = useWords('timeline')
  if (useStore(timelineView, (view) => view.zoom === null)) return null
  return (
    <Button className={styles.wholeRun} data-not-exported onClick={() => timelineView.setState({ zoom: null })}>
      {t('wholeRun')}
    </Button>
  )
}

function resize(px: number): void {
  const heightPx = Math.round(Math.min(px, MAX_WINDOW_FRACTION * innerHeight))
  timelineView.setState(px < MIN_HEIGHT_PX ? { isFolded: true, heightPx: null } : { isFolded: false, heightPx })
}

interface MoreRowsProps {
  readonly rows: readonly PlacedRow[]
  /** The lower edge of the view. */
  readonly bottom: number
  /** Where the heads have the whole width, the button would cover their menus. */
  readonly hasButton: boolean
  readonly scroller: RefObject<HTMLElement | null>
}

/** Shows that the rows go on below the view: a shadow, and a button that counts them and scrolls to them. */
export function MoreRows({ rows, bottom, hasButton, scroller }: MoreRowsProps): ReactNode {
  const below = rows.filter((row) => row.top + row.height / 2 > bottom)
  const scroll = (): void => scroller.current?.scrollTo({ top: below[0]?.top ?? 0 })
  return (
    <>
      {bottomOfRows(rows) > bottom + 1 ? <div className={styles.shadow} data-more /> : null}
      {hasButton ? <MoreRowsButton count={below.length} onClick={scroll} /> : null}
    </>
  )
}

function MoreRowsButton({ count, onClick }: { readonly count: number; readonly onClick: () => void }): ReactNode {
  const label = useWords('timeline').t('moreRows', { count })
  if (count === 0) return null
  return (
    <Button
      className={styles.moreRows}
      aria-label={label}
      data-tip={label}
      data-more
      data-not-exported
      onClick={onClick}
    >
      +{count}
    </Button>
  )
}

/** A double click or Enter returns to the usual height. */
export function ResizeEdge({ height }: { readonly height: number }): ReactNode {
  const { t } = useWords('timeline')
  const drag = useRef({ bottomY: 0, scale: 1 })
  const reset = (): void => timelineView.setState({ isFolded: null, heightPx: null })
  return (
    <div
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- an `hr` cannot take the focus
      role="separator"
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a separator that can be moved is a widget
      tabIndex={0}
      className={styles.edge}
      aria-label={t('resize')}
      aria-valuemin={0}
      aria-valuemax={Math.max(height, Math.round(MAX_WINDOW_FRACTION * innerHeight))}
      aria-valuenow={height}
      onPointerDown={(event) => {
        const scale = scaleOf(event.currentTarget)
        drag.current = { bottomY: event.clientY + scale * height, scale }
        event.currentTarget.setPointerCapture(event.pointerId)
      }}
      onPointerMove={(event) =>
        event.currentTarget.hasPointerCapture(event.pointerId) &&
        resize((drag.current.bottomY - event.clientY) / drag.current.scale)
      }
      onDoubleClick={reset}
      onKeyDown={(event) => {
        if (event.key === 'Enter') reset()
        else if (event.key === 'ArrowUp') resize(height + KEY_STEP_PX)
        else if (event.key === 'ArrowDown') resize(height - KEY_STEP_PX)
        else return
        event.preventDefault()
      }}
    />
  )
}
