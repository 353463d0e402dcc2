// @module-tag long
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { withAction } from '#model/scenario/edit.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { agentViews, sumUsage } from '../cluster/agents.ts'
import { withFramework } from '#facts/additions/additions.ts'
import { taskMarksAt, tasksOn } from '../cluster/tasks.ts'
import { pageOverviewOf } from '../contest/pageOverview.ts'
import { withTeams } from '../contest/teams.ts'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { drfOrderAfter } from '#facts/drf/order.ts'
import { experimentsAt, subjectToFix } from './experiments.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepAt } from '#facts/history/steps.ts'
import { findOutcomeRecord } from '../pauses/outcome.ts'
import { scenarioOf } from '../chapters/overview.fixture.ts'
import { resultAt } from '../result/result.ts'

const submit = (id, cpus, instances) => ({
  do: 'submitApp',
  framework: 'marathon',
  app: { id, cmd: 'sleep infinity', cpus, mem: 512, instances },
})

/** The moment at which the page pauses after a change. */
function resultOf(document, change) {
  const scenario = scenarioOf(document)
  const at = (change.atMs ?? change.worksAtMs) + 170_000
  const { trace } = simulate(scenario, { untilMs: at })
  const overview = pageOverviewOf(trace, scenario, WORDS)
  const ordinal = findOutcomeRecord(overview, { trace, scenario, at }, change)
  const chapter = overview.chaptersAt(ordinal).find(({ id }) => id === overview.defaultChapterAt(ordinal))
  return { document, chapter, trace, scenario, ordinal, at: trace.at[ordinal] }
}

function act(moment, action) {
  const atMs = moment.at + 1
  return resultOf(withAction(moment.document, { ...action, atMs }), { atMs })
}

const nameOf = ({ kind, action }) => (kind === 'repair' || kind === 'crash' ? action.do : kind)
const offered = (moment) => experimentsAt(moment).map(nameOf)
const countsOf = (moment, id = '/web') => stepAt(historyOf(moment).workload(id).counts, moment.ordinal)

function choose(moment, name) {
  const experiment = experimentsAt(moment).find((one) => nameOf(one) === name)
  expect(experiment, `${name} among ${offered(moment).join()}`).toBeDefined()
  if (experiment.action) return act(moment, experiment.action)
  const atMs = moment.at + 1
  return resultOf(withTeams(moment.document, moment), { atMs })
}

/** The versions of the tasks that the cluster picture draws solid. */
function servingVersions(moment) {
  const marks = agentViews(moment).flatMap((agent) => tasksOn(moment, agent).map((task) => taskMarksAt(moment, task)))
  return marks.filter(({ isServing }) => isServing).map(({ version }) => version)
}

describe('the experiments', () => {
  const start = { document: PLAYGROUND, at: 10_000 }
  const launched = act(start, submit('/web', 1, 3))

  it('lead through a broken upgrade, two crashes, their repairs, a contest and a weight', () => {
    expect(offered(launched)).toEqual(['brokenVersion', 'powerOff', 'compete'])
    const broken = choose(launched, 'brokenVersion')
    expect([broken.chapter.outcome, offered(broken)]).toEqual(['waiting', ['cancelDeployment']])
    expect(servingVersions(broken)).toHaveLength(3)
    expect(servingVersions(broken)).not.toContain('new')
    const rolledBack = choose(broken, 'cancelDeployment')
    expect(countsOf(rolledBack)).toMatchObject({ running: 3, serving: 3 })
    expect(offered(rolledBack)).toContain('compete')
    const masterDown = choose(choose(rolledBack, 'powerOff'), 'crashMaster')
    expect(masterDown.chapter.subject).toBe('master')
    expect(offered(masterDown)).toEqual(['restartMaster', 'restartAgent'])
    const repaired = choose(choose(masterDown, 'restartMaster'), 'restartAgent')
    expect(countsOf(repaired)).toMatchObject({ running: 3, unconfirmed: 0 })
    const weighted = choose(choose(repaired, 'compete'), 'weight')
    expect(weighted.chapter.result).toMatch(/^builds \d → \d, reports \d → \d$/)
  })

  it('end a change of weight without open offers, although the framework is offered something every second', () => {
    const { document, scenario, at } = act(start, submit('/web', 1, 6))
    const competing = resultOf(withFramework(document, scenario, 'batch', at + 1), { atMs: at + 1 })
    const offerMs = Math.ceil(competing.at / 1000) * 1000
    const weighted = act({ ...competing, at: offerMs - 1 }, { do: 'setWeight', role: 'batch', weight: 2 })
    expect(sumUsage(agentViews(weighted)).offeredTo).toEqual([])
    const { trace, ordinal, chapter } = weighted
    expect(drfOrderAfter(trace, ordinal).entries[0]).toMatchObject({ framework: 'batch', share: 0.5, weight: 2 })
    expect(pageOverviewOf(trace, weighted.scenario, WORDS).captionAt(chapter.id, ordinal).sentences[0]).toContain(
      'no two frameworks are waiting',
    )
  })

  it('come with fixes only for the app in the headline', () => {
    const waiting = act(launched, submit('/big', 6, 1))
    const moments = [waiting, act({ ...waiting, at: 30_000 }, { do: 'crashMaster' })]
    const subjects = moments.map((moment) => subjectToFix({ ...moment, result: resultAt(moment, WORDS) }))
    expect(subjects).toEqual([{ app: '/big', scheduler: 'marathon' }, null])
  })

  it('are aimed at the app in the headline, and ship a broken version only if it can launch', () => {
    const full = act(launched, submit('/big', 4, 2))
    const aimedAt = (id: string) => experimentsAt(full, historyOf(full).workload(id))
    expect(aimedAt('/web').slice(0, 2)).toMatchObject([
      { kind: 'brokenVersion', name: '/web' },
      { action: { do: 'powerOff', agent: 'agent-1' } },
    ])
    expect(aimedAt('/big').map(nameOf)).not.toContain('brokenVersion')
  })

  it('offer nothing while nothing runs', () => {
    expect(offered(act(start, submit('/big', 6, 1)))).toEqual([])
  })

  it('end a fix that replays the run where all instances of the waiting app run', () => {
    const { document } = act(launched, submit('/big', 6, 2))
    const agents = [...document.agents, { id: 'agent-4', resources: 'cpus:12;mem:4096;ports:[31000-32000]' }]
    const scenario = scenarioOf({ ...document, agents })
    const { counts } = historyOf({ scenario, ...simulate(scenario, { untilMs: 20_000 }) }).workload('/big')
    const fixed = resultOf({ ...document, agents }, { worksAtMs: counts.find(({ running }) => running > 0).atMs + 3 })
    expect(countsOf(fixed, '/big').running).toBe(2)
    expect(fixed.chapter).toMatchObject({ subject: '/big', outcome: 'running' })
  })
})
