import type { Lesson, LessonGoal } from '#model/lesson.ts'
import { bcsCluster, gameProcess } from '../scenarios/bcs.ts'
import { acted, arrived, both, told } from './events.ts'

function onRow(action: 'reloadProcess' | 'restartProcess' | 'stopProcess', en: string, zh: string): LessonGoal {
  return {
    text: both(`${en} the process game.`, `${zh}进程 game。`),
    hint: both(`Press “${en}” on its row in the list of apps.`, `在应用列表中它所在的行点击“${zh}”。`),
    event: acted(action),
    solution: { do: action, framework: 'bcs', process: 'game' },
  }
}

const GAME = gameProcess({ process: { startGracePeriod: 1, reloadCmd: './reload.sh' } })

/** Every method of BCS' interfaces `Executor` and `Manager`. Source: docs/reference/bcs.md#executor, #daemon, #design-and-code. */
export const BCS_PROCESS: Lesson = {
  id: 'bcs-process',
  title: both('A process in BCS', 'BCS 中的进程'),
  question: both('How does BCS run a process without a container?', 'BCS 如何在不用容器的情况下运行进程？'),
  summary: both(
    'process-executor and process-daemon: launch, reload, restart and stop.',
    'process-executor 与 process-daemon：启动、重新加载、重启和停止。',
  ),
  faces: [],
  view: { hidden: ['observer', 'updates', 'registry'], folded: { bcs: true, master: true } },
  opensAt: arrived('POST /processes'),
  scenario: {
    title: both('Lesson 15: a process in BCS', '第 15 课：BCS 中的进程'),
    ...bcsCluster({ checkPhaseMs: 4000, shutdownGraceMs: 60_000 }),
    actions: [{ atMs: 4000, do: 'submitProcess', framework: 'bcs', process: GAME }],
  },
  steps: [
    {
      ...told(
        null,
        both('A process is submitted', '提交一个进程'),
        both(
          'BCS is a framework that also runs plain processes. Two programs on the agent do the work: process-executor, which talks to Mesos, and process-daemon, which manages processes as the Docker daemon manages containers.',
          'BCS 是一个也能运行普通进程的框架。代理节点上有两个程序负责此事：process-executor 与 Mesos 通信；process-daemon 管理进程，就像 Docker daemon 管理容器。',
        ),
      ),
      depth: 3,
    },
    told(
      arrived('launchTaskGroup'),
      both('LaunchTaskgroup', 'LaunchTaskgroup：启动任务组'),
      both(
        "The scheduler has accepted an offer, and the agent has started process-executor. The event LAUNCH_GROUP becomes the executor's call LaunchTaskgroup. Each task of the group describes one process.",
        '调度器接受了邀约，代理节点启动了 process-executor。LAUNCH_GROUP 事件转为执行器的 LaunchTaskgroup 调用，任务组中的每个任务描述一个进程。',
      ),
    ),
    told(
      arrived('POST /process'),
      both('CreateProcess', 'CreateProcess：创建进程'),
      both(
        'The executor starts nothing itself. It gives process-daemon the packages, the working directory, the pid file and the commands. The daemon fetches the package and runs StartCmd.',
        '执行器自己不启动任何进程，而是把软件包、工作目录、pid 文件和各条命令交给 process-daemon。后者取得软件包并执行 StartCmd。',
      ),
    ),
    told(
      arrived('GET /process/{id}/status'),
      both('InspectProcessStatus', 'InspectProcessStatus：查询状态'),
      both(
        'The daemon never calls back. The executor asks for the status once a second, and reports each change to Mesos as a status update.',
        'process-daemon 不会主动通知。执行器每秒查询一次状态，并把每次变化作为状态更新上报给 Mesos。',
      ),
    ),
    told(
      arrived('acknowledged', { to: 'executor:*' }),
      both('AckTaskStatusMessage', 'AckTaskStatusMessage：确认状态更新'),
      both(
        'The agent has stored the update TASK_STARTING and acknowledged it. AckTaskStatusMessage tells the executor that it need not send this update again.',
        '代理节点保存了 TASK_STARTING 状态更新并作出确认。AckTaskStatusMessage 告诉执行器，这条更新不必再发送。',
      ),
    ),
    {
      ...told(
        arrived('POST /heartbeat'),
        both('HeartBeat', 'HeartBeat：心跳'),
        both(
          "The process is running. With heartbeats the executor shows that it is alive, so that the daemon can stop processes whose executor is gone. This follows BCS' design; its code has the method, but never calls it.",
          '进程已在运行。执行器用心跳表明自己还活着，这样 process-daemon 就能清理失去执行器的进程。这里遵循的是 BCS 的设计；它的代码中有这个方法，但从未调用。',
        ),
      ),
      goal: onRow('reloadProcess', 'Reload', '重新加载'),
    },
    told(
      arrived('frameworkMessage', { to: 'executor:*' }),
      both('ReloadTasks', 'ReloadTasks：重新加载'),
      both(
        'Mesos has no call for a reload. The scheduler sends a MESSAGE, which master and agent pass on unread, and the executor turns it into ReloadTasks. This too follows the design: the code does not handle such messages.',
        'Mesos 没有“重新加载”调用。调度器发送一条 MESSAGE，管理节点和代理节点原样转发，执行器把它转为 ReloadTasks。这同样来自设计：代码并不处理这类消息。',
      ),
    ),
    {
      ...told(
        arrived('exit', { to: 'daemon:*' }),
        both('The reload command has finished', 'reloadCmd 执行完毕'),
        both(
          'The daemon ran reloadCmd. The process kept running, and Mesos saw no change of the task.',
          'process-daemon 执行了 reloadCmd。进程一直在运行，Mesos 看不到任务有任何变化。',
        ),
      ),
      goal: onRow('restartProcess', 'Restart', '重启'),
    },
    told(
      arrived('frameworkMessage', { to: 'executor:*' }),
      both('RestartTasks', 'RestartTasks：重启'),
      both(
        'Another MESSAGE takes the same path. The daemon will stop the process and start it again. The task keeps its id, its agent and its resources, so no offer is needed.',
        '又一条 MESSAGE 走同样的路径。process-daemon 将停止进程并再次启动它。任务的 id、代理节点和资源都不变，因此不需要新的邀约。',
      ),
    ),
    {
      ...told(
        { type: 'task', where: { state: 'TASK_RUNNING', seenBy: 'scheduler' } },
        both('Running again', '再次运行'),
        both(
          'The executor has seen the new process and reported TASK_RUNNING.',
          '执行器查询到了新进程，并上报 TASK_RUNNING。',
        ),
      ),
      goal: onRow('stopProcess', 'Stop', '停止'),
    },
    told(
      arrived('shutdown', { to: 'executor:*' }),
      both('Shutdown', 'Shutdown：关闭执行器'),
      both(
        "BCS stops a process by shutting down its executor. This agent allows the executor one minute (executor_shutdown_grace_period) before it kills it; Mesos' default is 5 seconds.",
        'BCS 通过关闭执行器来停止进程。这个代理节点给执行器一分钟时间（executor_shutdown_grace_period），超时则强制终止；Mesos 的默认值是 5 秒。',
      ),
    ),
    told(
      arrived('PUT /process/{id}/stop/{timeout}'),
      both('StopProcess', 'StopProcess：停止进程'),
      both(
        'The daemon runs StopCmd. If the process is still there after the timeout, 10 seconds here, it is killed.',
        'process-daemon 执行 StopCmd。如果超时（这里是 10 秒）后进程仍在，就强制终止它。',
      ),
    ),
    told(
      arrived('DELETE /process/{id}'),
      both('DeleteProcess', 'DeleteProcess：删除进程'),
      both(
        'The process has ended. The daemon forgets it, the executor exits, and the scheduler deletes its entry. Free play: submit another process, or crash process-daemon from the menu of its lane.',
        '进程已经结束。process-daemon 删除它的记录，执行器退出，调度器也将它删除。自由操作：再提交一个进程，或在 process-daemon 那一列的菜单中让它崩溃。',
      ),
    ),
  ],
}
