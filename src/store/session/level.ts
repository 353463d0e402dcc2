/**
 * The views of the diagram: Flow, and four levels of detail. 0 is the Overview. The tab Messages has the other three:
 * 1 messages between programs, 2 also calls inside them, 3 everything.
 */
import type { Depth } from '#model/trace/records.ts'
import type { App } from '../app.ts'
import { savePreferredFigure } from '../links/preferredView.ts'
import { isLive } from '../live/live.ts'
import { fitsFlow, hostCountOf, MAX_FLOW_HOSTS, showsFlow } from './flow.ts'
import type { Session } from './session.ts'

/** 0: the Overview. */
export type Level = 0 | Depth
export type Tab = 'flow' | Level
export const DEPTHS: readonly Depth[] = [1, 2, 3]
export const TABS: readonly Tab[] = ['flow', 0, ...DEPTHS]

export function levelOf(session: Session): Level {
  return session.view.figure === 'overview' ? 0 : session.view.depth
}

export const tabOf = (session: Session): Tab => (showsFlow(session) ? 'flow' : levelOf(session))

/** Says why Flow cannot show the open run; null if it can. */
export function flowObstacle(session: Session) {
  if (fitsFlow(session)) return null
  return { key: 'notice.tooManyForFlow', params: { limit: MAX_FLOW_HOSTS, count: hostCountOf(session) } } as const
}

/** Says why the Overview takes Flow's place when the cluster outgrows it. Returns a function that stops watching. */
export function reportTooManyHosts({ intents, store }: App): () => void {
  return store.subscribe((session, before) => {
    const obstacle = session.view.isFlow && showsFlow(before) ? flowObstacle(session) : null
    if (obstacle) intents.notify({ ...obstacle, tone: 'warning' })
  })
}

function chooseFlow({ intents, store }: App): void {
  const obstacle = flowObstacle(store.getState())
  if (obstacle) return intents.notify({ ...obstacle, tone: 'info' })
  if (store.getState().comparedWith !== null) intents.compareWith(null)
  if (store.getState().selection?.kind !== 'record') intents.select(null)
  intents.setView({ figure: 'overview', isFlow: true })
}

/** Shows a tab at the user's request. Links without a view then open in the same level too. */
export function chooseTab(app: App, tab: Tab): void {
  if (tab === 'flow') return chooseFlow(app)
  const { intents, opener, store } = app
  // Only Flow is meant to play on and on.
  if (showsFlow(store.getState()) && !isLive(store.getState())) intents.setPlaying(false)
  intents.setView(tab === 0 ? { figure: 'overview' } : { depth: tab, folded: {}, followsOne: true })
  if (!store.getState().embed) savePreferredFigure(opener.storage, tab === 0 ? 'overview' : 'sequence')
}
