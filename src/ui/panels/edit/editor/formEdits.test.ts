import { describe, expect, it } from 'vitest'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { readScenario } from '#model/scenario/parse.ts'
import {
  withAgent,
  withAgentFlags,
  withAttributes,
  withFramework,
  withKind,
  withLatency,
  withMasterFlags,
  withNewAgent,
  withNewFramework,
  withoutAgent,
} from './formEdits.ts'

const DOCUMENT: ScenarioDocument = {
  version: 1,
  agents: [
    { id: 'node', count: 3, resources: 'cpus:2', attributes: { rack: 'a' } },
    { id: 'agent-3', resources: 'cpus:4' },
  ],
  frameworks: [{ id: 'b', kind: 'batch', refuseMs: 7000, tasks: [{ id: 't' }] }],
}

describe('the form', () => {
  it('sets flags, and leaves no empty object when they are cleared', () => {
    const timed = withAgentFlags(withMasterFlags(DOCUMENT, { offerTimeoutMs: 9 }), 1, {
      executorRegistrationTimeoutMs: 8,
    })
    expect(timed).toMatchObject({
      master: { offerTimeoutMs: 9 },
      agents: [{}, { flags: { executorRegistrationTimeoutMs: 8 } }],
    })
    const cleared = withMasterFlags(timed, { offerTimeoutMs: undefined })
    expect(withAgentFlags(cleared, 1, { executorRegistrationTimeoutMs: undefined })).toStrictEqual(DOCUMENT)
  })

  it('reads attributes as Mesos writes them', () => {
    expect(withAttributes(DOCUMENT, 0, ' rack : b; url:a:80;').agents[0].attributes).toEqual({ rack: 'b', url: 'a:80' })
    expect(withAttributes(DOCUMENT, 0, '').agents[0]).not.toHaveProperty('attributes')
  })

  it('keeps keys that it does not show', () => {
    expect(withAgent(DOCUMENT, 0, { resources: 'cpus:8' }).agents[0]).toEqual({
      id: 'node',
      count: 3,
      resources: 'cpus:8',
      attributes: { rack: 'a' },
    })
    expect(withFramework(DOCUMENT, 0, { refuseMs: 1 }).frameworks[0]).toMatchObject({
      tasks: [{ id: 't' }],
      refuseMs: 1,
    })
  })

  it('removes a key', () => {
    expect(withAgent(DOCUMENT, 0, { count: undefined }).agents[0]).not.toHaveProperty('count')
  })

  it('adds an agent like the last one, with an unused name', () => {
    expect(withNewAgent(DOCUMENT).agents.at(-1)).toEqual({ id: 'agent-4', resources: 'cpus:4' })
  })

  it('never creates an invalid document', () => {
    const made = [
      withNewAgent(DOCUMENT),
      withNewFramework(DOCUMENT),
      withoutAgent(DOCUMENT, 1),
      withKind(DOCUMENT, 0, 'hoarder'),
      withKind(DOCUMENT, 0, 'marathon'),
      withLatency(DOCUMENT, [2, 9]),
    ]
    for (const document of made) expect(readScenario(document)).toMatchObject({ ok: true })
  })

  it('does not modify the original document', () => {
    const before = JSON.stringify(DOCUMENT)
    withoutAgent(withNewFramework(withNewAgent(DOCUMENT)), 0)
    expect(JSON.stringify(DOCUMENT)).toBe(before)
  })
})
