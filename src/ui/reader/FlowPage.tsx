/** The reader's page for Flow. */
import { initialCursorOf } from '#store/links/builtIn.ts'
import type { ReactNode } from 'react'
import { Flow } from '../flow/Flow.tsx'
import { useFlowText } from '../flow/useFlowText.tsx'
import { useSession } from '../widgets/context.ts'
import { ReplayBar, ReplayedHeadline, StepButtons, useIsReplaying, WatchButton } from './Controls.tsx'
import styles from './reader.module.css'
import { Sections, useTitle } from './Sections.tsx'
import { FixesSlot } from './FixesSlot.tsx'

export function FlowPage(): ReactNode {
  const { text, result } = useFlowText()
  const title = useTitle()
  const isAtStart = useSession(({ cursor, base }) => cursor.ordinal < 0 || cursor.at === initialCursorOf(base).at)
  const mode = useIsReplaying() ? 'replay' : result ? 'rest' : 'steps'
  const described = mode === 'rest' ? result : null
  const headline = result?.result.headline ?? ''
  const buttons = { rest: <WatchButton />, steps: <StepButtons />, replay: <ReplayBar /> }
  const answer = (
    <>
      <ReplayedHeadline headline={headline} title={title} />
      {text}
      {described ? <FixesSlot {...described} /> : null}
    </>
  )
  const figure = (
    <div className={styles.stack}>
      <div className={styles.sheet}>
        <Flow />
      </div>
    </div>
  )
  const controls = isAtStart && mode !== 'replay' ? <WatchButton text="watchRun" /> : buttons[mode]
  return <Sections {...{ mode, headline, answer, controls, figure, described }} />
}
