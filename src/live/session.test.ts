import { describe, expect, it } from 'vitest'
import { simulate } from '#sim/simulate.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { jsonLine } from '#model/trace/decode.ts'
import { sendRequest } from './sendRequest.ts'
import { Session } from './session.ts'

const CLUSTER = {
  version: 1,
  agents: [{ id: 'node', count: 2, resources: 'cpus:4;mem:4096;disk:10000;ports:[31000-32000]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
}

function session(document: unknown = CLUSTER): Session {
  const made = Session.of(document)
  if (!made.ok) throw new Error(JSON.stringify(made.error))
  return made.value
}

describe('a session', () => {
  it("answers a request with the simulated Marathon's answer", () => {
    const live = session()
    live.advance(5000)
    const app = { id: '/web', cmd: 'sleep 100', cpus: 1, mem: 64 }
    const first = sendRequest(live, { do: 'submitApp', framework: 'marathon', app })
    expect(first).toMatchObject({
      ok: true,
      value: { status: 201, body: { id: '/web' } },
    })
    const second = sendRequest(live, { do: 'submitApp', framework: 'marathon', app })
    expect(second).toMatchObject({ value: { status: 409 } })
    expect(live.now).toBeLessThan(5050)
  })

  it('answers a request that arrives while events of the current millisecond are still due', () => {
    const live = session()
    live.advance(5000)
    for (let events = 1; events <= 10; events += 1) {
      const app = { id: `/web-${events}`, cmd: 'sleep 100', cpus: 0.1, mem: 64 }
      expect(sendRequest(live, { do: 'submitApp', framework: 'marathon', app })).toMatchObject({
        value: { status: 201 },
      })
      live.advance(live.now + 5000, events)
    }
  })

  describe('with a scripted action in the millisecond of a request', () => {
    const submit = (id: string) => ({ do: 'submitApp', framework: 'marathon', app: { id, cmd: 'sleep 100' } })
    function beforeScriptedAction(): Session {
      const live = session({ ...CLUSTER, actions: [{ atMs: 5001, ...submit('/scripted') }] })
      live.advance(5000)
      return live
    }

    it('answers with the response to the request', () => {
      expect(sendRequest(beforeScriptedAction(), submit('/web'))).toMatchObject({ value: { body: { id: '/web' } } })
    })

    it('returns the record of the request', () => {
      const live = beforeScriptedAction()
      const names = new Map<number, string>()
      live.watch((piece, i) => names.set(piece.first + i, piece.nameAt(i)))
      const done = live.perform({ do: 'crashMaster' })
      expect(done.ok && names.get(done.value.record)).toBe('crashMaster')
    })
  })

  it('is a scenario: another run of it has the same records', () => {
    const live = session()
    const lines: string[] = []
    live.watch((piece, i) => {
      lines.push(`${piece.first + i} ${piece.at[i]} ${piece.typeOf(i)} ${piece.nameAt(i)} ${piece.bodyText(i)}`)
    })
    live.advance(4321)
    for (const request of [
      { do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'sleep 100', cpus: 1, mem: 64, instances: 2 } },
      { do: 'addAgent', agent: { id: 'more', count: 2 } },
      { do: 'cutLink', between: ['master', 'more-2'] },
      { do: 'crashMaster' },
      { do: 'restartMaster' },
    ]) {
      expect(live.perform(request)).toMatchObject({ ok: true })
      live.advance(live.now + 777)
    }
    const parsed = parseScenario(JSON.parse(JSON.stringify(live.document())))
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
    const { trace } = simulate(parsed.value)
    expect(trace.count).toBe(lines.length + 1)
    const again = lines.map((_, i) => `${i} ${trace.at[i]} ${trace.typeOf(i)} ${trace.nameAt(i)} ${trace.bodyText(i)}`)
    expect(again).toEqual(lines)
    expect(jsonLine(trace, trace.count - 1)).toContain('"why":"until"')
  })

  it('refuses invalid or impossible actions and does not store them', () => {
    const live = session()
    live.advance(3000)
    expect(live.perform({ do: 'crashAgent', agent: 'nobody' })).toMatchObject({
      error: { why: 'invalid', issues: [{ path: '/agent' }] },
    })
    expect(live.perform({ do: 'restartAgent', agent: 'node-1' })).toMatchObject({ error: { why: 'impossible' } })
    expect(live.document().actions).toBe(undefined)
  })

  it('distinguishes lost requests from answered ones', () => {
    const live = session()
    live.advance(3000)
    live.perform({ do: 'cutLink', between: ['client', 'marathon'] })
    const lost = sendRequest(live, { do: 'restartApp', framework: 'marathon', app: '/web' })
    expect(lost).toMatchObject({ value: null })
  })
})

it('is not full after a batch that no session could hold', () => {
  const live = session()
  const request = { do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'x'.repeat(50_000) } }
  const { message } = live.checkBatch(Array(41).fill(request)) as { message: string }
  expect([message, live.isFull]).toEqual(['the request is too large: a whole session may grow by 2 MB', false])
})

it('forgets a message whose listener leaves while it is in flight', () => {
  const live = session()
  live.advance(3000)
  const stop = live.listen('marathon', () => undefined)
  live.perform({ do: 'restartApp', framework: 'marathon', app: '/web' })
  expect(live.mail.bodies.size).toBe(1)
  stop()
  live.advance(4000)
  expect(live.mail.bodies.size).toBe(0)
})
