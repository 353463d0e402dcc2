import { expect, it } from 'vitest'
import { Run } from '#sim/kernel/run.ts'
import { aToyScenario, TOY } from '#sim/kernel/toy.fixture.ts'
import { TraceStore } from './store.ts'

it('a truncated trace has the last remaining delivery of a duplicated message', () => {
  const run = Run.start(aToyScenario({ actions: [{ atMs: 1, do: 'duplicateNext', from: 'player', to: 'wall' }] }), TOY)
  run.advance()
  const trace = new TraceStore()
  trace.append(run.takeChunk())
  const ordinals = Array.from({ length: trace.count }, (_, i) => i)
  const [first, second] = ordinals.filter((i) => trace.typeOf(i) === 'delivered' && trace.messageId(i) === 'player#1')
  const outcomeIn = (count: number) => trace.fork(count).outcomeOrdinal[trace.sentRecordOf(first)]
  expect([second + 1, second, first].map(outcomeIn)).toEqual([second, first, -1])
})
