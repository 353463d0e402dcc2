// @module-tag long
/** An answer leads with the outcome, names only what lasts, and proposes nothing harmful without saying so. */
import { readFileSync } from 'node:fs'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { explanationLines } from '#narration/chapters/explanation.ts'
import { DCOS_CLUSTER } from '#model/import/dcos.ts'
import { describe, expect, it } from 'vitest'
import { answerAt } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'
import { explainWithFixes } from './explainWithFixes.ts'
import { cluster, momentOf, submit } from './incidents.fixture.ts'
import { agents, ask } from './retold/table.fixture.ts'

const [WEB, SHOP] = [{ app: '/web' }, { app: '/shop' }]
const NO_SEARCH = { ...FULL_BUDGET, maxRuns: 0, horizonMs: 0, nextEvents: 0 }
const read = (name: string, folder = '.') =>
  JSON.parse(readFileSync(new URL(`${folder}/__cases__/statements/${name}.json`, import.meta.url), 'utf8'))
const onDcos = (app: object) => ({ ...DCOS_CLUSTER, actions: [submit(3000, { id: '/shop', ...app })] })
const bridged = (hostPort: number) => ({
  cmd: undefined,
  networks: [{ mode: 'container/bridge' }],
  container: { type: 'DOCKER', docker: { image: 'example/shop:1' }, portMappings: [{ containerPort: 8000, hostPort }] },
})
const DEFAULT_CHECK = { ...bridged(0), healthChecks: [{ protocol: 'HTTP', path: '/ping', portIndex: 0 }] }
const upgrade = (app: object) => ask(100_000, 'updateApp', { app: { id: '/web', ...app } })

describe('a healthy upgrade', () => {
  const checked = [submit(3000, { id: '/web', cpus: 3, instances: 2, ...DEFAULT_CHECK }), upgrade({ mem: 256 })]

  it.each([
    ['in a tight cluster', read('from-then-on'), 30_010, 500, '32.1'],
    ['with a slow start', read('two-runnings'), 30_010, 10_000, '71.1'],
    ['with the default health check', cluster([agents(3)], checked), 100_010, 15_000, '225'],
  ])('never reads as stuck: %s', (_, scenario, fromMs, stepMs, end) => {
    const document = { ...scenario, untilMs: 300_000 }
    const { trace, scenario: parsed } = momentOf(document, 0)
    for (let at = fromMs; at < Number(end) * 1000 - 200; at += stepMs) {
      const answer = explainWithFixes(document, { trace, scenario: parsed, at, ordinal: trace.ordinalAt(at) }, WEB)
      const [first, ...rest] = explanationLines(wordsFor('en', 'chapters'), parsed, WEB, answer)
      expect(first).toMatch(new RegExp(`^If you do nothing, .*the upgrade finishes at ${end} s.$`))
      expect(rest.join('\n')).toMatch(/^\/web is being upgraded: /)
      expect(rest.join('\n')).not.toMatch(/has been waiting|From then on|change/)
      expect(answer.next?.hasNewCause).toBeUndefined()
    }
  })

  it('is called a rollback after it was cancelled', () => {
    const document = cluster([agents(3)], [...checked, ask(101_000, 'cancelDeployment', { app: '/web' })])
    const { en, zh } = answerAt(document, 102, WEB)
    expect(en).toMatch(/the rollback finishes at .*\n\/web is being rolled back: /)
    expect(en + zh).not.toMatch(/upgrade|升级/)
  })

  it('has no end if that lies beyond the budget', () => {
    const answer = answerAt(read('two-runnings'), 40, WEB, { ...FULL_BUDGET, maxRuns: 0, nextEvents: 1 })
    expect(answer).not.toHaveProperty('upgradeEndsAtMs')
    expect(answer.en).toContain('1 of 2 new instances is healthy at 50.1 s.')
  })

  it('is not one whose new version crashes after the deployment', () => {
    const document = cluster([agents(1)], [submit(3000, { id: '/web' }), upgrade({ cmd: 'sleep 8; exit 1' })])
    expect(answerAt(document, 100.01, WEB)).not.toHaveProperty('upgradeEndsAtMs')
  })
})

