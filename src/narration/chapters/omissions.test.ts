// @module-tag long
/** Summaries and captions in runs where a usual sentence would be false, or would leave out what matters. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { runOf, WORDS } from '#views/diagram/diagram.fixture.ts'
import { momentsOfNext } from '#views/moment/moment.fixture.ts'
import { momentAt } from '#views/moment/moment.ts'
import { stepAt } from '#views/steps/step.ts'
import { act, cluster, read, submit } from './chapters.fixture.ts'
import { violations } from './laws.fixture.ts'
import { summaryLines } from './summary.ts'

const stored = (name: string) =>
  JSON.parse(readFileSync(new URL(`__cases__/statements/${name}.json`, import.meta.url), 'utf8'))
const image = (name: string) => ({ id: '/web', container: { type: 'DOCKER', docker: { image: name } } })
const web = submit(3000, { ...image('web:1'), cpus: 1, instances: 2 })
const onAgent = (atMs: number, name: string) => ({ atMs, do: name, agent: 'agent-1' })

function summary(document): string {
  const { overview, end } = read(document)
  return summaryLines(overview, end, ' ').join('\n').replaceAll('\u00a0', ' ')
}

function captions(document, figure: 'overview' | 'messages' = 'overview'): string {
  const steps = [...momentsOfNext(runOf(document), { figure })].map(({ now, view }) =>
    stepAt(momentAt(now, view, WORDS, { isArriving: true }), figure, WORDS),
  )
  return steps.map((step) => `${step?.headline} | ${step?.why}`).join('\n')
}

describe('a summary', () => {
  it.each([
    [
      'keeps-failing',
      /\(5 failures\) \[4.0–31.2 s\][^]*31.2 s {2}\/web is waiting: its launch is delayed.*7 of 12 running/,
    ],
    ['long-shortfall', /from 20 s to 80 s[^]*down from 80 s to 83.1 s, and had only 1 of 3 .* to 86.1 s/],
    [
      'old-left',
      /Version 2 of \/web is running: 4 serving instead of 3, 1 old and 3 new .*\n +One old instance is on agent-3/,
    ],
    [
      'also-waiting',
      / +One old [^.]*\.\n.* the kills have not reached 2 instances on agent-1 and agent-2 .*\n.*hanging since 57 s/,
    ],
    ['skip-reason', /ml is ahead, but is skipped: it declined this agent earlier/],
    ['lost-kill', /Scale \/web from 3 to 2\. It has 3 instances serving, but should have 2\./],
  ])('of %s says %s', (name, text) => expect(summary(stored(name))).toMatch(text))

  it('explains a hanging stop while it lasts', () => {
    expect(summary({ ...stored('also-waiting'), untilMs: 80_000 })).toMatch(
      /not reached 2 instances on agent-1 and agent-2 .*\n.*hanging since .* locked against changes\.$/m,
    )
  })

  it.each([48_000, 200_000])('agrees with explain when a run ends %i ms into a slow recovery', (untilMs) => {
    const run = read({ ...stored('keeps-failing'), untilMs })
    expect(violations(run)).toEqual([])
    expect(run.of('/web').at(-1).outcome).not.toBe('failing')
  })

  it.each([
    [22_000, false],
    [50_000, true],
  ])('says of the same update at %i ms that it restarts nothing: %s', (atMs, isSaid) => {
    const updates = [20_000, atMs].map((ms) => act(ms, 'updateApp', { app: image('web:2'), force: true }))
    expect(summary(cluster([web, ...updates], 60_000)).includes('restarts nothing')).toBe(isSaid)
  })

  it('omits shares that round alike', () => {
    const frameworks = [30, 30.2].map((cpus, k) => ({
      id: `f${k}`,
      kind: 'batch',
      suppressWhenIdle: false,
      refuseMs: 0,
      tasks: [
        { id: `big${k}`, cpus },
        { id: `small${k}`, cpus: 1, atMs: 5500 },
      ],
    }))
    const text = summary({
      version: 1,
      agents: [{ id: 'n', resources: 'cpus:100;mem:99999' }],
      frameworks,
      untilMs: 9000,
    })
    expect(text).toContain('f0 has the lower share and starts')
  })
})

describe('a caption', () => {
  it('does not call old and new instances together the requested number', () => {
    expect(captions(stored('requested-number')).match(/^.*(?= \| All requested)/m)?.[0]).toBe('/web is running')
  })

  it('blames no revive for an app whose deployment step has not begun', () => {
    const { overview, end } = read({ ...stored('group-revive'), untilMs: 7000 })
    const rows = overview.chaptersAt(end).flatMap(({ id }) => overview.bodyAt(id, end).rows)
    const headlines = rows.map(({ caption }) => caption.headline)
    expect(headlines.filter((text) => text.includes('offers to resume'))).toEqual([
      '/s/db had to wait for offers to resume',
    ])
  })

  it('invents no calls to a crashed master', () => {
    expect(captions(stored('no-calls'), 'messages')).toMatch(/waits for the old master’s session to expire\.$/m)
  })

  it('sends no kill through an agent that is down', () => {
    const scale = act(21_000, 'scaleApp', { app: '/web', instances: 1 })
    const text = captions(
      cluster(
        [web, onAgent(20_000, 'crashAgent'), scale, act(22_000, 'destroyApp', { app: '/web', force: true })],
        30_000,
      ),
    )
    expect(text).toContain('asks to kill')
    expect(text).not.toContain('The kill goes through')
  })

  it('blames the missing master for a status update that does not arrive', () => {
    const text = captions(cluster([web, { atMs: 8000, do: 'crashMaster' }], 40_000))
    expect(text).toContain('There is no leading master')
    expect(text).not.toContain('one at a time')
  })
})
