/** The kinds of work that a user can submit, and their forms. */
import type { Scenario } from '#model/scenario/types.ts'
import { openDialog, type OpenPanelsStore } from './openPanels.ts'

export type Work = 'app' | 'process' | 'job'

const TAKERS = [
  ['app', 'marathon'],
  ['process', 'bcs'],
  ['job', 'batch'],
] as const

/** What the frameworks of a scenario take, the main kind first. If they take nothing, a job brings its own framework. */
export function workOf({ frameworks }: Scenario): readonly [Work, ...Work[]] {
  const taken = TAKERS.filter(([, kind]) => frameworks.some((framework) => framework.kind === kind))
  const [main = 'job', ...others] = taken.map(([work]) => work)
  return [main, ...others]
}

export function openWork(panels: OpenPanelsStore, work: Work): void {
  if (work === 'app') openDialog(panels, 'submit')
  else openDialog(panels, 'operate', work)
}
