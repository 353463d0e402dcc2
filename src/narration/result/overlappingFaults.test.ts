// @module-tag long
import { describe, expect, it } from 'vitest'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { drawn } from '#views/incident/drawn.fixture.ts'
import { OVERVIEW } from '#views/incident/incident.fixture.ts'
import { momentAt } from '#views/moment/moment.ts'
import { act, cluster, read } from '../chapters/chapters.fixture.ts'
import { violations } from '../chapters/laws.fixture.ts'
import { overviewOf } from '../chapters/overview.ts'
import { judge } from './blame.fixture.ts'
import { after, pauseAfter, resultOf, resultOfCase, START, submit } from './result.fixture.ts'

const chapterLines = ({ trace, scenario, ordinal }): string[] =>
  overviewOf(trace, scenario, WORDS)
    .chaptersAt(ordinal)
    .map(({ label, result }) => `${label}: ${result}`.replaceAll('\u00a0', ' '))

const appsByHeading = ({ result }) =>
  Object.fromEntries(result.groups.map(({ heading, lines }) => [heading, lines.map(({ name }) => name).sort()]))

const on = (name: string, agent = 'agent-1') => ({ do: name, agent })
const spread = submit('/web', { instances: 2, constraints: [['hostname', 'UNIQUE']] })

describe('a cause', () => {
  it.each([
    ['second-cut', 20_000],
    ['crash-behind-cut', 20_000],
    ['healed-cut', 200_000],
    ['two-launch-faults', 20_000],
  ])('is the fault in force in %s, not a repaired one', (name, atMs) => {
    expect(resultOfCase(name).result.others.map(({ cause }) => cause.atMs)).toEqual([atMs])
  })

  it('is the same for the chapters', () => {
    const lines = chapterLines(resultOfCase('crash-behind-cut'))
    expect(lines.filter((line) => line.includes('marked unreachable'))).toEqual([expect.stringContaining('is cut')])
  })

  it('is neither of two faults for the chapters, and playback still waits for their effect', () => {
    const pause = resultOfCase('crash-during-cut')
    expect(chapterLines(pause).filter((line) => line.includes('marked unreachable'))).toEqual([
      expect.stringMatching(/^After 86.2 s the master marks agent-2/),
    ])
    expect(pause.result.headline).toBe('The master notices that agent-2 is missing')
    expect(pause.result.detail).toContain('the master has marked it unreachable')
    expect(appsByHeading(pause).Meanwhile).toEqual(['/db', '/web'])
  })

  it('of a return is the repair, not a later call of the scheduler', () => {
    const actions = [
      { atMs: 20_000, do: 'cutLink', between: ['master', 'agent-1'] },
      { atMs: 130_000, do: 'healLink', between: ['master', 'agent-1'] },
      act(130_020, 'reconcile'),
    ]
    const { chapters } = read(cluster([{ atMs: 5000, ...spread }, ...actions], 220_000))
    expect(chapters.filter(({ result }) => result.includes('leftover')).map(({ fromMs }) => fromMs)).toEqual([130_000])
  })

  it('is no pull fault for an app without an image', () => {
    expect(resultOfCase('pull-fault').result).toMatchObject({
      headline: 'Version 2 of /web keeps failing',
      cause: undefined,
    })
  })

  it('is not named if two faults on the host are in force', () => {
    const cut = { atMs: 20_000, do: 'cutLink', between: ['master', 'agent-1'] }
    const later = [
      { atMs: 25_000, ...on('crashAgent') },
      { atMs: 130_000, ...on('deactivateAgent', 'agent-3') },
    ]
    const pause = pauseAfter(cluster([{ atMs: 5000, ...spread }, cut, ...later], 200_000), 130_000)
    expect(appsByHeading(pause)).toEqual({ Meanwhile: ['/web'] })
  })

  it('of an outage is still the power failure after a rollback', () => {
    const pause = resultOfCase('rollback-beside-dead-host')
    expect(pause.result).toMatchObject({ headline: '/db is still down', cause: { action: on('powerOff') } })
    expect(judge(pause)).toMatchObject({ blamed: [], misnamed: [], unexplained: [] })
  })

  it.each([
    ['scale-down', 19_000],
    ['drain', 43_500],
    ['repaired drain', 51_500],
  ])('is not the %s that stopped an instance just before its next crash', (_name, atMs) => {
    const pause = resultOfCase('stops-in-crash-loop', atMs)
    const { claims, ...findings } = judge(pause)
    const ofApp = claims.filter(({ app }) => app === '/db')
    expect(new Set(ofApp.map(({ causeMs }) => causeMs))).toEqual(new Set([null]))
    expect(new Set(ofApp.map(({ text }) => text)).size).toBe(1)
    expect(findings).toMatchObject({ blamed: [], misnamed: [], unexplained: [] })
  })

  it('is the drain if the next crash was far off', () => {
    const web = {
      atMs: 5000,
      ...submit('/web', { cmd: 'sleep 60; exit 1', constraints: [['hostname', 'LIKE', 'agent-1.*']] }),
    }
    const { result } = pauseAfter(cluster([web, { atMs: 85_000, ...on('drainAgent') }], 120_000), 85_000)
    expect(result).toMatchObject({ headline: '/web is down', isInherited: undefined })
  })

  it.each([
    ['death-beside-duplicate', 'a-1'],
    ['nine-actions', 'c-1'],
  ])('of a loss that the end of a duplicate reveals in %s is the power failure', (name, host) => {
    expect(appsByHeading(resultOfCase(name))).toEqual({ [`Since ${host} lost power`]: ['/api', '/db', '/web'] })
  })
})

