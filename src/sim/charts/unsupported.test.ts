import { describe, expect, it } from 'vitest'
import {
  assign,
  cancel,
  createMachine,
  emit,
  enqueueActions,
  fromPromise,
  log,
  raise,
  sendTo,
  spawnChild,
  stateIn,
  stopChild,
} from 'xstate'
import { compiledStepper } from './compile.ts'
import { oracleStepper } from './reference.fixture.ts'

type Config = Parameters<typeof createMachine>[0]
const machineOf = (config: Config) => createMachine({ id: 'm', ...config } as Config)
const onGo = (actions: unknown) =>
  machineOf({ initial: 'a', states: { a: { on: { go: { actions: actions as never } } } } })
const guarded = (guard: unknown) =>
  machineOf({ initial: 'a', states: { a: { on: { go: { guard: guard as never } } } } })
const worker = fromPromise(async () => 1)

const cases: readonly (readonly [string, ReturnType<typeof machineOf>, string])[] = [
  ['parallel states', machineOf({ type: 'parallel', states: { a: {}, b: {} } }), 'parallel states in'],
  ['history', machineOf({ initial: 'a', states: { a: {}, h: { type: 'history' } } }), 'history in'],
  ['invoke', machineOf({ initial: 'a', states: { a: { invoke: { src: worker } } } }), 'invoke in'],
  ['output', machineOf({ initial: 'a', states: { a: { type: 'final', output: 1 } }, output: 2 }), 'output in'],
  [
    'several targets',
    machineOf({ initial: 'a', states: { a: {}, b: {} }, on: { go: { target: ['.a', '.b'] } } } as never),
    'several targets in one transition',
  ],
  ['a dot in a name', machineOf({ initial: 'a.b', states: { 'a.b': {} } }), 'a dot in the name of a state'],
  [
    'states inside a final state',
    machineOf({ initial: 'a', states: { a: { type: 'final', initial: 'b', states: { b: {} } } } } as never),
    'states inside a final state',
  ],
  ['a final root', machineOf({ type: 'final' }), 'a final root'],
  [
    'a reserved event',
    machineOf({ on: { 'xstate.error.actor.x': { actions: 'x' } } }),
    `a transition on 'xstate.error.actor.x'`,
  ],
  ['sendTo', onGo(sendTo('peer', { type: 'x' })), 'sendTo on'],
  ['emit', onGo(emit({ type: 'x' })), 'emit on'],
  ['enqueueActions', onGo(enqueueActions(() => {})), 'enqueueActions on'],
  ['spawnChild', onGo(spawnChild(worker)), 'spawnChild on'],
  ['stopChild', onGo(stopChild('x')), 'stopChild on'],
  ['log', onGo(log('x')), 'log on'],
  ['spawn in assign', onGo(assign(({ spawn }) => ({ child: spawn(worker) }))), 'spawn on'],
  ['spawn in a part of assign', onGo(assign({ child: ({ spawn }) => spawn(worker) })), 'spawn on'],
  [
    'spawn in the context factory',
    machineOf({ context: ({ spawn }) => ({ child: spawn(worker) }) }),
    'spawn in the context factory',
  ],
  ['self in assign', onGo(assign(({ self }) => ({ id: self.id }))), 'self on'],
  ['system in a part of assign', onGo(assign({ peer: ({ system }) => system.get('x') })), 'system on'],
  [
    'self in the context factory',
    machineOf({ context: ({ self }) => ({ id: self.id }) }),
    'self in the context factory',
  ],
  [
    'self in a computed delay',
    machineOf({ initial: 'a', states: { a: { after: { x: 'a' } } } }).provide({
      delays: { x: ({ self }) => self.id.length },
    }),
    'self at the entry',
  ],
  ['an action without a name', onGo(() => {}), 'an action function without a name'],
  ['a name kept for timers', onGo('chart.arm'), `an action named 'chart.arm'`],
  ['raise', onGo(raise({ type: 'x' }, { id: 'x', delay: 5 })), 'raise on'],
  ['params of an action', onGo({ type: 'x', params: 1 }), 'an action with params'],
  ['a computed cancel', onGo(cancel(() => 'x')), 'cancel with a computed id'],
  ['a partial wildcard', machineOf({ on: { 'a.*': { actions: 'x' } } }), `a transition on 'a.*'`],
  ['onDone', machineOf({ onDone: { actions: 'x' } }), 'onDone in'],
  [
    'a nested final state',
    machineOf({ initial: 'a', states: { a: { initial: 'b', states: { b: { type: 'final' } } } } }),
    'a nested final state',
  ],
  [
    'initial actions',
    machineOf({ initial: { target: 'a', actions: 'x' }, states: { a: {} } }),
    'actions of an initial',
  ],
  [
    'computed params',
    guarded({ type: 'x', params: () => 1 }).provide({ guards: { x: () => true } }),
    'a guard with computed params',
  ],
  ['an unknown delay', machineOf({ initial: 'a', states: { a: { after: { nope: 'a' } } } }), `the delay 'nope'`],
  ['an unknown guard', guarded('nope'), `the guard 'nope'`],
  ['stateIn', guarded(stateIn('a')), 'a guard built with stateIn'],
]

