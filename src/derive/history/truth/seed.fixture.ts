/** All that the test of truth checks for one seed. */
import type { Subject, Why } from '#model/questions.ts'
import { violations } from '../../overview/laws.fixture.ts'
import { overviewIn } from '../../overview/overview.fixture.ts'
import type { userRun } from '../userRuns.fixture.ts'
import { checkedRun, subjectOf } from './checkedRun.fixture.ts'
import { failedExperiments } from './experiments.fixture.ts'

export interface Verdict {
  readonly problems: readonly string[]
  /** The causes that the run had, each with the last moment at which it was checked. */
  readonly causes: ReadonlyMap<Why, { readonly subject: Subject; readonly atMs: number }>
}

/** Checks the run and the laws of its chapters. `experiments`: also makes the experiments at a moment with one of its causes. */
export function verdictOf({ document, scenario }: ReturnType<typeof userRun>, experiments = false): Verdict {
  const { trace, checked, found } = checkedRun(scenario)
  const causes = new Map(checked.map(({ why, workload, atMs }) => [why, { subject: subjectOf(workload), atMs }]))
  if (found.length > 0) return { problems: found, causes }
  const { seed } = scenario
  const broken = violations({ trace, scenario, overview: overviewIn('en', trace, scenario) })
  if (broken.length > 0 || !experiments) return { problems: broken, causes }
  const why = [...causes.keys()].filter((one) => one !== 'NotDeployed').at(seed % (causes.size || 1))
  const all = checked.filter((one) => one.why === why)
  const chosen = all[Math.min(seed % 3, all.length - 1)]
  if (!chosen) return { problems: [], causes }
  const moment = { trace, scenario, ordinal: trace.ordinalAt(chosen.atMs), at: chosen.atMs }
  return { problems: failedExperiments(document, moment, subjectOf(chosen.workload)), causes }
}
