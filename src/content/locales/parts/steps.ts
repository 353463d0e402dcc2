/** Headlines and explanations of the twelve steps, for the story and the lab's narration. */
import type { PartTexts } from '../words.ts'

const en = {
  'step.0.headline': 'An idle cluster.',
  'step.0.text':
    'A client, a scheduler, the Mesos master and its agents are about to start. Press Next to play up to the first step, or Play to watch the whole launch.',
  'step.1.headline': 'The client finds the scheduler.',
  'step.1.text':
    'Before anything can start, the client must know where the scheduler listens. It looks the address up, for instance through Mesos-DNS, or lets the DC/OS command line do it. Meanwhile the scheduler has registered with the Mesos master as a framework.',
  'step.2.headline': 'The master offers resources.',
  'step.2.text':
    "Agents report what they have; the master's allocator decides, by Dominant Resource Fairness, which framework may use it next. It packs free resources of an agent into an offer and sends it to the scheduler. An offer is an option that the master may still take back, not a grant.",
  'step.3.headline': 'With nothing to run, the scheduler says no.',
  'step.3.text':
    'No client has asked for a process yet, so the scheduler declines the offer. The decline may carry a time during which the same resources shall not be offered again to it. The resources go back to the pool and can be offered to others.',
  'step.4.headline': 'The client asks for a process.',
  'step.4.text':
    "A user creates an app in the Services tab or posts an app document to the scheduler's HTTP interface. The scheduler stores the wish and answers at once; nothing runs yet. From now on it is waiting for a fitting offer.",
  'step.5.headline': 'The master offers resources again.',
  'step.5.text':
    'In a following allocation run the scheduler is offered resources once more, for example one CPU, 128 MB of memory and port 21452. If it had suppressed offers or its filters are still active, it first asks the master to revive them.',
  'step.6.headline': 'The offer fits: the scheduler accepts it.',
  'step.6.text':
    'The scheduler compares the offer with the needs and the placement rules of the process. If everything fits, it accepts, naming the offer and describing the task to launch on it. What it does not use returns to the master.',
  'step.7.headline': 'The master tells the agent to launch.',
  'step.7.text':
    'The master checks that the offer is still valid and covers the task, and books the resources. Then it hands the task to the agent that the offer came from.',
  'step.8.headline': 'The agent launches the task through an executor.',
  'step.8.text':
    'The agent makes sure that an executor for this task is running, starting one in a container if necessary. Once the executor has registered, the agent passes it the task, and the executor starts the actual process.',
  'step.9.headline': "The executor reports the task's state.",
  'step.9.text':
    'As soon as the process starts, runs, or ends, the executor sends a status update to its agent. The agent stores the update so that it survives a restart, and confirms it to the executor.',
  'step.10.headline': 'The agent forwards the state to the master.',
  'step.10.text':
    'The agent relays the update and repeats it until it is acknowledged. So a lost message delays the news but does not lose it.',
  'step.11.headline': 'The master forwards the state to the scheduler.',
  'step.11.text':
    'The master updates its own view and passes the update on to the framework that owns the task. The scheduler stores the new state and acknowledges; the confirmation travels back to the agent.',
  'step.12.headline': 'The scheduler tells the client.',
  'step.12.text':
    'The client sees the state of the process through the scheduler: in the UI, by polling, or as an event. “Running” in the UI is thus the end of a chain of reports, a little later than the fact.',

  'step.again': 'The next update: {state}.',

  // Causes of step 3 after the first launch (derive/narration/stepCause.ts).
  'step.served.headline': 'Everything runs already, so the scheduler says no.',
  'step.served.text':
    'No app waits for resources, so the scheduler declines the offer. The decline may carry a time during which the same resources shall not be offered again to it.',
  'step.tooSmall.headline': 'The offer is too small, so the scheduler says no.',
  'step.tooSmall.text':
    'An app waits, but it needs more than this offer has. A task runs on one agent, so what is free on several agents does not add up. The app goes on waiting; “Why?” shows what is missing.',
  'step.unwanted.headline': 'The scheduler has no use for this offer and says no.',
  'step.unwanted.text':
    'Something waits, but not for this offer: a placement rule refuses the agent, a launch is delayed after a failure, or another offer has served it already. The resources go back to the pool.',
} as const

