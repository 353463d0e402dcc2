import { wordsFor } from '#content/locales/allLanguages.ts'
import { cluster, momentOf, submit } from '#analysis/why/incidents.fixture.ts'
import { describe, expect, it } from 'vitest'
import { whyText } from '#narration/text/whyText.ts'
import { explain } from './explain.ts'
import { forecast, forecastCandidates } from './forecast.ts'

const framework = 'marathon'
const agents = (count: number) => [{ id: 'agent', count, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }]
const web = (app = {}, atMs = 5000) => submit(atMs, { id: '/web', cpus: 1, mem: 128, ...app })
const update = (atMs: number, app: object) => ({
  atMs,
  do: 'updateApp',
  framework,
  app: { id: '/web', ...app },
  force: true,
})
const UNIQUE = { instances: 2, constraints: [['hostname', 'UNIQUE']] }
const NEVER_HEALTHY = { env: { MESOSCOPE_HEALTHY_AFTER: 'never' }, healthChecks: [{ protocol: 'TCP', portIndex: 0 }] }

describe('the cause of a wait', () => {
  it.each([
    {
      count: 2,
      actions: [web(UNIQUE), { atMs: 20_000, do: 'crashAgent', agent: 'agent-1' }],
      atMs: 150_000,
      why: 'UnfulfilledConstraint',
      text: 'It cannot use agent-1, because that agent is marked unreachable.',
    },
    {
      count: 2,
      actions: [web(UNIQUE), { atMs: 20_000, do: 'drainAgent', agent: 'agent-1' }],
      why: 'AgentsUnavailable',
      text: 'agent-2 has enough resources, but is ruled out by the constraint',
    },
    {
      actions: [{ atMs: 0, do: 'cutOneWay', from: 'master', to: framework }, web()],
      why: 'MasterUnreachable',
      text: 'Messages from the master are not reaching Marathon.',
    },
    {
      actions: [{ atMs: 0, do: 'cutOneWay', from: framework, to: 'master' }, web()],
      why: 'MasterUnreachable',
      text: 'Messages from Marathon are not reaching the master.',
    },
    { actions: [web({}, 1000)], atMs: 5000, why: 'Filtered', text: 'until Marathon revives offers at 11.2' },
    { actions: [web({}, 2000)], atMs: 5000, why: 'OffersSuppressed', text: 'resume after its request at 6.2' },
    {
      actions: [web({ cpus: 3 }), update(20_000, { mem: 64 })],
      why: 'InsufficientCpus',
      text: 'On agent-1, the app’s old instances are using the resources it needs.',
    },
    {
      actions: [web({ instances: 2 }), update(20_000, NEVER_HEALTHY), update(30_000, { instances: 1 })],
      why: 'OldVersion',
      text: 'Its update was interrupted.',
    },
    {
      actions: [web(), { atMs: 20_000, do: 'destroyApp', framework, app: '/web' }],
      why: 'NotDeployed',
      text: 'It was deleted.',
    },
  ])('is $why: $text', ({ count = 1, actions, atMs = 40_000, why, text }) => {
    const found = explain(momentOf(cluster(agents(count), actions, { untilMs: atMs }), atMs), { app: '/web' })
    expect(found.why).toBe(why)
    expect(whyText(wordsFor('en', 'why'), found.why, found.facts, framework)).toContain(text)
  })
})

it('the forecast does not promise resources whose offers BCS holds', () => {
  const frameworks = [
    { id: framework, kind: 'marathon' },
    { id: 'bcs', kind: 'bcs' },
  ]
  const document = cluster(agents(3), [web({}, 20_001)], { frameworks, untilMs: 40_000 })
  const end = momentOf(document, 40_000)
  const before = { ...end, at: 20_000, ordinal: end.trace.ordinalAt(20_000) }
  const asked = {
    framework,
    app: { cpus: 1, mem: 128, instances: 1 },
    candidates: forecastCandidates(before, framework),
  }
  expect(forecast(before, asked, document)).toMatchObject({ fit: 0, cause: { why: 'HeldByOthers' }, newAgent: null })
  expect(explain(end, { app: '/web' }).why).toBe('HeldByOthers')
})

