import type { Lesson } from '#model/lesson.ts'
import { arrived, both, told } from './events.ts'

/** The path of a task through the two drivers, with the names of the source. Source: sched.cpp, master.cpp, slave.cpp, exec.cpp. */
export const DRIVER_PATH: Lesson = {
  id: 'driver-path',
  title: both("The driver's path", '驱动的调用路径'),
  question: both('Which classes and messages carry a task to its executor?', '任务要经过哪些类和消息才到达执行器？'),
  summary: both(
    'Eight steps from the allocator to launchTask(), with the names in the source.',
    '从分配器到 launchTask() 的八个步骤，均使用源码中的名称。',
  ),
  faces: [],
  view: { hidden: ['client', 'task'], dialect: 'driver' },
  opensAt: arrived('addFramework'),
  scenario: {
    version: 1,
    title: both("Lesson 14: the driver's path", '第 14 课：驱动的调用路径'),
    seed: 14,
    network: { latencyMs: [5, 5] },
    agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096' }],
    frameworks: [
      {
        id: 'batch',
        kind: 'batch',
        executor: 'custom',
        startAtMs: 1500,
        tasks: [{ id: 'job', cpus: 1, mem: 128, runMs: null }],
      },
    ],
  },
  steps: [
    {
      ...told(
        null,
        both('1. An event triggers an allocation', '1. 事件触发资源分配'),
        both(
          'A framework has registered, and the master tells its allocator: addFramework. A new agent triggers an allocation too. Resources that a finished task or a removed framework frees wait for the next periodic run, at most a second later.',
          '一个框架完成注册，管理节点通过 addFramework 通知分配器。新的代理节点加入也会触发分配。任务结束或框架注销后释放的资源，则等到下一个分配周期，最多一秒。',
        ),
      ),
      depth: 2,
    },
    told(
      arrived('ResourceOffersMessage'),
      both('2. ResourceOffersMessage reaches the SchedulerProcess', '2. ResourceOffersMessage 到达 SchedulerProcess'),
      both(
        "The allocator has chosen this framework. The master sends the offer as a protobuf message to the SchedulerProcess, the actor inside MesosSchedulerDriver. In today's HTTP API this is the event OFFERS, and no driver is needed.",
        '分配器选中了这个框架。管理节点把邀约封装成 protobuf 消息，发给 MesosSchedulerDriver 内部的 SchedulerProcess。在如今的 HTTP API 中，它是 OFFERS 事件，不再需要驱动。',
      ),
    ),
    told(
      arrived('resourceOffers'),
      both('3. The SchedulerProcess calls resourceOffers()', '3. SchedulerProcess 调用 resourceOffers()'),
      both(
        "This is a function call within one process, into the scheduler that the framework's author wrote. The scheduler now decides which of its tasks fit the offer.",
        '这是同一进程内的函数调用，调用的是框架作者编写的调度器。调度器此时决定哪些任务可以放进这份邀约。',
      ),
    ),
    told(
      arrived('launchTasks'),
      both('4. The scheduler calls launchTasks()', '4. 调度器调用 launchTasks()'),
      both(
        'It passes the offer and the task to MesosSchedulerDriver. Today launchTasks() is a shortcut for acceptOffers() with a single LAUNCH operation.',
        '它把邀约和任务交给 MesosSchedulerDriver。如今 launchTasks() 只是 acceptOffers() 的简写，其中只含一个 LAUNCH 操作。',
      ),
    ),
    told(
      arrived('ACCEPT'),
      both('5. LaunchTasksMessage, today ACCEPT', '5. LaunchTasksMessage，如今是 ACCEPT'),
      both(
        "Early drivers sent the master a LaunchTasksMessage. Today's SchedulerProcess sends the call ACCEPT instead, which can also reserve resources and create volumes. The master checks the task against the offer.",
        '早期的驱动向管理节点发送 LaunchTasksMessage。如今的 SchedulerProcess 改发 ACCEPT 调用，它还能预留资源和创建卷。管理节点会对照邀约校验任务。',
      ),
    ),
    told(
      arrived('RunTaskMessage', { to: 'agent-1' }),
      both('6. The master sends RunTaskMessage', '6. 管理节点发送 RunTaskMessage'),
      both(
        "One message for each task goes to the agent, which older texts call the slave. The message still has this name. The task's executor is not running yet, so the agent queues the task, fetches the executor's files and starts its container.",
        '每个任务对应一条发给代理节点（旧称 slave）的消息，这个消息名沿用至今。任务的执行器还没有运行，所以代理节点先让任务排队，再下载执行器的文件并启动它的容器。',
      ),
    ),
    told(
      arrived('RunTaskMessage', { to: 'execdriver:*' }),
      both('7. The agent passes it to the ExecutorProcess', '7. 代理节点把它转给 ExecutorProcess'),
      both(
        'The ExecutorProcess is the actor inside MesosExecutorDriver. It has registered with the agent, and now gets the queued RunTaskMessage. An executor on the HTTP API gets the event LAUNCH instead.',
        'ExecutorProcess 位于 MesosExecutorDriver 内部。它向代理节点注册之后，收到排队中的 RunTaskMessage。使用 HTTP API 的执行器收到的则是 LAUNCH 事件。',
      ),
    ),
    told(
      arrived('launchTask'),
      both('8. The ExecutorProcess calls launchTask()', '8. ExecutorProcess 调用 launchTask()'),
      both(
        "The framework's own executor starts the task. Its status updates return through agent and master. Free play: search for SchedulerProcess or ExecutorProcess, or switch the labels to HTTP in the View menu.",
        '框架自带的执行器启动任务，状态更新经代理节点和管理节点返回。自由操作：搜索 SchedulerProcess 或 ExecutorProcess，或在“视图”菜单中把标签切换为 HTTP。',
      ),
    ),
  ],
}
