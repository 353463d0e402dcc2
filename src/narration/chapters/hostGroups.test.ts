import { describe, expect, it } from 'vitest'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { OVERVIEW } from '#views/incident/incident.fixture.ts'
import { onHosts, threeRacks } from '#views/incident/racks.fixture.ts'
import { momentAt } from '#views/moment/moment.ts'
import { actionMarks } from '#views/timeline/actionMarks.ts'
import { seenRun } from '#views/timeline/timeline.fixture.ts'
import { read } from './chapters.fixture.ts'
import { overviewOf } from './overview.ts'
import { chapterRecords } from './summary.ts'

const AT_MS = 10_000
const off = (...hosts: string[]) => onHosts(AT_MS, 'powerOff', hosts.length > 0 ? hosts : undefined)
const runOf = (actions: object[][], untilMs = 12_000, lang = 'en') =>
  read({ ...threeRacks(), actions: actions.flat(), untilMs }, lang)
const eventsOf = ({ chapters }) => chapters.filter(({ id, fromMs }) => id.startsWith('action') && fromMs === AT_MS)
const labelsOf = (...actions: object[][]) => eventsOf(runOf(actions)).map(({ label }) => label)

describe('the same action on several agents', () => {
  it('has one line, which names a rack only if it is whole', () => {
    expect(labelsOf(off())).toEqual(['Rack a loses power'])
    expect(labelsOf(off('a-1', 'b-2'))).toEqual(['2 hosts lose power'])
    expect(eventsOf(runOf([off()], 12_000, 'zh'))[0].label).toMatch(/^机架 a/)
  })

  it.each(['a-1', 'a-2', 'a-4'])('does not count %s if it is off already, and says so', (host) => {
    const run = runOf([onHosts(5000, 'powerOff', [host]), off()])
    expect(eventsOf(run).map(({ label }) => label)).toEqual(['3 hosts lose power'])
    expect(run.overview.detailsAt(eventsOf(run)[0].id, run.end)).toContain(`No effect: ${host} is powered off.`)
  })

  it('names the zone too if another zone has a rack of that name', () => {
    const places = [
      { zone: 'east', rack: 'r1' },
      { zone: 'east', rack: 'r2' },
      { zone: 'west', rack: 'r1' },
    ]
    const agents = threeRacks().agents.map((one, k) => ({ ...one, attributes: places[k] }))
    const labelOf = (actions) => eventsOf(read({ ...threeRacks(), agents, actions, untilMs: 12_000 }))[0].label
    expect(labelOf(off())).toBe('Rack r1 in zone east loses power')
    expect(labelOf(off('c-1', 'c-2', 'c-3', 'c-4'))).toBe('Zone west loses power')
  })

  it('has one mark on the ruler, which opens all its actions', () => {
    const actions = [...onHosts(5000, 'powerOff', ['a-1']), ...off()]
    const run = seenRun({ ...threeRacks(), actions, untilMs: 12_000 })
    const marks = actionMarks({ ...run, names: { ...run.names, action: ({ agent }) => agent } })
    expect(marks.map(({ text, source }) => `${text().detail}: ${source.indexes}`)).toEqual([
      'a-1: 0',
      '3 hosts: 1,2,3,4',
    ])
  })

  it('is not split by another action', () => {
    const drain = onHosts(AT_MS, 'drainAgent', ['b-1'])
    expect(labelsOf(off('a-1'), drain, off('a-2'))).toEqual(['2 hosts lose power', 'Drain b-1'])
  })

  it('keeps the order of the actions on one host', () => {
    const restart = (host: string) => onHosts(AT_MS, 'restartAgent', [host])
    expect(labelsOf(onHosts(5000, 'powerOff', ['a-1']), restart('a-1'), off('a-2'), restart('a-2'))).toHaveLength(3)
  })

  it('does not say of all hosts what holds for some', () => {
    const faults = [onHosts(5000, 'powerOff', ['a-1']), onHosts(5000, 'crashAgent', ['a-2'])]
    expect(labelsOf(...faults, onHosts(AT_MS, 'restartAgent', ['a-1', 'a-2']))).toEqual(['2 hosts restart'])
    const [rack] = eventsOf(runOf([off(), onHosts(20_000, 'restartAgent', ['a-1'])], 110_000))
    expect(rack.result).toMatch(/^3 of 4 agents marked unreachable/)
  })

  it('is settled only when the last agent is back', () => {
    const run = runOf([onHosts(AT_MS, 'cutLink'), onHosts(130_000, 'healLink')], 250_000)
    expect(run.settled(run.of('a-1').at(-1)).result).toBe('4 agents back in the cluster')
  })

  it('is one chapter in the JSON too, and a stored link to each agent’s chapter opens the group at its time', () => {
    const { trace, scenario, end } = runOf([onHosts(5000, 'powerOff', ['a-1']), off()], 110_000)
    const records = chapterRecords(overviewOf(trace, scenario, WORDS), end).filter(({ fromMs }) => fromMs === AT_MS)
    expect(records.map(({ label, subject }) => [label, subject])).toEqual([['3 hosts lose power', 'a-2']])
    const outcomeOrdinals = { 'action-826': 826, 'action-827': 1912, 'action-830': 1968, 'action-833': 1893 }
    const reached = { trace, scenario, ordinal: end, at: trace.at[end] }
    for (const [chapterId, ordinal] of Object.entries(outcomeOrdinals)) {
      const { chapter, now } = momentAt(reached, OVERVIEW, WORDS, { selectedChapter: { ordinal, chapterId } })
      expect([chapter.label, now.at]).toEqual(['3 hosts lose power', trace.at[ordinal]])
    }
  })
})
