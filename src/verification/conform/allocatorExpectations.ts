/** Checks the `expect` steps of a JSON test script against the allocator (`Harness`), after its queued runs. */
import { asList } from '#base/json.ts'
import { type Resources, addResources, equalResources, formatResources } from '#model/resources.ts'
import { optional, required, nullable, object } from '#model/scenario/shape.ts'
import { filterCount, heldRows, roleShare, totalResources } from '#sim/allocator/views.ts'
import { isNear, sortedListText } from './caseResult.ts'
import {
  NUMBER,
  RESOURCES,
  type Step,
  TEXT,
  unlimitedList,
  unlimitedMap,
  parseRecord,
  splitStep,
  step,
} from './caseShapes.ts'
import { type Offer, type Harness, matchesHolder } from './harness.ts'

const OFFERS = unlimitedList(
  object({ framework: required(TEXT), role: required(TEXT), agent: required(TEXT), resources: required(RESOURCES) }),
)

/** Lists offers in a fixed order. Those with the same framework, role and agent are summed. */
function offersText(offers: readonly Offer[]): string {
  const sums = new Map<string, Resources>()
  for (const { framework, role, agent, resources } of offers) {
    const key = `${framework} in ${role} on ${agent}`
    sums.set(key, addResources(sums.get(key) ?? [], resources))
  }
  return sortedListText([...sums].map(([key, resources]) => `${key}: ${formatResources(resources)}`))
}

const drainOffers = (harness: Harness): string => offersText(harness.offers.splice(0))

const expectOneOf = step({ alternatives: required(unlimitedList(OFFERS)) }, (harness: Harness, { alternatives }) => {
  const [got, wanted] = [drainOffers(harness), alternatives.map(offersText)]
  return wanted.includes(got) ? null : `offers ${got}; expected one of ${wanted.join(' | ')}`
})

/** Parses each alternative of `oneOf` as an `offers` step, so that its schema errors have the same wording. */
function alternativesError(alternatives: unknown): string | undefined {
  const parsed = asList(alternatives).map((offers) => parseRecord({ offers: required(OFFERS) }, { offers }))
  return parsed.find((result) => !result.ok)?.error
}

/** Compares scalar resources; ranges such as ports are compared only if the expectation has any. */
function compareResources(actual: Resources, wanted: Resources): string | null {
  const got = wanted.some((entry) => entry.ranges !== null) ? actual : actual.filter((entry) => entry.ranges === null)
  return equalResources(got, wanted) ? null : `'${formatResources(got)}'; expected '${formatResources(wanted)}'`
}

const EXPECTATIONS: Readonly<Record<string, Step<Harness>>> = {
  offers: step({ offers: required(OFFERS) }, (harness, { offers }) => {
    const [got, wanted] = [drainOffers(harness), offersText(offers)]
    return got === wanted ? null : `offers ${got}; expected ${wanted}`
  }),
  oneOf: (harness, fields) => alternativesError(fields.alternatives) ?? expectOneOf(harness, fields),
  allocated: step(
    { framework: optional(TEXT), role: optional(TEXT), agent: optional(TEXT), resources: required(RESOURCES) },
    (harness, { resources: wanted, ...only }) => {
      const rows = heldRows(harness.state).filter((row) => matchesHolder(row, only))
      const sum = rows.reduce<Resources>((all, row) => addResources(all, row.resources), [])
      const difference = compareResources(sum, wanted)
      return difference === null ? null : `held: ${difference}`
    },
  ),
  total: step({ resources: required(RESOURCES) }, (harness: Harness, { resources }) =>
    compareResources(totalResources(harness.state), resources),
  ),
  shares: step(
    { shares: required(unlimitedMap(nullable(NUMBER))), tolerance: required(NUMBER) },
    (harness, { shares: wanted, tolerance }) => {
      for (const [role, share] of Object.entries(wanted)) {
        const actual = roleShare(harness.state, role)?.share ?? null
        const isSame = actual === null || share === null ? actual === share : isNear(actual, share, tolerance)
        if (!isSame) return `the share of ${role} is ${actual}; expected ${share}`
      }
      return null
    },
  ),
  filters: step({ counts: required(unlimitedMap(NUMBER)) }, (harness, { counts: wanted }) => {
    for (const [role, count] of Object.entries(wanted)) {
      const actual = filterCount(harness.state, role)
      if (actual !== count) return `${actual} filters in ${role}; expected ${count}`
    }
  }),
  allocationRuns: step({ count: required(NUMBER) }, ({ state }: Harness, { count }) =>
    state.runs === count ? null : `${state.runs} runs; expected ${count}`,
  ),
}

/** Checks an `expect` step. Returns the difference, or the error in the step, or null. */
export function checkExpectation(harness: Harness, record: unknown): string | null {
  const { name, fields } = splitStep(record, 'expect')
  const check = Object.hasOwn(EXPECTATIONS, name) ? EXPECTATIONS[name] : undefined
  return check ? check(harness, fields) : `'${name}' is not an expectation`
}
