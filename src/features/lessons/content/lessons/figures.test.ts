// @module-tag long
/** Checks each figure in the texts of the course's lessons in Flow against their runs. */
import { describe, expect, it } from 'vitest'
import { memberAt } from '#base/json.ts'
import { loadDictionary } from '#content/locales/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { parseAmounts } from '#narration/cluster/amounts.ts'
import { flowSheetOf } from '#views/flow/sheet.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceAt, serviceOutagesOf, serviceSince } from '#facts/history/service.ts'
import { matchesRecord } from '#views/subjects/recordPattern.ts'
import { agentsAt, appDefinitionAt } from '#facts/trace/seriesIndex.ts'
import { update, verdictOf } from '#features/lessons/analysis/judge.fixture.ts'
import { partTextFormatter } from '#features/lessons/views/placeholders.ts'
import { DCOS_FLAGS } from '#model/import/dcos.ts'
import type { Lesson, RecordPattern } from '#model/lesson/document.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { recordAt } from '#model/trace/decode.ts'
import { DUPLICATE } from './duplicate.ts'
import { arrived, sent, taskStateSeenBy, userAction } from './events.ts'
import { played, scenarioOf, traceOf } from './runs.fixture.ts'
import { THREE_REASONS } from './three-reasons.ts'
import { UPGRADE } from './upgrade.ts'

const GB = 1024
const ENGLISH = makeWords('en', await loadDictionary('en'))
const CHINESE = makeWords('zh', await loadDictionary('zh'))

const seconds = (ms: number) => Math.round(ms / 1000)
const minutes = (ms: number) => Math.round(ms / 60_000)

function recordsOf(trace, pattern: RecordPattern) {
  const ordinals = [...Array(trace.count).keys()].filter((ordinal) => matchesRecord(trace, ordinal, pattern))
  return ordinals.map((ordinal) => recordAt(trace, ordinal))
}

/** Questions to a lesson's run. Parts count from 1. */
async function factsOf(lesson: Lesson) {
  const { trace, document, partPositions } = await played(lesson)
  const stop = (part: number) => partPositions[part - 1].stop
  const workload = (id: string) => historyOf({ trace, scenario: scenarioOf(document) }).workload(id)
  return {
    trace,
    document,
    stop,
    workload,
    all: (pattern: RecordPattern) => recordsOf(trace, pattern),
    /** The records on the way to a part. */
    before: (part: number, pattern: RecordPattern) =>
      recordsOf(trace, pattern).filter(({ at }) => at > stop(part - 1).at && at <= stop(part).at),
    hosts: (part: number) => agentsAt(trace, stop(part).ordinal).map(({ point }) => point),
    app: (id: string, part: number) => appDefinitionAt(trace, 'marathon', id, stop(part).ordinal),
    serving: (id: string, part: number) => serviceAt(workload(id), stop(part).ordinal),
    /** The records of a run that differs from the lesson's in some keys. */
    variant: (changes: Partial<ScenarioDocument>) => {
      const other = traceOf({ ...document, ...changes })
      return (pattern: RecordPattern) => recordsOf(other, pattern)
    },
  }
}

type Facts = Awaited<ReturnType<typeof factsOf>>

/** The figures of each text that has any, by its path: `2.title` is the title of part 2. */
type Figures = Record<string, readonly number[]>

function threeReasonsFigures({ document, hosts, app, variant }: Facts): Figures {
  const [hostGb] = new Set(hosts(1).map(({ total }) => parseAmounts(total).mem / GB))
  const dbGb = app('/db', 2).mem / GB
  const [submit, change] = document.actions
  const unforced = variant({ actions: [submit, { ...change, force: false }], untilMs: 21_000 })
  const inDcos = variant({ master: DCOS_FLAGS.master, actions: [], untilMs: 200_000 })
  const [offer] = inDcos(sent('ResourceOffersMessage', { to: 'driver:reports' }))
  const [rescind] = inDcos(sent('RescindResourceOfferMessage'))
  const spread = { id: '/spread', cmd: './serve', cpus: 0.5, mem: 64, instances: 6 }
  const overThreeRacks = variant({
    agents: ['a', 'b', 'c'].map((rack) => ({ ...document.agents[0], id: rack, attributes: { rack } })),
    actions: [{ ...submit, app: { ...spread, constraints: [['rack', 'GROUP_BY', '2']] } }],
    untilMs: 30_000,
  })
  const running = overThreeRacks(taskStateSeenBy('TASK_RUNNING', 'master'))
  const rackCount = new Set(running.map(({ agent }) => agent)).size
  return {
    '1.text': [hostGb, dbGb],
    '1.notes': [hostGb * hosts(1).length],
    '2.button': [app('/db', 3).mem / GB],
    '2.notes': [Number(unforced(sent('4*'))[0].name)],
    '3.text': [app('/web', 4).instances],
    '4.text': [rackCount, rackCount],
    '6.text': [minutes(rescind.at - offer.at)],
    '8.goal.cause': [app('/api', 8).portDefinitions[0].port],
    '8.notes': /\[(\d+)-(\d+)\]/.exec(hosts(8)[0].total).slice(1).map(Number),
    '9.text': [app('/api', 8).portDefinitions[0].port],
    'review.0.text': [hostGb, dbGb],
  }
}

