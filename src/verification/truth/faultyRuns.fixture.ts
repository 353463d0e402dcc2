/** Seeded runs of one plain app: two faults and a loss of messages overlap with one request. */
import { makeRng, nextInt } from '#base/rng.ts'
import { act, cluster, submit } from '#narration/chapters/chapters.fixture.ts'
import { pick } from '../fuzz/cluster.ts'

const AGENTS = ['agent-1', 'agent-2', 'agent-3']
const app = '/web'

function outage(atMs: number, agent: string, forMs: number) {
  const between = ['master', agent]
  return [
    { atMs, do: 'cutLink', between },
    { atMs: atMs + forMs, do: 'healLink', between },
  ]
}

const FAULTS = [
  (atMs: number, agent: string) => [{ atMs, do: 'powerOff', agent }],
  (atMs: number, agent: string) => outage(atMs, agent, 8000),
  (atMs: number, agent: string) => outage(atMs, agent, 40_000),
]

/** Each request, with the messages that it needs. */
const REQUESTS = [
  [act(20_000, 'scaleApp', { app, instances: 1 }), ['KILL', 'KillTaskMessage']],
  [act(20_000, 'scaleApp', { app, instances: 6 }), ['RunTaskMessage', 'KILL']],
  [act(20_000, 'updateApp', { app: { id: app, env: { VERSION: '2' } } }), ['KILL', 'KillTaskMessage']],
  [act(20_000, 'destroyApp', { app }), ['KILL', 'KillTaskMessage']],
  [{ atMs: 20_000, do: 'drainAgent', agent: 'agent-1' }, ['DrainSlaveMessage', 'KILL']],
] as const

const QUICK_PINGS = { agentPingTimeoutMs: 5000, maxAgentPingTimeouts: 5 }

/** An agent returns with instances that Marathon has expunged, and some of their kills are lost. */
export function returningAgentRun(lostKills: number) {
  const actions = [
    submit(3000, { id: app, cpus: 1.5, instances: 6 }),
    { atMs: 9000, do: 'loseNext', from: 'marathon', to: 'master', name: 'KILL', count: lostKills },
    ...outage(10_000, 'agent-1', 32_000),
  ]
  return { ...cluster(actions, 100_000), master: QUICK_PINGS }
}

export function faultyRun(seed: number) {
  const rng = makeRng(seed, 'faulty run')
  const [request, messages] = REQUESTS[seed % REQUESTS.length]
  const [name, spared] = [pick(rng, messages), pick(rng, AGENTS)]
  const hops = name === 'KILL' ? [{ from: 'marathon', to: 'master' }] : AGENTS.map((to) => ({ from: 'master', to }))
  const seconds = pick(rng, [0, 300])
  const unreachableStrategy = { inactiveAfterSeconds: seconds, expungeAfterSeconds: seconds }
  const actions = [
    submit(3000, { id: app, cpus: 1.5, instances: 4, unreachableStrategy }),
    ...hops.map((hop) => ({ atMs: 9000, do: 'loseNext', ...hop, name, count: nextInt(rng, 1, 4) })),
    ...AGENTS.flatMap((agent) => (agent === spared ? [] : pick(rng, FAULTS)(nextInt(rng, 10, 25) * 1000 + 500, agent))),
    request,
  ].sort((a, b) => a.atMs - b.atMs)
  return { ...cluster(actions, 100_000), master: QUICK_PINGS, seed }
}
