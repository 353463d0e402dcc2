/** The ids that a new app cannot have. */
import { existingApps } from '#narration/cluster/apps.ts'
import { currentBranch, playbackMoment, type Session } from '#store/session/session.ts'

/** Virtual ms within which a submitted app has reached Marathon. */
const MAX_IN_FLIGHT_MS = 1000

/** Ids of the apps at the playback cursor, and of submitted apps that have yet to reach `framework`, or any Marathon. */
export function takenNames(session: Session, { countsLater = true, framework = '' } = {}): ReadonlySet<string> {
  const { document } = currentBranch(session)
  const { trace, ordinal, at } = playbackMoment(session)
  const isRelevant = (owner: string): boolean => framework === '' || owner === framework
  const inFlight = (document.actions ?? []).flatMap((action) =>
    action.do === 'submitApp' &&
    isRelevant(action.framework) &&
    countsLater &&
    (action.atMs ?? 0) > at - MAX_IN_FLIGHT_MS
      ? [String(action.app['id'])]
      : [],
  )
  const existing = existingApps(trace, ordinal).filter((app) => isRelevant(app.framework))
  return new Set([...existing.map(({ point: snapshot }) => snapshot.id), ...inFlight])
}
