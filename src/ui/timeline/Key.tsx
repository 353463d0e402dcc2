/** The timeline's legend (“key”): the play bar explains the visible patterns, and a dialog all of them. */
import { TIMELINE_TEXTS } from '#content/locales/features/timeline.ts'
import { type BarVariant, MARK_VARIANTS, type MarkVariant } from '#derive/timeline/types.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { timelineView } from '#store/session/timelineView.ts'
import { cumsum } from 'd3'
import { type ReactNode, useId, useRef } from 'react'
import { useStore } from 'zustand'
import { textWidth } from '../widgets/textWidth.ts'
import { Button } from '../widgets/Button.tsx'
import { useApp, useWords } from '../widgets/context.ts'
import { useSize } from '../widgets/useSize.ts'
import { barRectangles, type StyledRect, SYMBOLS } from './draw.ts'
import { Patterns } from './Picture.tsx'
import picture from './picture.module.css'
import styles from './timeline.module.css'

/** The styles that the legend explains. `fold` is a stretch of idle time that the axis compresses. */
export type LegendVariant = BarVariant | MarkVariant | 'versions' | 'fold'

const SWATCH = { x: 0.5, y: 0.5, width: 23, height: 13 }
const SWATCH_WITH_GAPS_PX = 44

/** The variants whose bars have no label that explains them, by importance. */
const PLAY_BAR_VARIANTS = [
  'serving',
  'starting',
  'missing',
  'unhealthy',
  'failed',
  'stopped',
  'versions',
  'unconfirmed',
  'unreachable',
  'finished',
] as const

const isMark = (variant: LegendVariant): variant is MarkVariant => MARK_VARIANTS.some((mark) => mark === variant)

function swatchRectangles(variant: Exclude<LegendVariant, MarkVariant>, idPrefix: string): StyledRect[] {
  if (variant === 'fold') return [{ ...SWATCH, variant }]
  if (variant !== 'versions') return barRectangles(SWATCH, { variant }, idPrefix)
  // Three stripes, in the shades of three successive app versions.
  return [1, 2, 3].flatMap((version) =>
    barRectangles({ ...SWATCH, x: 8 * version - 8, width: 8 }, { variant: 'serving', task: { version } }, idPrefix),
  )
}

export function LegendEntry({ variant }: { readonly variant: LegendVariant }): ReactNode {
  const { t } = useWords(TIMELINE_TEXTS)
  const idPrefix = useId()
  return (
    <li>
      <svg className={picture.picture} width="24" height="14" color="var(--owner-1)" aria-hidden="true" data-picture>
        <Patterns id={idPrefix} />
        {isMark(variant) ? (
          <g data-layer="marks">
            <path d={SYMBOLS[variant]} data-variant={variant} transform="translate(12,7)" />
          </g>
        ) : (
          swatchRectangles(variant, idPrefix).map(({ variant: part, ...rect }, index) => (
            <rect key={index} rx="2" data-variant={part} {...rect} />
          ))
        )}
        {variant === 'fold' ? <path d="M1,0l3,4l-3,4l3,4M20,0l3,4l-3,4l3,4" data-variant="foldEdge" /> : null}
      </svg>
      {t(`look.${variant}`)}
    </li>
  )
}

/** As many of the variants as fit into two lines. */
export function Legend({ variants, width }: Readonly<{ variants: readonly string[]; width: number }>): ReactNode {
  const { t } = useWords(TIMELINE_TEXTS)
  const entryPx = (variant: LegendVariant): number => SWATCH_WITH_GAPS_PX + textWidth(t(`look.${variant}`))
  const countInLine = (entries: readonly LegendVariant[]) => cumsum(entries, entryPx).filter((px) => px <= width).length
  const wanted = PLAY_BAR_VARIANTS.filter((variant) => variants.includes(variant))
  const inFirstLine = countInLine(wanted)
  const shown = wanted.slice(0, inFirstLine + countInLine(wanted.slice(inFirstLine)))
  return (
    <ul className={styles.keyLines} aria-hidden="true" data-timeline-key>
      {shown.map((variant) => (
        <LegendEntry key={variant} variant={variant} />
      ))}
    </ul>
  )
}

export function InlineLegend(): ReactNode {
  const { panels } = useApp()
  const { t } = useWords()
  const variants = useStore(timelineView, (view) => view.variants)
  const container = useRef<HTMLDivElement>(null)
  const { width } = useSize(container)
  return (
    <>
      <Button variant="bare" aria-label={t('timeline.key')} onClick={() => openDialog(panels, 'timelineKey')}>
        {t('timeline.keyShort')}
      </Button>
      <div ref={container} className={styles.keyRoom}>
        <Legend variants={variants.split(' ')} width={width} />
      </div>
    </>
  )
}
