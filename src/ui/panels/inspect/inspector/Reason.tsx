/** Explains the selected event: Marathon's offer checks for an accept or decline, decisions for an allocation run. */
import { appsAt } from '#facts/trace/seriesIndex.ts'
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { Funnel } from '../../explain/why/Checks.tsx'
import { DecisionList } from '../drf/Decisions.tsx'
import type { InspectedRecord } from './inspected.ts'
import styles from './inspector.module.css'

const MAX_APPS = 3

/**
 * Results of Marathon's checks for the apps that still wait, summed over all offers since their launch started. An
 * ACCEPT that launches an app's last instance has none: Marathon drops the counts then (OfferMatchStatistics.scala).
 */
function AppChecks({ ordinal, framework }: { readonly ordinal: number; readonly framework: string }): ReactNode {
  const { store } = useApp()
  const { t } = useWords()
  const { trace } = currentBranch(store.getState())
  const apps = appsAt(trace, ordinal).filter((app) => app.framework === framework && app.point.funnel)
  return apps.slice(0, MAX_APPS).map(({ point }) => (
    <section key={point.id} className={styles.section}>
      <h3 className="subheading">
        {t('reason.checks')} <small>{point.id}</small>
      </h3>
      <Funnel steps={point.funnel ?? []} />
    </section>
  ))
}

export function ReasonOf({ inspected }: { readonly inspected: InspectedRecord }): ReactNode {
  const { t } = useWords()
  const { record, messageType } = inspected
  if (record.type === 'allocation') {
    return (
      <section className={styles.section}>
        <h3 className="subheading">{t('reason.decisions')}</h3>
        <DecisionList record={record} />
      </section>
    )
  }
  if (record.type !== 'sent') return null
  const isAnswer = messageType?.figure === 'acceptOffer' || messageType?.figure === 'declineOffer'
  const framework = record.from.replace(/^driver:/, '') // The sender is `FRAMEWORK` or `driver:FRAMEWORK`.
  return isAnswer ? <AppChecks ordinal={record.i} framework={framework} /> : null
}
