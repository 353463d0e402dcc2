/** All that the test of truth checks for one seed. */
import type { Explanation, Subject, Why } from '#model/explanation.ts'
import { violations } from '#narration/chapters/laws.fixture.ts'
import { overviewIn } from '#narration/chapters/overview.fixture.ts'
import { checkedRun, subjectOf } from './checkedRun.fixture.ts'
import { failedExperiments } from './experiments.fixture.ts'
import { explain } from '#facts/why/explain.ts'
import { untoldOutages } from './untoldOutages.fixture.ts'

export interface Verdict {
  readonly problems: readonly string[]
  /** The causes that the run had, each with the answer of `explain` at the last moment at which it was checked. */
  readonly causes: ReadonlyMap<Why, { readonly subject: Subject; readonly asked: Explanation }>
}

/** Checks the run and the laws of its chapters. `experiments`: also makes the experiments at a moment with one of its causes. */
export function verdictOf({ document, scenario }, { experiments = false, checksService = false } = {}): Verdict {
  const { trace, checked, found } = checkedRun(scenario, { checksService })
  const momentAt = (at: number) => ({ trace, scenario, ordinal: trace.ordinalAt(at), at })
  const lastChecks = [...new Map(checked.map((one) => [one.why, one])).values()]
  const causes = new Map(
    lastChecks.map(({ why, workload, atMs }) => {
      const subject = subjectOf(workload)
      return [why, { subject, asked: explain(momentAt(atMs), subject) }]
    }),
  )
  if (found.length > 0) return { problems: found, causes }
  const { seed } = scenario
  const broken = [
    ...violations({ trace, scenario, overview: overviewIn('en', trace, scenario) }),
    ...(checksService ? untoldOutages({ trace, scenario }) : []),
  ]
  if (broken.length > 0 || !experiments) return { problems: broken, causes }
  const why = [...causes.keys()].filter((one) => one !== 'NotDeployed').at(seed % (causes.size || 1))
  const all = checked.filter((one) => one.why === why)
  const chosen = all[Math.min(seed % 3, all.length - 1)]
  if (!chosen) return { problems: [], causes }
  return { problems: failedExperiments(document, momentAt(chosen.atMs), chosen.workload), causes }
}
