// @module-tag long
import { describe, expect, it } from 'vitest'
import { decodeText } from '#base/platform.ts'
import { TraceStore } from '#model/trace/store.ts'
import { sequenceDiagram } from './sequence.ts'
import { WIDTH_SAMPLE_RECORDS, TextLog, traceText } from './text.ts'
import { CAST, declinedOffers, Story } from '#facts/trace/trace.fixture.ts'

function described(): Story {
  const story = new Story()
  story.state('master', 'leading')
  story.wait(3)
  declinedOffers(story, 0, 5000)
  story.lose('master', 'agent-1', 'RunTaskMessage', { step: 7 })
  story.timer('master', 'ping', 'armed', 15_010)
  return story
}

/** Decodes each block at once, because its bytes are reused. */
function lines(blocks: Iterable<Uint8Array>): string {
  let text = ''
  for (const bytes of blocks) text += decodeText(bytes, 0, bytes.length)
  return text
}

describe('a trace as text', () => {
  it('has a line per record, in columns', () => {
    expect(traceText(described().into())).toMatchInlineSnapshot(`
      " 0 ms  master: · -> leading  on start
       3 ms  allocation 1, batch: nothing granted
       3 ms  master          -> driver:marathon  ResourceOffersMessage  step 2
       6 ms  master          >> driver:marathon  ResourceOffersMessage
       6 ms  driver:marathon -> master           DECLINE  step 3
      10 ms  driver:marathon >> master           DECLINE
      10 ms  master          -> agent-1          RunTaskMessage  step 7  lost
      10 ms  master          -x agent-1          RunTaskMessage  lost by an action
      10 ms  master: timer ping armed, due 15010 ms"
    `)
  })

  it('is printed chunk by chunk, with the same text for a short run', () => {
    const story = described()
    const log = new TextLog()
    const trace = new TraceStore()
    let text = ''
    for (let n = 0; n < 3; n += 1) {
      const chunk = story.recorder.take()
      trace.append(chunk)
      text += lines(log.add(chunk))
      declinedOffers(story, 0, 5000)
    }
    expect(text).toBe('')
    expect(lines(log.end())).toBe(`${traceText(trace)}\n`)
  })

  it('of a long run gets its column widths from the first records', () => {
    const story = described()
    const log = new TextLog({ ordinals: true })
    const trace = new TraceStore()
    let text = ''
    for (let early = true; early || trace.count < 3 * WIDTH_SAMPLE_RECORDS; early = false) {
      const chunk = story.recorder.take()
      trace.append(chunk)
      const more = lines(log.add(chunk))
      expect(more === '').toBe(trace.count <= WIDTH_SAMPLE_RECORDS)
      text += more
      while (story.recorder.next < trace.count + WIDTH_SAMPLE_RECORDS - 1) declinedOffers(story, 0, 5000)
      story.state('a-name-that-comes-late', 'there')
    }
    expect(lines(log.end())).toBe('')
    const widened = traceText(trace, { ordinals: true })
      .split('\n')
      .map((line) =>
        line.replace(/^ *(\d+) +(\d+) ms/, (_, i: string, at: string) => `${i.padStart(7)}  ${at.padStart(6)} ms`),
      )
    expect(text).toBe(`${widened.join('\n')}\n`)
  })

  it('of a long run keeps its times aligned if the first records take hours', () => {
    const story = described()
    story.wait(10_000_000)
    while (story.recorder.next <= WIDTH_SAMPLE_RECORDS) story.state('master', 'leading')
    const printed = lines(new TextLog().add(story.recorder.take())).trimEnd().split('\n')
    expect(new Set(printed.map((line) => line.indexOf(' ms')))).toEqual(new Set([8]))
  })

  it('has each grant, whatever its names', () => {
    const grant = { framework: 'web', role: 'prod', agent: 'a', resources: 'cpus:1', stage: 2 }
    const quoted = { ...grant, agent: 'a"b' }
    const kept = { ...grant, resources: 'disk(prod)[9f0f1b3c-1a2b-4c3d-8e4f-5a6b7c8d9e0f:data]:10' }
    const body = { run: 3, trigger: 'batch', grants: [grant, quoted, kept], refusals: [], refusalsOmitted: 4 }
    const story = new Story()
    story.recorder.add({ at: 0, type: 'allocation', name: 'batch', link: 3, cause: -1, body })
    expect(traceText(story.into())).toBe(
      '0 ms  allocation 3, batch: web[prod] a cpus:1, web[prod] a"b cpus:1, web[prod] a disk(prod)[9f0f1b3c:data]:10, omitted × 4',
    )
  })

  it('omits deeper records and keeps the ordinals', () => {
    const text = traceText(described().into(), { depth: 1, ordinals: true, components: CAST })
    expect(text.split('\n').map((line) => line.trim().split(' ')[0])).toEqual(['0', '2', '3', '4', '5', '6', '7'])
  })
})

describe('a trace as a diagram', () => {
  it('is a Mermaid sequence diagram with the lanes of the depth', () => {
    expect(sequenceDiagram('mermaid', described().into(), { components: CAST, depth: 1 })).toMatchInlineSnapshot(`
      "sequenceDiagram
        participant p0 as marathon
        participant p1 as master
        participant p2 as agent-1
        p1->>p0: [2] 3 ms 2 ResourceOffersMessage
        p0->>p1: [4] 6 ms 3 DECLINE
        p1-xp2: [6] 10 ms 7 RunTaskMessage
      "
    `)
  })

  it('escapes names for Mermaid', () => {
    const story = new Story()
    story.pass('client', 'marathon', 'GET /v2/apps;#1', 2)
    expect(sequenceDiagram('mermaid', story.into(), { components: CAST })).toContain('GET /v2/apps#59;#35;1')
  })

  it('is a PlantUML sequence diagram', () => {
    const lines = sequenceDiagram('plantuml', described().into(), {
      components: CAST,
      depth: 1,
      laneName: ({ id }) => `the ${id}`,
    })
      .trimEnd()
      .split('\n')
    expect(lines).toContain('participant "the marathon" as p0')
    expect(lines).toContain('p1 ->x p2 : [6] 10 ms 7 RunTaskMessage')
    expect([lines[0], lines.at(-1)]).toEqual(['@startuml', '@enduml'])
  })
})