describe('a recovery', () => {
  it('from a first check is told as becoming healthy, with its assumption', () => {
    const { en, zh, recoversAtMs, assumedChecks } = answerAt(onDcos(DEFAULT_CHECK), 60, SHOP)
    expect(en).toMatch(/^If you do nothing, \/shop has 1 of 1 healthy at 68 s.\n.*is assumed to pass/s)
    expect(zh).toContain('第 68 秒时 /shop 有 1/1 个实例健康')
    expect([Math.round(Number(recoversAtMs) / 1000), assumedChecks]).toEqual([68, ['health']])
  })

  it('comes first although other causes lie before it', () => {
    const app = submit(3000, { id: '/web', cpus: 1, ...DEFAULT_CHECK, instances: 2 })
    const document = cluster([agents(2)], [app])
    const { en, next } = answerAt(document, 8, WEB)
    expect(next?.outcome).toBe('cause')
    expect(en).toMatch(/^If you do nothing, .*\/web has 2 of 2 healthy at /)
  })
})

describe('the cause', () => {
  it('has no dead agent as the closest', () => {
    const { closest, agents: ranked, en } = answerAt(read('best-agent'), 13.9, { framework: 'jobs' })
    expect([closest?.agent, closest?.misfits, ranked[0]?.agent]).toEqual(['agent-2', [], 'agent-2'])
    expect(en).not.toContain('in the way')
  })

  it('counts failures beside their own cause', () => {
    const { en, failures } = answerAt(read('failure-count', '../../narration/chapters'), 60, WEB, NO_SEARCH)
    expect(failures).toMatchObject({ kind: 'health', count: 6, rejectedRelaunches: 2 })
    expect(en).toMatch(
      /It failed 4 times. The last time, the container app did not pass its health check.*2 relaunches/,
    )
  })

  it.each([
    [
      'half-unhealthy',
      40,
      WEB,
      'One instance died when agent-1 lost power at 20 s, but Marathon still counts it.\nAn instance on agent-2 is running, but has not passed a health check yet.',
    ],
    ['stale-failures', 45, WEB, 'It failed 2 times.'],
    ['one-lost', 10, WEB, 'It will relaunch with the next offer.\nIt failed 3 times.'],
    ['portholder', 60, SHOP, 'It needs port 31080, which /proxy is using on node-1.'],
    [
      'refusedput',
      90,
      SHOP,
      "rejected the update at 40 s: The 'version' field may only be combined with the 'id' field.",
    ],
  ])('is complete: %s', (name, seconds, subject, sentence) => {
    expect(answerAt(read(name), seconds, subject, NO_SEARCH).en).toContain(sentence)
  })

  it('is DC/OS itself for port 53', () => {
    expect(answerAt(onDcos(bridged(53)), 20, SHOP).en).toContain('port 53, which DC/OS itself uses on every agent.')
  })
})

describe('a fix', () => {
  it.each([
    ['fix-count', 30, WEB, 'Restart agent-1: 2 of 2 are running within 6 s'],
    ['laterscale', 190, SHOP, 'Add an empty agent like node-1: all 3 are running within a second'],
  ])('does not depend on a later action: %s', (name, seconds, subject, sentence) => {
    expect(answerAt(read(name), seconds, subject, FULL_BUDGET).en).toContain(sentence)
  })

  it('of a stuck upgrade with a health check names the upgrade strategy', () => {
    const { en } = answerAt(read('oldfirst'), 150, SHOP, FULL_BUDGET)
    expect(en).toContain('(minimumHealthCapacity 0): if done at 60 s, the new instance is healthy at 82.6 s')
    expect(en).toContain('minimumHealthCapacity keeps it, so the next upgrade will hang again')
    expect(en).toMatch(/Use any free host port: .*; clients can then no longer rely on a fixed port/)
  })

  const PUBLIC = { ...bridged(80), acceptedResourceRoles: ['slave_public'] }
  it.each([
    [
      { ...PUBLIC, upgradeStrategy: { minimumHealthCapacity: 0 } },
      { upgradeStrategy: { minimumHealthCapacity: 0, maximumOverCapacity: 1 } },
      /- Add upgradeStrategy.maximumOverCapacity with the value 1, and resubmit it: [^;]*\n/,
    ],
    [
      { instances: 2, constraints: [['hostname', 'UNIQUE', '']] },
      { constraints: [['hostname', 'UNIQUE']] },
      /- Set constraints\[0\] to \["hostname","UNIQUE"\], and resubmit it: [^;]*\n/,
    ],
  ])('of a refused app keeps its intent: %#', (app, submitted, sentence) => {
    const { en, fixes } = answerAt(onDcos(app), 10, SHOP, FULL_BUDGET)
    expect(fixes).toMatchObject([{ change: [{ value: { app: submitted } }] }])
    expect(en).toMatch(sentence)
  })
})
