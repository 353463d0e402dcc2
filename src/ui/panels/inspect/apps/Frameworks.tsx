/** Rows for frameworks that have no apps: their tasks as the master counts them. */
import { APP_TEXTS } from '#content/locales/features/apps.ts'
import { DRF_TEXTS } from '#content/locales/features/drf.ts'
import type { Words } from '#content/locales/words.ts'
import { historyOf } from '#derive/history/history.ts'
import { stepAt, workloadsUntil } from '#derive/history/steps.ts'
import type { InstanceCounts, Workload } from '#derive/history/types.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { FrameworkSpec } from '#model/scenario/types.ts'
import { isHighlighted } from '#store/session/highlight.ts'
import { group, sum } from 'd3'
import type { ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { useHighlight } from '../../../widgets/useHighlight.ts'
import styles from './apps.module.css'
import { type AppStatus, schedulerOutageAt } from '#derive/history/appState.ts'
import { causeText } from './causeText.ts'
import { OwnerRow, useShowsCause, WhyButton } from './OwnerRow.tsx'

interface RowProps {
  readonly spec: FrameworkSpec
  readonly workloads: readonly Workload[]
  readonly moment: TraceMoment
  /** Whether other frameworks compete with it. */
  readonly competes: boolean
}

/** Apps and processes have rows of their own, which say why they wait. */
function hasOwnRow({ kind }: Workload): boolean {
  return kind !== 'job' && kind !== 'tasks'
}

function statusOf(
  words: Words,
  { spec, workloads, moment }: RowProps,
  showsCause: boolean,
): { status: AppStatus; text: string } {
  const { t } = words.with(APP_TEXTS)
  const countOf = ({ counts }: Workload, name: keyof Pick<InstanceCounts, 'serving' | 'wanted'>): number =>
    stepAt(counts, moment.ordinal)?.[name] ?? 0
  const running = sum(workloads, (one) => countOf(one, 'serving'))
  const wanted = sum(workloads, (one) => countOf(one, 'wanted'))
  const first =
    wanted + running === 0 ? t('noTasks') : t('tasksRunning', { running, wanted: Math.max(running, wanted) })
  const trouble = schedulerOutageAt(moment, spec.id)
  // A batch framework leaves by itself once its tasks are done.
  if (trouble !== null && (wanted > 0 || spec.kind !== 'batch')) {
    const rest = t(`scheduler.${trouble}`, { framework: frameworkName(spec.id) })
    return { status: 'unhealthy', text: t('and', { first, rest }) }
  }
  const waiting = workloads.find((one) => !hasOwnRow(one) && countOf(one, 'serving') < countOf(one, 'wanted'))
  if (!waiting) return { status: running > 0 ? 'runs' : 'stopped', text: first }
  const cause = showsCause ? causeText(words, moment, waiting) : null
  return { status: 'waits', text: cause === null ? first : t('and', { first, rest: t('waitsFor', { cause }) }) }
}

function Row(props: RowProps): ReactNode {
  const { spec, competes } = props
  const drf = useWords(DRF_TEXTS)
  const owner = { framework: spec.id, app: null }
  const isSelected = isHighlighted(useHighlight().owner, owner)
  const { status, text } = statusOf(useWords(), props, useShowsCause(owner))
  const framework = frameworkName(spec.id)
  const hasWhyButton = spec.kind === 'batch' && (status === 'waits' || status === 'unhealthy')
  return (
    <OwnerRow data-framework={spec.id} name={framework} {...{ owner, status, isSelected }}>
      <div className={styles.state}>
        <p>
          {text}{' '}
          {competes && spec.roles.join() !== spec.id ? (
            <small>{drf.t('role', { role: drf.series(spec.roles) })}</small>
          ) : null}
        </p>
        {hasWhyButton ? <WhyButton id={spec.id} name={framework} /> : null}
      </div>
    </OwnerRow>
  )
}

export function Frameworks({ moment }: { readonly moment: TraceMoment }): ReactNode {
  const { t } = useWords(APP_TEXTS)
  const { frameworks } = moment.scenario
  const competes = frameworks.length > 1
  const byFramework = group(workloadsUntil(historyOf(moment), moment.ordinal), ({ framework }) => framework)
  const rows = frameworks
    .map((spec) => ({ spec, workloads: byFramework.get(spec.id) ?? [] }))
    .filter(({ workloads }) => !workloads.some(hasOwnRow) && (competes || workloads.length > 0))
  if (rows.length === 0) return null
  return (
    <>
      <h2 className={styles.title}>{t('frameworks')}</h2>
      <ul className={styles.list}>
        {rows.map((row) => (
          <Row key={row.spec.id} {...row} moment={moment} competes={competes} />
        ))}
      </ul>
    </>
  )
}
