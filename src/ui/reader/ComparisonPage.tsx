/** The reader's page for a comparison of two runs. */
import { SIDES } from '#views/compare/chapters.ts'
import type { ReactNode } from 'react'
import { Compare, type ComparisonParts } from '../panels/explain/compare/Compare.tsx'
import { useSession } from '../widgets/context.ts'
import { ReplayBar, useIsReplaying, WatchButton } from './Controls.tsx'
import styles from './reader.module.css'
import { Heading, Pending, Sections } from './Sections.tsx'
import { WholeDiagram } from './WholeDiagram.tsx'

function Layout({ headline, summary, runs }: ComparisonParts): ReactNode {
  const ordinal = useSession(({ cursor }) => cursor.ordinal)
  const mode = useIsReplaying() ? 'replay' : 'rest'
  const answer = (
    <>
      <Heading headline={headline} />
      {mode === 'rest' ? <div className={styles.summary}>{summary}</div> : null}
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
