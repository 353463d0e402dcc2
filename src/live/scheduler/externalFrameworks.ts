/**
 * Relates the two ids of an external framework (a real scheduler that is connected over HTTP): its id in the scenario,
 * such as `spark`, and the id that the master assigns. We read them from the trace, so a replay restores them.
 */
import { RECORD } from '#model/trace/records.ts'
import type { LiveRun } from '../run.ts'

export class ExternalFrameworks {
  /** Newest last. */
  readonly scenarioIdByMesosId = new Map<string, string>()

  constructor(run: LiveRun) {
    run.watch((records, i) => {
      if (records.type[i] !== RECORD.sent || records.nameAt(i) !== 'SUBSCRIBED') return
      // The receiver is `driver:<scenario id>`, with a suffix such as `~2` for a further scheduler process.
      const scenarioId = /^driver:([^~]+)/.exec(records.toAt(i))?.[1]
      const framework = run.view().scenario.frameworks.find(({ id }) => id === scenarioId)
      if (framework?.kind !== 'external') return
      const { frameworkId } = JSON.parse(records.bodyText(i)) as { readonly frameworkId: string }
      this.scenarioIdByMesosId.set(frameworkId, framework.id)
    })
  }

  /** Several frameworks can have the same scenario id, one after the other. This is the Mesos id of the last. */
  latestMesosId(scenarioId: string): string | undefined {
    const { scenarioIdByMesosId } = this
    return [...scenarioIdByMesosId.keys()].findLast((mesosId) => scenarioIdByMesosId.get(mesosId) === scenarioId)
  }
}
