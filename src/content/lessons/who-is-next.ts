import type { Lesson, LessonEvent } from '#model/lesson.ts'
import { TWO_FRAMEWORKS } from '../scenarios/two-frameworks.ts'
import { acted, arrived, both, sent, told } from './events.ts'

const { untilMs: _, ...paper } = TWO_FRAMEWORKS

function granted(framework: string): LessonEvent {
  return arrived('ResourceOffersMessage', { to: `driver:${framework}` })
}

/** The example of the paper on dominant resource fairness, then weights. Source: docs/reference/mesos.md#fair-shares, #allocator-examples. */
export const WHO_IS_NEXT: Lesson = {
  id: 'who-is-next',
  title: both('Who is next', '轮到谁'),
  question: both('Who is offered the free resources?', '空闲资源先向谁发出邀约？'),
  summary: both("DRF with the paper's example, ties and weights.", 'DRF：论文中的例子、平局与权重。'),
  faces: [5],
  view: {
    figure: 'overview',
    hidden: ['client'],
    folded: { 'memory-hungry': true, 'cpu-hungry': true, executor: true },
  },
  opensAt: arrived('addSlave'),
  scenario: { ...paper, title: both('Lesson 3: who is next', '第 3 课：轮到谁') },
  steps: [
    {
      ...told(
        null,
        both('9 CPUs, 18 GB, two frameworks', '9 个 CPU、18 GB、两个框架'),
        both(
          'This is the example of the paper that introduced Dominant Resource Fairness (DRF). memory-hungry, in role A, runs tasks of 1 CPU and 4 GB; cpu-hungry, in role B, tasks of 3 CPUs and 1 GB. Both have more tasks than fit. How would you share the agent?',
          '这是提出主导资源公平（DRF）的论文中的例子。角色 A 的 memory-hungry 每个任务需要 1 个 CPU 和 4 GB 内存；角色 B 的 cpu-hungry 每个任务需要 3 个 CPU 和 1 GB。两者的任务都多得放不下。你会怎么分？',
        ),
      ),
      subject: { kind: 'agent', id: 'agent-1' },
      depth: 2,
    },
    {
      ...told(
        granted('memory-hungry'),
        both('The name breaks the tie', '平局由名字决定'),
        both(
          "Neither holds anything, so both have a dominant share of 0\u00a0%, and neither has had an offer yet. The role's name decides: A comes before B. The offer is the whole agent, not a slice for one task; fairness emerges over many offers.",
          '双方都还没有资源，主导份额都是 0%，也都没有收到过邀约。于是由角色名决定：A 排在 B 之前。邀约包含整个代理节点，而不是一个任务的量；公平是在多次邀约中逐渐形成的。',
        ),
      ),
      subject: { kind: 'share', id: 'memory-hungry' },
    },
    {
      ...told(
        granted('cpu-hungry'),
        both('The lower share goes next', '份额低的先得到邀约'),
        both(
          'memory-hungry now uses 4 of 18 GB (22\u00a0%) and 1 of 9 CPUs (11\u00a0%), so memory is its dominant resource. cpu-hungry uses nothing, and gets this offer.',
          'memory-hungry 现在用了 18 GB 中的 4 GB（22%）和 9 个 CPU 中的 1 个（11%），所以内存是它的主导资源。cpu-hungry 还没有使用资源，这份邀约归它。',
        ),
      ),
      subject: { kind: 'share', id: 'cpu-hungry' },
    },
    {
      ...told(
        granted('memory-hungry'),
        both('3 CPUs outweigh 4 GB', '3 个 CPU 比 4 GB 占比更大'),
        both(
          'cpu-hungry uses 3 of 9 CPUs: 33\u00a0%. That is more than the 22\u00a0% of memory-hungry, which therefore gets this offer.',
          'cpu-hungry 用了 9 个 CPU 中的 3 个，即 33%，高于 memory-hungry 的 22%，所以这份邀约归 memory-hungry。',
        ),
      ),
      subject: { kind: 'share', id: 'memory-hungry' },
    },
    {
      ...told(
        granted('cpu-hungry'),
        both('They take turns', '双方轮流'),
        both(
          'Two tasks of 4 GB are 44\u00a0% of the memory, so cpu-hungry is lower again with 33\u00a0%. Only the shares at the moment of the allocation decide.',
          '两个 4 GB 的任务占内存的 44%，于是 33% 的 cpu-hungry 又成了较低的一方。起决定作用的只是分配那一刻的份额。',
        ),
      ),
      subject: { kind: 'share', id: 'cpu-hungry' },
    },
    {
      ...told(
        { type: 'allocation', where: { 'grants.0.framework': 'cpu-hungry', 'grants.0.resources': 'mem:4096*' } },
        both('Three tasks and two', '三个任务对两个任务'),
        both(
          "Three tasks of memory-hungry, two of cpu-hungry: 12 of 18 GB and 6 of 9 CPUs, two thirds each. That is the paper's answer. All nine CPUs are used; what is left, 4 GB, is still offered in turn, and declined.",
          'memory-hungry 三个任务，cpu-hungry 两个：18 GB 中的 12 GB，9 个 CPU 中的 6 个，各占三分之二。这正是论文的答案。九个 CPU 都用完了；剩下的 4 GB 仍轮流出现在发给双方的邀约里，又都被拒绝。',
        ),
      ),
      subject: { kind: 'agent', id: 'agent-1' },
    },
    {
      ...told(
        { type: 'allocation', where: { trigger: 'batch', 'grants.0.framework': 'memory-hungry' } },
        both('Roles can have weights', '角色可以有权重'),
        both(
          "A role's share is divided by its weight before the shares are compared. With weight 2, a role can use twice as much as another before it loses its turn.",
          '比较之前，角色的份额要先除以它的权重。权重为 2 的角色，可以用到别人两倍的资源才轮到别人。',
        ),
      ),
      subject: { kind: 'share', id: 'cpu-hungry' },
      goal: {
        text: both('Give role B the weight 2.', '把角色 B 的权重设为 2。'),
        hint: both(
          'An operator sets weights at the master. Without one, every role has the weight 1.',
          '权重由运维人员在管理节点上设置。未设置时，每个角色的权重都是 1。',
        ),
        event: acted('setWeight', { role: 'B', weight: 2 }),
        solution: { do: 'setWeight', role: 'B', weight: 2 },
      },
    },
    {
      ...told(
        { type: 'allocation', where: { trigger: 'batch' } },
        both('A weight takes nothing away', '权重不会收回资源'),
        both(
          "B's 67\u00a0% now count as 33\u00a0%, but A keeps its tasks: Mesos only shares what is free. The weight shows its effect once there is more room.",
          'B 的 67% 现在按 33% 计算，但 A 的任务照常运行：Mesos 只分配空闲资源。有了新的空间，权重才会起作用。',
        ),
      ),
      subject: { kind: 'share', id: 'cpu-hungry' },
      goal: {
        text: both('Add a second agent like the first.', '再增加一个同样的代理节点。'),
        hint: both('The form has the 9 CPUs and 18 GB already.', '表单中已填好 9 个 CPU 和 18 GB 内存。'),
        event: acted('addAgent', { 'agent.resources': 'cpus:9;mem:18432*' }),
        solution: { do: 'addAgent', agent: { id: 'agent-2', resources: 'cpus:9;mem:18432' } },
      },
    },
    {
      ...told(
        sent('ResourceOffersMessage', { to: 'driver:cpu-hungry', 'body.offers.*.resources': 'cpus:9*' }),
        both('B goes first', 'B 排在前面'),
        both(
          'The cluster has doubled, so each uses 33\u00a0%. Divided by its weight, B has 17\u00a0%, and is offered the whole new agent. Free play: change weights, add agents, and predict who gets the next offer.',
          '集群扩大了一倍，双方各占 33%。除以权重后 B 只有 17%，于是整个新代理节点的邀约都归它。自由操作：修改权重、增加代理节点，并预测下一份邀约归谁。',
        ),
      ),
      subject: { kind: 'share', id: 'cpu-hungry' },
    },
  ],
}
