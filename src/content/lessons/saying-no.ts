import type { Lesson } from '#model/lesson/document.ts'
import { arrived, both, filtered, sent, task } from './events.ts'

/** Declines of 5 s and 120 s, revive and suppress. Source: docs/reference/mesos.md#filters, #misconceptions; docs/reference/marathon.md#rest-interface. */
export const SAYING_NO: Lesson = {
  version: 1,
  kind: 'lesson',
  id: 'saying-no',
  title: both('Saying no', '拒绝邀约'),
  subtitle: both('What does a no cost?', '拒绝一份邀约，代价是什么？'),
  summary: both('Declines, filters, suppress and revive.', '拒绝、过滤器、暂停与重新接收邀约。'),
  scenario: {
    version: 1,
    title: both('Lesson 2: saying no', '第 2 课：拒绝邀约'),
    seed: 2,
    agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;disk:10240;ports:[31000-32000]' }],
    frameworks: [
      { id: 'batch', kind: 'batch', role: 'batch' },
      { id: 'marathon', kind: 'marathon', startAtMs: 30_000 },
    ],
  },
  view: { figure: 'sequence', folded: { batch: true, marathon: true, executor: true } },
  parts: [
    {
      moment: arrived('FrameworkRegisteredMessage'),
      view: { depth: 2 },
      title: both('A framework without work.', '一个没有任务的框架。'),
      text: both(
        'One agent, and a small framework called batch that has nothing to run. What does it do with an offer, and what does its answer cost?',
        '一个代理节点，和一个名为 batch、没有任务可运行的小框架。它会如何处理邀约？它的回答又有什么代价？',
      ),
      notes: both(
        'Ask for a show of hands: does saying no cost anything? Keep the count for the end.',
        '举手表决：拒绝有没有代价？记下人数，最后再看。',
      ),
    },
    {
      moment: arrived('ResourceOffersMessage', { to: 'driver:batch' }),
      title: both('The whole agent is offered.', '整个代理节点的资源都在一份邀约里。'),
      text: both(
        'The agent has registered, and that triggers an allocation run at once. All of it is offered to batch. While an offer is out, nobody else can be offered these resources.',
        '代理节点注册后立即触发一次分配，它的全部资源都在发给 batch 的邀约里。邀约未决期间，这些资源不会再发给别人。',
      ),
      notes: both(
        'All four CPUs are in this one offer, though nobody knows whether they are wanted. Show the bar in the gutter.',
        '四个 CPU 全在这一份邀约里，虽然没人知道是否需要。指出竖条。',
      ),
    },
    {
      moment: filtered('batch'),
      title: both('Declining is not free.', '拒绝并不是没有代价的。'),
      text: both(
        'The framework declines and names no time. Mesos then takes its default: for 5 seconds these resources of this agent are hidden from this framework. See the filter beside the allocator.',
        '框架拒绝了邀约，没有指定时间。Mesos 于是取默认值：5 秒之内，不再向该框架发出含有这些资源的邀约。请看分配器旁的过滤器。',
      ),
      notes: both(
        'Wrong idea 4: “declining is free”. The dashed bar with the countdown is the price.',
        '错误想法 4：“拒绝没有代价”。带倒计时的虚线竖条就是代价。',
      ),
    },
    {
      moment: { type: 'allocation', where: { trigger: 'batch', 'refusals.0.reason': 'Filtered' } },
      title: both('The next run passes it over.', '下一个分配周期跳过了它。'),
      text: both(
        'Once a second the allocator looks again. Nobody else wants the agent, it lies idle, and still batch gets nothing: the check that refused is called Filtered.',
        '分配器每秒检查一次。没有别人要这个代理节点，它空闲着，但 batch 仍然一无所得：起作用的检查叫做 Filtered（被过滤）。',
      ),
      notes: both(
        'Select the allocation record: the inspector lists who was refused and why.',
        '选中分配记录：详情里会列出谁被拒绝以及原因。',
      ),
    },
    {
      moment: arrived('ResourceOffersMessage', { to: 'driver:batch' }),
      title: both('Five seconds become six.', '五秒变成了六秒。'),
      text: both(
        'The filter ended between two runs, and nothing is offered again before the next run of the allocator. batch has nothing to run still, so it will decline again.',
        '过滤器在两个周期之间到期，而分配器要到下一个周期才会再次发出邀约。batch 仍然没有任务，所以它会再次拒绝。',
      ),
      notes: both(
        'Let somebody compute it: when did the filter end, when was the next run? The difference was waited for nothing.',
        '请人计算：过滤器何时结束，下一个周期何时开始？这段差值是白等的。',
      ),
    },
    {
      moment: filtered('batch'),
      title: both('Who changed their mind?', '谁改变主意了？'),
      text: both(
        'Another filter of 5 seconds. A scheduler that gets work in the meantime need not wait: it can revive. That clears its filters and asks for offers.',
        '又是一个 5 秒的过滤器。如果调度器此时有了任务，不必等待：它可以重新接收邀约，这会清除它的过滤器并重新请求邀约。',
      ),
      task: {
        text: both('Make batch revive its offers before the filter ends.', '在过滤器到期之前，让 batch 重新接收邀约。'),
        hint: both("The menu of batch's column has “{act}”.", '在 batch 那一列的菜单中选择“{act}”。'),
        event: arrived('REVIVE', { from: 'driver:batch' }),
        solution: { do: 'revive', framework: 'batch' },
      },
      notes: both(
        'The filter counts down while you speak only in virtual time: take all the time you need before you revive.',
        '倒计时走的是虚拟时间：重新接收邀约之前可以从容讲解。',
      ),
    },
    {
      moment: filtered('batch'),
      title: both('At once, not at the next second.', '立即，而不是等到下一秒。'),
      text: both(
        'Reviving triggers a run by itself, and the offer came within milliseconds. batch declined it again, of course. A framework that has nothing to do should rather say: no offers, please.',
        '重新接收邀约本身就会触发一次分配，邀约在几毫秒内就到了。当然，batch 又拒绝了。没有任务的框架最好说：请先不要发邀约。',
      ),
      task: {
        text: both('Make batch suppress its offers.', '让 batch 暂停接收邀约。'),
        hint: both('The same menu has “{act}”.', '同一个菜单中有“{act}”。'),
        event: arrived('SUPPRESS', { from: 'driver:batch' }),
        solution: { do: 'suppress', framework: 'batch' },
      },
      notes: both(
        'Compare the two waits: six seconds by the filter, milliseconds by reviving.',
        '比较两次等待：靠过滤器六秒，靠重新接收邀约只要几毫秒。',
      ),
    },
    {
      moment: { type: 'allocation', where: { trigger: 'batch', 'refusals.0.reason': 'Suppressed' } },
      title: both('Quiet.', '安静了。'),
      text: both(
        'From now on batch is left out of every run, filter or not, until it revives. That spares the master and leaves the resources to others.',
        '从现在起，无论有没有过滤器，每个分配周期都不再考虑 batch，直到它重新接收邀约。这减轻了管理节点的负担，也把资源留给了别人。',
      ),
      notes: both(
        'Suppressing is not a long filter: it has no end, and it covers agents that come later too.',
        '暂停接收不是更长的过滤器：它没有期限，对以后加入的代理节点同样有效。',
      ),
    },
    {
      moment: filtered('marathon'),
      title: both('Marathon says no for two minutes.', 'Marathon 一次拒绝两分钟。'),
      text: both(
        'Marathon has started. It declines what it cannot use for 120 seconds, not 5, and then suppresses its role by itself. How does an app ever get an offer?',
        'Marathon 启动了。它用不上的邀约一次拒绝 120 秒，而不是 5 秒，随后还会自行暂停接收邀约。那么应用怎样才能得到邀约呢？',
      ),
      task: {
        text: both('Submit an app to Marathon.', '向 Marathon 提交一个应用。'),
        hint: both(
          'The agent has 4 CPUs and 4 GB: anything that fits will do.',
          '代理节点有 4 个 CPU 和 4 GB 内存，放得下的都可以。',
        ),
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
      moment: arrived('ACCEPT', { from: 'driver:marathon' }),
      title: both('The filter is gone.', '过滤器不见了。'),
      text: both(
        'Long before the two minutes are over, Marathon has accepted an offer: with work to do it lifts its suppression, which clears its filters. Free play: decline, suppress and revive as you like, and watch the filters.',
        '两分钟远未过去，Marathon 就接受了邀约：有任务时它会重新接收邀约，过滤器随之清除。自由操作：随意暂停、重新接收，观察过滤器的变化。',
      ),
      question: {
        text: both(
          'batch has suppressed its offers, and now a task comes. What should it do?',
          'batch 暂停了接收邀约，这时来了一个任务。它应该怎么做？',
        ),
        answers: [
          {
            text: both('Wait for the next offer', '等待下一份邀约'),
            explanation: both(
              'No offer comes. A role that is suppressed is left out of every run, and the master does not know of the task.',
              '等不到邀约。暂停接收的角色不参加任何分配周期，而管理节点并不知道有这个任务。',
            ),
            actions: [{ do: 'submitTasks', framework: 'batch', tasks: [{ id: 'job', cpus: 1, mem: 64, runMs: null }] }],
            moment: { type: 'allocation', where: { trigger: 'batch', 'refusals.*.reason': 'Suppressed' } },
          },
          {
            text: both('Revive its offers', '重新接收邀约'),
            explanation: both(
              'An offer came within milliseconds, and the task runs. Whoever suppresses must also revive.',
              '邀约几毫秒内就到了，任务已在运行。暂停接收的框架，必须自己重新接收。',
            ),
            actions: [
              { do: 'submitTasks', framework: 'batch', tasks: [{ id: 'job', cpus: 1, mem: 64, runMs: null }] },
              { do: 'revive', framework: 'batch' },
            ],
            moment: task('TASK_RUNNING', 'scheduler', { task: 'job' }),
          },
        ],
      },
      notes: both(
        'Come back to the show of hands. In free play suppress Marathon first, then submit an app.',
        '回到开头的表决。自由操作时先让 Marathon 暂停接收邀约，再提交应用。',
      ),
    },
  ],
  review: [
    {
      text: both(
        'A framework declines an offer and names no time. What follows for the next five seconds, and for whom?',
        '框架拒绝了邀约，没有指定时间。接下来五秒会怎样？对谁有影响？',
      ),
      explanation: both(
        'The declined resources of that agent are not offered to that framework and role. Others may get them.',
        '不再向这个框架和角色发出含有该代理节点这些资源的邀约。其他框架可以得到它们。',
      ),
    },
    {
      text: both(
        'Why did the offer come back after six seconds, when the filter lasts five?',
        '过滤器只有五秒，为什么六秒后邀约才回来？',
      ),
      explanation: both(
        'The filter ended between two allocation runs. Nothing is offered before the next run, and there is one each second.',
        '过滤器在两个分配周期之间到期，下一个周期之前不会发出邀约，而周期每秒一次。',
      ),
    },
    {
      text: both(
        'What are the two effects of REVIVE? What does SUPPRESS do that a decline does not?',
        'REVIVE 有哪两个作用？SUPPRESS 做了哪件拒绝做不到的事？',
      ),
      explanation: both(
        'REVIVE clears the filters and asks for offers, which triggers a run at once. SUPPRESS leaves the role out of every run, without end, until it revives.',
        'REVIVE 清除过滤器，并请求邀约，立即触发一次分配。SUPPRESS 让角色不再参加任何分配，没有期限，直到重新接收邀约。',
      ),
    },
  ],
}
