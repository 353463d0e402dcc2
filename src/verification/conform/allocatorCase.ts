/**
 * Runs a conformance case of the allocator, the sorter or fair division: Mesos' own tests, recorded results and
 * examples of the DRF paper, converted to steps. The cases are in `__cases__`, each with its source.
 */
import { isPlainObject } from '#base/json.ts'
import { boolean, withDefault } from '#model/scenario/shape.ts'
import { performCommand } from './allocatorCommands.ts'
import { checkExpectation } from './allocatorExpectations.ts'
import { firstDifference } from './caseResult.ts'
import { NUMBER, QUANTITIES, TEXTS, unlimitedList, parseRecord } from './caseShapes.ts'
import { runDivisionCase } from './divisionCase.ts'
import { makeHarness, settle, toMs } from './harness.ts'
import { runSorterCase } from './sorterCase.ts'

const CONFIG = {
  allocationInterval: withDefault(NUMBER, 1),
  minAllocatable: withDefault(unlimitedList(QUANTITIES), ['cpus:0.01', 'mem:32']),
  excludeFromFairShare: withDefault(TEXTS, []),
  filterGpuResources: withDefault(boolean(), true),
}

/**
 * Runs a case of any kind (`allocator`, `sorter`, `division`). Returns the first difference, or null if it
 * passes. The seed determines the order in which agents are visited; correct results do not depend on it.
 */
export function runAllocatorCase(json: unknown, seed = 1): string | null {
  if (!isPlainObject(json)) return 'the case is not an object'
  if (json.kind === 'sorter') return runSorterCase(json)
  if (json.kind === 'division') return runDivisionCase(json)
  if (json.kind === 'allocator') return playSteps(json, seed)
  return `the kind ${JSON.stringify(json.kind)} is not allocator, sorter or division`
}

function playSteps(json: Readonly<Record<string, unknown>>, seed: number): string | null {
  const config = parseRecord(CONFIG, json.config ?? {})
  if (!config.ok) return `config ${config.error}`
  const { allocationInterval, excludeFromFairShare: excludedFromFairShare, ...rest } = config.value
  const options = { allocationIntervalMs: toMs(allocationInterval), excludedFromFairShare, ...rest }
  if (options.allocationIntervalMs <= 0) return `config 'allocationInterval' is not above 0`
  const harness = makeHarness(options, seed)
  return firstDifference(json.steps, (step) => {
    if (!isPlainObject(step)) return { name: 'undefined', difference: 'is not an object' }
    const isExpectation = step.do === undefined // A step is `{ do: COMMAND, … }` or `{ expect: CHECK, … }`.
    if (isExpectation) settle(harness)
    const perform = isExpectation ? checkExpectation : performCommand
    return { name: String(step.do ?? step.expect), difference: perform(harness, step) }
  })
}
