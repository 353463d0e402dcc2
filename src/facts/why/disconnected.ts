/** A framework can have tasks and apps from before the run, while its scheduler has not connected in it. */
import type { Findings, Subject } from '#model/explanation.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { parseRunSpec } from '#model/marathon/pod.ts'
import { emptyClusterOf } from '#model/marathon/answer.ts'
import type { FrameworkSpec } from '#model/scenario/types.ts'
import { headcountOf } from '../history/census.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { hasStarted } from './connections.ts'
import { censusOf } from './instanceFindings.ts'

/** The instance count of each stored app or pod that the question is about. */
function storedCounts(spec: FrameworkSpec, subject: Subject): readonly number[] {
  if (spec.kind !== 'marathon') return []
  return [...spec.apps, ...spec.pods]
    .filter(({ id }) => !('app' in subject) || canonicalPath(String(id)) === subject.app)
    .flatMap((definition) => {
      const parsed = parseRunSpec(definition, emptyClusterOf(spec))
      return parsed.ok ? parsed.value.instances : []
    })
}

type DisconnectedFindings = Pick<Findings, 'scheduler' | 'why' | 'facts' | 'instances' | 'census'>

/** Null unless the subject belongs to such a framework. Its running instances are those that the master knows. */
export function disconnectedFindings(moment: TraceMoment, subject: Subject): DisconnectedFindings | null {
  for (const spec of moment.scenario.frameworks) {
    const framework = spec.id
    if (hasStarted(moment, framework) || ('framework' in subject && subject.framework !== framework)) continue
    const rows = censusOf(moment, subject, framework)
    const stored = storedCounts(spec, subject)
    if (rows.length === 0 && stored.length === 0) continue
    const wanted = stored.length > 0 ? stored.reduce((sum, count) => sum + count) : rows.length
    const { serving, groups } = headcountOf(rows, wanted, moment.at)
    return {
      scheduler: framework,
      why: 'SchedulerGone',
      facts: { framework, how: 'disconnected' },
      instances: { wanted, serving, running: rows.filter(({ isRunningInMaster }) => isRunningInMaster).length },
      census: { groups, isBatch: spec.kind === 'batch' },
    }
  }
  return null
}
