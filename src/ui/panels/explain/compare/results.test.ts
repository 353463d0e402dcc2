// @module-tag long
import { withMemberAt } from '#base/json.ts'
import { makeRng, nextInt } from '#base/rng.ts'
import { EXAMPLES } from '#content/scenarios/examples.ts'
import { headcountAt } from '#facts/history/census.ts'
import { isShort, serviceIn, summarize } from '#facts/history/service.ts'
import { failureAt, stepAt } from '#facts/history/steps.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { planAt } from '#features/whatIf/narration/plan.ts'
import { watchRow } from '#features/whatIf/store/watch.ts'
import { atResult } from '#features/whatIf/ui/cases.fixture.ts'
import { branchNameOf } from '#features/whatIf/ui/wording.ts'
import { resultLines } from '#narration/result/resultText.fixture.ts'
import { startComparison } from '#store/compare/comparing.ts'
import { revise } from '#store/session/revise.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { seeds } from '#verification/truth/seeds.fixture.ts'
import { SIDES } from '#views/compare/chapters.ts'
import { agents, marathonRun, submit } from '#views/compare/compare.fixture.ts'
import { compareResults } from '#views/compare/incidents.ts'
import { SAME_TIME_MS } from '#views/compare/outcomes.ts'
import { max, sum } from 'd3'
import { expect, it } from 'vitest'
import { experimentEntries } from '../../../acting/experimentMenu.ts'
import { userOf, WEB } from '../../../acting/user.fixture.ts'
import { compareWords } from './compareWords.ts'
import { figureRows, rowOf } from './figureRows.ts'

const plain = (text: string): string => text.replaceAll('\u00a0', ' ')
const example = (id: string) => atResult(EXAMPLES.find((one) => one.id === id))

async function watch(user, value: number): Promise<void> {
  void watchRow(user.app, user.plan, value, branchNameOf(WORDS.with('whatIf'), user.plan, value))
  await user.watch()
}

function compareWithParent(user): readonly string[] {
  startComparison(user.app, user.branch().parent)
  return user.read().map(plain)
}

it('explains an outage by its fault, also if one run has a later repair', async () => {
  const user = await example('dead-host')
  await watch(user, 2)
  await user.act({ do: 'restartAgent', agent: 'agent-1' })
  expect(compareWithParent(user)).toMatchInlineSnapshot(`
    [
      "In “Missed pings: 2”, /web is down for 41 s instead of 86 s",
      "/web [Down: 41 s | 86 s]",
      "A dead host closes no connection, so the master waits for missed pings: the time to its next ping, plus 2 × 15 s.",
      "A dead host closes no connection, so the master waits for missed pings: the time to its next ping, plus 5 × 15 s.",
      "agent-1 is down only in “Before”.",
    ]
  `)
})

it('gives the peak of an upgrade as What if does', async () => {
  const user = await example('rolling-upgrade')
  await watch(user, 1)
  expect(compareWithParent(user)).toMatchInlineSnapshot(`
    [
      "In “Over capacity: 100%”, /web is degraded for 20 s instead of 84 s",
      "/web [Degraded: 20 s | 84 s] [Upgraded in: 20 s | 84 s] [Peak instances: 7 | 4]",
      "20 s waiting for a health check to pass.",
      "80 s waiting for a health check to pass.",
    ]
  `)
})

it('counts the duplicates of an app that stayed up, and no delay', async () => {
  const user = await example('short-partition')
  await watch(user, 5)
  expect(compareWithParent(user)).toMatchInlineSnapshot(`
    [
      "In “Missed pings: 5”, /web has no duplicate instances; in “Before”, it has 3 duplicate instances",
      "/web [Duplicate instances: 0 | 3]",
      "The link works again.",
      "The master could not reach the original instances. They kept running beside their replacements until their agent reconnected.",
    ]
  `)
})

it('does not explain a split by a weight that came too late for it', async () => {
  const user = await example('fair-shares')
  await user.act({ do: 'setWeight', role: 'builds', weight: 3 })
  const plan = planAt(user.moment().now, user.branch().document, WORDS, { setting: 'weight' }).value
  await watch({ ...user, plan }, 3)
  expect(compareWithParent(user)).toMatchInlineSnapshot(`
    [
      "In “Weight: 3”, analytics has 2 of 10 tasks running instead of 3",
      "analytics [Running: 2 of 10 | 3 of 10]",
      "builds [Running: 2 of 10 | 2 of 10]",
      "Another analytics task would fit, but the weight sends the offers to builds, which declines them: its next task needs 3 CPUs and 1 GB.",
      "The new weight changes nothing, because no task has ended since. Mesos does not kill tasks to rebalance.",
      "analytics is waiting in “Weight: 3”: agent-1 is offered to builds first.",
      "analytics is waiting in “Before”: no agent has 1 CPU free.",
      "builds is the same in both.",
    ]
  `)
})

