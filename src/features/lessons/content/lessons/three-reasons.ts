import { submitApp } from '#content/appActions.ts'
import { both, highlight, host, lesson, prediction } from './parts.ts'
import { DECLINE_REASONS } from './requests.ts'

const HOSTS = [highlight('agent', 'agent-1'), highlight('agent', 'agent-2')]
const MARATHON = highlight('lane', 'marathon')
const FIXED_PORT = { portDefinitions: [{ port: 31_080 }], requirePorts: true }
const TAKE_ANY_PORT = {
  atMs: 109_000,
  do: 'updateApp',
  framework: 'marathon',
  app: { id: '/admin', requirePorts: false },
  force: true,
}

/** An app that fits no host, a constraint, held offers, and a puzzle. `figures.test.ts` checks its figures. */
export const THREE_REASONS = lesson({
  id: 'three-reasons',
  title: both('Three reasons to wait', '等待的三个原因'),
  subtitle: both('Why is my app waiting while CPUs are free?', 'CPU 明明空闲，应用为什么还在等？'),
  summary: both(
    'A shop has to open, but its apps keep waiting. Find out why.',
    '网店急着开张，应用却一直在等待。找出原因。',
  ),
  scenario: {
    version: 1,
    title: both('Lesson: three reasons to wait', '课程：等待的三个原因'),
    seed: 0,
    agents: [host('agent-1', 4), host('agent-2', 4)],
    frameworks: [
      { id: 'marathon', kind: 'marathon' },
      { id: 'reports', kind: 'hoarder', role: 'reports', startAtMs: 65_000 },
    ],
    actions: [
      submitApp(10_000, { id: '/db', cmd: './serve', cpus: 1, mem: 6144 }),
      { atMs: 20_000, do: 'updateApp', framework: 'marathon', app: { id: '/db', mem: 2048 }, force: true },
      submitApp(35_000, {
        id: '/web',
        cmd: './serve',
        cpus: 1,
        mem: 512,
        instances: 3,
        constraints: [['hostname', 'UNIQUE']],
      }),
      { atMs: 48_000, do: 'addAgent', agent: host('agent-3', 3) },
      submitApp(70_000, { id: '/api', cmd: './serve', cpus: 1, mem: 512, instances: 3, ...FIXED_PORT }),
      { atMs: 90_000, do: 'teardown', framework: 'reports' },
      submitApp(105_000, { id: '/admin', cmd: './serve', cpus: 1, mem: 512, ...FIXED_PORT }),
    ],
  },
  view: { figure: 'flow' },
  parts: [
    {
      moment: { atMs: 9000 },
      subjects: HOSTS,
      title: both('Your shop opens today', '你的网店今天开张'),
      text: both(
        'It sells nothing until /db, /web and /api are running. Each host has 4 GB of memory, and /db needs 6 GB.',
        '/db、/web 和 /api 都运行起来，网店才能接单。每台主机有 4 GB 内存，而 /db 需要 6 GB。',
      ),
      question: prediction({
        text: both('What does Marathon do with /db?', 'Marathon 会怎样处理 /db？'),
        answers: [
          both('It accepts /db, and waits', '接受 /db，然后等待'),
          both('It rejects /db with an error', '报错并拒绝 /db'),
          both('It uses memory on both hosts', '同时使用两台主机的内存'),
        ],
        correct: 0,
      }),
      button: both('Submit /db', '提交 /db'),
      notes: both(
        'Let the room vote. The cluster has 8 GB in all, so many expect /db to run.',
        '请大家表决。集群一共有 8 GB 内存，所以很多人以为 /db 能运行。',
      ),
    },
    {
      moment: { atMs: 13_000 },
      subjects: [MARATHON, ...HOSTS],
      progress: both('Marathon checks each offer', 'Marathon 逐一检查邀约'),
      title: both('Reason 1: it fits no host', '原因 1：哪台主机都放不下'),
      text: both(
        'An instance must fit on one host, so Marathon declines and waits. On a real cluster, its queue says why. The unfinished deployment locks /db, so your fix needs force=true.',
        '一个实例必须放在同一台主机上，所以 Marathon 拒绝邀约并继续等待。在真实的集群上，它的队列会给出原因。未完成的部署锁住了 /db，所以修改时要加上 force=true。',
      ),
      requests: [
        { ...DECLINE_REASONS, text: both('$MARATHON is Marathon’s address.', '$MARATHON 是 Marathon 的地址。') },
      ],
      button: both('Ask for 2 GB', '改为申请 2 GB'),
      notes: both(
        'Marathon reports no error: it cannot know that no larger host will join. Without force, it refuses the update with 409 Conflict.',
        'Marathon 不会报错：它无法知道以后会不会有更大的主机加入。不加 force，它会以 409 Conflict 拒绝这次更新。',
      ),
    },
    {
      moment: { atMs: 33_000 },
      subjects: HOSTS,
      progress: both('/db gets a smaller request', '/db 减少了申请量'),
      title: both('/db is running', '/db 已经运行'),
      text: both(
        'The old version stayed queued until the new one ran, so Marathon declined a few more offers. Next comes /web, with 3 small instances. Its constraint hostname:UNIQUE allows only one on each host.',
        '新版本运行之前，旧版本一直留在队列里，所以 Marathon 又拒绝了几份邀约。接下来是 /web，它有 3 个小实例。它的约束 hostname:UNIQUE 规定每台主机只能放一个。',
      ),
      question: prediction({
        text: both('How many instances of /web will run?', '/web 会有几个实例运行？'),
        answers: [both('None', '一个也没有'), both('Two of them', '其中两个'), both('All three', '三个全部')],
        correct: 1,
      }),
      button: both('Submit /web', '提交 /web'),
      notes: both(
        'Ask why anyone would want this constraint. With it, a dead host costs only one instance.',
        '提问：为什么要加这条约束？有了它，一台主机宕机只会损失一个实例。',
      ),
    },
    {
      moment: { atMs: 45_000 },
      subject: MARATHON,
      progress: both('Marathon places /web', 'Marathon 正在放置 /web'),
      title: both('Reason 2: a constraint', '原因 2：约束不允许'),
      text: both(
        'The third instance would fit, but both hosts already have one. Another constraint, rack:GROUP_BY:2, spreads instances evenly over 2 racks, however many run.',
        '第三个实例放得下，但两台主机上都已经有一个了。另一种约束 rack:GROUP_BY:2 表示：不论实例有多少，都均匀分布到 2 个机架上。',
      ),
      button: both('Add a host', '增加一台主机'),
      notes: both(
        'Marathon launches what it can, and larger hosts would not help. The number after GROUP_BY counts racks; MAX_PER limits the instances in each.',
        'Marathon 能启动多少就启动多少，换更大的主机也没有用。GROUP_BY 后面的数字是机架数；限制每个机架的实例数要用 MAX_PER。',
      ),
    },
    {
      moment: { atMs: 68_000 },
      subject: highlight('lane', 'reports'),
      progress: both('A host and a second scheduler join', '一台主机和第二个调度器加入集群'),
      title: both('A scheduler that never answers', '从不答复的调度器'),
      text: both(
        '/web is complete. But a second scheduler, reports, has a bug. It was offered all free resources, and neither accepts nor declines.',
        '/web 的实例齐了。但第二个调度器 reports 有缺陷：它收到了全部空闲资源的邀约，却既不接受也不拒绝。',
      ),
      question: prediction({
        text: both('You submit /api. What is Marathon offered?', '你提交 /api。Marathon 会收到什么邀约？'),
        answers: [
          both('All of the idle CPUs', '全部闲置的 CPU'),
          both('Half of the idle CPUs', '一半闲置的 CPU'),
          both('None of the idle CPUs', '闲置的 CPU 一个也没有'),
        ],
        correct: 2,
      }),
      button: both('Submit /api', '提交 /api'),
      notes: both(
        'Point at the hatched CPUs: they are offered, not used. A dashboard of CPU load would show them as idle.',
        '指出带斜线的 CPU：它们只是被邀约占着，并没有被使用。在 CPU 负载的监控面板上，它们是闲置的。',
      ),
    },
    {
      moment: { atMs: 88_000 },
      subjects: [MARATHON, highlight('lane', 'reports')],
      progress: both('Marathon asks for offers', 'Marathon 请求资源邀约'),
      title: both('Reason 3: no offers', '原因 3：收不到邀约'),
      text: both(
        'A resource is offered to one scheduler at a time. In plain Mesos, an offer never expires, so /api would wait for ever. DC/OS rescinds an offer after 2 minutes.',
        '同一份资源一次只提供给一个调度器。在原生 Mesos 中邀约永不过期，所以 /api 会一直等下去。DC/OS 会在 2 分钟后撤回邀约。',
      ),
      button: both('Remove reports', '移除 reports'),
      notes: both(
        'The master’s flag is offer_timeout. DC/OS also picks the next scheduler at random, so reports may get the offers again.',
        '对应管理节点的参数 offer_timeout。DC/OS 还会随机选择下一个调度器，所以 reports 可能再次拿到这些邀约。',
      ),
    },
    {
      moment: { atMs: 103_000 },
      subject: MARATHON,
      progress: both('The offers return to the master', '邀约回到管理节点'),
      title: both('The shop is open', '网店开张了'),
      text: both(
        '/api is running. Whenever an app waits, ask this first: is Marathon declining offers, or getting none?',
        '/api 已经运行。每当应用在等待，先问一句：Marathon 是在拒绝邀约，还是根本收不到邀约？',
      ),
      button: both('Submit /admin', '提交 /admin'),
      notes: both(
        'Removing a scheduler also kills its tasks, but reports had none. A full cluster is another cause of getting no offers.',
        '移除调度器也会终止它的任务，不过 reports 没有任务。集群已满也是收不到邀约的原因之一。',
      ),
    },
    {
      moment: { atMs: 108_000 },
      subject: MARATHON,
      progress: both('Marathon checks the offers for /admin', 'Marathon 为 /admin 检查邀约'),
      title: both('Why is /admin waiting?', '/admin 为什么在等待？'),
      text: both('A colleague copied it from /api. Get it running.', '它是同事照着 /api 写的。请让它运行起来。'),
      goal: {
        conditions: [{ kind: 'instances', app: '/admin', count: 1 }],
        rules: [{ kind: 'noNewAgents' }],
        hints: [
          both(
            'Marathon is declining offers, although CPUs and memory are free. What else does /admin ask for?',
            'CPU 和内存都有空闲，Marathon 却在拒绝邀约。/admin 还申请了什么？',
          ),
          both(
            'Edit /admin, and look under “Ports and placement”. Compare that with /api.',
            '编辑 /admin，查看“端口与放置约束”，再和 /api 比较。',
          ),
        ],
        cause: both(
          '/admin requires host port 31080, which /api is using on every host.',
          '/admin 必须使用主机端口 31080，而每台主机上的这个端口都被 /api 占用了。',
        ),
        solution: {
          text: both('Let /admin take any port from the offer.', '让 /admin 使用邀约中的任意端口。'),
          change: [{ op: 'add', path: '/actions/-', value: TAKE_ANY_PORT }],
        },
      },
      notes: both(
        'Let learners work in pairs. Another fixed port works too, if the hosts offer it: theirs are 31000 to 32000.',
        '请学员两人一组解决。换一个固定端口也可以，但必须是主机提供的端口：31000 到 32000。',
      ),
    },
    {
      moment: { afterMs: 5000 },
      subject: MARATHON,
      progress: both('/admin starts', '/admin 正在启动'),
      title: both('A port is a resource too', '端口也是一种资源'),
      text: both(
        '/admin required port 31080, which /api was using on every host. That was the first reason again: it fit no host.',
        '/admin 必须使用端口 31080，而每台主机上的这个端口都被 /api 占着。这仍然是第一个原因：哪台主机都放不下。',
      ),
      notes: both(
        'A fixed port also limits an app to one instance on each host, which is why /api was spread out.',
        '固定端口还会限制每台主机只能运行一个实例，/api 正是因此分散在各台主机上。',
      ),
    },
  ],
  takeaways: [
    both(
      'Declined offers: check CPUs, memory, ports, constraints and roles.',
      '邀约被拒绝：检查 CPU、内存、端口、约束和角色。',
    ),
    both(
      'No offers: usually the cluster is full, or another scheduler is holding them.',
      '收不到邀约：通常是集群已满，或者别的调度器占着邀约。',
    ),
    both('At work: GET /v2/queue says why offers were declined.', '工作中：GET /v2/queue 会给出拒绝邀约的原因。'),
  ],
  next: { setting: 'offerTimeout', part: 6 },
  review: [
    {
      text: both(
        'Two hosts have 4 GB free each. Why does an app that needs 6 GB wait?',
        '两台主机各有 4 GB 空闲。需要 6 GB 的应用为什么还在等待？',
      ),
      explanation: both(
        'An instance must fit on one host. The cluster’s total does not count.',
        '一个实例必须放在同一台主机上，集群的总量不算数。',
      ),
    },
    {
      text: both(
        'Marathon declines an offer that has enough CPUs and memory. Name two possible reasons.',
        '一份邀约的 CPU 和内存都够，Marathon 却拒绝了。说出两个可能的原因。',
      ),
      explanation: both(
        'A constraint rules out that host, or a port that the app requires is taken.',
        '约束排除了这台主机，或者应用要求的端口已被占用。',
      ),
    },
    {
      text: both(
        'CPUs are idle, but Marathon gets no offers. Where do you look?',
        'CPU 闲置着，Marathon 却收不到邀约。你会查哪里？',
      ),
      explanation: both(
        'At the other schedulers. One may be holding offers, which expire only if the master has an offer timeout.',
        '查其他调度器。可能有调度器占着邀约；只有管理节点设置了邀约超时，邀约才会过期。',
      ),
    },
  ],
})
