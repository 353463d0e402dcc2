/** Finds the restarts in which a scheduler has lost its stored data, and the apps that it has lost with them. */
import type { WhyFacts } from '#model/whyFacts.ts'
import { historyOf } from '../history/history.ts'
import { stepsUntil } from '../history/steps.ts'
import type { UserAction } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'

export function restartsWithoutData(moment: TraceMoment, framework: string): readonly UserAction[] {
  return stepsUntil(historyOf(moment).actions, moment.ordinal).filter(({ action }) => {
    if (action.impossible !== undefined) return false
    return action.do === 'restartScheduler' && action.framework === framework && action.forgets === true
  })
}

/** Facts of an app that ceased to exist by such a restart, or null. */
export function forgottenAppFacts(moment: TraceMoment, id: string): WhyFacts | null {
  for (const { id: framework } of moment.scenario.frameworks) {
    const counts = stepsUntil(historyOf(moment).workload(id, framework)?.counts ?? [], moment.ordinal)
    const end = counts[counts.findLastIndex(({ presence }) => presence === 'present') + 1]
    if (end && restartsWithoutData(moment, framework).some(({ atMs }) => atMs === end.atMs))
      return { framework, how: 'forgotten' }
  }
  return null
}
