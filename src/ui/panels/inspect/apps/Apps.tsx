/** List of Marathon's apps and of other frameworks' tasks at the cursor: waiting apps first, then apps in trouble. */
import { APP_TEXTS } from '#content/locales/features/apps.ts'
import type { Words } from '#content/locales/words.ts'
import { historyOf } from '#derive/history/history.ts'
import { appsAt } from '#derive/trace/seriesIndex.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { rejectedSubmissionFacts } from '#derive/why/rejectedSubmission.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { useSession, useWords } from '../../../widgets/context.ts'
import { useShownMoment } from '../../../widgets/moment.ts'
import { AppRow, type AppRowProps } from './AppRow.tsx'
import styles from './apps.module.css'
import { appStateAt, APP_STATUSES, classifyAppStatus } from '#derive/history/appState.ts'
import { causeText } from './causeText.ts'
import { Frameworks } from './Frameworks.tsx'

/** Diagnosing a wait scans the whole cluster, so only this many rows show a cause. The others still have “Why?”. */
const MAX_CAUSES = 12

/** Rows for the apps that exist, in the order of the list. */
function rowsAt(words: Words, moment: TraceMoment): readonly AppRowProps[] {
  const rows = appsAt(moment.trace, moment.ordinal).flatMap((row) => {
    const state = appStateAt(moment, row)
    return state ? [{ row, state, statusRank: APP_STATUSES.indexOf(classifyAppStatus(state)) }] : []
  })
  const history = historyOf(moment)
  return rows
    .sort((a, b) => a.statusRank - b.statusRank)
    .map(({ row, state, statusRank }, n) => {
      const hasCause = APP_STATUSES[statusRank] === 'waits' && n < MAX_CAUSES
      const cause = hasCause ? causeText(words, moment, history.workload(row.point.id, row.framework)) : null
      return { row, state, cause }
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
  const single = rows.find(({ row }) => row.point.id === only)
  return (
    <section className={styles.apps} data-single={single && ''} aria-label={t('apps.title')}>
      {hasMarathon || rows.length > 0 ? <h2 className={styles.title}>{t('apps.title')}</h2> : null}
      {rows.length === 0 ? null : (
        <ul className={styles.list}>
          {(single ? [single] : rows).map((shown) => (
            <AppRow key={`${shown.row.framework} ${shown.row.point.id}`} {...shown} />
          ))}
        </ul>
      )}
      {hasMarathon && rows.length === 0 && (isAppOnItsWay || !isReplayingBranch) ? (
        <p className={styles.empty}>{t(isAppOnItsWay ? 'onWay' : 'apps.none')}</p>
      ) : null}
      {single ? null : <Frameworks moment={now} />}
      {hasMarathon ? null : <p className={styles.empty}>{t('apps.noTasks')}</p>}
    </section>
  )
}
