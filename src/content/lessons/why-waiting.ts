import { submitApp } from '../appActions.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { acted, arrived, both, filtered, sent, task } from './events.ts'

const ROOM = 'cpus:4;mem:4096;disk:10240;ports:[31000-32000]'

/**
 * An app that is too big for any single agent, then a framework that hoards offers. Source:
 * docs/reference/marathon.md#queue-and-statistics; docs/reference/mesos.md#resource-arithmetic, #misconceptions.
 */
export const WHY_WAITING: Lesson = {
  version: 1,
  kind: 'lesson',
  id: 'why-waiting',
  title: both('Why is it waiting?', '它为什么在等待？'),
  subtitle: both('Why does my app wait while CPUs are free?', 'CPU 明明空闲，应用为什么还在等？'),
  summary: both(
    'An app that no offer fits, and offers that nobody gives back.',
    '没有邀约合适的应用，以及无人归还的邀约。',
  ),
  scenario: {
    version: 1,
    title: both('Lesson 10: why is it waiting?', '第 10 课：它为什么在等待？'),
    seed: 10,
    agents: [
      { id: 'agent-1', resources: ROOM, attributes: { rack: 'a' } },
      { id: 'agent-2', resources: ROOM, attributes: { rack: 'b' } },
    ],
    frameworks: [
      { id: 'marathon', kind: 'marathon' },
      { id: 'hoarder', kind: 'hoarder', role: 'hoarder', startAtMs: 60_000 },
    ],
    actions: [submitApp(3000, { id: '/web', cmd: 'sleep infinity', cpus: 6, mem: 128 })],
  },
  view: { figure: 'sequence' },
  parts: [
    {
      moment: arrived('DECLINE'),
      view: { depth: 1 },
      title: both('Eight CPUs are free.', '有八个 CPU 空闲。'),
      text: both(
        'Two agents of 4 CPUs each, and an app is about to ask for 6. Will it run?',
        '两个代理节点各有 4 个 CPU，一个应用即将请求 6 个。它能运行吗？',
      ),
      notes: both('Eight are free, six are wanted. Take a vote: will it run?', '空闲八个，需要六个。表决：能运行吗？'),
    },
    {
      moment: arrived('POST /v2/apps'),
      title: both('Accepted, not launched.', '已受理，未启动。'),
      text: both(
        'Marathon has taken the app: the document is valid, and whether it fits anywhere is not a question that it asks now.',
        'Marathon 受理了应用：文档有效；至于有没有地方放得下，此刻它并不问。',
      ),
      notes: both(
        'Marathon answered 201. It checks the form of the wish, not whether it can come true.',
        'Marathon 应答 201。它检查请求的格式，不检查能否实现。',
      ),
    },
    {
      moment: filtered('marathon', '*/agent-2'),
      title: both('An offer is one agent.', '一份邀约就是一个代理节点。'),
      text: both(
        'Each offer had 4 CPUs, and a task cannot be spread over two agents. Both were declined for 120 seconds. Open Why: it lays the app on each agent, and tries changes that help.',
        '每份邀约有 4 个 CPU，而一个任务不能分布在两个代理节点上。两份都被拒绝 120 秒。打开“为什么”：它把应用放到每个代理节点上比较，并试算哪些改动有用。',
      ),
      task: {
        text: both('Let the app ask for 2 CPUs.', '让应用只请求 2 个 CPU。'),
        hint: both(
          'Its first deployment still runs: the change must be forced.',
          '第一次部署还在进行，修改必须强制执行。',
        ),
        event: sent('200', { from: 'marathon' }),
        solution: { do: 'updateApp', framework: 'marathon', force: true, app: { id: '/web', cpus: 2 } },
      },
      notes: both(
        'Open Why here: the first reason that refused, then the suggested changes. Let the class choose one.',
        '在这里打开“为什么”：先看最先拒绝的原因，再看建议的改动。让大家选一个。',
      ),
    },
    {
      moment: task('TASK_RUNNING', 'scheduler'),
      title: both('It runs, without waiting for the filters.', '它运行了，没有等过滤器到期。'),
      text: both(
        'The change made Marathon revive its offers, which cleared the filters of 120 seconds. The next offer fitted.',
        '这次改动让 Marathon 恢复了邀约，120 秒的过滤器随之清除。下一份邀约就合适了。',
      ),
      notes: both(
        'The 120 seconds did not matter: a change of the app revives.',
        '120 秒并不重要：修改应用会重新接收邀约。',
      ),
    },
    {
      moment: arrived('ResourceOffersMessage', { to: 'driver:hoarder' }),
      title: both('Somebody takes offers and says nothing.', '有人收下邀约却一言不发。'),
      text: both(
        'A second framework got everything that is free, and answers neither yes nor no. An offer is not free until it is accepted: it counts as its share and is hidden from all others.',
        '第二个框架得到了所有空闲资源，既不接受也不拒绝。邀约在被接受之前并不是“空闲”的：它计入该框架的份额，对其他人不可见。',
      ),
      task: {
        text: both('Scale /web to three instances.', '把 /web 扩到三个实例。'),
        hint: both('That is a PUT with another number of instances.', '即用另一个实例数发 PUT 请求。'),
        event: sent('200', { from: 'marathon' }),
        solution: { do: 'scaleApp', framework: 'marathon', app: '/web', instances: 3 },
      },
      notes: both(
        'Wrong idea 3: “an offer is free until it is accepted”. The hatched part of an agent is offered: nobody else can have it.',
        '错误想法 3：“接受之前邀约是空闲的”。代理节点中带斜线的部分已在邀约里，别人得不到。',
      ),
    },
    {
      moment: { type: 'allocation', where: { trigger: 'batch', 'grants.length': 0 } },
      title: both('Nothing to give.', '没有可给的。'),
      text: both(
        'Marathon wants offers, CPUs lie idle, and the allocator has nothing to hand out. By default an offer has no time limit: this can last for ever. Why names the framework that holds the offer.',
        'Marathon 想要邀约，CPU 空闲着，分配器却没有可发的。邀约默认没有时限：这可以永远持续下去。“为什么”会指出是哪个框架拿着邀约。',
      ),
      task: {
        text: both('Tear the hoarder down.', '关闭囤积者。'),
        hint: both('The menu of its column has “{act}”.', '在它那一列的菜单中选择“{act}”。'),
        event: acted('teardown', { framework: 'hoarder' }),
        solution: { do: 'teardown', framework: 'hoarder' },
      },
      notes: both(
        "Ask what Marathon could do about it: nothing. It is the operator's turn.",
        '提问：Marathon 能做什么？什么都不能。轮到运维人员了。',
      ),
    },
    {
      moment: arrived('ACCEPT', { from: 'driver:marathon' }),
      title: both('Free again, and used at once.', '重新空闲，立即用上。'),
      text: both(
        'With the framework its offers went back to the pool, and Marathon could accept. Free play: set an offer timeout at the master instead, add a constraint on the rack, and ask Why.',
        '囤积者的邀约随框架一起退回资源池，Marathon 得以接受。自由操作：改为在管理节点上设置邀约时限，加一个机架约束，然后问“为什么”。',
      ),
      question: {
        text: both(
          'Five instances are wanted now. Three run, with 2 CPUs each. What do you do?',
          '现在需要五个实例。三个在运行，每个用 2 个 CPU。你怎么做？',
        ),
        answers: [
          {
            text: both('Scale to five', '扩到五个实例'),
            explanation: both(
              'One more fits, the fifth waits: both agents are full now, and Why says so.',
              '还能再放一个，第五个在等待：两个代理节点都满了，“为什么”也会这样说。',
            ),
            actions: [{ do: 'scaleApp', framework: 'marathon', app: '/web', instances: 5, force: true }],
            moment: { type: 'allocation', where: { trigger: 'batch', 'grants.length': 0 } },
          },
          {
            text: both('Add an agent, then scale', '先增加代理节点，再扩容'),
            explanation: both(
              'All five run. The new agent took what did not fit elsewhere.',
              '五个都在运行。新的代理节点接下了别处放不下的。',
            ),
            actions: [
              { do: 'addAgent', agent: { id: 'agent-3', resources: 'cpus:4;mem:4096;ports:[31000-32000]' } },
              { do: 'scaleApp', framework: 'marathon', app: '/web', instances: 5, force: true },
            ],
            moment: arrived('deployment_success'),
          },
        ],
      },
      notes: both(
        'Summary on one line: no offers, refused offers, or no launch yet. Every wait is one of the three.',
        '一句话总结：没有邀约、邀约被拒绝，或尚未启动。每一次等待都是三者之一。',
      ),
    },
  ],
  review: [
    {
      text: both(
        'Two agents have 4 free CPUs each. Why does an app of 6 CPUs wait?',
        '两个代理节点各有 4 个空闲 CPU。需要 6 个 CPU 的应用为什么等待？',
      ),
      explanation: both(
        'An offer is of one agent, and a task runs on one agent. No offer has 6 CPUs.',
        '一份邀约只来自一个代理节点，一个任务只在一个代理节点上运行。没有一份邀约有 6 个 CPU。',
      ),
    },
    {
      text: both(
        'A framework holds offers and answers nothing. Whose share do they count for, and how long by default?',
        '一个框架占着邀约不回答。这些资源计入谁的份额？默认持续多久？',
      ),
      explanation: both(
        'For its own, as if they were used, and nobody else is offered them. By default there is no limit.',
        '计入它自己的份额，如同已经使用，别人也得不到。默认没有期限。',
      ),
    },
    {
      text: both(
        'Which three questions do you ask first about an app that waits?',
        '面对一个等待中的应用，首先要问哪三个问题？',
      ),
      explanation: both(
        'Did offers reach its framework at all? Which check refused them first? Are filters, a backoff or a suppression in force?',
        '框架究竟收到邀约了吗？哪项检查最先拒绝？是否有过滤器、退避，或暂停了接收邀约？',
      ),
    },
  ],
}
