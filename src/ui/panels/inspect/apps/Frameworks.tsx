/**
 * The app list's rows for frameworks that have no apps, with their tasks as the master counts them. A workload is an
 * app, a batch job or an external scheduler's tasks. `moment` is the playback position in the simulated run.
 */
import type { Words } from '#content/locales/words.ts'
import { type AppStatus, schedulerOutageAt } from '#derive/history/appState.ts'
import { historyOf } from '#derive/history/history.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { stepAt, workloadsUntil } from '#derive/history/steps.ts'
import { QUEUE_FACTOR } from '#derive/history/thresholds.ts'
import type { Workload } from '#derive/history/types.ts'
import type { FrameworkSpec } from '#model/scenario/types.ts'
import type { ReactNode } from 'react'
import { group, sum } from 'd3'
import { componentActionMenu } from '../../../acting/actionMenus.ts'
import { IconButton } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { MenuButton } from '../../../widgets/Menu.tsx'
import { frameworkName } from '../../../widgets/names.ts'
import styles from './apps.module.css'
import { causeText } from './causeText.ts'
import { OwnerRow, useShowsCause, WhyButton } from './OwnerRow.tsx'

interface FrameworkRowProps {
  readonly spec: FrameworkSpec
  readonly workloads: readonly Workload[]
  readonly moment: TraceMoment
}

/** Jobs and plain tasks are summed up in their framework's row. Every other workload has an `AppRow`. */
function hasOwnRow({ kind }: Workload): boolean {
  return kind !== 'job' && kind !== 'tasks'
}

function frameworkStatus(
  words: Words,
  { spec, workloads, moment }: FrameworkRowProps,
  showsCause: boolean,
): { status: AppStatus; text: string } {
  const { t } = words.with('apps')
  // `counts` is a history, and `stepAt` picks its entry for the moment. We show serving tasks as "running".
  const countOf = ({ counts }: Workload, name: 'serving' | 'wanted'): number =>
    stepAt(counts, moment.ordinal)?.[name] ?? 0
  const running = sum(workloads, (workload) => countOf(workload, 'serving'))
  const wanted = sum(workloads, (workload) => countOf(workload, 'wanted'))
  const total = Math.max(running, wanted)
  const countText = total === 0 ? t('noTasks') : t('tasksRunning', { running, wanted: total })
  const withRemark = (remark: string): string => t('and', { first: countText, rest: remark })
  const outage = schedulerOutageAt(moment, spec.id)
  // A batch framework leaves by itself once its tasks are done, which is no outage.
  const isFinishedBatch = spec.kind === 'batch' && wanted === 0
  if (outage !== null && !isFinishedBatch)
    return { status: 'unhealthy', text: withRemark(t(`scheduler.${outage}`, { framework: frameworkName(spec.id) })) }
  const waiting = workloads.find((workload) => countOf(workload, 'serving') < countOf(workload, 'wanted'))
  if (!waiting) return { status: running > 0 ? 'runs' : 'stopped', text: countText }
  if (running > 0 && wanted > QUEUE_FACTOR * running)
    return { status: 'waits', text: t('queue', { running, waiting: wanted - running }) }
  const cause = showsCause ? causeText(words, moment, waiting) : null
  return { status: 'waits', text: cause === null ? countText : withRemark(t('waitsFor', { cause })) }
}

function FrameworkRow(props: FrameworkRowProps): ReactNode {
  const { spec, moment } = props
  const app = useApp()
  const words = useWords('apps')
  const hasOtherFrameworks = moment.scenario.frameworks.length > 1
  const roleRepeatsName = spec.roles.join() === spec.id
  const drfWords = useWords('drf')
  const owner = { framework: spec.id, app: null }
  const { status, text } = frameworkStatus(words, props, useShowsCause(owner))
  const framework = frameworkName(spec.id)
  const hasWhyButton = spec.kind === 'batch' && (status === 'waits' || status === 'unhealthy')
  return (
    <OwnerRow data-framework={spec.id} name={framework} {...{ owner, status }}>
      <MenuButton
        trigger={<IconButton icon="more" label={words.t('apps.menu', { name: framework })} />}
        groups={() => componentActionMenu(app, words, spec.id)}
      />
      <div className={styles.state}>
        <p>
          {text}{' '}
          {hasOtherFrameworks && !roleRepeatsName ? (
            <small>{drfWords.t('role', { role: drfWords.series(spec.roles) })}</small>
          ) : null}
        </p>
        {hasWhyButton ? <WhyButton id={spec.id} name={framework} /> : null}
      </div>
    </OwnerRow>
  )
}

export function Frameworks({ moment }: { readonly moment: TraceMoment }): ReactNode {
  const { t } = useWords('apps')
  const { frameworks } = moment.scenario
  const byFramework = group(workloadsUntil(historyOf(moment), moment.ordinal), ({ framework }) => framework)
  // A framework without workloads is listed only if the cluster has several frameworks.
  const rows = frameworks
    .map((spec) => ({ spec, workloads: byFramework.get(spec.id) ?? [] }))
    .filter(({ workloads }) => !workloads.some(hasOwnRow) && (frameworks.length > 1 || workloads.length > 0))
  if (rows.length === 0) return null
  return (
    <>
      <h2 className={styles.title}>{t('frameworks')}</h2>
      <ul className={styles.list}>
        {rows.map((row) => (
          <FrameworkRow key={row.spec.id} {...row} moment={moment} />
        ))}
      </ul>
    </>
  )
}