describe('a result', () => {
  it('has one line for an app with older trouble, and no bar for two causes', () => {
    const { result, lines } = resultOfCase('drain-beside-dead-host', 143_000)
    expect(result).toMatchObject({ headline: '/db is down', phases: [] })
    expect(appsByHeading({ result })).toEqual({ 'Since a-1 lost power': ['/api', '/db', '/web'] })
    expect(lines).toContain(
      '/web: now only 5 of 6 serving; after the request to drain b-1, fewer instances served for 5.6 s',
    )
  })

  it('names its own fault in a line under the heading of another', () => {
    const { text } = resultOfCase('merged-losses').result.others.find(({ name }) => name === '/shop')
    expect(text).toContain('after the link between the master and node-1 was cut, 3 serving instead of 2')
  })

  it('gives an outage of two causes once', () => {
    const { text } = resultOfCase('outage-of-two-causes').result.others.find(({ name }) => name === '/pair')
    expect(text).toMatch(/^was down for 1.8\ss; after rack b lost power, only 1 of 2 serving$/)
  })

  it('adds up like losses of two causes', () => {
    const { lines } = resultOfCase('power-off-in-upgrade')
    expect(lines.join('\n')).toMatch(/^Meanwhile:\n\/api: was degraded for 7(\.\d)? s, partly due to this action$/m)
  })

  it('gives an app only the duration of its worst damage', () => {
    const constraints = [
      ['hostname', 'LIKE', 'agent-[12]'],
      ['hostname', 'UNIQUE'],
    ]
    const actions = [
      ...['/db', '/web'].map((id) => ({ atMs: 5000, ...submit(id, { instances: 2, constraints }) })),
      { atMs: 20_000, do: 'powerOff', agent: 'agent-1' },
      { atMs: 30_000, do: 'powerOff', agent: 'agent-2' },
      { atMs: 50_000, do: 'restartAgent', agent: 'agent-1' },
    ]
    const { lines } = pauseAfter({ ...START.document, actions }, 50_000)
    expect(lines).toContain('/db: was down for 24 s; now 1 of 2; was degraded due to the repaired fault')
  })

  it('does not headline the effect of an older fault', () => {
    expect(resultOfCase('older-headline').lines.slice(1, 3)).toEqual([
      'The master notices that node-1 is missing',
      expect.stringMatching(/^Since the link .* was cut, .* marked it unreachable/),
    ])
  })

  it('is reached although a duplicate process stays for ever', () => {
    expect(resultOfCase('lasting-surplus').lines.join(' ')).toContain('2 serving instead of 1')
  })

  it('does not blame the removal of an agent for an instance that was unreachable before', () => {
    expect(appsByHeading(resultOfCase('gone-behind-cut'))).toMatchObject({
      'Since the link between the master and agent-1 was cut': ['/shop/cart'],
    })
  })

  it('does not call a replaced instance unreplaced', () => {
    expect(resultOfCase('death-beside-duplicate', 140_000).lines).toContain('/db: 2 of 2 serving; 1 unreachable')
  })

  it('sets an older wait apart', () => {
    expect(appsByHeading(after(START, submit('/big', { cpus: 9 }), spread))).toEqual({ Meanwhile: ['/big'] })
  })

  it('does not keep the count from before a slow kill', () => {
    const web = submit('/web', { instances: 3, env: { MESOSCOPE_SHUTDOWN: '90' } })
    const run = read(cluster([{ atMs: 5000, ...web }, act(20_000, 'scaleApp', { app: '/web', instances: 2 })], 30_000))
    const textAt = (at: number) => resultOf({ ...run, at, ordinal: run.trace.ordinalAt(at) }).lines.join(' ')
    expect(run.chapters.at(-1).result).toBe('2 kept; kill sent for 1')
    expect(textAt(30_000)).toContain('2 instances on agent-1')
    expect(textAt(30_000)).not.toContain('3 ')
  })
})

