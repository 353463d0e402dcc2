import { arrived, sent } from './events.ts'
import { both, CURRENT_ROW, lastRowOf, lesson, prediction } from './parts.ts'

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
    title: both("Lesson: the driver's path", '课程：驱动的调用路径'),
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
  view: { figure: 'sequence', hidden: ['client', 'task'], dialect: 'driver', stepNumbers: false },
  // Each part pauses the run at its `moment`, which is sought after the previous part, and points at its `subjects`.
  parts: [
    {
      moment: arrived('addFramework'),
      view: { depth: 2, follow: { kind: 'instance', id: 'job' } },
      subjects: [lastRowOf(sent('SUBSCRIBE')), CURRENT_ROW],
      title: both('1. An event triggers an allocation', '1. 事件触发资源分配'),
      text: both(
        'The scheduler registers through MesosSchedulerDriver, the Mesos library that talks to the master for it. The master tells its allocator: addFramework. That triggers an allocation, as a new agent would. Resources that become free wait for the next allocation round.',
        '调度器通过 MesosSchedulerDriver（替它与管理节点通信的 Mesos 库）发起注册。管理节点通过 addFramework 通知分配器，从而触发一次分配；新的代理节点加入时也是如此。空出来的资源则要等到下一个分配周期。',
      ),
      notes: both(
        'Point at the lanes: the scheduler and MesosSchedulerDriver are one OS process, as are the master and its allocator.',
        '指出各列：调度器和 MesosSchedulerDriver 在同一个操作系统进程中，管理节点和分配器也是。',
      ),
    },
    {
      // The offer reaches the driver a moment before the scheduler hears that it is registered.
      moment: { type: 'state', where: { of: 'batch', to: 'running.registered' } },
      subjects: [lastRowOf(sent('offerCallback')), lastRowOf(sent('ResourceOffersMessage'))],
      title: both('2. ResourceOffersMessage reaches the driver', '2. ResourceOffersMessage 到达驱动'),
      text: both(
        'The allocator has chosen this framework: offerCallback. The master sends the offer to MesosSchedulerDriver. There the SchedulerProcess receives it, an actor that handles one message at a time.',
        '分配器通过 offerCallback 选中了这个框架。管理节点把邀约发给 MesosSchedulerDriver，由其中的 SchedulerProcess 接收：它是一个 actor，一次只处理一条消息。',
      ),
      question: prediction({
        text: both('How will the offer get to the scheduler’s own code?', '邀约会怎样到达调度器自己的代码？'),
        answers: [
          both('By an HTTP request', '通过 HTTP 请求'),
          both('By a polled queue', '通过轮询队列'),
          both('By a function call', '通过函数调用'),
        ],
        correct: 2,
        explanation: both('The driver is a library.', '驱动是一个库。'),
      }),
      notes: both(
        '“Process” means an actor of libprocess here, not an OS process.',
        '这里的 Process 指 libprocess 的 actor，而不是操作系统进程。',
      ),
    },
    {
      moment: arrived('resourceOffers'),
      title: both('3. The driver calls resourceOffers()', '3. 驱动调用 resourceOffers()'),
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
      // The master sends itself `resume` once it has handled the ACCEPT.
      moment: sent('resume'),
      subjects: [lastRowOf(arrived('ACCEPT'))],
      title: both('5. ACCEPT, formerly LaunchTasksMessage', '5. ACCEPT，旧称 LaunchTasksMessage'),
      text: both(
        'Early drivers sent the master a LaunchTasksMessage. Today MesosSchedulerDriver sends the call ACCEPT instead, which can also reserve resources and create volumes. Both are encoded with Protocol Buffers. The master checks the task against the offer.',
        '早期的驱动向管理节点发送 LaunchTasksMessage。如今的 MesosSchedulerDriver 改发 ACCEPT 调用，它还能预留资源和创建卷。两者都用 Protocol Buffers 编码。管理节点会对照邀约校验任务。',
      ),
      notes: both(
        'Select the arrow, press i, and show the LAUNCH operation in its body.',
        '选中这条箭头并按 i，展示消息体中的 LAUNCH 操作。',
      ),
    },
    {
      moment: arrived('RunTaskMessage', { to: 'agent-1' }),
      title: both('6. The master sends RunTaskMessage', '6. 管理节点发送 RunTaskMessage'),
      text: both(
        'One message for each task goes to the agent, which older texts call the slave. The task’s executor is not running yet.',
        '每个任务对应一条发给代理节点（旧称 slave）的消息。任务的执行器还没有运行。',
      ),
      question: prediction({
        text: both('How will the new executor get its task?', '新的执行器会怎样得到任务？'),
        answers: [
          both('From the agent, once it registers', '注册之后，由代理节点发来'),
          both('From the master, once it asks', '询问之后，由管理节点发来'),
          both('From its arguments, as it starts', '启动之时，从命令行参数读取'),
        ],
        correct: 0,
        explanation: both(
          'The agent queues the task while it fetches the executor and starts its container.',
          '代理节点下载执行器、启动容器期间，任务在排队。',
        ),
      }),
      notes: both(
        'Some articles say that the ExecutorProcess fetches the files. It is the agent that does.',
        '有些文章说文件由 ExecutorProcess 下载，实际上是代理节点下载的。',
      ),
    },
    {
      moment: arrived('RunTaskMessage', { to: 'execdriver:*' }),
      subjects: [lastRowOf(sent('RegisterExecutorMessage')), CURRENT_ROW],
      title: both('7. The agent passes it to the executor’s driver', '7. 代理节点把它转给执行器的驱动'),
      text: both(
        'MesosExecutorDriver has registered with the agent. Its actor, the ExecutorProcess, now gets the queued RunTaskMessage. An executor on the HTTP API gets the event LAUNCH instead.',
        'MesosExecutorDriver 已向代理节点注册。它的 actor ExecutorProcess 随即收到排队中的 RunTaskMessage。使用 HTTP API 的执行器收到的则是 LAUNCH 事件。',
      ),
      notes: both(
        "Point at the clock above: it is the start of the executor's container.",
        '指出上方的时钟：那是执行器容器的启动时间。',
      ),
    },
    {
      moment: arrived('launchTask'),
      view: { follow: null },
      title: both('8. The driver calls launchTask()', '8. 驱动调用 launchTask()'),
      text: both(
        'MesosExecutorDriver calls the executor that the framework’s author wrote. Starting the process is now up to that code.',
        'MesosExecutorDriver 调用框架作者编写的执行器。接下来由这段代码启动进程。',
      ),
      question: prediction({
        text: both(
          'The framework gets a second task for the same executor. What does its path leave out?',
          '框架又得到一个任务，使用同一个执行器。它的路径会省去哪一步？',
        ),
        answers: [
          both('The wait for another offer', '等待资源邀约'),
          both('The start of an executor', '启动执行器'),
          both('The hop through the master', '经过管理节点'),
        ],
        correct: 1,
        experiment: {
          actions: [{ do: 'submitTasks', framework: 'batch', tasks: [{ id: 'next', cpus: 1, mem: 128, runMs: null }] }],
          moment: arrived('launchTask'),
          subjects: [
            lastRowOf(sent('ResourceOffersMessage')),
            lastRowOf(sent('RunTaskMessage', { from: 'master' })),
            lastRowOf(sent('RunTaskMessage', { from: 'agent-1' })),
            CURRENT_ROW,
          ],
        },
        explanation: both(
          'It needs an offer and goes through the master again. But the executor is registered, so the agent passes RunTaskMessage on at once.',
          '它仍然需要邀约，也仍然经过管理节点。但执行器已经注册，所以代理节点立即转发 RunTaskMessage。',
        ),
      }),
      notes: both(
        'Count the hops that crossed the network: steps 2, 5 and 6. The settings can switch the labels to the names of the HTTP API.',
        '数一数跨主机的消息：第 2、5、6 步。在设置中可以把标签切换为 HTTP API 的名称。',
      ),
    },
  ],
  takeaways: [
    both(
      'Scheduler and executor each link a driver, which turns messages into function calls.',
      '调度器和执行器各自链接一个驱动，由它把消息变成函数调用。',
    ),
    both(
      'Three messages cross the network: the offer, ACCEPT and RunTaskMessage.',
      '跨网络的消息有三条：邀约、ACCEPT 和 RunTaskMessage。',
    ),
    both('The agent queues a task until its executor has registered.', '执行器注册之前，代理节点让任务排队。'),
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
