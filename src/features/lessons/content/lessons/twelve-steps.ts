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
        'This view, the Overview, has a column for each kind of program and a row for each message. The columns are you (the client), the scheduler (Marathon), the master, the agents, and the executors that run your processes. The master keeps track of what each agent has free.',
        '这个视图叫“概览”：每类程序占一列，每条消息占一行。各列依次是你（客户端）、调度器（Marathon）、管理节点、代理节点，以及运行进程的执行器。管理节点记录着每个代理节点的空闲资源。',
      ),
      notes: both(
        'Point at the five columns from left to right. Ask which of them will talk to each other, and collect the guesses.',
        '从左到右指出五列。提问：谁会和谁对话？先收集猜测，不作评判。',
      ),
    },
    {
      title: both('1 · You find the scheduler', '1 · 你找到调度器'),
      text: both(
        'Before anything can start, you need the scheduler’s address. You look it up, for example through Mesos-DNS.',
        '要启动应用，先得知道调度器的地址，例如通过 Mesos-DNS 查询。',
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
      subjects: [lastRowOf(sent('SUBSCRIBE')), CURRENT_ROW],
      title: both('2 · The master offers resources', '2 · 管理节点发出资源邀约'),
      text: both(
        'Marathon has subscribed as a framework, without saying what it needs. The master’s allocator decides which framework is next, and sends it an agent’s free resources as an offer.',
        'Marathon 已注册为框架，但并未提出资源需求。管理节点的分配器选出一个框架，给它发一份资源邀约，列出某个代理节点的空闲资源。',
      ),
      notes: both(
        'A common misconception: “the scheduler asks for resources”. Let the class find where the arrow starts.',
        '常见误解：“调度器申请资源”。让学员找出箭头的起点。',
      ),
    },
    {
      moment: { atMs: SUBMIT_MS },
      subjects: [lastRowOf(sent('DECLINE')), lastRowOf(filterInstalled('marathon'))],
      title: both('3 · With nothing to run, the scheduler declines', '3 · 没有要运行的任务，调度器拒绝邀约'),
      text: both(
        'Nobody has submitted an app yet. The decline sets a filter: for 120 seconds, Marathon is not offered these resources again. Other frameworks can still get them. Marathon then suppresses offers. It asks for them again when it has work, as in the demo.',
        '还没有人提交应用。Marathon 拒绝时会设置过滤器：120 秒内不再接收这些资源，其他框架不受影响。随后它暂停接收邀约，有任务时再重新请求，就像演示中那样。',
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
      subjects: [lastRowOf(filterInstalled('marathon')), lastRowOf(sent('POST /v2/apps'))],
      title: both('4 · You submit an app', '4 · 你提交应用'),
      text: both(
        'Marathon stores {app} and answers right away, but nothing is running yet: “scheduled” means waiting, not placed. Marathon needs an offer that fits, but its own filter blocks new offers.',
        'Marathon 保存 {app} 后立即返回，但应用还没启动：“已计划”只表示在排队，节点还没选定。启动需要合适的邀约，可邀约被刚才的过滤器挡住了。',
      ),
      notes: both(
        '201 means stored, not running. Ask: what has to happen before anything can run?',
        '201 只表示已保存，不代表已运行。提问：应用要跑起来，还差哪几步？',
      ),
    },
    {
      moment: sent('resourceOffers'),
      subjects: [lastRowOf(sent('UPDATE_FRAMEWORK')), CURRENT_ROW],
      title: both('5 · The master offers resources again', '5 · 管理节点再次发出资源邀约'),
      text: both(
        'Marathon has asked for offers again, which clears its filter. It still cannot say what it needs. The offer comes a second later, with the next allocation round.',
        'Marathon 重新请求邀约，过滤器随之清除，但这个请求同样不带资源需求。一秒后，下一轮分配送来了邀约。',
      ),
      notes: both(
        'Asking for offers again ends both the suppression and the filter. The lesson “Saying no” is about that.',
        '重新请求邀约时，暂停随即结束，过滤器也一并清除。“拒绝邀约”一课专门讲这个。',
      ),
    },
    {
      // The master sends itself `resume` to continue with Marathon's ACCEPT (master.cpp: _accept).
      moment: sent('resume'),
      title: both('6 · The offer fits, so the scheduler accepts', '6 · 邀约满足要求，调度器接受'),
      text: both(
        'The offer meets the app’s requirements and placement constraints. So the scheduler accepts it and describes the task, which the DC/OS documentation calls a launchTask request.',
        '邀约满足应用的资源需求和放置约束，于是调度器接受邀约并附上任务描述，DC/OS 文档称之为 launchTask 请求。',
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
      title: both('7 · The master tells the agent to launch', '7 · 管理节点通知代理节点启动任务'),
      text: both(
        'Look where the arrow starts. The scheduler never talks to the agent about a launch; only the master does. It checks that the offer is still valid and covers the task, then hands the task to the agent.',
        '注意箭头的起点。调度器从不直接让代理节点启动任务，必须经过管理节点。管理节点确认邀约仍然有效、资源足够，才会下发任务。',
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
        'The task needs an executor, so the agent starts one in a container. The executor has registered and been given the task. Next it will start the actual process.',
        '任务要靠执行器运行，所以代理节点先在容器中拉起执行器。执行器注册后拿到任务，再启动真正的进程。',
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
      subjects: [runningUpdate('execdriver:*', 'agent-1')],
      title: both('9 · The executor reports the task’s state', '9 · 执行器上报任务状态'),
      text: both(
        'The executor sends its agent a status update for each state: first TASK_STARTING, and now TASK_RUNNING. The agent stores the update so that it survives a restart.',
        '任务状态每变一次，执行器就向代理节点发送一条状态更新：先是 TASK_STARTING，现在是 TASK_RUNNING。代理节点先把更新落盘，这样重启也不会丢。',
      ),
      notes: both(
        'From here on, messages travel from right to left. Ask who has to be told, and in which order.',
        '从这里起，消息从右向左传回。提问：谁需要知道这个消息？按什么顺序？',
      ),
    },
    {
      // Just before Marathon handles it. The master has no record of its own if it knew this state already.
      moment: sent('statusUpdate', { 'body.status.state': 'TASK_RUNNING' }),
      subjects: [runningUpdate('agent-1', 'master')],
      title: both('10 · The agent forwards it to the master', '10 · 代理节点转发给管理节点'),
      text: both(
        'The agent forwards one update at a time, and resends it until the scheduler acknowledges it. The master now knows that the task is running, but Marathon still says “starting”.',
        '代理节点逐条转发更新，并不断重发，直到调度器确认为止。此时管理节点已知道任务在运行，Marathon 却仍显示“启动中”。',
      ),
      notes: both(
        'The master can know even earlier: the agent attaches the task’s “latest state” to each update. The lesson “Two acknowledgements” drops an update on purpose.',
        '管理节点还可能知道得更早：代理节点会在每条更新里附上任务的“最新状态”。“两次确认”一课会故意丢弃一条更新。',
      ),
    },
    {
      moment: sent('ACKNOWLEDGE'),
      subjects: [runningUpdate('master', 'driver:marathon')],
      title: both('11 · The master forwards it to the scheduler', '11 · 管理节点转发给调度器'),
      text: both(
        'The master passes the update on to the framework that owns the task. The scheduler stores the new state and acknowledges it. The lesson “Two acknowledgements” shows how.',
        '管理节点把更新转发给任务所属的框架。调度器保存新状态后回复确认，确认的过程见“两次确认”一课。',
      ),
      notes: both(
        'The master only forwards; it decides nothing here. The acknowledgement takes the same path back.',
        '管理节点只转发，不作决定。确认沿原路返回。',
      ),
    },
    {
      moment: arrived('status_update_event'),
      subjects: [lastRowOf(arrived('status_update_event', { from: 'marathon', to: 'client*' }))],
      title: both('12 · The scheduler tells you', '12 · 调度器通知你'),
      text: both(
        'You see the state through the scheduler: in its UI, by polling, or as an event. This event tells you that {app} is running. Steps 9 to 12 repeat for every later state.',
        '你可以通过界面、轮询或订阅事件从调度器获取状态。这个事件表示 {app} 已在运行。之后状态每变一次，都会重复第 9 到 12 步。',
      ),
      notes: both(
        'The client is last to know. Compare the time with that of step 9.',
        '客户端最后才知道。可与第 9 步的时间比较。',
      ),
    },
    {
      moment: taskStateSeenBy('TASK_RUNNING', 'client'),
      subjects: [CURRENT_ROW, highlight('agent', 'agent-1')],
      title: both('Your app is running', '你的应用已在运行'),
      text: both(
        '{app} is running on {agent}, and you are the last to know.',
        '{app} 已在 {agent} 上运行，你是最后一个知道的。',
      ),
      question: prediction({
        text: both(
          'You submit a second app that needs the agent’s whole CPU. What happens to it?',
          '再提交一个要占满整个 CPU 的应用，会怎样？',
        ),
        answers: [
          both('Marathon answers with an error', 'Marathon 直接报错'),
          both('It waits for a free CPU', '一直等 CPU 空出来'),
          both('It evicts the first app', '挤掉第一个应用'),
        ],
        correct: 1,
        experiment: {
          actions: [
            {
              do: 'submitApp',
              framework: 'marathon',
              app: { id: '/another', cmd: 'sleep infinity', cpus: 1, mem: 64 },
            },
          ],
          // Early, because the learner's own app may exit and free the CPU.
          moment: { afterMs: 1500 },
          subjects: [CURRENT_ROW, highlight('app', '/another'), highlight('agent', 'agent-1')],
        },
        explanation: both(
          'Marathon stores it, but no offer has a whole CPU. Mesos never stops a running task to free resources.',
          'Marathon 保存了应用，但每份邀约都不足 1 个 CPU。Mesos 不会为了腾地方而终止运行中的任务。',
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
      'The master offers resources. A scheduler accepts or declines them.',
      '管理节点发出资源邀约，调度器接受或拒绝。',
    ),
    both(
      'A launch goes from the scheduler through the master and agent to an executor. Status updates take the same path back.',
      '启动请求从调度器经管理节点、代理节点到达执行器，状态沿原路返回。',
    ),
    both(
      'Submitting an app only stores it. It runs once an offer fits.',
      '提交只是保存了应用，有合适的邀约它才会运行。',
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
  4: { moment: filterInstalled('marathon') },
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
