/**
 * Finds the replay that could prevent what the last action has cost an app. A trial then decides whether it does. A
 * weight that came too late has a replay too.
 */
import { isLargeCluster } from '#model/scenario/size.ts'
import { appName } from '#facts/trace/appName.ts'
import { lateWeightsAt } from '../contest/weights.ts'
import { isRollback } from '#facts/history/changes.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceAt } from '#facts/history/service.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import { appDownWithItsHost } from './hostOutage.ts'
import { impactsSince } from '../result/impacts.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'

export interface Replay {
  readonly kind: 'spread' | 'startFirst' | 'weightFromStart'
  /** The app's name in What if; for a weight, the role. */
  readonly app: string
}

/** The app that had all its instances until the last action upgraded or restarted it, and then had fewer. */
function appDegradedByUpgrade(moment: TraceMoment, subject: Workload | null): Workload | null {
  const action = stepAt(historyOf(moment).actions, moment.ordinal)
  if (!action || isLargeCluster(moment.scenario)) return null
  const wasUpgraded = (workload: Workload): boolean => {
    const version = stepAt(workload.versions, moment.ordinal)
    const wanted = stepAt(workload.counts, action.ordinal - 1)?.wanted ?? 0
    const wasComplete = wanted > 0 && serviceAt(workload, action.ordinal - 1) >= wanted
    return wasComplete && version !== undefined && version.ordinal > action.ordinal && !isRollback(version)
  }
  const impact = impactsSince(moment, action.atMs).find(
    ({ workload }) =>
      workload === (subject ?? workload) && ['app', 'pod'].includes(workload.kind) && wasUpgraded(workload),
  )
  return impact?.workload ?? null
}

/** With `subject`, only that app counts. */
export function replayToTest(moment: TraceMoment, subject: Workload | null): Replay | null {
  const late = subject ? null : lateWeightsAt(moment)
  if (late) return { kind: 'weightFromStart', app: late.role }
  const down = appDownWithItsHost(moment, subject)
  const app = down ?? appDegradedByUpgrade(moment, subject)
  return app && { kind: down ? 'spread' : 'startFirst', app: appName(moment.scenario, app.framework, app.id) }
}
