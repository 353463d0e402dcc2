/** Every pattern of a trouble, followed by each kind of line that ends it, and by all the others. */
import { describe, expect, it } from 'vitest'
import { glog, marathon, report } from '../logs.fixture.ts'
import { ENDED_BY } from './recoveries.ts'
import { CAUSE_PATTERNS } from './causes.ts'

/** Lines of a healthy cluster about the examples' agent S1, framework F1 and task t. */
const HEALTHY = {
  zookeeperConnected: ['Group process (zookeeper-group(1)@h:5050) connected to ZooKeeper'],
  quorumReached: ['Successfully joined the Paxos group'],
  masterElected: ['Elected as the leading master!'],
  leaderFound: ['The newly elected leader is master@h:5050 with id M2'],
  registryRead: ['Successfully recovered registrar'],
  offersSent: ['Sending offers [ O1 ] to framework F1 (shop)'],
  schedulerSubscribed: ['Framework registered with F1', "Registered as F1 to master 'm'"],
  frameworkAdded: ['Adding framework F1 (shop) at s@h', "Subscribing framework 'shop' with checkpointing enabled"],
  frameworkReconnected: ['Framework F1 (shop) at s@h failed over', 'Activated framework F1'],
  schedulerCalled: ['Processing DECLINE call for offers: [ O1 ] for framework F1 (shop)'],
  agentRecovered: ['Finished recovery'],
  agentRegistered: ['Registered with master m@h; given agent ID S1'],
  agentAdmitted: ['Re-registered', 'Reactivating re-registered', 'Re-registering'].map(
    (verb) => `${verb} agent S1 at a@h (node-1)`,
  ),
  agentCalled: ['Received update of agent S1 at a@h (node-1)'],
  requestAccepted: ['"POST /v2/apps HTTP/1.1" 201 120'],
  delayReset: ['Task launch delay for [/shop - v}] reset to zero'],
  acknowledged: ['Received task status update acknowledgement (UUID: 1) for task t of framework F1'],
  taskLaunched: ['Launching task u of framework F1'],
  taskRunning: ['Received status update for task t: TASK_RUNNING ()'],
  // It ends only the trouble of a known task; see below.
  taskBack: [],
  taskHealthy: [
    "Received task health update for task 't', task is healthy",
    'Received task health update, healthy: true',
    'Received health result for app [/shop] version [v]: [Healthy(instance [t],',
    'Received status update for task t: TASK_RUNNING (, healthy: true)',
  ],
  taskEnded: ['Received status update for task t: TASK_KILLED ()', 'Command exited with status 0 (pid: 7)'],
}

const SUBSCRIBE = "Received SUBSCRIBE call for framework 'shop'"

describe.each(CAUSE_PATTERNS)('$cause: $example', ({ cause, example, minLines = 1, isFinal, subject }) => {
  const trouble = [...(cause === 'no-agents' ? [SUBSCRIBE] : []), ...Array(minLines).fill(example)]
  const causeAfter = (...lines) => report([...trouble, ...lines].map((line) => glog('main', line))).cause
  // A refusal in the master's log is not followed by lines of the refused program's own log.
  const ofOtherLogs = /^(?:Refusing \w+ of|Ignoring) /.test(example) ? ['schedulerSubscribed', 'agentRegistered'] : []
  const excluded = subject === 'registrar' ? ['leaderFound'] : ofOtherLogs
  const enders = isFinal ? [] : ENDED_BY[cause].filter((recovery) => !excluded.includes(recovery))

  if (enders.length > 0)
    it('is over after each line that ends it', () => {
      for (const line of enders.flatMap((recovery) => HEALTHY[recovery])) expect(causeAfter(line), line).toBeNull()
    })

  it('stays after all other lines about the cluster', () => {
    const others = Object.entries(HEALTHY).filter(([name]) => !enders.includes(name) && !name.startsWith('task'))
    expect(causeAfter(...others.flatMap(([, lines]) => lines))).toBe(cause)
  })
})

const ID = 'shop.instance-3f2a9c1e-1e85-11eb-9d2b-0242ac110002'
const update = (state, message = '') => marathon(`Received status update for task ${ID}._app.1: ${state} (${message})`)
const NO_ACK = marathon(`No kill ack received for instance [${ID}], retrying (1 attempts so far)`)
const kills = (count) => ['Starting task t', ...Array(count).fill('Received killTask for task t')]

