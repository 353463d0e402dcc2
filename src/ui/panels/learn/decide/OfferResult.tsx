/** Compares the user's answer to an offer with the simulated scheduler's. An empty launch list is a decline. */
import { couldMarathonChoose, type LaunchedApps, type OfferChoice } from '#views/decide/offerChoice.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { ReactNode } from 'react'
import { frameworkName } from '../../../widgets/names.ts'
import styles from './decide.module.css'
import { useDecideWords } from './decideWords.ts'
import { OfferCard } from './OfferFigure.tsx'

/** Whether two answers launch the same apps. */
function launchesSameApps(a: LaunchedApps, b: LaunchedApps | null): boolean {
  return b !== null && a.toSorted().join('\n') === b.toSorted().join('\n')
}

export interface AnsweredOffer {
  readonly choice: OfferChoice
  readonly userLaunch: LaunchedApps
  /** Answer of the run's scheduler; null until the run has reached it. */
  readonly schedulerLaunch: LaunchedApps | null
  readonly atMs: number
  /** The scenario without the user's answer. */
  readonly document: ScenarioDocument
}

export function verdictTitleKey({ choice, userLaunch, schedulerLaunch }: AnsweredOffer) {
  if (launchesSameApps(userLaunch, schedulerLaunch)) return 'agrees.title'
  return couldMarathonChoose(choice, userLaunch) ? 'possible.title' : 'differs.title'
}

export function OfferResult({ choice, userLaunch, schedulerLaunch }: AnsweredOffer): ReactNode {
  const { t, list, gap } = useDecideWords()
  const framework = frameworkName(choice.framework)
  const userAccepted = userLaunch.length > 0
  const userText = userAccepted ? t('you.accepted', { apps: list(userLaunch) }) : t('you.declined')
  if (!schedulerLaunch) return <p>{userText}</p>
  const schedulerAccepted = schedulerLaunch.length > 0
  const apps = list(schedulerLaunch)
  const isSameAnswer = launchesSameApps(userLaunch, schedulerLaunch)
  const schedulerText = schedulerAccepted ? t('they.accepted', { framework, apps }) : t('they.declined', { framework })
  const sameText = t(userAccepted ? 'same.accepted' : 'same.declined')
  const why = t(schedulerAccepted ? 'why.marathon' : 'why.none')
  return (
    <div className={styles.result}>
      <p>
        <strong>{[userText, isSameAnswer ? sameText : schedulerText].join(gap)}</strong>
        {gap + why}
      </p>
    </div>
  )
}

/** The offer as the scheduler would have used it, if that differs from the user's answer. */
export function SchedulerCard({ choice, userLaunch, schedulerLaunch }: AnsweredOffer): ReactNode {
  const { t, list } = useDecideWords()
  if (!schedulerLaunch?.length || launchesSameApps(userLaunch, schedulerLaunch)) return null
  const framework = frameworkName(choice.framework)
  const label = t('they.accepted', { framework, apps: list(schedulerLaunch) })
  return <OfferCard title={t('theirs', { framework })} choice={choice} launch={schedulerLaunch} label={label} />
}
