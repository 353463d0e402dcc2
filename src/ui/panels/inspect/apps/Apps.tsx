/** List of Marathon's apps and of other frameworks' tasks at the cursor: waiting apps first, then apps in trouble. */
import type { Words } from '#content/locales/words.ts'
import { historyOf } from '#derive/history/history.ts'
import { appsAt } from '#derive/trace/seriesIndex.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { rejectedSubmissionFacts } from '#derive/why/rejectedSubmission.ts'
import { appStateAt, APP_STATUSES, classifyAppStatus } from '#derive/history/appState.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { useSession, useWords } from '../../../widgets/context.ts'
import { useShownMoment } from '../../../widgets/moment.ts'
import { AppRow, type AppRowProps } from './AppRow.tsx'
import styles from './apps.module.css'
import { causeText } from './causeText.ts'
import { Frameworks } from './Frameworks.tsx'

/** Diagnosing a wait scans the whole cluster, so only this many rows show a cause. The others still have “Why?”. */
const MAX_CAUSES = 12

/** Rows for the apps that exist, in order. A snapshot's `point` is the app's latest entry in its time series. */
function rowsAt(words: Words, moment: TraceMoment): readonly AppRowProps[] {
  const rows = appsAt(moment.trace, moment.ordinal).flatMap((snapshot) => {
    const state = appStateAt(moment, snapshot)
    return state ? [{ snapshot, state, status: classifyAppStatus(state) }] : []
  })
  const history = historyOf(moment)
  return rows
    .sort((a, b) => APP_STATUSES.indexOf(a.status) - APP_STATUSES.indexOf(b.status))
    .map(({ snapshot, state, status }, index) => {
      const hasCause = status === 'waits' && index < MAX_CAUSES
      const cause = hasCause ? causeText(words, moment, history.workload(snapshot.point.id, snapshot.framework)) : null
      return { snapshot, state, cause }
    })
}

/** Longest time from a submission to its app in the list, virtual ms: Marathon may still be starting. */
const STORED_WITHIN_MS = 10_000

/** Whether an app was submitted a moment ago, and Marathon has not refused it. */
function hasRecentSubmit(moment: TraceMoment): boolean {
  return moment.scenario.actions.some((action) => {
    const ageMs = moment.at - (action.atMs ?? 0)
    if (action.do !== 'submitApp' || ageMs < 0 || ageMs >= STORED_WITHIN_MS) return false
    const { id } = action.app
    return typeof id === 'string' && rejectedSubmissionFacts(moment, canonicalPath(id)) === null
  })
}

/** `only`: id of the one app to show, in a compact row, if it exists. */
export function Apps({ only }: { readonly only?: string | undefined }): ReactNode {
  const words = useWords('apps')
  const { t } = words
  const moment = useShownMoment()
  const hasMarathon = moment.scenario.frameworks.some(({ kind }) => kind === 'marathon')
  const rows = rowsAt(words, moment)
  // Applying a fix replays the run from a time at which the app may not exist yet. Do not say “no apps” meanwhile.
  const isReplayingBranch = useSession((session) => session.playing && currentBranch(session).parent !== null)
  const isAppOnItsWay = moment.ordinal >= 0 && rows.length === 0 && hasRecentSubmit(moment)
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
      {single ? null : <Frameworks moment={moment} />}
      {/* The style sheet hides this note if a list precedes it. */}
      {hasMarathon ? null : <p className={styles.empty}>{t('apps.noTasks')}</p>}
    </section>
  )
}
