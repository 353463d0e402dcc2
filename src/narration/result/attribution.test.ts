// @module-tag long
import { describe, expect, it } from 'vitest'
import { soleCause } from '#facts/history/causes.ts'
import { lossesOf } from '#facts/history/damage.ts'
import { historyOf } from '#facts/history/history.ts'
import { cluster, read } from '../chapters/chapters.fixture.ts'
import { after, pauseAfter, resultOf, resultOfCase, START, submit } from './result.fixture.ts'
import { submitProcess } from '#verification/truth/userCluster.fixture.ts'

const on = (name: string, agent: string) => ({ do: name, agent })
const link = (name: string) => ({ do: name, between: ['master', 'agent-1'] })
const pinned = (id: string, agent: string) => submit(id, { constraints: [['hostname', 'LIKE', agent]] })
const spread = submit('/web', { instances: 3, constraints: [['hostname', 'UNIQUE']] })
const timed = (actions) =>
  Object.entries(actions).flatMap(([s, some]) => some.map((one) => ({ ...one, atMs: s * 1000 })))

/** `actions` are listed by their second. */
function resultAtSecond(second: number, actions) {
  const { trace, scenario } = read(cluster(timed(actions), second * 1000 + 1))
  return resultOf({ trace, scenario, at: second * 1000, ordinal: trace.ordinalAt(second * 1000) })
}

it('does not give a duration for an outage that has only just begun', () => {
  const apps = [pinned('/web', 'agent-1'), pinned('/db', 'agent-1')]
  const { lines } = resultAtSecond(20, { 5: apps, 20: [on('powerOff', 'agent-1')] })
  expect(lines).toContain('/db: just went down')
})

describe('the damage of another action', () => {
  const twoFaults = {
    5: [spread, pinned('/db', 'agent-1')],
    20: [on('powerOff', 'agent-1')],
    30: [on('powerOff', 'agent-2')],
  }

  it('shares one heading, and gives the count of an app only once', () => {
    const { lines } = resultAtSecond(40, twoFaults)
    expect(lines.slice(0, 2)).toEqual(['After agent-2 lost power', '/web has only 1 of 3 instances'])
    expect(lines.slice(lines.indexOf('Since agent-1 lost power:')).slice(1, 3)).toEqual([
      '/db: down for 20 s so far',
      '/web: 1 instance still missing',
    ])
  })

  it('keeps the line with the count of each app when the list is cut', () => {
    const apps = ['/a', '/b', '/c', '/d'].map((id) => ({ ...spread, app: { ...spread.app, id } }))
    const { result } = resultAtSecond(36, { ...twoFaults, 5: apps, 35: [on('deactivateAgent', 'agent-3')] })
    const counted = result.others.filter(({ text }) => text === 'only 1 of 3 serving').map(({ name }) => name)
    expect(counted.toSorted()).toEqual(['/a', '/b', '/c', '/d'])
  })

  it('keeps the present trouble of each listed app when the list is cut', () => {
    const ids = ['/a', '/b', '/c', '/d']
    const { result } = resultAtSecond(260, {
      5: ids.map((id) => submit(id)),
      20: [on('powerOff', 'agent-1')],
      130: [{ do: 'cutLink', between: ['master', 'agent-2'] }],
      250: [on('restartAgent', 'agent-1')],
    })
    const named = (pattern) => result.others.flatMap(({ name, text }) => (pattern.test(text) ? name : [])).toSorted()
    expect([named(/; was down .* repaired fault$/), named(/^now 2 serving instead of 1/)]).toEqual([ids, ids])
  })

  it('is not the doing of a change to the app', () => {
    const restart = { do: 'restartApp', framework: 'marathon', app: '/db' }
    const { lines } = resultAtSecond(40, { ...twoFaults, 30: [restart] })
    expect(lines.slice(0, 3)).toEqual([
      'After /db was restarted',
      '/db is still down',
      'Since agent-1 lost power, it has been down for 20 s. The master still counts 1 as serving.',
    ])
  })

  it('does not hide that a new version is unhealthy', () => {
    const app = {
      id: '/web',
      env: { MESOSCOPE_HEALTHY_AFTER: 'never' },
      healthChecks: [{ protocol: 'TCP', portIndex: 0 }],
    }
    const update = { do: 'updateApp', framework: 'marathon', app }
    const { lines } = resultAtSecond(70, {
      5: [submit('/web', { cpus: 4 })],
      20: [on('powerOff', 'agent-1')],
      30: [update],
    })
    expect(lines[1]).toMatch(/^Version 2 of \/web is (?:unhealthy|not healthy yet)$/)
    expect(lines[lines.indexOf('Since agent-1 lost power:') + 1]).toBe('/web: down for 50 s so far')
  })

  it('is listed if it has ended after the action', () => {
    const healthChecks = [{ protocol: 'TCP', portIndex: 0, intervalSeconds: 2 }]
    const db = submit('/db', { env: { MESOSCOPE_HEALTHY_AFTER: '8' }, healthChecks })
    const document = cluster(
      timed({ 5: [db], 20: [on('drainAgent', 'agent-1')], 24: [on('powerOff', 'agent-1')] }),
      200_000,
    )
    const { lines } = pauseAfter(document, 24_000)
    expect(lines[0]).toBe('After agent-1 lost power')
    expect(lines[lines.indexOf('After the request to drain agent-1:') + 1]).toMatch(/^\/db: was down for/)
  })

  it('is left out if it had ended before', () => {
    const web = after(START, submit('/web', { instances: 3 }), on('drainAgent', 'agent-3'))
    const healed = after(web, link('cutLink'), link('healLink'))
    expect(healed.lines[1]).toBe('/web stayed up, but had 3 duplicate instances')
    expect(after(healed, on('reactivateAgent', 'agent-3')).lines.join()).not.toContain('/web')
  })
})

