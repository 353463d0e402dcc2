import { submitApp } from '#content/appActions.ts'
import { filterInstalled, nthSincePreviousPart, sent, taskStateSeenBy, userAction } from './events.ts'
import { both, CURRENT_ROW, highlight, lastRowOf, lesson, prediction } from './parts.ts'

const AGENT_RESOURCES = 'cpus:8;mem:8192;ports:[31000-32000]'

/** Causes that Marathon's own counters do not show: a role's limit, an agent that is away. Source: docs/reference/mesos.md#quota-and-reservations; docs/reference/marathon.md#unreachable-instances. */
export const OUTSIDE_MARATHON = lesson({
  id: 'outside-marathon',
  title: both('Look behind Marathon', '看看 Marathon 背后'),
  subtitle: both('What if Marathon cannot tell you why?', 'Marathon 说不出原因时怎么查？'),
  summary: both('A limit that trims offers, and an agent that has disappeared.', '削减邀约的上限，以及失联的节点。'),
  scenario: {
    version: 1,
    title: both('Lesson: look behind Marathon', '课程：看看 Marathon 背后'),
    seed: 11,
    roles: { dev: { quota: { limits: 'cpus:2;mem:4096' } } },
    agents: [
      { id: 'agent-1', resources: AGENT_RESOURCES },
      { id: 'agent-2', resources: AGENT_RESOURCES, startAtMs: 15_000 },
    ],
    frameworks: [{ id: 'marathon', kind: 'marathon', role: 'dev' }],
    actions: [submitApp(3000, { id: '/web', cmd: 'sleep infinity', cpus: 1, mem: 128, instances: 3 })],
  },
  // Each part pauses the run at its `moment`, which is sought after the previous part, and points at its `subjects`.
  parts: [
    {
      moment: { atMs: 2000 },
      subjects: [highlight('agent', 'agent-1'), highlight('share', 'marathon')],
      title: both('Eight CPUs are free, three are needed', '八个 CPU 空闲，需要三个'),
      text: both(
        'Marathon runs in the role dev, which an operator has limited to 2 CPUs. An app with three instances of 1 CPU is coming.',
        'Marathon 以角色 dev 运行，运维人员给这个角色设了 2 个 CPU 的上限。一个应用即将提交，有三个实例，每个 1 个 CPU。',
      ),
      question: prediction({
        text: both('Nobody else uses the cluster. How many will run?', '没有别人在用这个集群。会有几个实例运行？'),
        answers: [
          both('None: the app is rejected', '零个：应用被拒收'),
          both('Two: the third one waits', '两个：第三个等待'),
          both('Three: idle CPUs are lent', '三个：借用空闲资源'),
        ],
        correct: 1,
        explanation: both('A limit holds even in an idle cluster.', '即使集群空闲，上限也照样生效。'),
      }),
      notes: both(
        'Let the class vote before you go on: three, two or none?',
        '继续之前先让大家表决：三个、两个，还是零个？',
      ),
    },
    {
      moment: nthSincePreviousPart(2, taskStateSeenBy('TASK_RUNNING', 'client')),
      subjects: [highlight('app', '/web'), highlight('agent', 'agent-1')],
      title: both('Only {running:/web} of 3 are running', '3 个实例只运行了 {running:/web} 个'),
      text: both(
        'So the app is valid and the agent works. The role’s limit blocks the third instance. This page can tell you so, but Marathon cannot.',
        '可见应用没问题，代理节点也正常。挡住第三个实例的是角色的上限。本页面能告诉你这一点，Marathon 却不能。',
      ),
      notes: both(
        'Ask what these instances prove. They rule out more causes than any log.',
        '提问：这些实例证明了什么？它们比任何日志排除的原因都多。',
      ),
    },
    {
      moment: filterInstalled('marathon', { role: 'dev', agent: 'agent-1' }),
      subjects: [lastRowOf(sent('ResourceOffersMessage')), CURRENT_ROW, highlight('agent', 'agent-1')],
      title: both('An offer without CPUs', '没有 CPU 的邀约'),
      text: both(
        'Six CPUs are idle, yet the offer has none: the allocator trims offers to what the role’s limit allows. All Marathon can report is “insufficient CPUs”.',
        '有六个 CPU 空闲，邀约里却一个也没有：分配器会按角色的上限削减邀约。Marathon 只能报告“CPU 不足”。',
      ),
      task: {
        text: both('Raise the limit of role dev to 4 CPUs.', '把角色 dev 的上限提高到 4 个 CPU。'),
        hint: both('Type the number.', '请直接输入数字。'),
        event: userAction('setQuota', { role: 'dev' }),
        solution: { do: 'setQuota', role: 'dev', guarantees: '', limits: 'cpus:4;mem:4096' },
      },
      notes: both(
        'Show the offer first, then “Why?”. Marathon’s statistics are accurate, but point at the wrong cause.',
        '先看邀约，再打开“为什么”。Marathon 如实计数，说出的却不是真正的原因。',
      ),
    },
    {
      moment: { afterMs: 9000 },
      subjects: [
        lastRowOf(sent('ResourceOffersMessage', { 'body.offers.*.resources': 'cpus:2*' })),
        highlight('agent', 'agent-1'),
        highlight('agent', 'agent-2'),
      ],
      title: both('Now {running:/web} of 3 are running', '现在 3 个实例中有 {running:/web} 个在运行'),
      text: both(
        'With the higher limit, the next offer had CPUs, and the third instance started. A second agent has joined, too.',
        '上限提高后，下一份邀约里有了 CPU，第三个实例随即启动。第二个代理节点也已加入。',
      ),
      question: prediction({
        text: both(
          'agent-1 loses its link to the master. When will Marathon know?',
          'agent-1 与管理节点断开了。Marathon 何时会知道？',
        ),
        answers: [
          both('Within a second or two', '一两秒之内'),
          both('After about 15 seconds', '大约 15 秒之后'),
          both('After over a minute', '一分多钟之后'),
        ],
        correct: 2,
        explanation: both(
          'Mesos waits for five pings by default, DC/OS for 20.',
          'Mesos 默认等五次 ping，DC/OS 等 20 次。',
        ),
      }),
      task: {
        text: both('Cut the link between agent-1 and the master.', '切断 agent-1 与管理节点之间的连接。'),
        event: userAction('cutLink', { 'between.*': 'agent-1' }),
        solution: { do: 'cutLink', between: ['agent-1', 'master'] },
      },
      notes: both(
        'Before the cut, ask who will notice first: Marathon, the master, or a client.',
        '断开之前先问：谁会最先发现？Marathon、管理节点，还是客户端？',
      ),
    },
    {
      moment: sent('LostSlaveMessage'),
      subjects: [CURRENT_ROW, lastRowOf(sent('LostSlaveMessage')), highlight('track', '/web')],
      title: both('Marathon is the last to know', 'Marathon 最后才知道'),
      text: both(
        'For {elapsed}, Marathon showed the app as running. The master has only now marked the agent unreachable, and its updates are still on their way.',
        '在 {elapsed}里，Marathon 一直显示应用正在运行。直到现在管理节点才把代理节点标记为不可达，而消息还在路上。',
      ),
      notes: both(
        'By default, the master waits for five pings of 15 seconds each. A shorter timeout reacts faster, but gives more false alarms.',
        '管理节点默认要等五次间隔 15 秒的 ping。缩短会更快，误报也更多。',
      ),
    },
    {
      moment: { afterMs: 3000 },
      subjects: [CURRENT_ROW, highlight('agent', 'agent-2'), highlight('share', 'marathon')],
      title: both('Replaced on the other agent', '已在另一个代理节点上替换'),
      text: both(
        'Resources on the unreachable agent no longer count toward the limit, so three new instances can start on agent-2.',
        '不可达节点上的资源不再计入上限，所以 agent-2 上可以启动三个新实例。',
      ),
      question: prediction({
        text: both(
          'agent-1 only had a loose cable, and you plug it back in. What becomes of its three old instances?',
          'agent-1 只是网线松了，你把它插好。它上面的三个旧实例会怎样？',
        ),
        answers: [
          both('Marathon has them killed', 'Marathon 把它们终止'),
          both('They stay as spare instances', '它们作为多余的实例留下'),
          both('The master evicts them', '管理节点把它们驱逐'),
        ],
        correct: 0,
        experiment: {
          actions: [{ do: 'healLink', between: ['agent-1', 'master'] }],
          moment: nthSincePreviousPart(3, taskStateSeenBy('TASK_KILLED', 'scheduler')),
          subjects: [lastRowOf(sent('KILL')), CURRENT_ROW],
        },
        explanation: both(
          'They ran all along. Marathon has replaced them, so it kills them as soon as it hears of them again.',
          '它们一直在运行。Marathon 已经替换了它们，所以一得知它们还在，就把它们终止。',
        ),
      }),
      notes: both(
        'In short: Marathon only knows what it is offered and what it is told.',
        '一句话总结：Marathon 只知道发给它的邀约和告诉它的消息。',
      ),
    },
  ],
  takeaways: [
    both(
      'Marathon sees only its offers. “Insufficient CPUs” may really be its role’s limit.',
      'Marathon 只看得到邀约。“CPU 不足”的真正原因可能是角色的上限。',
    ),
    both(
      'Here Marathon learns of a cut-off agent only when the master tells it.',
      '在本课中，Marathon 要等管理节点通知，才知道代理节点已失联。',
    ),
  ],
  next: { setting: 'missedPings', challenge: 'public-agents' },
  review: [
    {
      text: both(
        'CPUs are idle, but Marathon says “insufficient CPUs”. Name a cause outside Marathon.',
        'CPU 空闲，Marathon 却报告“CPU 不足”。请说出一个 Marathon 之外的原因。',
      ),
      explanation: both(
        'Its role has reached its limit, so the allocator leaves the CPUs out of the offers.',
        '它的角色已达到上限：分配器不再把 CPU 放进邀约。',
      ),
    },
    {
      text: both(
        'An agent dies. Why does Marathon show its instances as running for more than a minute?',
        '一个节点宕机。为什么 Marathon 在一分多钟里仍说它的实例在运行？',
      ),
      explanation: both(
        'Marathon only hears about tasks from the master, which marks an agent unreachable after five missed pings by default, or 20 on DC/OS.',
        'Marathon 只从管理节点得知任务状态，而管理节点默认要在五次（DC/OS 为 20 次）ping 超时后才把代理节点标记为不可达。',
      ),
    },
    {
      text: both(
        'What is a framework of role dev offered: unreserved resources, those of role dev, those of role prod?',
        '角色为 dev 的框架会收到哪些资源：未预留的、角色 dev 的、角色 prod 的？',
      ),
      explanation: both(
        'The first two. What is reserved for another role is never offered to it.',
        '前两种。预留给其他角色的资源绝不会发给它。',
      ),
    },
  ],
})
