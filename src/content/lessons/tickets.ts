import { healthCheck, READINESS, submitApp } from '../appActions.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { acted, arrived, both, filtered, sent, task } from './events.ts'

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
  version: 1,
  kind: 'lesson',
  id: 'tickets',
  title: both('Three tickets', '三张工单'),
  subtitle: both('Why does nothing move, with everything up?', '一切都在运行，为什么没有进展？'),
  summary: both(
    'Public agents, a dead node under a health check, an upgrade that is never ready.',
    '公共代理节点、健康检查下的宕机节点、永不就绪的升级。',
  ),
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
  view: { figure: 'sequence', folded: { executor: true } },
  parts: [
    {
      moment: arrived('DECLINE'),
      title: both('A morning with three tickets.', '一个早上，三张工单。'),
      text: both(
        'One private agent, and two for public traffic: all that they have is reserved for the role slave_public. Users of Marathon reported each of these tickets. Find the cause before you read on.',
        '一个私有代理节点，两个面向公网的代理节点，后者的全部资源都预留给角色 slave_public。每张工单都来自 Marathon 用户的报告。先自己想想原因，再往下读。',
      ),
      notes: both(
        'Read each ticket aloud and let the class guess before you press on.',
        '先读出工单，让大家猜原因，再继续。',
      ),
    },
    {
      moment: acted('submitApp', { 'app.id': '/proxy' }),
      title: both('Two apps for a start.', '先有两个应用。'),
      text: both(
        '/api is small and serves inside. /proxy needs 2 CPUs and shall face the public.',
        '/api 很小，只在内部提供服务。/proxy 需要 2 个 CPU，面向公网。',
      ),
      notes: both(
        'In most clusters somebody else submitted both. Nobody in the room needs to know the documents.',
        '多数集群里，这两个应用都是别人提交的。在座的人不必看过它们的文档。',
      ),
    },
    {
      moment: filtered('marathon', 'slave_public/public-1'),
      title: both('“/proxy waits, and four CPUs are free.”', '“有四个 CPU 空闲，/proxy 却在等待。”'),
      text: both(
        'They were offered, and Marathon refused them: the app takes unreserved resources only, and these belong to slave_public. The private agent, which has unreserved ones, is too small.',
        '这些 CPU 出现在邀约里，但 Marathon 拒绝了：应用只接受未预留的资源，而它们属于 slave_public。私有代理节点有未预留的资源，却太小。',
      ),
      task: {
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
      notes: both(
        'Open Why: the check that refused is the role. Ask who would have blamed the CPUs.',
        '打开“为什么”：拒绝的检查项是角色。问问有多少人会以为是 CPU 不够。',
      ),
    },
    {
      moment: task('TASK_RUNNING', 'scheduler', { task: 'proxy*' }),
      title: both('Closed: it asked for the wrong role.', '已解决：原来是角色不对。'),
      text: both(
        'It runs on the first public agent, and Marathon checks its health every five seconds. That node is about to lose its power.',
        '它在第一个公共代理节点上运行，Marathon 每五秒检查一次健康状态。这个节点马上就要断电。',
      ),
      notes: both(
        'Public agents carry ports 80 and 443 in DC/OS. That is why apps must ask for them by role.',
        '在 DC/OS 中，公共代理节点提供 80 和 443 等端口，所以应用必须通过角色来申请。',
      ),
    },
    {
      moment: sent('KILL', { from: 'driver:marathon' }),
      view: { depth: 2 },
      title: both('“The node is dead, and nothing replaces the app.”', '“节点宕机了，应用却没有被替换。”'),
      text: both(
        'Its health checks fail, so Marathon kills the task and waits until it has ended. That word would have to come from the dead node.',
        '健康检查接连失败，于是 Marathon 终止该任务，并等待它结束的消息。而这条消息本应由宕机的节点发出。',
      ),
      notes: both(
        'Stop here. Who could tell Marathon that the task has ended?',
        '在此停顿：谁能告诉 Marathon 任务已经结束？',
      ),
    },
    {
      moment: task('TASK_UNREACHABLE', 'scheduler'),
      view: { depth: 1 },
      title: both('The master gives the node up.', '管理节点放弃了这个节点。'),
      text: both(
        'Five pings, 15 seconds each, went without an answer. Only now does Marathon know that it may start another instance. A health check finds a fault quickly; it does not tell who is dead.',
        '连续五次 ping，每次 15 秒，都没有回应。到这时 Marathon 才知道可以另启动一个实例。健康检查能很快发现故障，却说不出是谁宕机了。',
      ),
      notes: both(
        'Compare the times: the check failed within seconds, the master needed more than a minute.',
        '比较时间：健康检查几秒内就失败了，管理节点却用了一分多钟。',
      ),
    },
    {
      moment: task('TASK_RUNNING', 'scheduler', { task: 'proxy*', agent: 'public-2' }),
      title: both('Closed: replaced on the other public agent.', '已解决：在另一个公共代理节点上被替换。'),
      text: both(
        'To be faster, the master would have to give up sooner, and would take a short cut of the network for a death. Meanwhile somebody restarts /api.',
        '想更快，就得让管理节点更早放弃，但短暂的断网也会被当成宕机。与此同时，有人重启了 /api。',
      ),
      notes: both(
        'There is no right number: ask what a false alarm would cost the class.',
        '没有标准答案：问问大家，误判一次的代价是什么。',
      ),
    },
    {
      moment: { type: 'lost', where: { name: 'GET {path}', to: 'task:api*' } },
      title: both('“The upgrade never ends.”', '“升级一直不结束。”'),
      text: both(
        'The new instance runs. Every five seconds Marathon asks whether it is ready, and a firewall swallows the question. Until it hears a yes, the old instance stays.',
        '新实例在运行。Marathon 每五秒询问它是否就绪，而防火墙拦下了请求。在得到肯定答复之前，旧实例一直保留。',
      ),
      task: {
        text: both('Let Marathon reach the private agent.', '让 Marathon 能够访问私有代理节点。'),
        hint: both('Heal the link between the two.', '恢复两者之间的链路。'),
        event: acted('healLink', { 'between.*': 'private' }),
        solution: { do: 'healLink', between: ['marathon', 'private'] },
      },
      notes: both(
        'Two instances run, one is wanted, and nothing is wrong with either. Where would you look?',
        '需要一个实例，却有两个在运行，而且都没有毛病。你会去哪里查？',
      ),
    },
    {
      moment: arrived('deployment_success'),
      title: both('Closed: ready, and the old one has ended.', '已解决：新实例就绪，旧实例已结束。'),
      text: both(
        'In all three cases every process was up, and something waited for an answer that could not come. Ask first who waits for whom. Free play: take a cure back, and see what Why says.',
        '三个案例中所有进程都在运行，只是某一方在等待不可能到来的答复。先问清楚：谁在等谁？自由操作：撤回某个解决办法，看看“为什么”怎么说。',
      ),
      question: {
        text: both(
          'The node that lost its power is up again. What do you do with it?',
          '断电的节点恢复了。你怎么处理它？',
        ),
        answers: [
          {
            text: both('Connect it to the master', '让它重新连上管理节点'),
            explanation: both(
              'The old instance is back, and one is too many: Marathon kills it, and this time the word arrives.',
              '旧实例回来了，多出一个：Marathon 终止它，这一次结束的消息送到了。',
            ),
            actions: [{ do: 'healLink', between: ['public-1', 'master'] }],
            moment: task('TASK_KILLED', 'scheduler'),
          },
          {
            text: both('Declare it gone', '宣布它已消失'),
            explanation: both(
              'Nobody waits for it any more. If it registers again, the master turns it away.',
              '不再有人等它。它再来注册时，管理节点会拒绝。',
            ),
            actions: [{ do: 'markAgentGone', agent: 'public-1' }],
            moment: task('TASK_GONE_BY_OPERATOR', 'scheduler'),
          },
        ],
      },
      notes: both('Let the class name who waited for whom in each ticket.', '让大家说出每张工单里是谁在等谁。'),
    },
  ],
  review: [
    {
      text: both(
        'An app waits, and an agent with the role slave_public has room. What do you look at first?',
        '应用在等待，而角色为 slave_public 的代理节点有空间。你先看什么？',
      ),
      explanation: both(
        'At acceptedResourceRoles of the app, and at the role of the framework: reserved resources go to their own role only.',
        '先看应用的 acceptedResourceRoles 和框架的角色：预留的资源只给自己的角色。',
      ),
    },
    {
      text: both(
        'A node loses its power. Its health check fails after ten seconds. Why is the app replaced more than a minute later?',
        '节点断电，健康检查十秒后失败。为什么应用一分多钟后才被替换？',
      ),
      explanation: both(
        'Marathon has killed the task and waits for its end. The dead node cannot report it; the master gives the node up after five pings.',
        'Marathon 已终止任务，正在等它结束。宕机的节点无法上报，管理节点要等五次 ping 无回应才会放弃它。',
      ),
    },
    {
      text: both(
        'What keeps the old instance alive while a readiness check fails?',
        '就绪检查不通过时，旧实例为什么还在？',
      ),
      explanation: both(
        'The deployment: it ends an old instance only when a new one is ready, so that somebody always serves.',
        '因为部署要等新实例就绪，才会结束旧实例，保证始终有实例在服务。',
      ),
    },
  ],
}
