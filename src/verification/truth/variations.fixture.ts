/**
 * Gives a generated cluster one or two variations: another kind of workload, agent, role or framework, or a fault. Each
 * variation comes up in turn, so that few seeds cover all. Every seventh run also loses messages.
 */
import { nextInt, type RngState } from '#base/rng.ts'
import { chance, pick } from '../fuzz/cluster.ts'

type Json = Record<string, unknown>

/** A document that a variation changes in place. `app` is the first app, and `agent` the first agent. */
interface Draft {
  readonly rng: RngState
  readonly document: Json & { agents: Json[]; frameworks: Json[]; actions: Json[]; master: Json; roles: Json }
  readonly marathon: Json & { flags: Json }
  readonly app: Json
  readonly agent: Json
  /** Adds an action some seconds after a random moment among the run's changes. */
  readonly act: (afterSeconds: number, name: string, keys: Json) => void
}

const set = Object.assign
const framework = 'marathon'
const REST = 'disk:10000;ports:[31000-32000]'
const SHORT_PINGS = { agentPingTimeoutMs: 5000, maxAgentPingTimeouts: 2, agentReregisterTimeoutMs: 600_000 }
const CONTAINERS = ['main', 'side'].map((name) => ({
  name,
  resources: { cpus: 0.25, mem: 64 },
  exec: { command: { shell: 'sleep 100000' } },
}))

function everyAgent({ document }: Draft, keys: (k: number) => Json): void {
  for (const [k, agent] of document.agents.entries()) set(agent, keys(k))
}

function withVolume({ app, marathon }: Draft, persistent: Json): void {
  marathon['role'] = 'web'
  set(app, {
    unreachableStrategy: 'disabled',
    container: { type: 'MESOS', volumes: [{ containerPath: 'data', mode: 'RW', persistent }] },
  })
}

function withJobs({ document }: Draft, job: Json, more: Json = {}): void {
  document.frameworks.push({
    id: `jobs-${document.frameworks.length}`,
    kind: 'batch',
    tasks: [{ id: 'step', runMs: 80_000, mem: 128, atMs: 20_000, ...job }],
    ...more,
  })
}

/** BCS keeps all offers, so it joins when Marathon's apps have started. */
function withProcess({ rng, document }: Draft, simulate: Json, keys: Json = {}): void {
  if (document.frameworks.some(({ id }) => id === 'bcs')) return
  document.frameworks.push({ id: 'bcs', kind: 'bcs', startAtMs: 18_000 })
  const restartPolicy = {
    policy: pick(rng, ['Never', 'OnFailure', 'OnFailure', 'Always']),
    interval: pick(rng, [0, 8]),
    maxtimes: pick(rng, [0, 1]),
  }
  const spec = {
    instance: nextInt(rng, 1, 3),
    procName: 'game',
    startCmd: './start.sh',
    stopCmd: './stop.sh',
    pidFile: '/run/game.pid',
    resources: { limits: { cpu: pick(rng, [0.25, 0.25, 3]), memory: 128 } },
    simulate,
  }
  const process = { kind: 'process', metadata: { name: 'game' }, restartPolicy, spec, ...keys }
  document.actions.push({ atMs: 22_000, do: 'submitProcess', framework: 'bcs', process })
}

function loseAgent({ rng, document, act }: Draft): void {
  set(document.master, SHORT_PINGS)
  const agent = pick(rng, document.agents)['id']
  if (chance(rng, 50)) act(0, 'crashAgent', { agent })
  else act(0, 'cutLink', { between: [agent, 'master'] })
}

