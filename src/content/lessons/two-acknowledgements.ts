import type { Lesson } from '#model/lesson/document.ts'
import { acted, arrived, both, sent, task } from './events.ts'

/** Two loops of acknowledgement, lost news and a lost launch. Source: docs/reference/mesos.md#launch, #status-update-streams. */
export const TWO_ACKNOWLEDGEMENTS: Lesson = {
  version: 1,
  kind: 'lesson',
  id: 'two-acknowledgements',
  title: both('Two acknowledgements', '两次确认'),
  subtitle: both('What if a message gets lost?', '丢了一条消息会怎样？'),
  summary: both('How status travels, and what a lost message does.', '状态如何传递，丢失一条消息会怎样。'),
  scenario: {
    version: 1,
    title: both('Lesson 5: two acknowledgements', '第 5 课：两次确认'),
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
  view: { figure: 'sequence', hidden: ['client', 'allocator', 'observer'] },
  parts: [
    {
      moment: arrived('FrameworkRegisteredMessage'),
      view: { depth: 3 },
      title: both('Who confirms what to whom?', '谁向谁确认什么？'),
      text: both(
        'Three tasks will run, one after the other. This is the deepest view: every message on the wire, with the manager of status updates as a column of its own.',
        '三个任务将先后运行。这是最深的视图：协议中的每条消息，状态更新管理器单独成列。',
      ),
      notes: both(
        'Many columns: ask the audience to watch only the executor, the agent and the scheduler at first.',
        '列很多：请大家先只看执行器、代理节点和调度器。',
      ),
    },
    {
      moment: arrived('StatusUpdateMessage', { from: 'execdriver:first@agent-1' }),
      title: both('The executor reports.', '执行器上报。'),
      text: both(
        'The task is starting. The executor tells its agent and keeps a copy until the agent confirms.',
        '任务正在启动。执行器告诉它的代理节点，并保留一份副本，直到代理节点确认。',
      ),
      notes: both(
        'The executor may die now: what it has sent is kept, once the agent has it.',
        '执行器此时即使消失也没关系：代理节点收到的内容会保留。',
      ),
    },
    {
      moment: arrived('StatusUpdateAcknowledgementMessage', { to: 'execdriver:first@agent-1' }),
      title: both('The first loop is closed by the agent.', '第一轮确认：代理节点答复执行器。'),
      text: both(
        "The agent has stored the update and acknowledges it to the executor. The scheduler has not heard of it yet: this acknowledgement is not the scheduler's.",
        '代理节点保存更新后向执行器确认。此时调度器还一无所知：这个确认不是调度器发出的。',
      ),
      notes: both(
        'Wrong idea 6: “the scheduler acknowledges to the executor”. Ask who sent this one.',
        '错误想法 6：“调度器向执行器确认”。提问：这一条是谁发的？',
      ),
    },
    {
      moment: arrived('ACKNOWLEDGE', { from: 'driver:batch' }),
      title: both('The second loop begins at the scheduler.', '第二轮确认：从调度器开始。'),
      text: both(
        'The scheduler has processed the update and acknowledges it to the master, which passes that on to the agent. The executor never sees it.',
        '调度器处理完更新后向管理节点确认，管理节点再转给代理节点。执行器永远看不到它。',
      ),
      notes: both(
        'Trace the second loop with a finger: scheduler, master, agent. It ends there.',
        '用手指描出第二个回路：调度器、管理节点、代理节点。到此为止。',
      ),
    },
    {
      moment: sent('StatusUpdateMessage', { from: 'agent-1' }),
      title: both('One at a time.', '一次只有一个。'),
      text: both(
        'That the task is running was known to the agent all the while. It waited: the next update of a task leaves only when the one before is acknowledged by the scheduler.',
        '代理节点早就知道任务已在运行，但它一直在等：只有前一个更新得到调度器确认之后，同一任务的下一个更新才会发出。',
      ),
      notes: both(
        'Order is kept by waiting: one update per task is on the way at any time.',
        '顺序靠等待保证：每个任务同一时刻只有一条更新在途中。',
      ),
    },
    {
      moment: task('TASK_FINISHED', 'master'),
      title: both('Free already.', '资源已经释放。'),
      text: both(
        'The first task has ended. At this very moment the master frees its resources, before the scheduler has heard of it, let alone acknowledged.',
        '第一个任务结束了。就在这一刻，管理节点释放了它的资源，此时调度器还没有听说，更谈不上确认。',
      ),
      notes: both(
        'Wrong idea 7: “resources are free when the scheduler acknowledges”. Look at the cluster picture before you go on.',
        '错误想法 7：“调度器确认后资源才释放”。继续之前先看集群图。',
      ),
    },
    {
      moment: arrived('StatusUpdateAcknowledgementMessage', { from: 'master' }),
      title: both('Only the record waited.', '等待的只是记录。'),
      text: both(
        "The acknowledgement of a last state removes the task's record from the master and ends the stream of updates on the agent. Now, what if an update gets lost?",
        '对最终状态的确认让管理节点删除任务记录，并结束代理节点上的更新流。那么，如果一个更新丢了呢？',
      ),
      task: {
        text: both('Lose the next update from the agent to the master.', '让代理节点发给管理节点的下一个更新丢失。'),
        hint: both(
          'The menu of a status update on that way has “{act}”.',
          '在这个方向上任一状态更新的菜单中选择“{act}”。',
        ),
        event: acted('loseNext', { from: 'agent-1', name: 'StatusUpdateMessage' }),
        solution: { do: 'loseNext', from: 'agent-1', to: 'master', name: 'StatusUpdateMessage' },
      },
      notes: both('Ask before you lose it: who will notice? Collect answers.', '丢失之前先提问：谁会发现？收集答案。'),
    },
    {
      moment: { type: 'lost', where: { name: 'StatusUpdateMessage', from: 'agent-1' } },
      title: both('Lost on the way.', '半路丢失。'),
      text: both(
        'The second task runs, and nobody but the agent knows. No error, no callback. But the agent keeps the update and has armed a timer of ten seconds.',
        '第二个任务在运行，但除了代理节点没有人知道。没有错误，没有回调。不过代理节点保留着更新，并设了一个十秒的定时器。',
      ),
      notes: both(
        'Let the silence stand for a moment. Ten seconds of virtual time pass before anything happens.',
        '让沉默停留片刻。虚拟时间过去十秒后才会有动静。',
      ),
    },
    {
      moment: arrived('StatusUpdateMessage', { from: 'agent-1', to: 'master' }),
      title: both('Late, not lost.', '迟到，但没有丢。'),
      text: both(
        'Ten seconds later the agent has sent it again, and it would go on, at growing intervals of up to ten minutes. A launch has nobody who takes such care of it. Try one.',
        '十秒后代理节点重发了，而且还会继续，间隔逐渐加长，最长十分钟。启动消息却没有谁这样照看。试试看。',
      ),
      task: {
        text: both(
          'Lose the next launch from the master to the agent.',
          '让管理节点发给代理节点的下一个启动消息丢失。',
        ),
        hint: both('The menu of an earlier launch has “{act}”.', '在之前某条启动消息的菜单中选择“{act}”。'),
        event: acted('loseNext', { from: 'master', name: 'RunTaskMessage' }),
        solution: { do: 'loseNext', from: 'master', to: 'agent-1', name: 'RunTaskMessage' },
      },
      notes: both(
        'Wrong idea 8: “messages are reliable”. Of what is told about a task only this kind is. Ask what happens with a launch.',
        '错误想法 8：“消息是可靠的”。关于任务的消息中只有这一种是。提问：启动消息丢了会怎样？',
      ),
    },
    {
      moment: { type: 'lost', where: { name: 'RunTaskMessage' } },
      title: both('Silence.', '一片寂静。'),
      text: both(
        'The third task was accepted and booked, and its launch is gone. Nobody sends it again. The scheduler waits for news that cannot come; all it can do is ask.',
        '第三个任务已被接受并登记，但启动消息没了，也没有人会重发。调度器等待的消息永远不会来；它能做的只有询问。',
      ),
      task: {
        text: both('Make the scheduler ask: reconcile.', '让调度器询问：状态核对。'),
        hint: both("The menu of the scheduler's column has “{act}”.", '在调度器那一列的菜单中选择“{act}”。'),
        event: arrived('RECONCILE', { from: 'driver:batch' }),
        solution: { do: 'reconcile', framework: 'batch' },
      },
      notes: both(
        'No timer is armed anywhere for this task: search for one if nobody believes it.',
        '没有任何地方为这个任务设定时器：若有人不信，可以找找看。',
      ),
    },
    {
      moment: task('TASK_STAGING', 'scheduler'),
      title: both('The master says what it believes.', '管理节点只说它所相信的。'),
      text: both(
        'Staging: the master sent the launch and has heard nothing since. It never learned of the loss. A careful scheduler gives a launch a time limit, then kills the task and tries again; Marathon does. Free play: kill the third task, or lose other messages.',
        '答案是“待启动”：管理节点发出了启动消息，此后没有听到任何消息，也从不知道它丢了。谨慎的调度器会给启动设定时限，到时终止任务再试，Marathon 就是这样。自由操作：终止第三个任务，或弄丢别的消息。',
      ),
      question: {
        text: both(
          'The third task will never start. What should its scheduler do?',
          '第三个任务永远不会启动。它的调度器该怎么做？',
        ),
        answers: [
          {
            text: both('Ask once more', '再询问一次'),
            explanation: both(
              'Staging, as before. The master repeats what it believes, and nobody told it of the loss.',
              '还是“待启动”。管理节点只是重复它所相信的，没有人告诉过它消息丢了。',
            ),
            actions: [{ do: 'reconcile', framework: 'batch' }],
            moment: task('TASK_STAGING', 'scheduler'),
          },
          {
            text: both('Kill it, and launch another', '终止它，另启动一个'),
            explanation: both(
              'The new task runs. Of the old one nothing is heard, and its CPU stays booked: the agent never had a task to kill.',
              '新任务已在运行。旧任务没有任何回音，它的 CPU 仍被占着：代理节点上从来没有可终止的任务。',
            ),
            actions: [
              { do: 'killTask', framework: 'batch', task: 'third' },
              { do: 'submitTasks', framework: 'batch', tasks: [{ id: 'again', cpus: 1, mem: 64, runMs: null }] },
            ],
            moment: task('TASK_RUNNING', 'scheduler', { task: 'again' }),
          },
        ],
      },
      notes: both(
        'The answer is honest and useless. Ask what a scheduler should do with it: a time limit, then kill and try again.',
        '回答是诚实的，却没有用处。提问：调度器该怎么办？设时限，超时后终止并重试。',
      ),
    },
  ],
  review: [
    {
      text: both(
        'Who acknowledges a status update to the executor, and what does that prove?',
        '谁向执行器确认状态更新？这说明什么？',
      ),
      explanation: both(
        'The agent, once it has stored the update. It does not say that the scheduler has heard of it.',
        '代理节点，在保存更新之后。这不表示调度器已经知道。',
      ),
    },
    {
      text: both(
        'A task is finished. When are its resources free, and when does the master forget the task?',
        '任务结束了。资源何时释放？管理节点何时删除任务记录？',
      ),
      explanation: both(
        'The resources when the master hears of the end, before any acknowledgement; the record only when the scheduler has acknowledged.',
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
}
