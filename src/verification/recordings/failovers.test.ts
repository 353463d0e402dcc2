import { describe, expect, it } from 'vitest'
import type { FrameworkDocument, ScenarioDocument } from '#model/scenario/document.ts'
import {
  agentRegisters,
  call,
  declines,
  launches,
  mark,
  msg,
  offers,
  overHttp,
  PLACE,
  subscribes,
  differencesOf,
  updates,
  type RecordedLine,
} from './recording.fixture.ts'

const REFUSE_S = 1000
const LEFT = 'cpus:3;mem:4032;ports:[31000-32000]'

/** A framework that launches `sleep 1000` and needs no more offers. */
const RUNNING: readonly RecordedLine[] = [
  ...agentRegisters(800, PLACE),
  ...subscribes(2000, PLACE),
  offers(2003, PLACE, 'O0'),
  ...launches(2006, PLACE, 'O0', 't').map((line) => ('refuse_s' in line ? { ...line, refuse_s: REFUSE_S } : line)),
  ...updates(2050, PLACE, 't', 'TASK_STARTING', 'aa'),
  ...updates(2060, PLACE, 't', 'TASK_RUNNING', 'bb'),
]

function scenario(
  more: Partial<ScenarioDocument>,
  framework: Partial<Extract<FrameworkDocument, { kind: 'batch' }>> = {},
): ScenarioDocument {
  return {
    version: 1,
    agents: [{ id: 'node', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: [
      {
        id: 'plain',
        kind: 'batch',
        startAtMs: 2000,
        checkpoint: true,
        failoverTimeoutMs: 60_000,
        refuseMs: REFUSE_S * 1000,
        tasks: [{ id: 't', cpus: 1, mem: 64, ignoreSigterm: true, killGraceMs: 2000 }],
        ...framework,
      },
    ],
    ...more,
  }
}

describe('a kill with grace', () => {
  it('matches its recording: TASK_KILLING at once, SIGKILL after the grace period, the free resources with the next batch', () => {
    const kill = { task: 't', framework: 'F0000' }
    const lines = [
      ...RUNNING,
      call(5000, PLACE.scheduler, 'KILL', kill),
      msg(5002, 'master', 'agent1', 'KillTaskMessage', kill),
      msg(5004, 'agent1', 'executor(t)', 'KillTaskMessage', kill),
      ...updates(5006, PLACE, 't', 'TASK_KILLING', 'cc'),
      ...updates(7060, PLACE, 't', 'TASK_KILLED', 'dd'),
      offers(7900, PLACE, 'O1'),
      declines(7902, PLACE, 'O1', REFUSE_S),
      { t: 8062, kind: 'link_broken', from: 'executor(t)', to: 'agent1' },
      mark(9500, 'cleanup'),
    ]
    const document = scenario(
      { actions: [{ atMs: 5000, do: 'killTask', framework: 'plain', task: 't' }], untilMs: 12_500 },
      { capabilities: ['TASK_KILLING_STATE'] },
    )
    expect(differencesOf(document, lines)).toEqual([])
  })
})

describe('a scheduler that is killed and returns with its id', () => {
  const lines = [
    ...RUNNING,
    { t: 5001, kind: 'link_broken', from: PLACE.scheduler, to: 'master' },
    {
      t: 5002,
      kind: 'msg',
      from: 'master',
      to: PLACE.scheduler,
      msg: 'FrameworkErrorMessage',
      message: 'Framework disconnected',
    },
    call(8000, 'fw:test2', 'SUBSCRIBE', { fw_name: 'test', framework: 'F0000', roles: ['*'] }),
    msg(8002, 'master', 'fw:test2', 'FrameworkRegisteredMessage', { framework: 'F0000', master: '76d49672' }),
    msg(8003, 'master', 'agent1', 'UpdateFrameworkMessage', { framework: 'F0000' }),
    offers(8004, { ...PLACE, scheduler: 'fw:test2' }, 'O1', LEFT),
    declines(8006, { ...PLACE, scheduler: 'fw:test2' }, 'O1', REFUSE_S),
    mark(9500, 'cleanup'),
  ]
  const document = scenario({
    actions: [
      { atMs: 5000, do: 'crashScheduler', framework: 'plain' },
      { atMs: 8000, do: 'restartScheduler', framework: 'plain' },
    ],
    untilMs: 12_500,
  })

  it('matches its recording', () => {
    expect(differencesOf(document, lines)).toEqual([])
  })

  it('shows planted differences', () => {
    const coverageGaps = lines.filter((line) => line['msg'] !== 'UpdateFrameworkMessage')
    expect(differencesOf(document, coverageGaps).join()).toMatch(/UpdateFrameworkMessage: ours at .* not recorded/)
  })
})

/** Time after the last ping at which the agent re-registers. Source: slave.cpp, pingTimeout. */
const PATIENCE_MS = 75_000

describe('a master without a registry that is restarted', () => {
  it('matches its recording: the agent waits for pings, and the master reports the task that it did not know', () => {
    const back = 802 + PATIENCE_MS + 500
    const known = { task: 't', state: 'TASK_RUNNING', framework: 'F0000', agent: 'S0' }
    const status = { ...known, reason: 'REASON_AGENT_REREGISTERED', source: 'SOURCE_MASTER' }
    const lines = [
      ...RUNNING.map(overHttp),
      { t: 5001, kind: 'link_broken', from: 'master', to: 'agent1' },
      { t: 5001, kind: 'link_broken', from: 'master', to: PLACE.scheduler },
      ...subscribes(7300, PLACE).map((line) => overHttp({ ...line, framework: 'F0000' })),
      msg(back, 'agent1', 'master', 'ReregisterSlaveMessage', {
        agent: 'S0',
        resources: 'cpus:4;mem:4096;ports:[31000-32000]',
        tasks: [{ task: 't', state: 'TASK_RUNNING', framework: 'F0000' }],
      }),
      overHttp(msg(back + 3, 'master', PLACE.scheduler, 'StatusUpdateMessage', status)),
      msg(back + 3, 'master', 'agent1', 'SlaveReregisteredMessage', { agent: 'S0', total_ping_timeout_s: 75 }),
      msg(back + 4, 'master', 'agent1', 'UpdateFrameworkMessage', { framework: 'F0000' }),
      msg(back + 4, 'master.observer', 'agent1', 'PingSlaveMessage', { connected: true }),
      overHttp(offers(back + 5, PLACE, 'O0', LEFT)),
      msg(back + 6, 'agent1', 'master.observer', 'PongSlaveMessage'),
      msg(back + 7, 'agent1', 'master', 'UpdateSlaveMessage', { agent: 'S0' }),
      overHttp(declines(back + 7, PLACE, 'O0', REFUSE_S)),
      mark(back + 3000, 'cleanup'),
    ]
    const document = scenario(
      {
        master: { registry: 'in_memory', detector: 'standalone' },
        actions: [
          { atMs: 5000, do: 'crashMaster' },
          { atMs: 7000, do: 'restartMaster' },
        ],
        untilMs: back + 6000,
      },
      { api: 'v1' },
    )
    expect(differencesOf(document, lines)).toEqual([])
  })
})
