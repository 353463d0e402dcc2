import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { sampleProcess } from '#model/actions/samples.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { patternKeysOf, targetOf, withMessageName } from './messageTarget.ts'

const submit = (id, more) => ({
  atMs: 3000,
  do: 'submitApp',
  framework: 'marathon',
  app: { id, cmd: 'sleep 99', ...more },
})
const DOCUMENT = {
  ...PLAYGROUND,
  frameworks: [...PLAYGROUND.frameworks, { id: 'bcs', kind: 'bcs', startAtMs: 4500 }],
  actions: [
    submit('/a', {
      instances: 2,
      cpus: 0.1,
      healthChecks: [{ protocol: 'HTTP', portIndex: 0, intervalSeconds: 2, timeoutSeconds: 1 }],
    }),
    submit('/b', { cpus: 0.1 }),
    { atMs: 5000, do: 'submitProcess', framework: 'bcs', process: sampleProcess('game') },
  ],
  untilMs: 12_000,
}

function runWith(...actions) {
  const parsed = parseScenario({ ...DOCUMENT, actions: [...DOCUMENT.actions, ...actions] })
  expect(parsed.error).toBeUndefined()
  return simulate(parsed.value).trace
}

const recordsOf = (trace, type) => [...Array(trace.count).keys()].filter((i) => trace.typeOf(i) === type)
const outcomes = (trace) =>
  [...recordsOf(trace, 'delivered'), ...recordsOf(trace, 'lost')]
    .map((i) => `${trace.at[i]} ${trace.typeOf(i)} ${trace.messageId(trace.sentRecordOf(i))}`)
    .join()
const trace = runWith()
const messages = recordsOf(trace, 'sent')

it('names every message by a valid pattern without generated ids, and finds it again', () => {
  const actions = messages.map((sent) => ({ ...patternKeysOf(trace, sent, 0), do: 'deliverAt', deliverMs: 1 }))
  expect(parseScenario({ ...DOCUMENT, actions }).error).toBeUndefined()
  expect(actions.filter(({ from, to }) => /[\da-f]{8}/.test(from + to))).toEqual([])
  expect(actions.map((action) => targetOf(trace, action, 0))).toEqual(messages)
})

it('finds the name of a message that an action gives only by its id', () => {
  const message = trace.messageId(messages.find((sent) => trace.nameAt(sent) === 'DECLINE'))
  const action = { atMs: 0, do: 'deliverAt', message, deliverMs: 4000 }
  expect(withMessageName(trace, action).name).toBe('DECLINE')
  expect(withMessageName(trace, { ...action, message: 'master#99999' }).name).toBeUndefined()
})

it('has the simulator lose or delay the message that its id would', { tags: 'long' }, async () => {
  const cases = fc.tuple(fc.constantFrom(...messages), fc.constantFrom(0, 1, 2500), fc.boolean())
  await fc.assert(
    fc.property(cases, ([sent, earlierMs, isLoss]) => {
      const atMs = Math.max(0, trace.at[sent] - earlierMs)
      const action = isLoss ? { do: 'loseMessage' } : { do: 'deliverAt', deliverMs: trace.at[sent] + 700 }
      const byId = runWith({ ...action, atMs, message: trace.messageId(sent) })
      expect(outcomes(runWith({ ...action, ...patternKeysOf(trace, sent, atMs) }))).toBe(outcomes(byId))
    }),
    { seed: 1, numRuns: 25 },
  )
})

it('counts the messages that earlier actions of the same millisecond have sent, also lost ones', () => {
  const requests = messages.filter((sent) => trace.at[sent] === 3000 && trace.fromAt(sent) === 'client')
  const lossy = runWith(...requests.map((sent) => ({ ...patternKeysOf(trace, sent), do: 'loseMessage' })))
  expect(recordsOf(lossy, 'lost').map((i) => lossy.messageId(lossy.sentRecordOf(i)))).toEqual(['client#3', 'client#4'])
})
