import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { zh } from '#content/locales/zh/index.ts'
import { SCENARIOS } from '#content/scenarios/index.ts'
import { agents, LOSE_UPDATE, marathonRun, submit } from '#views/compare/compare.fixture.ts'
import { compareResults } from '#views/compare/incidents.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { compareWithout } from '#store/compare/without.ts'
import { withDcosTimeouts } from '#model/settings/dcosTimeouts.ts'
import { expect, it } from 'vitest'
import { userOf, WEB } from '../../../acting/user.fixture.ts'
import { compareWords } from './compareWords.ts'
import { editText } from './editText.ts'
import { figureRows } from './figureRows.ts'
import { summaryOf } from './sentences.ts'

const PINGS = 'Missed ping limit'
const NAMES = { left: 'mine', right: 'main' }
const ENGLISH = compareWords(makeWords('en', en).with('compare'), NAMES)

type Run = ReturnType<typeof marathonRun>

const outcomesOf = (left: Run, right: Run) =>
  compareResults({ left, right }, DEFAULT_VIEW, makeWords('en', en)).outcomes
const plainText = (text: string): string => text.replaceAll('\u00a0', ' ')

function told(left: Run, right: Run, words = ENGLISH): readonly string[] {
  const { headline, paragraphs } = summaryOf(words, { left, right }, outcomesOf(left, right))
  return [headline, ...paragraphs, editText(words, { left, right })].map(plainText)
}

function figures(left: Run, right: Run) {
  const [first] = outcomesOf(left, right).workloads
  return figureRows(ENGLISH, first).map((row) => [row.label, row.left.text, row.right.text].map(plainText))
}

const plain = marathonRun()

it('says that an app runs in one branch, and why it waits in the other', () => {
  const big = [submit(12_000, { id: '/big', cpus: 6, instances: 2 })]
  const runs = [marathonRun(big, { agents: agents(13) }), marathonRun(big)] as const
  expect(told(...runs)).toEqual([
    'In “mine”, /big has 2 of 2 instances running instead of 0',
    expect.stringMatching(/^\/big is waiting in “main”: .*6 CPUs/),
    '/web is the same in both.',
    'From “main” to “mine”: agent-1: 4 CPUs → 13 CPUs.',
  ])
  expect(told(...runs, compareWords(makeWords('zh', zh).with('compare'), NAMES))[0]).toBe(
    '在“mine”中，/big 的 2 个实例中，运行数为 2，而不是 0',
  )
})

it('gives the launch times of the results after a lost update', () => {
  const sentences = told(plain, marathonRun([LOSE_UPDATE]))
  expect(sentences[0]).toBe('In “mine”, /web is running after 4.1 s instead of 14 s')
  expect(sentences.at(-1)).toMatch(/^From “main” to “mine”: Removed: .* at 2 s\.$/)
})

it('names the branch in which the master is still waiting for an update', () => {
  const [headline] = told(marathonRun([], { untilMs: 12_000 }), marathonRun([LOSE_UPDATE], { untilMs: 12_000 }))
  expect(headline).toBe('In “main”, the master does not count all instances of /web as running')
})

it('says by how much a lost launch delays an app', () => {
  const lose = { atMs: 0, do: 'loseNext', from: 'marathon', to: 'master', name: 'ACCEPT' }
  const run = (...more: object[]) => ({ ...marathonRun(more, { agents: agents(4, 4), untilMs: 500_000 }), at: 500_000 })
  const runs = [run(), run(lose)] as const
  expect(told(...runs)[0]).toBe('In “mine”, /web is running after 4.1 s instead of 308 s')
  expect(figures(...runs)).toEqual([['Running after', '4.1 s', '308 s']])
})

it('says that the master still counts the task of a crashed agent', () => {
  const sentences = told(marathonRun([{ atMs: 20_000, do: 'crashAgent', agent: 'agent-1' }]), plain)
  expect(sentences[0]).toBe('/web has instances in doubt in “mine”')
  expect(sentences).toContain('agent-1 is down only in “mine”.')
})

it('says that an app exists in one branch only', () => {
  const runs = [plain, marathonRun([submit(9000, { id: '/db' })])] as const
  expect(told(...runs)[0]).toBe('In “mine”, /db does not exist; in “main”, it has 1 of 1 instance running')
  expect(figures(...runs)[0]).toEqual(['Serving', 'does not exist', '1 of 1'])
})

