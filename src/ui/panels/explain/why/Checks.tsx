/** Collapsed details of “Why is it waiting?”: Marathon's offer checks, each agent's newest offer, decline filters. */
import { WHY_TEXTS } from '#content/locales/features/why.ts'
import type { Explanation } from '#model/explanation.ts'
import type { FunnelStep } from '#model/trace/series.ts'
import type { ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { Table } from '../../../widgets/Table.tsx'
import styles from './why.module.css'

/** How many offers each of Marathon's checks has examined and declined. */
export function Funnel({ steps }: { readonly steps: readonly FunnelStep[] }): ReactNode {
  const { t, number } = useWords(WHY_TEXTS)
  return (
    <Table
      className={styles.table}
      caption={t('why.funnel')}
      columns={[t('why.check'), t('why.looked'), t('why.refused')]}
    >
      {steps.map(({ reason, processed, declined }) => (
        <tr key={reason} data-declined={declined > 0 || undefined}>
          <th scope="row">{t(`reason.${reason}`)}</th>
          <td>{number(processed)}</td>
          <td>{number(declined)}</td>
        </tr>
      ))}
    </Table>
  )
}

/** Limit of the rows of one list. */
const MAX_ROWS = 60

/** The first rows of a list, and how many more there are. */
export function CappedList({ rows }: { readonly rows: readonly ReactNode[] }): ReactNode {
  const { t } = useWords(WHY_TEXTS)
  return (
    <ul className="bullets">
      {rows.slice(0, MAX_ROWS).map((row, index) => (
        <li key={index}>{row}</li>
      ))}
      {rows.length > MAX_ROWS ? <li>{t('moreRows', { count: rows.length - MAX_ROWS })}</li> : null}
    </ul>
  )
}

function List({ title, rows }: { readonly title: string; readonly rows: readonly string[] }): ReactNode {
  if (rows.length === 0) return null
  return (
    <div className={styles.subject}>
      <h3 className="subheading">{title}</h3>
      <CappedList rows={[...new Set(rows)]} />
    </div>
  )
}

export function Checks({ explanation }: { readonly explanation: Explanation }): ReactNode {
  const { t, maybe, colon, series, seconds, duration } = useWords(WHY_TEXTS)
  const { funnel, offers, refusals, filters, at } = explanation
  const offerCount = funnel[0]?.processed ?? 0 // The first check sees every offer.
  if (offerCount === 0 && refusals.length === 0 && filters.length === 0) return null
  const declined = offers.map(
    ({ agent, reasons }) => agent + colon + series(reasons.map((reason) => maybe(`reason.${reason}`, {}, reason))),
  )
  const refused = refusals.map(({ agent, reason }) => agent + colon + maybe(`check.${reason}`, {}, reason))
  const filterRows = filters.map(({ agent, untilMs }) =>
    t('why.filter', { agent, s: seconds(untilMs), left: duration(untilMs - at) }),
  )
  return (
    <details className={styles.checks}>
      <summary>{offerCount > 0 ? t('checks', { count: offerCount }) : t('refusals')}</summary>
      {offerCount > 0 ? <Funnel steps={funnel} /> : null}
      <List title={t('why.last')} rows={declined} />
      <List title={t('refusals')} rows={refused} />
      <List title={t('why.filters')} rows={filterRows} />
    </details>
  )
}
