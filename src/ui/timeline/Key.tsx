/**
 * The timeline's legend, which texts and styles call its key. Each entry explains one style (variant) of bar or mark.
 * The Key dialog has all entries, and a printed timeline those for what it shows.
 */
import { type BarVariant, MARK_VARIANTS, type MarkVariant } from '#views/timeline/types.ts'
import { cumsum } from 'd3'
import { type ReactNode, useId } from 'react'
import { textWidth } from '../widgets/textWidth.ts'
import { useWords } from '../widgets/context.ts'
import { barRectangles, type StyledRect, SYMBOLS, outlinesOf } from './draw.ts'
import { Patterns } from './Picture.tsx'
import pictureStyles from './picture.module.css'
import styles from './timeline.module.css'

/** `versions` explains the shades of an app's versions. `fold` is idle time that the axis compresses. */
export type LegendVariant = BarVariant | MarkVariant | 'versions' | 'fold'

const SWATCH = { x: 0.5, y: 0.5, width: 23, height: 13 }
const STRIPE_PX = 8
const FOLD_ZIGZAGS_PATH = 'M1,0l3,4l-3,4l3,4M20,0l3,4l-3,4l3,4'
const SWATCH_WITH_GAPS_PX = 44

/** A printed timeline explains only these, because their bars have no label. The most important come first. */
const PRINTED_VARIANTS = [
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

function swatchRectangles(variant: Exclude<LegendVariant, MarkVariant>, patternIdPrefix: string): StyledRect[] {
  if (variant === 'fold') return [{ ...SWATCH, variant }]
  if (variant !== 'versions')
    return [...barRectangles(SWATCH, { variant }, patternIdPrefix), ...outlinesOf([{ ...SWATCH, bar: { variant } }])]
  // Three stripes, in the shades of three successive app versions.
  return [1, 2, 3].flatMap((version, index) => {
    const stripe = { ...SWATCH, x: index * STRIPE_PX, width: STRIPE_PX }
    return barRectangles(stripe, { variant: 'serving', task: { version } }, patternIdPrefix)
  })
}

export function LegendEntry({ variant }: { readonly variant: LegendVariant }): ReactNode {
  const { t } = useWords('timeline')
  const patternIdPrefix = useId()
  return (
    <li>
      <svg
        className={pictureStyles.picture}
        width="24"
        height="14"
        color="var(--owner-1)"
        fill="var(--owner-1-fill)"
        aria-hidden="true"
        data-picture
      >
        <Patterns id={patternIdPrefix} />
        {isMark(variant) ? (
          <g data-layer="marks">
            <path d={SYMBOLS[variant]} data-variant={variant} transform="translate(12,7)" />
          </g>
        ) : (
          swatchRectangles(variant, patternIdPrefix).map(({ variant: rectVariant, ...rect }, index) => (
            <rect key={index} rx="2" data-variant={rectVariant} {...rect} />
          ))
        )}
        {variant === 'fold' ? <path d={FOLD_ZIGZAGS_PATH} data-variant="foldEdge" /> : null}
      </svg>
      {t(`look.${variant}`)}
    </li>
  )
}

/** As many of the variants as fit into two lines. */
export function Legend({ variants, width }: Readonly<{ variants: readonly string[]; width: number }>): ReactNode {
  const { t } = useWords('timeline')
  const entryPx = (variant: LegendVariant): number => SWATCH_WITH_GAPS_PX + textWidth(t(`look.${variant}`))
  const countInLine = (entries: readonly LegendVariant[]) => cumsum(entries, entryPx).filter((px) => px <= width).length
  const wanted = PRINTED_VARIANTS.filter((variant) => variants.includes(variant))
  const firstLineCount = countInLine(wanted)
  const shown = wanted.slice(0, firstLineCount + countInLine(wanted.slice(firstLineCount)))
  return (
    <ul className={styles.keyLines} aria-hidden="true">
      {shown.map((variant) => (
        <LegendEntry key={variant} variant={variant} />
      ))}
    </ul>
  )
}
