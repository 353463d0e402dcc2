/** Incidents with apps that wait or do not run properly, for a cause that Marathon's own page does not show. */
import { healthCheck, READINESS, submitApp } from '#content/appActions.ts'
import { type IncidentSource, smallApp } from './incident.ts'

const NODE = 'cpus:4;mem:4096;ports:[31000-32000]'

export const HIDDEN_INCIDENTS: readonly IncidentSource[] = [
  {
    id: 'quota-is-a-limit',
    title: { en: 'A quota limit caps the app', zh: '配额也是上限' },
    story: {
      en: 'Two of four instances are running. Six CPUs are idle, yet Marathon reports “insufficient CPUs”.',
      zh: '四个实例中只有两个在运行。六个 CPU 空闲着，Marathon 却说“CPU 不足”。',
    },
    rootCause: {
      en: 'Role dev is limited to 2 CPUs. The allocator still makes offers, but trims them to what the limit allows: memory and ports, but no CPU.',
      zh: '角色 dev 最多可用 2 个 CPU。分配器仍会发出邀约，但只留下上限允许的部分：有内存和端口，没有 CPU。',
    },
    cureText: {
      en: 'Raise the role’s limit to 4 CPUs: all four instances run.',
      zh: '把该角色的上限提高到 4 个 CPU：四个实例全部运行。',
    },
    sources: ['apache/mesos#240 (2017-10-06)'],
    document: {
      roles: { dev: { quota: { limits: 'cpus:2;mem:1024' } } },
      agents: [{ id: 'node', count: 2, resources: NODE }],
      frameworks: [{ id: 'marathon', kind: 'marathon', role: 'dev' }],
      actions: [submitApp(2000, { ...smallApp('/web'), instances: 4 })],
      untilMs: 60_000,
    },
    cure: [{ op: 'replace', path: '/roles/dev/quota/limits', value: 'cpus:4;mem:1024' }],
  },
  {
    id: 'public-agents',
    title: { en: 'Room on public agents only', zh: '只有公共代理节点有空间' },
    story: {
      en: 'The only agent with room is public. The app waits, and no offer is ever large enough.',
      zh: '唯一有空间的代理节点是公共节点。应用一直等待，从未收到足够大的邀约。',
    },
    rootCause: {
      en: 'All resources of the public agent are reserved for role slave_public. A framework is offered only unreserved resources and those of its own role, and this one has no role.',
      zh: '公共代理节点的全部资源都预留给角色 slave_public。框架只会收到未预留的资源和自己角色的资源，而这个框架没有自己的角色。',
    },
    cureText: {
      en: 'Give Marathon the role slave_public: the app runs on the public agent.',
      zh: '让 Marathon 使用角色 slave_public：应用在公共代理节点上运行。',
    },
    sources: ['d2iq-archive/marathon#2375 (2015-10-07)', 'd2iq-archive/marathon#5234 (2017-02-21)'],
    document: {
      agents: [
        { id: 'private', resources: 'cpus:1;mem:1024;ports:[31000-32000]' },
        {
          id: 'public',
          resources: 'cpus(slave_public):4;mem(slave_public):4096;ports(slave_public):[80-80,31000-32000]',
        },
      ],
      frameworks: [{ id: 'marathon', kind: 'marathon' }],
      actions: [submitApp(2000, { id: '/proxy', cmd: 'sleep 600', cpus: 2, mem: 256 })],
      untilMs: 60_000,
    },
    cure: [{ op: 'add', path: '/frameworks/0/role', value: 'slave_public' }],
  },
  {
    id: 'dead-node',
    title: { en: 'Killed, but not dead', zh: '已发出终止，却迟迟不结束' },
    story: {
      en: 'A node dies. The health check fails within seconds, but the app is only replaced minutes later.',
      zh: '一个节点宕机。健康检查几秒内就失败了，应用却在几分钟后才被替换。',
    },
    rootCause: {
      en: 'Marathon sends a kill request and waits for confirmation, which would have to come from the dead node. If nobody steps in, a new instance starts only when the master marks the agent unreachable: after 75 s of missed pings by default, or five minutes on DC/OS.',
      zh: 'Marathon 请求终止不健康的任务，并等待它结束的消息，而这条消息要由宕机的节点发出。如果无人干预，直到管理节点把该代理节点标记为不可达（默认 75 秒，DC/OS 为五分钟），新实例才会启动。',
    },
    cureText: {
      en: 'Have the master give up after 10 s: two pings of 5 s.',
      zh: '让管理节点在 10 秒后放弃：两次间隔 5 秒的 ping。',
    },
    sources: ['d2iq-archive/marathon#4288 (2016-09-02)'],
    document: {
      agents: [
        { id: 'agent-1', resources: 'cpus:1;mem:1024;ports:[31000-32000]' },
        { id: 'agent-2', startAtMs: 10_000, resources: NODE },
      ],
      frameworks: [{ id: 'marathon', kind: 'marathon' }],
      actions: [
        submitApp(2000, {
          ...smallApp('/web'),
          cmd: 'sleep 6000',
          healthChecks: [healthCheck({ maxConsecutiveFailures: 2 })],
        }),
        { atMs: 20_000, do: 'cutLink', between: ['agent-1', 'master'] },
        { atMs: 20_000, do: 'cutLink', between: ['agent-1', 'marathon'] },
      ],
      untilMs: 130_000,
    },
    cure: [{ op: 'add', path: '/master', value: { agentPingTimeoutMs: 5000, maxAgentPingTimeouts: 2 } }],
  },
  {
    id: 'never-ready',
    title: { en: 'An upgrade that never ends', zh: '永不结束的升级' },
    story: {
      en: 'The new version runs alongside the old one, and the deployment never finishes.',
      zh: '新版本与旧版本同时运行，部署却永远不结束。',
    },
    rootCause: {
      en: 'Marathon checks the new instance’s readiness every 5 s, but a firewall blocks the responses. The old instance stays until a check passes: there is no outage, but no progress either.',
      zh: 'Marathon 每 5 秒询问新实例是否就绪，而防火墙挡住了应答。在得到肯定答复之前，旧实例会一直保留：没有损失，也没有进展。',
    },
    cureText: {
      en: 'Let Marathon reach the agent: the check passes, and the old instance is stopped.',
      zh: '让 Marathon 能够访问该代理节点：检查通过，旧实例随之结束。',
    },
    sources: ['d2iq-archive/marathon#3899 (2016-05-16)'],
    document: {
      agents: [{ id: 'agent-1', resources: NODE }],
      frameworks: [{ id: 'marathon', kind: 'marathon' }],
      actions: [
        submitApp(2000, { ...smallApp('/web'), ...READINESS }),
        { atMs: 25_000, do: 'restartApp', framework: 'marathon', app: '/web' },
        { atMs: 25_001, do: 'cutLink', between: ['marathon', 'agent-1'] },
      ],
      untilMs: 60_000,
    },
    cure: [{ op: 'remove', path: '/actions/2' }],
  },
]
