/**
 * A waiting app in the exercise "Now you decide", drawn as a block whose size shows its CPUs and memory. The user drags
 * or clicks it into the offer, and clicks again to take it out.
 */
import { lackingResource, type WaitingApp } from '#views/decide/offerChoice.ts'
import type { CpusAndMemory } from '#narration/launchSteps/amount.ts'
import type { CSSProperties, MouseEvent, ReactNode, RefObject } from 'react'
import styles from './decide.module.css'
import { useDecideWords } from './decideWords.ts'
import { amountSizeStyle } from './OfferFigure.tsx'
import { useDrag } from './useDrag.ts'

interface BlockProps {
  readonly app: WaitingApp
  readonly color: CSSProperties
  /** The part of the offer that is still free. */
  readonly rest: CpusAndMemory
  /** Whether the app is placed in the offer, whose element is `target`. */
  readonly isPlaced: boolean
  readonly target: RefObject<HTMLElement | null>
  /** `from`: position at which the block was dropped; null if it was clicked. */
  readonly onPlace: (from: DOMRect | null) => void
  readonly onRemove: () => void
}

export function AppBlock({ app, color, rest, isPlaced, target, onPlace, onRemove }: BlockProps): ReactNode {
  const { t, amount } = useDecideWords()
  const lack = isPlaced ? null : lackingResource(app, rest)
  const state = isPlaced ? 'in' : lack === null ? 'fits' : 'lacks'
  const { endsDrag, ...handlers } = useDrag(target, state === 'fits' ? onPlace : null)
  const press = (click: MouseEvent): void => {
    if (endsDrag(click) || lack !== null) return
    if (isPlaced) onRemove()
    else onPlace(null)
  }
  return (
    <button
      type="button"
      className={styles.block}
      style={{ ...amountSizeStyle(app), ...color }}
      data-state={state}
      aria-pressed={isPlaced}
      aria-disabled={lack !== null}
      onClick={press}
      {...handlers}
    >
      <i aria-hidden="true" />
      <span className={styles.label}>
        <b>{app.id}</b>
        <small>{amount(app)}</small>
        {state === 'fits' ? null : <em>{lack === null ? t('isIn') : t(`lack.${lack}`)}</em>}
      </span>
    </button>
  )
}
