/** Proposes to force requests that Marathon refused because a deployment had locked the app. */
import type { TraceMoment } from '#facts/trace/moment.ts'
import { requestOf } from '#facts/why/rejectedSubmission.ts'
import { appIdOfAction, isForced, withForce } from '#model/marathon/appRequest.ts'
import { RECORD } from '#model/trace/records.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { addActionOp, appIdOf, type WaitProblem, type Change, makeChange } from './change.ts'
import { recordsNamed } from '../../recordsNamed.ts'

/** The scenario action that led to the HTTP response at a trace index, found through its request's causes, or null. */
function actionBehind(trace: TraceStore, responseIndex: number) {
  for (let i = requestOf(trace, responseIndex) ?? -1; i >= 0; i = trace.cause[i] ?? -1) {
    if (trace.type[i] !== RECORD.action) continue
    return { atMs: trace.at[i], name: trace.nameAt(i), target: appIdOfAction(trace.body(i) ?? {}) }
  }
  return null
}

/** Indexes of the document's actions that were not forced, and got 409 Conflict. */
export function actionsRefusedByLock({ actions = [] }: ScenarioDocument, moment: TraceMoment): readonly number[] {
  const { trace, ordinal } = moment
  const refused = recordsNamed(trace, 'sent', '409', ordinal).flatMap((response) => actionBehind(trace, response) ?? [])
  return actions.flatMap((action, index) => {
    const isRefused = refused.some(
      ({ atMs, name, target }) => atMs === action.atMs && name === action.do && target === appIdOfAction(action),
    )
    return isRefused && !isForced(action) ? [index] : []
  })
}

/** Sends the newest refused request for the waiting app again, with `force`. */
export function forceLockedRequest(problem: WaitProblem): readonly Change[] {
  const { document, moment, workload } = problem
  const isAboutApp = (index: number): boolean => appIdOfAction(document.actions?.[index] ?? {}) === appIdOf(workload)
  const index = actionsRefusedByLock(document, moment).findLast(isAboutApp)
  const refused = document.actions?.[index ?? -1]
  if (!refused) return []
  const { atMs: _, ...request } = refused
  const operation = addActionOp(problem, withForce(request, true))
  // The user wanted this request anyway, so a low cost sorts it before other fixes.
  return [makeChange([operation], 'force', /* facts */ {}, { cost: 0.1 })]
}
