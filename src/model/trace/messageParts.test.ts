import { BUILT_IN } from '#content/scenarios/index.ts'
import { savedRun } from '#verification/truth/seeds.fixture.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { answeredOffer, appNamesIn, mentions, reportedState, textsIn, workIdsIn } from './messageParts.ts'

/** The texts under some keys of a parsed body, in the order of its JSON; of a list, its first entry. */
function textsUnder(value: unknown, ...keys: readonly string[]): string[] {
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, inner]) => {
    const [text] = [inner].flat()
    return keys.includes(key) && typeof text === 'string' && text !== '' ? [text] : textsUnder(inner, ...keys)
  })
}

const builtIn = (name: string) => parseScenario(BUILT_IN.find(({ id }) => id === name).document).value
const SCENARIOS = {
  Marathon: savedRun('other/apps-and-changes').scenario,
  BCS: builtIn('bcs-stop'),
  'batch frameworks': builtIn('two-frameworks'),
}

describe.each(Object.entries(SCENARIOS))('in a run of %s', (_name, scenario) => {
  const { trace } = simulate(scenario)
  const messages = Array.from({ length: trace.count }, (_, i) => i).filter((i) => trace.typeOf(i) === 'sent')

  it('the parts of every message equal those of its parsed body', () => {
    const read = messages.map((i) => ({
      agents: textsIn(trace, i, 'agent'),
      work: workIdsIn(trace, i),
      state: reportedState(trace, i),
      offer: answeredOffer(trace, i),
    }))
    const parsed = messages.map((i) => {
      const under = (...keys: string[]) => textsUnder(trace.body(i), ...keys)
      const work = under('taskId', 'executorId', 'instanceId')
      const [state] = under('state', 'taskStatus')
      return { agents: under('agent'), work, state, offer: under('offerId', 'offerIds')[0] }
    })
    expect(read).toEqual(parsed)
    expect(read.some(({ state, work }) => state === 'TASK_RUNNING' && work.length > 0)).toBe(true)
  })

  it('a message mentions a whole id, but not its beginning', () => {
    const answer = messages.find((i) => answeredOffer(trace, i) !== undefined)
    const offer = answeredOffer(trace, answer)
    expect([mentions(trace, answer, offer), mentions(trace, answer, offer.slice(0, -1))]).toEqual([true, false])
  })
})

it('finds the name of an app in the body and in the path of a request', () => {
  const names = (body: object) => appNamesIn({ bodyText: () => JSON.stringify(body) }, 0)
  expect(names({ path: '/v2/apps', body: { id: '/shop/web' } })).toEqual(['/shop/web'])
  expect(names({ path: '/v2/apps/shop/web/restart' })).toEqual(['shop/web'])
})
