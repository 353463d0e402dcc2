/** Runs a JSON test case that checks how many tasks each user gets under DRF or asset fairness. */
import { required, object, withDefault } from '#model/scenario/shape.ts'
import { type DivisionPolicy, divide } from '#sim/allocator/division.ts'
import { type CaseResult, failureAtStep, isNear } from './caseResult.ts'
import { NUMBER, QUANTITIES, TEXT, unlimitedList, unlimitedMap, parseRecord, splitStep } from './caseShapes.ts'

const CASE = {
  capacity: required(QUANTITIES),
  users: required(
    unlimitedList(object({ name: required(TEXT), demand: required(QUANTITIES), weight: withDefault(NUMBER, 1) })),
  ),
}
const STEP = {
  expect: required(TEXT),
  policy: required(TEXT),
  tasks: required(unlimitedMap(NUMBER)),
  tolerance: required(NUMBER),
}

function isPolicy(text: string): text is DivisionPolicy {
  return text === 'drf' || text === 'asset'
}

export function runDivisionCase(json: Readonly<Record<string, unknown>>): CaseResult {
  const parsed = parseRecord(CASE, { capacity: json.capacity, users: json.users })
  if (!parsed.ok) return { ok: false, difference: `the case: ${parsed.error}` }
  const { capacity, users } = parsed.value
  if (users.some((user) => user.weight <= 0)) return { ok: false, difference: 'the case: a weight is not above 0' }
  if (!Array.isArray(json.steps)) return { ok: false, difference: `'steps' is not a list` }
  for (const [index, value] of json.steps.entries()) {
    const read = parseRecord(STEP, value)
    if (!read.ok) return failureAtStep(index, splitStep(value, 'expect').name, read.error)
    const step = read.value
    if (step.expect !== 'division') return failureAtStep(index, step.expect, 'is not an expectation of a division')
    if (!isPolicy(step.policy)) return failureAtStep(index, step.expect, `'${step.policy}' is not a policy`)
    const tasks = divide(step.policy, capacity, users)
    for (const [name, wanted] of Object.entries(step.tasks)) {
      const actual = tasks.get(name)
      if (actual === undefined) return failureAtStep(index, step.expect, `there is no user ${name}`)
      if (!isNear(actual, wanted, step.tolerance)) {
        return failureAtStep(index, step.expect, `${name} has ${actual} tasks; expected ${wanted}`)
      }
    }
  }
  return { ok: true }
}
