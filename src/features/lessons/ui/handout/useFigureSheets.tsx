/** Draws the figures of a handout off the screen, one by one. */
import type { HandoutFigure } from '#views/figure/runFigures.ts'
import type { ReactNode } from 'react'
import { FigureLayout } from '#ui/pictures/FigureLayout.tsx'
import { OffscreenRenderer } from '#ui/pictures/OffscreenRenderer.tsx'
import type { Picture } from '#ui/pictures/picture.ts'
import { useKeyedState } from '#ui/widgets/useKeyedState.ts'
import { SHEET_FIGURE_PX, type Sheet } from './FigureSheet.tsx'

export interface SheetPlan extends Omit<Sheet, 'picture'> {
  readonly layout: ReactNode
  /** The line above the headline. */
  readonly above?: string
  /** Whether it is the summary of a comparison. */
  readonly isSummary?: boolean
}

export function planOfFigure({ figure, steps }: HandoutFigure, name?: string): SheetPlan {
  const isTight = steps.some(({ number }) => number !== '')
  const layout = <FigureLayout {...{ figure, name, isTight }} isPart={name !== undefined} width={SHEET_FIGURE_PX} />
  return { headline: figure.heading.headline, above: figure.heading.above, steps, layout }
}

/** `plans` may only grow while `key` stays the same. The caller must render `renderer`, or drawing stalls. */
export function useFigureSheets(plans: readonly SheetPlan[], key?: unknown) {
  const [pictures = [], setPictures] = useKeyedState<readonly (Picture | null)[]>(key)
  const next = plans[pictures.length]
  return {
    sheets: plans
      .slice(0, pictures.length)
      .map((plan, index): Sheet => ({ ...plan, picture: pictures[index] ?? null })),
    isDone: !next,
    renderer: next ? (
      <OffscreenRenderer key={pictures.length} onDrawn={(picture) => setPictures([...pictures, picture])}>
        {next.layout}
      </OffscreenRenderer>
    ) : null,
  }
}