const WORKLOADS: readonly ((draft: Draft) => void)[] = [
  (draft) => {
    withVolume(draft, { size: 500 })
    set(draft.app, { instances: 2, cpus: 0.5, constraints: [['hostname', 'UNIQUE']] })
  },
  (draft) => {
    withVolume(draft, { size: 500 })
    set(draft.app, { instances: 3, cpus: 2.5 })
    draft.act(0, 'drainAgent', { agent: draft.agent['id'] })
    draft.act(20, 'unregisterAgent', { agent: draft.agent['id'] })
  },
  (draft) => {
    withVolume(draft, { size: 500 })
    loseAgent(draft)
  },
  (draft) => {
    withVolume(draft, { size: 4000, type: 'mount' })
    draft.agent['resources'] = `cpus:4;mem:4096;${REST};disk[MOUNT:/mnt/a]:5000`
  },
  ({ document, act }) => {
    const body = { id: '/duo', scaling: { kind: 'fixed', instances: 3 }, containers: CONTAINERS }
    document.actions.push({ atMs: 3000, do: 'request', framework, method: 'POST', path: '/v2/pods', body })
    for (const { id } of document.agents.slice(0, 2)) act(0, 'drainAgent', { agent: id })
  },
  ({ rng, act }) => {
    const db = {
      id: 'db',
      cmd: 'sleep 100000',
      cpus: pick(rng, [0.1, 9]),
      env: { MESOSCOPE_HEALTHY_AFTER: '15' },
      healthChecks: [{ protocol: 'TCP', portIndex: 0 }],
    }
    act(0, 'submitGroup', {
      framework,
      group: { id: '/site', apps: [db, { id: 'ui', cmd: 'sleep 100000', cpus: 0.1, dependencies: ['/site/db'] }] },
    })
  },
  (draft) => withProcess(draft, { runMs: 12_000, exitCode: pick(draft.rng, [0, 2, 2]) }),
  (draft) => {
    withProcess(draft, {})
    loseAgent(draft)
  },
  (draft) => {
    const unionData = [
      pick(draft.rng, [
        { name: 'hostname', operate: 'UNIQUE' },
        { name: 'rack', operate: 'CLUSTER', type: 4, set: { item: ['z'] } },
      ]),
    ]
    withProcess(draft, {}, { constraint: { intersectionItem: [{ unionData }] } })
  },
  (draft) => withJobs(draft, { count: 12, cpus: 2 }),
  ({ document }) =>
    document.frameworks.push({ id: `hoarder-${document.frameworks.length}`, kind: 'hoarder', startAtMs: 8000 }),
  ({ app, document }) => {
    set(app, {
      readinessChecks: [{ name: 'ready', portName: 'http', intervalSeconds: 5, timeoutSeconds: 2 }],
      healthChecks: [],
      env: { MESOSCOPE_READY_AFTER: '11' },
      instances: 1,
    })
    set(document.master, { zkSessionTimeoutMs: 18_000 })
    document.actions.push({ atMs: 9000, do: 'crashMaster' }, { atMs: 24_000, do: 'restartMaster' })
  },
  ({ rng, app, act }) => {
    set(app, {
      env: { MESOSCOPE_SHUTDOWN: '40' },
      taskKillGracePeriodSeconds: 30,
      cpus: 0.1,
      mem: 32,
      cmd: 'sleep 100000',
      upgradeStrategy: { minimumHealthCapacity: pick(rng, [0, 1]), maximumOverCapacity: pick(rng, [0, 1]) },
    })
    act(0, 'restartApp', { framework, app: app['id'], force: true })
  },
  ({ app, act }) => {
    set(app, {
      instances: 3,
      cpus: 0.1,
      constraints: [],
      healthChecks: [{ protocol: 'TCP', portIndex: 0, intervalSeconds: 2 }],
      upgradeStrategy: { minimumHealthCapacity: 1, maximumOverCapacity: 0 },
    })
    act(0, 'updateApp', { framework, app: { id: app['id'], env: { MESOSCOPE_HEALTHY_AFTER: '10' } }, force: true })
    act(7, 'cancelDeployment', { framework, app: app['id'], force: true })
  },
  ({ app }) => set(app, { mem: -1 }),
]

