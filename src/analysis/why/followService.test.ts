// @module-tag long
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { answerAt } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'
import { cluster, submit } from './incidents.fixture.ts'
import { agents, ask } from './retold/table.fixture.ts'

const BUDGET = { ...FULL_BUDGET, nextEvents: 3000 }
const read = (name: string) =>
  JSON.parse(readFileSync(new URL(`__cases__/service/${name}.json`, import.meta.url), 'utf8'))

function answer(document, seconds: number, app = '/web', budget = BUDGET) {
  const result = answerAt(typeof document === 'string' ? read(document) : document, seconds, { app }, budget)
  expect(result.en + result.zh).not.toMatch(/[{}]|undefined/)
  const en = result.en.replaceAll('\u00a0', ' ')
  return { ...result, en, fixLines: en.split('\n').filter((line) => line.startsWith('- ')) }
}

describe('a forecast', () => {
  it('does not finish an upgrade whose old instances keep serving', () => {
    const { en, fixLines, finalService, upgradeEndsAtMs } = answer('upgrade-forecast', 50)
    expect(en).toContain(
      'If you do nothing, 4 instances are serving instead of 2 at 110.4 s; 2 old instances keep serving on agent-1, which the master cannot reach.',
    )
    expect(en).not.toMatch(/finishes|For now|do not want to wait/)
    expect(fixLines).toEqual(['- Repair the link and restart agent-1: the 2 new instances are healthy within 17 s'])
    const remains = [{ kind: 'old', count: 2, cutOffOn: ['agent-1'] }]
    expect(finalService).toEqual({ fromMs: 110_371, serving: 4, wanted: 2, remains })
    expect(upgradeEndsAtMs).toBeCloseTo(110_400, -2)
  })

  // At 100 s, Marathon gives the instance up before a repair can stop it.
  it.each([
    [50, 11],
    [100, 10],
  ])('does not end a deletion whose instance keeps serving: at %i s', (seconds, duration) => {
    const { en, fixLines } = answer('delete-forecast', seconds)
    expect(en).toContain(
      'it does not stop completely; 1 surplus instance keeps serving on agent-2, which the master cannot reach.\nThis change helps',
    )
    expect(fixLines).toEqual([`- Repair the link between master and agent-2: no instance is left within ${duration} s`])
  })

  const withFault = (name: string, fault: string) => {
    const document = read(name)
    const replace = (action) => ({ atMs: action.atMs, do: fault, agent: action.between[1] })
    return { ...document, actions: document.actions.map((one) => (one.do === 'cutLink' ? replace(one) : one)) }
  }

  it('says when the leftover on a crashed agent stops', () => {
    const { en, finalService } = answer(withFault('delete-forecast', 'crashAgent'), 50)
    expect(en).toContain(
      'it does not stop completely at first; 1 surplus instance keeps serving on agent-2, which the master cannot reach, until 920 s.',
    )
    expect(finalService.remains).toMatchObject([{ kind: 'surplus', untilMs: expect.closeTo(920_000, -3) }])
  })

  it('does not date the end of an instance that has died already', () => {
    const { en } = answer(withFault('delete-forecast', 'powerOff'), 50)
    expect(en).toContain('If you do nothing, the wait ends at 105.1 s.')
    expect(en).not.toContain('no instance is left')
  })

  it('does not credit a scale-down with the effect of a repair', () => {
    expect(answer('scale-credit', 40, '/web', { ...BUDGET, maxRuns: 0 }).en).toContain(
      'With the scenario’s later actions, only the 2 wanted instances are serving at 150 s.',
    )
  })
})

describe('a fix', () => {
  it('repairs both links first, and counts the surplus that one repair leaves', () => {
    const { en, fixLines } = answer('one-link', 50)
    expect(en).toContain(
      'If you do nothing, 3 instances are serving instead of 2 at 105.4 s; 2 instances (1 too many) keep serving on agent-1 and agent-2, which',
    )
    expect(fixLines).toEqual([
      '- Repair the link between master and agent-1, and repair the link between master and agent-2: the master can reach all its instances again within a second',
      '- Repair the link between master and agent-1: 3 instances are serving instead of 2 within 57 s; 1 surplus instance keeps serving on agent-2, which the master cannot reach',
      '- Repair the link between master and agent-2: 3 instances are serving instead of 2 within 57 s; 1 surplus instance keeps serving on agent-1, which the master cannot reach',
    ])
  })

  it('is done only when the surplus has stopped', () => {
    const { fixLines, fixes } = answer('wait-ends', 60)
    expect(fixLines).toEqual(['- Restart the master: only the wanted instance is serving within 26 s'])
    expect(fixes[0].finalService.fromMs).toBeCloseTo(85_000, -3)
  })

  it('does not count an instance that is being drained', () => {
    expect(answer('doomed-fix', 45).fixLines).toEqual([
      '- Restart agent-1: 2 of 2 are running within 27 s; /web has only 1 of 2 instances from 70 s to 71.1 s',
    ])
  })

  it('says what it changes, and how long that takes', () => {
    const billing = submit(2000, { id: '/billing', cpus: 0.5, mem: 2048, instances: 3 })
    const { fixLines } = answer(cluster([agents(3, 'cpus:4;mem:1024')], [billing]), 80, '/billing')
    expect(fixLines[0]).toBe('- Lower /billing from 2 GB to 1 GB: all 3 are running within a second')
  })

  it('is needed, although the app then meets another obstacle', () => {
    expect(answer('deadend', 60, '/router').en).toContain(
      'Set acceptedResourceRoles to ["*"], and resubmit it: the app is then accepted, but waits for another reason. It needs port 80',
    )
  })
})

describe('the status and the cause', () => {
  const status = (document, seconds: number, app?: string) =>
    answer(document, seconds, app, { ...BUDGET, nextEvents: 0, maxRuns: 0, horizonMs: 0 }).en

  it('do not date a crash loop by its last crash', () => {
    expect(status('loop-since', 55)).toMatch(/^\/web is waiting: 0 of 2 running at 55 s\./)
  })

  it('promise no relaunch without a master', () => {
    expect(status('relaunch-promise', 50)).toMatch(/is assumed to keep running\.$/)
  })

  it('name the master’s wait for a former agent id, which a restart of the app avoids', () => {
    const { en, fixLines } = answer('reboot', 180, '/wiki')
    expect(en).toContain('The restarted master waits 600 s for the former id of node-1 to register again')
    expect(en).not.toContain('has not reached')
    expect(fixLines).toEqual(['- Restart /wiki: 1 of 1 is running within 2 s'])
  })

  it('do not call several returned agents one new agent', () => {
    const document = read('reboot')
    Object.assign(document.actions[0].app, { instances: 2, constraints: [['hostname', 'UNIQUE']] })
    expect(status(document, 180, '/wiki')).toContain('. node-1 is back as a new agent')
  })

  it('do not call an idle agent full because of a role', () => {
    const document = read('rolefree')
    expect(status(document, 60, '/encoder')).not.toContain('0 MB free')
    document.actions[0].app.cpus = 6
    expect(status(document, 60, '/encoder')).toContain('512 MB needed, 0 MB free in the roles that the app accepts')
  })

  it('list several ports as several', () => {
    const app = { id: '/mail', instances: 2, requirePorts: true, ports: [31_025, 31_465, 31_587] }
    const document = cluster([agents(1)], [ask(2000, 'submitApp', { app: { cmd: './relay', ...app } })])
    expect(status(document, 60, '/mail')).toContain('It needs ports 31025, 31465, and 31587, which are in use on n.')
  })
})
