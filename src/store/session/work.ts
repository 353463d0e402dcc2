/** The kinds of work that a user can submit, and their forms. */
import type { Scenario } from '#model/scenario/types.ts'
import { openDialog, type OpenPanelsStore } from './openPanels.ts'

export type SubmittableKind = 'app' | 'process' | 'job'

const FRAMEWORK_KIND_BY_WORK = [
  ['app', 'marathon'],
  ['process', 'bcs'],
  ['job', 'batch'],
] as const

/** What the frameworks accept, the main kind first. The fallback is a job, which brings its own framework. */
export function submittableKinds({ frameworks }: Scenario): readonly [SubmittableKind, ...SubmittableKind[]] {
  const accepted = FRAMEWORK_KIND_BY_WORK.filter(([, kind]) => frameworks.some((framework) => framework.kind === kind))
  const [main = 'job', ...others] = accepted.map(([work]) => work)
  return [main, ...others]
}

export function openSubmitForm(panels: OpenPanelsStore, work: SubmittableKind): void {
  if (work === 'app') openDialog(panels, 'submit')
  else openDialog(panels, 'operate', work)
}
