/**
 * Runs a conformance case of the allocator, the sorter or fair division: Mesos' own tests, recorded results and
 * examples of the DRF paper, converted to steps. The cases are in `__cases__`, each with its source.
 */
import { isPlainObject } from '#base/json.ts'
import { boolean, withDefault } from '#model/scenario/shape.ts'
import { performCommand } from './allocatorCommands.ts'
import { checkExpectation } from './allocatorExpectations.ts'
import { type CaseResult, failureAtStep } from './caseResult.ts'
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
 * Runs a case of any kind (`allocator`, `sorter`, `division`). The first difference is a sentence with the step's
 * number. The seed determines the order in which agents are visited; correct results do not depend on it.
 */
export function runAllocatorCase(json: unknown, seed = 1): CaseResult {
  if (!isPlainObject(json)) return { ok: false, difference: 'the case is not an object' }
  if (json.kind === 'sorter') return runSorterCase(json)
  if (json.kind === 'division') return runDivisionCase(json)
  if (json.kind === 'allocator') return playSteps(json, seed)
  return { ok: false, difference: `the kind ${JSON.stringify(json.kind)} is not allocator, sorter or division` }
}

function playSteps(json: Readonly<Record<string, unknown>>, seed: number): CaseResult {
  const config = parseRecord(CONFIG, json.config ?? {})
  if (!config.ok) return { ok: false, difference: `config ${config.error}` }
  const { allocationInterval, excludeFromFairShare: excludedFromFairShare, ...rest } = config.value
  const options = { allocationIntervalMs: toMs(allocationInterval), excludedFromFairShare, ...rest }
  if (options.allocationIntervalMs <= 0) return { ok: false, difference: `config 'allocationInterval' is not above 0` }
  if (!Array.isArray(json.steps)) return { ok: false, difference: `'steps' is not a list` }
  const harness = makeHarness(options, seed)
  for (const [index, step] of json.steps.entries()) {
    if (!isPlainObject(step)) return failureAtStep(index, 'undefined', 'is not an object')
    const name = String(step.do ?? step.expect)
    if (step.do === undefined) settle(harness)
    const difference = step.do === undefined ? checkExpectation(harness, step) : performCommand(harness, step)
    if (difference !== null) return failureAtStep(index, name, difference)
  }
  return { ok: true }
}
