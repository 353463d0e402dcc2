import { describe, expect, it } from 'vitest'
import { and, assign, cancel, createMachine, not, or, setup } from 'xstate'
import { expectSameRun } from './same.fixture.ts'

interface Context {
  readonly n: number
  readonly log: readonly string[]
}
type Events =
  | { type: 'go' }
  | { type: 'add'; by: number }
  | { type: 'stop' }
  | { type: 'net.up' }
  | { type: 'net.down.hard' }
  | { type: 'ping' }

/** Named actions whose implementation does nothing: only the name matters. */
const base = setup({
  types: { context: {} as Context, events: {} as Events, input: {} as { from?: number } },
  actions: {
    send: () => {},
    bump: assign({ n: ({ context }) => context.n + 1 }),
  },
  guards: {
    isBig: ({ context }) => context.n > 2,
    isOver: ({ context }, params: { limit: number }) => context.n > params.limit,
    isOdd: ({ context }) => context.n % 2 === 1,
    isBigAndOdd: and(['isBig', 'isOdd']),
  },
  delays: { think: 101, grow: ({ context }) => 10 * context.n },
})
const context = { n: 0, log: [] }

describe('both steppers', () => {
  it('start where the machine starts, with input and entry actions', () => {
    const machine = base.createMachine({
      id: 'm',
      context: ({ input }) => ({ n: input.from ?? 0, log: [] }),
      entry: 'send',
      initial: 'a',
      states: { a: { entry: ['bump', 'send'] } },
    })
    expect(expectSameRun(machine, [], { from: 4 })).toStrictEqual({
      state: { value: 'a', context: { n: 5, log: [] } },
      effects: [{ type: 'send' }, { type: 'send' }],
      taken: true,
    })
  })

  it('run exit, transition and entry actions in this order, deepest exit first, outermost entry first', () => {
    const machine = createMachine({
      id: 'm',
      context,
      initial: 'a',
      states: {
        a: {
          initial: 'a1',
          exit: 'exit a',
          states: { a1: { exit: 'exit a1', on: { go: { target: '#deep', actions: 'go' } } } },
        },
        b: {
          initial: 'b1',
          entry: 'enter b',
          states: {
            b1: {},
            b2: { initial: 'b21', entry: 'enter b2', states: { b21: { id: 'deep', entry: 'enter b21' } } },
          },
        },
      },
    })
    const step = expectSameRun(machine, [{ type: 'go' }])
    expect(step?.state.value).toBe('b.b2.b21')
    expect(step?.effects.map((effect) => effect.type)).toEqual([
      'exit a1',
      'exit a',
      'go',
      'enter b',
      'enter b2',
      'enter b21',
    ])
  })
})

describe('an event without a transition', () => {
  const machine = base.createMachine({
    id: 'm',
    context,
    initial: 'a',
    states: { a: { on: { go: undefined } } },
    on: { go: '.a' },
  })
  it('returns the same state object and is not taken', () => {
    expect(expectSameRun(machine, [{ type: 'stop' }])).toMatchObject({ effects: [], taken: false })
  })
  it('is not taken if a state forbids it', () => {
    expect(expectSameRun(machine, [{ type: 'go' }])).toMatchObject({ effects: [], taken: false })
  })
})

describe('timers', () => {
  const machine = base.createMachine({
    id: 'm',
    context,
    initial: 'a',
    states: {
      a: {
        after: { 1000: 'b', think: { actions: 'send' }, grow: 'c' },
        on: { add: { actions: 'bump' }, go: { target: 'a', reenter: true }, stop: 'c' },
      },
      b: {
        on: { ping: { actions: cancel('mine') } },
      },
      c: {},
    },
  })
  const names = ['xstate.after.1000.m.a', 'xstate.after.think.m.a', 'xstate.after.grow.m.a']
  it('are armed on entry with fixed, named and computed delays', () => {
    const effects = expectSameRun(machine, [])?.effects
    expect(effects).toEqual(
      [1000, 101, 0].map((delayMs, i) => ({ type: 'chart.arm', timer: names[i], delayMs, event: { type: names[i] } })),
    )
  })
  it('are cancelled when their state is left', () => {
    expect(expectSameRun(machine, [{ type: 'stop' }])?.effects).toEqual(
      names.map((timer) => ({ type: 'chart.cancel', timer })),
    )
  })
  it('are cancelled and armed again when their state is re-entered', () => {
    const effects = expectSameRun(machine, [{ type: 'add' }, { type: 'go' }])?.effects
    expect(effects?.map((effect) => effect.type)).toEqual([
      ...Array(3).fill('chart.cancel'),
      ...Array(3).fill('chart.arm'),
    ])
    expect(effects?.at(-1)).toMatchObject({ delayMs: 10 })
  })
  it('fire as an event of the timer’s name', () => {
    const step = expectSameRun(machine, [{ type: 'xstate.after.1000.m.a' }])
    expect(step?.state.value).toBe('b')
  })
  it('are cancelled by id', () => {
    const step = expectSameRun(machine, [{ type: 'xstate.after.1000.m.a' }, { type: 'ping' }])
    expect(step).toMatchObject({ effects: [{ type: 'chart.cancel', timer: 'mine' }], taken: true })
  })
})

describe('guards', () => {
  const choice = (guard: Parameters<typeof not>[0]) =>
    base.createMachine({
      id: 'm',
      context: ({ input }) => ({ n: input.from ?? 0, log: [] }),
      initial: 'a',
      states: { a: { on: { go: [{ guard: guard as never, target: 'yes' }, { target: 'no' }] } }, yes: {}, no: {} },
    })
  const ways = (guard: Parameters<typeof not>[0]) =>
    [1, 2, 3, 4].map((from) => expectSameRun(choice(guard), [{ type: 'go' }], { from })?.state.value)
  it.each([
    ['inline', ({ context: at }: { context: Context }) => at.n === 2, ['no', 'yes', 'no', 'no']],
    ['named', 'isBig', ['no', 'no', 'yes', 'yes']],
    ['with params', { type: 'isOver', params: { limit: 3 } }, ['no', 'no', 'no', 'yes']],
    ['and', and(['isBig', 'isOdd'] as never), ['no', 'no', 'yes', 'no']],
    ['or', or(['isBig', 'isOdd'] as never), ['yes', 'no', 'yes', 'yes']],
    ['not', not('isOdd' as never), ['no', 'yes', 'no', 'yes']],
    ['a name for a combination', 'isBigAndOdd', ['no', 'no', 'yes', 'no']],
    [
      'nested',
      or([not('isBig' as never), and(['isOdd', { type: 'isOver', params: { limit: 2 } }] as never)] as never),
      ['yes', 'yes', 'yes', 'no'],
    ],
  ])('choose by %s', (_, guard, expected) => {
    expect(ways(guard as never)).toEqual(expected)
  })
})
