/**
 * Lists the allocator's decisions in one allocation run. A grant offers an agent's `resources` to a framework. A
 * refusal gives the `reason` for which the allocator skipped that agent for a framework.
 */
import { naturalOrder } from '#base/naturalOrder.ts'
import { parseAmounts } from '#narration/cluster/amounts.ts'
import { historyOf } from '#facts/history/history.ts'
import { countStepsUntil } from '#facts/history/steps.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { AllocationRecord } from '#model/trace/records.ts'
import { decisionsShownStore } from '#store/session/decisionsShown.ts'
import { groups } from 'd3'
import { Fragment, type ReactNode } from 'react'
import { useStore } from 'zustand'
import { IconButton } from '../../../widgets/Button.tsx'
import { useWords } from '../../../widgets/context.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { offerText } from '../cluster/clusterText.ts'
import { useKeyedState } from '../../../widgets/useKeyedState.ts'
import styles from './drf.module.css'
import { useScrollIntoView } from '../../../widgets/useScrollIntoView.ts'

const MAX_ROWS = 60

export function DecisionList({ record }: { readonly record: AllocationRecord }): ReactNode {
  const words = useWords('allocation')
  const { t, maybe: translateOrFallback } = words
  const rows = [...record.refusals, ...record.grants].sort((a, b) => naturalOrder(a.agent, b.agent))
  // The record itself keeps only the first refusals, and counts the others.
  const omittedCount = Math.max(0, rows.length - MAX_ROWS) + record.refusalsOmitted
  if (rows.length === 0) return <p>{t('allocation.nothing')}</p>
  return (
    <>
      <dl className={styles.decisions}>
        {groups(rows.slice(0, MAX_ROWS), ({ agent }) => agent).map(([agent, decisions]) => (
          <Fragment key={agent}>
            <dt>{agent}</dt>
            {decisions.map((row, i) => (
              <dd key={`${i} ${row.framework}`} data-granted={'resources' in row}>
                {frameworkName(row.framework)}
                {words.colon}
                {'resources' in row
                  ? t('allocation.offered', { what: offerText(words, parseAmounts(row.resources)) })
                  : translateOrFallback(`check.${row.reason}`, {}, row.reason)}
              </dd>
            ))}
          </Fragment>
        ))}
      </dl>
      {omittedCount > 0 ? <p>{t('reason.more', { count: omittedCount })}</p> : null}
    </>
  )
}

/** Shows the last allocation run up to index `ordinal` of the event log (`trace`), with buttons for earlier ones. */
function AllocationRunBrowser({ trace, scenario, ordinal }: TraceMoment): ReactNode {
  const { t, seconds } = useWords('allocation')
  const [runsBack = 0, setRunsBack] = useKeyedState<number>(ordinal) // Resets when `ordinal` changes.
  const { allocations } = historyOf({ trace, scenario })
  const runsSoFar = countStepsUntil(allocations, ordinal)
  const index = runsSoFar - 1 - runsBack
  const shown = allocations[index]
  if (!shown) return <p>{t('allocation.none')}</p>
  const record = recordAt(trace, shown.ordinal) as AllocationRecord
  const [showEarlier, showLater] = [() => setRunsBack(runsBack + 1), () => setRunsBack(runsBack - 1)]
  return (
    <>
      <div className={styles.turns}>
        <p>{t('allocation.run', { run: record.run, s: seconds(record.at) })}</p>
        <IconButton icon="left" label={t('allocation.previous')} disabled={index === 0} onClick={showEarlier} />
        <IconButton icon="right" label={t('allocation.nextRun')} disabled={runsBack === 0} onClick={showLater} />
      </div>
      <DecisionList record={record} />
    </>
  )
}

export function Decisions(moment: TraceMoment): ReactNode {
  const { t } = useWords()
  const isOpen = useStore(decisionsShownStore)
  const details = useScrollIntoView<HTMLDetailsElement>(isOpen)
  return (
    <details
      ref={details}
      open={isOpen}
      onToggle={({ currentTarget }) => decisionsShownStore.setState(currentTarget.open)}
    >
      <summary className="muted">{t('command.allocation')}</summary>
      {isOpen ? <AllocationRunBrowser {...moment} /> : null}
    </details>
  )
}
