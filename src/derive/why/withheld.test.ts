import { WHY_TEXTS } from '#content/locales/features/why.ts'
import { wordsFor } from '#content/locales/words.ts'
import { cluster, momentOf, submit } from '#analysis/why/incidents.fixture.ts'
import { describe, expect, it } from 'vitest'
import { whyText } from '../text/whyText.ts'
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
const NEVER_HEALTHY = { env: { MESOSCOPE_HEALTHY_AFTER: 'never' }, healthChecks: [{ protocol: 'TCP' }] }

describe('the cause of a wait', () => {
  it.each([
    {
      count: 2,
      actions: [web(UNIQUE), { atMs: 20_000, do: 'crashAgent', agent: 'agent-1' }],
      atMs: 150_000,
      why: 'UnfulfilledConstraint',
      text: 'An instance would fit on agent-1, which the master cannot reach.',
    },
    {
      count: 2,
      actions: [web(UNIQUE), { atMs: 20_000, do: 'drainAgent', agent: 'agent-1' }],
      why: 'AgentsUnavailable',
      text: 'agent-2 has room, but is ruled out by the constraint',
    },
    {
      actions: [{ atMs: 0, do: 'cutOneWay', from: 'master', to: framework }, web()],
      why: 'MasterUnreachable',
      text: 'The messages of the master do not reach Marathon.',
    },
    {
      actions: [{ atMs: 0, do: 'cutOneWay', from: framework, to: 'master' }, web()],
      why: 'MasterUnreachable',
      text: 'The messages of Marathon do not reach the master.',
    },
    { actions: [web({}, 1000)], atMs: 5000, why: 'Filtered', text: 'until Marathon asks for offers, at 11.2' },
    { actions: [web({}, 2000)], atMs: 5000, why: 'OffersSuppressed', text: 'asks for them again only at 6.2' },
    {
      actions: [web({ cpus: 3 }), update(20_000, { mem: 64 })],
      why: 'InsufficientCpus',
      text: 'It fits on agent-1 only after its own old instances there have stopped.',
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
    expect(whyText(wordsFor('en', WHY_TEXTS), found.why, found.facts, framework)).toContain(text)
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