describe('a finished chapter', () => {
  it('gives the cause of its wait in the past tense', () => {
    const lines = chapterLines(resultOfCase('nine-actions'))
    expect(lines.find((line) => /\/web.*no running scheduler/.test(line))).toMatchInlineSnapshot(
      `"Upgrade /web (continued): waited: no running scheduler"`,
    )
  })

  it('mentions running tasks only if there are any', () => {
    const resultOfCrash = (...apps) =>
      read(cluster([...apps, { atMs: 20_000, do: 'crashMaster' }], 21_000)).chapters.at(-1).result
    expect([resultOfCrash(), resultOfCrash({ atMs: 5000, ...spread })]).toEqual(['', 'running tasks carry on'])
  })

  it('keeps its outcome, and the crosses of the tasks that died in it', () => {
    const pause = resultOfCase('drain-beside-dead-host')
    expect(chapterLines(pause)).toContain('/web loses 1 instance on b-1: replaced on c-1')
    const { bars, items, placeOf } = drawn(momentAt(pause, OVERVIEW, WORDS))
    const ends = bars.bars.filter(({ tasks }) => tasks[0].agent === 'b-1').map(({ to }) => to)
    const places = [...ends, bars.bracket.extents[0].from].map((position) => items[placeOf(position)].text)
    expect(places).toEqual(['Drain b-1', 'Drain b-1', 'Drain b-1'])
  })

  it('of a request does not wait for a host that died before', () => {
    const scale = act(30_000, 'scaleApp', { app: '/web', instances: 3 })
    const document = cluster([{ atMs: 5000, ...spread }, { atMs: 20_000, ...on('powerOff') }, scale], 60_000)
    const run = read(document)
    expect(run.of('/web')[1]).toMatchObject({ outcome: 'running', result: expect.stringMatching(/^running after/) })
    expect(violations(run)).toEqual([])
  })

  it('opens at its moment from a link that names a chapter which no longer exists', () => {
    const pause = after(START, spread, on('drainAgent'))
    const selectedChapter = { chapterId: 'sequel-1', ordinal: pause.trace.ordinalAt(15_000) }
    const { now, chapter } = momentAt(pause, OVERVIEW, WORDS, { selectedChapter })
    expect([now.ordinal, chapter.subject]).toEqual([selectedChapter.ordinal, '/web'])
  })
})

it.each([
  ['shutdown-behind-cut', 144_500],
  ['update-of-failing-app', 42_000],
  ['two-failing-versions', 63_000],
  ['two-failing-versions', 78_000],
])('the result of %s at %i ms blames no action wrongly', (name, atMs) => {
  expect(judge(resultOfCase(name, atMs))).toMatchObject({ blamed: [], misnamed: [] })
})

