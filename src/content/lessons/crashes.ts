import { submitApp } from '../appActions.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { acted, arrived, both, task } from './events.ts'

/**
 * Crashes of master and schedulers, and the components that survive them. Source: docs/reference/mesos.md#sequences,
 * #misconceptions.
 */
export const CRASHES: Lesson = {
  version: 1,
  kind: 'lesson',
  id: 'crashes',
  title: both('Crash the master, crash the scheduler', '让管理节点崩溃，让调度器崩溃'),
  subtitle: both('What dies when the master crashes?', '管理节点崩溃，什么会随之结束？'),
  summary: both('What survives, and for how long.', '什么能幸存，能幸存多久。'),
  scenario: {
    version: 1,
    title: both('Lesson 8: crashes', '第 8 课：崩溃'),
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
  view: { figure: 'sequence', folded: { marathon: true, batch: true, master: true, executor: true } },
  parts: [
    {
      moment: arrived('POST /v2/apps'),
      view: { depth: 2 },
      title: both('An app and a job', '一个应用和一个作业'),
      text: both(
        'A small framework called batch runs a job, and Marathon is getting an app. Once both run, you will crash the master and the schedulers.',
        '名为 batch 的小框架在运行一个作业，Marathon 正收到一个应用。等两者都运行起来，你将让管理节点和调度器崩溃。',
      ),
      notes: both(
        'Ask which crash would be the worst: master, scheduler or agent. Most say the master.',
        '提问：哪种崩溃最严重？管理节点、调度器还是代理节点？多数人会说管理节点。',
      ),
    },
    {
      moment: task('TASK_RUNNING', 'scheduler', { framework: 'marathon' }),
      subject: { kind: 'agent', id: 'agent-1' },
      title: both('Both are running', '两者都在运行'),
      text: both(
        'All messages between schedulers and agents pass through the master. What happens to the app and the job if it crashes?',
        '调度器与代理节点之间的所有消息都经过管理节点。如果它崩溃，应用和作业会怎样？',
      ),
      task: {
        text: both('Crash the master.', '让管理节点崩溃。'),
        hint: both("The menu of the master's column has “{act}”.", '在管理节点那一列的菜单中选择“{act}”。'),
        event: acted('crashMaster'),
        solution: { do: 'crashMaster' },
      },
      notes: both(
        'Let somebody from the audience crash the master: the menu of its column.',
        '请一位听众让管理节点崩溃：在那一列的菜单里。',
      ),
    },
    {
      moment: { type: 'state', where: { of: 'agent-1' } },
      subject: { kind: 'lane', id: 'agent-1' },
      title: both('The tasks keep running', '任务继续运行'),
      text: both(
        "ZooKeeper kept the dead master's session for ten seconds. Only now do the agent and the schedulers look for a new leader. Executors and tasks notice nothing, but no new task can start.",
        'ZooKeeper 把宕机管理节点的会话保留了十秒，代理节点和调度器现在才开始寻找新的领导者。执行器和任务不受影响，只是无法启动新任务。',
      ),
      task: {
        text: both('Start the master again.', '重新启动管理节点。'),
        hint: both('The same menu has “{act}”.', '同一个菜单中有“{act}”。'),
        event: acted('restartMaster'),
        solution: { do: 'restartMaster' },
      },
      notes: both(
        'Wrong idea 10: “a crash of the master kills the apps”. Point at the tasks: nothing changed there.',
        '错误想法 10：“管理节点崩溃会终止应用”。指向任务：那里什么都没变。',
      ),
    },
    {
      moment: arrived('ReregisterSlaveMessage'),
      view: { depth: 3 },
      title: both('The agent reports its tasks', '代理节点上报任务'),
      text: both(
        'The new master knows only a list of agents. Frameworks subscribe again, and the agent reports what runs on it: that is how the master learns of the tasks.',
        '新的管理节点只知道代理节点的名单。框架重新订阅，代理节点报告上面运行着什么：管理节点就是这样得知各个任务的。',
      ),
      notes: both(
        'The registry holds agents, not tasks. The rest is told by those who know it.',
        '登记库里只有代理节点，没有任务。其余由知道的人来告诉它。',
      ),
    },
    {
      moment: { type: 'state', where: { of: 'agent-1', to: 'running' } },
      title: both('The agent is back', '代理节点已恢复'),
      text: both(
        'The agent is registered again and its tasks never stopped. Now a scheduler: Marathon asks for a failover timeout of one week.',
        '代理节点重新注册，它的任务从未停止。现在轮到调度器：Marathon 要求的故障转移时限是一周。',
      ),
      task: {
        text: both('Crash Marathon.', '让 Marathon 崩溃。'),
        hint: both("The menu of the scheduler's column has “{act}”.", '在调度器那一列的菜单中选择“{act}”。'),
        event: acted('crashScheduler', { framework: 'marathon' }),
        solution: { do: 'crashScheduler', framework: 'marathon' },
      },
      notes: both(
        'How long was it away? Ask what would have been noticed outside: no new launches, nothing else.',
        '它离开了多久？提问：外面会察觉什么？不能启动新任务，仅此而已。',
      ),
    },
    {
      moment: { type: 'timer', where: { of: 'master/framework:marathon', name: 'failoverTimeout', what: 'armed' } },
      view: { depth: 2 },
      subject: { kind: 'lane', id: 'marathon' },
      title: both('A one-week timeout', '一周的超时时间'),
      text: both(
        'The master keeps the framework and its tasks for 604,800 seconds. A Marathon that comes back in time finds its app running.',
        '管理节点把框架和它的任务保留 604,800 秒。及时回来的 Marathon 会发现它的应用仍在运行。',
      ),
      task: {
        text: both('Start Marathon again.', '重新启动 Marathon。'),
        hint: both('The same menu has “{act}”.', '同一个菜单中有“{act}”。'),
        event: acted('restartScheduler', { framework: 'marathon' }),
        solution: { do: 'restartScheduler', framework: 'marathon' },
      },
      notes: both(
        'The clock runs in the master, which is alive; the scheduler that it waits for is not.',
        '计时器在管理节点里运行，它还活着；它等待的调度器却不在了。',
      ),
    },
    {
      moment: { type: 'timer', where: { of: 'master/framework:marathon', name: 'failoverTimeout', what: 'cancelled' } },
      title: both('Marathon is back in time', 'Marathon 及时恢复'),
      text: both(
        "It subscribed with its stored framework id, which cancels the timeout. The framework batch never set a failover timeout, and Mesos' default is 0 seconds.",
        '它用保存的框架 id 重新订阅，超时随即取消。框架 batch 从未设置故障转移超时，而 Mesos 的默认值是 0 秒。',
      ),
      task: {
        text: both('Crash the scheduler of batch.', '让 batch 的调度器崩溃。'),
        hint: both("The same as before, in batch's column.", '和刚才一样，在 batch 那一列操作。'),
        event: acted('crashScheduler', { framework: 'batch' }),
        solution: { do: 'crashScheduler', framework: 'batch' },
      },
      notes: both(
        "The id is what counts: with another id it would be a stranger, and its tasks would be nobody's.",
        '关键在于 id：换一个 id 就成了陌生人，任务也就无人认领。',
      ),
    },
    {
      moment: task('TASK_KILLED', 'executor', { task: 'job' }),
      title: both('A zero timeout expires immediately', '零秒的超时立即到期'),
      text: both(
        'The master removes the framework and tells the agent to shut down its executors, which ends the healthy job. The default killed it, not the crash. Free play: crash them in another order, or start a second scheduler while the first still runs.',
        '管理节点移除该框架，并通知代理节点关闭它的执行器，健康的作业也随之结束。终止作业的是这个默认值，而不是崩溃本身。自由操作：换个顺序让它们崩溃，或在第一个调度器仍在运行时启动第二个。',
      ),
      question: {
        text: both(
          'Mesos and Marathon need an upgrade while /web serves. What do you dare?',
          'Mesos 和 Marathon 都要升级，而 /web 正在服务。你敢做哪一步？',
        ),
        answers: [
          {
            text: both('Restart the master', '重启管理节点'),
            explanation: both(
              '/web serves on. Some seconds later the agent registers again and tells the new master of its tasks.',
              '/web 继续服务。几秒后代理节点重新注册，并把自己的任务告诉新的管理节点。',
            ),
            actions: [{ do: 'crashMaster' }, { do: 'restartMaster' }],
            moment: { type: 'state', where: { of: 'agent-1', to: 'running' } },
          },
          {
            text: both('Tear Marathon down, then install it anew', '关闭框架 Marathon，再重新安装'),
            explanation: both(
              '/web is dead. A crash leaves its tasks running for a week; a teardown ends them at once.',
              '/web 已经结束。崩溃会让任务再运行一周，而关闭框架会立即终止它们。',
            ),
            actions: [{ do: 'teardown', framework: 'marathon' }],
            moment: task('TASK_KILLED', 'executor'),
          },
        ],
      },
      notes: both(
        'A default of 0 is the real killer. Ask who in the room has set it for their own framework.',
        '默认值 0 才是真正的凶手。提问：在座谁为自己的框架设置过它？',
      ),
    },
  ],
  review: [
    {
      text: both(
        'The only master crashes. Name one thing that goes on, and one that cannot happen until it is back.',
        '唯一的管理节点崩溃了。举出一件照常进行的事，和一件在它恢复之前不可能发生的事。',
      ),
      explanation: both(
        'Tasks and executors run on. Nothing new can be launched: there is nobody to offer resources.',
        '任务和执行器照常运行。不能启动任何新任务：没有谁来发邀约。',
      ),
    },
    {
      text: both('From whom does the new master learn which tasks run?', '新的管理节点从谁那里得知有哪些任务在运行？'),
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
}