it('compares with the parent, although the fault has been moved there', async () => {
  const user = await example('dead-host')
  const { app } = user
  const { id: parent, document } = user.branch()
  await watch(user, 2)
  const { id: child } = user.branch()
  app.intents.switchBranch(parent)
  revise(app.opener.writer, withMemberAt(document, ['actions', 1, 'atMs'], 30_000))
  app.intents.switchBranch(child)
  user.work()
  const entries = experimentEntries(app, WORDS, user.moment().now, [], { mayCompare: true })
  entries.find(({ label }) => label === 'Compare with before').run()
  expect(app.store.getState().comparedWith).toBe(parent)
  expect(plain(user.read()[0])).toBe('In “Missed pings: 2”, /web is down for 41 s instead of 76 s')
})

it('shows the latest outage that differs, and not one that both runs had before they diverged', async () => {
  const user = await userOf()
  await user.act(WEB)
  await user.act({ do: 'powerOff', agent: 'agent-1' })
  user.app.intents.branchHere('Drained')
  await user.act({ do: 'drainAgent', agent: 'agent-2' })
  expect(compareWithParent(user)).toMatchInlineSnapshot(`
    [
      "In “Drain agent-2”, /web is down for 1 s; in “Before”, it is never down (from 115 s on)",
      "/web [Down: 1 s | never]",
      "The agent kills its tasks and says so: nobody waits for missed pings.",
    ]
  `)
})

const END_MS = 260_000
const update = (upgradeStrategy) => ({
  do: 'updateApp',
  framework: 'marathon',
  app: { id: '/api', cmd: './v2', upgradeStrategy },
})
const FAULTS = [
  [
    { do: 'powerOff', agent: 'agent-1' },
    { do: 'restartAgent', agent: 'agent-1' },
  ],
  [
    { do: 'drainAgent', agent: 'agent-1' },
    { do: 'reactivateAgent', agent: 'agent-1' },
  ],
  [
    { do: 'cutLink', between: ['master', 'agent-1'] },
    { do: 'healLink', between: ['master', 'agent-1'] },
  ],
  [update({ minimumHealthCapacity: 1, maximumOverCapacity: 1 })],
  [update({ minimumHealthCapacity: 0.5, maximumOverCapacity: 0 })],
  [],
]

/** Two runs that differ in a setting, in a fault, in the time of its repair, or in several of these. */
function randomRuns(seed: number) {
  const rng = makeRng(seed, 'comparison')
  const pick = (values) => values[nextInt(rng, 0, values.length - 1)]
  const app = submit(10_000, { id: '/api', instances: pick([1, 3, 5]) })
  const choices = () => ({ pings: pick([1, 2, 5]), fault: pick(FAULTS), repairMs: pick([35_000, 75_000, 130_000]) })
  const ours = choices()
  const theirs = Object.fromEntries(
    Object.entries(choices()).map(([key, value]) => [key, pick([value, value, ours[key]])]),
  )
  const run = ({ pings, fault, repairMs }) => {
    const actions = fault.map((action, index) => ({ ...action, atMs: index === 0 ? 20_000 : repairMs }))
    const more = { seed, agents: agents(4, 3, 2), master: { maxAgentPingTimeouts: pings }, untilMs: END_MS }
    return { ...marathonRun([app, ...actions], more), at: END_MS }
  }
  return { left: run(ours), right: run(theirs) }
}

/** The steps of an app's tasks, replayed one by one: the most that were starting or running at once. */
function peakOf({ tasks }, fromMs: number): number {
  const isActive = (task, ordinal) => /launching|checking|running|unhealthy/.test(stepAt(task.steps, ordinal)?.state)
  const steps = tasks.flatMap((task) => task.steps).filter(({ atMs }) => atMs >= fromMs)
  return max(steps, ({ ordinal }) => tasks.filter((task) => isActive(task, ordinal)).length)
}

/**
 * Checks one side's cell of each kind. `text` is what the result says about the app, `end` the last moment of the run,
 * and `sinceMs` the time from which the runs differ. A figure that no result has is checked against the run.
 */
