/** Texts for resource amounts, tasks and their owners (apps or frameworks) in the drawing of the cluster. */
import type { FeatureWords } from '#content/locales/words.ts'
import { type Amounts, type Measure, MEASURES } from '#narration/cluster/amounts.ts'
import type { TaskMarks } from '#narration/cluster/tasks.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { amountText, type AmountWords } from '#narration/text/amounts.ts'
import { frameworkName } from '../../../widgets/names.ts'

export type ClusterWords = FeatureWords<'cluster'>

export const CPUS_AND_MEM = ['cpus', 'mem'] as const

export function amountsText(words: AmountWords, amounts: Amounts, measures: readonly Measure[]): string {
  return words.series(measures.map((measure) => amountText(words, measure, amounts[measure])))
}

/** Lists only the resources (`MEASURES`) whose amount is not zero. */
export function nonZeroAmountsText(words: AmountWords, amounts: Amounts): string {
  const needed = MEASURES.filter((measure) => amounts[measure] > 0)
  return amountsText(words, amounts, needed)
}

/** The CPUs and the memory of an offer; if it has neither, its other resources. */
export function offerText(words: AmountWords, amounts: Amounts): string {
  const main = CPUS_AND_MEM.filter((measure) => amounts[measure] > 0)
  return main.length > 0 ? amountsText(words, amounts, main) : nonZeroAmountsText(words, amounts)
}

export function ownerName({ framework, app }: Owner): string {
  return app ?? frameworkName(framework)
}

export function taskStateLabel({ maybe }: ClusterWords, state: string): string {
  return maybe(`task.${state}`, {}, state)
}

export function versionLabel({ t }: ClusterWords, version: NonNullable<TaskMarks['version']>): string {
  return typeof version === 'number' ? `v${version}` : t(`version.${version}`)
}

/** What is worth saying about a task besides that it runs, the most important first. */
export function taskRemarks(
  words: ClusterWords,
  state: string,
  { version, health, stop, discrepancy }: TaskMarks,
): string[] {
  const isRunning = state === 'TASK_RUNNING'
  return [
    // `discrepancy`: what is true on the agent, where the master believes otherwise.
    ...(discrepancy === 'dead' || discrepancy === 'stillRunning' ? [words.t(`fact.${discrepancy}`)] : []),
    ...(stop ? [words.t(stop)] : []),
    ...(!stop && !isRunning ? [taskStateLabel(words, state)] : []),
    ...(isRunning && health !== null && health !== 'healthy' ? [words.t(`health.${health}`)] : []),
    ...(version ? [versionLabel(words, version)] : []),
  ]
}
