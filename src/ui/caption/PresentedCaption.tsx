/** The caption in large type, for a presentation, with the experiments that may follow a result. */
import { showsFlow } from '#store/session/flow.ts'
import { Exportable } from '../shell/Exportable.tsx'
import { FlowCaption } from '../shell/views.ts'
import type { ReactNode } from 'react'
import { useSession, useWords } from '../widgets/context.ts'
import { useMoment } from '../widgets/useMoment.ts'
import styles from './caption.module.css'
import { exampleAtStart, ExampleQuestion } from './Example.tsx'
import { Experiments } from './Experiments.tsx'
import { MomentText } from './MomentText.tsx'
import { WhatIfLink } from './ResultWhatIf.tsx'
import { StepThrough } from './StepThrough.tsx'
import { IfLostAnswer } from '../panels/explain/loss/IfLost.tsx'
import { isPlayingRows } from '#store/playback/moment.ts'

export function PresentedCaption(): ReactNode {
  const isFlow = useSession(showsFlow)
  return <Exportable>{isFlow ? <FlowCaption className={styles.presented} /> : <DiagramCaption />}</Exportable>
}

function DiagramCaption(): ReactNode {
  const { t } = useWords('overview')
  const moment = useMoment()
  const { chapter, isSummary } = moment
  const isPlaying = useSession(isPlayingRows)
  const example = useSession((session) => (isPlaying ? null : exampleAtStart(session)))
  const isAtRest = !example && !isPlaying && !moment.isArriving
  return (
    <section className={styles.presented} aria-label={t('caption')}>
      <div aria-live="polite">{example ? <ExampleQuestion example={example} /> : <MomentText moment={moment} />}</div>
      {isAtRest ? <StepThrough moment={moment} /> : null}
      {isAtRest ? <IfLostAnswer moment={moment} /> : null}
      {!example && isSummary && !isPlaying && chapter && chapter.kind !== 'start' ? (
        <Experiments chapter={chapter} result={moment.result} isAtRow={false} />
      ) : null}
      {example ? null : <WhatIfLink moment={moment} />}
    </section>
  )
}
