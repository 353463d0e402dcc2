// @module-tag long
/** Runs in which a time, a count or a reason is easily taken from the wrong place. */
import { readFileSync } from 'node:fs'
import { read as readChapters } from '#narration/chapters/chapters.fixture.ts'
import { summaryLines } from '#narration/chapters/summary.ts'
import { explain } from '#facts/why/explain.ts'
import { scenarioFromFiles } from '#model/import/gather.ts'
import { recognise } from '#model/import/recognise.ts'
import { podRequest } from '#model/marathon/podDocument.ts'
import { describe, expect, it } from 'vitest'
import { answerAt, ONLY_NEXT } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'
import { isKnown } from './explainWithFixes.ts'
import { cluster, momentOf, submit } from './incidents.fixture.ts'
import { act, agents, ask, batch, frameworks, quota } from './retold/table.fixture.ts'

const ONLY_FIXES = { ...FULL_BUDGET, nextEvents: 0 }
const ONLY_CAUSE = { ...ONLY_FIXES, maxRuns: 0, horizonMs: 0 }
const WEB = { app: '/web' }

const read = (name: string) =>
  JSON.parse(readFileSync(new URL(`__cases__/statements/${name}.json`, import.meta.url), 'utf8'))

function answer(document, id: string, budget = ONLY_CAUSE) {
  const subject = document.frameworks.some((one) => one.id === id) ? { framework: id } : { app: id }
  const result = answerAt(document, (document.untilMs ?? 60_000) / 1000, subject, budget)
  expect(result.en + result.zh).not.toMatch(/[{}]|undefined/)
  return result
}

function pod(cpus: number, shell: string) {
  const containers = [
    {
      name: 'c',
      resources: { cpus, mem: 64 },
      exec: { command: { shell } },
      lifecycle: { killGracePeriodSeconds: 100 },
    },
  ]
  return ask(2000, 'request', podRequest({ id: '/web', containers }))
}

describe('a cause', () => {
  it.each([
    ['always-first', 'builds', 'agent-1 has enough resources, but its offer has not come yet.'],
    ['dead-old', '/web', '2 old instances died when agent-1 lost power at 25 s, but Marathon still counts them.'],
    ['kill-unsent', '/api', 'the kills were dropped while there was no leading master'],
    ['invented-status', '/web', 'timeout of 300 s. TASK_DROPPED: “Cannot find executor”'],
    ['was-healthy', '/auth', 'it had been healthy, then failed its health check'],
    ['hidden-port', '/lb', 'agent-1 would be allowed, but does not have port 31080 free.'],
    ['bcs-quota', 'arena', 'That quota allows only 1 of the 3 missing instances.'],
    [
      'spread',
      '/ledger',
      '4 instances in “west”, 1 instance in “east”. GROUP_BY allows no more in “west”. tiny would be allowed',
    ],
    ['soon', '/ledger', 'its process finished after 25 s'],
    ['bcsfit', 'ledger', 'includes 0.01 CPUs for its executor'],
  ])('in %s, of %s: %s', (name, id, text) => expect(answer(read(name), id).en).toContain(text))

  it('is not starvation at any moment while two teams share the offers', () => {
    const end = momentOf({ ...read('always-first'), untilMs: 40_000 }, 40_000)
    for (let at = 16_000; at < 40_000; at += 500)
      for (const framework of ['builds', 'reports'])
        expect(explain({ ...end, at, ordinal: end.trace.ordinalAt(at) }, { framework }).facts.how).not.toBe('passed')
  })

  const STUBBORN = "trap '' TERM; sleep 9000"
  const app = (more = {}) => submit(2000, { id: '/web', cmd: STUBBORN, taskKillGracePeriodSeconds: 100, ...more })
  const destroy = ask(30_000, 'destroyApp', WEB)
  it.each([
    ['an app', [app(), destroy]],
    ['a container', [app({ container: { type: 'DOCKER', docker: { image: 'web' } } }), destroy]],
    ['a pod', [pod(1, STUBBORN), ask(30_000, 'request', { method: 'DELETE', path: '/v2/pods/web' })]],
  ])('tells a lost kill from %s that ignores it', (_, actions) => {
    const lose = act(20_000, 'loseNext', { from: 'master', to: 'n', name: 'KillTaskMessage', count: 9 })
    const withDisk = [agents(1, 'cpus:4;mem:4096;disk:1000')]
    expect(answer(cluster(withDisk, actions), '/web').en).toContain('must stop, and has not ended yet')
    expect(answer(cluster(withDisk, [...actions, lose]), '/web').en).toContain('the kill has not reached it')
  })

  it('is the limit of a team that has used it up, also in a full cluster', () => {
    const team = (id: string, startAtMs: number) => batch(id, [{ id, count: 3, cpus: 2 }], { role: id, startAtMs })
    const document = cluster([agents(1)], [], {
      ...frameworks(team('prod', 0), team('dev', 5000)),
      ...quota('prod', 'cpus:2'),
    })
    expect(['prod', 'dev'].map((id) => answer(document, id).why)).toEqual(['QuotaLimit', 'ClusterFull'])
  })

  it('names the executor’s part of what a pod needs', () => {
    expect(answer(cluster([agents(1)], [pod(4, 'serve')]), '/web').facts).toMatchObject({
      needed: '4.1',
      forExecutor: '0.1',
    })
  })
})