const PLACEMENTS: readonly ((draft: Draft) => void)[] = [
  (draft) => {
    everyAgent(draft, (k) => ({ resources: `${k % 2 === 0 ? 'cpus:8;mem:1024' : 'cpus:1;mem:16384'};${REST}` }))
    set(draft.app, { cpus: 2, mem: 2048 })
  },
  ({ app }) => set(app, { mem: 3000, instances: 5, cpus: 0.1 }),
  ({ app }) => set(app, { disk: 6000, instances: 5, cpus: 0.1, mem: 32 }),
  ({ rng, app }) =>
    set(app, {
      requirePorts: true,
      portDefinitions: [{ port: pick(rng, [80, 31_500]), name: 'http' }],
      instances: 5,
      cpus: 0.1,
      mem: 32,
    }),
  (draft) => {
    everyAgent(draft, (k) => ({ attributes: { rack: `r${k % 2}` } }))
    draft.app['constraints'] = pick(draft.rng, [
      [['rack', 'CLUSTER', 'r9']],
      [['rack', 'GROUP_BY', '3']],
      [
        ['rack', 'IS', 'r0'],
        ['hostname', 'UNIQUE'],
      ],
    ])
  },
  (draft) => everyAgent(draft, (k) => (k === 0 ? {} : { resources: `cpus(batch):4;mem(batch):4096;${REST}` })),
  (draft) => {
    draft.marathon['role'] = 'web'
    const rest = pick(draft.rng, [REST, 'disk(web):10000;ports(web):[31000-32000]'])
    everyAgent(draft, () => ({ resources: `cpus(web):4;mem(web):4096;${rest}` }))
    draft.app['acceptedResourceRoles'] = ['*']
  },
  ({ marathon, app }) => {
    marathon['role'] = 'web'
    app['acceptedResourceRoles'] = ['web']
  },
  ({ marathon, document }) => {
    marathon['role'] = 'web'
    document.roles['web'] = { quota: { limits: 'cpus:2' } }
  },
  (draft) => {
    const { document, rng } = draft
    set(document.roles, { reports: { quota: { guarantees: `cpus:${4 * document.agents.length - 2}` } } })
    if (chance(rng, 50)) withJobs(draft, { count: 2, cpus: 1 }, { role: 'reports' })
  },
  (draft) => everyAgent(draft, (k) => (k === 0 ? {} : { resources: `cpus:4;mem:4096;gpus:1;${REST}` })),
  (draft) => {
    set(draft.marathon.flags, { enableFeatures: ['gpu_resources'] })
    everyAgent(draft, (k) => (k === 0 ? {} : { resources: `cpus:4;mem:4096;gpus:1;${REST}` }))
    set(draft.app, { gpus: 2 })
  },
  (draft) => {
    draft.document.master['domain'] = { region: 'us', zone: 'a' }
    everyAgent(draft, (k) => ({ domain: { region: k === 0 ? 'us' : 'eu', zone: 'a' } }))
  },
  (draft) =>
    withJobs(draft, { cpus: 0.1 }, { offerConstraints: { '*': [[{ attribute: 'ssd', predicate: 'exists' }]] } }),
  ({ document }) => set(document.master, { minAllocatableResources: ['cpus:3.5'] }),
  ({ document, agent }) => set(document.master, { whitelist: [agent['id']] }),
]

