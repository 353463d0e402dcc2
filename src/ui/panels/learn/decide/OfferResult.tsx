/** Compares the user's answer with that of the run's scheduler, and explains the difference. */
import type { Answer, OfferChoice } from '#derive/decide/offerChoice.ts'
import type { ReactNode } from 'react'
import { frameworkName } from '../../../widgets/names.ts'
import styles from './decide.module.css'
import { useDecideWords } from './decideWords.ts'
import { OfferFigure } from './OfferFigure.tsx'
import { scaleOf } from './OfferQuestion.tsx'

/** Whether two answers launch the same apps. */
export function isSame(a: Answer, b: Answer | null): boolean {
  return b !== null && a.launch.toSorted().join('\n') === b.launch.toSorted().join('\n')
}

interface OfferResultProps {
  readonly choice: OfferChoice
  readonly own: Answer
  /** Answer of the run's scheduler; null until the run has reached it. */
  readonly theirs: Answer | null
}

export function OfferResult({ choice, own, theirs }: OfferResultProps): ReactNode {
  const { tell, list, gap } = useDecideWords()
  const framework = frameworkName(choice.framework)
  const hasAccepted = own.launch.length > 0
  const you = hasAccepted ? tell('you.accepted', { apps: list(own.launch) }) : tell('you.declined')
  if (!theirs) return <p>{you}</p>
  const isTaken = theirs.launch.length > 0
  const apps = list(theirs.launch)
  const isLike = isSame(own, theirs)
  const they = isTaken ? tell('they.accepted', { framework, apps }) : tell('they.declined', { framework })
  const like = tell(hasAccepted ? 'same.accepted' : 'same.declined')
  const why = tell(isTaken ? (choice.isMarathon ? 'why.marathon' : 'why.batch') : 'why.none')
  return (
    <div className={styles.result} style={scaleOf(choice)}>
      <p>
        <strong>{[you, isLike && choice.isMarathon ? like : they].join(gap)}</strong>
        {gap + why}
      </p>
      {isTaken && !isLike ? (
        <div className={styles.question} style={scaleOf(choice)}>
          <div className={styles.card}>
            <h3>{tell('theirs', { framework })}</h3>
            <OfferFigure choice={choice} launch={theirs.launch} label={they} />
          </div>
        </div>
      ) : null}
    </div>
  )
}
