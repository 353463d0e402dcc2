/** Runs in which a line of the summary once claimed too much, each with variants of the same kind. */
import { wordsFor } from '#content/locales/allLanguages.ts'
import { summaryOverviewOf } from '#narration/contest/summaryOverview.ts'
import { act, cluster, submit } from '#narration/chapters/chapters.fixture.ts'
import { overviewOfRun, scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { summaryLines } from '#narration/chapters/summary.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { savedRun } from './seeds.fixture.ts'

const plain = (text: string): string => text.replaceAll('\u00a0', ' ')
const AGENT = { agent: 'agent-1' }

/** A saved run, in which `changes` replace the actions at their indexes. Null removes one. */
function saved(name: string, changes: Record<number, object | null> = {}) {
  const { document } = savedRun(`summaries/${name}`)
  return { ...document, actions: Object.assign(document.actions, changes).filter(Boolean) }
}

/** As the command prints it. A line's details follow it after ` | `. */
function summary(document): string {
  const scenario = scenarioOf(document)
  const { trace } = simulate(scenario)
  const lines = summaryLines(summaryOverviewOf(trace, scenario, wordsFor('en', 'chapters')), trace.count - 1, ' ')
  return plain(lines.join('\n'))
    .replaceAll(/\n {8,}/g, ' | ')
    .replaceAll(/ {2,}/g, ' ')
}

/** The last line of the page's list. */
function lastInPage(document): string {
  const { label, result } = overviewOfRun(document).chapters.at(-1)
  return plain(`${label}: ${result}`)
}

function submitPod(instances: number, cpus: number) {
  const containers = ['a', 'b'].map((name) => ({
    name,
    exec: { command: { shell: './serve' } },
    resources: { cpus, mem: 64 },
  }))
  const body = { id: '/db', scaling: { kind: 'fixed', instances }, containers }
  return act(5000, 'request', { method: 'POST', path: '/v2/pods', body })
}

describe('after a rollback', () => {
  it('the version that still serves has its number', () => {
    expect(summary(saved('rollback-old'))).toContain('(3 of 3 serving, still on version 2)')
    expect(lastInPage(saved('rollback-old'))).toBe('Roll back /web: 3 of 3 serving, still on version 2')
  })

  it('its instances are not called old', () => {
    const cut = { atMs: 56_000, do: 'cutLink', between: ['master', 'agent-2'] }
    const text = summary({ ...saved('rollback-old', { 3: cut }), untilMs: 90_000 })
    expect(text).toContain('2 of them are on agent-2, which the master cannot reach.')
    expect(text + summary(saved('rollback-old'))).not.toContain('old instance')
  })

  it('so have both versions of a half-finished upgrade', () => {
    const upgradeStrategy = { minimumHealthCapacity: 1, maximumOverCapacity: 0.1 }
    const document = saved('rollback-old', {
      1: act(30_000, 'updateApp', { app: { id: '/web', cmd: './serve --v2', upgradeStrategy } }),
      2: act(44_000, 'cancelDeployment', { app: '/web' }),
    })
    expect(summary({ ...document, untilMs: 50_000 })).toContain('(3 of 3 serving, still on versions 1 and 2)')
  })
})

describe('a task that survives the crash of its agent', () => {
  it.each([
    ['is made to fail', {}],
    ['exits by itself', { 0: submit(5000, { id: '/db', cmd: 'sleep 23; exit 1' }), 2: null }],
    ['is part of a pod', { 0: submitPod(1, 0.4) }],
  ])('and then %s is no victim of that crash', (_, changes) => {
    expect(summary(saved('crash-blamed', changes))).toMatch(
      /^ ?20.0 s The agent process on agent-1 crashes\. .* still running on that agent\. The master loses its connection to agent-1\. \|/m,
    )
  })

  it('fails only once', () => {
    expect(summary(saved('crash-blamed'))).toMatch(
      /\n52.9 s A new instance of \/db is running on agent-1 \(took 1.1 s\)$/,
    )
  })
})

it.each(['markAgentGone', 'unregisterAgent'])('batch tasks that are lost by %s are not counted as running', (name) => {
  const text = summary(saved('lost-still-run', { 0: { atMs: 30_000, do: name, ...AGENT } }))
  expect(text).toMatch(/batch loses 2 tasks on agent-1: .* It is running: 2 on agent-2, 2 on agent-3 \(2 lost\)$/)
})

describe('a deployment that a fault has interrupted', () => {
  it('has no duration', () => {
    expect(summary(saved('upgrade-took'))).toMatch(
      /\n71.1 s Version 2 of \/web is running: 2 on agent-2, 2 on agent-3$/,
    )
    expect(lastInPage(saved('upgrade-took'))).not.toMatch(/after|21\.1/)
  })

  it('nor has a restart', () => {
    const text = summary(saved('upgrade-took', { 1: act(40_000, 'restartApp', { app: '/web' }) }))
    expect(text).toMatch(/\n71.1 s 2 new instances of \/web are running on agent-2$/)
  })
})

it('the loss of a power failure is not told again after the reboot', () => {
  expect(summary(saved('second-loss'))).toContain(
    '\n86.3 s Version 2 of /web is running: 1 on agent-1, 1 on agent-2, 1 on agent-3 |',
  )
  expect(lastInPage(saved('second-loss'))).toMatch(/^Marathon learns that 1 instance of \/web had ended at 42 s: /)
})

it('an app that its group drops is gone when its last task is', () => {
  expect(summary(saved('gone-took'))).toContain('20.0 s /g/old is gone (took 57 ms)\n')
})

it('a wait is not described by the count of its last instant', () => {
  expect(summary(saved('last-instant'))).toContain('30.0 s late is waiting: no agent has 1 CPU free [30.0–71.0 s]')
})

it('a wait keeps its cause if a later action changes nothing', () => {
  expect(summary(saved('cause-replaced'))).toContain(
    '40.8 s /pg is waiting: agent-1 is back as a new agent, and Marathon is still waiting for the old one (0 of 1 serving)',
  )
})

describe('a summary', () => {
  const web = submit(5000, { id: '/web', instances: 3 })
  const powerOff = (atMs: number, agent: string) => ({ atMs, do: 'powerOff', agent })

  it('explains the missed pings once, and only if they matter', () => {
    const twice = summary(cluster([web, powerOff(20_000, 'agent-1'), powerOff(30_000, 'agent-2')]))
    expect(twice.match(/A dead host closes no connection/g)).toHaveLength(1)
    expect(summary(saved('second-loss'))).not.toContain('A dead host')
  })

  it('says why an upgrade has stalled', () => {
    const upgradeStrategy = { minimumHealthCapacity: 0.5, maximumOverCapacity: 0 }
    const healthChecks = [{ protocol: 'HTTP', portIndex: 0, intervalSeconds: 5, timeoutSeconds: 2 }]
    const app = submit(5000, { id: '/web', instances: 2, upgradeStrategy, healthChecks })
    const update = act(30_000, 'updateApp', { app: { id: '/web', cmd: './serve --v2' } })
    const frameworks = [{ id: 'marathon', kind: 'marathon', asImplemented: true }]
    expect(summary({ ...cluster([app, update]), frameworks })).toContain(
      'its upgrade may start no extra instance, and stops no old one',
    )
  })

  it('quotes a refusal once', () => {
    const text = summary(saved('upgrade-took', { 2: act(45_000, 'scaleApp', { app: '/web', instances: 2 }) }))
    expect(text).toContain("App is locked by one or more deployments. | Override with the option '?force=true'.")
  })
})

describe('a line that covers a period', () => {
  it('has no count of its last instant', () => {
    expect(summary(saved('last-count'))).toContain('it has not passed its health check. [40.0–72.0 s]')
    expect(overviewOfRun(saved('last-count')).chapters[2].result).toBe('waited: it has not passed its health check')
  })

  it('dates a full count whose versions have changed', () => {
    expect(
      summary({
        ...saved('last-count', {
          1: act(40_000, 'updateApp', {
            app: {
              id: '/shop',
              cmd: './serve --v2',
              constraints: [],
              upgradeStrategy: { minimumHealthCapacity: 1, maximumOverCapacity: 0.1 },
            },
          }),
          2: null,
        }),
        untilMs: 65_000,
      }),
    ).toContain('(3 of 3 serving, 2 old and 1 new from 56.1 s)')
  })

  it('is printed when its app is gone', () => {
    expect(summary(saved('gone-late'))).toMatch(
      /\n102.0 s The master restarts.*\n105.1 s \/old is gone \(took 80.1 s\)$/,
    )
  })

  it('does not end a leftover with its deployment', () => {
    expect(summary(saved('deleted-behind-cut'))).toContain(
      '30.0 s Destroy /web. It has 1 instance serving at 105.1 s, but should have none. | That instance is on agent-2, which the master cannot reach. /web had too many instances serving until 236 s.\n',
    )
  })

  it('nor that of a deleted group', () => {
    const [{ app }] = saved('deleted-behind-cut').actions
    const document = saved('deleted-behind-cut', {
      0: act(5000, 'submitGroup', { group: { id: '/g', apps: [{ ...app, id: 'web' }] } }),
      2: act(30_000, 'request', { method: 'DELETE', path: '/v2/groups/g' }),
    })
    expect(summary(document)).toMatch(
      /\n ?30.0 s \/g\/web has 1 instance serving, but should have none \| .* serving until 236 s\.\n/,
    )
  })
})

it('a wait that has ended still names the host that was full', () => {
  expect(summary(saved('full-host'))).toContain(
    '[20.0–89.9 s] | agent-1 would be allowed, but does not have 1 CPU free.\n',
  )
})

it.each([
  ['strategy-and-dead-host', 'from 40 s to 151.1 s'],
  ['last-count', 'from 40 s on'],
])('the upgrade strategy is not blamed for the wait for a dead host: %s', (name, period) => {
  const text = summary(saved(name))
  expect(`${text}\n`).toContain(`/shop had only 2 of 3 instances ${period}.\n`)
  expect(text).toContain('| The upgrade strategy let Marathon kill 1 old instance before a new one was ready.')
})

it('a job that ends is named while a later one runs', () => {
  const text = summary(saved('two-jobs'))
  expect(text).toContain('ran past their time limits. Job “test” of ci has no tasks left: all failed.')
  expect(text).toContain('0.0 s ci is running: 2 tasks on agent-2')
})

it('a time limit has no grace period', () => {
  const { chapters, overview, end } = overviewOfRun(saved('time-limit'))
  const labels = chapters.flatMap(({ id }) => overview.bodyAt(id, end).rows.map(({ label }) => label))
  expect(summary(saved('time-limit')) + labels.join()).not.toContain('SIGKILL')
})
