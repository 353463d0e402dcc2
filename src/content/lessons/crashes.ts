import { submitApp } from '../appActions.ts'
import type { Lesson } from '#model/lesson.ts'
import { acted, arrived, both, task, told } from './events.ts'

/**
 * Crashes of master and schedulers, and the components that survive them. Source: docs/reference/mesos.md#sequences,
 * #misconceptions.
 */
export const CRASHES: Lesson = {
  id: 'crashes',
  title: both('Crash the master, crash the scheduler', '让管理节点崩溃，让调度器崩溃'),
  question: both('What dies when the master crashes?', '管理节点崩溃，什么会随之结束？'),
  summary: both('What survives, and for how long.', '什么能幸存，能幸存多久。'),
  faces: [10],
  view: { folded: { marathon: true, batch: true, master: true, executor: true } },
  opensAt: arrived('POST /v2/apps'),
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
  steps: [
    {
      ...told(
        null,
        both('An app and a job', '一个应用和一个作业'),
        both(
          'A small framework called batch runs a job, and Marathon is getting an app. Once both run, you will crash the master and the schedulers.',
          '名为 batch 的小框架在运行一个作业，Marathon 正收到一个应用。等两者都运行起来，你将让管理节点和调度器崩溃。',
        ),
      ),
      depth: 2,
    },
    {
      ...told(
        task('TASK_RUNNING', 'scheduler', { framework: 'marathon' }),
        both('Both are running', '两者都在运行'),
        both(
          'All messages between schedulers and agents pass through the master. What happens to the app and the job if it crashes?',
          '调度器与代理节点之间的所有消息都经过管理节点。如果它崩溃，应用和作业会怎样？',
        ),
      ),
      subject: { kind: 'agent', id: 'agent-1' },
      goal: {
        text: both('Crash the master.', '让管理节点崩溃。'),
        hint: both("The menu of the master's column has “{act}”.", '在管理节点那一列的菜单中选择“{act}”。'),
        event: acted('crashMaster'),
        solution: { do: 'crashMaster' },
      },
    },
    {
      ...told(
        { type: 'state', where: { of: 'agent-1' } },
        both('The tasks keep running', '任务继续运行'),
        both(
          "ZooKeeper kept the dead master's session for ten seconds. Only now do the agent and the schedulers look for a new leader. Executors and tasks notice nothing, but no new task can start.",
          'ZooKeeper 把宕机管理节点的会话保留了十秒，代理节点和调度器现在才开始寻找新的领导者。执行器和任务不受影响，只是无法启动新任务。',
        ),
      ),
      subject: { kind: 'lane', id: 'agent-1' },
      goal: {
        text: both('Start the master again.', '重新启动管理节点。'),
        hint: both('The same menu has “{act}”.', '同一个菜单中有“{act}”。'),
        event: acted('restartMaster'),
        solution: { do: 'restartMaster' },
      },
    },
    {
      ...told(
        { type: 'delivered', where: { name: 'ReregisterSlaveMessage' } },
        both('The agent reports its tasks', '代理节点上报任务'),
        both(
          'The new master knows only a list of agents. Frameworks subscribe again, and the agent reports what runs on it: that is how the master learns of the tasks.',
          '新的管理节点只知道代理节点的名单。框架重新订阅，代理节点报告上面运行着什么：管理节点就是这样得知各个任务的。',
        ),
      ),
      depth: 3,
    },
    {
      ...told(
        { type: 'state', where: { of: 'agent-1', to: 'running' } },
        both('The agent is back', '代理节点已恢复'),
        both(
          'The agent is registered again and its tasks never stopped. Now a scheduler: Marathon asks for a failover timeout of one week.',
          '代理节点重新注册，它的任务从未停止。现在轮到调度器：Marathon 要求的故障转移时限是一周。',
        ),
      ),
      goal: {
        text: both('Crash Marathon.', '让 Marathon 崩溃。'),
        hint: both("The menu of the scheduler's column has “{act}”.", '在调度器那一列的菜单中选择“{act}”。'),
        event: acted('crashScheduler', { framework: 'marathon' }),
        solution: { do: 'crashScheduler', framework: 'marathon' },
      },
    },
    {
      ...told(
        { type: 'timer', where: { of: 'master/framework:marathon', name: 'failoverTimeout', what: 'armed' } },
        both('A one-week timeout', '一周的超时时间'),
        both(
          'The master keeps the framework and its tasks for 604,800 seconds. A Marathon that comes back in time finds its app running.',
          '管理节点把框架和它的任务保留 604,800 秒。及时回来的 Marathon 会发现它的应用仍在运行。',
        ),
      ),
      depth: 2,
      subject: { kind: 'lane', id: 'marathon' },
      goal: {
        text: both('Start Marathon again.', '重新启动 Marathon。'),
        hint: both('The same menu has “{act}”.', '同一个菜单中有“{act}”。'),
        event: acted('restartScheduler', { framework: 'marathon' }),
        solution: { do: 'restartScheduler', framework: 'marathon' },
      },
    },
    {
      ...told(
        { type: 'timer', where: { of: 'master/framework:marathon', name: 'failoverTimeout', what: 'cancelled' } },
        both('Marathon is back in time', 'Marathon 及时恢复'),
        both(
          "It subscribed with its stored framework id, which cancels the timeout. The framework batch never set a failover timeout, and Mesos' default is 0 seconds.",
          '它用保存的框架 id 重新订阅，超时随即取消。框架 batch 从未设置故障转移超时，而 Mesos 的默认值是 0 秒。',
        ),
      ),
      goal: {
        text: both('Crash the scheduler of batch.', '让 batch 的调度器崩溃。'),
        hint: both("The same as before, in batch's column.", '和刚才一样，在 batch 那一列操作。'),
        event: acted('crashScheduler', { framework: 'batch' }),
        solution: { do: 'crashScheduler', framework: 'batch' },
      },
    },
    told(
      { type: 'task', where: { task: 'job', state: 'TASK_KILLED', seenBy: 'executor' } },
      both('A zero timeout expires immediately', '零秒的超时立即到期'),
      both(
        'The master removes the framework and tells the agent to shut down its executors, which ends the healthy job. The default killed it, not the crash. Free play: crash them in another order, or start a second scheduler while the first still runs.',
        '管理节点移除该框架，并通知代理节点关闭它的执行器，健康的作业也随之结束。终止作业的是这个默认值，而不是崩溃本身。自由操作：换个顺序让它们崩溃，或在第一个调度器仍在运行时启动第二个。',
      ),
    ),
  ],
}