describe('a surplus', () => {
  const pair = submit('/web', { instances: 2, constraints: [['hostname', 'UNIQUE']] })
  const cut = { 5: [pair], 20: [link('cutLink')] }
  const resultOfLast = (actions) => pauseAfter(cluster(timed(actions), 400_000), timed(actions).at(-1).atMs)

  it('stays with its cut when a later fault leaves an instance without a replacement', () => {
    const { lines } = resultOfLast({ ...cut, 130: [on('crashAgent', 'agent-2')] })
    expect(lines[2]).toMatch(/^Since the link between the master and agent-1 was cut, .* 3 serving instead of 2\./)
  })

  it.each([
    ['returns without a replacement', { 130: [on('crashAgent', 'agent-2')], 230: [on('restartAgent', 'agent-2')] }],
    ['is shut down at once', { 130: [on('markAgentGone', 'agent-2')] }],
  ])('does not make a duplicate of an instance that %s', (_, later) => {
    const second = { ...pair, app: { ...pair.app, id: '/api' } }
    const { result } = resultOfLast({ ...cut, 5: [pair, second], ...later })
    expect(result.others.length).toBeGreaterThan(0)
    expect(
      result.others
        .flatMap((line) => line.parts ?? line)
        .filter(({ isInherited, text }) => !isInherited && text.includes('duplicate')),
    ).toEqual([])
  })

  it('is not over when its agent returns, if BCS cannot stop the process', () => {
    const actions = timed({ 5: [submitProcess('game', 2)], 20: [link('cutLink')], 125: [link('healLink')] })
    const document = { ...cluster(actions, 400_000), frameworks: [{ id: 'bcs', kind: 'bcs' }] }
    expect(pauseAfter(document, 125_000).lines).toContain('game: 3 serving instead of 2')
  })

  it('does not keep a later action on that BCS process from its result', () => {
    const actions = timed({ 5: [submitProcess('game', 2)], 20: [link('cutLink')], 125: [link('healLink')] })
    const healed = pauseAfter({ ...START.document, frameworks: [{ id: 'bcs', kind: 'bcs' }], actions }, 125_000)
    const { result } = after(healed, { do: 'failTask', task: historyOf(healed).tasks.at(-1).id })
    expect(result.detail).toContain('agent-1 was cut, game has too many instances: 3 serving instead of 2')
  })
})

it('names the new instances that are not healthy while the rest of an upgrade waits for a host', () => {
  const app = {
    id: '/web',
    env: { MESOSCOPE_HEALTHY_AFTER: 'never' },
    healthChecks: [{ protocol: 'TCP', portIndex: 0 }],
  }
  const update = { do: 'updateApp', framework: 'marathon', app }
  const { lines } = resultAtSecond(160, { 5: [spread], 20: [on('powerOff', 'agent-1')], 130: [update] })
  expect(lines[1]).toBe('Version 2 of /web is waiting')
  expect(lines.join(' ')).toContain('2 new instances are running, but not healthy yet.')
})

it('gives a loss to the action that was aimed at its task, not to the last one', () => {
  const kill = { do: 'killTask', framework: 'marathon', task: '/db' }
  const db = submit('/db', { env: { MESOSCOPE_SHUTDOWN: '2' } })
  const now = resultAtSecond(40, { 5: [db], 20: [kill], 21: [on('powerOff', 'agent-3')] })
  expect(lossesOf(now, historyOf(now).workloads[0]).map(({ candidates }) => soleCause([candidates]).action.do)).toEqual(
    ['killTask'],
  )
})

describe('a host that fails while the master is down', () => {
  const actions = { 5: [spread], 20: [{ do: 'crashMaster' }], 21: [on('powerOff', 'agent-1')] }

  it('is still counted by Marathon, not by the master', () => {
    expect(resultAtSecond(23, actions).result.detail).toBe('Marathon still counts 3 as serving.')
  })

  it('has no phase that claims to be the whole time so far', () => {
    const restart = { do: 'restartApp', framework: 'marathon', app: '/db' }
    const down = resultAtSecond(60, {
      ...actions,
      5: [pinned('/db', 'agent-1')],
      30: [{ do: 'restartMaster' }],
      59: [restart],
    })
    expect(down.result.phases.map(({ kind }) => kind)).toContain('unnoticed')
    expect(down.lines.join()).not.toContain('so far')
  })
})

