import { submitApp } from '#content/appActions.ts'
import { arrived, sent, userAction } from './events.ts'
import { both, CURRENT_ROW, highlight, lastRowOf, lesson, prediction } from './parts.ts'

/**
 * Crashes of master and schedulers, and the components that survive them. Source: docs/reference/mesos.md#sequences,
 * #misconceptions.
 */
export const CRASHES = lesson({
  id: 'crashes',
  title: both('Crash the master, crash the scheduler', '让管理节点崩溃，让调度器崩溃'),
  subtitle: both('What dies when the master crashes?', '管理节点崩溃，什么会随之结束？'),
  summary: both('What survives, and for how long.', '崩溃后什么还在运行，能维持多久。'),
  scenario: {
    version: 1,
    title: both('Lesson: crashes', '课程：崩溃'),
    seed: 8,
    agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;disk:10240;ports:[31000-32000]' }],
    frameworks: [
      { id: 'marathon', kind: 'marathon' },
      {
        id: 'batch',
        kind: 'batch',
        role: 'batch',
        checkpoint: true,
        tasks: [{ id: 'job', cpus: 1, mem: 128, atMs: 1000, runMs: null }],
      },
    ],
    actions: [submitApp(3000, { id: '/web', cmd: 'sleep infinity', cpus: 1, mem: 128 })],
  },
  // Each part pauses the run at its `moment`, which is sought after the previous part, and points at its `subjects`.
  parts: [
    {
      moment: arrived('201'),
      subjects: [CURRENT_ROW, highlight('task', 'job')],
      title: both('An app and a job', '一个应用和一个作业'),
      text: both(
        'A small framework called batch is running a job, and Marathon has just been given {app}. Once both are running, you will crash the master and the schedulers.',
        '小框架 batch 正在运行一个作业，Marathon 刚收到 {app}。等两者都运行起来，你将让管理节点和调度器崩溃。',
      ),
      notes: both(
        'Ask which crash would be the worst: master, scheduler or agent. Most say the master.',
        '提问：哪种崩溃最严重？管理节点、调度器还是代理节点？多数人会说管理节点。',
      ),
    },
    {
      moment: { atMs: 10_000 },
      subjects: [highlight('agent', 'agent-1')],
      title: both('Both are running', '两者都在运行'),
      text: both(
        'Launches, kills and status updates all pass through the master.',
        '启动、终止和状态更新都要经过管理节点。',
      ),
      question: prediction({
        text: both('The master crashes. What else stops?', '管理节点崩溃，还有什么会停止？'),
        answers: [
          both('Only Marathon', '只有 Marathon'),
          both('Only the tasks', '只有两个任务'),
          both('Nothing at all', '什么都不会停止'),
        ],
        correct: 0,
        explanation: both('Tasks need no master.', '任务不依赖管理节点。'),
      }),
      task: {
        text: both('Crash the master.', '让管理节点崩溃。'),
        event: userAction('crashMaster'),
        solution: { do: 'crashMaster' },
      },
      notes: both('Let someone from the audience crash the master.', '请一位学员让管理节点崩溃。'),
    },
    {
      moment: { type: 'state', where: { of: 'agent-1' } },
      subjects: [
        lastRowOf({ type: 'timer', where: { of: 'driver:marathon', name: 'zkSessionTimeout', what: 'fired' } }),
        lastRowOf({ type: 'state', where: { of: 'marathon', to: 'abdicating' } }),
        highlight('state', 'agent-1'),
        highlight('agent', 'agent-1'),
      ],
      title: both('The tasks keep running', '任务继续运行'),
      text: both(
        'After {elapsed}, ZooKeeper reports that the master’s session has expired. The agent looks for a new master. Marathon is designed to exit instead, so that a fresh Marathon takes over.',
        '{elapsed}后，ZooKeeper 通知各方：管理节点的会话已过期。代理节点开始寻找新的管理节点。Marathon 则按设计直接退出，由新启动的 Marathon 接手。',
      ),
      task: {
        text: both('Start the master again.', '重新启动管理节点。'),
        event: userAction('restartMaster'),
        solution: { do: 'restartMaster' },
      },
      notes: both(
        'A common misconception: “a crash of the master kills the apps”. Point at the tasks: nothing changed there.',
        '常见误解：“管理节点崩溃会终止应用”。指向任务：那里什么都没变。',
      ),
    },
    {
      moment: arrived('SlaveReregisteredMessage'),
      subjects: [lastRowOf(arrived('ReregisterSlaveMessage')), highlight('agent', 'agent-1')],
      title: both('The agent registers again', '代理节点重新注册'),
      text: both(
        'The new master has only stored a list of agents. This message tells it what runs on agent-1, so the tasks are “running” in the master again.',
        '新的管理节点只保存了代理节点列表。这条消息告诉它 agent-1 上在运行什么，于是这些任务在管理节点中又成了“运行中”。',
      ),
      notes: both(
        'The registry holds agents, not tasks. Everything else is reported by whoever knows it.',
        '登记库里只有代理节点，没有任务。其余由知道的人来告诉它。',
      ),
    },
    {
      moment: { type: 'state', where: { of: 'marathon', to: 'leading.registered' } },
      subjects: [lastRowOf(sent('SUBSCRIBE', { from: 'driver:marathon' })), highlight('track', 'marathon')],
      title: both('The app never stopped', '应用从未中断'),
      text: both(
        'Marathon was restarted 15 seconds after its exit, and has subscribed to the new master. {app} ran the whole time. What if Marathon itself crashes and stays down?',
        'Marathon 退出 15 秒后被重启，并向新的管理节点订阅。{app} 自始至终都在运行。如果 Marathon 自己崩溃了，而且没有恢复呢？',
      ),
      task: {
        text: both('Crash Marathon.', '让 Marathon 崩溃。'),
        event: userAction('crashScheduler', { framework: 'marathon' }),
        solution: { do: 'crashScheduler', framework: 'marathon' },
      },
      notes: both(
        'Ask what users would have noticed: no new launches, and nothing else.',
        '提问：外面会察觉什么？不能启动新任务，仅此而已。',
      ),
    },
    {
      moment: { afterMs: 5000 },
      subjects: [
        lastRowOf({ type: 'timer', where: { name: 'failoverTimeout', what: 'armed' } }),
        highlight('agent', 'agent-1'),
      ],
      title: both('A one-week timeout', '一周的超时时间'),
      text: both(
        'The master has lost its connection to Marathon and starts the failover timeout that Marathon asked for: one week. Until it expires, the master keeps the framework and its tasks.',
        '管理节点与 Marathon 的连接断了，于是启动 Marathon 申请的故障转移超时：一周。到期之前，管理节点会保留这个框架及其任务。',
      ),
      task: {
        text: both('Start Marathon again.', '重新启动 Marathon。'),
        event: userAction('restartScheduler', { framework: 'marathon' }),
        solution: { do: 'restartScheduler', framework: 'marathon' },
      },
      notes: both(
        'The timer runs in the master, which is alive, and waits for the scheduler, which is not.',
        '计时器在管理节点里运行，它还活着；它等待的调度器却不在了。',
      ),
    },
    {
      moment: { afterMs: 3000 },
      subjects: [
        lastRowOf(sent('SUBSCRIBE', { from: 'driver:marathon' })),
        lastRowOf({ type: 'timer', where: { name: 'failoverTimeout', what: 'cancelled' } }),
        highlight('agent', 'agent-1'),
      ],
      title: both('Marathon is back in time', 'Marathon 及时恢复'),
      text: both(
        'Marathon subscribed with its stored framework id, which cancels the timeout. {app} is still running on agent-1.',
        'Marathon 用保存的框架 ID 重新订阅，超时随之取消，{app} 仍在 agent-1 上运行。',
      ),
      question: prediction({
        text: both(
          'batch never set a failover timeout. What happens to its job if it crashes?',
          'batch 没有设置故障转移超时。它崩溃后，作业会怎样？',
        ),
        answers: [
          both('It runs for a week', '还能再运行一周'),
          both('It is killed at once', '立即被终止'),
          both('It runs for good', '一直运行下去'),
        ],
        correct: 1,
        explanation: both('The default is 0 seconds.', '默认值是 0 秒。'),
      }),
      task: {
        text: both('Crash the scheduler of batch.', '让 batch 的调度器崩溃。'),
        event: userAction('crashScheduler', { framework: 'batch' }),
        solution: { do: 'crashScheduler', framework: 'batch' },
      },
      notes: both(
        'The id is what counts: with a different id it would be a new framework, and the old tasks would be orphans.',
        '关键在于 id：换一个 id 就成了陌生人，任务也就无人认领。',
      ),
    },
    {
      moment: { afterMs: 1000 },
      subjects: [
        lastRowOf({ type: 'timer', where: { name: 'failoverTimeout', what: 'fired' } }),
        lastRowOf(sent('ShutdownFrameworkMessage')),
        CURRENT_ROW,
      ],
      title: both('A zero timeout expires immediately', '零秒的超时立即到期'),
      text: both(
        'The master removes batch and has the agent shut down its executors, which kills a healthy job.',
        '管理节点移除了 batch，并让代理节点关闭它的执行器，一个正常的作业就这样被终止了。',
      ),
      question: prediction({
        text: both(
          'You tear Marathon down to reinstall it. What happens to /web?',
          '你拆除 Marathon 框架，准备重装。/web 会怎样？',
        ),
        answers: [
          both('It runs for another week', '它还能再运行一周'),
          both('It runs on as an orphan', '它成为孤儿，继续运行'),
          both('It is shut down right away', '它马上就被关闭'),
        ],
        correct: 2,
        experiment: {
          actions: [{ do: 'teardown', framework: 'marathon' }],
          moment: { afterMs: 1000 },
          subjects: [lastRowOf(sent('ShutdownFrameworkMessage')), highlight('agent', 'agent-1')],
        },
        explanation: both(
          'The failover timeout only covers a lost connection. A teardown removes the framework with all its tasks.',
          '故障转移超时只针对连接中断。拆除会移除框架及其全部任务。',
        ),
      }),
      notes: both(
        'The default of 0 does the damage. Ask who has set it for their own framework.',
        '默认值 0 才是真正的凶手。提问：在座谁为自己的框架设置过它？',
      ),
    },
  ],
  takeaways: [
    both(
      'Tasks survive a crash of the master. The new master learns of them from the agents.',
      '管理节点崩溃不影响任务，新的管理节点从代理节点得知它们。',
    ),
    both(
      'They survive their scheduler only for its failover timeout, and the default is 0 seconds.',
      '调度器崩溃后，任务只能存活到故障转移超时为止，而默认值是 0 秒。',
    ),
  ],
  next: { setting: 'failoverTimeout:batch', challenge: 'zero-seconds' },
  review: [
    {
      text: both(
        'The only master crashes. Name one thing that continues, and one that cannot happen until it is back.',
        '唯一的管理节点崩溃了。举出一件照常进行的事，和一件在它恢复之前不可能发生的事。',
      ),
      explanation: both(
        'Tasks and executors keep running. Nothing new can be launched: nobody offers resources, and Marathon exits until it is restarted.',
        '任务和执行器照常运行。不能启动任何新任务：没有谁来发邀约，Marathon 也会退出，直到被重启。',
      ),
    },
    {
      text: both(
        'How does the new master learn which tasks are running?',
        '新的管理节点从谁那里得知有哪些任务在运行？',
      ),
      explanation: both(
        'From the agents, as they register again. It stores a list of agents, not of tasks.',
        '从重新注册的代理节点。它只保存代理节点的名单，不保存任务。',
      ),
    },
    {
      text: both(
        'Two schedulers crash. The tasks of one survive, those of the other are killed. What made the difference?',
        '两个调度器崩溃，一个的任务存活，另一个的任务被终止。差别在哪里？',
      ),
      explanation: both(
        'The failover timeout that the framework asked for. Its default is 0 seconds; Marathon asks for a week.',
        '框架申请的故障转移时限。默认为 0 秒；Marathon 申请一周。',
      ),
    },
  ],
})
