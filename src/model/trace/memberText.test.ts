import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { writeUtf8 } from '#base/utf8.ts'
import { memberFlag, memberText } from './memberText.ts'

/** Reads the agent of a body that stands between two other bodies. */
function agentIn(body: object): string | undefined {
  const bytes = new Uint8Array(4096)
  const from = writeUtf8(bytes, 0, '{"agent":"before"}')
  const to = writeUtf8(bytes, from, JSON.stringify(body))
  writeUtf8(bytes, to, '{"agent":"after"}')
  return memberText({ arena: bytes, from, to }, 'agent')
}

it('a boolean is read at any depth, and not from a text that spells it', () => {
  const healthyIn = (body: object) => {
    const bytes = new Uint8Array(256)
    return memberFlag({ arena: bytes, from: 0, to: writeUtf8(bytes, 0, JSON.stringify(body)) }, 'healthy')
  }
  const message = '"healthy":false'
  const bodies = [{ message, status: { healthy: true } }, { healthy: false }, { message, healthy: null }]
  expect(bodies.map(healthyIn)).toEqual([true, false, undefined])
})

describe('a text in the bytes of a body', () => {
  const text = fc.oneof(fc.string({ unit: 'binary' }), fc.constantFrom('agent', '"agent":"x"', '\\', '节点-1'))

  it('equals the parsed member, whatever the other members contain', async () => {
    await fc.assert(
      fc.property(text, text, (role, agent) => agentIn({ role, agents: role, agent, end: role }) === agent),
    )
  })

  it('is undefined if the member is missing or no text', () => {
    expect([agentIn({ role: 'agent' }), agentIn({ agent: null })]).toEqual([undefined, undefined])
  })
})
