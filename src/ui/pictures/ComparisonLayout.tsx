/** Lays out a comparison as a picture: its summary beside the diagrams of both runs, as on the page. */
import type { FigureSet } from '#views/figure/figureText.ts'
import { sum } from 'd3'
import type { ReactNode } from 'react'
import type { ShownComparison } from '../diagram/shownFigure.ts'
import { BranchNames } from '../panels/explain/compare/compareWords.ts'
import { Outcomes } from '../panels/explain/compare/Summary.tsx'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import { FigureFrame, FigureLayout, widthOfFigure } from './FigureLayout.tsx'
import styles from './print.module.css'

const SIDE_PX = 600

interface ComparisonProps {
  readonly compared: ShownComparison
  /** Without them, the picture has only the summary, at the given width. */
  readonly runs?: FigureSet['runs']
  readonly width?: number
}

export function ComparisonLayout({ compared, runs = [], width }: ComparisonProps): ReactNode {
  const colorOf = useOwnerColor()
  const summary = (
    <BranchNames value={compared.names}>
      <Outcomes comparison={compared.comparison} />
    </BranchNames>
  )
  return (
    <FigureFrame
      width={width ?? sum(runs, ({ figure }) => widthOfFigure(figure, SIDE_PX))}
      heading={summary}
      isWide={runs.length > 0}
    >
      <div className={styles.sides}>
        {runs.map(({ name, figure }, index) => (
          <FigureLayout key={index} {...{ name, figure, colorOf }} width={widthOfFigure(figure, SIDE_PX)} isPart />
        ))}
      </div>
    </FigureFrame>
  )
}
