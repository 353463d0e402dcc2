// @module-tag long
import { withMemberAt } from '#base/json.ts'
import { makeRng, nextInt } from '#base/rng.ts'
import { EXAMPLES } from '#content/scenarios/examples.ts'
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
import { expect, it } from 'vitest'
import { experimentEntries } from '../../../acting/experimentMenu.ts'
import { userOf, WEB } from '../../../acting/user.fixture.ts'
import { compareWords } from './compareWords.ts'
import { figureRows } from './figureRows.ts'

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
  [{ do: 'updateApp', framework: 'marathon', app: { id: '/api', cmd: './v2' } }],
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

it.each(seeds(6, { nightly: 300 }))(
  'has only figures and causes that the result of that side states: seed %i',
  (seed) => {
    const words = compareWords(WORDS.with('compare'), { left: 'A', right: 'B' })
    const { results, outcomes, causes } = compareResults(randomRuns(seed), DEFAULT_VIEW, WORDS)
    for (const side of SIDES) {
      const result = results[side]
      const text = plain(resultLines(result).join('\n'))
      // A phase's time is rounded in a sentence.
      const isPhase = result.phases.some(({ label }) => causes?.[side].includes(label))
      if (causes?.[side] && !isPhase) expect(text).toContain(plain(causes[side]).replace(/\.$/, ''))
      for (const app of outcomes.workloads) {
        const verdict = result.verdictOn(app[side].workload)
        const rows = figureRows(words, app).filter(({ kind }) => !['running', 'failures'].includes(kind))
        for (const { kind, [side]: cell } of rows) {
          const { value } = cell.finding
          if (kind === 'down') expect(cell.size).toBe(verdict.kind === 'down' ? (verdict.ms ?? Infinity) : 0)
          if (kind === 'duplicates') expect(/duplicate|twice|instead of/.test(text), text).toBe(cell.size > 0)
          const isStated = kind === 'down' || kind === 'launch' || (kind === 'degraded' && verdict.kind === 'degraded')
          if (isStated && value !== undefined) expect(text, kind).toContain(plain(value))
        }
      }
    }
  },
)