function upgradeFigures({ document, stop, workload, hosts, app, serving, variant }: Facts): Figures {
  const fewestServing = (from: number, to: number) => serviceSince(workload('/shop'), stop(from).at, stop(to)).fewest
  const versionAt = (part: number) => document.actions.slice(0, 4).filter(({ atMs }) => atMs < stop(part).at).length
  const capacityAt = (part: number) => app('/shop', part).upgradeStrategy.minimumHealthCapacity
  /** How long a container that ignores SIGTERM lives on. */
  const shutdownSeconds = (flags) => {
    const [submit, change] = document.actions
    const all = variant({
      agents: document.agents.map((agent) => ({ ...agent, flags })),
      actions: [{ ...submit, app: { ...submit.app, env: { MESOSCOPE_SHUTDOWN: '600' } } }, change],
      untilMs: 90_000,
    })
    return seconds(all(taskStateSeenBy('TASK_KILLED', 'master'))[0].at - all(sent('KILL'))[0].at)
  }
  return {
    '1.text': [serving('/shop', 1)],
    '2.text': [100 * app('/shop', 2).upgradeStrategy.maximumOverCapacity],
    '3.text': [shutdownSeconds(DCOS_FLAGS.agent), shutdownSeconds({})],
    '3.notes': [fewestServing(1, 3)],
    '5.text': [versionAt(5)],
    '6.text': [hosts(6).reduce((cpus, { used }) => cpus + parseAmounts(used.marathon).cpus, 0)],
    '7.text': [capacityAt(7)],
    '7.task.text': [capacityAt(8)],
    '7.notes': [0], // The value that the note asks about; a test below runs it.
    '8.text': [serving('/shop', 8)],
    'takeaways.2': [capacityAt(8)],
  }
}

function duplicateFigures({ document, stop, workload, all, before, app, variant }: Facts): Figures {
  const lostPing = { type: 'lost', where: { name: 'PingSlaveMessage' } } as const
  const unreachable = taskStateSeenBy('TASK_UNREACHABLE', 'master')
  // The master sends one more ping as it gives up.
  const missedPings = (of) => of(lostPing).filter(({ at }) => at < of(unreachable)[0].at - 100)
  const [ping, nextPing] = missedPings(all)
  const inDcos = variant({ master: DCOS_FLAGS.master, actions: document.actions.slice(0, 2), untilMs: 400_000 })
  const [cut] = all(userAction('cutLink'))
  const [repair] = all(userAction('healLink'))
  const [returned] = before(4, arrived('ReregisterSlaveMessage'))
  const waitAt = (part: number) => app('/mailer', part).unreachableStrategy.inactiveAfterSeconds
  const checks = variant({ untilMs: 1_300_000 })(sent('RECONCILE'))
  const waitedMs = before(8, sent('ACCEPT'))[0].at - before(8, unreachable)[0].at
  const checkIntervalMs = checks.at(-1).at - checks.findLast(({ at }) => at < checks.at(-1).at - 1000).at
  return {
    '1.text': [seconds(nextPing.at - ping.at)],
    '3.text': [missedPings(all).length, missedPings(inDcos).length, minutes(inDcos(unreachable)[0].at - cut.at)],
    '4.text': [seconds(returned.at - repair.at)],
    '5.text': [waitAt(5)],
    '5.task.text': [waitAt(6)],
    '6.text': [app('/mailer', 6).upgradeStrategy.minimumHealthCapacity],
    // This wrong answer is what would happen without the wait.
    '7.question.answers.1.text': [10 * Math.round((before(3, sent('ACCEPT'))[0].at - cut.at) / 10_000)],
    '7.question.answers.2.text': [Math.floor(serviceOutagesOf(workload('/mailer'), stop(8)).at(-1).downMs / 60_000)],
    '8.text': [seconds(waitedMs), waitAt(8), minutes(checkIntervalMs)],
    'takeaways.2': [waitAt(6), minutes(checkIntervalMs)],
    'review.1.explanation': [minutes(checkIntervalMs)],
  }
}

/** The paths of all texts below a value. */
function textPathsOf(value: unknown, path: readonly string[] = []): (readonly string[])[] {
  if (typeof value !== 'object' || value === null) return []
  if ('en' in value) return [path]
  return Object.entries(value).flatMap(([key, member]) => textPathsOf(member, [...path, key]))
}

/** Numbers that are part of a name. */
const NAMES = /agent-\d|\/v2\/|(Reason|原因) \d/g

