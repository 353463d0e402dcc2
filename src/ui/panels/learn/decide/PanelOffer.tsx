/**
 * Question for the answer to an offer of the current run, as a panel. Waiting apps are blocks, and the run can continue
 * from the user's answer.
 */
import { type Answer, answerIn, offerChoice, type OfferChoice } from '#derive/decide/offerChoice.ts'
import { decideBranch } from '#store/learning/ownAnswer.ts'
import type { Decision } from '#store/learning/predictions.ts'
import { currentBranch } from '#store/session/session.ts'
import { type ReactNode, useState } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp } from '../../../widgets/context.ts'
import { agentName, frameworkName } from '../../../widgets/names.ts'
import styles from './decide.module.css'
import { answerBranch, useDecideWords } from './decideWords.ts'
import { OfferQuestion } from './OfferQuestion.tsx'
import { OfferResult } from './OfferResult.tsx'

/** Data for answering an offer; null if the decision is not about an offer or no app waits for it. */
export function usePanelChoice({ kind, ordinal, question }: Decision): OfferChoice | null {
  const { store } = useApp()
  const [choice] = useState(() => {
    if (kind !== 'answer') return null
    const { trace, scenario } = currentBranch(store.getState())
    const found = offerChoice(trace, scenario, ordinal - 1, question.params)
    return found && found.waiting.length > 0 ? found : null
  })
  return choice
}

interface PanelOfferProps {
  readonly decision: Decision
  readonly choice: OfferChoice
  /** `accept` or `decline`, as used for grading. */
  readonly onAnswer: (option: string) => void
}

/** Focuses the next button, as the buttons of the answered question are removed. */
function takeFocus(button: HTMLButtonElement | null): void {
  if (document.activeElement === document.body) button?.focus({ preventScroll: true })
}

export function PanelOffer({ decision, choice, onAnswer }: PanelOfferProps): ReactNode {
  const app = useApp()
  const words = useDecideWords()
  const { tell } = words
  const [own, setOwn] = useState<Answer | null>(null)
  const [hasGone, setGone] = useState(false)
  const { framework, agent } = choice
  const ordinal = decision.ordinal - 1
  const { trace } = currentBranch(app.store.getState())
  const answer = (given: Answer): void => {
    setOwn(given)
    onAnswer(given.launch.length > 0 ? 'accept' : 'decline')
  }
  if (own === null)
    return (
      <div className={styles.frame}>
        <OfferQuestion choice={choice} onAnswer={answer}>
          <h3 className={styles.asked}>
            {tell('lab.question', { framework: frameworkName(framework), agent: agentName(words, agent) })}
          </h3>
        </OfferQuestion>
      </div>
    )
  const goOn = (): void => {
    const { launch, refuseMs } = own
    const atMs = trace.at[ordinal] as number
    const name = answerBranch(words, launch)
    const filter = refuseMs === null ? {} : { refuseMs }
    if (!decideBranch(app, { atMs, do: 'answerOffer', framework, agent, launch, ...filter }, name)) return
    setGone(true)
    app.intents.setPlaying(true)
  }
  return (
    <div className={styles.frame}>
      <OfferResult choice={choice} own={own} theirs={hasGone ? null : answerIn(trace, ordinal, choice)} />
      {hasGone ? null : (
        <div className={styles.actions}>
          <Button ref={takeFocus} onClick={goOn}>
            {tell('goOn')}
          </Button>
        </div>
      )}
    </div>
  )
}
