// @module-tag long
import { describe, expect, it } from 'vitest'
import { WORDS } from '../diagram/diagram.fixture.ts'
import { momentAt } from '../moment/moment.ts'
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import { after, pauseAfter, resultOfCase, START, submit } from '#narration/result/result.fixture.ts'
import { drawn, TALL } from './drawn.fixture.ts'
import { OVERVIEW } from './incident.fixture.ts'
import { brokenLawsIn } from './laws.fixture.ts'

function listAt({ trace, scenario, ordinal, at }, choices = {}) {
  const drawing = drawn(momentAt({ trace, scenario, ordinal, at }, OVERVIEW, WORDS), TALL, choices)
  expect(brokenLawsIn(drawing)).toEqual([])
  const { chapters, stretches } = drawing.shown
  return {
    ...drawing,
    lines: chapters.map(({ label, result }) => `${label}: ${result}`.replaceAll('\u00a0', ' ')),
    repeated: stretches.flatMap(({ isContinued, chapter }) => (isContinued ? chapter.label : [])),
  }
}

describe('the list of chapters', () => {
  it('gives a lasting wait at its request, and lists its sequel only while that is open', () => {
    const pause = resultOfCase('still-waiting')
    const { lines, plan, shown } = listAt(pause)
    expect(lines.filter((line) => line.includes('/shop'))).toEqual([
      'Submit /shop: waiting: its constraint hostname:UNIQUE allows only one per host',
    ])
    expect(shown.waitingIds).toEqual([shown.chapters[1].id])
    const toggled = new Map([[plan.situation.chapters.at(-1).id, true]])
    expect(listAt(pause, { toggled }).lines.at(-1)).toMatch(/^Submit \/shop \(continued\): waiting: its constraint/)
  })

  it('omits the sequel of a wait that begins just before the run ends', () => {
    const run = overviewOfRun({ ...resultOfCase('still-waiting').document, untilMs: 56_000 })
    expect(listAt({ ...run, ordinal: run.trace.count - 1, at: 56_000 }).lines.join()).not.toMatch(/continued|waited/)
  })

  it('keeps the losses of two faults apart, and repeats the heading that one of them interrupts', () => {
    const { lines, repeated } = listAt(resultOfCase('merged-losses'))
    expect(lines.filter((line) => line.includes('other apps'))).toEqual([
      '2 other apps lose 2 instances on node-2: all recovered',
      '2 other apps lose 2 instances on node-1: all recovered',
    ])
    expect(repeated).toEqual(['The link between the master and node-1 is cut'])
  })

  it('repeats no heading below a fault inside a launch', () => {
    const { document } = after(START, submit('/web', { container: { type: 'DOCKER', docker: { image: 'nginx' } } }))
    const actions = [...document.actions, { atMs: 12_000, do: 'crashMaster' }]
    const { shown, repeated } = listAt(pauseAfter({ ...document, actions }, 12_000))
    expect(shown.stretches.some(({ chapter, line }) => chapter.kind === 'launch' && line.kind === 'fault')).toBe(true)
    expect(repeated).toEqual([])
  })

  it.each(['late-recovery', 'power-off-in-upgrade'])('does not call the end of a deployment a recovery: %s', (name) => {
    const text = listAt(resultOfCase(name)).lines.join('\n')
    expect(text).toMatch(/The deployment of \S+ finishes/)
    expect(text).not.toMatch(/recovers|continued/)
  })

  it('does not blame a dead host for the wait of a drained instance', () => {
    expect(listAt(resultOfCase('wrong-wait')).lines.at(-1)).toBe('/shop loses 1 instance on node-2: replaced on node-3')
  })
})

it('draws the report of a rebooted agent’s old instances above the launch that its return allows', () => {
  const texts = listAt(resultOfCase('reboot-ends-wait')).items.map(({ text }) => text)
  const report = texts.findLastIndex((text) => text.includes('old instances of /web had died'))
  expect(report).toBeGreaterThan(0)
  expect(texts.slice(report).join('\n')).toMatch(/launch \/web/)
})
