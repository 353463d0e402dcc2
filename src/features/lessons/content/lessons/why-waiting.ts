import { submitApp } from '#content/appActions.ts'
import { arrived, filterInstalled, sent, taskStateSeenBy, userAction } from './events.ts'
import { both, CURRENT_ROW, highlight, lastRowOf, lesson, prediction } from './parts.ts'

const AGENT_RESOURCES = 'cpus:4;mem:4096;disk:10240;ports:[31000-32000]'

/**
 * An app that is too big for any single agent, then a framework that hoards offers. Source:
 * docs/reference/marathon.md#queue-and-statistics; docs/reference/mesos.md#resource-arithmetic, #misconceptions.
 */
export const WHY_WAITING = lesson({
  id: 'why-waiting',
  title: both('Declines, filters and held offers', '拒绝、过滤器与被占用的邀约'),
  subtitle: both('Which messages are behind a waiting app?', '应用等待的背后有哪些消息？'),
  summary: both(
    'An app that fits no offer, and offers that are never returned.',
    '任何邀约都放不下的应用，以及一直不归还的邀约。',
  ),
  scenario: {
    version: 1,
    title: both('Lesson: why is it waiting?', '课程：它为什么在等待？'),
    seed: 10,
    agents: [
      { id: 'agent-1', resources: AGENT_RESOURCES, attributes: { rack: 'a' } },
      { id: 'agent-2', resources: AGENT_RESOURCES, attributes: { rack: 'b' } },
    ],
    frameworks: [
      { id: 'marathon', kind: 'marathon' },
      { id: 'hoarder', kind: 'hoarder', role: 'hoarder', startAtMs: 60_000 },
    ],
    actions: [submitApp(3000, { id: '/web', cmd: 'sleep infinity', cpus: 6, mem: 128 })],
  },
  // Each part pauses the run at its `moment`, which is sought after the previous part, and points at its `subjects`.
  parts: [
    {
      moment: { atMs: 2000 },
      subjects: [highlight('agent', 'agent-1'), highlight('agent', 'agent-2')],
      title: both('Eight CPUs are free', '八个 CPU 空闲'),
      text: both(
        'There are two agents with 4 CPUs each, and an app is about to ask for 6.',
        '两个代理节点各有 4 个 CPU，一个应用即将申请 6 个。',
      ),
      question: prediction({
        text: both('What will Marathon do with the app?', 'Marathon 会怎样处理这个应用？'),
        answers: [
          both('Wait for two offers, and use both', '等到两份邀约，合起来用'),
          both('Reject it until a larger agent joins', '拒收，直到有更大的节点'),
          both('Store it, but use neither offer', '保存它，但两份邀约都不用'),
        ],
        correct: 2,
        judgedAt: 3,
        explanation: both('Neither has 6 CPUs.', '哪份都没有 6 个 CPU。'),
      }),
      notes: both(
        'Eight are free and six are needed. Take a vote: will it run?',
        '空闲八个，需要六个。表决：能运行吗？',
      ),
    },
    {
      moment: arrived('201'),
      title: both('Stored, but not launched', '已保存，但没有启动'),
      text: both(
        'Marathon has stored {app} because its definition is valid. It does not check whether the app fits anywhere.',
        '{app} 的定义合法，所以 Marathon 保存了它，但并不检查它是否放得下。',
      ),
      notes: both(
        'Marathon answered 201. It validates the definition, not whether it can be placed.',
        'Marathon 应答 201。它检查请求的格式，不检查能否实现。',
      ),
    },
    {
      moment: filterInstalled('marathon', { role: '*', agent: 'agent-2' }),
      subjects: [lastRowOf(filterInstalled('marathon')), lastRowOf(sent('DECLINE')), highlight('app', '/web')],
      title: both('An offer covers one agent', '一份邀约只含一个代理节点'),
      text: both(
        'A task cannot span agents, so Marathon declines both offers for 120 seconds. “Why?” has details.',
        '任务不能跨两个代理节点，所以 Marathon 把两份邀约都拒绝了 120 秒。点击 /web 旁的“为什么？”，看看哪项检查没通过。',
      ),
      task: {
        text: both('Reduce /web to 2 CPUs.', '把 /web 降到 2 个 CPU。'),
        hint: both(
          'Leave “force” ticked: the stuck deployment locks /web.',
          '请保持勾选 force：卡住的部署锁定了 /web。',
        ),
        event: userAction('updateApp', { 'app.id': '/web', force: true }),
        solution: { do: 'updateApp', framework: 'marathon', force: true, app: { id: '/web', cpus: 2 } },
      },
      notes: both(
        'Open “Why?” here: it shows the first check that failed, and tested fixes. Choose the one that requests fewer CPUs.',
        '在这里打开“为什么”：先看最先拒绝的原因，再看建议的改动。请选择减少 CPU 的那一个。',
      ),
    },
    {
      moment: taskStateSeenBy('TASK_RUNNING', 'client'),
      subjects: [lastRowOf(sent('REVIVE')), CURRENT_ROW],
      title: both('It runs without waiting for the filters', '无需等过滤器到期就运行了'),
      text: both(
        'The change made Marathon revive its offers, which cleared the 120-second filters. {app} was running on {agent} after {elapsed}.',
        '这次变更让 Marathon 重新请求邀约，清除了 120 秒的过滤器。{elapsed}后，{app} 已在 {agent} 上运行。',
      ),
      notes: both(
        'The 120 seconds did not matter: any change to the app triggers a revive.',
        '120 秒并不重要：修改应用会重新请求邀约。',
      ),
    },
    {
      moment: sent('resourceOffers', { to: 'hoarder' }),
      subjects: [
        lastRowOf(sent('ResourceOffersMessage')),
        highlight('agent', 'agent-1'),
        highlight('agent', 'agent-2'),
      ],
      title: both('A framework sits on its offers', '有框架占着邀约不放'),
      text: both(
        'hoarder was offered everything that is free (hatched), and neither accepts nor declines. It runs no tasks.',
        'hoarder 得到了全部空闲资源的邀约（斜线部分），却既不接受也不拒绝。它没有运行任何任务。',
      ),
      question: prediction({
        text: both(
          'You scale /web to three instances. What is Marathon offered?',
          '你把 /web 扩到三个实例。Marathon 会得到什么邀约？',
        ),
        answers: [
          both('None of the idle CPUs', '得不到空闲的 CPU'),
          both('Half of the idle CPUs', '一半空闲的 CPU'),
          both('All of the idle CPUs', '全部空闲的 CPU'),
        ],
        correct: 0,
        explanation: both('An offer locks its resources.', '邀约会锁住其中的资源。'),
      }),
      task: {
        text: both('Scale /web to three instances.', '把 /web 扩到三个实例。'),
        event: userAction('scaleApp', { instances: 3 }),
        solution: { do: 'scaleApp', framework: 'marathon', app: '/web', instances: 3 },
      },
      notes: both(
        'A common misconception: “an offer is free until it is accepted”. The hatched part of an agent is offered: nobody else can have it.',
        '常见误解：“接受之前邀约是空闲的”。代理节点中带斜线的部分已在邀约里，别人得不到。',
      ),
    },
    {
      moment: { afterMs: 6000 },
      subjects: [highlight('share', 'hoarder')],
      title: both('Nothing left to offer', '没有资源可分配'),
      text: both(
        '{elapsed} later, {running:/web} of 3 instances is running. The offers count toward hoarder’s share, and by default they never expire.',
        '{elapsed}过去了，3 个实例中只有 {running:/web} 个在运行。这些邀约计入 hoarder 的份额，而且默认永不过期。',
      ),
      task: {
        text: both('Tear down hoarder.', '拆除框架 hoarder。'),
        event: userAction('teardown', { framework: 'hoarder' }),
        solution: { do: 'teardown', framework: 'hoarder' },
      },
      notes: both(
        'Ask what Marathon can do about it: nothing. It is up to the operator.',
        '提问：Marathon 能做什么？什么都不能。轮到运维人员了。',
      ),
    },
    {
      moment: { afterMs: 2000 },
      subjects: [
        lastRowOf(arrived('StatusUpdateMessage', { to: 'driver:marathon' })),
        highlight('agent', 'agent-1'),
        highlight('agent', 'agent-2'),
      ],
      title: both('Released, and used right away', '资源一释放就被用上'),
      text: both(
        'With hoarder gone, {running:/web} of 3 instances are running. An offer timeout on the master would have shortened the wait.',
        '拆除 hoarder 后，3 个实例中有 {running:/web} 个在运行。若管理节点设置了邀约超时，等待就会缩短。',
      ),
      question: prediction({
        text: both(
          'You scale /web to 100 instances. How many will run?',
          '你把 /web 扩到 100 个实例。最终会运行多少个？',
        ),
        answers: [
          both('None: it needs all of them to fit', '零个：放不全就都不启动'),
          both('Only what fits: the rest wait', '放得下的，其余等待'),
          both('All: they share the CPUs', '全部：它们一起共用 CPU'),
        ],
        correct: 1,
        experiment: {
          // So many never fit, however few CPUs the learner has given them.
          actions: [{ do: 'scaleApp', framework: 'marathon', force: true, app: '/web', instances: 100 }],
          moment: { afterMs: 15_000 },
          subjects: [highlight('app', '/web'), highlight('agent', 'agent-1'), highlight('agent', 'agent-2')],
        },
        explanation: both(
          'Marathon launches what fits. Neither agent can take another instance, so the rest keep waiting.',
          'Marathon 能放下多少就启动多少。两个代理节点都放不下更多实例，其余的只能继续等待。',
        ),
      }),
      notes: both(
        'In short: no offers, declined offers, or a launch in progress. Every wait is one of the three.',
        '一句话总结：没有邀约、邀约被拒绝，或尚未启动。每一次等待都是三者之一。',
      ),
    },
  ],
  takeaways: [
    both(
      'An instance must fit on one agent. The cluster’s total does not count.',
      '一个实例必须放得进一个代理节点，集群的总量不算数。',
    ),
    both(
      'An unanswered offer locks its resources, unless the master has an offer timeout.',
      '未答复的邀约会锁住资源，除非管理节点设置了邀约超时。',
    ),
    both(
      'Is Marathon getting no offers, or declining them? “Why?” tells you.',
      '先问：是收不到邀约，还是拒绝了邀约？“为什么？”会告诉你。',
    ),
  ],
  next: { setting: 'offerTimeout', part: 6, challenge: 'hoarded-offers' },
  review: [
    {
      text: both(
        'Two agents have 4 free CPUs each. Why is an app that needs 6 CPUs waiting?',
        '两个代理节点各有 4 个空闲 CPU。需要 6 个 CPU 的应用为什么等待？',
      ),
      explanation: both(
        'An offer covers one agent, and a task runs on one agent. No offer has 6 CPUs.',
        '一份邀约只来自一个代理节点，一个任务只在一个代理节点上运行。没有一份邀约有 6 个 CPU。',
      ),
    },
    {
      text: both(
        'A framework holds offers without answering. Whose share do they count toward, and for how long by default?',
        '一个框架占着邀约不回答。这些资源计入谁的份额？默认持续多久？',
      ),
      explanation: both(
        'Its own, as if they were in use, and nobody else is offered them. By default there is no time limit.',
        '计入它自己的份额，如同已经使用，别人也得不到。默认没有期限。',
      ),
    },
    {
      text: both(
        'Which three questions do you ask first about a waiting app?',
        '面对一个等待中的应用，首先要问哪三个问题？',
      ),
      explanation: both(
        'Did its framework get any offers? Which check failed first? Is a filter, a backoff or suppression in force?',
        '框架究竟收到邀约了吗？哪项检查最先拒绝？是否有过滤器、退避，或暂停了接收邀约？',
      ),
    },
  ],
})
