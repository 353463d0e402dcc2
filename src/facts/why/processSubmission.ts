/** The trace does not contain the definition of a BCS process, so it is read from the scenario. */
import { parseProcess } from '#model/bcs/process.ts'
import { processIdOf } from '#model/bcs/processIds.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { Scenario } from '#model/scenario/types.ts'

/** The last submission of a process up to a time, with the index of its action. Null if it is missing or invalid. */
export function processSubmission({ actions = [] }: Scenario | ScenarioDocument, id: string, untilMs: number) {
  const index = actions.findLastIndex(
    (action) =>
      action.do === 'submitProcess' &&
      action.atMs <= untilMs &&
      processIdOf({ actions }, action.framework, action.process) === id,
  )
  const action = actions[index]
  if (action?.do !== 'submitProcess') return null
  const parsed = parseProcess(action.process)
  return parsed.ok ? { index, process: action.process, spec: { ...parsed.value, id } } : null
}
