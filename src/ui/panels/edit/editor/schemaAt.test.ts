import { describe, expect, it } from 'vitest'
import { keyProposals, valueProposals } from './schemaAt.ts'

const DOCUMENT = {
  version: 1,
  agents: [{ id: 'a' }],
  frameworks: [
    { id: 'm', kind: 'marathon' },
    { id: 'b', kind: 'batch' },
  ],
  actions: [{ atMs: 1, do: 'crashAgent' }],
}

function keys(path: string[], existingKeys: string[] = []): readonly string[] {
  return keyProposals(path, existingKeys, DOCUMENT).map(({ label }) => label)
}

describe('completion from the schema', () => {
  it('offers the missing keys of a scenario at the top level', () => {
    expect(keys([], ['version', 'agents', 'frameworks'])).toEqual(
      expect.arrayContaining(['title', 'seed', 'master', 'network', 'roles', 'actions', 'untilMs']),
    )
    expect(keys([], ['version', 'agents'])).not.toContain('agents')
  })

  it('offers what one agent of a group can have of its own', () => {
    expect(keys(['agents', '0'])).toContain('overrides')
    expect(keys(['agents', '0', 'overrides', '3'])).toEqual(['resources', 'attributes'])
  })

  it('depends on the kind of a framework', () => {
    expect(keys(['frameworks', '1'])).toContain('refuseMs')
    expect(keys(['frameworks', '0'])).not.toContain('refuseMs')
    expect(keys(['frameworks', '0', 'flags'])).toContain('declineOfferDurationMs')
  })

  it('depends on the kind of an action', () => {
    expect(keys(['actions', '0'], ['atMs', 'do'])).toEqual(['agent'])
  })

  it('contains the default and the description of a key', () => {
    const interval = keyProposals(['master'], [], DOCUMENT).find(({ label }) => label === 'allocationIntervalMs')
    expect(interval?.text).toBe('"allocationIntervalMs": 1000')
    expect(interval?.info.length).toBeGreaterThan(10)
  })

  it('offers all choices of a value, regardless of the current one', () => {
    const kinds = valueProposals(['frameworks', '0', 'kind'], DOCUMENT).map(({ label }) => label)
    expect(kinds).toEqual(['marathon', 'batch', 'hoarder', 'bcs', 'external'])
    expect(valueProposals(['frameworks', '1', 'checkpoint'], DOCUMENT).map(({ text }) => text)).toEqual([
      'true',
      'false',
    ])
  })

  it('is empty below an unknown key', () => {
    expect(keys(['nowhere', '3'])).toEqual([])
    expect(valueProposals(['nowhere'], DOCUMENT)).toEqual([])
  })
})
