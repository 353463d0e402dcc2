import { submitApp } from '../appActions.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { acted, arrived, both, filtered, task } from './events.ts'

const ROOM = 'cpus:8;mem:8192;ports:[31000-32000]'

/** Causes that Marathon's own counters do not show: a role's limit, an agent that is away. Source: docs/reference/mesos.md#quota-and-reservations; docs/reference/marathon.md#unreachable-instances. */
export const OUTSIDE_MARATHON: Lesson = {
  version: 1,
  kind: 'lesson',
  id: 'outside-marathon',
  title: both('Look behind Marathon', '看看 Marathon 背后'),
  subtitle: both('What if Marathon cannot tell why?', 'Marathon 说不出原因时怎么查？'),
  summary: both('A limit that cuts offers, and a node that is gone.', '削减邀约的上限，以及失联的节点。'),
  scenario: {
    version: 1,
    title: both('Lesson 11: look behind Marathon', '第 11 课：看看 Marathon 背后'),
    seed: 11,
    roles: { dev: { quota: { limits: 'cpus:2;mem:4096' } } },
    agents: [
      { id: 'agent-1', resources: ROOM },
      { id: 'agent-2', resources: ROOM, startAtMs: 15_000 },
    ],
    frameworks: [{ id: 'marathon', kind: 'marathon', role: 'dev' }],
    actions: [submitApp(3000, { id: '/web', cmd: 'sleep infinity', cpus: 1, mem: 128, instances: 3 })],
  },
  view: { figure: 'sequence' },
  parts: [
    {
      moment: arrived('DECLINE'),
      view: { depth: 1 },
      title: both('Eight CPUs are free, three are wanted.', '八个 CPU 空闲，只需要三个。'),
      text: both(
        'Marathon works for the role dev. An operator has given this role a quota. Will three instances run?',
        'Marathon 以角色 dev 工作，运维人员为这个角色设置了配额。三个实例都能运行吗？',
      ),
      notes: both(
        'Let the class vote before you go on: three, two or none?',
        '继续之前先让大家表决：三个、两个，还是零个？',
      ),
    },
    {
      moment: task('TASK_RUNNING', 'scheduler'),
      title: both('The first ones run.', '最先的实例运行了。'),
      text: both(
        'So the app is valid, the agent is well, and its image, if it had one, could be pulled. Whatever stops the third instance is something else.',
        '说明应用有效，代理节点正常，镜像（如果有）也能拉取。让第三个实例停住的是别的原因。',
      ),
      notes: both(
        'Ask what this first instance proves. It rules out more causes than any log.',
        '提问：第一个实例证明了什么？它比任何日志排除的原因都多。',
      ),
    },
    {
      moment: filtered('marathon', 'dev/agent-1'),
      title: both('An offer without a CPU.', '没有 CPU 的邀约。'),
      text: both(
        'Six CPUs are idle, and the offer has memory and ports only: the allocator cuts offers to what the limit of the role leaves. Marathon can but say “insufficient CPUs”. Open Why: it names the role.',
        '六个 CPU 空闲，邀约里却只有内存和端口：分配器把邀约削减到角色上限允许的部分。Marathon 只能说“CPU 不足”。打开“为什么”：它会说出这个角色。',
      ),
      task: {
        text: both('Raise the limit of role dev to 4 CPUs.', '把角色 dev 的上限提高到 4 个 CPU。'),
        hint: both(
          'An operator does it at the master: write cpus:4;mem:4096 for limits, and leave guarantees empty.',
          '由运维人员在管理节点上设置：上限写 cpus:4;mem:4096，保证量留空。',
        ),
        event: acted('setQuota', { role: 'dev' }),
        solution: { do: 'setQuota', role: 'dev', guarantees: '', limits: 'cpus:4;mem:4096' },
      },
      notes: both(
        'Show the offer first, then Why. Marathon counts refusals truthfully, and still names the wrong thing.',
        '先看邀约，再打开“为什么”。Marathon 如实计数，说出的却不是真正的原因。',
      ),
    },
    {
      moment: task('TASK_RUNNING', 'scheduler'),
      title: both('The third one runs.', '第三个实例运行了。'),
      text: both(
        'The filters did not matter: they hide offers like those that were declined, and one with CPUs is another offer. Now let a node die and see who notices.',
        '过滤器并不碍事：它们只挡住与被拒绝的邀约相同的邀约，而带有 CPU 的是另一份。现在让一个节点失联，看看谁会发现。',
      ),
      task: {
        text: both('Cut the link between Agent 1 and the master.', '断开代理节点 1 与管理节点之间的链路。'),
        hint: both('The menu of its column has “{act}”.', '在它那一列的菜单中选择“{act}”。'),
        event: acted('cutLink', { 'between.*': 'agent-1' }),
        solution: { do: 'cutLink', between: ['agent-1', 'master'] },
      },
      notes: both(
        'Before the cut, ask who will notice first: Marathon, the master, or a client.',
        '断开之前先问：谁会最先发现？Marathon、管理节点，还是客户端？',
      ),
    },
    {
      moment: task('TASK_UNREACHABLE', 'scheduler'),
      title: both('Marathon learns it last.', 'Marathon 最后才知道。'),
      text: both(
        'For more than a minute Marathon called the app running, for nobody had told it otherwise. The Apps panel said “agent unreachable” at once: it looks at the link, not at Marathon.',
        '一分多钟里，Marathon 一直说应用在运行，因为没有人告诉它别的。应用面板却立刻显示“代理节点不可达”：它看的是链路，而不是 Marathon。',
      ),
      notes: both(
        'The master waits for five pings of 15 seconds. Shorter means faster, and more false alarms.',
        '管理节点要等五次间隔 15 秒的 ping。缩短会更快，误报也更多。',
      ),
    },
    {
      moment: task('TASK_RUNNING', 'scheduler'),
      title: both('Replaced on the other agent.', '在另一个代理节点上被替换。'),
      text: both(
        'What the lost agent held no longer counts towards the limit, so there is room again. Free play: heal the link and see what becomes of the old instances, or give the app a health check and cut the agent off once more.',
        '失联代理节点占用的资源不再计入上限，于是又有了空间。自由操作：恢复链路，看看旧实例会怎样；或者给应用加上健康检查，再断开一次。',
      ),
      question: {
        text: both(
          'The lost node is found: only its cable was loose. What do you do?',
          '失联的节点找到了：只是网线松了。你怎么做？',
        ),
        answers: [
          {
            text: both('Plug it in', '插好网线'),
            explanation: both(
              'The old instances are back, and now there are too many: Marathon kills those on the node that returned.',
              '旧实例回来了，现在实例过多：Marathon 终止了回归节点上的那些。',
            ),
            actions: [{ do: 'healLink', between: ['agent-1', 'master'] }],
            moment: task('TASK_KILLED', 'scheduler'),
          },
          {
            text: both('Declare it gone', '宣布它已消失'),
            explanation: both(
              'Its tasks are gone for good, by your word. If the node registers again, the master turns it away.',
              '它的任务就此确定消失，这是你的决定。节点再来注册时，管理节点会拒绝它。',
            ),
            actions: [{ do: 'markAgentGone', agent: 'agent-1' }],
            moment: task('TASK_GONE_BY_OPERATOR', 'scheduler'),
          },
        ],
      },
      notes: both(
        'Summary on one line: Marathon knows only what it is offered and what it is told.',
        '一句话总结：Marathon 只知道发给它的邀约和告诉它的消息。',
      ),
    },
  ],
  review: [
    {
      text: both(
        'Six CPUs are idle, and Marathon says “insufficient CPUs”. Name a cause outside Marathon.',
        '六个 CPU 空闲，Marathon 却说“CPU 不足”。请说出一个 Marathon 之外的原因。',
      ),
      explanation: both(
        'The limit of its role is reached: the allocator leaves the CPUs out of the offers.',
        '它的角色已达到上限：分配器不再把 CPU 放进邀约。',
      ),
    },
    {
      text: both(
        'A node dies. Why does Marathon go on to call its instances running for more than a minute?',
        '一个节点宕机。为什么 Marathon 在一分多钟里仍说它的实例在运行？',
      ),
      explanation: both(
        'Marathon hears of tasks from the master only, and the master gives an agent up after five pings without an answer.',
        'Marathon 只从管理节点得知任务状态，而管理节点要在五次 ping 都没有回应之后才放弃代理节点。',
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
}
