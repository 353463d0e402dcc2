/** One answer of the map, laid over the diagram at its row. */
import { NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import type { AnswerText } from '#views/loss/answerText.ts'
import type { LossAnswer } from '#model/loss.ts'
import type { ReactNode } from 'react'
import { Icon } from '../../../widgets/Icon.tsx'
import { textMeasurer } from '../../../widgets/textWidth.ts'
import styles from './loss.module.css'

/** As in `.mapAnswer`. `sides` also allows for a scrollbar, and `wrap` is what a line may lose at its end. */
const PX = { verdict: 25, line: 15, sides: 64, wrap: 50 }

export function answerHeightPx(text: AnswerText | undefined, widthPx: number): number {
  const [textPx, linePx] = [textMeasurer('400 12px')(text?.reason ?? ''), widthPx - PX.sides]
  const furtherLines = Math.ceil(Math.max(0, textPx - linePx) / Math.max(1, linePx - PX.wrap))
  return PX.verdict + (1 + furtherLines) * PX.line
}

interface MapAnswerProps {
  readonly id: string | undefined
  /** The label of the row. */
  readonly label: string
  readonly delayMs: LossAnswer['delayMs'] | undefined
  readonly text: AnswerText | undefined
  readonly place: { readonly top: number; readonly left: number; readonly height: number }
  readonly onClick: () => void
}

export function MapAnswer({
  id,
  label,
  delayMs,
  text,
  place: { top, left, height },
  onClick,
}: MapAnswerProps): ReactNode {
  return (
    <div className={styles.mapRow} style={{ top, height, paddingLeft: left }}>
      <button
        type="button"
        className={styles.mapAnswer}
        aria-label={text ? `${label}: ${text.brief} ${text.reason}` : label}
        data-if-lost={id}
        data-delay-ms={delayMs ?? undefined}
        data-verdict={text?.verdict}
        data-minor={(typeof delayMs === 'number' && delayMs < NORMAL_WAIT_MS) || undefined}
        onClick={onClick}
      >
        <i />
        <b>{text?.brief ?? '…'}</b> <span>{text?.reason}</span>
        <Icon name="right" />
      </button>
    </div>
  )
}
