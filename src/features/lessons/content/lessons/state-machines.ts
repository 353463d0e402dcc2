import { submitApp } from '#content/appActions.ts'
import type { RecordPattern } from '#model/lesson/document.ts'
import { sent, taskStateSeenBy, userAction } from './events.ts'
import { both, CURRENT_ROW, highlight, lesson, prediction } from './parts.ts'

const IN_MARATHON = 'marathon/instance:*'
const IN_MASTER = 'master/task:*'
const ON_AGENT = 'agent-1/executor:*'
const THREE_VIEWS = [IN_MARATHON, IN_MASTER, ON_AGENT].map((id) => highlight('state', id))

function entered(machine: string, state: string): RecordPattern {
  return { type: 'state', where: { of: machine, to: state } }
}

/** One launch and one outage, in three machines. Source: docs/reference/mesos.md#lost-agent. */
export const STATE_MACHINES = lesson({
  id: 'state-machines',
  title: both('One task, three views', '一个任务，三种视角'),
  subtitle: both('Who knows what state a task is in?', '任务处于什么状态，谁说了算？'),
  summary: both(
    'The state machines of Marathon, master and agent, and a fault that makes them disagree.',
    'Marathon、管理节点和代理节点的状态机，以及让它们产生分歧的故障。',
  ),
  scenario: {
    version: 1,
    title: both('Lesson: one task, three views', '课程：一个任务，三种视角'),
    seed: 16,
    untilMs: 1_800_000,
    agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [
      submitApp(10_000, {
        id: '/web',
        cmd: 'sleep infinity',
        cpus: 1,
        mem: 128,
        instances: 1,
        unreachableStrategy: { inactiveAfterSeconds: 300, expungeAfterSeconds: 600 },
      }),
    ],
  },
  // Each part pauses the run at its `moment`, which is sought after the previous part, and points at its `subjects`.
  parts: [
    {
      moment: { atMs: 10_500 },
      subjects: [highlight('machines', IN_MARATHON)],
      title: both('A state machine', '状态机'),
      text: both(
        'You have submitted {app}. Each line is a state machine: it is in one state at a time, and only an event moves it along an arrow. Marathon’s instance is “scheduled”, which means that it is waiting for an offer.',
        '你提交了 {app}。每一行都是一个状态机：它同一时刻只处于一个状态，只有事件才能让它沿箭头移动。Marathon 的实例是“已计划”，表示正在等待邀约。',
      ),
      notes: both(
        'Ask what master and agent know about this instance now. Nothing.',
        '提问：此时管理节点和代理节点对这个实例知道些什么？一无所知。',
      ),
    },
    {
      moment: entered(IN_MARATHON, 'Provisioned'),
      subjects: [highlight('chart', IN_MARATHON), highlight('state', IN_MARATHON)],
      title: both('Marathon moves first', 'Marathon 先行一步'),
      text: both(
        'In the instance’s full chart, the bold arrow shows that an offer matched. “Provisioned” only records Marathon’s decision to launch a task. The master has not heard of it yet, and no process exists.',
        '在实例的完整状态图中，粗箭头表示一份邀约匹配上了。“已指派”只记录了 Marathon 启动任务的决定。管理节点还不知情，进程也还不存在。',
      ),
      question: prediction({
        text: both('When will the master first call the task “staging”?', '管理节点何时开始把任务记为“待启动”？'),
        answers: [
          both('When it handles the accept', '它处理接受请求时'),
          both('When the agent confirms', '代理节点确认时'),
          both('When the executor reports', '执行器上报状态时'),
        ],
        correct: 0,
        explanation: both('It waits for nobody.', '它不等任何人确认。'),
      }),
      notes: both(
        'Marathon stores the state before it accepts, so that a new leader knows of the launch.',
        'Marathon 先保存状态再接受邀约，这样接任的 Marathon 也能知道这次启动。',
      ),
    },
    {
      // The last effect of the ACCEPT. Before it, the diagram still marks the offer.
      moment: sent('resume'),
      subjects: [highlight('machines', IN_MASTER)],
      title: both('The master has its own state machine', '管理节点有自己的状态机'),
      text: both(
        'This line is the same task, as the master sees it. It calls the task “staging” as soon as it handles the accept. Then it repeats what the agent reports, as long as it hears from the agent.',
        '这一行是管理节点眼中的同一个任务。它一处理接受请求，就把任务记为“待启动”。此后，只要还能联系上代理节点，它就只转述代理节点的报告。',
      ),
      notes: both(
        'Point at the groups: each component keeps its own state machines.',
        '指出各个分组：每个组件都维护自己的状态机。',
      ),
    },
    {
      moment: entered(ON_AGENT, 'running'),
      subjects: [highlight('machines', ON_AGENT)],
      title: both('The agent does the work', '干活的是代理节点'),
      text: both(
        'The agent has a state machine for the executor, the program that runs the task. Follow its line: the agent started a container, and waited until the executor had registered. Nobody else sees these states.',
        '代理节点为执行器（运行任务的程序）维护一个状态机。沿这一行看：它启动了容器，再等待执行器注册。这些状态别人都看不到。',
      ),
      notes: both(
        'Click “Executor record” and open the group “container”: pulling an image and fetching files happen here, while the master still says staging.',
        '点击“执行器记录”并展开“容器”分组：拉取镜像和下载文件都发生在这里，而管理节点仍显示“待启动”。',
      ),
    },
    {
      moment: entered(IN_MARATHON, 'Running'),
      subjects: [CURRENT_ROW, ...THREE_VIEWS],
      title: both('All three agree', '三方一致'),
      text: both(
        'Each lifeline is headed by that program’s own view: Marathon’s instance, the master’s task and the agent’s executor are all running. They agree only because the status updates arrived.',
        '每条生命线的顶端是该程序自己的看法：Marathon 的实例、管理节点的任务、代理节点的执行器都在运行。三方一致，只是因为状态更新送到了。',
      ),
      notes: both(
        'Click a state to open its chart: most of the launch was the wait for an offer.',
        '点击一个状态可以打开它的状态图：启动的大部分时间花在等待邀约上。',
      ),
    },
    {
      moment: { afterMs: 2000 },
      subjects: THREE_VIEWS,
      title: both('What if messages stop?', '如果消息中断呢？'),
      text: both('{app} is running, and all three say so.', '{app} 正在运行，三方看法一致。'),
      question: prediction({
        text: both(
          'The agent is cut off for half a minute. Who still says “running”?',
          '代理节点断网半分钟后，谁还显示“运行中”？',
        ),
        answers: [
          both('Only the agent', '只有代理节点'),
          both('All but the master', '除管理节点外的两方'),
          both('All three of them', '三方全都如此'),
        ],
        correct: 2,
        explanation: both('Only a message or a timer changes a state.', '只有消息或定时器才能改变状态。'),
      }),
      task: {
        text: both('Cut the link between master and agent.', '断开管理节点与代理节点之间的链路。'),
        event: userAction('cutLink', { 'between.*': 'agent-1' }),
        solution: { do: 'cutLink', between: ['master', 'agent-1'] },
      },
      notes: both('Ask which of the three state machines will change first.', '提问：三个状态机中哪个会先变化？'),
    },
    {
      moment: { type: 'lost', where: { name: 'PingSlaveMessage' }, nth: 3 },
      subjects: [highlight('machines', IN_MASTER), highlight('machines', 'master/agent:agent-1')],
      title: both('A state is a belief', '状态只是一种认定'),
      text: both(
        'The link has been cut for {elapsed}, and master and Marathon still say “running”. They would say the same if the agent had lost power. The master’s record of the agent is already out of date.',
        '链路已断开 {elapsed}，管理节点和 Marathon 仍显示“运行中”。就算代理节点已经断电，它们也会这样显示。管理节点的代理节点记录已经过时。',
      ),
      notes: both('Each state is as old as the last update that arrived.', '每个状态都停留在最后一次送达的更新上。'),
    },
    {
      moment: taskStateSeenBy('TASK_UNREACHABLE', 'client'),
      subjects: [highlight('chart', IN_MARATHON), ...THREE_VIEWS],
      title: both('Marathon is told: unreachable', 'Marathon 得知：不可达'),
      text: both(
        'After five missed pings (Mesos’ default; 20 on DC/OS), the master sends TASK_UNREACHABLE. Marathon’s instance moves into the group “out of reach”. This app is set to wait five minutes before it is replaced.',
        '五次 ping 超时（Mesos 的默认值，DC/OS 为 20 次）后，管理节点发出 TASK_UNREACHABLE。Marathon 的实例进入“失去联系”分组。这个应用设定为等待五分钟再替换实例。',
      ),
      notes: both(
        'The wait is the app’s unreachableStrategy. This status update comes from the master, not from the executor.',
        '这段等待来自应用的 unreachableStrategy。这条状态更新出自管理节点，而不是执行器。',
      ),
    },
    {
      // Under a second, because stored runs have the repair one second after Marathon was told.
      moment: { afterMs: 900 },
      subjects: [highlight('agent', 'agent-1'), ...THREE_VIEWS],
      title: both('The agent disagrees', '代理节点另有看法'),
      text: both(
        'Marathon and the master say “unreachable”. On the agent, the executor has been “running” since the launch, and so has the process. Only the agent can see the process.',
        'Marathon 和管理节点都说“不可达”。而在代理节点上，执行器从启动起一直“运行中”，进程也是。只有代理节点看得到进程。',
      ),
      task: {
        text: both('Repair the link.', '恢复链路。'),
        event: userAction('healLink', { 'between.*': 'agent-1' }),
        solution: { do: 'healLink', between: ['master', 'agent-1'] },
      },
      notes: both(
        'Click the head of the agent’s lane: it has noticed that the master is gone.',
        '点击代理节点那一列的标题：它已经发现管理节点失联。',
      ),
    },
    {
      moment: taskStateSeenBy('TASK_RUNNING', 'client'),
      subjects: [CURRENT_ROW, ...THREE_VIEWS],
      title: both('They agree again', '重新一致'),
      text: both(
        'The agent has registered again and reported its task. The instance is back in “running”, with the same process.',
        '代理节点重新注册并报告了任务。实例回到“运行中”，进程还是原来那个。',
      ),
      question: prediction({
        text: both(
          'You destroy the app. Whose state machine is the first to say “killed”?',
          '你销毁这个应用。谁的状态机最先显示“已终止”？',
        ),
        answers: [
          both('Marathon’s, then the master’s', '先 Marathon，后管理节点'),
          both('The master’s, then Marathon’s', '先管理节点，后 Marathon'),
          both('Both, at the very same moment', '两者在同一时刻变化'),
        ],
        correct: 1,
        experiment: {
          actions: [{ do: 'destroyApp', framework: 'marathon', app: '/web' }],
          moment: taskStateSeenBy('TASK_KILLED', 'master'),
          subjects: [CURRENT_ROW, ...THREE_VIEWS],
        },
        explanation: both(
          'Asking for a kill changes no state. TASK_KILLED comes from the executor and reaches the master first; Marathon hears last.',
          '请求终止并不会改变状态。TASK_KILLED 从执行器发出，先到达管理节点，Marathon 最后才得知。',
        ),
      }),
      notes: both(
        'Afterwards, click the head of any lane to see its state machines.',
        '之后可以点击任意一列的标题，查看它的状态机。',
      ),
    },
  ],
  takeaways: [
    both(
      'Marathon, master and agent each keep their own state of a task.',
      'Marathon、管理节点和代理节点各自保存任务的状态。',
    ),
    both(
      'A state is as old as the last message. Only the agent sees the process.',
      '状态停留在最后一条消息上，只有代理节点看得到进程。',
    ),
  ],
  next: { challenge: 'dead-node' },
  review: [
    {
      text: both(
        'Marathon calls an instance “provisioned”. Does its process exist?',
        'Marathon 显示实例“已指派”。它的进程存在吗？',
      ),
      explanation: both(
        'Marathon cannot tell. It has decided to launch, and has had no status update yet.',
        'Marathon 无从得知。它已决定启动，但还没收到任何状态更新。',
      ),
    },
    {
      text: both(
        'The master says that a task is running. What does it really know?',
        '管理节点说任务正在运行。它真正知道的是什么？',
      ),
      explanation: both(
        'That the last report said so, and that it has not marked the agent unreachable since.',
        '最近一次报告是这样说的，而且此后它还没有把那个代理节点标记为不可达。',
      ),
    },
    {
      text: both(
        'Who sends TASK_UNREACHABLE, and what changes on the agent?',
        'TASK_UNREACHABLE 由谁发出？代理节点上有什么变化？',
      ),
      explanation: both(
        'The master, after five missed pings by default (20 on DC/OS). On the agent the task keeps running.',
        '由管理节点在连续五次（默认值，DC/OS 为 20 次）ping 超时后发出。代理节点上的任务照常运行。',
      ),
    },
  ],
})
