import { FIRST_APP } from '#content/scenarios/first-app.ts'
import type { Lesson, Part } from '#model/lesson/document.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { arrived, filterInstalled, sent, taskStateSeenBy } from './events.ts'
import { both, CURRENT_ROW, highlight, lastRowOf, lesson, prediction } from './parts.ts'

const { actions: _, untilMs: __, ...cluster } = FIRST_APP

/** By now an idle Marathon has suppressed its offers, and can undo that without being throttled. */
const SUBMIT_MS = 8000
/** With this seed the master sees TASK_STARTING first, so step 10 changes its state. */
const SEED = 5
const TITLE = both('Lesson: the 12 steps', '课程：十二个步骤')

const BELIEFS = highlight('beliefs', 'agent-1')

/** One hop of the task's TASK_RUNNING. */
const runningUpdate = (from: string, to: string) =>
  lastRowOf(sent('StatusUpdateMessage', { from, to, 'body.update.status.state': 'TASK_RUNNING' }))

/** The figure of the DC/OS documentation, in which the learner submits the app. Source: docs/reference/launch-steps.md#steps. */
export const TWELVE_STEPS = lesson({
  id: 'twelve-steps',
  title: both('The 12 steps', '十二个步骤'),
  subtitle: both('How does a process get started?', '一个进程是怎样启动的？'),
  summary: both('How a process is launched, message by message.', '跟着每条消息，看进程如何一步步启动。'),
  scenario: { ...cluster, seed: SEED, title: TITLE },
  // Each part pauses the run at its `moment`, which is sought after the previous part, and points at its `subjects`.
  parts: [
    {
      moment: sent('200'),
      subjects: [highlight('lane', 'master')],
      title: both('Five columns, one launch', '参与启动的五方'),
      text: both(
        'Now in slow motion: a launch takes twelve steps. The columns are you (the client), the scheduler (Marathon), the master, the agents and their executors. Each arrow is a message.',
        '现在放慢来看：一次启动有十二步。各列依次是你（客户端）、调度器（Marathon）、管理节点、代理节点和执行器。每个箭头是一条消息。',
      ),
      notes: both(
        'Point at the five columns from left to right. Ask which of them will talk to each other, and collect the guesses.',
        '从左到右指出五列。提问：谁会和谁对话？先收集猜测，不作评判。',
      ),
    },
    {
      title: both('1 · You find Marathon', '1 · 你找到 Marathon'),
      text: both(
        'First, you look up Marathon’s address, for example through Mesos-DNS.',
        '首先要查到 Marathon 的地址，例如通过 Mesos-DNS。',
      ),
      question: prediction({
        text: both('How will Marathon get resources for its apps?', 'Marathon 会怎样为应用获得资源？'),
        answers: [
          both('It tells the master how much it needs', '告诉管理节点需要多少资源'),
          both('It is offered whatever is free', '接收空闲资源邀约'),
          both('It asks each of the agents in turn', '逐个询问代理节点'),
        ],
        correct: 1,
        explanation: both('It can ask for offers, but not for an amount.', '它可以请求邀约，但不能指定数量。'),
      }),
      notes: both(
        'Step 1 is not a Mesos message. Mesos knows nothing about the client.',
        '第 1 步不是 Mesos 消息，Mesos 对客户端一无所知。',
      ),
    },
    {
      moment: sent('resourceOffers'),
      title: both('2 · The master makes an offer', '2 · 管理节点发出资源邀约'),
      text: both(
        'Nobody asked for an amount. The master just offers what agent-1 has free.',
        '没有人提出过数量。管理节点只是把 agent-1 的空闲资源作为邀约发出。',
      ),
      notes: both(
        'A common misconception: “the scheduler asks for resources”. Let the class find where the arrow starts.',
        '常见误解：“调度器申请资源”。让学员找出箭头的起点。',
      ),
    },
    {
      moment: { atMs: SUBMIT_MS },
      subjects: [lastRowOf(sent('DECLINE'))],
      title: both('3 · Marathon declines', '3 · Marathon 拒绝邀约'),
      text: both(
        'It has nothing to run, so it also tells the master to stop sending offers. The cluster is now quiet.',
        '它没有要运行的任务，所以还让管理节点别再发邀约。集群安静了下来。',
      ),
      task: {
        text: both('Submit an app with one instance of 128 MB.', '提交一个应用：一个实例，128 MB 内存。'),
        hint: both('The agent has only 1 CPU and 128 MB.', '代理节点只有 1 个 CPU 和 128 MB 内存。'),
        event: sent('201', { from: 'marathon' }),
        solution: {
          do: 'submitApp',
          framework: 'marathon',
          app: { id: '/my-app', cmd: 'sleep infinity', cpus: 1, mem: 128 },
        },
      },
      notes: both(
        'Let someone submit the app: 1 CPU and 128 MB, or less.',
        '请一位学员提交应用：最多 1 个 CPU 和 128 MB。',
      ),
    },
    {
      moment: sent('UPDATE_FRAMEWORK'),
      subjects: [lastRowOf(sent('POST /v2/apps')), BELIEFS],
      title: both('4 · You submit an app', '4 · 你提交应用'),
      text: both(
        'Each program keeps a state machine for {app}: it is in one state, until a message or a timer moves it on. Of the four in “Who knows what”, only Marathon’s has begun. “scheduled” means waiting.',
        '每个程序都为 {app} 维护一个状态机：任何时刻只处于一个状态，由消息或定时器推动。四行状态中，目前只有 Marathon 的开始了：“已计划”表示还在等待。',
      ),
      notes: both(
        '201 means stored, not running. Read the four rows from the top, and ask which will change next.',
        '201 只表示已保存，不代表已运行。从上到下读一遍四行状态，提问：下一个变化的是哪一行？',
      ),
    },
    {
      moment: sent('resourceOffers'),
      subjects: [lastRowOf(sent('UPDATE_FRAMEWORK')), CURRENT_ROW],
      title: both('5 · The master offers again', '5 · 管理节点再次发出邀约'),
      text: both(
        'Marathon asked for offers, and one came within a second. The master still knows nothing about {app}.',
        'Marathon 重新请求邀约，一秒内就收到了一份。管理节点仍然不知道 {app} 的存在。',
      ),
      notes: both(
        'A decline sets a filter, and an idle Marathon suppresses offers. Asking again ends both. The lesson “Saying no” is about that.',
        '拒绝会设置过滤器，空闲的 Marathon 还会暂停接收邀约。重新请求时，两者一并结束。“拒绝邀约”一课专门讲这个。',
      ),
    },
    {
      // The master sends itself `resume` to continue with Marathon's ACCEPT (master.cpp: _accept).
      moment: sent('resume'),
      title: both('6 · Marathon accepts', '6 · Marathon 接受邀约'),
      text: both(
        'The offer fits. One message accepts it and describes the task. Now the master has a state for {app} too.',
        '邀约满足要求。一条消息既接受邀约，又带上任务描述。现在管理节点也有了 {app} 的状态。',
      ),
      question: prediction({
        text: both('How will the task get to the agent?', '任务怎样下发到代理节点？'),
        answers: [
          both('Marathon sends it there', '由 Marathon 发过去'),
          both('The agent polls a queue for it', '代理节点轮询队列'),
          both('The master sends it there', '由管理节点发过去'),
        ],
        correct: 2,
        explanation: both('Every launch goes through the master.', '每次启动都要经过管理节点。'),
      }),
      notes: both(
        'One message accepts the offer and carries the task. It goes to the master and nowhere else.',
        '一条消息既接受邀约，又带上任务。它只发给管理节点。',
      ),
    },
    {
      moment: arrived('RunTaskMessage', { to: 'agent-1' }),
      title: both('7 · The master tells the agent', '7 · 管理节点通知代理节点'),
      text: both(
        'It has checked that the task fits the offer. Two programs now have a state for the task, but no process exists yet.',
        '它已确认邀约的资源足够运行这个任务。两个程序都有了任务的状态，但进程还不存在。',
      ),
      notes: both(
        'A common misconception: “the scheduler tells the agent”. Follow the arrow back: it begins at the master.',
        '常见误解：“调度器通知代理节点”。顺着箭头往回看：它从管理节点出发。',
      ),
    },
    {
      moment: sent('launchTask'),
      subjects: [lastRowOf(sent('RegisterExecutorMessage')), CURRENT_ROW],
      title: both('8 · The agent starts an executor', '8 · 代理节点启动执行器'),
      text: both(
        'The executor is the small program that runs your process and watches it. It has just been given the task.',
        '执行器是负责运行并看护你的进程的小程序。它刚刚拿到任务。',
      ),
      question: prediction({
        text: both('Where will the executor send the task’s state?', '执行器会把任务状态发给谁？'),
        answers: [
          both('To the agent that started it', '启动它的代理节点'),
          both('To the leading master', '当前的主管理节点'),
          both('To the task’s scheduler', '任务所属的调度器'),
        ],
        correct: 0,
        explanation: both('An executor talks only to its agent.', '执行器只与自己的代理节点通信。'),
      }),
      notes: both(
        'Nobody asked for this executor; the agent started it for the command. The lesson “Executors” shows the other kinds.',
        '这个执行器不用指定，代理节点会自动启动它来运行命令。其他执行器见“执行器”一课。',
      ),
    },
    {
      moment: taskStateSeenBy('TASK_RUNNING', 'agent'),
      subjects: [runningUpdate('execdriver:*', 'agent-1'), BELIEFS],
      title: both('9 · The executor reports', '9 · 执行器上报状态'),
      text: both(
        '{app} is running, and a status update has just told agent-1. The master and Marathon have not heard yet: their state machines are out of date.',
        '{app} 已在运行，agent-1 刚从一条状态更新中得知。管理节点和 Marathon 还不知道：它们的状态机已经过时。',
      ),
      notes: both(
        'From here on, messages travel from right to left. Ask who has to be told, and in which order.',
        '从这里起，消息从右向左传回。提问：谁需要知道这个消息？按什么顺序？',
      ),
    },
    {
      // Just before Marathon handles it. The master has no record of its own if it knew this state already.
      moment: sent('statusUpdate', { 'body.status.state': 'TASK_RUNNING' }),
      subjects: [runningUpdate('agent-1', 'master'), BELIEFS],
      title: both('10 · The agent tells the master', '10 · 代理节点通知管理节点'),
      text: both(
        'The master’s state machine moves to “running”. Only Marathon’s is still out of date.',
        '管理节点的状态机进入“运行中”。只剩 Marathon 的还是过时的。',
      ),
      notes: both(
        'The master can know even earlier: the agent attaches the task’s “latest state” to each update. The lesson “Two acknowledgements” drops an update on purpose.',
        '管理节点还可能知道得更早：代理节点会在每条更新里附上任务的“最新状态”。“两次确认”一课会故意丢弃一条更新。',
      ),
    },
    {
      moment: sent('ACKNOWLEDGE'),
      subjects: [runningUpdate('master', 'driver:marathon'), BELIEFS],
      title: both('11 · The master tells Marathon', '11 · 管理节点通知 Marathon'),
      text: both(
        'All four state machines agree at last, but only because the messages arrived. A later lesson cuts them off.',
        '四个状态机终于一致了，但这全靠消息顺利送达。后面有一课会切断这些消息。',
      ),
      notes: both(
        'The master only forwards; it decides nothing here. The acknowledgement takes the same path back.',
        '管理节点只转发，不作决定。确认沿原路返回。',
      ),
    },
    {
      moment: arrived('status_update_event'),
      subjects: [lastRowOf(arrived('status_update_event', { from: 'marathon', to: 'client*' }))],
      title: both('12 · Marathon tells you', '12 · Marathon 通知你'),
      text: both(
        'You are the last to know. Steps 9 to 12 repeat for every later state of {app}.',
        '你是最后一个知道的。之后 {app} 的状态每变一次，都会重复第 9 到 12 步。',
      ),
      notes: both(
        'The client is last to know. Compare the time with that of step 9.',
        '客户端最后才知道。可与第 9 步的时间比较。',
      ),
    },
    {
      moment: taskStateSeenBy('TASK_RUNNING', 'client'),
      subjects: [CURRENT_ROW, highlight('agent', 'agent-1')],
      title: both('A dashboard shows a belief', '仪表盘上只是 Marathon 的看法'),
      text: both(
        '{app} is running on {agent}. But whatever a dashboard shows is Marathon’s belief, not the process itself.',
        '{app} 已在 {agent} 上运行。但仪表盘显示的只是 Marathon 所知的状态，而不是进程本身。',
      ),
      question: prediction({
        text: both(
          'You drain agent-1, which kills its task. The agent’s status update is lost. What happens?',
          '你排空 agent-1，它上面的任务被终止。代理节点的状态更新却丢了。会怎样？',
        ),
        answers: [
          both('Marathon never finds out', 'Marathon 永远不会知道'),
          both('The agent sends it again', '代理节点会重新发送它'),
          both('The master asks for it', '管理节点会来索要'),
        ],
        correct: 1,
        experiment: {
          actions: [
            { do: 'loseNext', from: 'agent-1', to: 'master', name: 'StatusUpdateMessage' },
            { do: 'drainAgent', agent: 'agent-1' },
          ],
          moment: taskStateSeenBy('TASK_KILLED', 'scheduler'),
          subjects: [lastRowOf({ type: 'lost', where: { name: 'StatusUpdateMessage' } }), CURRENT_ROW],
        },
        explanation: both(
          'The agent repeats an update until Marathon acknowledges it. Until then, a dashboard still says “running”.',
          '代理节点会不断重发更新，直到 Marathon 确认。在那之前，仪表盘仍显示“运行中”。',
        ),
      }),
      notes: both(
        'Go back to the guesses from the start. Then let the class vote on the question.',
        '回到开头的猜测，然后让大家对这个问题投票。',
      ),
    },
  ],
  takeaways: [
    both(
      'A launch goes from Marathon through the master and an agent to an executor. Its status takes the same way back.',
      '启动请求从 Marathon 经管理节点、代理节点到达执行器，状态沿原路返回。',
    ),
    both(
      'Submitting an app only stores it. It runs once an offer fits.',
      '提交只是保存了应用，有合适的邀约它才会运行。',
    ),
    both(
      'Each program has its own state machine for a task. A dashboard shows Marathon’s, not the process.',
      '每个程序都有自己的任务状态机。仪表盘显示的是 Marathon 的那个，而不是进程本身。',
    ),
  ],
  next: { setting: 'cpus' },
  review: [
    {
      text: both(
        'Where does the arrow of step 2 start, and who asked for it?',
        '第 2 步的箭头从哪里出发？是谁请求的？',
      ),
      explanation: both(
        'At the master, and nobody asked: offers are pushed. A scheduler can only accept, decline, suppress and revive.',
        '从管理节点出发，没有人请求：邀约是主动推送的。调度器只能接受、拒绝、暂停和重新请求邀约。',
      ),
    },
    {
      text: both(
        'True or false: the scheduler tells the agent to run the task. Name the two messages that prove it.',
        '判断：调度器通知代理节点运行任务。请举出两条消息作为依据。',
      ),
      explanation: both(
        'False. ACCEPT goes from the scheduler to the master; only the master sends the launch (RunTaskMessage) to the agent.',
        '错。ACCEPT 由调度器发给管理节点；只有管理节点才把启动消息（RunTaskMessage）发给代理节点。',
      ),
    },
    {
      text: both(
        'Marathon answers the client with 201. What is running at that moment?',
        'Marathon 向客户端返回 201 时，应用运行了吗？',
      ),
      explanation: both(
        'Nothing. The app is stored, and its launch waits for an offer that fits.',
        '还没有。请求只是保存了下来，启动还要等待合适的邀约。',
      ),
    },
  ],
})

