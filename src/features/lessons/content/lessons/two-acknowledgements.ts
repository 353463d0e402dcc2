import { arrived, sent, taskStateSeenBy, userAction } from './events.ts'
import { both, CURRENT_ROW, highlight, lastRowOf, lesson, prediction } from './parts.ts'

const LOST_UPDATE = { type: 'lost', where: { name: 'StatusUpdateMessage', from: 'agent-1' } } as const

/** Two loops of acknowledgement, a lost status update and a lost launch. Source: docs/reference/mesos.md#launch, #status-update-streams. */
export const TWO_ACKNOWLEDGEMENTS = lesson({
  id: 'two-acknowledgements',
  title: both('Two acknowledgements', '两次确认'),
  subtitle: both('What if a message gets lost?', '丢了一条消息会怎样？'),
  summary: both('How status travels, and what a lost message does.', '状态如何传递，丢失一条消息会怎样。'),
  scenario: {
    version: 1,
    title: both('Lesson: two acknowledgements', '课程：两次确认'),
    seed: 6,
    agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;disk:10240;ports:[31000-32000]' }],
    frameworks: [
      {
        id: 'batch',
        kind: 'batch',
        tasks: [
          { id: 'first', cpus: 1, mem: 64, atMs: 2000, runMs: 3000 },
          { id: 'second', cpus: 1, mem: 64, atMs: 12_000, runMs: 20_000 },
          { id: 'third', cpus: 1, mem: 64, atMs: 40_000, runMs: 20_000 },
        ],
      },
    ],
  },
  view: { figure: 'sequence', hidden: ['client', 'allocator', 'observer', 'task'] },
  // Each part pauses the run at its `moment`, which is sought after the previous part, and points at its `subjects`.
  parts: [
    {
      moment: arrived('FrameworkRegisteredMessage'),
      view: { depth: 3 },
      subjects: [highlight('lane', 'updates')],
      title: both('Who acknowledges what?', '谁确认什么？'),
      text: both(
        'The jobs “first”, “second” and “third” will run one task each, and the diagram will follow one at a time. The lane “updates” is the agent’s status update manager.',
        '作业 first、second 和 third 将依次各运行一个任务，图中每次只跟随一个。“状态更新”这一列是代理节点的状态更新管理器。',
      ),
      notes: both(
        'There are many columns. Ask the audience to watch only the executor, the agent and the scheduler at first.',
        '列很多：请大家先只看执行器、代理节点和调度器。',
      ),
    },
    {
      moment: arrived('StatusUpdateMessage', { from: 'execdriver:first@agent-1' }),
      title: both('The executor reports', '执行器上报状态'),
      text: both(
        'The executor’s driver sends TASK_STARTING. It keeps a copy of the update until it gets an acknowledgement.',
        '执行器的驱动发出 TASK_STARTING，并保留这条更新的副本，直到收到确认。',
      ),
      question: prediction({
        text: both('Who will acknowledge it to the executor?', '谁会向执行器确认？'),
        answers: [
          both('The scheduler, having read it', '调度器，在读到之后'),
          both('The master, having seen it', '管理节点，在收到之后'),
          both('The agent, having stored it', '代理节点，在保存之后'),
        ],
        correct: 2,
        explanation: both('It takes over the delivery.', '此后由它负责送达。'),
      }),
      notes: both(
        'Once the agent has the update, it is safe even if the executor dies.',
        '执行器此时即使消失也没关系：代理节点收到的内容会保留。',
      ),
    },
    {
      moment: arrived('StatusUpdateAcknowledgementMessage', { to: 'execdriver:first@agent-1' }),
      subjects: [
        lastRowOf(sent('StatusUpdateMessage', { from: 'execdriver:*', 'body.update.status.state': 'TASK_STARTING' })),
        CURRENT_ROW,
      ],
      title: both('First acknowledgement: from the agent', '第一次确认：来自代理节点'),
      text: both(
        'The agent has stored TASK_STARTING and acknowledges it to the executor’s driver. This says nothing about the scheduler, which has not seen the update yet.',
        '代理节点保存了 TASK_STARTING，并向执行器的驱动确认。这与调度器无关，它还没有收到这条更新。',
      ),
      notes: both(
        'A common misconception: “the scheduler acknowledges to the executor”. Ask who sent this one.',
        '常见误解：“调度器向执行器确认”。提问：这一条是谁发的？',
      ),
    },
    {
      moment: arrived('ACKNOWLEDGE', { from: 'driver:batch' }),
      subjects: [lastRowOf(sent('statusUpdate')), CURRENT_ROW],
      title: both('Second acknowledgement: from the scheduler', '第二次确认：来自调度器'),
      text: both(
        'Once the scheduler’s statusUpdate() has returned, its driver sends ACKNOWLEDGE to the master, which will pass it on to the agent. The executor never sees it.',
        '调度器的 statusUpdate() 返回后，它的驱动向管理节点发送 ACKNOWLEDGE，管理节点再转给代理节点。执行器永远看不到它。',
      ),
      notes: both(
        'Trace the second loop with a finger: scheduler, master, agent. It ends there.',
        '用手指描出第二个回路：调度器、管理节点、代理节点。到此为止。',
      ),
    },
    {
      moment: taskStateSeenBy('TASK_RUNNING', 'master'),
      subjects: [
        lastRowOf(arrived('StatusUpdateMessage', { to: 'agent-1' })),
        lastRowOf(sent('StatusUpdateAcknowledgementMessage', { from: 'master' })),
        CURRENT_ROW,
      ],
      title: both('One update at a time', '一次只发一条更新'),
      text: both(
        'TASK_RUNNING reached the agent earlier, and was queued. The agent sends a task’s next update only after the scheduler has acknowledged the previous one.',
        'TASK_RUNNING 早已到达代理节点，却一直在排队。只有调度器确认了上一条，代理节点才会发送同一任务的下一条更新。',
      ),
      question: prediction({
        text: both(
          'This task is about to finish. When will the master free its CPU?',
          '这个任务即将完成。管理节点何时释放它的 CPU？',
        ),
        answers: [
          both('When the update reaches it', '更新到达管理节点时'),
          both('When batch acknowledges', 'batch 作出确认时'),
          both('When its executor exits', '执行器退出之后'),
        ],
        correct: 0,
        explanation: both('Freeing the CPU does not wait for the acknowledgement.', '释放 CPU 不必等待确认。'),
      }),
      notes: both(
        'Waiting keeps the order: only one update per task is in flight at any time.',
        '顺序靠等待保证：每个任务同一时刻只有一条更新在途中。',
      ),
    },
    {
      moment: taskStateSeenBy('TASK_FINISHED', 'master'),
      subjects: [CURRENT_ROW, highlight('agent', 'agent-1')],
      title: both('The resources are already free', '资源已经释放'),
      text: both(
        'The first task has finished. The master frees its resources as soon as this update arrives, before the scheduler has even seen it.',
        '第一个任务已完成。这条更新一到，管理节点就释放它的资源，此时调度器甚至还不知情。',
      ),
      notes: both(
        'A common misconception: “resources are free when the scheduler acknowledges”. Look at the cluster picture before you go on.',
        '常见误解：“调度器确认后资源才释放”。继续之前先看集群图。',
      ),
    },
    {
      moment: arrived('StatusUpdateAcknowledgementMessage', { from: 'master' }),
      subjects: [
        lastRowOf(sent('StatusUpdateMessage', { from: 'agent-1' })),
        lastRowOf(sent('ACKNOWLEDGE')),
        CURRENT_ROW,
      ],
      title: both('Only the task’s record had to wait', '等待确认的只是任务记录'),
      text: both(
        'Acknowledging the final state removes the task from the master and closes its update stream on the agent. Now, what if an update gets lost?',
        '终止状态得到确认后，管理节点删除任务记录，代理节点关闭它的更新流。那么，如果更新丢了会怎样？',
      ),
      task: {
        text: both('Drop the next update from the agent to the master.', '丢弃代理节点发给管理节点的下一条更新。'),
        hint: both(
          'Right-click or long-press the row in the dashed frame, and choose “{act}”.',
          '右键点击或长按虚线框中的 TASK_FINISHED，选择“{act}”。',
        ),
        event: userAction('loseNext', { from: 'agent-1', to: 'master', name: 'StatusUpdateMessage' }),
        solution: { do: 'loseNext', from: 'agent-1', to: 'master', name: 'StatusUpdateMessage' },
      },
      notes: both('Before you drop it, ask who will notice.', '丢失之前先提问：谁会发现？收集答案。'),
    },
    {
      moment: LOST_UPDATE,
      title: both('Lost on the way', '消息中途丢失'),
      text: both(
        'The second task has started, but its status update is lost. There is no error and no callback.',
        '第二个任务已经启动，但它的状态更新丢了。没有报错，也没有回调。',
      ),
      question: prediction({
        text: both('How will the scheduler find out?', '调度器会怎样得知？'),
        answers: [
          both('The master asks again', '管理节点去询问'),
          both('The agent resends', '代理节点重发'),
          both('The executor resends', '执行器重发'),
        ],
        correct: 1,
        explanation: both('It got no acknowledgement.', '它没有收到确认。'),
      }),
      notes: both(
        'Pause for a moment. Ten seconds of virtual time pass before anything happens.',
        '让沉默停留片刻。虚拟时间过去十秒后才会有动静。',
      ),
    },
    {
      moment: taskStateSeenBy('TASK_RUNNING', 'master', { task: 'second' }),
      subjects: [lastRowOf(sent('RunTaskMessage', { from: 'master' })), lastRowOf(LOST_UPDATE), CURRENT_ROW],
      title: both('Late, but not lost', '迟到，但没有丢'),
      text: both('{elapsed} later the agent has sent it again.', '{elapsed}后，代理节点重发了这条更新。'),
      task: {
        text: both('Drop the master’s next launch.', '丢弃管理节点发给代理节点的下一条启动消息。'),
        hint: both(
          'Right-click or long-press the row in the dashed frame, and choose “{act}”.',
          '右键点击或长按虚线框中的 RunTaskMessage，选择“{act}”。',
        ),
        event: userAction('loseNext', { from: 'master', to: 'agent-1', name: 'RunTaskMessage' }),
        solution: { do: 'loseNext', from: 'master', to: 'agent-1', name: 'RunTaskMessage' },
      },
      notes: both(
        'A common misconception: “messages are reliable”. Only status updates are retried. Ask what happens to a launch.',
        '常见误解：“消息是可靠的”。关于任务的消息中只有这一种是。提问：启动消息丢了会怎样？',
      ),
    },
    {
      // The last record of the master's handling of the ACCEPT. Until then, the cluster still shows the offer.
      moment: sent('resume'),
      subjects: [
        lastRowOf(sent('ACCEPT')),
        lastRowOf({ type: 'lost', where: { name: 'RunTaskMessage' } }),
        highlight('agent', 'agent-1'),
      ],
      title: both('The launch is lost', '启动消息丢了'),
      text: both(
        'The third task’s RunTaskMessage is lost, and nobody resends a launch. The scheduler waits for an update that will never come. All it can do is ask.',
        '第三个任务的 RunTaskMessage 丢了，而启动消息不会重发。调度器在等一条永远不会来的更新，它唯一能做的就是主动询问。',
      ),
      task: {
        text: both('Make the scheduler reconcile its tasks.', '让调度器核对任务状态。'),
        event: arrived('RECONCILE', { from: 'driver:batch' }),
        solution: { do: 'reconcile', framework: 'batch' },
      },
      notes: both(
        'No timer is running for this task anywhere. Search for one if nobody believes it.',
        '没有任何地方为这个任务设定时器：若有人不信，可以找找看。',
      ),
    },
    {
      moment: taskStateSeenBy('TASK_STAGING', 'scheduler'),
      subjects: [lastRowOf(sent('RECONCILE')), lastRowOf(sent('StatusUpdateMessage'))],
      title: both('The master only knows what it sent', '管理节点只知道自己发过什么'),
      text: both(
        'The answer is TASK_STAGING: the master has sent the task to its agent, and never learned that the message was lost.',
        '答复是 TASK_STAGING：管理节点已把任务发往代理节点，却不知道这条消息已经丢失。',
      ),
      question: {
        text: both('Which of these gets the work done?', '哪种做法能让这项工作运行起来？'),
        answers: [
          {
            text: both('Wait, and reconcile once more', '稍等片刻，再核对一次'),
            explanation: both(
              'Still staging a minute later: the master repeats what it believes.',
              '一分钟后仍是待启动：管理节点只会重复它所知道的。',
            ),
            actions: [{ do: 'reconcile', framework: 'batch' }],
            delayMs: 60_000,
            moment: taskStateSeenBy('TASK_STAGING', 'scheduler'),
          },
          {
            text: both('Kill it and launch another', '终止它，另启动一个'),
            correct: true,
            explanation: both(
              'The new task, “again”, is running. The agent ignored the kill, because it had no task of batch at that time. So the master still counts a CPU for “third”.',
              '新任务 again 已在运行。终止指令到达时，代理节点上没有 batch 的任务，于是指令被忽略，管理节点仍为 third 记着一个 CPU。',
            ),
            actions: [
              { do: 'killTask', framework: 'batch', task: 'third' },
              { do: 'submitTasks', framework: 'batch', tasks: [{ id: 'again', cpus: 1, mem: 64, runMs: null }] },
            ],
            moment: taskStateSeenBy('TASK_RUNNING', 'scheduler', { task: 'again' }),
            subjects: [lastRowOf(sent('KillTaskMessage')), CURRENT_ROW, highlight('agent', 'agent-1')],
          },
        ],
      },
      notes: both(
        'The answer is true but useless. Ask what a scheduler should do: time out, kill the task and try again.',
        '回答是诚实的，却没有用处。提问：调度器该怎么办？设时限，超时后终止并重试。',
      ),
    },
  ],
  takeaways: [
    both(
      'An update is acknowledged twice: by the agent to the executor, and by the scheduler to the agent.',
      '一条更新有两次确认：代理节点向执行器确认，调度器向代理节点确认。',
    ),
    both(
      'A lost update is only late: the agent keeps resending it, at growing intervals of up to 10 minutes.',
      '丢失的更新只是迟到：代理节点会一直重发，间隔逐渐增大，最长 10 分钟。',
    ),
    both(
      'Nobody resends a lost launch. A scheduler needs its own timeout.',
      '丢失的启动消息没有人重发，调度器必须自己设置超时。',
    ),
  ],
  review: [
    {
      text: both(
        'Who acknowledges a status update to the executor, and what does that prove?',
        '谁向执行器确认状态更新？这说明什么？',
      ),
      explanation: both(
        'The agent, once it has stored the update. It does not mean that the scheduler has seen it.',
        '代理节点，在保存更新之后。这不表示调度器已经知道。',
      ),
    },
    {
      text: both(
        'A task has finished. When are its resources freed, and when does the master forget the task?',
        '任务结束了。资源何时释放？管理节点何时删除任务记录？',
      ),
      explanation: both(
        'The resources are freed when the master gets the final update. The task is removed only after the scheduler has acknowledged it.',
        '管理节点得知结束时资源即释放，早于任何确认；记录要等调度器确认后才删除。',
      ),
    },
    {
      text: both(
        'One status update and one launch are lost. Which of them is sent again, by whom, and when?',
        '一条状态更新和一条启动消息丢失。哪一条会重发？由谁、何时重发？',
      ),
      explanation: both(
        'The update, by the agent, after ten seconds and then at growing intervals. The launch is never sent again: the scheduler must ask (reconcile).',
        '状态更新由代理节点重发，十秒后开始，间隔逐次加长。启动消息不会重发：调度器必须询问（核对）。',
      ),
    },
  ],
})
