/** Locates a waiting BCS process and its keys in the scenario, so that fixes can patch them. */
import { isPlainObject } from '#base/json.ts'
import { processSubmission } from '#facts/why/processSubmission.ts'
import { keyInAnyCase } from '#model/bcs/keyCase.ts'
import { valueAt } from '#model/pointer.ts'
import { appIdOf, type WaitProblem } from './change.ts'
import type { Path } from './patchOps.ts'

export function submissionOf({ document, moment, workload }: WaitProblem) {
  return processSubmission(document, appIdOf(workload), moment.at)
}

/** From a path in a submitted process to one in the scenario, with each key in the letter case that it has there. */
export function pathAsWritten({ index, process }: { index: number; process: unknown }, path: Path): Path {
  const written: string[] = []
  for (const key of path.map(String)) {
    const parent = valueAt(process, written)
    written.push((isPlainObject(parent) && keyInAnyCase(Object.keys(parent), key)) || key)
  }
  return ['actions', index, 'process', ...written]
}