it.each([
  ['./start; sleep 5', true],
  ['sleep infinity', false],
])('says whether it only assumes that “%s” keeps running', (cmd, assumes) => {
  const { en } = answer(cluster([agents(1)], [submit(2000, { id: '/web', cmd })]), '/web')
  expect(en.includes('is assumed to keep running')).toBe(assumes)
})

describe('a forecast', () => {
  it('tells the replacement of an unhealthy instance, and no fix takes the credit for a mere restart', () => {
    const { en, fixes } = answer(read('check-passes'), '/web', FULL_BUDGET)
    expect(en).toContain('an unhealthy instance is killed to be replaced, and /web has 1 of 1 healthy at 58.1 s.')
    expect(fixes).toEqual([])
  })

  it.each([
    ['next-attempt', 85.6],
    ['fix-time', 17.1],
  ])('tells the loop in %s without the time of its next attempt, and has the next attempt as data', (name, seconds) => {
    const { en, next } = answer(read(name), '/api', ONLY_NEXT)
    expect(en).toMatch(/\nIf you do nothing, \/api is down from [\d.]+ s to [\d.]+ s, and again and again after that/)
    expect(next.outcome).toBe('retries')
    expect(next.atMs / 1000).toBeCloseTo(seconds, 1)
  })

  it.each([
    [0, true],
    [9, false],
  ])('tells a loop of BCS only if its restarts never run out: maxtimes %i', (maxtimes, loops) => {
    const spec = { procName: 'game', startCmd: './up', pidFile: '/run/pid', simulate: { runMs: 8000, exitCode: 2 } }
    const process = {
      kind: 'process',
      metadata: { name: 'game' },
      restartPolicy: { policy: 'OnFailure', interval: 30, maxtimes },
      spec,
    }
    const document = cluster(
      [agents(1, 'cpus:4;mem:4096;disk:1000')],
      [act(2000, 'submitProcess', { framework: 'bcs', process })],
      { ...frameworks({ id: 'bcs', kind: 'bcs' }), untilMs: 35_000 },
    )
    expect(answer(document, 'game', ONLY_NEXT).en.includes('again and again')).toBe(loops)
  })

  it.each([
    ['dead-split', '4 at a time.'],
    ['queue-gain', '5 at a time.'],
  ])('of the queue in %s: %s', (name, text) => expect(answer(read(name), 'reports', ONLY_NEXT).en).toContain(text))
})

