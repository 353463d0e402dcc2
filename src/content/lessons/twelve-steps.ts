import type { Lesson } from '#model/lesson/document.ts'
import { FIRST_APP } from '../scenarios/first-app.ts'
import { arrived, both, filtered, sent, task } from './events.ts'

const { actions: _, untilMs: __, ...cluster } = FIRST_APP

/** The figure of the DC/OS documentation, with the app in the learner's hand. Source: docs/reference/launch-steps.md#steps. */
export const TWELVE_STEPS: Lesson = {
  version: 1,
  kind: 'lesson',
  id: 'twelve-steps',
  title: both('The 12 steps', '十二个步骤'),
  subtitle: both('How does a process come to life?', '一个进程是怎样启动的？'),
  summary: both('How a process comes to life, message by message.', '一个进程如何一步步启动：逐条消息地看。'),
  scenario: { ...cluster, title: both('Lesson 1: the 12 steps', '第 1 课：十二个步骤') },
  view: { figure: 'sequence' },
  parts: [
    {
      title: both('Five columns, one story.', '五列，一个故事。'),
      text: both(
        'Time runs down the page. Each column is one part of the cluster: the client, the scheduler, the master, an agent, and the executor that runs your process. Nothing has happened yet. Press Next, and one message after the other will travel.',
        '时间自上而下。每一列是集群的一部分：客户端、调度器、管理节点、代理节点，以及运行进程的执行器。现在还什么都没有发生。按“下一步”，消息会一条接一条地发出。',
      ),
      notes: both(
        'Point at the five columns from left to right. Ask: who of these will speak to whom? Collect guesses, do not judge them yet.',
        '从左到右指出五列。提问：谁会和谁对话？先收集猜测，不作评判。',
      ),
    },
    {
      moment: arrived('GET /v2/info'),
      title: both('1 · The client finds the scheduler.', '1 · 客户端找到调度器。'),
      text: both(
        'Before anything can start, the client must know where the scheduler listens. It looks the address up, for instance through Mesos-DNS. Meanwhile the scheduler has registered with the master as a framework.',
        '启动进程之前，客户端必须知道调度器的地址，例如通过 Mesos-DNS 解析。与此同时，调度器已作为框架在管理节点上注册。',
      ),
      notes: both(
        'Step 1 is no Mesos message. The registration that runs beside it is: show depth 2 for a moment.',
        '第 1 步不是 Mesos 消息；与它同时进行的注册才是：可短暂切换到深度 2。',
      ),
    },
    {
      moment: arrived('ResourceOffersMessage', { to: 'driver:marathon' }),
      title: both('2 · The master offers resources.', '2 · 管理节点发出资源邀约。'),
      text: both(
        'Nobody asked for this. A scheduler never requests resources; the master pushes them. Its allocator decides which framework is next, packs the free resources of an agent into an offer, and sends it. An offer is an option that the master may still take back, not a grant.',
        '这份邀约没有人请求过。调度器从不索要资源，而是由管理节点主动推送。分配器决定轮到哪个框架，把某个代理节点的空闲资源打包成邀约发出。邀约只是一次使用机会，管理节点仍可撤回，并不等于已经分配。',
      ),
      notes: both(
        'Wrong idea 1: “the scheduler asks for resources”. Let the class find where the arrow begins. The bar beside the master is this offer.',
        '错误想法 1：“调度器索要资源”。让大家找出箭头从哪里出发。管理节点旁的竖条就是这份邀约。',
      ),
    },
    {
      moment: filtered('marathon'),
      title: both('3 · With nothing to run, the scheduler says no.', '3 · 没有待启动的进程，调度器拒绝邀约。'),
      text: both(
        'No client has asked for a process yet, so the scheduler declines. The decline carries a time, 120 seconds here, during which these resources are not offered to it again. They go back to the pool, for others to use.',
        '还没有客户端请求启动进程，因此调度器拒绝邀约。拒绝时附带一段时间，这里是 120 秒，在此期间同样的资源不再向它发出邀约。资源退回资源池，供其他框架使用。',
      ),
      task: {
        text: both('Submit an app.', '提交一个应用。'),
        hint: both(
          'The agent has 1 CPU, 128 MB and one port: ask for no more.',
          '代理节点只有 1 个 CPU、128 MB 内存和一个端口，不要超过它。',
        ),
        event: sent('201', { from: 'marathon' }),
        solution: {
          do: 'submitApp',
          framework: 'marathon',
          app: { id: '/my-app', cmd: 'sleep infinity', cpus: 1, mem: 128 },
        },
      },
      notes: both(
        'Point at the filter and its countdown of 120 s. Let somebody submit the app: 1 CPU, 128 MB, or less.',
        '指出过滤器和 120 秒倒计时。请一位学员提交应用：1 个 CPU、128 MB，或更少。',
      ),
    },
    {
      moment: arrived('201'),
      title: both('4 · The client has asked for a process.', '4 · 客户端请求了一个进程。'),
      text: both(
        "Your app was posted to the scheduler's HTTP interface. The scheduler stores the wish and answers at once, 201; nothing runs yet. From now on it waits for a fitting offer. Its filter of 120 seconds would be in the way, so it tells the master that it wants offers again.",
        '你的应用已提交到调度器的 HTTP 接口。调度器保存请求并立即应答 201，但此时还没有任何进程在运行。从这一刻起，它等待合适的邀约。120 秒的过滤器会挡住邀约，所以它告诉管理节点：请重新发出邀约。',
      ),
      notes: both(
        '201 means stored, not running. Ask: what has to happen before anything can run?',
        '201 表示已保存，而不是在运行。提问：还需要发生什么，才能有东西运行？',
      ),
    },
    {
      moment: arrived('ResourceOffersMessage', { to: 'driver:marathon' }),
      title: both('5 · The master offers resources again.', '5 · 管理节点再次发出资源邀约。'),
      text: both(
        'In a following allocation run the scheduler is offered resources once more: one CPU, 128 MB of memory and port 21452. Marathon does not lift its filters more often than every few seconds, and the allocator runs once per second: this is the wait that you saw.',
        '在随后的分配周期中，调度器再次收到邀约：1 个 CPU、128 MB 内存和端口 21452。Marathon 每隔几秒才会恢复一次邀约，分配器每秒运行一次，这就是刚才等待的原因。',
      ),
      notes: both(
        'The filter ended early, because Marathon revived its offers. Lesson 2 is about that.',
        '过滤器提前结束，因为 Marathon 恢复了邀约。第 2 课专门讲这个。',
      ),
    },
    {
      moment: arrived('ACCEPT'),
      title: both('6 · The offer fits: the scheduler accepts it.', '6 · 邀约满足要求，调度器接受邀约。'),
      text: both(
        'The scheduler compares the offer with the needs and the placement rules of the process. If everything fits, it accepts, naming the offer and describing the task to launch. What it does not use returns to the master.',
        '调度器把邀约与进程的资源需求和放置约束逐项比较。全部满足时，它接受邀约，并说明要启动的任务。没有用到的部分退回管理节点。',
      ),
      notes: both(
        'One message says yes to the offer and brings the task with it. It goes to the master, to nobody else.',
        '一条消息既接受邀约，又带上任务。它只发给管理节点。',
      ),
    },
    {
      moment: arrived('RunTaskMessage', { to: 'agent-1' }),
      title: both('7 · The master tells the agent to launch.', '7 · 管理节点指示代理节点启动任务。'),
      text: both(
        'Look where the arrow starts. The scheduler never speaks to the agent about a launch: only the master does. It checks that the offer is still valid and covers the task, books the resources, and hands the task to the agent.',
        '请看箭头从哪里出发。启动任务时，调度器从不直接与代理节点对话，只有管理节点会。它检查邀约是否仍然有效、资源是否足够，登记占用，然后把任务交给代理节点。',
      ),
      notes: both(
        'Wrong idea 2: “the scheduler tells the agent”. Follow the arrow back: it begins at the master.',
        '错误想法 2：“调度器通知代理节点”。顺着箭头往回看：它从管理节点出发。',
      ),
    },
    {
      moment: arrived('RunTaskMessage', { to: 'execdriver:*' }),
      title: both('8 · The agent launches the task through an executor.', '8 · 代理节点通过执行器启动任务。'),
      text: both(
        'The agent makes sure that an executor for this task is running and starts one if necessary, in a container. Once the executor has registered, the agent passes it the task, and the executor starts the actual process.',
        '代理节点确保有执行器负责该任务，必要时先在容器中启动执行器。执行器注册完成后，代理节点把任务交给它，由它启动真正的进程。',
      ),
      notes: both(
        'Nobody asked for this executor; the agent started it for the command. Lesson 6 shows the other kinds.',
        '没有人请求过这个执行器，是代理节点为这条命令启动的。第 6 课展示其他种类。',
      ),
    },
    {
      moment: arrived('StatusUpdateMessage', { from: 'execdriver:*' }),
      title: both("9 · The executor reports the task's state.", '9 · 执行器上报任务状态。'),
      text: both(
        'As soon as the process starts, runs, or ends, the executor sends a status update to its agent. The agent stores the update so that it survives a restart, and confirms it to the executor.',
        '进程正在启动、开始运行或结束时，执行器都会向所在的代理节点发送状态更新。代理节点先把更新落盘，重启后也不会丢失，然后向执行器确认。',
      ),
      notes: both(
        'From here the story runs back from right to left. Ask who has to learn the news, and in which order.',
        '从这里起，故事从右向左返回。提问：谁需要知道这个消息？按什么顺序？',
      ),
    },
    {
      moment: arrived('StatusUpdateMessage', { to: 'master' }),
      title: both('10 · The agent forwards the state to the master.', '10 · 代理节点把状态转发给管理节点。'),
      text: both(
        'The agent relays the update and repeats it until it is acknowledged. So a lost message delays the news but does not lose it.',
        '代理节点转发更新，并不断重发，直到收到确认。因此消息丢失只会让结果迟到，而不会让它消失。',
      ),
      notes: both(
        'At depth 3 the acknowledgements can be seen. Lesson 5 loses one of these messages on purpose.',
        '深度 3 可以看到各个确认。第 5 课会故意丢失其中一条消息。',
      ),
    },
    {
      moment: arrived('StatusUpdateMessage', { to: 'driver:marathon' }),
      title: both('11 · The master forwards the state to the scheduler.', '11 · 管理节点把状态转发给调度器。'),
      text: both(
        'The master updates its own view and passes the update on to the framework that owns the task. The scheduler stores the new state and acknowledges; the confirmation travels back to the agent.',
        '管理节点更新自己的记录，再把更新交给任务所属的框架。调度器保存新状态并发出确认，确认沿原路返回代理节点。',
      ),
      notes: both(
        'The master passes on, it does not decide. The acknowledgement travels the same way back.',
        '管理节点只转发，不作决定。确认沿原路返回。',
      ),
    },
    {
      moment: arrived('status_update_event'),
      title: both('12 · The scheduler tells the client.', '12 · 调度器把进程状态告诉客户端。'),
      text: both(
        'The client sees the state through the scheduler: in the page, by polling, or as an event. This first pass said that the task is starting. Steps 9 to 12 come again for each further state.',
        '客户端通过调度器看到进程状态：界面刷新、轮询或事件推送均可。这一轮报告的是“正在启动”；之后的每个状态都会再走一遍第 9 到 12 步。',
      ),
      notes: both(
        'The client is last to know. Compare the time with that of step 9.',
        '客户端最后才知道。可与第 9 步的时间比较。',
      ),
    },
    {
      moment: task('TASK_RUNNING', 'client'),
      title: both('Running. Now it is yours.', '任务已在运行。接下来由你操作。'),
      text: both(
        'The client knows that your task is running: the end of a chain of reports, a little later than the fact. Play freely: submit a second app and see why it has to wait, lose a message, go back and try another way. Your changes become branches; nothing gets lost.',
        '客户端知道你的任务已在运行：这是一连串上报的终点，比事实稍晚一点。现在可以自由操作：再提交一个应用，看它为什么必须等待；弄丢一条消息；回到前面换一种做法。你的改动会成为分支，什么都不会丢失。',
      ),
      question: {
        text: both(
          'A second app needs 1 CPU, and the agent has less than that left. What do you do?',
          '第二个应用需要 1 个 CPU，而代理节点剩下的不够。你怎么做？',
        ),
        answers: [
          {
            text: both('Submit it and wait', '先提交，然后等待'),
            explanation: both(
              'It waits. The scheduler can only choose among offers, and none has a whole CPU. Nothing that runs is moved for it.',
              '它在等待。调度器只能在收到的邀约中选择，而没有一份邀约有整个 CPU。正在运行的任务也不会为它让位。',
            ),
            actions: [
              {
                do: 'submitApp',
                framework: 'marathon',
                app: { id: '/another', cmd: 'sleep infinity', cpus: 1, mem: 64 },
              },
            ],
            moment: { type: 'allocation', where: { trigger: 'batch', 'grants.length': 0 } },
          },
          {
            text: both('Add an agent, then submit it', '先增加代理节点，再提交'),
            explanation: both(
              'It runs on the new agent. Nobody named a place for it: the agent registered, its resources were offered, the scheduler accepted.',
              '它在新的代理节点上运行。没有人为它指定位置：代理节点注册后，资源出现在邀约里，调度器接受了它。',
            ),
            actions: [
              { do: 'addAgent', agent: { id: 'agent-2', resources: 'cpus:4;mem:4096;ports:[31000-32000]' } },
              {
                do: 'submitApp',
                framework: 'marathon',
                app: { id: '/another', cmd: 'sleep infinity', cpus: 1, mem: 64 },
              },
            ],
            moment: task('TASK_RUNNING', 'client', { task: 'another*' }),
          },
        ],
      },
      notes: both(
        'Go back to the guesses of the beginning. Then let the class submit a second app and ask why it waits.',
        '回到开头的猜测。然后让大家再提交一个应用，讨论它为什么等待。',
      ),
    },
  ],
  review: [
    {
      text: both(
        'Where does the arrow of step 2 begin, and who asked for it?',
        '第 2 步的箭头从哪里出发？是谁请求的？',
      ),
      explanation: both(
        'At the master, and nobody asked: offers are pushed. A scheduler can only accept, decline, suppress and revive.',
        '从管理节点出发，没有人请求：邀约是主动推送的。调度器只能接受、拒绝、暂停和重新接收邀约。',
      ),
    },
    {
      text: both(
        'True or false: the scheduler tells the agent to run the task. Give the two messages that prove it.',
        '判断：调度器通知代理节点运行任务。请写出能证明的两条消息。',
      ),
      explanation: both(
        'False. ACCEPT goes from the scheduler to the master; only the master sends the launch (RunTaskMessage) to the agent.',
        '错。ACCEPT 由调度器发给管理节点；只有管理节点才把启动消息（RunTaskMessage）发给代理节点。',
      ),
    },
    {
      text: both(
        'Marathon answers the client with 201. What runs at that moment?',
        'Marathon 用 201 应答客户端。此刻有什么在运行？',
      ),
      explanation: both(
        'Nothing. The wish is stored; the launch waits for an offer that fits.',
        '什么都没有。请求已保存，启动还要等待合适的邀约。',
      ),
    },
  ],
}