function figuresInTexts(lesson: Lesson, trace, words): Figures {
  const entries = textPathsOf(lesson).map((path) => {
    const isInPart = path[0] === 'parts'
    const part = isInPart ? Number(path[1]) : lesson.parts.length - 1
    const text = partTextFormatter(words, lesson, trace, part)(memberAt(lesson, path))
    const figures = text.replaceAll(NAMES, '').match(/\d+(\.\d+)?/g) ?? []
    return [(isInPart ? [part + 1, ...path.slice(2)] : path).join('.'), figures.map(Number)] as const
  })
  return Object.fromEntries(entries.filter(([, figures]) => figures.length > 0))
}

describe.each([
  { lesson: THREE_REASONS, figuresOf: threeReasonsFigures },
  { lesson: UPGRADE, figuresOf: upgradeFigures },
  { lesson: DUPLICATE, figuresOf: duplicateFigures },
])('lesson $lesson.id', ({ lesson, figuresOf }) => {
  it('has no figure that its run does not give, in either language', async () => {
    const facts = await factsOf(lesson)
    const figures = figuresOf(facts)
    for (const words of [ENGLISH, CHINESE]) expect(figuresInTexts(lesson, facts.trace, words)).toEqual(figures)
  })

  it('stops where no row of Flow is under way', async () => {
    const { trace, document, partPositions } = await played(lesson)
    const { rows } = flowSheetOf({ trace, scenario: scenarioOf(document) })
    const isCut = (row) => partPositions.some(({ stop }) => row.records[0] <= stop.ordinal && stop.ordinal < row.stop)
    expect(rows.filter(isCut)).toEqual([])
  })

  it('says where DC/OS differs in one part, and ends with a line for work', () => {
    expect(lesson.parts.filter(({ text }) => text.en.includes('DC/OS'))).toHaveLength(1)
    expect(lesson.takeaways.at(-1).en).toMatch(/^At work: /)
  })
})

it('the shop opens app by app, and the puzzle is solved by another port, but not by fewer resources', async () => {
  const { serving } = await factsOf(THREE_REASONS)
  const counts = [
    [serving('/db', 2), serving('/db', 3)],
    [serving('/web', 4), serving('/web', 5)],
    [serving('/api', 6), serving('/api', 7)],
  ]
  expect(counts.join(' ')).toBe('0,1 2,3 0,3')
  const { scenario, parts } = THREE_REASONS
  const { goal } = parts[7]
  const edit = (keys: object) => [update(110_000, { id: '/admin', ...keys })]
  const changes = [
    [],
    edit({ cpus: 0.1, mem: 32 }),
    edit({ portDefinitions: [{ port: 31_081 }] }),
    goal.solution.change,
  ]
  const isSolved = (change) => verdictOf(goal, scenario, change).solved
  expect(changes.map(isSolved)).toEqual([false, false, true, true])
})

it('the shop is upgraded as its texts say, and is down only with a minimum health capacity of 0', async () => {
  const { document, stop, workload, before, serving, app, variant } = await factsOf(UPGRADE)
  expect([2, 3, 4, 5, 8].map((part) => before(part, sent('KILL')).length > 0)).toEqual([false, true, false, true, true])
  expect(before(2, taskStateSeenBy('TASK_RUNNING', 'scheduler'))).toHaveLength(2)
  expect([2, 3, 4, 5, 9].map((part) => serving('/shop', part))).toEqual([2, 2, 2, 2, 2])
  expect(serviceOutagesOf(workload('/shop'), stop(9))).toEqual([])
  expect([5, 8].map((part) => app('/shop', part).container.docker.image)).toEqual(['shop:may', 'shop:july'])
  const edit = structuredClone(document.actions.at(-1))
  edit.app.upgradeStrategy.minimumHealthCapacity = 0
  const kills = variant({ actions: document.actions.with(-1, edit), untilMs: edit.atMs + 1000 })(sent('KILL'))
  expect(kills.filter(({ at }) => at >= edit.atMs)).toHaveLength(2)
})

it('the mailer runs twice after the first cut, and once after an equally long second one', async () => {
  const { all, before, workload } = await factsOf(DUPLICATE)
  const cutMs = all(userAction('healLink')).map(({ at }, n) => at - all(userAction('cutLink'))[n].at)
  expect(cutMs).toEqual([120_000, 120_000])
  expect(workload('/mailer').tasks.map(({ agent }) => agent)).toEqual(['agent-1', 'agent-2', 'agent-1', 'agent-2'])
  expect(before(4, sent('KillTaskMessage', { from: 'master' })).map(({ to }) => to)).toEqual(['agent-1'])
  expect(before(7, taskStateSeenBy('TASK_UNREACHABLE', 'scheduler'))).toHaveLength(1)
  expect([...before(7, sent('ACCEPT')), ...before(7, sent('KILL'))]).toEqual([])
})
