import { bcsCluster, gameProcess } from '#content/scenarios/bcs.ts'
import { arrived, sent, taskStateSeenBy, userAction } from './events.ts'
import { both, CURRENT_ROW, highlight, lastRowOf, lesson, prediction } from './parts.ts'

const GAME = gameProcess({ process: { startGracePeriod: 1, reloadCmd: './reload.sh' } })

const FAILING = {
  ...gameProcess({ process: { startGracePeriod: 1 }, simulate: { startExitCode: 1 } }),
  metadata: { name: 'lobby', namespace: 'play' },
}

const HIDDEN_LANES = ['observer', 'updates', 'registry']

/** Every method of BCS' interfaces `Executor` and `Manager`. Source: docs/reference/bcs.md#executor, #daemon, #design-and-code. */
export const BCS_PROCESS = lesson({
  id: 'bcs-process',
  title: both('A process in BCS', 'BCS 中的进程'),
  subtitle: both('How does BCS run a process without a container?', 'BCS 如何在不用容器的情况下运行进程？'),
  summary: both(
    'process-executor and process-daemon: launch, reload, restart and stop.',
    'process-executor 与 process-daemon：启动、重新加载、重启和停止。',
  ),
  scenario: {
    title: both('Lesson: a process in BCS', '课程：BCS 中的进程'),
    ...bcsCluster({ checkPhaseMs: 4000, shutdownGraceMs: 60_000 }),
    actions: [{ atMs: 4000, do: 'submitProcess', framework: 'bcs', process: GAME }],
  },
  view: { figure: 'sequence', hidden: HIDDEN_LANES, folded: { bcs: true, master: true } },
  // Each part pauses the run at its `moment`, which is sought after the previous part, and points at its `subjects`.
  parts: [
    {
      moment: arrived('POST /processes'),
      view: { depth: 2, follow: { kind: 'app', owner: { framework: 'bcs', app: 'game' } } },
      subjects: [CURRENT_ROW, highlight('lane', 'executor'), highlight('lane', 'daemon')],
      title: both('A process is submitted', '提交一个进程'),
      text: both(
        'BCS, Tencent’s BlueKing Container Service, is a framework that also runs plain processes. Two programs on the agent do the work: process-executor, which talks to Mesos, and process-daemon, which manages processes as the Docker daemon manages containers.',
        'BCS（腾讯蓝鲸容器服务）是一个也能运行普通进程的框架。代理节点上有两个程序负责此事：process-executor 与 Mesos 通信；process-daemon 管理进程，就像 Docker daemon 管理容器。',
      ),
      notes: both(
        'Announce two interfaces with five methods each: Executor and Manager.',
        '预告两个接口，各有五个方法：Executor 和 Manager。',
      ),
    },
    {
      moment: arrived('launchTaskGroup'),
      // Without the client, a phone has room for the lanes of process-executor and process-daemon.
      view: { hidden: [...HIDDEN_LANES, 'client'] },
      subjects: [lastRowOf(sent('LAUNCH_GROUP')), CURRENT_ROW],
      title: both('LaunchTaskgroup', 'LaunchTaskgroup：启动任务组'),
      text: both(
        'The agent has started process-executor, which has no tasks yet. The event LAUNCH_GROUP brings them, and becomes the call LaunchTaskgroup. Each task of the group describes one process.',
        '代理节点启动了 process-executor，它还没有任务。LAUNCH_GROUP 事件带来任务，并转为 LaunchTaskgroup 调用。任务组中的每个任务描述一个进程。',
      ),
      notes: both(
        'The lane “driver” of process-executor is its client of the executor HTTP API.',
        'process-executor 的“驱动”一列是它的执行器 HTTP API 客户端。',
      ),
    },
    {
      moment: arrived('POST /process'),
      title: both('CreateProcess', 'CreateProcess：创建进程'),
      text: both(
        'The executor starts nothing itself. With this call it describes the process to process-daemon, which will fetch the program and start it.',
        '执行器自己不启动任何进程。它通过这个调用向 process-daemon 描述进程，后者随后取得程序并启动它。',
      ),
      question: prediction({
        text: both('How will the executor learn that the process runs?', '执行器会怎样得知进程已在运行？'),
        answers: [
          both('The daemon calls it back', '守护进程回调它'),
          both('It watches the pid itself', '它自己监视进程号'),
          both('It keeps asking the daemon', '它不断询问守护进程'),
        ],
        correct: 2,
        explanation: both('Every call goes from the executor to the daemon.', '所有调用都由执行器发往守护进程。'),
      }),
      notes: both(
        'Select the arrow and press i to show the fields of ProcessInfo: the packages, the working directory, the pid file and the commands. Argv, the field for arguments, stays empty in BCS’ code.',
        '选中这条箭头并按 i，展示 ProcessInfo 的字段：软件包、工作目录、pid 文件和各条命令。用于参数的 Argv 字段在 BCS 的代码中始终为空。',
      ),
    },
    {
      moment: arrived('GET /process/{id}/status'),
      subjects: [lastRowOf(sent('StartCmd')), CURRENT_ROW],
      title: both('InspectProcessStatus', 'InspectProcessStatus：查询状态'),
      text: both(
        'The daemon has run StartCmd, but it never calls back. The executor polls like this once a second, and reports each change to Mesos as a status update. From here on, the diagram shows only replies that bring a change.',
        'process-daemon 已执行 StartCmd，但不会主动通知。执行器每秒这样查询一次状态，并把每次变化作为状态更新上报给 Mesos。此后图中只显示带来变化的应答。',
      ),
      notes: both(
        'Ask how old a status can be: the daemon checks every five seconds, the executor asks every second.',
        '提问：状态最多会滞后多久？process-daemon 每五秒检查一次，执行器每秒查询一次。',
      ),
    },
    {
      moment: arrived('acknowledged', { to: 'executor:*' }),
      subjects: [lastRowOf(sent('UPDATE', { to: 'node-1' })), lastRowOf(sent('ACKNOWLEDGED')), CURRENT_ROW],
      title: both('AckTaskStatusMessage', 'AckTaskStatusMessage：确认状态更新'),
      text: both(
        'The agent has stored the update TASK_STARTING and acknowledged it. AckTaskStatusMessage tells the executor that it need not send this update again.',
        '代理节点保存了 TASK_STARTING 状态更新并作出确认。AckTaskStatusMessage 告诉执行器，这条更新不必再发送。',
      ),
      notes: both(
        'This acknowledgement comes from the agent, not from the scheduler.',
        '这个确认来自代理节点，而不是调度器。',
      ),
    },
    {
      moment: arrived('POST /heartbeat'),
      title: both('HeartBeat', 'HeartBeat：心跳'),
      text: both(
        'A heartbeat tells the daemon that the executor is alive. BCS’ design has it; the released executor does not.',
        '心跳告诉 process-daemon 执行器还活着。BCS 的设计中有这一步，实际发布的执行器并未实现。',
      ),
      question: prediction({
        text: both(
          'You reload the process. What will the scheduler send to Mesos?',
          '你重新加载进程。调度器会向 Mesos 发送什么？',
        ),
        answers: [
          both('An opaque message', '一条不透明的消息'),
          both('A kill and a launch', '一次终止和一次启动'),
          both('An update of the task', '更新后的任务定义'),
        ],
        correct: 0,
        explanation: both('Mesos has no call for a reload.', 'Mesos 没有“重新加载”调用。'),
      }),
      task: {
        text: both('Reload the process game.', '重新加载进程 game。'),
        event: userAction('reloadProcess'),
        solution: { do: 'reloadProcess', framework: 'bcs', process: 'game' },
      },
      notes: both(
        "The interval of 30 seconds is the simulator's choice; the design names none.",
        '30 秒的间隔是模拟器选定的，设计文档中没有规定。',
      ),
    },
    {
      moment: arrived('frameworkMessage', { to: 'executor:*' }),
      subjects: [lastRowOf(sent('MESSAGE', { to: 'master' })), CURRENT_ROW],
      title: both('ReloadTasks', 'ReloadTasks：重新加载'),
      text: both(
        'This step also simulates the design: the released executor cannot reload. The scheduler sends a MESSAGE, master and agent pass it on unread, and the executor calls ReloadTasks.',
        '这一步模拟的也是设计，实际发布的执行器不处理重新加载。调度器发送一条 MESSAGE，管理节点和代理节点原样转发，执行器随即调用 ReloadTasks。',
      ),
      notes: both(
        'Framework messages are not acknowledged: a lost reload is simply lost.',
        '框架消息没有确认机制：重新加载的消息丢了就是丢了。',
      ),
    },
    {
      moment: arrived('exit', { to: 'daemon:*' }),
      subjects: [lastRowOf(sent('ReloadCmd')), lastRowOf(sent('UPDATE', { to: 'node-1' })), CURRENT_ROW],
      title: both('The reload command has finished', 'ReloadCmd 执行完毕'),
      text: both(
        'The daemon ran ReloadCmd, and this “exit” is the end of that command. The process itself kept running, so Mesos only hears TASK_RUNNING once more.',
        'process-daemon 执行了 ReloadCmd，这里的 exit 是这条命令的结束。进程本身一直在运行，所以 Mesos 只是又收到一次 TASK_RUNNING。',
      ),
      task: {
        text: both('Restart the process game.', '重启进程 game。'),
        event: userAction('restartProcess'),
        solution: { do: 'restartProcess', framework: 'bcs', process: 'game' },
      },
      notes: both(
        'Compare with Marathon, which replaces instances for any change.',
        '与 Marathon 对比：它对任何变更都要替换实例。',
      ),
    },
    {
      moment: arrived('StartCmd'),
      subjects: [lastRowOf(sent('frameworkMessage', { to: 'executor:*' })), lastRowOf(sent('StopCmd')), CURRENT_ROW],
      title: both('RestartTasks', 'RestartTasks：重启'),
      text: both(
        'Another MESSAGE has taken the same path. BCS’ design names a restartCmd for this; here the daemon stops the process with StopCmd, and starts it again with StartCmd. The task keeps its id, its agent and its resources, so no offer is needed.',
        '又一条 MESSAGE 走同样的路径。BCS 的设计为此提到了 restartCmd；这里由 process-daemon 用 StopCmd 停止进程，再用 StartCmd 启动它。任务的 id、代理节点和资源都不变，因此不需要新的邀约。',
      ),
      notes: both(
        'Ask whether the process could move to another host this way. It cannot.',
        '提问：这样能把进程迁到别的主机吗？不能。',
      ),
    },
    {
      moment: taskStateSeenBy('TASK_RUNNING', 'scheduler'),
      subjects: [lastRowOf(taskStateSeenBy('TASK_STARTING', 'master')), highlight('track', 'game')],
      title: both('Running again', '再次运行'),
      text: both(
        'The process is running again. Mesos learned of the restart only from this TASK_STARTING, after a poll.',
        '进程已再次运行。执行器轮询后发出这条 TASK_STARTING，Mesos 才得知进程重启过。',
      ),
      showsResult: true,
      task: {
        text: both('Stop the process game.', '停止进程 game。'),
        event: userAction('stopProcess'),
        solution: { do: 'stopProcess', framework: 'bcs', process: 'game' },
      },
      notes: both(
        'The scheduler learns of the restart only through status updates.',
        '调度器只能通过状态更新得知重启的结果。',
      ),
    },
    {
      moment: arrived('shutdown', { to: 'executor:*' }),
      subjects: [lastRowOf(sent('SHUTDOWN', { to: 'master' })), CURRENT_ROW],
      title: both('Shutdown', 'Shutdown：关闭执行器'),
      text: both(
        "BCS stops a process by shutting down its executor. This agent allows the executor one minute (executor_shutdown_grace_period) before it kills it; Mesos' default is 5 seconds.",
        'BCS 通过关闭执行器来停止进程。这个代理节点给执行器一分钟时间（executor_shutdown_grace_period），超时则强制终止；Mesos 的默认值是 5 秒。',
      ),
      notes: both(
        'With the default of 5 seconds, a slow stop ends as a failed task.',
        '若使用默认的 5 秒，停止得慢的任务会以失败告终。',
      ),
    },
    {
      moment: arrived('StopCmd'),
      subjects: [lastRowOf(sent('PUT /process/{id}/stop/{timeout}')), CURRENT_ROW],
      title: both('StopProcess', 'StopProcess：停止进程'),
      text: both(
        'The daemon runs StopCmd. If the process is still there after the timeout, 10 seconds here, it is killed. The design has KillCmd for that; the code sends SIGKILL itself.',
        'process-daemon 执行 StopCmd。如果超时（这里是 10 秒）后进程仍在，就强制终止它。设计中为此提供了 KillCmd，代码则直接发送 SIGKILL。',
      ),
      notes: both(
        "The timeout is the grace period in the process's kill policy.",
        '这个超时就是进程 killPolicy 中的宽限期。',
      ),
    },
    {
      moment: arrived('DELETE /process/{id}'),
      view: { follow: null },
      title: both('DeleteProcess', 'DeleteProcess：删除进程'),
      text: both(
        'The process has ended. With this last call before it exits, the executor tells the daemon to forget the process.',
        '进程已结束。执行器在退出前发出最后这个调用，让 process-daemon 删除进程的记录。',
      ),
      question: prediction({
        text: both(
          'You submit a second process, whose start command exits with code 1. What does Mesos hear?',
          '你再提交一个进程，它的启动命令以退出码 1 结束。Mesos 会收到什么？',
        ),
        answers: [
          both('That it ran, and then failed', '任务先运行，然后失败'),
          both('That it failed, and never ran', '任务失败，从未运行'),
          both('Nothing: the daemon retries', '没有消息，守护进程会重试'),
        ],
        correct: 1,
        experiment: {
          actions: [{ do: 'submitProcess', framework: 'bcs', process: FAILING }],
          moment: taskStateSeenBy('TASK_FAILED', 'master'),
          subjects: [lastRowOf(sent('GET /process/{id}/status')), CURRENT_ROW],
        },
        explanation: both(
          'The executor’s next poll finds the process stopped, so the task fails without ever running. Trying again is up to the scheduler.',
          '执行器下一次查询时发现进程已停止，所以任务还没运行就失败了。是否重试由调度器决定。',
        ),
      }),
      notes: both(
        'List the ten methods again, and ask which program implements each.',
        '再列一遍十个方法，提问每个方法由哪个程序实现。',
      ),
    },
  ],
  takeaways: [
    both(
      'process-executor talks to Mesos, and process-daemon owns the process.',
      'process-executor 与 Mesos 通信，process-daemon 掌管进程。',
    ),
    both('The executor polls, so Mesos hears of each change late.', '执行器靠轮询，所以 Mesos 得知变化总有滞后。'),
    both(
      'A reload or restart keeps the task and its agent, and needs no offer.',
      '重新加载和重启都保留任务及其代理节点，不需要邀约。',
    ),
  ],
  next: { setting: 'gracePeriod', part: 6 },
  review: [
    {
      text: both('Which program runs StartCmd?', 'StartCmd 由哪个程序执行？'),
      explanation: both(
        'process-daemon, when process-executor calls CreateProcess.',
        '由 process-daemon 在 process-executor 调用 CreateProcess 之后执行。',
      ),
    },
    {
      text: both('How does the executor learn that the process has ended?', '执行器如何得知进程已经结束？'),
      explanation: both('It calls InspectProcessStatus once a second.', '它每秒调用一次 InspectProcessStatus。'),
    },
    {
      text: both('Which three calls stop a process?', '停止进程要经过哪三个调用？'),
      explanation: both(
        'Shutdown on the executor, then StopProcess and DeleteProcess on the daemon.',
        '先是执行器的 Shutdown，然后是 process-daemon 的 StopProcess 和 DeleteProcess。',
      ),
    },
  ],
})
