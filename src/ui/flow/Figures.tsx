/** The figure in a scheduler's box: its dominant share while it competes, or else what serves during an upgrade. */
import type { Words } from '#content/locales/words.ts'
import type { Upgrade } from '#views/flow/schedulers.ts'
import { heldText, type SchedulerShare, shareText } from '#views/flow/shares.ts'
import { Phrases } from '#narration/text/phrases.ts'
import type { ReactNode } from 'react'
import { useWords } from '../widgets/context.ts'
import { textWidth, truncate } from '../widgets/textWidth.ts'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import { Hatched } from './Hatched.tsx'
import styles from './heads.module.css'

interface FigureProps {
  /** Of the box. */
  readonly width: number
  /** Otherwise it has one line, below the name. */
  readonly isLarge: boolean
  readonly isNarrow: boolean
}

/**
 * The two lines below a share's bar. Offers can make a resource dominant that the tasks hardly use, so it is named.
 *
 *     2 of 8 CPUs        2 of 8 CPUs         88% of disk
 *     + 50% offered      + disk offered      only offered
 */
function detailsOf(words: Words, props: SchedulerShare & FigureProps): readonly [amount: string, offer: string] {
  const { share, dominant, used, offered, weight, width } = props
  const { resource } = dominant
  const { t } = words.with('flow')
  const name = new Phrases(words).tOrEmpty(`resource.${resource}`) || resource
  const divisor = weight === 1 ? '' : ` ÷ ${words.number(weight)}`
  const fitting = (text: string, shorter: string): string => (textWidth(text) <= width ? text : shorter)
  if (used.held === 0 && offered > 0) {
    // A size alone would not tell memory from disk, and the box is too narrow for both the size and the name.
    const isSize = resource === 'mem' || resource === 'disk'
    const amount = isSize
      ? t('share.of', { share: shareText(words, share), resource: name })
      : heldText(words, dominant)
    return [fitting(amount + divisor, truncate(amount, width)), t('share.onlyOffered')]
  }
  const amount = fitting(heldText(words, used) + divisor, shareText(words, share - offered) + divisor)
  const added = t('share.offered', { what: shareText(words, offered / weight) })
  return [amount, resource === used.resource ? added : fitting(t('share.offered', { what: name }), added)]
}

/** The percentage and the bar are divided by the weight, as the allocator does before it compares them. */
export function Share(props: SchedulerShare & FigureProps): ReactNode {
  const { framework, share, offered, weight, turn, width, isLarge, isNarrow } = props
  const words = useWords('flow')
  const { t } = words
  const color = useOwnerColor()({ framework, app: null })
  const insetPx = isNarrow ? 4 : 9
  const height = isLarge ? 9 : 5
  const barPx = width - 2 * insetPx
  // A weight below 1 can take a share beyond 100%.
  const pxOf = (part: number): number => barPx * Math.min(1, part / weight)
  const usedPx = pxOf(share - offered)
  const offeredPx = pxOf(share) - usedPx
  const percent = shareText(words, share / weight)
  const [amount, offer] = isLarge && !isNarrow ? detailsOf(words, props) : []
  const label = turn === 'lowest' && isLarge ? t(isNarrow ? 'share.lowest.short' : 'share.lowest') : t('share')
  return (
    <span className={styles.figure} data-large={isLarge || undefined} style={{ color }}>
      <span>
        <b>{percent}</b> <small className={isNarrow && !isLarge ? 'unseen' : undefined}>{label}</small>
      </span>
      <svg width={width} height={height + 2} data-picture aria-hidden>
        <rect x={insetPx} y={1} width={barPx} height={height} rx={3} />
        <rect x={insetPx} y={1} width={usedPx} height={height} rx={3} data-used />
        {offeredPx >= 1 ? <Hatched x={insetPx + usedPx} y={1} width={offeredPx} height={height} /> : null}
      </svg>
      {amount ? <small>{amount}</small> : null}
      {offer && offeredPx >= 1 ? <small>{offer}</small> : null}
    </span>
  )
}

export function Serving({ framework, app, serving, width, isLarge, isNarrow }: Upgrade & FigureProps): ReactNode {
  const { t, number } = useWords('flow')
  const color = useOwnerColor()({ framework, app })
  return (
    <span className={styles.figure} data-large={isLarge || undefined} style={{ color }}>
      {isLarge ? <strong>{truncate(app, width - 4)} </strong> : null}
      <span>
        <b>{number(serving)}</b> <small>{t('serving')}</small>
      </span>
      {isLarge && !isNarrow ? <small> {t('upgrading')}</small> : null}
    </span>
  )
}
