/** The timeline's legend (“key”): the play bar explains the visible patterns, and a dialog all of them. */
import { TIMELINE_TEXTS } from '#content/locales/features/timeline.ts'
import { type BarVariant, MARK_VARIANTS, type MarkVariant } from '#derive/timeline/types.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { timelineView } from '#store/session/timelineView.ts'
import { type ReactNode, useId, useRef } from 'react'
import { useStore } from 'zustand'
import { textWidth } from '../widgets/textWidth.ts'
import { Button } from '../widgets/Button.tsx'
import { useApp, useWords } from '../widgets/context.ts'
import { useSize } from '../widgets/useSize.ts'
import { barRectangles, SYMBOLS } from './draw.ts'
import { Patterns } from './Picture.tsx'
import picture from './picture.module.css'
import styles from './timeline.module.css'

export type KeyVariant = BarVariant | MarkVariant | 'versions' | 'fold'

const SWATCH = { x: 0.5, y: 0.5, width: 23, height: 13 }
/** A swatch with the gaps before and after its text. */
const ENTRY_PX = 44

/** The variants whose bars have no label that explains them, by importance. */
const IN_PLAY_BAR = [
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

const isMark = (variant: KeyVariant): variant is MarkVariant => MARK_VARIANTS.some((one) => one === variant)

function swatchRectangles(
  variant: Exclude<KeyVariant, MarkVariant>,
  idPrefix: string,
): ReturnType<typeof barRectangles> {
  if (variant === 'fold') return [{ ...SWATCH, variant }]
  if (variant !== 'versions') return barRectangles(SWATCH, { variant }, idPrefix)
  // Three stripes, in the shades of three successive app versions.
  return [1, 2, 3].flatMap((version) =>
    barRectangles({ ...SWATCH, x: 8 * version - 8, width: 8 }, { variant: 'serving', task: { version } }, idPrefix),
  )
}

export function Entry({ variant }: { readonly variant: KeyVariant }): ReactNode {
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
          swatchRectangles(variant, idPrefix).map(({ variant: part, ...rect }, k) => (
            <rect key={k} rx="2" data-variant={part} {...rect} />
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
  // The first element is the line being filled. It is dropped when an entry does not fit.
  const freePxByLine = [width, width]
  const shown = IN_PLAY_BAR.filter((variant) => {
    if (!variants.includes(variant)) return false
    const px = ENTRY_PX + textWidth(t(`look.${variant}`))
    if (px > (freePxByLine[0] ?? 0)) freePxByLine.shift()
    if (freePxByLine[0] !== undefined) freePxByLine[0] -= px
    return (freePxByLine[0] ?? -1) >= 0
  })
  return (
    <ul className={styles.keyLines} aria-hidden="true" data-timeline-key>
      {shown.map((variant) => (
        <Entry key={variant} variant={variant} />
      ))}
    </ul>
  )
}

export function InlineKey(): ReactNode {
  const { panels } = useApp()
  const { t } = useWords()
  const variants = useStore(timelineView, (view) => view.variants)
  const room = useRef<HTMLDivElement>(null)
  const { width } = useSize(room)
  return (
    <>
      <Button variant="bare" aria-label={t('timeline.key')} onClick={() => openDialog(panels, 'timelineKey')}>
        {t('timeline.keyShort')}
      </Button>
      <div ref={room} className={styles.keyRoom}>
        <Legend variants={variants.split(' ')} width={width} />
      </div>
    </>
  )
}
