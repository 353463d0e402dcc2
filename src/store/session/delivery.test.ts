import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { deliveryOf, withDelivery, type Delivery } from './delivery.ts'

const DOCUMENT = {
  version: 1,
  agents: [{ id: 'a', resources: 'cpus:4;mem:4096' }],
  frameworks: [{ id: 'f', kind: 'batch', tasks: [{ id: 't', cpus: 1, mem: 64 }] }],
  untilMs: 20_000,
} as unknown as ScenarioDocument

function runOf(document: ScenarioDocument) {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  return simulate(parsed.value).trace
}

const trace = runOf(DOCUMENT)
const launch = Array.from({ length: trace.count }, (_, i) => i).find(
  (i) => trace.type[i] === 0 && trace.nameAt(i) === 'RunTaskMessage',
) as number
const delivery = deliveryOf(trace, launch) as Delivery

describe('a delivery', () => {
  it('is the same for the `sent` and the `delivered` record of a message', () => {
    expect(delivery.arrivesAt).toBe(trace.at[trace.outcomeOrdinal[launch] as number])
    expect(deliveryOf(trace, trace.outcomeOrdinal[launch] as number)).toEqual(delivery)
    expect(deliveryOf(trace, 0)).toBe(null)
    expect(deliveryOf(trace, -1)).toBe(null)
  })

  it('cannot be moved if the message is lost', () => {
    const lose = { atMs: 0, do: 'loseNext', from: 'master', to: 'a', name: 'RunTaskMessage' }
    const lost = runOf({ ...DOCUMENT, actions: [lose] } as unknown as ScenarioDocument)
    const at = Array.from({ length: lost.count }, (_, i) => i).find((i) => lost.type[i] === 2) as number
    expect(deliveryOf(lost, at)).toMatchObject({ arrivesAt: null })
  })

  it('is moved by an action at the time of sending, and the message arrives at the requested time', () => {
    for (const late of [0, 1, 4000]) {
      const deliverMs = delivery.sentAt + late
      const document = withDelivery(DOCUMENT, trace, launch, deliverMs)
      expect(document.actions).toEqual([
        { atMs: delivery.sentAt, do: 'deliverAt', name: 'RunTaskMessage', from: 'master', to: 'a', deliverMs },
      ])
      const moved = runOf(document)
      const i = Array.from({ length: moved.count }, (_, k) => k).find(
        (k) => moved.type[k] === 0 && moved.messageId(k) === trace.messageId(launch),
      ) as number
      expect(moved.at[moved.outcomeOrdinal[i] as number]).toBe(deliverMs)
    }
  })

  it('has one action: a new one replaces the former, also one that names the id', () => {
    const byId = { atMs: delivery.sentAt + 1, do: 'deliverAt', message: trace.messageId(launch), deliverMs: 9000 }
    for (const first of [withDelivery(DOCUMENT, trace, launch, 9000), { ...DOCUMENT, actions: [byId] }]) {
      const second = withDelivery(first, trace, launch, delivery.sentAt + 50)
      expect(second.actions).toMatchObject([{ deliverMs: delivery.sentAt + 50 }])
    }
  })
})
