import { describe, expect, it } from 'vitest'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import {
  agentRegisters,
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

/** `mesos-execute --command="sleep 2"`. Source: cli/execute.cpp. */
const EXECUTE: readonly RecordedLine[] = [
  ...agentRegisters(800, PLACE),
  ...[
    ...subscribes(2300, PLACE),
    offers(2303, PLACE, 'O0'),
    ...launches(2306, PLACE, 'O0', 'sleeper'),
    ...updates(2350, PLACE, 'sleeper', 'TASK_STARTING', 'aa'),
    ...updates(2360, PLACE, 'sleeper', 'TASK_RUNNING', 'bb'),
    ...updates(4410, PLACE, 'sleeper', 'TASK_FINISHED', 'cc'),
  ].map(overHttp),
  { t: 2303, kind: 'http_event', from: 'master', to: PLACE.scheduler, event: 'HEARTBEAT' },
  { t: 4416, kind: 'link_broken', from: PLACE.scheduler, to: 'master' },
  msg(4419, 'master', 'agent1', 'ShutdownFrameworkMessage', { framework: 'F0000' }),
  msg(4422, 'agent1', 'executor(sleeper)', 'ShutdownExecutorMessage'),
  { t: 5412, kind: 'link_broken', from: 'executor(sleeper)', to: 'agent1' },
  mark(8000, 'cleanup agent1'),
]

const SCENARIO: ScenarioDocument = {
  version: 1,
  agents: [{ id: 'node', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
  frameworks: [
    {
      id: 'execute',
      kind: 'batch',
      api: 'v1',
      startAtMs: 2000,
      onDone: 'disconnect',
      tasks: [{ id: 't', cpus: 1, mem: 64, runMs: 2000 }],
    },
  ],
  untilMs: 11_000,
}

describe('a client that runs one command', () => {
  it('matches whether its last acknowledgement is in time or not', () => {
    const isLast = ({ msg: name, to, uuid }: RecordedLine) =>
      name === 'StatusUpdateAcknowledgementMessage' && to === 'agent1' && uuid === 'cc'
    expect(differencesOf(SCENARIO, EXECUTE)).toEqual([])
    expect(
      differencesOf(
        SCENARIO,
        EXECUTE.filter((line) => !isLast(line)),
      ),
    ).toEqual([])
  })

  it('does not match if its framework continues', () => {
    const rest = EXECUTE.filter(({ msg: name }) => name !== 'ShutdownFrameworkMessage')
    expect(differencesOf(SCENARIO, rest).join()).toMatch(/ShutdownFrameworkMessage: ours at .* not recorded/)
  })
})

/** A call or an event of the default executor about a task. */
function groupLine(t: number, event: string, keys: RecordedLine = {}): RecordedLine {
  const isCall = event === 'SUBSCRIBE' || event === 'UPDATE'
  return isCall
    ? {
        t,
        kind: 'http_call',
        from: 'http-client',
        to: 'agent1',
        msg: 'POST /slave(1)/api/v1/executor',
        call: event,
        executor: 'default',
        framework: 'F0000',
        ...keys,
      }
    : { t, kind: 'http_event', from: 'agent1', to: 'executor(default)', event, ...keys }
}

function groupUpdates(t: number, task: string, state: string, uuid: string): readonly RecordedLine[] {
  const [, forwarded, , ...rest] = updates(t, PLACE, task, state, uuid)
  const status = { task, state, source: 'SOURCE_EXECUTOR', uuid }
  return [
    groupLine(t, 'UPDATE', status),
    groupLine(t + 3, 'ACKNOWLEDGED', { task, uuid }),
    ...[forwarded as RecordedLine, ...rest].map(overHttp),
  ]
}

/** Resources with disk, which the default executor needs. */
const WHOLE = 'cpus:4;mem:4096;disk:1024;ports:[31000-32000]'

/**
 * Two tasks of one group. The executor's calls to launch its containers and to wait for them use the agent's
 * operator API. Source: default_executor.cpp.
 */
const GROUP: readonly RecordedLine[] = [
  ...agentRegisters(800, PLACE, WHOLE),
  ...[...subscribes(2300, PLACE), offers(2303, PLACE, 'O0', WHOLE)].map(overHttp),
  overHttp(
    msg(2306, PLACE.scheduler, 'master', 'scheduler.Call', {
      call: 'ACCEPT',
      framework: 'F0000',
      offers: ['O0'],
      operations: [{ op: 'LAUNCH_GROUP', tasks: ['a', 'b'].map((task) => ({ task, resources: 'cpus:1;mem:64' })) }],
    }),
  ),
  msg(2308, 'master', 'agent1', 'RunTaskGroupMessage', { framework: 'F0000', executor: 'default' }),
  groupLine(2360, 'SUBSCRIBE'),
  groupLine(2362, 'SUBSCRIBED', { framework: 'F0000' }),
  groupLine(2363, 'LAUNCH_GROUP'),
  ...['a', 'b'].flatMap((task, n) => [
    ...groupUpdates(2370 + n, task, 'TASK_STARTING', `s${task}`),
    {
      t: 2371 + n,
      kind: 'http_call',
      from: 'http-client',
      to: 'agent1',
      msg: 'POST /slave(1)/api/v1',
      call: 'LAUNCH_CONTAINER',
    },
    ...groupUpdates(2430 + n, task, 'TASK_RUNNING', `r${task}`),
    ...groupUpdates(4480 + n, task, 'TASK_FINISHED', `f${task}`),
  ]),
  { t: 4490, kind: 'link_broken', from: 'executor(default)', to: 'agent1' },
  msg(4500, 'agent1', 'master', 'ExitedExecutorMessage', { framework: 'F0000', executor: 'default', agent: 'S0' }),
  overHttp({
    ...msg(4502, 'master', PLACE.scheduler, 'StatusUpdateMessage'),
    event: 'FAILURE',
    executor: 'default',
    agent: 'S0',
  }),
  mark(4600, 'cleanup agent1'),
]

describe('a task group', () => {
  it('matches its recording', () => {
    const [framework] = SCENARIO.frameworks ?? []
    const tasks = [{ id: 't', count: 2, group: true, cpus: 1, mem: 64, runMs: 2000 }]
    const agents = [{ id: 'node', resources: WHOLE }]
    const document = { ...SCENARIO, agents, frameworks: [{ ...framework, onDone: null, tasks }] } as ScenarioDocument
    expect(differencesOf(document, GROUP)).toEqual([])
  })
})
