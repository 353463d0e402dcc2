import { expect, it } from 'vitest'
import { dataCentre } from '#content/scenarios/large.ts'
import { overviewOfRun } from './overview.fixture.ts'

it('tells a round among many frameworks with one row for each step', () => {
  const { overview, chapters, end } = overviewOfRun({ ...dataCentre(300, 10, 3), untilMs: 3500 })
  const round = chapters.findLast(({ label }) => label === 'A round of offers')
  const { rows } = overview.bodyAt(round.id, end)
  expect(chapters.filter(({ label }) => label.includes('turn'))).toEqual([])
  expect([
    round.title,
    ...rows.map(({ hops, label, caption }) => `${hops.map(({ to }) => to).join()}: ${label} | ${caption.headline}`),
  ]).toMatchInlineSnapshot(`
    [
      "10 frameworks get 300 offers. 9 frameworks launch 27 tasks.",
      ": compares shares: 0% = 0% | framework-3 wins a tie",
      "schedulers: offers 300 agents to 10 frameworks | The master offers 300 agents to 10 frameworks",
      "master: accept 27 agents for 27 tasks | 9 frameworks accept 27 agents",
      "master: decline 273 agents | 10 frameworks decline 273 agents",
      "agents: launch 27 tasks on 27 agents | The master sends the launch to 27 agents",
      "executors: start 27 tasks on 27 agents | 27 agents start 27 tasks",
      "agents,master,schedulers: 27 tasks starting on 27 agents | 27 tasks starting on 27 agents",
      "agents,master,schedulers: 27 tasks running on 27 agents | 27 tasks running on 27 agents",
    ]
  `)
})

it('draws the unused offers of many frameworks as one loop', () => {
  const { overview, chapters, end } = overviewOfRun(dataCentre(300, 10, 3))
  const { rows } = overview.bodyAt(chapters.find(({ label }) => label === 'Unused offers').id, end)
  expect(rows.map(({ label, repeat }) => `${label} (${repeat.label})`)).toMatchInlineSnapshot(`
    [
      "offers 300 agents to 10 frameworks (4 times)",
      "decline 300 agents (4 times)",
    ]
  `)
})

it('starts with one lane for all schedulers, and is ready only when its agents have registered', () => {
  const { overview, chapters, trace, end } = overviewOfRun({ ...dataCentre(300, 10, 3), untilMs: 1500 })
  const [{ id }] = chapters
  expect(overview.bodyAt(id, end).rows[0].hops).toMatchObject([{ from: 'schedulers', to: 'master' }])
  expect([trace.ordinalAt(500), end].map((ordinal) => overview.captionAt(id, ordinal).headline)).toEqual([
    'The agents are registering',
    'The cluster is ready',
  ])
})
