/** The reader's page for a comparison of two runs. */
import { SIDES } from '#views/compare/chapters.ts'
import type { ReactNode } from 'react'
import { Compare, type ComparisonParts } from '../panels/explain/compare/Compare.tsx'
import { Outcomes } from '../panels/explain/compare/Summary.tsx'
import { useSession, useWords } from '../widgets/context.ts'
import { ReplayBar, useIsReplaying, WatchButton } from './Controls.tsx'
import styles from './reader.module.css'
import { Heading, Pending, Sections } from './Sections.tsx'
import { useIsOneColumn } from './useIsOneColumn.ts'
import { WholeDiagram } from './WholeDiagram.tsx'

/** In one column the causes and edits are folded, so that the runs begin on the first screen. */
function Summary({ comparison }: Pick<ComparisonParts, 'comparison'>): ReactNode {
  const { t } = useWords('reader')
  const isOneColumn = useIsOneColumn()
  const fold = (details: ReactNode): ReactNode => (
    <details open={!isOneColumn}>
      <summary>{t('compare.details')}</summary>
      {details}
    </details>
  )
  return (
    <div className={styles.summary}>
      <Outcomes comparison={comparison} brief={{ downLabel: t('compare.downtime'), fold }} />
    </div>
  )
}

function Layout({ headline, comparison, runs }: ComparisonParts): ReactNode {
  const ordinal = useSession(({ cursor }) => cursor.ordinal)
  const mode = useIsReplaying() ? 'replay' : 'rest'
  const answer = (
    <>
      <Heading headline={headline} />
      {mode === 'rest' ? <Summary comparison={comparison} /> : null}
    </>
  )
  const figure = (
    <div className={styles.pair} data-both-runs>
      {SIDES.map((side) => (
        <div key={side} className={styles.stack}>
          <WholeDiagram contentKey={mode === 'rest' ? `${ordinal}` : null}>{runs[side]}</WholeDiagram>
        </div>
      ))}
    </div>
  )
  const controls = mode === 'replay' ? <ReplayBar /> : <WatchButton text="watchBoth" />
  return <Sections {...{ mode, headline, answer, controls, figure }} />
}

export function ComparisonPage(): ReactNode {
  const other = useSession(({ comparedWith }) => comparedWith)
  return other && <Compare other={other} arrange={(parts) => (parts ? <Layout {...parts} /> : <Pending />)} />
}
