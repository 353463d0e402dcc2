import { describe, expect, it } from 'vitest'
import { type ProcessSpec, parseProcess } from '#model/bcs/process.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '../../../simulate.ts'
import { type Placed, unmetConstraint } from './constraints.ts'

const mayGo = (...args: Parameters<typeof unmetConstraint>): boolean => unmetConstraint(...args) === null

type Unions = readonly (readonly Readonly<Record<string, unknown>>[])[]

function spec(groups: Unions): ProcessSpec {
  const constraint = { intersectionItem: groups.map((unionData) => ({ unionData })) }
  const parsed = parseProcess({
    kind: 'process',
    metadata: { name: 'game' },
    spec: { procName: 'p', startCmd: './s' },
    constraint,
  })
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  return parsed.value
}

const place = (hostname: string, attributes: Readonly<Record<string, string>> = {}) => ({ hostname, attributes })

function on(hostname: string, attributes: Readonly<Record<string, string>> = {}, app = 'game'): Placed {
  return { app, hostname, attributes, labels: { tier: app } }
}

const text = (value: string) => ({ type: 3, text: { value } })
const set = (...item: readonly string[]) => ({ type: 4, set: { item } })

describe('a constraint', () => {
  it.each([
    { operate: 'UNIQUE', name: 'hostname', fields: {}, placed: [on('a')], goes: 'b', not: 'a' },
    {
      operate: 'MAXPER',
      name: 'hostname',
      fields: text('2'),
      placed: [on('a'), on('a'), on('b')],
      goes: 'b',
      not: 'a',
    },
    { operate: 'CLUSTER', name: 'hostname', fields: set('b', 'c'), placed: [], goes: 'b', not: 'a' },
    { operate: 'LIKE', name: 'hostname', fields: text('node-[3-5]'), placed: [], goes: 'node-4', not: 'node-2' },
    { operate: 'LIKE', name: 'hostname', fields: set('x.*', 'b'), placed: [], goes: 'ab', not: 'a' },
    { operate: 'UNLIKE', name: 'hostname', fields: set('x.*', 'b'), placed: [], goes: 'a', not: 'xy' },
    { operate: 'UNLIKE', name: 'hostname', fields: text('db-'), placed: [], goes: 'web-1', not: 'db-01.example.com' },
    {
      operate: 'LIKE',
      name: 'hostname',
      fields: text('*.example.com'),
      placed: [],
      goes: 'a.example.com',
      not: 'a.example-com',
    },
    { operate: 'LIKE', name: 'hostname', fields: text('*-[!0]?'), placed: [], goes: 'db-12', not: 'db-02' },
    { operate: 'LIKE', name: 'hostname', fields: text('^db$'), placed: [], goes: 'db', not: 'db-1' },
    { operate: 'GROUPBY', name: 'hostname', fields: set('a', 'b'), placed: [on('a')], goes: 'b', not: 'a' },
    { operate: 'EXCLUDE', name: 'label', fields: set('tier:db'), placed: [on('a', {}, 'db')], goes: 'b', not: 'a' },
  ])('$operate allows $goes, not $not', ({ operate, name, fields, placed, goes, not }) => {
    const wanted = spec([[{ name, operate, ...fields }]])
    expect(mayGo(wanted, place(goes), placed)).toBe(true)
    expect(mayGo(wanted, place(not), placed)).toBe(false)
  })

  it.each([
    ['CLUSTER', set('2'), true],
    ['LIKE', text('2'), true],
    ['UNLIKE', text('1'), true],
    ['GROUPBY', set('1', '2'), false],
  ])('%s does not compare a numeric attribute', (operate, fields, holds) => {
    expect(mayGo(spec([[{ name: 'rack', operate, ...fields }]]), place('a', { rack: '1' }), [])).toBe(holds)
  })

  it.each([
    ['CLUSTER', set('b'), true],
    ['LIKE', text('b'), true],
    ['UNLIKE', text('a'), true],
    ['MAXPER', text('2'), false],
    ['GROUPBY', set('a'), false],
    ['EXCLUDE', set('tier:db'), false],
  ])('%s ignores its operand without a type', (operate, { type: _type, ...operand }, holds) => {
    expect(mayGo(spec([[{ name: 'hostname', operate, ...operand }]]), place('a'), [])).toBe(holds)
  })

  it('GREATER compares numbers of an attribute', () => {
    const wanted = spec([[{ name: 'cores', operate: 'GREATER', type: 1, scalar: { value: 8 } }]])
    expect(mayGo(wanted, place('a', { cores: '16' }), [])).toBe(true)
    expect(mayGo(wanted, place('a', { cores: '8' }), [])).toBe(false)
    expect(mayGo(wanted, place('a'), [])).toBe(false)
  })

  it('is met by one member of a union, and by all unions of the intersection', () => {
    const one = { name: 'hostname', operate: 'CLUSTER', ...set('a') }
    const other = { name: 'rack', operate: 'CLUSTER', ...set('r') }
    expect(mayGo(spec([[one, other]]), place('b', { rack: 'r' }), [])).toBe(true)
    expect(mayGo(spec([[one], [other]]), place('b', { rack: 'r' }), [])).toBe(false)
    expect(mayGo(spec([[one], [other]]), place('a', { rack: 'r' }), [])).toBe(true)
  })

  it('does not exclude an application from its own hosts', () => {
    const wanted = spec([[{ name: 'label', operate: 'EXCLUDE', ...set('tier:game') }]])
    expect(mayGo(wanted, place('a'), [on('a')])).toBe(true)
    expect(mayGo(wanted, place('a'), [{ ...on('a'), app: 'other' }])).toBe(false)
  })

  it('counts only groups of the same application', () => {
    const wanted = spec([[{ name: 'hostname', operate: 'UNIQUE' }]])
    expect(mayGo(wanted, place('a'), [on('a', {}, 'other')])).toBe(true)
  })
})

it('counts the taskgroups on an added agent for a constraint on its attribute', () => {
  const constraint = { intersectionItem: [{ unionData: [{ name: 'rack', operate: 'UNIQUE' }] }] }
  const process = {
    kind: 'process',
    metadata: { name: 'game' },
    spec: { instance: 2, procName: 'p', startCmd: './s' },
    constraint,
  }
  const actions = [
    {
      atMs: 1000,
      do: 'addAgent',
      agent: { id: 'a', resources: 'cpus:8;mem:8192;disk:9000', attributes: { rack: 'r1' } },
    },
    { atMs: 4000, do: 'submitProcess', framework: 'bcs', process },
  ]
  const { trace } = simulate(
    parseScenario({ version: 1, agents: [], frameworks: [{ id: 'bcs', kind: 'bcs' }], actions, untilMs: 30_000 }).value,
  )
  expect([...trace.series.keys()].filter((name) => name.startsWith('task/'))).toHaveLength(1)
})
