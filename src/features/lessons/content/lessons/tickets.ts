import { healthCheck, READINESS, submitApp } from '#content/appActions.ts'
import { arrived, filterInstalled, sent, taskStateSeenBy, userAction } from './events.ts'
import { both, CURRENT_ROW, highlight, lastRowOf, lesson, prediction } from './parts.ts'

const PUBLIC_AGENT_RESOURCES = 'cpus(slave_public):4;mem(slave_public):4096;ports(slave_public):[80-80,31000-32000]'

/** Times of the scenario's own faults, virtual ms: the dead node is given up before the upgrade begins. */
const NODE_DIES_MS = 30_000
const FIREWALL_MS = 150_000

/**
 * Three public reports in one cluster: an app that does not accept the role of public agents, a dead node under a health check,
 * an upgrade that is never ready. Source: docs/reference/marathon.md#matching-offers, #health-check-evaluation, #readiness-checks; the threads
 * of the same incidents in `features/lessons/content/gallery/hidden.ts`.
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
    title: both('Lesson: three tickets', '课程：三张工单'),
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
        'This cluster has a private and a public agent. All resources of public agents are reserved for the role slave_public. The three tickets are real reports from Marathon users: guess each cause, and the run will show it.',
        '这个集群有一个私有代理节点和一个公共代理节点。公共代理节点的资源全部预留给角色 slave_public。三张工单都是 Marathon 用户的真实报告，请先猜原因，再看运行结果。',
      ),
      notes: both(
        'Read each ticket aloud, and let the class guess before you continue.',
        '先读出工单，让大家猜原因，再继续。',
      ),
    },
    {
      moment: { ...arrived('201'), fromMs: 3000 },
      subjects: [highlight('app', '/api'), highlight('app', '/proxy')],
      title: both('“/proxy is waiting, but 4 CPUs are free”', '“/proxy 在等待，可明明有 4 个 CPU 空闲”'),
      text: both(
        '/api is small and internal. /proxy needs 2 CPUs and is meant to take public traffic.',
        '/api 很小，只对内服务。/proxy 需要 2 个 CPU，用来接收公网流量。',
      ),
      question: prediction({
        text: both('What does /proxy lack to start on public-1?', '/proxy 缺了什么，才无法在 public-1 上启动？'),
        answers: [
          both('A hostname constraint', '一条主机名约束'),
          both('A free public port', '一个空闲的公网端口'),
          both('An accepted resource role', '一个它接受的资源角色'),
        ],
        correct: 2,
        explanation: both(
          'Marathon is offered slave_public’s resources, but the app must accept them too.',
          'Marathon 能收到 slave_public 的资源，但应用也得接受才行。',
        ),
      }),
      notes: both(
        'In most clusters, someone else would have submitted both. Nobody needs to know their definitions yet.',
        '多数集群里，这两个应用都是别人提交的。在座的人不必看过它们的文档。',
      ),
    },
    {
      moment: filterInstalled('marathon', { role: 'slave_public', agent: 'public-1' }),
      subjects: [CURRENT_ROW, highlight('agent', 'public-1')],
      title: both('/proxy does not accept the role', '/proxy 不接受这个角色'),
      text: both(
        'It only takes unreserved resources, and the private agent is too small.',
        '它只接受未预留的资源，而私有代理节点又太小。',
      ),
      task: {
        text: both('Let /proxy accept the role slave_public.', '让 /proxy 接受角色 slave_public。'),
        hint: both('Enter it under “Accepted resource roles”.', '把它填入“接受的资源角色”。'),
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
      subjects: [lastRowOf(arrived('200', { from: 'task:proxy*' })), highlight('agent', 'public-1')],
      title: both('“The node is dead, but the app is not replaced”', '“节点宕机了，应用却没有被替换”'),
      text: both(
        '/proxy is passing its health checks on public-1, and a second public agent has joined. Soon public-1 will be cut off from the master and Marathon.',
        '/proxy 已在 public-1 上通过健康检查，第二个公共代理节点也已加入。public-1 即将与管理节点和 Marathon 断开。',
      ),
      question: prediction({
        text: both('What will Marathon be stuck waiting for?', 'Marathon 会卡在等什么？'),
        answers: [
          both('A kill to be confirmed', '等终止得到确认'),
          both('A health check to fail', '等健康检查失败'),
          both('An agent with free CPUs', '等有空间的节点'),
        ],
        correct: 0,
        explanation: both('Until then, the instance still counts.', '在此之前，这个实例仍然算数。'),
      }),
      notes: both(
        'Public agents carry ports 80 and 443 in DC/OS. That is why apps must ask for them by role.',
        '在 DC/OS 中，公共代理节点提供 80 和 443 等端口，所以应用必须通过角色来申请。',
      ),
    },
    {
      moment: { type: 'lost', where: { name: 'KillTaskMessage' } },
      title: both('The kill never arrives', '终止指令无法送达'),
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
      title: both('The node is marked unreachable', '节点被标记为不可达'),
      text: both(
        'Only now, 75.8\u00a0s after the cut and {elapsed} after the kill, can Marathon start a replacement. DC/OS takes about five minutes. A failed check cannot prove that a task is dead: this one is still running.',
        '直到断网 75.8 秒、发出终止指令 {elapsed}后，Marathon 才能启动替代实例；DC/OS 约需五分钟。检查失败不能证明任务已经结束：这个任务就还在运行。',
      ),
      notes: both(
        'Compare the times: the check failed within seconds, but the master took more than a minute. Only Marathon’s own HTTP and TCP checks, which are deprecated, notice a dead node. MESOS_HTTP and COMMAND checks die with it.',
        '比较时间：健康检查几秒内就失败了，管理节点却用了一分多钟。只有 Marathon 自己的 HTTP 和 TCP 检查（已弃用）能发现节点宕机；MESOS_HTTP 和 COMMAND 检查会随节点一起停止。',
      ),
    },
    {
      moment: { afterMs: 3000 },
      subjects: [highlight('agent', 'public-2')],
      title: both('“The deployment never finishes”', '“部署一直完成不了”'),
      text: both(
        '/proxy is replaced on public-2. Next, a new firewall comes between Marathon and the private agent, and someone restarts /api.',
        '/proxy 已在 public-2 上替换。接下来，Marathon 与私有代理节点之间多了一道防火墙，又有人重启了 /api。',
      ),
      question: prediction({
        text: both('What will the firewall block?', '防火墙会挡住什么？'),
        answers: [
          both('The new task’s launch', '新任务的启动请求消息'),
          both('The readiness checks', '新任务的就绪检查'),
          both('The status updates', '新任务的状态更新'),
        ],
        correct: 1,
        explanation: both('The rest goes through the master.', '其余消息都经过管理节点。'),
      }),
      notes: both(
        'There is no right number: ask what a false alarm would cost the class.',
        '没有标准答案：问问大家，误判一次的代价是什么。',
      ),
    },
    {
      moment: { atMs: 175_000 },
      subjects: [lastRowOf({ type: 'lost', where: { from: 'marathon' } }), highlight('app', '/api')],
      title: both('The new instance is never ready', '新实例始终不就绪'),
      text: both(
        'The new instance of /api is running, but Marathon’s checks are dropped. Until one succeeds, the old instance has to stay.',
        '/api 的新实例已在运行，但 Marathon 的检查被丢弃了。检查成功之前，旧实例必须保留。',
      ),
      task: {
        text: both('Let Marathon reach the private agent.', '让 Marathon 能够访问私有代理节点。'),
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
      text: both('The check passed, and the old instance of /api was killed.', '检查通过，/api 的旧实例已被终止。'),
      question: prediction({
        text: both(
          'public-1 comes back, with the old instance of /proxy still running. What ends it?',
          'public-1 回来了，/proxy 的旧实例还在上面运行。什么会结束它？',
        ),
        answers: [
          both('A new kill from Marathon', 'Marathon 新发的终止请求'),
          both('The first kill, delivered late', '迟到的第一次终止请求'),
          both('A shutdown of the agent', '管理节点发出的关机指令'),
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
  takeaways: [
    both(
      'Reserved resources need the role in the framework. Depending on Marathon’s settings, the app must name it too.',
      '使用预留资源，框架必须有这个角色；应用是否也要指定，取决于 Marathon 的配置。',
    ),
    both('A failed health check does not prove that a task is dead.', '健康检查失败并不能证明任务已经结束。'),
    both('When something is stuck, first ask who is waiting for whom.', '遇到卡住的情况，先问：谁在等谁？'),
  ],
  next: { challenge: 'wrong-role' },
  review: [
    {
      text: both(
        'An app is waiting, and an agent with the role slave_public has free resources. What do you check first?',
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
        'Marathon has sent a kill request and is waiting for confirmation. The dead node cannot send it, and the master marks it unreachable only after five missed pings (Mesos’ default; 20 on DC/OS).',
        'Marathon 已请求终止任务，正在等待确认。宕机的节点无法上报，管理节点要等五次 ping 超时（Mesos 的默认值，DC/OS 为 20 次）才把它标记为不可达。',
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
