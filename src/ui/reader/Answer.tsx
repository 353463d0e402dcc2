/** The text of a result or a step. It is the lab's caption, with what a reader who sees nothing else needs. */
import { isApp, workloadsUntil } from '#facts/history/steps.ts'
import { historyOf } from '#facts/history/history.ts'
import type { Moment } from '#views/moment/moment.ts'
import { concludedScenarioOf } from '#store/links/builtIn.ts'
import { sessionAsShown } from '#store/playback/selectedRow.ts'
import type { ReactNode } from 'react'
import { MomentText } from '../caption/MomentText.tsx'
import { ResultPhases, ResultView } from '../caption/ResultView.tsx'
import { useSession, useWords } from '../widgets/context.ts'
import { lazily } from '../widgets/lazily.tsx'
import type { ResultProps } from './Sections.tsx'

const Conclusion = lazily(async () => (await import('../caption/Conclusion.tsx')).Conclusion)

/** The headline names one app, and the list below it neither that one nor those that kept serving. */
function AffectedApps({ now, result }: ResultProps): ReactNode {
  const { t } = useWords('reader')
  if (!result.affected) return null
  const apps = workloadsUntil(historyOf(now), now.ordinal).filter(isApp)
  const count = apps.filter((app) => ['down', 'degraded'].includes(result.verdictOn(app).kind)).length
  return count > 1 ? <p data-affected-apps>{t('affected', { affected: count, total: apps.length })}</p> : null
}

interface AnswerProps {
  readonly moment: Moment
  /** The result, while the page is at rest. */
  readonly described: ResultProps | null
}

export function Answer({ moment, described }: AnswerProps): ReactNode {
  const concluded = useSession((session) => concludedScenarioOf(sessionAsShown(session)))
  if (described && concluded !== null)
    return (
      <>
        <ResultView result={described.result} length="headline" earlier={null} />
        <ResultPhases result={described.result} />
        <Conclusion id={concluded} hidesHeadline />
      </>
    )
  return (
    <>
      <MomentText moment={moment} isPast />
      {described ? <AffectedApps {...described} /> : null}
    </>
  )
}
