import type { Lesson } from '#model/lesson/document.ts'
import { acted, arrived, both, sent, task } from './events.ts'

/** Command executor, custom executor, BCS process-executor with its daemon, and a stop with grace. Source: docs/reference/bcs.md#shutdown-grace, #timelines. */
export const EXECUTORS: Lesson = {
  version: 1,
  kind: 'lesson',
  id: 'executors',
  title: both('Executors', '执行器'),
  subtitle: both('Who starts the process, and who stops it?', '进程由谁启动，又由谁停止？'),
  summary: both(
    'Command, custom, and the BCS process with its daemon.',
    '命令执行器、自定义执行器，以及 BCS 进程与其常驻进程。',
  ),
  scenario: {
    version: 1,
    title: both('Lesson 6: executors', '第 6 课：执行器'),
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
  view: {
    figure: 'sequence',
    hidden: ['client', 'registry', 'task'],
    folded: { command: true, custom: true, bcs: true, master: true },
  },
  parts: [
    {
      moment: arrived('FrameworkRegisteredMessage'),
      view: { depth: 2 },
      title: both('Somebody must start the process.', '总得有人启动进程。'),
      text: both(
        'An agent does not run tasks itself: an executor does. Three frameworks on one agent will show three kinds.',
        '代理节点自己不运行任务，而由执行器来运行。一个代理节点上的三个框架，将展示三种执行器。',
      ),
      notes: both(
        'Announce the three: made by the agent, brought by the framework, and one that starts nothing itself.',
        '预告三种：由代理节点提供的、由框架自带的，以及自己什么都不启动的。',
      ),
    },
    {
      moment: arrived('RegisterExecutorMessage', { from: 'execdriver:job@agent-1' }),
      title: both('Nobody asked for this one.', '没有人要求过它。'),
      text: both(
        'The task only said: run this command. So the agent has started a command executor, in a container of its own, with 0.1 CPU and 32 MB on top. It registers with the agent; the task waits until then.',
        '任务只说：运行这个命令。于是代理节点启动了一个命令执行器，放在单独的容器里，另加 0.1 个 CPU 和 32 MB。它向代理节点注册，任务一直等到这时。',
      ),
      notes: both(
        'Ask where the 0.1 CPU went: show the cluster picture. It surprises many who compute how much fits.',
        '提问：0.1 个 CPU 去哪了？指出集群图。计算容量的人常常对此感到意外。',
      ),
    },
    {
      moment: task('TASK_RUNNING', 'scheduler', { task: 'job' }),
      title: both('One executor, one task.', '一个执行器，一个任务。'),
      text: both(
        'It lives and dies with its task: the next command gets another executor.',
        '它与任务同生共死：下一个命令会得到另一个执行器。',
      ),
      notes: both('One to one: a hundred commands are a hundred executors.', '一对一：一百条命令就有一百个执行器。'),
    },
    {
      moment: arrived('RegisterExecutorMessage', { from: 'execdriver:custom@agent-1' }),
      title: both("The framework's own executor.", '框架自带的执行器。'),
      text: both(
        'The second framework names an executor. Both of its tasks have reached the agent and wait in a queue until this one executor has registered.',
        '第二个框架指定了执行器。它的两个任务都已到达代理节点，排队等待这同一个执行器注册。',
      ),
      notes: both(
        'The tasks were there first, the executor came later: the agent keeps them in a queue.',
        '任务先到，执行器后到：代理节点把任务排在队列里。',
      ),
    },
    {
      moment: task('TASK_RUNNING', 'scheduler', { task: 'x-1' }),
      title: both('Two tasks in one executor.', '一个执行器里的两个任务。'),
      text: both(
        'No TASK_STARTING came this time: which states are reported is up to the executor. Third comes BCS, which goes a step further.',
        '这次没有 TASK_STARTING：上报哪些状态由执行器决定。第三种是 BCS，它更进一步。',
      ),
      notes: both(
        'Compare the states with those of the first task: no executor reports TASK_STAGING, and TASK_STARTING may be missing.',
        '与第一个任务的状态比较：没有执行器会上报 TASK_STAGING，TASK_STARTING 也可能没有。',
      ),
    },
    {
      moment: arrived('OFFERS', { to: 'driver:bcs' }),
      title: both('A scheduler that keeps its offers.', '留住邀约的调度器。'),
      text: both(
        'BCS has subscribed and got an offer. Unlike Marathon it does not decline: it keeps offers in a pool for 240 seconds, so that work can start at once.',
        'BCS 订阅后得到一份邀约。与 Marathon 不同，它并不拒绝，而是把邀约在池中保留 240 秒，这样有任务时可以立即启动。',
      ),
      task: {
        text: both(
          'Have BCS run a process called game that ignores its stop command.',
          '让 BCS 运行名为 game 的进程，它不理会停止命令。',
        ),
        hint: both(
          'The document of such a process is long: the page writes it for you.',
          '这种进程的文档很长，由页面代写。',
        ),
        event: acted('submitProcess', { 'process.metadata.name': 'game' }),
        solution: {
          do: 'submitProcess',
          framework: 'bcs',
          process: {
            apiVersion: 'v4',
            kind: 'process',
            metadata: { name: 'game', namespace: 'play' },
            restartPolicy: { policy: 'OnFailure', interval: 5, backoff: 10 },
            killPolicy: { gracePeriod: 10 },
            spec: {
              instance: 1,
              template: {
                spec: {
                  processes: [
                    {
                      procName: 'gamesvr',
                      user: 'game',
                      workPath: '${work_base_dir}/${namespace}.${processname}.${instanceid}',
                      pidFile: '${run_base_dir}/${namespace}.${processname}.${instanceid}/gamesvr.pid',
                      uris: [
                        {
                          value: 'http://registry.example.com/play/gamesvr.tar.gz',
                          outputDir: '${work_base_dir}/${namespace}.${processname}.${instanceid}',
                        },
                      ],
                      ports: [{ name: 'play', hostPort: 0, protocol: 'TCP' }],
                      startCmd: './start.sh',
                      startGracePeriod: 1,
                      stopCmd: './stop.sh',
                      resources: { limits: { cpu: '1', memory: '512' } },
                      simulate: { startMs: 1000, stopMs: 200, cached: true, obeysStop: false },
                    },
                  ],
                },
              },
            },
          },
        },
      },
      notes: both(
        'Holding offers is fast for oneself and costs all others. Lesson 10 comes back to that.',
        '留住邀约对自己快，代价由别人承担。第 10 课会回到这个话题。',
      ),
    },
    {
      moment: arrived('LAUNCH_GROUP'),
      title: both('A task group.', '任务组。'),
      text: both(
        'All tasks of the group start on this agent, or none. The executor that gets them is called process-executor.',
        '组内的任务要么全部在这个代理节点上启动，要么一个也不启动。接收它们的执行器叫 process-executor。',
      ),
      notes: both(
        'All or none: the group lands on one agent. Then the name of the executor: process-executor.',
        '全部启动或全不启动：整组在同一个代理节点。再看执行器的名字：process-executor。',
      ),
    },
    {
      moment: arrived('POST /process'),
      title: both('It asks a daemon of the machine.', '它请求本机的常驻进程。'),
      text: both(
        'process-executor starts nothing itself. It asks the process-daemon, which runs on every machine beside the agent. So the process survives when the executor ends badly, and can be found again.',
        'process-executor 自己什么也不启动。它请求 process-daemon，后者与代理节点并列运行在每台机器上。因此执行器意外结束时，进程依然存活，并能被重新找到。',
      ),
      notes: both(
        'Ask who is now the parent of the process. Not the executor: that is why it survives.',
        '提问：现在谁是进程的父进程？不是执行器，所以它才能存活。',
      ),
    },
    {
      moment: sent('StartCmd'),
      title: both('The daemon starts it.', '常驻进程把它启动。'),
      text: both(
        'Package fetched, files written, and the start command runs. Then the executor polls the daemon once a second for the state.',
        '取得软件包、写好文件，然后执行启动命令。之后执行器每秒向常驻进程查询一次状态。',
      ),
      notes: both(
        'From here on the executor only looks: one question a second.',
        '从这里起执行器只是查看：每秒询问一次。',
      ),
    },
    {
      moment: task('TASK_RUNNING', 'scheduler', { framework: 'bcs' }),
      title: both('Running, after several looks.', '看了几次之后，才是运行中。'),
      text: both(
        'The daemon looks at its processes every few seconds, the executor asks every second: the news is older than in the other two. Now stop it. This process ignores its stop command.',
        '常驻进程每隔几秒检查一次进程，执行器每秒询问一次：这里的消息比前两种都旧。现在停止它。这个进程不理会停止命令。',
      ),
      task: {
        text: both('Stop the process.', '停止进程。'),
        hint: both('BCS knows it by its name, game.', 'BCS 按名称 game 识别它。'),
        event: acted('stopProcess'),
        solution: { do: 'stopProcess', framework: 'bcs', process: 'game' },
      },
      notes: both(
        'Ask how old the news can be at most. Then stop the process; it will not obey.',
        '提问：消息最多有多旧？然后停止进程，它不会听从。',
      ),
    },
    {
      moment: arrived('PUT /process/{id}/stop/{timeout}'),
      title: both('First ask.', '先请求。'),
      text: both(
        'The shutdown has come down through master and agent to the executor, which asks the daemon to stop the process and names the grace period, ten seconds.',
        '关闭请求经管理节点和代理节点到达执行器，执行器请求常驻进程停止该进程，并给出十秒的宽限期。',
      ),
      notes: both(
        'Name the three clocks: the grace period of the process, the patience of the executor, that of the agent.',
        '说出三个时限：进程的宽限期、执行器的等待、代理节点的等待。',
      ),
    },
    {
      moment: task('TASK_FINISHED', 'executor', { framework: 'bcs' }),
      title: both('Then force.', '然后强制。'),
      text: both(
        "The grace period is over and the process is gone. This worked because the agent gives its executors 60 seconds to shut down. With Mesos' default of 5 seconds it would have destroyed the executor first, and the task would have failed. Free play: change that flag, or crash the daemon.",
        '宽限期过后，进程没有了。能这样结束，是因为这个代理节点给执行器 60 秒关闭时间。按 Mesos 默认的 5 秒，它会先销毁执行器，任务就会失败。自由操作：修改这个参数，或让常驻进程崩溃。',
      ),
      question: {
        text: both(
          'One executor will crash. Which one would you rather lose?',
          '有一个执行器会崩溃。你宁愿失去哪一个？',
        ),
        answers: [
          {
            text: both('The command executor', '命令执行器'),
            explanation: both(
              'One task fails: the one that it was started for.',
              '一个任务失败：就是它为之启动的那个。',
            ),
            actions: [{ do: 'crashExecutor', executor: 'job@agent-1' }],
            moment: task('TASK_FAILED', 'scheduler', { task: 'job' }),
          },
          {
            text: both('The custom executor', '自定义执行器'),
            explanation: both(
              'Both of its tasks fail. To share an executor saves room, and ties their fates together.',
              '它的两个任务都失败了。共用一个执行器节省资源，但也要一起承担后果。',
            ),
            actions: [{ do: 'crashExecutor', executor: 'custom@agent-1' }],
            moment: task('TASK_FAILED', 'scheduler', { task: 'x-1' }),
          },
        ],
      },
      notes: both(
        'In free play set the agent back to 5 seconds and stop again: the same process now counts as failed.',
        '自由操作时把代理节点改回 5 秒，再停止一次：同一个进程就会被当作失败。',
      ),
    },
  ],
  review: [
    {
      text: both(
        'A task only names a command. Which container appears that nobody asked for, and what does it cost?',
        '任务只写了一条命令。出现了哪个没有人请求的容器？它占用多少资源？',
      ),
      explanation: both(
        'The command executor: 0.1 CPU and 32 MB on top of the task.',
        '命令执行器：在任务之外另占 0.1 个 CPU 和 32 MB。',
      ),
    },
    {
      text: both(
        'The task reached the agent, and yet it waits. For what?',
        '任务已经到达代理节点，却还在等待。等什么？',
      ),
      explanation: both(
        'For its executor to register. The agent delivers the task only then.',
        '等执行器注册。之后代理节点才把任务交给它。',
      ),
    },
    {
      text: both(
        'Why must the agent wait longer for its executors than the grace period of the process?',
        '代理节点等待执行器关闭的时间为什么必须长于进程的宽限期？',
      ),
      explanation: both(
        'Otherwise it destroys the executor while the process is still ending, and the task counts as failed.',
        '否则进程还在退出时执行器就被销毁，任务会被当作失败。',
      ),
    },
  ],
}
