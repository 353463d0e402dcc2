// @module-tag long
/** Runs in which a small cause could hide a large one, or a fix or a forecast could leave out what matters. */
import { readFileSync } from 'node:fs'
import { historyOf } from '#facts/history/history.ts'
import { explain } from '#facts/why/explain.ts'
import { describe, expect, it } from 'vitest'
import { answerAt } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'
import { cluster, momentOf, submit } from './incidents.fixture.ts'
import { act, agents, ask } from './retold/table.fixture.ts'

const FIXES = { ...FULL_BUDGET, nextEvents: 0, maxRuns: 3, horizonMs: 45_000 }
const CAUSE = { ...FIXES, maxRuns: 0, horizonMs: 0 }
const FORECAST = { ...FULL_BUDGET, maxRuns: 0, nextEvents: 5000 }
const WEB = { app: '/web' }

const read = (name: string, folder = '.') =>
  JSON.parse(readFileSync(new URL(`${folder}/__cases__/statements/${name}.json`, import.meta.url), 'utf8'))
const shared = (name: string) => read(name, '../../narration/chapters')
const web = (app = {}, atMs = 2000) => submit(atMs, { id: '/web', cpus: 1, ...app })

function answer(document, seconds: number, subject = WEB, budget = CAUSE) {
  const result = answerAt(document, seconds, subject, budget)
  expect(result.en + result.zh).not.toMatch(/[{}]|undefined/)
  return { ...result, en: result.en.replaceAll('\u00a0', ' ') }
}

describe('an agent that is out of reach', () => {
  it('outranks a download', () => {
    expect(answer(shared('brief-cause'), 17).en).toContain(
      '4 instances were assigned to agent-1, which the master cannot reach.',
    )
  })

  it.each([
    ['30', 'Unreachable'],
    ['never', 'Unhealthy'],
  ])('is named beside a check that passes after %s', (after, why) => {
    const document = shared('brief-cause')
    Object.assign(document.actions[1].app, {
      env: { MESOSCOPE_HEALTHY_AFTER: after },
      healthChecks: [{ protocol: 'COMMAND', command: { value: 'ok' } }],
    })
    expect(answer(document, 25)).toMatchObject({ why, en: expect.stringContaining('assigned to agent-1') })
  })

  it('is named beside a lack of resources', () => {
    const document = shared('brief-cause')
    document.actions[1].app.instances = 9
    expect(answer(document, 25).en).toContain(
      '4 other instances were assigned to agent-1, which the master cannot reach.\nIt needs 1 CPU',
    )
  })

  it('has its running instances counted', () => {
    const { en, instances } = answer(shared('cut-off-count'), 40)
    expect(instances).toEqual({ wanted: 2, serving: 1, running: 0, cutOff: 1 })
    expect(en).toContain('1 of 2 serving at 40 s. That instance is on agent-')
  })
})

it.each([
  ['lostaccept', 60, 'mailer', 'the ACCEPT never reached the master'],
  ['leftover', 20, 'loader', 'loader left them unused in an earlier offer'],
])('names the call that matters in %s', (name, seconds, framework, text) => {
  expect(answer(read(name), seconds, { framework }).en).toContain(text)
})

it('blames no shortage on agents that a constraint excludes anyway', () => {
  const app = web({ cpus: 3, instances: 2, constraints: [['hostname', 'UNIQUE']] })
  const document = cluster([agents(2)], [app, act(20_000, 'drainAgent', { agent: 'n-1' })])
  expect(answer(document, 40).en).toMatch(/^n-1 has enough resources, but was deactivated for draining\.$/m)
})

describe('failures', () => {
  it.each([
    [29, true],
    [100, false],
  ])('at %i s are a loop: %s', (seconds, looping) => {
    expect(answer(shared('keeps-failing'), seconds).failures).toMatchObject({ count: 5, looping })
  })

  it.each([16_010, 17_050, 21_210, 22_030, 23_000])('are all counted after Marathon has crashed at %i ms', (atMs) => {
    const actions = [web({ instances: 3, cmd: 'sleep 2; exit 1' }), ask(atMs, 'crashScheduler', {})]
    const moment = momentOf(cluster([agents(1)], actions, { untilMs: atMs + 4000 }), atMs + 4000)
    const exits = historyOf(moment).processChanges.filter(({ isAlive }) => !isAlive)
    expect(explain(moment, WEB).failures.count).toBe(exits.length)
  })
})

