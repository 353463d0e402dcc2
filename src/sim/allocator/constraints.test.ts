import { describe, expect, it } from 'vitest'
import type { OfferConstraint } from '#model/offerConstraints.ts'
import { resourcesOf } from '#model/resources.ts'
import { addAgent } from './agents.ts'
import { isAgentExcluded } from './constraints.ts'
import { requireAgentRow, makeAllocator } from './state.ts'

const state = makeAllocator()
addAgent(state, {
  agent: 'a1',
  hostname: 'host-1',
  resources: resourcesOf('cpus:1'),
  attributes: { rack: 'r1', level: '3', slots: '[1-4]' },
  domain: { region: 'north', zone: 'z1' },
})
addAgent(state, { agent: 'bare', resources: resourcesOf('cpus:1') })

function admits(attribute: string, test: Omit<OfferConstraint, 'attribute'>, agent = 'a1'): boolean {
  return !isAgentExcluded(state, requireAgentRow(state, agent), [[{ attribute, ...test }]])
}

const rack = 'rack'
const level = 'level'
const missing = 'toString'

describe('offer constraints', () => {
  it.each([
    ['rack exists', rack, { predicate: 'exists' }, true],
    ['rack does not exist', rack, { predicate: 'notExists' }, false],
    ['rack is r1', rack, { predicate: 'textEquals', value: 'r1' }, true],
    ['rack is not r1', rack, { predicate: 'textNotEquals', value: 'r1' }, false],
    ['rack matches r.', rack, { predicate: 'textMatches', value: 'r.' }, true],
    ['rack matches a part only', rack, { predicate: 'textMatches', value: 'r' }, false],
    ['rack does not match x', rack, { predicate: 'textNotMatches', value: 'x' }, true],
    ['a number is a text', level, { predicate: 'textEquals', value: 'x' }, true],
    ['a number is not a text', level, { predicate: 'textNotEquals', value: '3' }, true],
    ['ranges match', 'slots', { predicate: 'textMatches', value: 'x' }, true],
    ['nothing exists', missing, { predicate: 'exists' }, false],
    ['nothing is a text', missing, { predicate: 'textEquals', value: '' }, false],
    ['nothing is not a text', missing, { predicate: 'textNotEquals', value: '' }, true],
    ['the hostname is host-1', '@hostname', { predicate: 'textEquals', value: 'host-1' }, true],
    ['the region is south', '@region', { predicate: 'textEquals', value: 'south' }, false],
    ['the zone matches z[0-9]', '@zone', { predicate: 'textMatches', value: 'z[0-9]' }, true],
  ] as const)('%s', (_, attribute, test, isAdmitted) => {
    expect(admits(attribute, test)).toBe(isAdmitted)
  })

  it('find no region if an agent has no domain', () => {
    expect(admits('@region', { predicate: 'notExists' }, 'bare')).toBe(true)
  })

  it('require all constraints of one of the groups', () => {
    const yes = { attribute: rack, predicate: 'exists' } as const
    const no = { attribute: rack, predicate: 'notExists' } as const
    const row = requireAgentRow(state, 'a1')
    expect(isAgentExcluded(state, row, [[yes, no], [yes]])).toBe(false)
    expect(isAgentExcluded(state, row, [[yes, no], [no]])).toBe(true)
    expect(isAgentExcluded(state, row, undefined)).toBe(false)
  })
})
