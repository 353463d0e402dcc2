/** Small runs whose summary and captions easily disagree with what happened. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { dataCentre } from '#content/scenarios/large.ts'
import { continuationMs } from '#views/moment/continuation.ts'
import { act, cluster, read, submit } from './chapters.fixture.ts'
import { jobGroupsOf } from './jobGroups.ts'
import { violations } from './laws.fixture.ts'
import { summaryLines } from './summary.ts'

const documentOf = (name: string) =>
  JSON.parse(readFileSync(new URL(`__cases__/statements/${name}.json`, import.meta.url), 'utf8'))
const plain = (lines: readonly string[]): string => lines.join('\n').replaceAll('\u00a0', ' ')
const summaryOf = ({ overview, end }: ReturnType<typeof read>): string => plain(summaryLines(overview, end, ' '))
const captionsOf = ({ chapters, body }: ReturnType<typeof read>): string =>
  plain(chapters.flatMap((one) => body(one).caption.sentences))

it.each([
  ['old-serving', '(6 serving, 4 old and 2 new)', /2 old and/],
  ['late-recovery', '110.5 s  /web is running:', /200.0 s {2}/],
  ['drain-count', '(6 of 7 serving', /4 of 7/],
  ['one-dead', '2 instances on agent-1 have died', /the old instance/i],
  ['hidden-kill', 'The instance is killed at 62.1 s for failing its health check. /jvm is waiting', /keeps running/],
  ['untold-recovery', '68.0 s  /auth is running again: 1 on agent-1, 1 on agent-2, 1 on agent-3\n', /32.0–195.0/],
  ['both-constraints', 'zone:LIKE:b|c, hostname:UNIQUE', /agent-1 has/],
  ['early-start', 'with fewer offers so far and gets the offer', /starts room|share of bcs/],
  ['relaunched', 'rank is running: 1 on agent-1, 1 on agent-2, 1 on agent-3 (took 59 s)', /relaunched|9 times/],
  ['shrink', 'Update /ledger: instances 4 → 1, cmd changed', /ledger: cmd/],
  ['shrink', 'Marathon killed 3 old instances right away', /was degraded/],
  ['one-ping', 'agent-1 loses power', /agent-1 joins|2 agents join/],
])('the summary of %s says “%s”', (name, right, wrong) => {
  const run = read(documentOf(name))
  expect(summaryOf(run)).toContain(right)
  expect(summaryOf(run) + captionsOf(run)).not.toMatch(wrong)
  expect(violations(run)).toEqual([])
})

it('a caption mentions the kill that an action has led to', () => {
  expect(captionsOf(read(documentOf('hidden-kill')))).toContain('The instance is killed at 62.1 s')
})

it('an app that is submitted with no instances has lost none', () => {
  expect(read(cluster([submit(3000, { id: '/web', instances: 0 })], 10_000)).of('/web')).toMatchObject([
    { title: '/web was created with 0 instances', result: '0 instances' },
  ])
})

it('a decline names the constraint, although the last instance was placed in the same round', () => {
  const agents = ['a', 'a', 'b', 'b'].map((rack, k) => ({
    id: `agent-${k + 1}`,
    resources: 'cpus:4;mem:4096',
    attributes: { rack },
  }))
  const app = submit(3000, { id: '/web', instances: 1, constraints: [['rack', 'GROUP_BY', '2']] })
  const { of, body } = read({
    ...cluster([app, act(20_000, 'scaleApp', { app: '/web', instances: 2 })], 40_000),
    agents,
  })
  const decline = body(of('/web').at(-1)).rows.findLast(({ shape }) => shape === 'decline')
  expect(decline.label).toMatchInlineSnapshot(`"declines agent-1 and agent-2 (unmet constraint), agent-4 (not needed)"`)
})

it('a teardown stands above the kills that it causes', () => {
  const { chapters, body } = read(cluster([submit(3000, { id: '/web' }), act(20_000, 'teardown')], 25_000))
  const { rows } = body(chapters.find(({ label }) => label === 'Marathon is torn down'))
  expect(rows.map(({ label }) => label)).toMatchInlineSnapshot(`
    [
      "Marathon is torn down",
      "the master removes Marathon",
      "/web killed with the framework",
      "/web killed: the framework was removed",
    ]
  `)
})

it('a repair continues at the time of the recovery that is listed above it', () => {
  const { chapters, body, of, trace, end } = read(documentOf('late-recovery'))
  const { rows } = body(chapters.find(({ label }) => label.endsWith('is repaired')))
  const diagram = { slice: (from: number, to: number) => rows.slice(from, to), newest: rows.length - 1 }
  expect(continuationMs(trace, end, diagram, of('/web').at(-1))).toBeCloseTo(110_500, -2)
})

it.each([
  [8, []],
  [10, [10]],
])('the jobs of %i frameworks make the groups %j', (frameworks, sizes) => {
  const groups = jobGroupsOf(read({ ...dataCentre(10, frameworks, 1), untilMs: 3500 }).chapters)
  expect([...new Set(groups.values())].map(({ length }) => length)).toEqual(sizes)
})