it('does not end the bar with a start while another instance is waiting', () => {
  const app = submit('/web', { instances: 4, cpus: 2, container: { type: 'DOCKER', docker: { image: 'web' } } })
  const document = cluster(timed({ 5: [app, pinned('/db', 'agent-3')], 60: [on('powerOff', 'agent-1')] }), 300_000)
  const { result } = pauseAfter(document, 60_000)
  expect(result.headline).toBe('/web has only 3 of 4 instances')
  expect(result.phases.map(({ kind }) => kind)).toEqual(['notice', 'room'])
})

it('names the cause of a surplus that an updated app already had, and gives its count once', () => {
  const update = { do: 'updateApp', framework: 'marathon', app: { id: '/web', cmd: 'serve 2' } }
  const { result } = after(START, submit('/web', { instances: 2 }), link('cutLink'), update)
  expect(result.headline).toMatch(/^Version 2 of \/web is running after \d/)
  expect(result.detail).toContain(
    'Since the link between the master and agent-1 was cut, /web has too many instances: 4 serving instead of 2',
  )
  expect(result.chapter.result).toMatch(/^4 serving instead of 2, 2 old and 2 new \(at [\d.]+\ss\)$/)
  expect(result.others).toEqual([])
})

it('does not give a recovery to a message that was never lost', () => {
  const lose = { do: 'loseNext', from: 'master', to: 'agent-1', name: 'KillTaskMessage' }
  const kill = { do: 'killTask', framework: 'marathon', task: '/db' }
  const db = submit('/db', { env: { MESOSCOPE_SHUTDOWN: '2' } })
  const { lines } = pauseAfter(cluster(timed({ 5: [db], 20: [kill], 21: [lose] }), 200_000), 21_000)
  expect(lines[1]).toBe('No such message has been sent yet')
})

it('has a result for a BCS restart that is too quick for a status update', () => {
  const restart = { do: 'restartProcess', framework: 'bcs', process: 'game' }
  const actions = timed({ 5: [submitProcess('game', 2)], 30: [restart] })
  const { at, lines } = pauseAfter({ ...START.document, frameworks: [{ id: 'bcs', kind: 'bcs' }], actions }, 30_000)
  expect(at).toBeLessThan(40_000)
  expect(lines.slice(0, 2)).toEqual(['After game was restarted', 'game was down for 1 s'])
})

it('has a result for an unhealthy BCS process that nobody checks', () => {
  const actions = timed({ 5: [submitProcess('game', 2)] })
  const started = pauseAfter({ ...START.document, frameworks: [{ id: 'bcs', kind: 'bcs' }], actions }, 5000)
  const sicken = { do: 'setHealth', task: historyOf(started).tasks[0].id, healthy: false }
  expect(after(started, sicken).at).toBeLessThan(120_000)
})

it('names the fault behind a shortfall that the repair of another fault has ended', () => {
  const web = submit('/web', { instances: 2, constraints: [['hostname', 'UNIQUE']] })
  const { result } = after(
    START,
    on('drainAgent', 'agent-3'),
    web,
    on('powerOff', 'agent-1'),
    on('reactivateAgent', 'agent-3'),
  )
  expect(result.headline).toBe('/web has its instances back')
  expect(result.detail).toMatch(/^After agent-1 lost power, \/web was short of instances\. For /)
})

it('names the fault behind a shortfall that a repair has ended only in part', () => {
  const { result } = resultOfCase('reactivation-after-power-off')
  expect(result.headline).toBe('/web has only 1 of 2 instances')
  expect(result.detail).toMatch(/^After agent-1 lost power, \/web was short of instances\./)
})

it('does not give a recovery to a cut on another host', () => {
  const { lines } = resultOfCase('cut-during-recovery')
  expect(lines[1]).toBe('The link works in one direction only')
  expect(lines.slice(-2)).toEqual(['After an instance of proc-1 on agent-1 failed:', 'proc-1: was down for 9.4 s'])
})

it('does not give a crash loop to an update that has not ended it', () => {
  expect(resultOfCase('fruitless-update-of-crash-loop').lines.slice(1, 3)).toEqual([
    'Version 2 of /db keeps failing',
    '/db is still down. Since /db was submitted, it has been down for 47 s.',
  ])
})

it('names the fault of another app that has recovered since the action', () => {
  expect(resultOfCase('reconciliation-during-recovery').lines.join('\n')).toContain(
    'After agent-1 lost power:\nproc-0: was degraded for 16 s',
  )
})

it('gives a surplus to the cut, although pings were lost before it', () => {
  const { result } = resultOfCase('lost-message-before-cut')
  expect(result.headline).toBe('proc-0 has 3 instances instead of 2')
  expect(result.others).toEqual([])
})
