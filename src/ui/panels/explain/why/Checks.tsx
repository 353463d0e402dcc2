/**
 * The details of “Why is it waiting?”. They show where resources get stuck on their way to an app:
 * - `funnel`: how many offers failed each of Marathon's successive checks;
 * - `offers`: why the scheduler declined each agent's newest offer;
 * - `refusals`: why Mesos' allocator did not offer an agent in the first place;
 * - `filters`: the decline filters that are still in effect.
 */
import type { Explanation } from '#model/explanation.ts'
import type { FunnelStep } from '#model/trace/series.ts'
import type { ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { Table } from '../../../widgets/Table.tsx'
import styles from './why.module.css'

/** How many offers each of Marathon's checks has examined and declined. */
export function Funnel({ steps }: { readonly steps: readonly FunnelStep[] }): ReactNode {
  const { t, number } = useWords('why')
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

const MAX_ROWS = 60

/** The first rows of a list, and how many more there are. */
export function CappedList({ rows }: { readonly rows: readonly ReactNode[] }): ReactNode {
  const { t } = useWords('why')
  return (
    <ul className="bullets">
      {rows.slice(0, MAX_ROWS).map((row, index) => (
        <li key={index}>{row}</li>
      ))}
      {rows.length > MAX_ROWS ? <li>{t('moreRows', { count: rows.length - MAX_ROWS })}</li> : null}
    </ul>
  )
}

function List({ title, rows }: { readonly title: string | null; readonly rows: readonly string[] }): ReactNode {
  if (rows.length === 0) return null
  return (
    <div className={styles.subject}>
      {title === null ? null : <h3 className="subheading">{title}</h3>}
      <CappedList rows={[...new Set(rows)]} />
    </div>
  )
}

export function Checks({ explanation }: { readonly explanation: Explanation }): ReactNode {
  const words = useWords('why')
  const { t, colon, seconds, duration } = words
  const { funnel, offers, refusals, filters, at: nowMs } = explanation
  const offerCount = funnel[0]?.processed ?? 0 // The first check sees every offer.
  if (offerCount === 0 && refusals.length === 0 && filters.length === 0) return null
  // A reason that has no translation is shown as it is.
  const declineText = (reason: string): string => words.maybe(`reason.${reason}`, {}, reason)
  const refusalText = (reason: string): string => words.maybe(`check.${reason}`, {}, reason)
  const declineRows = offers.map(({ agent, reasons }) => agent + colon + words.series(reasons.map(declineText)))
  const refusalRows = refusals.map(({ agent, reason }) => agent + colon + refusalText(reason))
  const filterRows = filters.map(({ agent, untilMs }) =>
    t('why.filter', { agent, s: seconds(untilMs), left: duration(untilMs - nowMs) }),
  )
  return (
    <details className={styles.checks}>
      <summary>{offerCount > 0 ? t('checks', { count: offerCount }) : t('refusals')}</summary>
      {offerCount > 0 ? <Funnel steps={funnel} /> : null}
      <List title={t('why.last')} rows={declineRows} />
      <List title={offerCount > 0 ? t('refusals') : null} rows={refusalRows} />
      <List title={t('why.filters')} rows={filterRows} />
    </details>
  )
}