describe('starvation', () => {
  const PORTAL = { app: '/portal' }

  it.each([
    ['whyfirst', PORTAL, 7, 'all 5 are running within 2 s'],
    ['manyidle', PORTAL, 20, 'all 5 are running within 2 s'],
    ['agentfirst', { framework: 'nightly' }, 8, 'all 14 are running within 20 s'],
  ])('in %s is explained by DRF, and ended by the idle frameworks', (name, subject, count, result) => {
    const { en, fixes } = answer(read(name), 60, subject, { ...FIXES, maxRuns: 2 })
    expect(en).toContain(`Under DRF, ${count} other frameworks come first because their dominant shares are lower.`)
    expect(en).toContain(`Have all ${count} idle frameworks suppress offers: ${result}`)
    expect(fixes.map(({ does }) => does)).toEqual(['longerDeclines', 'suppressIdle'])
  })

  function inRole(role: object, tasks: readonly object[]) {
    const document = read('whyfirst')
    for (const builder of document.frameworks.slice(1)) builder.role = 'ci'
    document.frameworks[1].tasks = tasks
    return answer({ ...document, roles: { ci: role } }, 60, PORTAL)
  }

  it('is blamed on the role if a weight decides', () => {
    expect(inRole({ weight: 10 }, [{ id: 'big', cpus: 4 }]).en).toContain('their roles’ weighted shares are lower')
  })

  it('is not blamed on shares if a guarantee decides', () => {
    expect(inRole({ quota: { guarantees: 'cpus:1' } }, []).en).toMatch(
      /keeps being offered to \d other frameworks first\.$/m,
    )
  })
})

describe('a fix', () => {
  it('names every app of the deployment that it rolls back', () => {
    const document = shared('group-rollback')
    document.actions[1].group.apps.push({ id: '/s/new', cmd: 'serve', cpus: 0.1 })
    expect(answer(document, 60, { app: '/s/api' }, FIXES).en).toMatch(
      /Roll back \/s\/api: .*; it also rolls back \/s\/db; it deletes \/s\/new,/,
    )
  })

  it('says how many serving instances it stops', () => {
    const actions = [web({ cpus: 2, instances: 4 }), ask(30_000, 'updateApp', { app: { id: '/web', cmd: 'next' } })]
    expect(answer(cluster([agents(2)], actions), 50, WEB, FIXES).en).toMatch(
      /minimumHealthCapacity 0.75.*has only 3 of 4 instances from 50 s to 54 s/,
    )
  })
})

describe('a forecast', () => {
  const RENDER = { app: '/render' }

  it.each([3, 30, 400])('at %i s says that it relies on an aborted pull', (seconds) => {
    const { en, fixes } = answer(read('slowpull'), seconds, RENDER, { ...FULL_BUDGET, maxRuns: 1 })
    expect(en).toContain('427.6 s. This assumes that Docker keeps what it has downloaded')
    expect(en).toContain('may never start.\nThis change helps')
    expect(fixes[0].observed).toEqual({ atMs: expect.any(Number), running: 1, wanted: 1 })
  })

  it('says so if Marathon’s timeout aborts the pull', () => {
    const document = read('slowpull')
    document.agents[0].flags = { executorRegistrationTimeoutMs: 900_000 }
    expect(answer(document, 30, RENDER, FORECAST).assumesKeptPull).toBe(true)
  })

  it('assumes nothing of a pull that ends in time', () => {
    const document = read('slowpull')
    document.agents[0].imagePullMs = 50_000
    expect(answer(document, 30, RENDER, FORECAST).en).toMatch(
      /^If you do nothing, \/render has 1 of 1 running at 57.6 s\.\n/,
    )
  })

  it('assumes nothing of a finished pull whose executor does not register', () => {
    const container = { type: 'DOCKER', docker: { image: 'nginx' } }
    const actions = [
      { atMs: 1000, do: 'failLaunches', step: 'register' },
      web({ container }, 5000),
      { atMs: 66_000, do: 'repairLaunches' },
    ]
    const hosts = [{ id: 'a', resources: 'cpus:4;mem:4096', imagePullMs: [1000, 61_000] }]
    const { en } = answer({ ...cluster(hosts, actions), seed: 2, untilMs: 200_000 }, 66.5, WEB, FORECAST)
    expect(en).toContain('1 of 1 running')
    expect(en).not.toContain('Docker keeps')
  })

  it('does not promise BCS the resources of tasks that end', () => {
    const { en } = answer(shared('bcs-gives-up'), 20, { app: 'zone' }, FORECAST)
    expect(en).toContain('Tasks of etl are using the resources. What it needs')
    expect(en).toContain('1 of 3 is serving at 20.7 s. bcs abandons the launch of the other instances.')
  })

  it('gives a moving queue only its pace', () => {
    expect(answer(shared('queue-rate'), 10, { framework: 'ml' }, FORECAST).en).toMatch(/2 at a time\.(?!\nWithout)/)
  })
})
