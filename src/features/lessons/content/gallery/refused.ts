/** Incidents with apps that wait because every offer is refused: resources, placement, ports, roles. */
import { submitApp } from '#content/appActions.ts'
import { type IncidentSource, smallApp } from './incident.ts'

export const REFUSED_INCIDENTS: readonly IncidentSource[] = [
  {
    id: 'half-the-cluster-free',
    title: { en: 'Waiting with half the cluster free', zh: '集群空了一半还在等' },
    story: {
      en: 'The app is stuck in Waiting with no explanation, although the cluster has enough of everything.',
      zh: '应用一直处于 Waiting，没有任何解释，而集群的资源看起来都够。',
    },
    rootCause: {
      en: 'Three CPUs are free, one on each agent, but the app needs two on one agent. Offers are checked one by one; totals across agents do not count. Each offer is declined for 120 s, and then nothing happens.',
      zh: '三个代理节点各空一个 CPU，而应用要在一个代理节点上用两个。邀约逐个检查，跨代理节点的总和不算数。每次拒绝都会设置 120 秒的过滤器，之后便不再有邀约。',
    },
    cureText: {
      en: 'Request no more than one agent has free: with 1 CPU the app launches on the first offer.',
      zh: '申请量不超过单个代理节点的空闲资源：1 个 CPU 时在第一份邀约上就启动。',
    },
    sources: [
      'd2iq-archive/marathon#1090 (2015-01-23)',
      'd2iq-archive/marathon#3959 (2016-06-02)',
      'Yelp/paasta#1557 (2017-10-12)',
    ],
    document: {
      agents: [{ id: 'node', count: 3, resources: 'cpus:2;mem:2048;ports:[31000-32000]' }],
      frameworks: [{ id: 'marathon', kind: 'marathon' }],
      actions: [
        submitApp(2000, { ...smallApp('/small'), instances: 3, constraints: [['hostname', 'UNIQUE']] }),
        submitApp(12_000, { id: '/big', cmd: 'sleep 600', cpus: 2, mem: 256 }),
      ],
      untilMs: 60_000,
    },
    cure: [{ op: 'replace', path: '/actions/1/app/cpus', value: 1 }],
  },
  {
    id: 'impossible-spread',
    title: { en: 'A spread that cannot be satisfied', zh: '无法满足的分散约束' },
    story: {
      en: 'An app that is spread across racks stalls while a large agent has plenty of room, because a nearly full small one still sends offers.',
      zh: '按机架分散的应用停住了，而一个大代理节点空着，因为几乎满载的小代理节点仍在发邀约。',
    },
    rootCause: {
      en: 'The constraint rack:GROUP_BY:2 spreads instances evenly; its 2 is the number of racks. Rack b has two and rack a has one, so the fourth must go to rack a, whose only agent is full. Free CPUs in rack b do not help.',
      zh: '约束 rack:GROUP_BY:2 要求实例均匀分布，其中的 2 是机架数。机架 b 已有两个，机架 a 只有一个，所以第四个只能放到机架 a，而那里唯一的代理节点已满。机架 b 的空闲 CPU 再多也没有用。',
    },
    cureText: {
      en: 'Add an agent to rack a at 30 s: the fourth instance starts a second later.',
      zh: '第 30 秒在机架 a 增加一个代理节点：一秒后第四个实例启动。',
    },
    sources: ['d2iq-archive/marathon#4281 (2016-08-31)', 'd2iq-archive/marathon#3857 (2016-05-03)'],
    document: {
      agents: [
        { id: 'small', resources: 'cpus:1;mem:1024;ports:[31000-32000]', attributes: { rack: 'a' } },
        { id: 'large', resources: 'cpus:8;mem:8192;ports:[31000-32000]', attributes: { rack: 'b' } },
      ],
      frameworks: [{ id: 'marathon', kind: 'marathon' }],
      actions: [submitApp(2000, { ...smallApp('/spread'), instances: 4, constraints: [['rack', 'GROUP_BY', '2']] })],
      untilMs: 60_000,
    },
    cure: [
      {
        op: 'add',
        path: '/actions/-',
        value: {
          atMs: 30_000,
          do: 'addAgent',
          agent: { id: 'second', resources: 'cpus:1;mem:1024;ports:[31000-32000]', attributes: { rack: 'a' } },
        },
      },
    ],
  },
  {
    id: 'port-10000',
    title: { en: 'Port 0 that became 10000', zh: '变成 10000 的 0 号端口' },
    story: {
      en: 'An app asks for any port but sets requirePorts. It never starts, and the log says that it needs port 10000.',
      zh: '应用要求任意端口，却设置了 requirePorts。它永远不启动，日志里要的是 10000 端口。',
    },
    rootCause: {
      en: 'The stored app already says 10000: port 0 was turned into a service port. With requirePorts that port must be in the offer, but agents offer 31000 to 32000. Ports are checked last.',
      zh: '存储的应用里已是 10000：端口 0 变成了服务端口。有 requirePorts 时邀约必须含此端口，而代理节点只提供 31000 到 32000。端口是最后检查的。',
    },
    cureText: {
      en: 'Remove requirePorts: the app takes a port from the offer and launches on the first one.',
      zh: '去掉 requirePorts：使用邀约中的端口，应用在第一份邀约上就启动。',
    },
    sources: [
      'd2iq-archive/marathon#2869 (2015-12-22)',
      'd2iq-archive/marathon#833 (2014-11-26)',
      'd2iq-archive/marathon#1739 (2015-07-02)',
    ],
    document: {
      agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
      frameworks: [{ id: 'marathon', kind: 'marathon' }],
      actions: [submitApp(2000, { ...smallApp('/lb'), cpus: 0.5, portDefinitions: [{ port: 0 }], requirePorts: true })],
      untilMs: 40_000,
    },
    cure: [{ op: 'replace', path: '/actions/0/app/requirePorts', value: false }],
  },
  {
    id: 'wrong-role',
    title: { en: 'Right resources, wrong role', zh: '资源对了，角色错了' },
    story: {
      en: 'A load balancer requires the role slave_public, but no agent has resources reserved for it. Marathon reports “insufficient”, although everything is free.',
      zh: '负载均衡器要求角色 slave_public，而所有代理节点都未预留：虽然一切空闲，却显示“不足”。',
    },
    rootCause: {
      en: '/lb sets acceptedResourceRoles to slave_public, so it takes only resources that are reserved for that role. The agent has none: all of its resources are unreserved.',
      zh: '/lb 把 acceptedResourceRoles 设为 slave_public，因此只接受预留给该角色的资源。而代理节点上没有这样的资源：它的资源全部未预留。',
    },
    cureText: {
      en: 'Set “Accepted resource roles” to *, or submit /lb without that setting: it launches on unreserved resources.',
      zh: '把“接受的资源角色”设为 *，或者最初提交时就不设这一项，/lb 便能用未预留的资源启动。',
    },
    sources: [
      'd2iq-archive/marathon#3290 (2016-02-21)',
      'd2iq-archive/marathon#3722 (2016-04-08)',
      'd2iq-archive/marathon#2255 (2015-09-15)',
    ],
    document: {
      agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
      frameworks: [{ id: 'marathon', kind: 'marathon', role: 'slave_public' }],
      actions: [
        submitApp(2000, { ...smallApp('/lb'), acceptedResourceRoles: ['slave_public'] }),
        {
          atMs: 30_000,
          do: 'reserve',
          agent: 'agent-1',
          role: 'slave_public',
          resources: 'cpus:2;mem:1024;ports:[31000-31100]',
        },
      ],
      untilMs: 60_000,
    },
    cure: [{ op: 'remove', path: '/actions/0/app/acceptedResourceRoles' }],
  },
  {
    id: 'second-seat',
    title: { en: 'A restart needs spare capacity', zh: '重启需要双份资源' },
    story: {
      en: 'The first deployment works, but a restart is stuck in RestartApplication forever.',
      zh: '第一次部署正常；重启却永远停在 RestartApplication。',
    },
    rootCause: {
      en: 'By default Marathon starts the new instance before it kills the old one (minimumHealthCapacity is 1). The agent has room for only one, so each waits for the other.',
      zh: 'Marathon 默认先启动新实例，再终止旧实例（minimumHealthCapacity 为 1）。而代理节点只容得下一个实例，于是两者互相等待。',
    },
    cureText: {
      en: 'Set minimumHealthCapacity and maximumOverCapacity to 0: the old instance is killed first, and the new one takes its place.',
      zh: 'minimumHealthCapacity 0 与 maximumOverCapacity 0：先结束旧的，新的取而代之。',
    },
    sources: [
      'd2iq-archive/marathon#1425 (2015-04-23)',
      'd2iq-archive/marathon#1133 (2015-02-03)',
      'd2iq-archive/marathon#2810 (2015-12-11)',
    ],
    document: {
      agents: [{ id: 'agent-1', resources: 'cpus:1;mem:1024;ports:[31000-32000]' }],
      frameworks: [{ id: 'marathon', kind: 'marathon' }],
      actions: [
        submitApp(2000, smallApp('/one')),
        { atMs: 15_000, do: 'restartApp', framework: 'marathon', app: '/one' },
        { atMs: 40_000, do: 'restartApp', framework: 'marathon', app: '/one' },
      ],
      untilMs: 60_000,
    },
    cure: [
      {
        op: 'add',
        path: '/actions/0/app/upgradeStrategy',
        value: { minimumHealthCapacity: 0, maximumOverCapacity: 0 },
      },
    ],
  },
]