/** By part number: what differs if the app is submitted right after the first decline. */
const EARLY_SUBMIT_PARTS: Readonly<Record<number, Part>> = {
  4: {
    moment: filterInstalled('marathon'),
    text: both(
      'It has nothing to run. The decline sets a filter, which keeps these resources from being offered to it again.',
      '它没有要运行的任务。拒绝时会设置过滤器，这些资源暂时不会再发给它。',
    ),
  },
  5: { moment: arrived('201') },
  6: {
    subjects: [lastRowOf(sent('REVIVE')), CURRENT_ROW],
    text: both(
      'The app arrived just after Marathon had started, so its first request for offers left the filter in place. It repeats the request as REVIVE, which clears the filter. That took {elapsed}; usually the offer comes within a second.',
      '应用在 Marathon 刚启动时就提交了，所以第一次请求邀约没能清除过滤器。Marathon 随后用 REVIVE 重发请求，过滤器才被清除。这次等了 {elapsed}，通常一秒内就能收到邀约。',
    ),
  },
}

const EARLY_SUBMIT: Lesson = {
  ...TWELVE_STEPS,
  scenario: { ...cluster, title: TITLE },
  parts: TWELVE_STEPS.parts.map((part, index) => ({ ...part, ...EARLY_SUBMIT_PARTS[index + 1] })),
}

/** Stored runs and links of 1.5 and earlier have the seed of `first-app`, and submit before `SUBMIT_MS`. */
export function twelveStepsFor(run?: ScenarioDocument): Lesson {
  return run?.seed === FIRST_APP.seed ? EARLY_SUBMIT : TWELVE_STEPS
}
