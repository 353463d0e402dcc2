/** Challenges that one change of an app, or one action, solves. */
import { submitApp } from '#content/appActions.ts'
import { type ChallengeSource, keepSize, NO_NEW_AGENTS } from './challenge.ts'

export const EASY: readonly ChallengeSource[] = [
  {
    incidentId: 'half-the-cluster-free',
    title: { en: 'Waiting with half the cluster free', zh: '集群空了一半还在等' },
    text: {
      en: '/big is waiting, although 3 of the cluster’s 6 CPUs are free. Get it running on the agents you have.',
      zh: '集群的 6 个 CPU 还空着 3 个，/big 却一直在等。请用现有的代理节点让它运行起来。',
    },
    moment: { atMs: 20_000 },
    subject: { kind: 'app', id: '/big' },
    tradeOff: {
      en: '/big gets half the CPU time under load. To give it 2 CPUs, pack /small onto two agents instead. That also works, but /small is then no longer spread over all three.',
      zh: '负载高时 /big 只能得到一半的 CPU 时间。要给它 2 个 CPU，也可以把 /small 集中到两个代理节点上，但 /small 就不再分散在全部三个节点上了。',
    },
    goal: {
      conditions: [
        { kind: 'instances', app: '/big', count: 1 },
        { kind: 'instances', app: '/small', count: 3 },
      ],
      rules: [NO_NEW_AGENTS],
      hints: [
        {
          en: 'A task runs on one agent. Compare what /big requests with what each agent has free.',
          zh: '一个任务只能运行在一个代理节点上。比较一下 /big 的申请量和每个代理节点的空闲量。',
        },
        {
          en: 'You can change what an app requests: open the menu beside its name and choose Edit.',
          zh: '应用的申请量可以修改：打开它名字旁边的菜单，选择“编辑”。',
        },
      ],
    },
  },
  {
    incidentId: 'quota-is-a-limit',
    title: { en: 'Stuck at two of four', zh: '四个实例只起来两个' },
    text: {
      en: '/web has 2 of 4 instances running, and 6 CPUs are idle. Get all four running at their full size. Roles and frameworks are set up in “Edit scenario”.',
      zh: '/web 的 4 个实例只有 2 个在运行，而集群还空着 6 个 CPU。请让 4 个实例都按原规格运行。角色和框架的设置在“编辑场景”中。',
    },
    moment: { atMs: 20_000 },
    subject: { kind: 'app', id: '/web' },
    tradeOff: {
      en: 'dev can now take 2 more CPUs that other roles may need.',
      zh: 'dev 现在可以多占 2 个 CPU，而其他角色可能也需要它们。',
    },
    goal: {
      conditions: [{ kind: 'instances', app: '/web', count: 4 }],
      rules: [keepSize('/web')],
      hints: [
        {
          en: 'Look at the last offers that Marathon declined. Which resource is missing from them?',
          zh: '看看 Marathon 最近拒绝的邀约：里面少了哪种资源？',
        },
        {
          en: 'Marathon runs in the role dev. “Edit scenario” lists the roles and their quotas.',
          zh: 'Marathon 使用角色 dev。“编辑场景”中列出了各个角色及其配额。',
        },
      ],
    },
  },
  {
    incidentId: 'port-10000',
    title: { en: 'An empty agent, and no launch', zh: '节点空着，应用却不启动' },
    text: {
      en: '/lb asks for half a CPU and one port. The agent is empty, yet Marathon declines its offer. Get /lb running.',
      zh: '/lb 只申请半个 CPU 和一个端口。代理节点完全空闲，Marathon 却拒绝了邀约。请让 /lb 运行起来。',
    },
    moment: { atMs: 15_000 },
    subject: { kind: 'app', id: '/lb' },
    tradeOff: {
      en: 'the host port can change with each launch, so clients need service discovery.',
      zh: '主机端口每次启动都可能变化，客户端需要借助服务发现。',
    },
    goal: {
      conditions: [{ kind: 'instances', app: '/lb', count: 1 }],
      rules: [{ kind: 'keepSetting', app: '/lb', setting: 'ports' }],
      hints: [
        {
          en: 'Which port does /lb need, and which ports does the agent offer?',
          zh: '/lb 需要哪个端口？代理节点提供的又是哪些端口？',
        },
        {
          en: 'Edit /lb and look at its port settings. One of them demands exactly the listed port on the host.',
          zh: '编辑 /lb，查看它的端口设置：其中有一项要求主机上必须使用所列的端口。',
        },
      ],
    },
  },
  {
    incidentId: 'wrong-role',
    title: { en: 'Everything is free, nothing fits', zh: '资源全空，却没有一份合用' },
    text: {
      en: 'The agent has 4 CPUs free, and /lb needs one. Marathon declines the offer anyway. Get /lb running.',
      zh: '代理节点空着 4 个 CPU，/lb 只需要 1 个，Marathon 却仍然拒绝邀约。请让 /lb 运行起来。',
    },
    moment: { atMs: 15_000 },
    subject: { kind: 'app', id: '/lb' },
    editScenario: ({ actions = [] }) => ({ actions: actions.filter((action) => action.do !== 'reserve') }),
    tradeOff: {
      en: '/lb can now run on any agent, even one that outside traffic cannot reach.',
      zh: '/lb 现在可能运行在任何代理节点上，包括外部流量到不了的节点。',
    },
    goal: {
      conditions: [{ kind: 'instances', app: '/lb', count: 1 }],
      hints: [
        {
          en: 'Resources are either unreserved or reserved for a role. Which kind does /lb accept?',
          zh: '资源要么未预留，要么预留给某个角色。/lb 接受哪一种？',
        },
        {
          en: 'Change either side: the resource roles that /lb accepts, or the agent’s reservations (Break it › More…).',
          zh: '改哪一边都可以：/lb 接受的资源角色，或者代理节点上的预留（“制造故障 › 更多…”）。',
        },
      ],
    },
  },
  {
    incidentId: 'two-of-the-same',
    title: { en: 'The job runs twice', zh: '同一个作业跑了两份' },
    text: {
      en: 'The task j1 was reported lost, so its framework started j1-again. Now both are running and write the same output. Leave exactly one.',
      zh: '任务 j1 被报告丢失，于是框架启动了 j1-again。现在两个任务都在运行，写同一份输出。请只保留一个。',
    },
    moment: { atMs: 190_000 },
    subject: { kind: 'task', id: 'j1' },
    tradeOff: {
      en: 'both tasks write until the kill arrives, so the job must tolerate duplicates.',
      zh: '终止请求到达之前两个任务都在写，所以作业必须能容忍重复运行。',
    },
    goal: {
      conditions: [{ kind: 'tasks', framework: 'jobs', count: 1, exactly: true }],
      hints: [
        {
          en: 'TASK_LOST only means that the master lost contact. Mesos will not stop either task for you.',
          zh: 'TASK_LOST 只表示管理节点失去了联系。Mesos 不会替你停止任何一个任务。',
        },
        { en: 'Click a task in the cluster to see its actions.', zh: '在集群图中点击任务，即可看到它的操作。' },
      ],
    },
  },
  {
    incidentId: 'early-revive',
    title: { en: 'Two minutes without an offer', zh: '两分钟收不到邀约' },
    text: {
      en: 'The framework “late” got a task at 3 s. The agent is idle, but no offer arrives. Get the task running without the long wait.',
      zh: '框架 late 在第 3 秒收到一个任务。代理节点空闲，却没有邀约到来。请让任务尽快运行，不要久等。',
    },
    moment: { atMs: 15_000 },
    subject: { kind: 'agent', id: 'agent-1' },
    tradeOff: {
      en: 'each revive clears all of the framework’s filters, so unwanted offers come back too.',
      zh: '每次 REVIVE 都会清除该框架的所有过滤器，不需要的邀约也会再次发来。',
    },
    goal: {
      conditions: [{ kind: 'tasks', framework: 'late', count: 1, byMs: 60_000 }],
      rules: [NO_NEW_AGENTS],
      hints: [
        {
          en: 'A decline leaves a filter on the master. When did the last decline arrive, and how long does its filter last?',
          zh: '拒绝邀约会在管理节点上留下过滤器。最后一次拒绝是何时到达的？它的过滤器持续多久？',
        },
        {
          en: 'One scheduler call clears all of a framework’s filters. Break it › More… lists the calls.',
          zh: '有一个调度器调用可以清除框架的所有过滤器。“制造故障 › 更多…”中列出了这些调用。',
        },
      ],
    },
  },
  {
    incidentId: 'endless-no',
    title: { en: 'Endless declines', zh: '没完没了的拒绝' },
    text: {
      en: 'Two idle frameworks fill the master’s log with declines. Quiet them down. Marathon must still get offers: it deploys /web at 90 s.',
      zh: '两个空闲框架不停拒绝邀约，刷满了管理节点的日志。请让它们安静下来。Marathon 仍须收到邀约：它将在第 90 秒部署 /web。',
    },
    moment: { type: 'sent', where: { name: 'DECLINE', from: 'driver:chronos' }, fromMs: 25_000 },
    subject: { kind: 'row' },
    editScenario: ({ frameworks }) => ({
      frameworks: [...frameworks, { id: 'marathon', kind: 'marathon' }],
      actions: [submitApp(90_000, { id: '/web', cpus: 1, mem: 128 })],
    }),
    tradeOff: {
      en: 'a framework with new work must revive offers, or wait up to 120 s.',
      zh: '框架有新任务时必须发送 REVIVE，否则最多要等 120 秒。',
    },
    goal: {
      conditions: [
        { kind: 'declines', count: 15, fromMs: 60_000 },
        { kind: 'instances', app: '/web', count: 1, byMs: 105_000 },
      ],
      hints: [
        {
          en: 'Each decline says how long the framework does not want that agent again. How long is that here?',
          zh: '每次拒绝都会注明框架在多长时间内不想再收到该节点的邀约。这里是多久？',
        },
        {
          en: 'A framework without work can decline for longer (“Edit scenario”), or suppress offers altogether (Break it › More…).',
          zh: '没有任务的框架可以延长拒绝时间（“编辑场景”），也可以直接暂停接收邀约（“制造故障 › 更多…”）。',
        },
      ],
    },
  },
]
