/** − and + beside an app in Flow. */
import { decideForceAlone } from '#narration/cluster/force.ts'
import { IN_FLIGHT_MS } from '#facts/history/steps.ts'
import { appAt, type AppSnapshot } from '#facts/trace/seriesIndex.ts'
import { targetFrameworkOf } from '#model/actions/traits.ts'
import type { Action } from '#model/scenario/types.ts'
import { isLive, liveStore } from '#store/live/live.ts'
import { actionMoment } from '#store/playback/selectedRow.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { performUserAction } from '../acting/perform.ts'
import { Button } from '../widgets/Button.tsx'
import { useApp, useWords } from '../widgets/context.ts'
import styles from './side.module.css'

/** The requests that Marathon may not have heard of yet, as at the second click of a double click. */
function pendingRequests(session: Session, framework: string): readonly Action[] {
  const { at } = session.cursor
  return [...currentBranch(session).scenario.actions, ...(isLive(session) ? liveStore.getState().sent : [])]
    .filter((action) => targetFrameworkOf(action) === framework)
    .filter(({ atMs }) => atMs > at - IN_FLIGHT_MS && (atMs <= at + 1 || isLive(session)))
    .toSorted((a, b) => a.atMs - b.atMs)
}

export function ScaleButtons({ snapshot, name }: Readonly<{ snapshot: AppSnapshot; name: string }>): ReactNode {
  const page = useApp()
  const words = useWords('flow')
  const scale = (by: 1 | -1): void => {
    const moment = actionMoment(page)
    const app = appAt(moment.trace, snapshot.framework, snapshot.point.id, moment.ordinal) ?? snapshot
    const { id, wanted } = app.point
    const requests = pendingRequests(page.store.getState(), app.framework)
    const pending = requests.filter((one) => one.do === 'scaleApp').findLast((one) => one.app === id)?.instances
    const instances = (pending ?? wanted) + by
    const request = { do: 'scaleApp', framework: app.framework, app: id, instances } as const
    if (instances >= 0) performUserAction(page, words, decideForceAlone(moment, request, requests).request)
  }
  return (
    <>
      <Button
        variant="icon"
        className={styles.scale}
        aria-label={words.t('fewer', { name })}
        aria-disabled={snapshot.point.wanted === 0 || undefined}
        onClick={() => scale(-1)}
      >
        −
      </Button>
      <Button variant="icon" className={styles.scale} aria-label={words.t('more', { name })} onClick={() => scale(1)}>
        +
      </Button>
    </>
  )
}