describe('unsupported features of charts', () => {
  it.each(cases)('throw at load, with their name: %s', (_, machine, feature) => {
    for (const grade of [compiledStepper, oracleStepper]) {
      expect(() => grade(machine)).toThrow(`Machine 'm' uses ${feature}`)
      expect(() => grade(machine)).toThrow('which charts do not support.')
    }
  })

  it('are reported with their place: the state, the event, entry or exit', () => {
    const at = (config: Config) => () => compiledStepper(machineOf(config))
    expect(at({ initial: 'a', states: { a: { on: { go: { actions: log('x') } } } } })).toThrow(`log on 'go' in 'm.a'`)
    expect(at({ initial: 'a', states: { a: { entry: log('x') } } })).toThrow(`log at the entry of 'm.a'`)
    expect(at({ initial: 'a', states: { a: { exit: log('x'), on: { go: { target: 'a', reenter: true } } } } })).toThrow(
      `log at the exit of 'm.a'`,
    )
  })

  it('are found in unreachable states too', () => {
    expect(() => compiledStepper(machineOf({ initial: 'a', states: { a: {}, lost: { entry: log('x') } } }))).toThrow(
      `log at the entry of 'm.lost'`,
    )
    expect(() => compiledStepper(machineOf({ initial: 'a', states: { a: {}, lost: { exit: log('x') } } }))).toThrow(
      `log at the exit of 'm.lost'`,
    )
  })
})

describe('errors that occur only when a chart runs', () => {
  it('spawn without the parameter throws in both steppers', () => {
    const machine = onGo(assign((args) => ({ child: args.spawn(worker) })))
    for (const grade of [compiledStepper, oracleStepper]) {
      const stepper = grade(machine)
      const { state } = stepper.initial(undefined)
      expect(() => stepper.step(state, { type: 'go' })).toThrow('no live actors')
    }
  })

  it.each(['self', 'system'] as const)('%s without the parameter throws in the compiled stepper', (member) => {
    const stepper = compiledStepper(onGo(assign((args) => ({ actor: args[member] }))))
    const { state } = stepper.initial(undefined)
    expect(() => stepper.step(state, { type: 'go' })).toThrow(`asked for ${member}: there are no live actors`)
  })

  it('a loop that never settles throws in both steppers', () => {
    const machine = machineOf({
      initial: 'a',
      states: { a: { on: { go: 'b' } }, b: { always: 'c' }, c: { always: 'b' } },
    })
    for (const grade of [compiledStepper, oracleStepper]) {
      const stepper = grade(machine)
      const { state } = stepper.initial(undefined)
      expect(() => stepper.step(state, { type: 'go' })).toThrow()
    }
  })

  it('an unknown state and an event reserved by XState throw in both steppers', () => {
    const machine = machineOf({ initial: 'a', states: { a: { entry: cancel('x') } } })
    for (const grade of [compiledStepper, oracleStepper]) {
      const stepper = grade(machine)
      expect(() => stepper.step({ value: 'z', context: {} }, { type: 'go' })).toThrow()
      expect(() => stepper.step({ value: 'a', context: {} }, { type: 'xstate.stop' })).toThrow('no event of the world')
      expect(() => stepper.step({ value: 'a', context: {} }, { type: '*' })).toThrow('no event of the world')
    }
  })
})
