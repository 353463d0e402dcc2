/** The reader's page for Flow. */
import type { ReactNode, WheelEvent } from 'react'
import { Flow } from '../flow/Flow.tsx'
import { useFlowText } from '../flow/useFlowText.tsx'
import {
  ReplayBar,
  ReplayedHeadline,
  StepButtons,
  useIsAtOwnResult,
  useIsAtStart,
  useIsReplaying,
  WatchButton,
} from './Controls.tsx'
import styles from './reader.module.css'
import { Sections, useTitle } from './Sections.tsx'
import { FixesSlot } from './FixesSlot.tsx'

/** The wheel scrolls the page. Only sideways does it reach Flow, and move the hosts. */
function leaveToPage(event: WheelEvent): void {
  if (!event.shiftKey && Math.abs(event.deltaY) > Math.abs(event.deltaX)) event.stopPropagation()
}

export function FlowPage(): ReactNode {
  const { text, result } = useFlowText()
  const title = useTitle()
  const isAtStart = useIsAtStart()
  const isAtOwnResult = useIsAtOwnResult()
  const mode = useIsReplaying() ? 'replay' : result ? 'rest' : 'steps'
  const described = mode === 'rest' ? result : null
  const headline = result?.result.headline ?? ''
  const buttons = {
    rest: isAtOwnResult ? <WatchButton /> : <StepButtons />,
    steps: <StepButtons />,
    replay: <ReplayBar />,
  }
  const answer = (
    <>
      <ReplayedHeadline headline={headline} title={title} />
      {text}
      {described ? <FixesSlot {...described} /> : null}
    </>
  )
  const figure = (
    <div className={styles.stack}>
      <div className={styles.sheet} onWheelCapture={leaveToPage}>
        <Flow />
      </div>
    </div>
  )
  const controls = isAtStart && mode !== 'replay' ? <WatchButton text="watchRun" /> : buttons[mode]
  return <Sections {...{ mode, headline, answer, controls, figure, described }} />
}
