import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { Transcript } from '#views/panels/transcript.ts'
import { SCENARIO, Story } from '#facts/trace/trace.fixture.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { describe, expect, it } from 'vitest'
import { cellsOf } from './cells.ts'

function aRun() {
  const story = new Story()
  story.pass('client', 'marathon', 'POST /v2/apps', 5, { step: 1 })
  story.wait(10)
  const offer = story.pass('master', 'driver:marathon', 'ResourceOffersMessage', 4, { step: 2 })
  story.lose('driver:marathon', 'master', 'DECLINE', { cause: offer, step: 3 })
  story.pass('master', 'agent-1', 'PingSlaveMessage', 2, { depth: 3 })
  return story
}

function transcript(depth: 1 | 2 | 3) {
  const table = new Transcript(aRun().into(), SCENARIO, { ...DEFAULT_VIEW, depth })
  return { table, rows: Array.from({ length: table.length }, (_, k) => cellsOf(makeWords('en', en), table, k)) }
}

describe('the transcript', () => {
  it('has a row for each message that the view shows, with its arrival or loss', () => {
    const { rows } = transcript(1)
    expect(
      rows.map(({ message, from, to, time, arrives, isLost }) =>
        [message, from, to, time, arrives, isLost].join(' | '),
      ),
    ).toMatchInlineSnapshot(`
      [
        "1 launch process | You | Marathon | 0.000 s | 0.005 s | false",
        "2 resource offer | Master | Marathon | 0.015 s | 0.019 s | false",
        "3 decline offer | Marathon | Master | 0.019 s | lost at 0.019 s | true",
      ]
    `)
  })

  it('has more rows at depth 3', () => {
    expect(transcript(3).rows.map(({ to }) => to)).toContain('agent-1')
  })

  it('finds the row of a moment', () => {
    const { table } = transcript(1)
    expect(table.rowAt(-1)).toBe(-1)
    expect(table.rowAt(table.ordinals.at(1) + 1)).toBe(1)
    expect(table.rowAt(10_000)).toBe(2)
  })
})
