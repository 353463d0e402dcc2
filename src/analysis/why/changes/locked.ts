/** Proposes to force changes that Marathon refused because a deployment had locked the app. */
import type { TraceMoment } from '#derive/trace/moment.ts'
import { podOfAction } from '#model/marathon/podDocument.ts'
import { RECORD } from '#model/trace/records.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { type WaitProblem, type Change, makeChange, setValueOp } from './case.ts'

/** Maximum time between a request and Marathon's answer. */
const ANSWER_MS = 1000

/** The ordinals (record indexes) of the responses with an HTTP status, up to a record. */
export function responsesWithStatus(trace: TraceStore, status: string, lastOrdinal: number): readonly number[] {
  // A response is named after its status, and a record stores its name as an index into `strings`.
  const name = trace.strings.indexOf(status)
  const ordinals: number[] = []
  for (let i = 0; name >= 0 && i <= lastOrdinal; i += 1)
    if (trace.name[i] === name && trace.type[i] === RECORD.sent) ordinals.push(i)
  return ordinals
}

/** Indexes of the refused changes among the document's actions. */
export function actionsRefusedByLock({ actions = [] }: ScenarioDocument, moment: TraceMoment): readonly number[] {
  const times = responsesWithStatus(moment.trace, '409', moment.ordinal).map((i) => moment.trace.at[i] ?? 0)
  return actions.flatMap((action, index) => {
    const isRefused = times.some((at) => at >= action.atMs && at < action.atMs + ANSWER_MS)
    return isRefused && 'framework' in action && !('force' in action && action.force === true) ? [index] : []
  })
}

/** Sends the newest refused change of the app again, with `force`. */
export function forceLockedChange({ document, moment, pending }: WaitProblem): readonly Change[] {
  const app = pending.appState?.id
  const index = actionsRefusedByLock(document, moment).findLast((k) => {
    const action = document.actions?.[k] ?? {}
    const { app: own = podOfAction(action) ?? '' } = action as { readonly app?: string | { readonly id?: string } }
    return (typeof own === 'object' ? own.id : own) === app
  })
  if (index === undefined) return []
  const operation =
    document.actions?.[index]?.do === 'request'
      ? setValueOp(document, ['actions', index, 'query', 'force'], 'true')
      : setValueOp(document, ['actions', index, 'force'], true)
  // The user wanted this change anyway, so a low cost sorts it before other fixes.
  return [makeChange([operation], 'force', {}, { cost: 0.1 })]
}
