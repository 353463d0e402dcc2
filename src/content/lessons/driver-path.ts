import { arrived, both, lesson } from './events.ts'

/** The path of a task through the two drivers, with the names of the source. Source: sched.cpp, master.cpp, slave.cpp, exec.cpp. */
export const DRIVER_PATH = lesson({
  id: 'driver-path',
  title: both("The driver's path", '驱动的调用路径'),
  subtitle: both('Which classes and messages carry a task to its executor?', '任务要经过哪些类和消息才到达执行器？'),
  summary: both(
    'Eight steps from the allocator to launchTask(), with the names in the source.',
    '从分配器到 launchTask() 的八个步骤，均使用源码中的名称。',
  ),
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
  view: { figure: 'sequence', hidden: ['client', 'task'], dialect: 'driver' },
  parts: [
    {
      moment: arrived('addFramework'),
      view: { depth: 2 },
      title: both('1. An event triggers an allocation', '1. 事件触发资源分配'),
      text: both(
        'A framework is registering through its driver, the Mesos library that talks to the master for it. The master tells its allocator: addFramework. A new agent triggers an allocation too; resources that become free wait for the next periodic run, at most a second later.',
        '一个框架通过驱动（替它与管理节点通信的 Mesos 库）发起注册。管理节点通过 addFramework 通知分配器。新的代理节点加入也会触发分配；释放出来的资源则等到下一个分配周期，最多一秒。',
      ),
      notes: both(
        'Point at the lanes: the scheduler and its SchedulerProcess are one OS process, as are the master and its allocator.',
        '指出各列：调度器和它的 SchedulerProcess 在同一个操作系统进程中，管理节点和分配器也是。',
      ),
    },
    {
      moment: arrived('ResourceOffersMessage'),
      title: both(
        '2. ResourceOffersMessage reaches the SchedulerProcess',
        '2. ResourceOffersMessage 到达 SchedulerProcess',
      ),
      text: both(
        'The allocator has chosen this framework. The master sends the offer as protobuf, a compact binary format. It reaches the SchedulerProcess inside MesosSchedulerDriver. Despite its name that is an actor: an object that handles one message at a time. In today’s HTTP API this is the event OFFERS.',
        '分配器选中了这个框架。管理节点用 protobuf（一种紧凑的二进制格式）发出邀约，送到 MesosSchedulerDriver 内部的 SchedulerProcess。它虽叫 Process，其实是一个 actor，即一次处理一条消息的对象。在如今的 HTTP API 中，这是 OFFERS 事件。',
      ),
      notes: both(
        '“Process” means an actor of libprocess here, not an OS process.',
        '这里的 Process 指 libprocess 的 actor，而不是操作系统进程。',
      ),
    },
    {
      moment: arrived('resourceOffers'),
      title: both('3. The SchedulerProcess calls resourceOffers()', '3. SchedulerProcess 调用 resourceOffers()'),
      text: both(
        "This is a function call within one process, into the scheduler that the framework's author wrote. The scheduler now decides which of its tasks fit the offer.",
        '这是同一进程内的函数调用，调用的是框架作者编写的调度器。调度器此时决定哪些任务可以放进这份邀约。',
      ),
      notes: both(
        'Callbacks run one at a time: a slow resourceOffers() delays every other callback.',
        '回调逐个执行：resourceOffers() 太慢，会拖延其他所有回调。',
      ),
    },
    {
      moment: arrived('launchTasks'),
      title: both('4. The scheduler calls launchTasks()', '4. 调度器调用 launchTasks()'),
      text: both(
        'It passes the offer and the task to MesosSchedulerDriver. Today launchTasks() is a shortcut for acceptOffers() with a single LAUNCH operation.',
        '它把邀约和任务交给 MesosSchedulerDriver。如今 launchTasks() 只是 acceptOffers() 的简写，其中只含一个 LAUNCH 操作。',
      ),
      notes: both(
        'Ask what happens to the rest of the offer. It returns to the allocator.',
        '提问：邀约中剩余的资源会怎样？它们回到分配器。',
      ),
    },
    {
      moment: arrived('ACCEPT'),
      title: both('5. LaunchTasksMessage, today ACCEPT', '5. LaunchTasksMessage，如今是 ACCEPT'),
      text: both(
        "Early drivers sent the master a LaunchTasksMessage. Today's SchedulerProcess sends the call ACCEPT instead, which can also reserve resources and create volumes. The master checks the task against the offer.",
        '早期的驱动向管理节点发送 LaunchTasksMessage。如今的 SchedulerProcess 改发 ACCEPT 调用，它还能预留资源和创建卷。管理节点会对照邀约校验任务。',
      ),
      notes: both(
        'Select the arrow and show the LAUNCH operation in its body.',
        '选中这条箭头，展示消息体中的 LAUNCH 操作。',
      ),
    },
    {
      moment: arrived('RunTaskMessage', { to: 'agent-1' }),
      title: both('6. The master sends RunTaskMessage', '6. 管理节点发送 RunTaskMessage'),
      text: both(
        "One message for each task goes to the agent, which older texts call the slave. The message still has this name. The task's executor is not running yet, so the agent queues the task, fetches the executor's files and starts its container.",
        '每个任务对应一条发给代理节点（旧称 slave）的消息，这个消息名沿用至今。任务的执行器还没有运行，所以代理节点先让任务排队，再下载执行器的文件并启动它的容器。',
      ),
      notes: both(
        'Some articles say that the ExecutorProcess fetches the files. It is the agent that does.',
        '有些文章说文件由 ExecutorProcess 下载，实际上是代理节点下载的。',
      ),
    },
    {
      moment: arrived('RunTaskMessage', { to: 'execdriver:*' }),
      title: both('7. The agent passes it to the ExecutorProcess', '7. 代理节点把它转给 ExecutorProcess'),
      text: both(
        'The ExecutorProcess is the actor inside MesosExecutorDriver. It has registered with the agent, and now gets the queued RunTaskMessage. An executor on the HTTP API gets the event LAUNCH instead.',
        'ExecutorProcess 位于 MesosExecutorDriver 内部。它向代理节点注册之后，收到排队中的 RunTaskMessage。使用 HTTP API 的执行器收到的则是 LAUNCH 事件。',
      ),
      notes: both(
        "Point at the gap above: it is the start of the executor's container.",
        '指出上方的时间间隔：那是执行器容器的启动时间。',
      ),
    },
    {
      moment: arrived('launchTask'),
      title: both('8. The ExecutorProcess calls launchTask()', '8. ExecutorProcess 调用 launchTask()'),
      text: both(
        'The framework’s own executor starts the task. Its status updates return through the agent and the master. To see today’s names, switch the labels to HTTP in the View menu.',
        '框架自己的执行器启动任务，状态更新经代理节点和管理节点返回。想看如今的名称，可在“视图”菜单中把标签切换为 HTTP。',
      ),
      question: {
        text: both('Give the framework a second task. Which size do you try?', '再给框架一个任务。你想试试多大的？'),
        answers: [
          {
            text: both('1 CPU', '1 个 CPU'),
            explanation: both(
              'It waits for the next offer, then takes the same path. Steps 6 to 8 are faster: its executor is already running.',
              '它先等到下一份邀约，再走同样的路径。第 6 到 8 步更快，因为执行器已经在运行。',
            ),
            actions: [
              { do: 'submitTasks', framework: 'batch', tasks: [{ id: 'next', cpus: 1, mem: 128, runMs: null }] },
            ],
            moment: arrived('launchTask'),
          },
          {
            text: both('8 CPUs', '8 个 CPU'),
            explanation: both(
              'The path ends after step 3: the task fits no offer, so the scheduler calls declineOffer().',
              '路径在第 3 步之后中断：没有邀约放得下这个任务，调度器于是调用 declineOffer()。',
            ),
            actions: [
              { do: 'submitTasks', framework: 'batch', tasks: [{ id: 'next', cpus: 8, mem: 128, runMs: null }] },
            ],
            moment: arrived('declineOffer'),
          },
        ],
      },
      notes: both('Count the hops that crossed the network: steps 2, 5 and 6.', '数一数跨主机的消息：第 2、5、6 步。'),
    },
  ],
  review: [
    {
      text: both('Which call has replaced LaunchTasksMessage?', '哪个调用取代了 LaunchTasksMessage？'),
      explanation: both('ACCEPT, with a LAUNCH operation.', '带有 LAUNCH 操作的 ACCEPT。'),
    },
    {
      text: both('In which OS process does the SchedulerProcess run?', 'SchedulerProcess 运行在哪个操作系统进程中？'),
      explanation: both(
        "In the scheduler's own: it is part of the driver library.",
        '在调度器自己的进程中：它是驱动库的一部分。',
      ),
    },
    {
      text: both(
        'What does the agent do with a RunTaskMessage if the executor is not running?',
        '执行器尚未运行时，代理节点如何处理 RunTaskMessage？',
      ),
      explanation: both(
        'It queues the task, starts the executor, and passes the task on once the executor has registered.',
        '让任务排队并启动执行器，等执行器注册后再把任务转交给它。',
      ),
    },
  ],
})
