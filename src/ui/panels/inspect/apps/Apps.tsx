/** List of Marathon's apps and of other frameworks' tasks at the cursor: waiting apps first, then apps in trouble. */
import { APP_TEXTS } from '#content/locales/features/apps.ts'
import type { Words } from '#content/locales/words.ts'
import { DRF_TEXTS } from '#content/locales/features/drf.ts'
import { historyOf } from '#derive/history/history.ts'
import { appsAt } from '#derive/trace/seriesIndex.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { rejectedSubmissionFacts } from '#derive/why/rejectedSubmission.ts'
import {
  appStateAt,
  APP_STATUSES,
  classifyAppStatus,
  type AppStatus,
  schedulerOutageAt,
} from '#derive/history/appState.ts'
import { stepAt, workloadsUntil } from '#derive/history/steps.ts'
import type { Workload } from '#derive/history/types.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import type { FrameworkSpec } from '#model/scenario/types.ts'
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { group, sum } from 'd3'
import { useSession, useWords } from '../../../widgets/context.ts'
import { useShownMoment } from '../../../widgets/moment.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { AppRow, type AppRowProps } from './AppRow.tsx'
import styles from './apps.module.css'
import { causeText } from './causeText.ts'
import { OwnerRow, useShowsCause, WhyButton } from './OwnerRow.tsx'

/** Diagnosing a wait scans the whole cluster, so only this many rows show a cause. The others still have “Why?”. */
const MAX_CAUSES = 12

/** Rows for the apps that exist, in order. A snapshot's `point` is the app's latest entry in its time series. */
function rowsAt(words: Words, moment: TraceMoment): readonly AppRowProps[] {
  const rows = appsAt(moment.trace, moment.ordinal).flatMap((snapshot) => {
    const state = appStateAt(moment, snapshot)
    return state ? [{ snapshot, state, statusRank: APP_STATUSES.indexOf(classifyAppStatus(state)) }] : []
  })
  const history = historyOf(moment)
  return rows
    .sort((a, b) => a.statusRank - b.statusRank)
    .map(({ snapshot, state, statusRank }, n) => {
      const hasCause = APP_STATUSES[statusRank] === 'waits' && n < MAX_CAUSES
      const cause = hasCause ? causeText(words, moment, history.workload(snapshot.point.id, snapshot.framework)) : null
      return { snapshot, state, cause }
    })
}

/** Longest time from a submission to its app in the list, virtual ms: Marathon may still be starting. */
const STORED_WITHIN_MS = 10_000

/** Whether an app was submitted a moment ago that Marathon has neither stored nor refused yet. */
function hasPendingSubmit(moment: TraceMoment): boolean {
  return moment.scenario.actions.some((action) => {
    const ago = moment.at - (action.atMs ?? 0)
    if (action.do !== 'submitApp' || ago < 0 || ago >= STORED_WITHIN_MS) return false
    const { id } = action.app
    return typeof id === 'string' && rejectedSubmissionFacts(moment, canonicalPath(id)) === null
  })
}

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
  const { t } = words.with(APP_TEXTS)
  const countOf = ({ counts }: Workload, name: 'serving' | 'wanted'): number =>
    stepAt(counts, moment.ordinal)?.[name] ?? 0
  const running = sum(workloads, (one) => countOf(one, 'serving'))
  const wanted = sum(workloads, (one) => countOf(one, 'wanted'))
  const first =
    wanted + running === 0 ? t('noTasks') : t('tasksRunning', { running, wanted: Math.max(running, wanted) })
  const outage = schedulerOutageAt(moment, spec.id)
  // A batch framework leaves by itself once its tasks are done.
  if (outage !== null && (wanted > 0 || spec.kind !== 'batch')) {
    const rest = t(`scheduler.${outage}`, { framework: frameworkName(spec.id) })
    return { status: 'unhealthy', text: t('and', { first, rest }) }
  }
  const waiting = workloads.find((one) => countOf(one, 'serving') < countOf(one, 'wanted'))
  if (!waiting) return { status: running > 0 ? 'runs' : 'stopped', text: first }
  const cause = showsCause ? causeText(words, moment, waiting) : null
  return { status: 'waits', text: cause === null ? first : t('and', { first, rest: t('waitsFor', { cause }) }) }
}

function FrameworkRow(props: FrameworkRowProps): ReactNode {
  const { spec, moment } = props
  const competes = moment.scenario.frameworks.length > 1
  const roleRepeatsName = spec.roles.join() === spec.id
  const drf = useWords(DRF_TEXTS)
  const owner = { framework: spec.id, app: null }
  const { status, text } = frameworkStatus(useWords(), props, useShowsCause(owner))
  const framework = frameworkName(spec.id)
  const hasWhyButton = spec.kind === 'batch' && (status === 'waits' || status === 'unhealthy')
  return (
    <OwnerRow data-framework={spec.id} name={framework} {...{ owner, status }}>
      <div className={styles.state}>
        <p>
          {text}{' '}
          {competes && !roleRepeatsName ? <small>{drf.t('role', { role: drf.series(spec.roles) })}</small> : null}
        </p>
        {hasWhyButton ? <WhyButton id={spec.id} name={framework} /> : null}
      </div>
    </OwnerRow>
  )
}

/** Rows for frameworks that have no apps: their tasks as the master counts them. */
function Frameworks({ moment }: { readonly moment: TraceMoment }): ReactNode {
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
          <FrameworkRow key={row.spec.id} {...row} moment={moment} />
        ))}
      </ul>
    </>
  )
}

/** `only`: id of the one app to show, in a compact row, if it exists. */
export function Apps({ only }: { readonly only?: string | undefined }): ReactNode {
  const words = useWords()
  const { t } = useWords(APP_TEXTS)
  const now = useShownMoment()
  const hasMarathon = now.scenario.frameworks.some(({ kind }) => kind === 'marathon')
  const rows = rowsAt(words, now)
  // A fix replays its branch from an earlier time, at which the user's app may not exist yet.
  const isReplayingBranch = useSession((session) => session.playing && currentBranch(session).parent !== null)
  const isAppOnItsWay = now.ordinal >= 0 && rows.length === 0 && hasPendingSubmit(now)
  const emptyListText = isAppOnItsWay ? t('onWay') : isReplayingBranch ? null : t('apps.none')
  const single = rows.find(({ snapshot }) => snapshot.point.id === only)
  return (
    <section className={styles.apps} data-single={single && ''} aria-label={t('apps.title')}>
      {hasMarathon || rows.length > 0 ? <h2 className={styles.title}>{t('apps.title')}</h2> : null}
      {rows.length === 0 ? null : (
        <ul className={styles.list}>
          {(single ? [single] : rows).map((row) => (
            <AppRow key={`${row.snapshot.framework} ${row.snapshot.point.id}`} {...row} />
          ))}
        </ul>
      )}
      {hasMarathon && rows.length === 0 && emptyListText ? <p className={styles.empty}>{emptyListText}</p> : null}
      {single ? null : <Frameworks moment={now} />}
      {hasMarathon ? null : <p className={styles.empty}>{t('apps.noTasks')}</p>}
    </section>
  )
}