it('begins with how long an app was down, not with what the master believed', () => {
  const start = [{ atMs: 10_000, do: 'addAgent', agent: agents(4, 4)[1] }]
  const run = (...more: object[]) => ({ ...marathonRun([...start, ...more], { untilMs: 150_000 }), at: 150_000 })
  const runs = [run({ atMs: 20_000, do: 'powerOff', agent: 'agent-1' }), run()] as const
  const [, span] = /^In “mine”, \/web is down for ([78]\d s); in “main”, it is never down$/.exec(told(...runs)[0])
  expect(figures(...runs)).toEqual([['Down', span, 'never']])
})

it('names the app whose downtime differs most, as the diagrams show that one', () => {
  const slow = submit(5000, { id: '/zoo', cpus: 0.5, container: { type: 'DOCKER', docker: { image: 'nginx' } } })
  const start = [slow, { atMs: 20_000, do: 'addAgent', agent: agents(4, 4)[1] }]
  const run = (...more: object[]) => ({ ...marathonRun([...start, ...more], { untilMs: 170_000 }), at: 170_000 })
  expect(told(run({ atMs: 30_000, do: 'powerOff', agent: 'agent-1' }), run())[0]).toMatch(
    /^In “mine”, \/zoo is down for/,
  )
})

it('says that an app does not serve on a dead host, although the master still counts it', () => {
  const runs = [marathonRun([{ atMs: 20_000, do: 'powerOff', agent: 'agent-1' }]), plain] as const
  expect(told(...runs)[0]).toBe('In “mine”, /web has 0 of 1 instance running instead of 1')
  expect(figures(...runs)).toEqual([
    ['Serving', '0 of 1', '1 of 1'],
    ['Down', 'until the end', 'never'],
  ])
})

it('marks only the worse run, and rounds the headline like the figures', () => {
  const start = [{ atMs: 10_000, do: 'addAgent', agent: agents(4, 4)[1] }]
  const run = (name: string) => ({
    ...marathonRun([...start, { atMs: 20_000, do: name, agent: 'agent-1' }], { untilMs: 150_000 }),
    at: 150_000,
  })
  const runs = { left: run('drainAgent'), right: run('powerOff') }
  const [down] = figureRows(ENGLISH, outcomesOf(runs.left, runs.right).workloads[0])
  expect(down).toMatchObject({ label: 'Down', worse: 'right', right: { text: expect.stringMatching(/^\d\d s$/) } })
  expect(told(runs.left, runs.right)[0]).toBe('In “mine”, /web is down for 1 s instead of 86 s')
})

const JOB = SCENARIOS.find(({ id }) => id === 'idea-6-two-acknowledgements').document
const jobRun = (more = {}) => marathonRun([], { ...JOB, untilMs: 40_000, ...more })

it('shows the late status update of a job that has finished in both runs', () => {
  const runs = [jobRun(), jobRun({ actions: [] })] as const
  expect(told(...runs)[0]).toBe(
    'In “mine”, t is reported as running with a delay of 10 s; in “main”, it is reported without delay',
  )
  expect(figures(...runs)).toEqual([['Status update delay', '10 s', 'none']])
})

it('shows the late start of a job that has finished in both runs', () => {
  const run = (startAtMs: number) => jobRun({ actions: [], frameworks: [{ ...JOB.frameworks[0], startAtMs }] })
  expect(told(run(10_000), run(0))[0]).toMatch(/^In “mine”, t starts its last task at 1\d s instead of [\d.]+ s$/)
})

it('does not let a short outage hide a longer one that follows in the same run', () => {
  const start = [{ atMs: 10_000, do: 'addAgent', agent: agents(4, 4)[1] }]
  const run = (...more: object[]) => ({ ...marathonRun([...start, ...more], { untilMs: 170_000 }), at: 170_000 })
  const faults = [
    { atMs: 20_000, do: 'drainAgent', agent: 'agent-1' },
    { atMs: 35_000, do: 'reactivateAgent', agent: 'agent-1' },
    { atMs: 50_000, do: 'powerOff', agent: 'agent-2' },
  ]
  expect(told(run(...faults), run())[0]).toMatch(/^In “mine”, \/web is down for [789]\d s; .* \(from 50 s on\)$/)
})

it('says that equal runs end the same way', () => {
  expect(told(plain, plain)).toEqual([
    'Both runs end the same way',
    '/web is the same in both.',
    'Both branches have the same scenario.',
  ])
})