const FAULTS: readonly ((draft: Draft) => void)[] = [
  ({ rng, document, marathon }) => {
    marathon.flags['drainingSeconds'] = pick(rng, [0, 300])
    for (const { id } of document.agents.slice(1))
      document.actions.push({
        atMs: 2000,
        do: 'scheduleMaintenance',
        agent: id,
        startMs: pick(rng, [3000, 30_000]),
        durationMs: 50_000,
      })
  },
  ({ agent: { id: agent }, act }) => {
    act(0, 'scheduleMaintenance', { agent, startMs: 0 })
    act(2, 'startMaintenance', { agent })
    act(40, 'stopMaintenance', { agent })
  },
  (draft) => {
    set(draft.marathon.flags, { reconciliationIntervalMs: 60_000 })
    const slow = { inactiveAfterSeconds: 20, expungeAfterSeconds: 60 }
    set(draft.app, {
      unreachableStrategy: pick(draft.rng, ['disabled', slow, slow]),
      constraints: [['hostname', 'UNIQUE']],
      instances: 2,
      healthChecks: [],
    })
    loseAgent(draft)
  },
  (draft) => {
    draft.act(-1, 'crashScheduler', { framework })
    loseAgent(draft)
    draft.act(30, 'restartScheduler', { framework })
  },
  (draft) => {
    everyAgent(draft, () => ({ imagePullMs: pick(draft.rng, [20_000, 90_000]) }))
    set(draft.app, { container: { type: 'DOCKER', docker: { image: 'example/shop:1' } } })
  },
  (draft) => {
    everyAgent(draft, () => ({ containerLaunchMs: 9000 }))
    set(draft.marathon.flags, { launchTokens: 1, taskLaunchConfirmTimeoutMs: pick(draft.rng, [5000, 300_000]) })
  },
  ({ app }) => set(app, { cmd: 'sleep 4; exit 1', backoffSeconds: 8, backoffFactor: 2 }),
  ({ rng, act }) => act(0, pick(rng, ['teardown', 'suppress']), { framework }),
  ({ rng, act, agent }) => act(0, pick(rng, ['markAgentGone', 'deactivateAgent']), { agent: agent['id'] }),
]

/** Loses the next messages of one kind, and then ends a task, so that a kill, updates, offers and a launch follow. */
function loseMessages({ rng, document, app, act }: Draft): void {
  const agents = document.agents.map(({ id }) => id)
  const {
    senders = ['master'],
    receivers = ['master'],
    name,
  } = pick<{ senders?: unknown[]; receivers?: unknown[]; name: string }>(rng, [
    { senders: agents, name: 'StatusUpdateMessage' },
    ...['StatusUpdateMessage', 'ResourceOffersMessage'].map((one) => ({ receivers: [framework], name: one })),
    ...['ACCEPT', 'KILL', 'REVIVE', 'ACKNOWLEDGE'].map((one) => ({ senders: [framework], name: one })),
    ...['RunTaskMessage', 'KillTaskMessage'].map((one) => ({ receivers: agents, name: one })),
  ])
  for (const from of senders)
    for (const to of receivers) act(-3, 'loseNext', { from, to, name, count: nextInt(rng, 1, 2) })
  if (/kill/i.test(name)) act(-2, 'restartApp', { framework, app: app['id'], force: true })
  else act(-2, 'failTask', { task: app['id'] })
}

const VARIATIONS = [...WORKLOADS, ...PLACEMENTS, ...FAULTS]

export function withVariations(rng: RngState, cluster) {
  const { seed } = cluster
  const document: Draft['document'] = { ...structuredClone(cluster), roles: {} }
  const atMs = nextInt(rng, 25, 70) * 1000 + 500
  const draft: Draft = {
    rng,
    document,
    marathon: set(document.frameworks[0] as Json, { flags: {} }),
    app: document.actions[0]?.['app'] as Json,
    agent: document.agents[0] as Json,
    act: (afterSeconds, name, keys) => document.actions.push({ atMs: atMs + afterSeconds * 1000, do: name, ...keys }),
  }
  const [first, second] = [VARIATIONS[seed % VARIATIONS.length], pick(rng, VARIATIONS)]
  first?.(draft)
  if (second !== first && chance(rng, 35)) second(draft)
  if (seed % 7 === 1) loseMessages(draft)
  document.actions.sort((a, b) => Number(a['atMs']) - Number(b['atMs']))
  return document
}