const zh: { readonly [K in keyof typeof en]: string } = {
  'step.0.headline': '空闲的集群。',
  'step.0.text':
    '客户端、调度器、Mesos 管理节点和代理节点即将启动。按“下一步”播放到第一个步骤，或按“播放”观看整个启动过程。',
  'step.1.headline': '客户端找到调度器。',
  'step.1.text':
    '启动进程之前，客户端必须知道调度器的地址。它可以通过 Mesos-DNS 解析，也可以交给 DC/OS 命令行处理。与此同时，调度器已作为框架在 Mesos 管理节点上注册。',
  'step.2.headline': '管理节点发出资源邀约。',
  'step.2.text':
    '各代理节点上报自己的资源，管理节点中的分配器按 DRF（主导资源公平）算法决定接下来向哪个框架发出邀约。空闲资源被打包成邀约发给调度器。邀约只是一次使用机会，管理节点仍可撤回，并不等于已经分配。',
  'step.3.headline': '没有待启动的进程，调度器拒绝邀约。',
  'step.3.text':
    '此时还没有客户端请求启动进程，因此调度器拒绝邀约。拒绝时可附带一段时间，在此期间同样的资源不再向它发出邀约。资源退回资源池，可以提供给其他框架。',
  'step.4.headline': '客户端请求启动进程。',
  'step.4.text':
    '用户在“服务”标签页中创建应用，或向调度器的 HTTP 接口提交应用定义。调度器保存请求并立即应答，但此时还没有任何进程在运行。从这一刻起，它等待合适的邀约。',
  'step.5.headline': '管理节点再次发出资源邀约。',
  'step.5.text':
    '在随后的分配周期中，调度器再次收到邀约，例如 1 个 CPU、128 MB 内存和端口 21452。如果它此前暂停了接收邀约，或拒绝时设置的过滤器仍然有效，则要先请求管理节点重新接收邀约。',
  'step.6.headline': '邀约满足要求，调度器接受邀约。',
  'step.6.text':
    '调度器把邀约与进程的资源需求和放置约束逐项比较。全部满足时，它接受邀约，并说明要在这份资源上启动的任务。没有用到的部分退回管理节点。',
  'step.7.headline': '管理节点指示代理节点启动任务。',
  'step.7.text': '管理节点先检查邀约是否仍然有效、资源是否足够，并登记占用。然后把任务交给该邀约所属的代理节点。',
  'step.8.headline': '代理节点通过执行器启动任务。',
  'step.8.text':
    '代理节点确保有执行器负责该任务，必要时先在容器中启动执行器。执行器注册完成后，代理节点把任务交给它，由它启动真正的进程。',
  'step.9.headline': '执行器上报任务状态。',
  'step.9.text':
    '进程正在启动、开始运行或结束时，执行器都会向所在的代理节点发送状态更新。代理节点先把更新落盘，重启后也不会丢失，然后向执行器确认。',
  'step.10.headline': '代理节点把状态转发给管理节点。',
  'step.10.text': '代理节点转发更新，并不断重发，直到收到确认。因此消息丢失只会让结果迟到，而不会让它消失。',
  'step.11.headline': '管理节点把状态转发给调度器。',
  'step.11.text':
    '管理节点更新自己的记录，再把更新交给任务所属的框架。调度器保存新状态并发出确认，确认沿原路返回代理节点。',
  'step.12.headline': '调度器把进程状态告诉客户端。',
  'step.12.text':
    '客户端通过调度器看到进程状态：界面刷新、轮询或事件推送均可。因此界面上的“运行中”是一连串上报的终点，比事实稍晚一点。',

  'step.again': '下一次状态更新：{state}。',
  'step.served.headline': '该跑的都在跑，调度器拒绝邀约。',
  'step.served.text':
    '没有应用在等资源，因此调度器拒绝邀约。拒绝时可附带一段时间，在此期间同样的资源不再向它发出邀约。',
  'step.tooSmall.headline': '邀约放不下，调度器拒绝邀约。',
  'step.tooSmall.text':
    '有应用在等，但这份邀约的资源不够。一个任务只能在一个代理节点上跑，几个节点的空闲资源不能相加。应用继续等待；点“为什么？”可以看到差多少。',
  'step.unwanted.headline': '这份邀约用不上，调度器拒绝邀约。',
  'step.unwanted.text':
    '有应用在等，但等的不是这份邀约：放置约束不允许这个节点，或失败后的启动还在延迟，或另一份邀约已经满足了它。资源退回资源池。',
}

export const STEP_TEXTS = { en, zh } satisfies PartTexts<typeof en>