it.each([
  ['an unreachable task that is back', [update('TASK_UNREACHABLE'), update('TASK_RUNNING')], null],
  ['a kill of a known task without an answer', [update('TASK_RUNNING'), NO_ACK], 'kill-unanswered'],
  ['a kill of a known task with an answer', [update('TASK_RUNNING'), NO_ACK, update('TASK_KILLED')], null],
  ['a kill of an instance whose task is named only later', [NO_ACK, update('TASK_KILLED')], null],
  ['a kill that an executor gets twice', kills(2), null],
  ['a kill that an executor gets again and again', kills(3), 'kill-unanswered'],
  ['a repeated kill that ends the command', [...kills(3), 'Command terminated with signal Killed (pid: 7)'], null],
  [
    'a refused agent, and another that registers',
    ['Refusing registration of agent at a@h:1', 'Registered agent S2 at a@i:1'],
    'agent-refused',
  ],
  [
    'a refused framework, and another that subscribes',
    ["Refusing subscription of framework 'shop'", 'Adding framework F2 (spark)', 'Added framework F2'],
    'scheduler-refused',
  ],
  [
    'a resent update, and the acknowledgement of another task',
    ['Resending status update TASK_RUNNING for task u of framework F2', ...HEALTHY.acknowledged],
    'update-unacknowledged',
  ],
  [
    'a failed command beside a port that is not enforced',
    ['Container c is listening on unallocated port(s): [1-1]', 'Command exited with status 3'],
    'command-failed',
  ],
  [
    'a sandbox whose owner could not be changed',
    ["Failed to chown executor directory '/s'", update('TASK_RUNNING')],
    null,
  ],
  [
    'an acknowledgement that the agent drops',
    [
      'Resending status update TASK_RUNNING for task t of framework F1',
      'Dropping status update acknowledgement message for F1',
    ],
    'update-unacknowledged',
  ],
  [
    'a repeated kill, and the exit of a check’s command',
    [
      ...Array(3).fill('Received killTask for task t'),
      "COMMAND health check for task 't' failed: Command exited with status 1",
      HEALTHY.taskHealthy[0],
    ],
    'kill-unanswered',
  ],
  ['another agent that registers', ['Agent S1 disconnected', 'Re-registered agent S10 at a@h'], 'agent-lost'],
  [
    'a check that passes after its task was killed for it',
    [
      `Received health result: [Unhealthy(${ID},`,
      `Detected unhealthy ${ID}`,
      `Received health result: [Healthy(${ID},`,
    ],
    'health-check-failed',
  ],
])('reads %s', (_, lines, cause) => expect(report(lines).cause).toBe(cause))

it.each([
  ['an unreachable task that runs in another log', update('TASK_UNREACHABLE'), update('TASK_RUNNING'), 'agent-lost'],
  [
    'a failed check of a task that is healthy in another log',
    ['Starting task t', 'Received task health update, healthy: false'],
    HEALTHY.taskHealthy[3],
    'health-check-failed',
  ],
  ['a repeated kill that is answered in another log', kills(3), HEALTHY.taskEnded[0], null],
])('reads %s, in both orders', (_, first, second, cause) =>
  expect([report(first, second).cause, report(second, first).cause]).toEqual([cause, cause]),
)

it.each([
  ['"PUT /v2/apps/shop HTTP/1.1" 200 9', null],
  ['"PUT //h:8080/v2/apps//shop?force=true HTTP/1.1" 200 9', null],
  ['Computed new deployment plan for /shop:', null],
  ['"PUT /v2/apps/shop-2 HTTP/1.1" 200 9', 'app-refused'],
  ['Computed new deployment plan for /old/shop:', 'app-refused'],
])('reads a refused change of /shop before %s', (line, cause) => {
  for (const request of ['PUT /v2/apps/shop', 'PUT //h/v2/apps//shop?force=false', 'POST /v2/apps/shop/restart'])
    expect(report([`"${request} HTTP/1.1" 409 9`, line]).cause, request).toBe(cause)
})

it.each([[], [update('TASK_RUNNING')]])('lets an unhealthy task recover if its kill was skipped', (...before) => {
  const detected = `Detected unhealthy instance [${ID}] of app [/shop] version [v] on host h`
  const skipped = `Instance instance [${ID}] on host h is temporarily unreachable. Performing no kill.`
  const healthy = `Received health result: [Healthy(instance [${ID}],`
  const causeAfter = (...lines) =>
    report([...before, ...[detected, skipped, ...lines].map((one) => marathon(one))]).cause
  expect([causeAfter(), causeAfter(healthy), causeAfter(detected, healthy)]).toEqual([
    'health-check-failed',
    null,
    'health-check-failed',
  ])
})
