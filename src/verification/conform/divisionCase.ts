/** Runs a JSON test case that checks how many tasks each user gets under DRF or asset fairness. */
import { required, object, withDefault } from '#model/scenario/shape.ts'
import { divide } from '#sim/allocator/division.ts'
import { isNear, firstDifference } from './caseResult.ts'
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

export function runDivisionCase(json: Readonly<Record<string, unknown>>): string | null {
  const parsed = parseRecord(CASE, { capacity: json.capacity, users: json.users })
  if (!parsed.ok) return `the case: ${parsed.error}`
  const { capacity, users } = parsed.value
  if (users.some((user) => user.weight <= 0)) return 'the case: a weight is not above 0'
  const check = (step: unknown): string | null => {
    const read = parseRecord(STEP, step)
    if (!read.ok) return read.error
    const { expect, policy, tasks: expected, tolerance } = read.value
    if (expect !== 'division') return 'is not an expectation of a division'
    if (policy !== 'drf' && policy !== 'asset') return `'${policy}' is not a policy`
    const tasks = divide(policy, capacity, users)
    for (const [name, wanted] of Object.entries(expected)) {
      const actual = tasks.get(name)
      if (actual === undefined) return `there is no user ${name}`
      if (!isNear(actual, wanted, tolerance)) return `${name} has ${actual} tasks; expected ${wanted}`
    }
    return null
  }
  return firstDifference(json.steps, (step) => ({ name: splitStep(step, 'expect').name, difference: check(step) }))
}
