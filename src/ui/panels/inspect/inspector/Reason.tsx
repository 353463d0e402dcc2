/** The reason of an event: checks for an accept or decline, grants and refusals for an allocation run. */
import { appsAt } from '#derive/trace/seriesIndex.ts'
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { Icon } from '../../../widgets/Icon.tsx'
import { DecisionList } from '../drf/Decisions.tsx'
import type { InspectedRecord } from './inspected.ts'
import styles from './inspector.module.css'

/** Results of Marathon's checks, summed over all offers since the launch of an app started. */
function Funnel({ ordinal, framework }: { readonly ordinal: number; readonly framework: string }): ReactNode {
  const { store } = useApp()
  const { t, maybe, number } = useWords()
  const { trace } = currentBranch(store.getState())
  const apps = appsAt(trace, ordinal).filter((app) => app.framework === framework && app.point.funnel)
  return apps.slice(0, 3).map(({ point }) => (
    <section key={point.id} className={styles.section}>
      <h3 className={styles.sub}>
        {t('reason.checks')} <span className={styles.about}>{point.id}</span>
      </h3>
      <ul className={styles.funnel}>
        {(point.funnel ?? []).map(({ reason, processed, declined }) => (
          <li key={reason} data-declined={declined > 0 || undefined}>
            <Icon name={declined > 0 ? 'cross' : 'check'} small />
            {maybe(`reason.${reason}`, {}, reason)}{' '}
            <em>{t('reason.counts', { declined: number(declined), processed: number(processed) })}</em>
          </li>
        ))}
      </ul>
    </section>
  ))
}

export function ReasonOf({ inspected }: { readonly inspected: InspectedRecord }): ReactNode {
  const { t } = useWords()
  const { record, messageType } = inspected
  if (record.type === 'allocation') {
    return (
      <section className={styles.section}>
        <h3 className={styles.sub}>{t('reason.decisions')}</h3>
        <DecisionList record={record} />
      </section>
    )
  }
  if (record.type !== 'sent') return null
  const isAnswer = messageType?.figure === 'acceptOffer' || messageType?.figure === 'declineOffer'
  return isAnswer ? <Funnel ordinal={record.i} framework={record.from.replace(/^driver:/, '')} /> : null
}
