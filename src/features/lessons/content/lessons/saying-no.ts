import { arrived, filterInstalled, periodicAllocation, sent } from './events.ts'
import { both, CURRENT_ROW, highlight, lastRowOf, lesson, prediction } from './parts.ts'

/** Declines of 5 s and 120 s, revive and suppress. Source: docs/reference/mesos.md#filters, #misconceptions; docs/reference/marathon.md#rest-interface. */
export const SAYING_NO = lesson({
  id: 'saying-no',
  title: both('Saying no', '拒绝邀约'),
  subtitle: both('What does declining an offer cost?', '拒绝一份邀约，代价是什么？'),
  summary: both('Declines, filters, suppress and revive.', '拒绝、过滤器、暂停与重新请求邀约。'),
  scenario: {
    version: 1,
    title: both('Lesson: saying no', '课程：拒绝邀约'),
    seed: 2,
    agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;disk:10240;ports:[31000-32000]' }],
    frameworks: [
      { id: 'batch', kind: 'batch', role: 'batch' },
      { id: 'marathon', kind: 'marathon', startAtMs: 30_000 },
    ],
  },
  // Each part pauses the run at its `moment`, which is sought after the previous part, and points at its `subjects`.
  parts: [
    {
      moment: arrived('addSlave'),
      subjects: [highlight('agent', 'agent-1')],
      title: both('A framework with nothing to run', '没有任务的框架'),
      text: both(
        'There is one idle agent, and a small framework called batch that has no tasks. What will it do with an offer, and what does that cost?',
        '这里有一个空闲的代理节点，还有一个没有任务的小框架 batch。它会怎么处理邀约？代价又是什么？',
      ),
      notes: both(
        'Ask for a show of hands: does declining cost anything? Remember the count for the end.',
        '举手表决：拒绝有没有代价？记下人数，最后再看。',
      ),
    },
    {
      moment: sent('resourceOffers'),
      subjects: [CURRENT_ROW, highlight('agent', 'agent-1')],
      title: both('The whole agent is offered', '整个代理节点都在一份邀约里'),
      text: both(
        'A new agent triggers an allocation right away, and all of it is offered to batch. While an offer is outstanding, no other framework can be offered these resources.',
        '新的代理节点会立即触发一次分配，它的全部资源都提供给了 batch。邀约未答复期间，这些资源不会再给其他框架。',
      ),
      question: prediction({
        text: both(
          'batch will decline, and nobody else wants the agent. When does batch get its next offer?',
          'batch 会拒绝，也没有别人要这个代理节点。batch 何时收到下一份邀约？',
        ),
        answers: [
          both('Within a second', '一秒之内'),
          both('When it has a task', '等它有了任务'),
          both('In 5 to 6 seconds', '5 到 6 秒之后'),
        ],
        correct: 2,
        judgedAt: 5,
        explanation: both('Its decline set a filter.', '它的拒绝设置了过滤器。'),
      }),
      notes: both(
        'All four CPUs are in this one offer, although nobody knows whether they are needed. Point at the hatched bars of the agent.',
        '四个 CPU 全在这一份邀约里，尽管没人知道是否用得上。指出代理节点上带斜线的部分。',
      ),
    },
    {
      moment: filterInstalled('batch'),
      subjects: [lastRowOf(sent('DECLINE')), lastRowOf(filterInstalled('batch'))],
      title: both('Declining is not free', '拒绝是有代价的'),
      text: both(
        'batch declines without a timeout, so Mesos applies its default: a filter that hides these resources from this framework for 5 seconds.',
        'batch 拒绝时没有指定时长，于是 Mesos 使用默认值：设置一个过滤器，5 秒内不再把这些资源提供给它。',
      ),
      notes: both(
        'A common misconception: “declining is free”. The price is five seconds without this agent.',
        '常见误解：“拒绝没有代价”。代价是五秒内得不到这个代理节点。',
      ),
    },
    {
      moment: periodicAllocation({ 'refusals.0.reason': 'Filtered' }),
      subjects: [lastRowOf(filterInstalled('batch')), highlight('agent', 'agent-1')],
      title: both('The agent stays idle', '代理节点一直空闲'),
      text: both(
        'The allocator runs once a second, and has just run again. Yet no offer follows the filter in the diagram: batch is skipped, although nobody else wants the agent.',
        '分配器每秒运行一次，刚才又运行了一次。但图中过滤器之后没有新的邀约：即使没有别人要这个代理节点，batch 也被跳过了。',
      ),
      notes: both(
        'Ask what would happen if batch got a task right now. It would wait for the filter to expire.',
        '提问：如果 batch 现在有了任务会怎样？它得等过滤器到期。',
      ),
    },
    {
      moment: sent('resourceOffers'),
      subjects: [lastRowOf(filterInstalled('batch')), CURRENT_ROW],
      title: both('The wait is longer than 5 seconds', '等待不止 5 秒'),
      text: both(
        'The next offer arrives about half a second late. The filter expired between two allocations, and nothing is offered until the next one.',
        '下一份邀约晚到了大约半秒。过滤器在两次分配之间到期，而下一次分配之前不会发出邀约。',
      ),
      notes: both(
        'Let someone work it out: when did the filter expire, and when was the next allocation? The difference is wasted time.',
        '请人计算：过滤器何时结束，下一个周期何时开始？这段差值是白等的。',
      ),
    },
    {
      moment: filterInstalled('batch'),
      subjects: [lastRowOf(sent('DECLINE')), lastRowOf(filterInstalled('batch'))],
      title: both('What if work arrives now?', '如果现在来了任务呢？'),
      text: both(
        'batch declines for another 5 seconds. Three things bring the agent back: the filter expires, more becomes free there than batch declined, or batch revives, which clears its filters.',
        'batch 又拒绝了 5 秒。三种情况会让邀约再来：过滤器到期；节点上的空闲资源比拒绝时更多；或者 batch 重新请求邀约，从而清除自己的过滤器。',
      ),
      task: {
        text: both('Make batch revive its offers.', '让 batch 重新请求邀约。'),
        event: arrived('REVIVE', { from: 'driver:batch' }),
        solution: { do: 'revive', framework: 'batch' },
      },
      notes: both(
        'Virtual time stands still while you talk, so there is no hurry to revive.',
        '倒计时走的是虚拟时间：重新请求邀约之前可以从容讲解。',
      ),
    },
    {
      moment: filterInstalled('batch'),
      subjects: [lastRowOf(sent('REVIVE')), lastRowOf(sent('ResourceOffersMessage')), lastRowOf(sent('DECLINE'))],
      title: both('A REVIVE call works immediately', 'REVIVE 调用立即生效'),
      text: both(
        'REVIVE triggers its own allocation: this offer came and was declined within {elapsed}. Marathon often asks with UPDATE_FRAMEWORK instead, which waits for the next allocation round. An idle framework should stop its offers altogether.',
        'REVIVE 会单独触发一次分配：这份邀约从发出到被拒绝只用了 {elapsed}。Marathon 常改用 UPDATE_FRAMEWORK 请求邀约，那就要等下一轮分配。没有任务的框架，最好干脆暂停接收邀约。',
      ),
      task: {
        text: both('Make batch suppress its offers.', '让 batch 暂停接收邀约。'),
        event: arrived('SUPPRESS', { from: 'driver:batch' }),
        solution: { do: 'suppress', framework: 'batch' },
      },
      notes: both(
        'Compare the two waits: almost six seconds for the filter, milliseconds after reviving.',
        '比较两次等待：靠过滤器六秒，靠重新请求邀约只要几毫秒。',
      ),
    },
    {
      moment: periodicAllocation({ 'refusals.0.reason': 'Suppressed' }),
      title: both('No more offers', '不再有邀约'),
      text: both(
        'From now on the allocator skips batch until it revives. That saves the master work and leaves the resources to other frameworks.',
        '从现在起，分配器会跳过 batch，直到它重新请求邀约。这既减轻了管理节点的负担，也把资源留给了其他框架。',
      ),
      notes: both(
        'Suppressing is not a long filter: it never expires, and it also covers agents that join later.',
        '暂停接收不是更长的过滤器：它没有期限，对以后加入的代理节点同样有效。',
      ),
    },
    {
      moment: filterInstalled('marathon'),
      subjects: [lastRowOf(sent('DECLINE')), lastRowOf(filterInstalled('marathon')), highlight('agent', 'agent-1')],
      title: both('Marathon declines for two minutes', 'Marathon 一次拒绝两分钟'),
      text: both(
        'Marathon has joined. It declines what it cannot use for 120 seconds instead of 5. So how does an app ever get an offer?',
        'Marathon 加入了。用不上的资源它一拒就是 120 秒，而不是 5 秒。那么应用怎样才能得到邀约？',
      ),
      task: {
        text: both('Submit an app that keeps running.', '提交一个持续运行的应用。'),
        hint: both('Leave one of the agent’s 4 CPUs for batch.', '代理节点有 4 个 CPU，请给 batch 留一个。'),
        event: sent('201', { from: 'marathon' }),
        solution: {
          do: 'submitApp',
          framework: 'marathon',
          app: { id: '/web', cmd: 'sleep infinity', cpus: 1, mem: 128 },
        },
      },
      notes: both(
        'Two minutes, and by design: Marathon serves many apps that rarely change. Ask what an impatient operator would see.',
        '两分钟是有意设计的：Marathon 管理的应用很少变化。提问：着急的运维人员会看到什么？',
      ),
    },
    {
      // The master sends itself `resume` to continue with Marathon's ACCEPT (master.cpp: _accept).
      moment: sent('resume'),
      subjects: [lastRowOf({ ...sent('UPDATE_FRAMEWORK'), nth: 2 }), lastRowOf(sent('REVIVE'))],
      title: both('The filter is gone', '过滤器已被清除'),
      text: both(
        '{app} gets its offer after {elapsed}, not 120. Marathon had just started, and its first request left the filter in place. Its follow-up REVIVE, 10 seconds later, cleared it.',
        '{app} 等了 {elapsed}就得到邀约，而不是 120 秒。Marathon 刚启动，第一次请求没有清除过滤器；10 秒后它补发 REVIVE，才将其清除。',
      ),
      question: prediction({
        text: both(
          'Now batch gets a task. It does nothing but wait for offers. What happens to the task?',
          '现在 batch 有了一个任务。它只是等待邀约，别的什么都不做。这个任务会怎样？',
        ),
        answers: [
          both('It is never launched', '它一直不会启动'),
          both('It starts in a second', '它在一秒之内启动'),
          both('It starts in 5 seconds', '它在 5 秒之后启动'),
        ],
        correct: 0,
        experiment: {
          actions: [{ do: 'submitTasks', framework: 'batch', tasks: [{ id: 'job', cpus: 1, mem: 64, runMs: null }] }],
          moment: { afterMs: 10_000 },
          subjects: [lastRowOf(sent('SUPPRESS', { from: 'driver:batch' })), CURRENT_ROW, highlight('agent', 'agent-1')],
        },
        explanation: both(
          'batch is still suppressed, and the master knows nothing of its task. A scheduler that suppresses must also revive.',
          'batch 仍暂停接收邀约，而管理节点不知道它有任务。暂停接收的调度器，必须自己重新请求邀约。',
        ),
      }),
      notes: both(
        'Come back to the show of hands. Then ask why Marathon needs no such help: it suppresses and revives by itself.',
        '回到开头的表决。然后提问：Marathon 为什么不需要这样的操作？它会自己暂停和重新请求邀约。',
      ),
    },
  ],
  takeaways: [
    both(
      'A decline hides those resources from the framework: for 5 seconds by default, for 2 minutes in Marathon. A larger offer passes the filter.',
      '拒绝之后，框架暂时得不到这些资源：默认 5 秒，Marathon 是 2 分钟。更大的邀约不受过滤器限制。',
    ),
    both(
      'SUPPRESS stops all offers. REVIVE brings them back and clears the filters.',
      'SUPPRESS 停止所有邀约；REVIVE 重新请求邀约并清除过滤器。',
    ),
  ],
  next: { setting: 'declineFor', challenge: 'endless-no' },
  review: [
    {
      text: both(
        'A framework declines an offer without a timeout. What happens for the next five seconds, and to whom?',
        '框架拒绝了邀约，没有指定时间。接下来五秒会怎样？对谁有影响？',
      ),
      explanation: both(
        'The declined resources of that agent are not offered to that framework and role. Others may get them.',
        '不再向这个框架和角色发出含有该代理节点这些资源的邀约。其他框架可以得到它们。',
      ),
    },
    {
      text: both(
        'The filter lasts five seconds. Why did the offer take longer to come back?',
        '过滤器只有五秒，为什么邀约过了更久才回来？',
      ),
      explanation: both(
        'The filter expired between two allocations. They run once a second, and nothing is offered before the next one.',
        '过滤器在两个分配周期之间到期，下一个周期之前不会发出邀约，而周期每秒一次。',
      ),
    },
    {
      text: both(
        'What are the two effects of REVIVE? What does SUPPRESS do that a decline does not?',
        'REVIVE 有哪两个作用？SUPPRESS 做了哪件拒绝做不到的事？',
      ),
      explanation: both(
        'REVIVE clears the filters and triggers an allocation right away. SUPPRESS excludes the role from every allocation until it revives.',
        'REVIVE 清除过滤器，并请求邀约，立即触发一次分配。SUPPRESS 让角色不再参加任何分配，没有期限，直到重新请求邀约。',
      ),
    },
  ],
})
