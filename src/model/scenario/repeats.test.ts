import { describe, expect, it } from 'vitest'
import { identicalUntilMs } from './edit.ts'
import { parseScenario } from './parse.ts'

const decline = (...ids: string[]) => ({ type: 'DECLINE', decline: { offer_ids: ids.map((value) => ({ value })) } })
const action = (atMs: number, call: object) => ({ atMs, do: 'call', framework: 'mine', call })
const documentWith = (call: object, repeats: unknown) => ({
  version: 1,
  agents: [{ id: 'node' }],
  frameworks: [{ id: 'mine', kind: 'external' }],
  actions: [{ ...action(100, call), repeats }],
})

describe('the repeats of a call', () => {
  it('become one action each, with the following times and offers', () => {
    const repeats = [
      [1, 1],
      [5000, 3, -1],
    ]
    expect(parseScenario(documentWith(decline('m-O7'), repeats))).toMatchObject({
      value: {
        actions: [action(100, decline('m-O7')), action(101, decline('m-O8')), action(5101, decline('m-O11', 'm-O10'))],
      },
    })
  })

  it.each([
    [decline('m-O7'), [[0, 1]]],
    [decline('m-O7'), [[]]],
    [decline('m-O7'), [[1.5]]],
    [decline('m-O7'), 'many'],
    [decline('m-O7', 'other-O8'), [[1, 1]]],
    [{ type: 'REVIVE' }, [[1, 1]]],
    [{ type: 'MESSAGE', message: { data: 'x'.repeat(1000) } }, [[1]]],
  ])('are refused in case %#', (call, repeats) => {
    expect(parseScenario(documentWith(call, repeats))).toMatchObject({
      error: [{ path: expect.stringContaining('/actions/0/repeats') }],
    })
  })

  it('leave the run unchanged up to the first one that differs', () => {
    const [short, long, other] = [[[10]], [[10], [20]], [[10], [5]]].map((one) => documentWith({ type: 'REVIVE' }, one))
    expect([identicalUntilMs(short, long), identicalUntilMs(long, other)]).toEqual([130, 115])
  })
})
