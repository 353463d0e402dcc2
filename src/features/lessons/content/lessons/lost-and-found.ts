import type { Lesson } from '#model/lesson/document.ts'
import type { FrameworkDocument, ScenarioDocument } from '#model/scenario/document.ts'
import { arrived, filterInstalled, nthSincePreviousPart, sent, userAction } from './events.ts'
import { both, CURRENT_ROW, highlight, lastRowOf, lesson, prediction } from './parts.ts'

/** The newest status update of each framework. */
const BOTH_UPDATES = ['driver:analytics', 'driver:billing'].map((to) =>
  lastRowOf(arrived('StatusUpdateMessage', { to })),
)

const PATIENT = {
  kind: 'batch',
  checkpoint: true,
  failoverTimeoutMs: 600_000,
  refuseMs: 1_000_000,
} as const satisfies Partial<FrameworkDocument>

/** A partition of the network, from both sides, until it heals. Source: docs/reference/mesos.md#lost-agent, #misconceptions. */
export const LOST_AND_FOUND = lesson({
  id: 'lost-and-found',
  title: both('Lost or unreachable?', '丢失还是不可达？'),
  subtitle: both('What does each framework hear in a partition?', '网络分区时，各个框架会收到什么？'),
  summary: both('A partition, and the TASK_LOST that comes back.', '网络分区，以及会回来的 TASK_LOST。'),
  scenario: {
    version: 1,
    title: both('Lesson: lost and found', '课程：失而复得'),
    seed: 3,
    agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;disk:10240;ports:[31000-32000]', startAtMs: 60 }],
    frameworks: [
      {
        ...PATIENT,
        id: 'analytics',
        capabilities: ['PARTITION_AWARE'],
        startAtMs: 1000,
        tasks: [{ id: 'indexer', cpus: 1, mem: 64, runMs: null }],
      },
      { ...PATIENT, id: 'billing', startAtMs: 3000, tasks: [{ id: 'mailer', cpus: 1, mem: 64, runMs: null }] },
    ],
  },
  // Each part pauses the run at its `moment`, which is sought after the previous part, and points at its `subjects`.
  parts: [
    {
      moment: { atMs: 5000 },
      subjects: [...BOTH_UPDATES, highlight('task', 'indexer'), highlight('task', 'mailer')],
      title: both('Two frameworks, one agent', '两个框架，一个代理节点'),
      text: both(
        'The framework analytics runs the task indexer, and the framework billing runs the task mailer. Only analytics has told the master that it is partition-aware: it can handle a task that is temporarily unreachable.',
        '框架 analytics 运行任务 indexer，框架 billing 运行任务 mailer。只有 analytics 向管理节点声明自己能感知网络分区，即能处理暂时联系不上的任务。',
      ),
      notes: both(
        'The two frameworks differ only in the capability PARTITION_AWARE.',
        '两个框架只差一个词：能力 PARTITION_AWARE。其他完全相同。',
      ),
    },
    {
      subjects: [lastRowOf(sent('PingSlaveMessage')), highlight('agent', 'agent-1')],
      title: both('Everything is fine', '一切正常'),
      text: both(
        'This was the master’s first ping. It pings every 15 seconds (agent_ping_timeout).',
        '这是第一次 ping，此后每 15 秒一次（agent_ping_timeout）。',
      ),
      question: prediction({
        text: both(
          'The agent is cut off until the master times out. What happens to the two tasks?',
          '如果代理节点一直断网，直到被管理节点判定为失联，两个任务会怎样？',
        ),
        answers: [
          both('The agent kills both', '两个任务都被代理节点终止'),
          both('Only indexer survives', '只有 indexer 存活'),
          both('Both keep running', '两个任务都继续运行'),
        ],
        correct: 2,
        judgedAt: 5,
        explanation: both('Tasks need no master.', '任务不依赖管理节点。'),
      }),
      task: {
        text: both('Cut the link between master and agent.', '断开管理节点与代理节点之间的链路。'),
        event: userAction('cutLink', { 'between.*': 'agent-1' }),
        solution: { do: 'cutLink', between: ['master', 'agent-1'] },
      },
      notes: both(
        'Before you cut the link, ask for a show of hands: do the tasks die?',
        '断开之前先问：任务会死吗？数一数举手的人。',
      ),
    },
    {
      moment: { type: 'lost', where: { name: 'PingSlaveMessage' } },
      subjects: [CURRENT_ROW, highlight('track', 'agent-1')],
      title: both('A ping goes unanswered', '一次 ping 未应答'),
      text: both(
        'The link is cut, but one missed ping means nothing to the master. The flag max_agent_ping_timeouts says how many it waits for: five in Mesos (75 seconds), and 20 in DC/OS (five minutes).',
        '链路已断，但对管理节点来说，丢一次 ping 说明不了什么。要等几次由参数 max_agent_ping_timeouts 决定：Mesos 默认五次（75 秒），DC/OS 是 20 次（五分钟）。',
      ),
      notes: both(
        'The lost ping is drawn with a cross. Nothing happens until four more are missed.',
        '丢失的 ping 带叉号。还要再丢四次，之前没有人行动。',
      ),
    },
    {
      moment: { type: 'lost', where: { name: 'ReregisterSlaveMessage' } },
      subjects: [CURRENT_ROW, highlight('state', 'agent-1'), highlight('agent', 'agent-1')],
      title: both('The agent notices first', '代理节点先发现问题'),
      text: both(
        'The agent has had no ping for 75 seconds. It assumes that the master is gone and tries to register again, but cannot get through.',
        '代理节点已有 75 秒没收到 ping。它认为管理节点已失联，于是尝试重新注册，但消息发不过去。',
      ),
      notes: both(
        'Each side has its own timer, started at a different moment. Here the agent’s expires first.',
        '双方各自计时，起点不同。这里代理节点先发现。',
      ),
    },
    {
      moment: nthSincePreviousPart(2, arrived('slaveLost')),
      subjects: [...BOTH_UPDATES, highlight('task', 'indexer'), highlight('task', 'mailer')],
      title: both('Lost does not mean dead', '丢失不等于已终止'),
      text: both(
        '{elapsed:2} after the cut, the master marks the agent unreachable. The partition-aware analytics gets TASK_UNREACHABLE, and billing gets TASK_LOST. Yet both processes are still alive.',
        '断网 {elapsed:2}后，管理节点把代理节点标记为不可达。能感知分区的 analytics 收到 TASK_UNREACHABLE，billing 收到 TASK_LOST。但两个进程其实都还活着。',
      ),
      notes: both(
        'A common misconception: “lost means dead”. Nothing has changed on the agent.',
        '常见误解：“丢失就是结束了”。代理节点上什么都没变。',
      ),
    },
    {
      moment: { afterMs: 1000 },
      subjects: [highlight('bar', 'indexer')],
      title: both('Wait or replace?', '等待还是替换？'),
      text: both(
        'A scheduler that starts replacements now may end up with duplicate tasks. The right choice depends on the app, so Marathon lets you configure the wait. Here, just repair the network.',
        '调度器若现在启动替代任务，可能导致同一个任务跑两份。怎么选取决于应用，所以 Marathon 允许配置等待时间。这里我们直接修复网络。',
      ),
      task: {
        text: both('Repair the link.', '恢复链路。'),
        event: userAction('healLink', { 'between.*': 'agent-1' }),
        solution: { do: 'healLink', between: ['master', 'agent-1'] },
      },
      notes: both(
        'Discuss a web server and a database with a single writer. Which can safely be replaced right away?',
        '讨论：一个网页服务器，一个只允许单一写入者的数据库。哪个可以立即替换？',
      ),
    },
    {
      // The agent's resources are offered again after the updates. By then the repair's chapter is complete.
      moment: filterInstalled('billing'),
      subjects: [...BOTH_UPDATES, highlight('bar', 'mailer')],
      title: both('Both tasks are still running', '两个任务都还在运行'),
      text: both(
        'With the agent back, both frameworks get TASK_RUNNING, even for the task that was lost.',
        '代理节点回来后，两个框架都收到 TASK_RUNNING，“丢失”的任务也不例外。',
      ),
      question: prediction({
        text: both(
          'Now agent-1 really loses power. Which update will billing get?',
          '假如 agent-1 这次真的断电，billing 会收到什么？',
        ),
        answers: [
          both('TASK_FAILED, within seconds', 'TASK_FAILED，几秒之内'),
          both('TASK_LOST, over a minute later', 'TASK_LOST，一分多钟后'),
          both('TASK_GONE, over a minute later', 'TASK_GONE，一分多钟后'),
        ],
        correct: 1,
        experiment: {
          actions: [{ do: 'powerOff', agent: 'agent-1' }],
          moment: nthSincePreviousPart(2, arrived('slaveLost')),
          subjects: [...BOTH_UPDATES, highlight('agent', 'agent-1')],
        },
        explanation: both(
          'The same as before, but now the processes are dead. The master cannot tell a dead host from a cut link.',
          '和刚才一样，但这次进程真的结束了。管理节点分不清主机宕机和网络中断。',
        ),
      }),
      notes: both(
        'Come back to the show of hands. Afterwards, mark the agent as gone: that is final, and its tasks are killed if it returns.',
        '回到举手结果。自由操作时把代理节点标记为永久离开：这个词才是最终的，它再回来时任务会被终止。',
      ),
    },
  ],
  takeaways: [
    both(
      'Lost and unreachable only mean that the master cannot see a task. It may still be running.',
      '“丢失”和“不可达”只表示管理节点看不到任务，它可能还在运行。',
    ),
    both(
      'By default, Mesos marks an agent unreachable after five missed pings (75 to 90 s). DC/OS waits for 20 pings, about five minutes.',
      'Mesos 默认在五次 ping 超时（75 到 90 秒）后把节点标记为不可达；DC/OS 要等 20 次，约五分钟。',
    ),
    both('Replacing a lost task can create a duplicate.', '替换丢失的任务，可能导致同一个任务跑两份。'),
  ],
  next: { challenge: 'two-of-the-same' },
  review: [
    {
      text: both('True or false: TASK_LOST means that the process is dead.', '判断：TASK_LOST 表示进程已经死亡。'),
      explanation: both(
        'False. The master cannot reach the agent. The process keeps running and may be reported as running again.',
        '错。它只表示管理节点看不到代理节点。进程继续运行，之后可能重新报告为运行中。',
      ),
    },
    {
      text: both(
        'How long after the first missed ping does the master mark an agent unreachable? Which two flags decide that?',
        '从第一次超时的 ping 发出，到代理节点被标记为不可达要多久？由哪两个参数决定？',
      ),
      explanation: both(
        '75 seconds with Mesos’ defaults: agent_ping_timeout is 15 seconds, and max_agent_ping_timeouts is 5. DC/OS sets 20, which makes five minutes.',
        'Mesos 默认是 75 秒：agent_ping_timeout 为 15 秒，max_agent_ping_timeouts 为 5。DC/OS 设为 20，即五分钟。',
      ),
    },
    {
      text: both(
        'A scheduler starts a replacement as soon as it gets TASK_LOST. What might it have a minute later?',
        '调度器一收到 TASK_LOST 就启动替代任务。一分钟后可能出现什么情况？',
      ),
      explanation: both(
        'Two tasks: the replacement, and the original, which comes back with its agent.',
        '两个任务：替代任务，以及随代理节点一起回来的原任务。',
      ),
    },
  ],
})

const EARLIER_NAMES = { analytics: 'aware', billing: 'unaware', indexer: 'new', mailer: 'old' }

function withEarlierNames(current: Lesson): Lesson {
  let json = JSON.stringify({ ...current, scenario: { ...current.scenario, seed: 8 } })
  for (const [name, earlier] of Object.entries(EARLIER_NAMES)) json = json.replaceAll(name, earlier)
  return JSON.parse(json) as Lesson
}

const EARLIER_LESSON = withEarlierNames(LOST_AND_FOUND)

/** Stored runs and links of 1.7 and earlier have another seed, and other names for the frameworks and tasks. */
export function lostAndFoundFor(run?: ScenarioDocument): Lesson {
  return run?.frameworks.some(({ id }) => id === EARLIER_NAMES.billing) ? EARLIER_LESSON : LOST_AND_FOUND
}