describe('the first fix', () => {
  const firstFix = (document, id: string) => /^- (.*)$/m.exec(answer(document, id, ONLY_FIXES).en)?.[1]

  it.each([
    ['fix-time', '/api', /^Give it 384 MB of memory: 1 of 1 is running within 2 s$/],
    ['spread', '/ledger', /^Add an agent with zone east, .*: all 8 are running within a second$/],
    ['bothroles', '/ledger', /^Also accept resources of role edge: all 6 are running within 2 s$/],
    ['idle', 'blue', /^Have red suppress offers while idle: all 9 are running within 6 s$/],
    [
      'bcsfit',
      'ledger',
      /^Lower ledger from 2 CPUs to 1.99 CPUs, and delete and resubmit it: 2 of 2 .* ledger is down from/,
    ],
    ['bcs-quota', 'arena', /^Raise the limit .* delete and resubmit it: all 4 .* arena is down from/],
  ])('in %s', (name, id, text) => expect(firstFix(read(name), id)).toMatch(text))

  it('adds an agent to the smallest group of a GROUP_BY without a number', () => {
    const document = read('spread')
    document.actions[0].app.constraints = [['zone', 'GROUP_BY']]
    expect(firstFix(document, '/ledger')).toMatch(/zone east, .* all 8 /)
  })

  it('adds an agent to each group that is short', () => {
    const document = read('spread')
    document.agents.push({ id: 'small', resources: 'cpus:3;mem:8192', attributes: { zone: 'north' } })
    Object.assign(document.actions[0].app, { instances: 12, constraints: [['zone', 'GROUP_BY', '3']] })
    expect(firstFix(document, '/ledger')).toMatch(/^Add 2 agents.* all 12 /)
  })

  it('lets an idle framework revive if it has tasks later', () => {
    const document = read('idle')
    document.frameworks[0].tasks.push({ id: 'late', atMs: 500_000 })
    expect(answer(document, 'blue', ONLY_FIXES).fixes[0].change).toEqual([
      { op: 'add', path: '/frameworks/0/suppressWhenIdle', value: true },
    ])
  })
})

it('stops the running instances for a smaller request, whose update would hang behind them', () => {
  const document = cluster([agents(1)], [submit(2000, { id: '/web', cpus: 1, instances: 6 })])
  expect(answer(document, '/web', ONLY_FIXES).en).toMatch(
    /to 0.6 CPUs, and let upgrades stop all old instances first \(minimumHealthCapacity 0\): all 6 .* \/web is down from/,
  )
})

describe('a fix of an app with a volume', () => {
  const container = { type: 'MESOS', volumes: [{ containerPath: 'data', mode: 'RW', persistent: { size: 100 } }] }
  const textFor = (app: object) => {
    const marathon = frameworks({ id: 'marathon', kind: 'marathon', role: 'db' })
    const actions = [submit(2000, { id: '/web', container, ...app })]
    return answer(cluster([agents(1, 'cpus:4;mem:4096;disk:1000')], actions, marathon), '/web', ONLY_FIXES).en
  }

  it.each([
    ['is an update if the size stays', { constraints: [['rack', 'IS', 'b']] }, /rack IS b: 1 of 1/],
    ['creates it anew for another size', { cpus: 5 }, /4 CPUs, and delete and resubmit it: 1 of 1 [^;]*$/],
    [
      'comes last if it loses data',
      { cpus: 3, instances: 2 },
      /agent.*\n.*resubmit it: .* empty persistent volume, without the old data$/,
    ],
  ])('%s', (_, app, text) => expect(textFor(app)).toMatch(text))
})

it('submits a refused app again, corrected', () => {
  const document = cluster([agents(1)], [submit(2000, { id: '/web', mem: '2GB' })])
  expect(answer(document, '/web', ONLY_FIXES).en).toContain('Set mem to 2048, and resubmit it: 1 of 1')
})

it('forecasts the loss of a batch job’s tasks, and no end of its wait', () => {
  const team = frameworks(batch('team', [{ id: 'job', count: 4, cpus: 2 }]))
  const document = cluster([agents(2)], [act(20_000, 'powerOff', { agent: 'n-1' })], team)
  expect(answer(document, 'team', ONLY_NEXT).en).toMatch(/If you do nothing, 2 tasks are lost for good at 105\.\d s/)
})

it.each([
  ['runs', (tasks) => tasks, 'is not waiting'],
  ['is between two attempts', () => [], 'it may be between two attempts, or deleted'],
])('counts a dump’s failed tasks of an app that %s', (_, keep, status) => {
  const dump = read('history')
  dump.frameworks[0].tasks = keep(dump.frameworks[0].tasks)
  const document = { ...scenarioFromFiles([{ name: 'state', found: recognise(dump) }]).document, untilMs: 20_000 }
  expect(isKnown({ app: '/ledger' }, document, momentOf(document, 0).trace)).toBe(true)
  expect(answer(document, '/ledger').en).toMatch(new RegExp(`${status}.*\n4 of its tasks failed before the dump`))
  expect(answer(document, 'marathon').failedInDump).toBe(4)
})

it('a summary does not repeat a line’s cause below it', () => {
  const { overview, end } = readChapters(read('always-first'))
  const lines = summaryLines(overview, end, ' ').filter((line) => line.includes('its offer has not come yet'))
  expect(lines).toEqual([expect.stringContaining('builds is waiting'), expect.stringContaining('reports is waiting')])
})