it('does not say how the runs end while actions lie ahead', () => {
  const run = marathonRun([{ atMs: 90_000, do: 'powerOff', agent: 'agent-1' }], { untilMs: 100_000 })
  const early = { ...run, ordinal: run.trace.ordinalAt(run.at) }
  expect(told(early, early)[0]).toBe('Both runs have the same outcome up to 40 s')
})

it('names a changed flag with both values, and counts the duplicates that it causes', () => {
  const cut = [
    { atMs: 10_000, do: 'addAgent', agent: agents(4, 4)[1] },
    { atMs: 12_000, do: 'cutLink', between: ['master', 'agent-1'] },
  ]
  const runs = [marathonRun(cut, { master: { maxAgentPingTimeouts: 1 } }), marathonRun(cut)] as const
  expect(told(...runs).at(-1)).toBe(`From “main” to “mine”: ${PINGS} 5 → 1.`)
  expect(figures(...runs)).toContainEqual(['Duplicate instances', '1', '0'])
})

it('names what was edited in an action, without quoting its texts', () => {
  const run = (cpus: number, KEY: string) => marathonRun([submit(9000, { id: '/db', cpus, env: { KEY } })])
  expect(told(run(2, 'secret'), run(1, 'other')).at(-1)).toMatch(
    /: Submit \/db at 9 s: CPUs 1 → 2, Variables › KEY changed\.$/,
  )
})

it('does not repeat the action that a side is named after', () => {
  const words = compareWords(ENGLISH, { left: 'Power off agent-1', right: 'Before' })
  const sentences = told(marathonRun([{ atMs: 20_000, do: 'powerOff', agent: 'agent-1' }]), plain, words)
  expect(sentences.at(-1)).toBe('')
  expect(sentences.join()).not.toContain('agent-1 is down')
})

it('compares a contest by the typical split of its result', { tags: 'long' }, async () => {
  const user = await userOf()
  await user.act(WEB)
  for (const label of ['Let two teams compete', 'Raise the weight of builds to 3']) {
    const entries = await user.suggestions()
    entries.find((entry) => entry.label === label).run()
    await user.watch()
  }
  const [before, now] = user.moment().result.splits.map(({ parts }) => parts.map(({ tasks }) => tasks))
  const { detail } = user.moment().result
  compareWithout(user.app, user.branch().document.actions.slice(-1), 'Weight 1')
  const [headline, builds, reports, , ...causes] = user.read()
  expect(headline).toMatch(new RegExp(`, builds typically runs ${now[0]} tasks instead of ${before[0]}$`))
  expect(builds).toContain(`[Typical tasks: ${now[0]} | ${before[0]}]`)
  expect(reports).toContain(`[Typical tasks: ${now[1]} | ${before[1]}]`)
  expect(causes.join()).toContain(detail)
})

it('tells two branches of one name apart', () => {
  expect(compareWords(ENGLISH, { left: 'x', right: 'x' }).quoted).toEqual({ left: '“(1) x”', right: '“(2) x”' })
})

it('states a loss that both runs have, although its figures are left out', () => {
  const balanced = submit(10_000, { id: '/api', cpus: 0.5, instances: 6, constraints: [['hostname', 'GROUP_BY', '3']] })
  const runWith = (name: string) =>
    marathonRun([balanced, { atMs: 25_000, do: name, agent: 'agent-3' }], { agents: agents(4, 4, 4), untilMs: 120_000 })
  const text = told(runWith('drainAgent'), runWith('powerOff')).join('\n').replaceAll('\u00a0', ' ')
  expect(text).toContain('In both runs, /api had only 4 of 6 instances from 25 s on.')
  expect(text).not.toContain('contact')
})

it('names the DC/OS timeouts as one difference, and a single one of them by itself', () => {
  const dcos = withDcosTimeouts(plain.document)
  expect(told(marathonRun([], dcos), plain).at(-1)).toBe(
    `From “main” to “mine”: Added: the DC/OS timeouts; ${PINGS} 5 → 20.`,
  )
  const onePing = { ...dcos, master: { ...dcos.master, maxAgentPingTimeouts: 1 } }
  expect(told(marathonRun([], dcos), marathonRun([], onePing)).at(-1)).toBe(`From “main” to “mine”: ${PINGS} 1 → 20.`)
})
