/** The buttons beside the timeline's ruler (its time axis), and the top edge by which the timeline is resized. */
import { openDialog } from '#store/session/openPanels.ts'
import { timelineView } from '#store/session/timelineView.ts'
import { type ReactNode, useRef } from 'react'
import { useStore } from 'zustand'
import { Button, CommandButton, IconButton } from '../widgets/Button.tsx'
import { useApp, useWords } from '../widgets/context.ts'
import styles from './timeline.module.css'

const KEY_STEP_PX = 32
/** Below this height the timeline folds, so that only its ruler is left. */
const MIN_HEIGHT_PX = 20
const MAX_WINDOW_FRACTION = 0.6

/** A narrow timeline has room only for `children` beside its ruler. The button that ends a zoom goes above it. */
export function Tools({ isNarrow, children }: { readonly isNarrow: boolean; readonly children: ReactNode }): ReactNode {
  const { panels } = useApp()
  const { t } = useWords('timeline')
  const isFolded = useStore(timelineView, (view) => view.isFolded)
  const isZoomed = useStore(timelineView, (view) => view.zoom !== null)
  const wholeRunButton = (
    <Button
      variant={isZoomed ? 'outline' : 'bare'}
      aria-disabled={!isZoomed || undefined}
      onClick={() => timelineView.setState({ zoom: null })}
    >
      {t('wholeRun')}
    </Button>
  )
  if (isNarrow)
    return (
      <>
        <div className={styles.tools} data-not-exported>
          {children}
        </div>
        {isZoomed ? (
          <div className={styles.above} data-not-exported>
            {wholeRunButton}
          </div>
        ) : null}
      </>
    )
  return (
    <div className={styles.tools} data-not-exported>
      <IconButton
        icon={isFolded ? 'up' : 'down'}
        label={t(isFolded ? 'timeline.unfold' : 'timeline.fold')}
        onClick={() => timelineView.setState({ isFolded: !isFolded })}
      />
      <CommandButton id="toStart" icon="toStart" />
      <CommandButton id="toEnd" icon="toEnd" />
      {wholeRunButton}
      <Button variant="bare" onClick={() => openDialog(panels, 'timelineTable')}>
        {t('table')}
      </Button>
      {children}
    </div>
  )
}

function resize(px: number): void {
  const heightPx = Math.round(Math.min(px, MAX_WINDOW_FRACTION * innerHeight))
  timelineView.setState(px < MIN_HEIGHT_PX ? { isFolded: true, heightPx: null } : { isFolded: false, heightPx })
}

/** Says how many rows are below the view, and scrolls to them. */
export function MoreRows({ count, onClick }: { readonly count: number; readonly onClick: () => void }): ReactNode {
  const label = useWords('timeline').t('moreRows', { count })
  if (count === 0) return null
  return (
    <Button className={styles.moreRows} aria-label={label} data-tip={label} data-not-exported onClick={onClick}>
      +{count}
    </Button>
  )
}

/** A double click or Enter returns to the usual height. */
export function ResizeEdge({ height }: { readonly height: number }): ReactNode {
  const { t } = useWords('timeline')
  const bottomEdgeY = useRef(0)
  const reset = (): void => timelineView.setState({ isFolded: false, heightPx: null })
  return (
    <div
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- an `hr` cannot take the focus
      role="separator"
      tabIndex={0}
      className={styles.edge}
      aria-label={t('resize')}
      aria-valuemin={0}
      aria-valuemax={Math.max(height, Math.round(MAX_WINDOW_FRACTION * innerHeight))}
      aria-valuenow={height}
      onPointerDown={(event) => {
        bottomEdgeY.current = event.clientY + height
        event.currentTarget.setPointerCapture(event.pointerId)
      }}
      onPointerMove={(event) =>
        event.currentTarget.hasPointerCapture(event.pointerId) && resize(bottomEdgeY.current - event.clientY)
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