it.each([
  ['crash-during-cut', 42_000, 'Meanwhile: /web: 7 serving instead of 4'],
  ['rollback-frees-resources', 32_000, 'After rack a shut down, /db was short of instances.'],
  ['batch-task-behind-cut', 115_500, '/db stayed up, but had 3 duplicate instances'],
  ['orphaned-process', 62_000, 'Since an executor crashed: proc-1: 3 serving instead of 2'],
  ['flapping-agent', 130_000, '/web: 2 of 2 serving; 2 unreachable'],
  ['wait-after-outage', 123_500, 'Meanwhile: /web: waiting; 3 of 4 serving'],
  ['fault-in-crash-loop', 30_000, '/web is still down'],
  ['cancelled-upgrades', 57_000, 'Since /db was updated: /db: only 1 of 3 serving'],
  ['cancelled-upgrades', 104_000, 'Meanwhile: /db: was down for 15 s'],
  ['four-apps', 153_500, 'now 3 serving instead of 2; was degraded for 91 s due to the repaired fault'],
  ['four-apps', 269_000, 'Meanwhile: /cron: 1 serving instead of 0'],
  ['teardown-during-cut', 30_000, 'proc-1 is down'],
  ['teardown-in-crash-loop', 35_000, '/db is still down No instance has been serving for 19 s.'],
  ['unrelated-launch-repair', 32_000, 'Since /web was submitted: /web: down again'],
  ['update-ends-crash-loop', 50_000, 'After /db was submitted, /db was short of instances.'],
  ['power-off-after-crash', 27_000, 'Meanwhile: /web: down again'],
  ['failover-during-recovery', 52_500, 'After agent-1 lost power: /db: was degraded'],
  ['harmless-launch-fault', 30_000, 'proc-0: was degraded'],
  ['replaced-leftover', 106_000, 'For 18 s'],
  ['exit-before-memory-limit', 35_000, 'Since /db was submitted'],
  ['exit-fault-in-crash-loop', 85_000, 'Meanwhile: /db: down again'],
  ['unused-launch-fault', 38_000, 'Since /web was submitted'],
  ['two-brief-shortfalls', 27_000, 'After /db was updated: /db: was degraded for 1 s'],
  ['unhealthy-failing-pod', 42_000, 'Since /pair was submitted, it has been down for 71 s'],
  ['unhealthy-until-crash', 22_000, '/pair: was degraded for 39 s'],
  ['shutdown-in-crash-loop', 59_000, 'Meanwhile: /db: down again'],
  ['power-off-in-crash-loop', 23_000, 'Meanwhile: /web: down again'],
  ['power-off-in-crash-loop', 107_500, 'Meanwhile: /web: down again'],
  ['cut-beside-failing-pod', 26_000, '/pair is waiting'],
  ['second-failing-update', 59_000, '/web is still down'],
  ['update-stops-failing-task', 36_000, '/web is still down'],
  ['reboot-before-kill', 79_500, 'Meanwhile: /db: only 2 of 4 serving'],
  ['rollback-without-resources', 214_000, '/web is still down Since /web was updated'],
  ['rollback-to-failing-version', 61_500, '/web is still down'],
  ['rollback-during-backoff', 28_000, 'Since /web was updated, it has been down for 4.7 s'],
])('the result of %s at %i ms says "%s"', (name, atMs, text) => {
  const pause = resultOfCase(name, atMs)
  expect(pause.lines.join(' ')).toContain(text)
  const { omitted, ...findings } = judge(pause)
  expect(findings).toMatchObject({ blamed: [], misnamed: [], unexplained: [] })
  expect(omitted.filter(({ isEarlier, isNamed }) => !isEarlier && !isNamed)).toEqual([])
})

it.each([
  ['a healthy status', 'restart-while-starting', 'proc-1 is running again'],
  ['a kill', 'scale-down-behind-cut', '3 serving instead of 1'],
  ['a failed check', 'power-off-behind-cut', '/db is down'],
])('reaches a result although %s repeats for ever', (_event, name, text) => {
  expect(resultOfCase(name).lines.join(' ')).toContain(text)
})