const CHECKS = {
  down({ size, text: shown }, { verdict, text }) {
    expect(size).toBe(verdict.kind === 'down' ? (verdict.ms ?? Infinity) : 0)
    if (verdict.kind === 'down' && verdict.ms) expect(text).toContain(shown)
  },
  degraded({ size, text: shown }, { verdict, text, lost }) {
    if (verdict.kind !== 'down' && verdict.kind !== 'degraded') return expect(size).toBe(0)
    if (size === Infinity) expect(text).toMatch(/is down|only|still/)
    else expect(size).toBe(lost.shortMs)
    if (verdict.kind === 'degraded' && verdict.ms)
      expect([size, text]).toEqual([verdict.ms, expect.stringContaining(shown)])
  },
  lowest({ size, finding }, { verdict, text, lost, words }) {
    if (verdict.kind !== 'down' && verdict.kind !== 'degraded') return expect(size).toBe(0)
    const { serving, wanted } = lost.lowest
    expect([finding.params.serving ?? finding.value, finding.params.count]).toEqual([serving, wanted])
    if (finding.kind === 'lowest') expect(finding.value).toBe(words.span(lost.fewestMs))
    // A line that joins two statements about an app has no count.
    if (serving === 0 || !text.includes('; was degraded'))
      expect(text).toContain(serving ? `${serving} of ${wanted}` : 'down')
  },
  duplicates({ size }, { verdict, text }) {
    expect(/duplicate|twice|instead of/.test(text), text).toBe(size > 0)
    if (verdict.kind === 'duplicates') expect(size).toBe(verdict.count)
  },
  launch({ size }, { result }) {
    expect(Math.abs(size - sum(result.phases, ({ ms }) => ms))).toBeLessThan(100)
  },
  upgrade({ size }, { workload, result }) {
    const { ordinal, atMs } = workload.versions.at(-1)
    const finish = workload.counts.find((step) => step.ordinal > ordinal && step.atMs > atMs && !step.deploying)
    expect(size).toBe(finish.atMs - result.period.fromMs)
    // The headline times the new instances, and the old ones stop a moment later.
    const [, stated] = /^Version 2 of \/api is running after ([\d.]+) s/.exec(plain(result.headline)) ?? []
    if (stated) expect(Math.abs(size - 1000 * Number(stated))).toBeLessThan(1000)
  },
  peak({ size }, { workload, result }) {
    expect(size).toBe(peakOf(workload, result.period.fromMs))
  },
  running({ finding }, { workload, end, result, verdict }) {
    const { serving, wanted } = headcountAt(end, workload)
    expect([finding.value, finding.params.count]).toEqual([serving, wanted])
    if (result.subject === workload && result.waiting) expect(serving, verdict.kind).toBeLessThan(wanted)
  },
  start({ size }, { workload }) {
    const most = max(workload.service, ({ instances, wanted }) => Math.min(instances, wanted))
    expect(Math.abs(size - workload.service.find(({ instances }) => instances >= most).atMs)).toBeLessThan(100)
  },
  report({ size }, { workload, end, sinceMs }) {
    const { trace } = end
    const delays = workload.tasks.map(({ records, processChanges }) => {
      const heard = records.find((k) => trace.seenBy(k) === 'master' && trace.nameAt(k) === 'TASK_RUNNING')
      return trace.at[heard] >= sinceMs ? trace.at[heard] - processChanges[0].atMs : 0
    })
    expect(size).toBe(max(delays) < SAME_TIME_MS ? 0 : max(delays))
  },
  failures({ size }, { workload, end, sinceMs }) {
    expect(size).toBe(workload.tasks.filter((task) => failureAt(task, end.ordinal)?.atMs >= sinceMs).length)
  },
}

it.each(seeds(6, { nightly: 300 }))('has the figures and causes of each side’s result: seed %i', (seed) => {
  const words = compareWords(WORDS.with('compare'), { left: 'A', right: 'B' })
  const runs = randomRuns(seed)
  const { results, outcomes, causes } = compareResults(runs, DEFAULT_VIEW, WORDS)
  const sinceMs = identicalUntilMs(runs.left.document, runs.right.document)
  for (const side of SIDES) {
    const result = results[side]
    const text = plain(resultLines(result).join('\n'))
    const phases = result.phases.map(({ ms, label }) => `${words.span(ms)} ${label}.`)
    const cause = causes?.[side]
    if (cause && !phases.includes(cause)) expect(text).toContain(plain(cause).replace(/\.$/, ''))
    for (const app of outcomes.workloads) {
      const outcome = app[side]
      const { workload, impact } = outcome
      const levels = impact
        ? serviceIn(
            [workload],
            impact.fromMs,
            max(impact.losses, ({ toMs }) => toMs),
          )
        : []
      const lost = summarize(levels.filter(isShort))
      const facts = {
        words,
        result,
        text,
        workload,
        lost,
        sinceMs,
        end: runs[side],
        verdict: result.verdictOn(workload),
      }
      // A comparison leaves out the figures that are equal, but they must be right too.
      const isAbsent = { launch: !outcome.launchMs, upgrade: !outcome.upgrade, peak: !outcome.upgrade }
      for (const kind of Object.keys(CHECKS).filter((one) => !isAbsent[one])) {
        const cell = rowOf(words, app, kind)[side]
        CHECKS[kind]({ ...cell, text: plain(cell.text) }, facts)
      }
      for (const { kind } of figureRows(words, app)) expect(CHECKS).toHaveProperty(kind)
    }
  }
})
