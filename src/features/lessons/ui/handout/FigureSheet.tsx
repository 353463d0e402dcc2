/** A figure on paper, with the captions of its steps and notes on its faults. */
import type { ListedStep } from '#views/figure/runFigures.ts'
import type { CSSProperties, ReactNode } from 'react'
import { imageUrl, type Picture } from '#ui/pictures/picture.ts'
import { useWords } from '#ui/widgets/context.ts'
import styles from './handout.module.css'

/** At this width, the smallest labels (12 px) have 8 pt on A4. */
export const SHEET_FIGURE_PX = 792
/** The height of a figure that a sheet of Letter can take below the title. */
const SHEET_PX = 1000
/** Up to this height, a figure leaves enough of the sheet for twelve steps and the lines for notes. */
const UNSCALED_PX = 560

type Slice = readonly [top: number, bottom: number]

/** Cuts a tall picture between its rows. Each further sheet repeats the lane heads. */
function sheetsOf({ height, cuts }: Picture): readonly (readonly Slice[])[] {
  const sheets: Slice[][] = []
  for (let top = 0; top < height;) {
    const limit = top + SHEET_PX
    const bottom =
      height <= limit ? height : (cuts?.rowTops.findLast((y) => y > top && y <= Math.min(limit, height - 120)) ?? limit)
    sheets.push(top > 0 && cuts ? [cuts.heads, [top, bottom]] : [[top, bottom]])
    top = bottom
  }
  return sheets
}

export interface Sheet {
  readonly headline: string
  /** Null if it could not be drawn. */
  readonly picture: Picture | null
  readonly steps: readonly ListedStep[]
}

function Slices({ picture }: { readonly picture: Picture }): ReactNode {
  const { width, height } = picture
  const url = imageUrl(picture)
  return sheetsOf(picture).map((slices, sheet) => (
    <figure key={sheet} style={{ '--height-ratio': height / width } as CSSProperties}>
      {slices.map(([top, bottom]) => (
        <svg key={top} viewBox={`0 ${top} ${width} ${bottom - top}`} preserveAspectRatio="xMinYMin" aria-hidden>
          <image {...{ width, height }} href={url} />
        </svg>
      ))}
    </figure>
  ))
}

interface FigureSheetProps extends Sheet {
  readonly title?: ReactNode
  readonly children?: ReactNode
}

/** A tall figure of one slice is scaled down, if necessary, so that its notes share its page. */
export function FigureSheet({ headline, picture, steps, title, children }: FigureSheetProps): ReactNode {
  const { t } = useWords('handout')
  const height = picture?.height ?? 0
  const isOneSlice = height <= SHEET_PX
  return (
    <section
      className={styles.figure}
      aria-label={headline}
      data-one-page={isOneSlice || undefined}
      data-scales={(isOneSlice && height > UNSCALED_PX) || undefined}
    >
      {title}
      {picture ? <Slices picture={picture} /> : <p>{t('notDrawn', { headline })}</p>}
      <ol>
        {steps.map(({ id, number, headline: title, why }) => (
          <li key={id}>
            <b>{number || '•'}</b>
            <span>
              <strong>{t('stepTitle', { title })}</strong> {why}
            </span>
          </li>
        ))}
      </ol>
      {children}
    </section>
  )
}
