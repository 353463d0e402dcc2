import { healthCheck, READINESS, submitApp } from '../appActions.ts'
import { arrived, filterInstalled, sent, taskStateSeenBy, userAction } from './events.ts'
import { both, CURRENT_ROW, highlight, lastRowOf, lesson, prediction } from './parts.ts'

const PUBLIC_AGENT_RESOURCES = 'cpus(slave_public):4;mem(slave_public):4096;ports(slave_public):[80-80,31000-32000]'

/** Times of the scenario's own faults, virtual ms: the dead node is given up before the upgrade begins. */
const NODE_DIES_MS = 30_000
const FIREWALL_MS = 150_000

/**
 * Three public reports in one cluster: an app that does not accept the role of public agents, a dead node under a health check,
 * an upgrade that is never ready. Source: docs/reference/marathon.md#matching-offers, #health-check-evaluation, #readiness-checks; the threads
 * of the same incidents in `content/gallery/hidden.ts`.
 */
export const TICKETS = lesson({
  id: 'tickets',
  title: both('Three tickets', '三张工单'),
  subtitle: both('Why is it stuck when everything is up?', '一切都在运行，为什么没有进展？'),
  summary: both(
    'Public agents, a dead node with a health check, and an upgrade that never becomes ready.',
    '公共代理节点、健康检查下的宕机节点、永不就绪的升级。',
  ),
  scenario: {
    version: 1,
    title: both('Lesson 13: three tickets', '第 13 课：三张工单'),
    seed: 12,
    agents: [
      { id: 'private', resources: 'cpus:1;mem:2048;ports:[31000-32000]' },
      { id: 'public-1', resources: PUBLIC_AGENT_RESOURCES },
      { id: 'public-2', resources: PUBLIC_AGENT_RESOURCES, startAtMs: 15_000 },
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
        healthChecks: [healthCheck({ maxConsecutiveFailures: 2 })],
      }),
      { atMs: NODE_DIES_MS, do: 'cutLink', between: ['public-1', 'master'] },
      { atMs: NODE_DIES_MS, do: 'cutLink', between: ['public-1', 'marathon'] },
      { atMs: FIREWALL_MS, do: 'cutLink', between: ['marathon', 'private'] },
      { atMs: FIREWALL_MS + 1000, do: 'restartApp', framework: 'marathon', app: '/api' },
    ],
  },
  // Each part pauses the run at its `moment`, which is sought after the previous part, and points at its `subjects`.
  parts: [
    {
      moment: { atMs: 1500 },
      subjects: [highlight('agent', 'private'), highlight('agent', 'public-1')],
      title: both('Three tickets in one morning', '一上午的三张工单'),
      text: both(
        'This cluster has a private and a public agent. All resources of public agents are reserved for the role slave_public. The three tickets are real reports from Marathon users: try to find each cause before you read it.',
        '这个集群有一个私有代理节点和一个公共代理节点。公共代理节点的资源全部预留给角色 slave_public。三张工单都是 Marathon 用户的真实报告，请先试着自己找出原因。',
      ),
      notes: both(
        'Read each ticket aloud, and let the class guess before you continue.',
        '先读出工单，让大家猜原因，再继续。',
      ),
    },
    {
      moment: { ...arrived('201'), fromMs: 3000 },
      subjects: [highlight('app', '/api'), highlight('app', '/proxy')],
      title: both('Two apps are submitted', '提交两个应用'),
      text: both(
        '/api is small and internal. /proxy needs 2 CPUs and is meant to take public traffic.',
        '/api 很小，只对内服务。/proxy 需要 2 个 CPU，用来接收公网流量。',
      ),
      notes: both(
        'In most clusters, someone else would have submitted both. Nobody needs to know their definitions yet.',
        '多数集群里，这两个应用都是别人提交的。在座的人不必看过它们的文档。',
      ),
    },
    {
      moment: filterInstalled('marathon', { role: 'slave_public', agent: 'public-1' }),
      subjects: [CURRENT_ROW, highlight('agent', 'public-1')],
      title: both('“/proxy is waiting, but 4 CPUs are free”', '“/proxy 在等待，可明明有 4 个 CPU 空闲”'),
      text: both(
        'They were offered, and Marathon declined: the app only accepts unreserved resources, and these are reserved for slave_public. The private agent is too small.',
        '这些 CPU 提供过，但被 Marathon 拒绝了：应用只接受未预留的资源，而它们预留给了 slave_public。私有代理节点又太小。',
      ),
      task: {
        text: both('Let /proxy accept the role slave_public.', '让 /proxy 接受角色 slave_public。'),
        hint: both(
          'Enter it under “Accepted resource roles”. The app is still deploying, so force the change.',
          '把它填入“接受的资源角色”。部署还在进行，需要强制执行。',
        ),
        event: userAction('updateApp', {
          'app.id': '/proxy',
          'app.acceptedResourceRoles.*': 'slave_public',
          force: true,
        }),
        solution: {
          do: 'updateApp',
          framework: 'marathon',
          force: true,
          app: { id: '/proxy', acceptedResourceRoles: ['slave_public'] },
        },
      },
      notes: both(
        'Open “Why?”: the check that failed is the role. Ask who would have blamed the CPUs.',
        '打开“为什么”：拒绝的检查项是角色。问问有多少人会以为是 CPU 不够。',
      ),
    },
    {
      moment: { afterMs: 12_000 },
      subjects: [highlight('agent', 'public-1')],
      title: both('Resolved: /proxy now accepts the role', '已解决：/proxy 接受了这个角色'),
      text: both(
        '/proxy is now running on public-1, and Marathon checks its health every 5 seconds. That node is about to drop off the network, which looks the same as if it had died.',
        '/proxy 已在 public-1 上运行，Marathon 每 5 秒检查一次它的健康状况。这个节点即将从网络上消失，看起来与宕机无异。',
      ),
      notes: both(
        'Public agents carry ports 80 and 443 in DC/OS. That is why apps must ask for them by role.',
        '在 DC/OS 中，公共代理节点提供 80 和 443 等端口，所以应用必须通过角色来申请。',
      ),
    },
    {
      moment: { type: 'lost', where: { name: 'KillTaskMessage' } },
      title: both('“The node is dead, but the app is not replaced”', '“节点宕机了，应用却没有被替换”'),
      text: both(
        'The health checks fail, so Marathon kills the task and waits for confirmation. That would have to come from the node, which never even gets the kill.',
        '健康检查失败，于是 Marathon 终止任务并等待确认。可确认只能由那个节点发出，而它连终止指令都收不到。',
      ),
      notes: both(
        'Stop here. Who could tell Marathon that the task has ended?',
        '在此停顿：谁能告诉 Marathon 任务已经结束？',
      ),
    },
    {
      moment: sent('LostSlaveMessage'),
      subjects: [CURRENT_ROW, highlight('track', '/proxy')],
      title: both('The master gives up on the node', '管理节点放弃这个节点'),
      text: both(
        'Five pings have timed out, and a sixth is lost. Only now, {elapsed} after the kill, can Marathon start a replacement. A health check detects a failure quickly, but cannot prove that a task is dead.',
        '连续五次 ping 超时，第六次也已丢失。直到现在，即发出终止指令 {elapsed}后，Marathon 才能启动替代实例。健康检查能很快发现故障，却不能证明任务已经结束。',
      ),
      notes: both(
        'Compare the times: the check failed within seconds, but the master took more than a minute.',
        '比较时间：健康检查几秒内就失败了，管理节点却用了一分多钟。',
      ),
    },
    {
      moment: { afterMs: 3000 },
      subjects: [highlight('agent', 'public-2')],
      title: both('Resolved: replaced on public-2', '已解决：在 public-2 上替换'),
      text: both(
        'A shorter ping timeout would be faster, but would mistake brief network outages for dead nodes. Next, someone restarts /api.',
        '缩短 ping 超时会更快，但也会把短暂的网络中断误判为宕机。接下来，有人重启了 /api。',
      ),
      notes: both(
        'There is no right number: ask what a false alarm would cost the class.',
        '没有标准答案：问问大家，误判一次的代价是什么。',
      ),
    },
    {
      moment: { atMs: 175_000 },
      subjects: [lastRowOf({ type: 'lost', where: { from: 'marathon' } }), highlight('app', '/api')],
      title: both('“The deployment never finishes”', '“部署一直完成不了”'),
      text: both(
        'The new instance of /api is running, but a firewall drops Marathon’s readiness checks. Until one succeeds, the old instance has to stay.',
        '/api 的新实例已在运行，但防火墙丢弃了 Marathon 的就绪检查。检查成功之前，旧实例必须保留。',
      ),
      task: {
        text: both('Let Marathon reach the private agent.', '让 Marathon 能够访问私有代理节点。'),
        hint: both('Repair the link between marathon and private.', '修复 marathon 与 private 之间的连接。'),
        event: userAction('healLink', { 'between.*': 'private' }),
        solution: { do: 'healLink', between: ['marathon', 'private'] },
      },
      notes: both(
        'Two instances are running where one is wanted, and nothing is wrong with either. Where would you look?',
        '需要一个实例，却有两个在运行，而且都没有毛病。你会去哪里查？',
      ),
    },
    {
      moment: arrived('deployment_success'),
      subjects: [lastRowOf(arrived('200', { from: 'task:api*' })), CURRENT_ROW, highlight('agent', 'public-1')],
      title: both('Resolved: the deployment has finished', '已解决：部署完成'),
      text: both(
        'The check passed, and the old instance was killed. Each time, something was waiting for an answer that could not come. So first ask who is waiting for whom.',
        '检查通过，旧实例已被终止。三次故障都是在等一个不会到来的答复。所以先问：谁在等谁？',
      ),
      question: prediction({
        text: both(
          'public-1 comes back, with the old instance of /proxy still running. What ends it?',
          'public-1 回来了，/proxy 的旧实例还在上面运行。什么会结束它？',
        ),
        answers: [
          both('A new kill from Marathon', 'Marathon 新发的终止请求'),
          both('The first kill, delivered late', '迟到的第一次终止请求'),
          both('The master rejects the agent', '管理节点拒绝这个节点'),
        ],
        correct: 0,
        experiment: {
          actions: [{ do: 'healLink', between: ['public-1', 'master'] }],
          moment: taskStateSeenBy('TASK_KILLED', 'scheduler'),
          subjects: [lastRowOf(arrived('ReregisterSlaveMessage')), lastRowOf(sent('KILL')), CURRENT_ROW],
        },
        explanation: both(
          'The first kill is lost for good. The master takes the agent back, Marathon hears of the old instance, and sends a new kill.',
          '第一次终止请求已彻底丢失。管理节点重新接纳这个节点，Marathon 得知旧实例还在，于是再发一次终止请求。',
        ),
      }),
      notes: both('Let the class say who was waiting for whom in each ticket.', '让大家说出每张工单里是谁在等谁。'),
    },
  ],
  review: [
    {
      text: both(
        'An app is waiting, and an agent with the role slave_public has room. What do you check first?',
        '应用在等待，而角色为 slave_public 的代理节点有空间。你先看什么？',
      ),
      explanation: both(
        'The app’s acceptedResourceRoles and the framework’s role: reserved resources are only offered to their own role.',
        '先看应用的 acceptedResourceRoles 和框架的角色：预留的资源只给自己的角色。',
      ),
    },
    {
      text: both(
        'A node loses power, and its health check fails after ten seconds. Why does it take over a minute to replace the app?',
        '节点断电，健康检查十秒后失败。为什么应用一分多钟后才被替换？',
      ),
      explanation: both(
        'Marathon has killed the task and waits for confirmation. The dead node cannot send it, and the master only gives up after five pings.',
        'Marathon 已终止任务，正在等它结束。宕机的节点无法上报，管理节点要等五次 ping 无回应才会放弃它。',
      ),
    },
    {
      text: both(
        'What keeps the old instance alive while a readiness check fails?',
        '就绪检查不通过时，旧实例为什么还在？',
      ),
      explanation: both(
        'The deployment: it kills an old instance only when a new one is ready, so that the app stays available.',
        '因为部署要等新实例就绪，才会结束旧实例，保证始终有实例在服务。',
      ),
    },
  ],
})
