import { gameProcess } from '#content/scenarios/bcs.ts'
import { arrived, nthSincePreviousPart, sent, taskStateSeenBy, userAction } from './events.ts'
import { both, CURRENT_ROW, highlight, lastRowOf, lesson, prediction } from './parts.ts'

const UNUSED_LANES = ['client', 'command', 'driver:command', 'custom', 'driver:custom', 'registry', 'task']

/** Command executor, custom executor, BCS process-executor with its daemon, and a stop with grace. Source: docs/reference/bcs.md#shutdown-grace, #timelines. */
export const EXECUTORS = lesson({
  id: 'executors',
  title: both('Executors', '执行器'),
  subtitle: both('Who starts the process, and who stops it?', '进程由谁启动，又由谁停止？'),
  summary: both(
    'The command executor, a custom one, and BCS with its daemon.',
    '命令执行器、自定义执行器，以及 BCS 进程与其守护进程。',
  ),
  scenario: {
    version: 1,
    title: both('Lesson: executors', '课程：执行器'),
    seed: 9,
    agents: [
      {
        id: 'agent-1',
        resources: 'cpus:8;mem:8192;disk:10240;ports:[31000-32000]',
        flags: { executorShutdownGracePeriodMs: 60_000 },
      },
    ],
    frameworks: [
      {
        id: 'command',
        kind: 'batch',
        role: 'command',
        refuseMs: 1000,
        tasks: [{ id: 'job', cpus: 1, mem: 128, runMs: null }],
      },
      {
        id: 'custom',
        kind: 'batch',
        role: 'custom',
        refuseMs: 1000,
        executor: 'custom',
        startAtMs: 3000,
        tasks: [{ id: 'x', count: 2, cpus: 1, mem: 128, runMs: null, perOffer: null }],
      },
      { id: 'bcs', kind: 'bcs', role: 'bcs', startAtMs: 6000, flags: { daemonCheckPhaseMs: 4000 } },
    ],
  },
  // Each part pauses the run at its `moment`, which is sought after the previous part, and points at its `subjects`.
  parts: [
    {
      moment: arrived('addSlave'),
      subjects: [highlight('agent', 'agent-1')],
      title: both('Agents don’t run tasks; executors do', '运行任务的是执行器，不是代理节点'),
      text: both(
        'Three frameworks will share this agent, each with a different kind of executor.',
        '三个框架将共用这个代理节点，各自使用不同类型的执行器。',
      ),
      notes: both(
        'Introduce the three kinds: one made by the agent, one brought by the framework, and one that starts nothing itself.',
        '预告三种：由代理节点提供的、由框架自带的，以及自己什么都不启动的。',
      ),
    },
    {
      moment: sent('launchTask'),
      subjects: [lastRowOf(sent('RegisterExecutorMessage')), CURRENT_ROW],
      title: both('The command executor', '命令执行器'),
      text: both(
        'The task only named a command. So the agent has started a command executor for it, in a container with 0.1 CPU and 32 MB extra, which the master does not count. The task waited until that executor had registered.',
        '任务只给出了一条命令，于是代理节点为它启动了命令执行器，容器额外占用 0.1 个 CPU 和 32 MB，管理节点不计入这部分。任务一直等到这个执行器注册完毕。',
      ),
      notes: both(
        'Ask where the extra 0.1 CPU comes from. It surprises people who work out how much fits.',
        '提问：多出的 0.1 个 CPU 从哪里来？计算容量的人常对此感到意外。',
      ),
    },
    {
      moment: taskStateSeenBy('TASK_RUNNING', 'scheduler', { task: 'job' }),
      subjects: [CURRENT_ROW, highlight('task', 'job')],
      title: both('One executor per task', '一个任务一个执行器'),
      text: both(
        '{task} is running. Its executor exits when the task ends, and the next command gets a new one.',
        '{task} 正在运行。任务结束时它的执行器随之退出，下一条命令会得到新的执行器。',
      ),
      question: prediction({
        text: both(
          'The next framework brings its own executor, and names it in two tasks. What will the agent start?',
          '下一个框架自带执行器，它的两个任务都指定了这个执行器。代理节点会启动什么？',
        ),
        answers: [
          both('One executor for each task', '每个任务一个执行器'),
          both('One executor for both tasks', '两个任务共用一个执行器'),
          both('Two command executors', '另外启动两个命令执行器'),
        ],
        correct: 1,
        explanation: both('Tasks with the same executor id share it.', '执行器 ID 相同的任务共用它。'),
      }),
      notes: both('A hundred commands mean a hundred executors.', '一对一：一百条命令就有一百个执行器。'),
    },
    {
      moment: nthSincePreviousPart(2, sent('launchTask')),
      subjects: [lastRowOf(sent('RegisterExecutorMessage')), CURRENT_ROW, highlight('agent', 'agent-1')],
      title: both('A custom executor', '自定义执行器'),
      text: both(
        'The second framework brings its own executor. Its job is called “x”, and has two tasks. Both were queued on the agent until that one executor had registered.',
        '第二个框架自带执行器。它的作业名为 x，两个任务都在代理节点上排队，直到这同一个执行器注册完毕。',
      ),
      notes: both(
        'The tasks were there first, the executor came later: the agent keeps them in a queue.',
        '任务先到，执行器后到：代理节点把任务排在队列里。',
      ),
    },
    {
      moment: nthSincePreviousPart(2, taskStateSeenBy('TASK_RUNNING', 'scheduler', { framework: 'custom' })),
      subjects: [lastRowOf(arrived('StatusUpdateMessage', { to: 'driver:custom' })), highlight('agent', 'agent-1')],
      title: both('Two tasks in one executor', '一个执行器，两个任务'),
      text: both(
        'In the cluster picture, the frame around these tasks is their executor. Neither task reported TASK_STARTING: the executor decides which states to report. Next comes BCS, Tencent’s BlueKing Container Service, which goes a step further.',
        '在集群图中，框住这些任务的边框就是它们的执行器。两个任务都没有上报 TASK_STARTING：上报哪些状态由执行器决定。接下来是更进一步的 BCS（腾讯蓝鲸容器服务）。',
      ),
      notes: both(
        'Compare the states with those of the first task: no executor reports TASK_STAGING, and TASK_STARTING may be missing.',
        '与第一个任务的状态比较：没有执行器会上报 TASK_STAGING，TASK_STARTING 也可能没有。',
      ),
    },
    {
      moment: arrived('OFFERS', { to: 'driver:bcs' }),
      subjects: [CURRENT_ROW, highlight('agent', 'agent-1')],
      title: both('BCS holds on to its offers', 'BCS 会留着邀约'),
      text: both(
        'BCS has subscribed and been offered the rest of the agent. Unlike Marathon, it does not decline: it keeps offers for 240 seconds, so that work can start immediately.',
        'BCS 已订阅，并得到了代理节点剩余资源的邀约。与 Marathon 不同，它不会拒绝，而是把邀约保留 240 秒，以便随时启动任务。',
      ),
      task: {
        text: both(
          'Have BCS run a process called game that ignores its stop command.',
          '让 BCS 运行名为 game 的进程，它不理会停止命令。',
        ),
        event: userAction('submitProcess', {
          'process.metadata.name': 'game',
          'process.spec.instance': 1,
          'process.spec.template.spec.processes.0.simulate.obeysStop': false,
          'process.killPolicy.gracePeriod': 10,
        }),
        solution: {
          do: 'submitProcess',
          framework: 'bcs',
          process: gameProcess({ process: { startGracePeriod: 1 }, simulate: { obeysStop: false } }),
        },
      },
      notes: both(
        'Holding offers makes one framework fast at the expense of all others. The lesson “Three reasons to wait” shows that.',
        '留住邀约对自己快，代价由别人承担。“等待的三个原因”一课演示了这一点。',
      ),
    },
    {
      moment: arrived('LAUNCH_GROUP'),
      view: {
        figure: 'sequence',
        // The daemon's lanes would give away the answer.
        hidden: [...UNUSED_LANES, 'daemon', 'process'],
        folded: { bcs: true, master: true },
        depth: 2,
      },
      title: both('A task group', '任务组'),
      text: both(
        'Now the individual messages. BCS launches a task group: either all of its tasks start on this agent, or none does. Its executor is called process-executor.',
        '下面看具体的消息。BCS 启动的是任务组：其中的任务要么全部在这个代理节点上启动，要么都不启动。它的执行器叫 process-executor。',
      ),
      question: prediction({
        text: both('Which program will run the start command?', '启动命令会由哪个程序执行？'),
        answers: [
          both('The Mesos agent itself', 'Mesos 代理节点自己'),
          both('The group’s executor', '这个任务组的执行器'),
          both('A daemon on the host', '主机上的守护进程'),
        ],
        correct: 2,
        judgedAt: 9,
        explanation: both('The executor only asks for it.', '执行器只是提出请求。'),
      }),
      notes: both(
        'All or none: the group lands on one agent. Then the name of the executor: process-executor.',
        '全部启动或全不启动：整组在同一个代理节点。再看执行器的名字：process-executor。',
      ),
    },
    {
      moment: arrived('POST /process'),
      view: { hidden: UNUSED_LANES },
      title: both('The executor calls a daemon', '执行器调用守护进程'),
      text: both(
        'process-executor starts nothing itself. It asks process-daemon, which runs on every host next to the agent. That way the process survives a crash of its executor.',
        'process-executor 自己不启动任何东西，而是请求 process-daemon，后者与代理节点一起运行在每台主机上。这样即使执行器崩溃，进程也不受影响。',
      ),
      notes: both(
        'Ask who is now the parent of the process. Not the executor: that is why it survives.',
        '提问：现在谁是进程的父进程？不是执行器，所以它才能存活。',
      ),
    },
    {
      moment: arrived('StartCmd'),
      title: both('The daemon starts the process', '由守护进程负责启动'),
      text: both(
        'The daemon runs the start command. From now on the executor polls it for the status once a second.',
        '守护进程执行启动命令。此后执行器每秒向它查询一次状态。',
      ),
      notes: both('From here on the executor only polls, once a second.', '从这里起执行器只是查看：每秒询问一次。'),
    },
    {
      moment: taskStateSeenBy('TASK_RUNNING', 'scheduler', { framework: 'bcs' }),
      subjects: [lastRowOf(sent('StartCmd')), CURRENT_ROW],
      title: both('Running, reported late', '已在运行，但上报较晚'),
      text: both(
        'The daemon checks its processes only every few seconds, so TASK_RUNNING arrives {elapsed} after the start. Now stop the process. This one ignores its stop command.',
        '守护进程每隔几秒才检查一次进程，所以 TASK_RUNNING 在启动 {elapsed}后才到达。现在停止这个进程，它会忽略停止命令。',
      ),
      task: {
        text: both('Stop the process.', '停止进程。'),
        event: userAction('stopProcess'),
        solution: { do: 'stopProcess', framework: 'bcs', process: 'game' },
      },
      notes: both(
        'Ask how stale the status can be. Then stop the process; it will not respond.',
        '提问：消息最多有多旧？然后停止进程，它不会听从。',
      ),
    },
    {
      moment: arrived('PUT /process/{id}/stop/{timeout}'),
      subjects: [lastRowOf(sent('shutdown')), CURRENT_ROW],
      title: both('First, a graceful stop', '先尝试正常停止'),
      text: both(
        'The shutdown has reached the executor through the master and the agent. The executor asks the daemon to stop the process, with a grace period of 10 seconds.',
        '关闭指令经管理节点和代理节点到达执行器。执行器请求守护进程停止该进程，宽限期为 10 秒。',
      ),
      notes: both(
        'Name the three timeouts: the grace period of the process, the executor’s, and the agent’s.',
        '说出三个时限：进程的宽限期、执行器的等待、代理节点的等待。',
      ),
    },
    {
      moment: taskStateSeenBy('TASK_FINISHED', 'executor', { framework: 'bcs' }),
      view: { figure: 'overview' },
      title: both('Then SIGKILL', '然后强制终止'),
      text: both(
        'The grace period has expired, and the daemon kills the process. This agent gives executors 60 seconds to shut down; with the default of 5, the task would have failed.',
        '宽限期已过，守护进程强制终止了进程。这个代理节点给执行器 60 秒来关闭；若用默认的 5 秒，任务会以失败告终。',
      ),
      question: prediction({
        text: both(
          'The custom executor crashes. What happens to its two tasks?',
          '自定义执行器崩溃了。它的两个任务会怎样？',
        ),
        answers: [
          both('Both fail along with it', '两个都随它一起失败'),
          both('Both run on without it', '两个都继续运行'),
          both('The agent restarts both', '代理节点重启这两个任务'),
        ],
        correct: 0,
        experiment: {
          actions: [{ do: 'crashExecutor', executor: 'custom@agent-1' }],
          moment: { afterMs: 1000 },
          subjects: [
            lastRowOf(sent('StatusUpdateMessage', { from: 'agent-1', 'body.update.status.state': 'TASK_FAILED' })),
            lastRowOf(userAction('crashExecutor')),
            highlight('agent', 'agent-1'),
          ],
        },
        explanation: both(
          'The agent destroys the executor’s container. Sharing an executor saves resources, but its tasks fail together.',
          '代理节点销毁了执行器的容器。共用执行器节省资源，但其中的任务会一起失败。',
        ),
      }),
      notes: both(
        'Afterwards, set the agent back to 5 seconds and stop the process again: it now counts as failed.',
        '自由操作时把代理节点改回 5 秒，再停止一次：同一个进程就会被当作失败。',
      ),
    },
  ],
  takeaways: [
    both(
      'A plain command gets an executor of its own. Tasks that share a custom executor fail with it.',
      '普通命令各有自己的执行器；共用自定义执行器的任务会随它一起失败。',
    ),
    both(
      'BCS’ executor leaves the process to a daemon, and polls for its state.',
      'BCS 的执行器把进程交给守护进程，再轮询它的状态。',
    ),
    both(
      'The agent must wait longer for an executor than its process takes to stop.',
      '代理节点等待执行器的时间，必须长于进程停止所需的时间。',
    ),
  ],
  next: { setting: 'gracePeriod:game', part: 10, challenge: 'one-minute-pull' },
  review: [
    {
      text: both(
        'A task only names a command. What else does the agent start, and what does it cost?',
        '任务只写了一条命令。出现了哪个没有人请求的容器？它占用多少资源？',
      ),
      explanation: both(
        'The command executor: 0.1 CPU and 32 MB on top of the task.',
        '命令执行器：在任务之外另占 0.1 个 CPU 和 32 MB。',
      ),
    },
    {
      text: both(
        'The task has reached the agent but has not started. What is it waiting for?',
        '任务已经到达代理节点，却还在等待。等什么？',
      ),
      explanation: both(
        'For its executor to register. The agent delivers the task only then.',
        '等执行器注册。之后代理节点才把任务交给它。',
      ),
    },
    {
      text: both(
        'Why must the agent’s timeout for executors be longer than the grace period of the process?',
        '代理节点等待执行器关闭的时间为什么必须长于进程的宽限期？',
      ),
      explanation: both(
        'Otherwise it destroys the executor while the process is still shutting down, and the task counts as failed.',
        '否则进程还在退出时执行器就被销毁，任务会被当作失败。',
      ),
    },
  ],
})