describe('a cause agrees with those who decide:', () => {
  const quota = (role: string, amounts: object) => ({
    atMs: 2000,
    do: 'setQuota',
    role,
    force: true,
    guarantees: '',
    limits: '',
    ...amounts,
  })
  function explainAt(atMs: number, actions: readonly object[], keys = {}, ...others: object[]) {
    const frameworks = [{ id: framework, kind: 'marathon', role: 'web', ...keys }, ...others]
    return explain(momentOf(cluster(agents(1), actions, { frameworks, untilMs: atMs }), atMs), { app: '/web' })
  }

  it('quota that a task has freed is free before the next allocation run', () => {
    const destroy = { atMs: 12_100, do: 'destroyApp', framework, app: '/old' }
    const actions = [quota('web', { limits: 'cpus:1' }), web({ id: '/old' }), web({}, 9000), destroy]
    expect([12_050, 12_900].map((ms) => explainAt(ms, actions).why)).toEqual(['QuotaLimit', 'NoOffers'])
  })

  it('the guarantee of another role does not block a role’s own', () => {
    const actions = [quota('web', { guarantees: 'cpus:3' }), quota('db', { guarantees: 'cpus:4' }), web()]
    expect(explainAt(6900, actions).why).toBe('NoOffers')
  })

  it('an operator’s reservation with labels is free for its role', () => {
    const reserve = {
      atMs: 2000,
      do: 'reserve',
      agent: 'agent-1',
      role: 'web',
      resources: 'cpus:3',
      labels: { a: 'b' },
    }
    expect(explainAt(9000, [reserve, web({ cpus: 5 })]).facts.offered).toBe('4')
  })

  it('a filter on too few resources is not blamed for a slow scheduler', () => {
    const job = { id: 'etl', kind: 'batch', tasks: [{ id: 't', cpus: 3, runMs: 40_000 }] }
    expect(explainAt(60_000, [web({ cpus: 2 })], { callbackMs: 1500, role: '*' }, job).facts.how).toBe('slow')
  })

  it('an unavailable agent is not blamed while the limit is reached', () => {
    const deactivate = { atMs: 10_000, do: 'deactivateAgent', agent: 'agent-1' }
    expect(explainAt(11_000, [quota('web', { limits: 'cpus:1' }), web({ instances: 2 }), deactivate]).why).toBe(
      'QuotaLimit',
    )
  })

  it('an agent that is gone has no room, even if it still runs behind a cut link', () => {
    const cut = { atMs: 2000, do: 'cutLink', between: ['agent-1', 'master'] }
    expect(explainAt(9000, [cut, { atMs: 3000, do: 'markAgentGone', agent: 'agent-1' }, web()]).agents).toEqual([])
  })
})

it('does not blame a met constraint whose text is part of an unmet one', () => {
  const agent = { id: 'a', resources: 'cpus:2;mem:2048', attributes: { rack: 'a', subrack: 'b' } }
  const constraints = ['rack', 'subrack'].map((field) => [field, 'LIKE', 'a'])
  const moment = momentOf(cluster([agent], [submit(2000, { id: '/web', constraints })], { untilMs: 9000 }), 9000)
  expect(explain(moment, { app: '/web' }).facts).toMatchObject({ field: 'subrack', values: 'b' })
})

it.each([
  [1, { why: 'NoOffers', facts: { framework: 'etl', how: 'acceptLost' } }],
  [9, { why: 'InsufficientCpus' }],
])('blames a job’s lost ACCEPT only if no other job waits, with a second of %i CPUs', (cpus, cause) => {
  const tasks = [
    { id: 'second', cpus, atMs: 6000 },
    { id: 'first', cpus: 1, atMs: 2000 },
  ]
  const lose = { atMs: 0, do: 'loseNext', from: 'etl', to: 'master', name: 'ACCEPT' }
  const document = cluster(agents(3), [lose], { frameworks: [{ id: 'etl', kind: 'batch', tasks }] })
  expect(explain(momentOf(document, 30_500), { framework: 'etl' })).toMatchObject(cause)
})

it.each([
  ['a submission', [web({}, 10_000)], 9000, 'OffersSuppressed'],
  [
    'a lost host',
    [web({ cpus: 3, instances: 2 }), { atMs: 30_000, do: 'powerOff', agent: 'agent-1' }],
    30_000,
    'OffersSuppressed',
  ],
  ['a decline', [web({}, 1000)], 5000, 'Filtered'],
])('names the request for offers that is on its way after %s, not the one after it', (_, actions, fromMs, why) => {
  const { trace, scenario } = momentOf(cluster(agents(2), actions, { untilMs: 130_000 }), 130_000)
  let sent = trace.ordinalAt(fromMs)
  while (trace.typeOf(sent) !== 'sent' || !['UPDATE_FRAMEWORK', 'REVIVE'].includes(trace.nameAt(sent))) sent += 1
  const at = trace.at[sent]
  expect(explain({ trace, scenario, ordinal: sent, at }, { app: '/web' })).toMatchObject({
    why,
    facts: { revivesAtMs: at },
  })
})
