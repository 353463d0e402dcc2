import { healthCheck, READINESS, submitApp } from '../appActions.ts'
import type { Lesson } from '#model/lesson.ts'
import { arrived, both, filtered, sent, task, told } from './events.ts'

const PUBLIC = 'cpus(slave_public):4;mem(slave_public):4096;ports(slave_public):[80-80,31000-32000]'

/** Times of the scenario's own faults, virtual ms: the dead node is given up before the upgrade begins. */
const NODE_DIES_MS = 30_000
const FIREWALL_MS = 150_000

/**
 * Three public reports in one cluster: an app that does not accept the role of public agents, a dead node under a health check,
 * an upgrade that is never ready. Source: docs/reference/marathon.md#matching-offers, #health-check-evaluation, #readiness-checks; the threads
 * of the same incidents in `content/gallery/hidden.ts`.
 */
export const TICKETS: Lesson = {
  id: 'tickets',
  title: both('Three tickets', '三张工单'),
  question: both('Why does nothing move, with everything up?', '一切都在运行，为什么没有进展？'),
  summary: both(
    'Public agents, a dead node under a health check, an upgrade that is never ready.',
    '公共代理节点、健康检查下的宕机节点、永不就绪的升级。',
  ),
  faces: [],
  view: { folded: { executor: true } },
  opensAt: arrived('DECLINE'),
  scenario: {
    version: 1,
    title: both('Lesson 13: three tickets', '第 13 课：三张工单'),
    seed: 12,
    agents: [
      { id: 'private', resources: 'cpus:1;mem:2048;ports:[31000-32000]' },
      { id: 'public-1', resources: PUBLIC },
      { id: 'public-2', resources: PUBLIC, startAtMs: 15_000 },
    ],
    frameworks: [{ id: 'marathon', kind: 'marathon', role: 'slave_public' }],
    actions: [
      submitApp(2000, {
        id: '/api',
        cmd: 'sleep infinity',
        cpus: 0.3,
        mem: 128,
        acceptedResourceRoles: ['*'],
        ...READINESS,
      }),
      submitApp(3000, {
        id: '/proxy',
        cmd: 'sleep infinity',
        cpus: 2,
        mem: 256,
        acceptedResourceRoles: ['*'],
        healthChecks: [healthCheck(2)],
      }),
      { atMs: NODE_DIES_MS, do: 'cutLink', between: ['public-1', 'master'] },
      { atMs: NODE_DIES_MS, do: 'cutLink', between: ['public-1', 'marathon'] },
      { atMs: FIREWALL_MS, do: 'cutLink', between: ['marathon', 'private'] },
      { atMs: FIREWALL_MS + 1000, do: 'restartApp', framework: 'marathon', app: '/api' },
    ],
  },
  steps: [
    told(
      null,
      both('A morning with three tickets.', '一个早上，三张工单。'),
      both(
        'One private agent, and two for public traffic: all that they have is reserved for the role slave_public. Users of Marathon reported each of these tickets. Find the cause before you read on.',
        '一个私有代理节点，两个面向公网的代理节点，后者的全部资源都预留给角色 slave_public。每张工单都来自 Marathon 用户的报告。先自己想想原因，再往下读。',
      ),
    ),
    told(
      { type: 'action', where: { do: 'submitApp', 'app.id': '/proxy' } },
      both('Two apps for a start.', '先有两个应用。'),
      both(
        '/api is small and serves inside. /proxy needs 2 CPUs and shall face the public.',
        '/api 很小，只在内部提供服务。/proxy 需要 2 个 CPU，面向公网。',
      ),
    ),
    {
      ...told(
        filtered('marathon', 'slave_public/public-1'),
        both('“/proxy waits, and four CPUs are free.”', '“有四个 CPU 空闲，/proxy 却在等待。”'),
        both(
          'They were offered, and Marathon refused them: the app takes unreserved resources only, and these belong to slave_public. The private agent, which has unreserved ones, is too small.',
          '这些 CPU 出现在邀约里，但 Marathon 拒绝了：应用只接受未预留的资源，而它们属于 slave_public。私有代理节点有未预留的资源，却太小。',
        ),
      ),
      goal: {
        text: both('Let /proxy accept the role slave_public.', '让 /proxy 接受角色 slave_public。'),
        hint: both(
          'Add "acceptedResourceRoles": ["slave_public"] to its JSON. It is still being deployed: force the change.',
          '在它的 JSON 中加上 "acceptedResourceRoles": ["slave_public"]。部署还在进行，需要强制执行。',
        ),
        event: sent('200', { from: 'marathon' }),
        solution: {
          do: 'updateApp',
          framework: 'marathon',
          force: true,
          app: { id: '/proxy', acceptedResourceRoles: ['slave_public'] },
        },
      },
    },
    told(
      task('TASK_RUNNING', 'scheduler', { task: 'proxy*' }),
      both('Closed: it asked for the wrong role.', '已解决：原来是角色不对。'),
      both(
        'It runs on the first public agent, and Marathon checks its health every five seconds. That node is about to lose its power.',
        '它在第一个公共代理节点上运行，Marathon 每五秒检查一次健康状态。这个节点马上就要断电。',
      ),
    ),
    {
      ...told(
        sent('KILL', { from: 'driver:marathon' }),
        both('“The node is dead, and nothing replaces the app.”', '“节点宕机了，应用却没有被替换。”'),
        both(
          'Its health checks fail, so Marathon kills the task and waits until it has ended. That word would have to come from the dead node.',
          '健康检查接连失败，于是 Marathon 终止该任务，并等待它结束的消息。而这条消息本应由宕机的节点发出。',
        ),
      ),
      depth: 2,
    },
    {
      ...told(
        task('TASK_UNREACHABLE', 'scheduler'),
        both('The master gives the node up.', '管理节点放弃了这个节点。'),
        both(
          'Five pings, 15 seconds each, went without an answer. Only now does Marathon know that it may start another instance. A health check finds a fault quickly; it does not tell who is dead.',
          '连续五次 ping，每次 15 秒，都没有回应。到这时 Marathon 才知道可以另启动一个实例。健康检查能很快发现故障，却说不出是谁宕机了。',
        ),
      ),
      depth: 1,
    },
    told(
      task('TASK_RUNNING', 'scheduler', { task: 'proxy*', agent: 'public-2' }),
      both('Closed: replaced on the other public agent.', '已解决：在另一个公共代理节点上被替换。'),
      both(
        'To be faster, the master would have to give up sooner, and would take a short cut of the network for a death. Meanwhile somebody restarts /api.',
        '想更快，就得让管理节点更早放弃，但短暂的断网也会被当成宕机。与此同时，有人重启了 /api。',
      ),
    ),
    {
      ...told(
        { type: 'lost', where: { name: 'GET {path}', to: 'task:api*' } },
        both('“The upgrade never ends.”', '“升级一直不结束。”'),
        both(
          'The new instance runs. Every five seconds Marathon asks whether it is ready, and a firewall swallows the question. Until it hears a yes, the old instance stays.',
          '新实例在运行。Marathon 每五秒询问它是否就绪，而防火墙拦下了请求。在得到肯定答复之前，旧实例一直保留。',
        ),
      ),
      goal: {
        text: both('Let Marathon reach the private agent.', '让 Marathon 能够访问私有代理节点。'),
        hint: both('Heal the link between the two.', '恢复两者之间的链路。'),
        event: { type: 'action', where: { do: 'healLink', 'between.*': 'private' } },
        solution: { do: 'healLink', between: ['marathon', 'private'] },
      },
    },
    told(
      arrived('deployment_success'),
      both('Closed: ready, and the old one has ended.', '已解决：新实例就绪，旧实例已结束。'),
      both(
        'In all three cases every process was up, and something waited for an answer that could not come. Ask first who waits for whom. Free play: take a cure back, and see what Why says.',
        '三个案例中所有进程都在运行，只是某一方在等待不可能到来的答复。先问清楚：谁在等谁？自由操作：撤回某个解决办法，看看“为什么”怎么说。',
      ),
    ),
  ],
}
