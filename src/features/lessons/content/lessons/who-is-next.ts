import { TWO_FRAMEWORKS } from '#content/scenarios/two-frameworks.ts'
import { arrived, periodicAllocation, sent, userAction } from './events.ts'
import { both, CURRENT_ROW, highlight, lastRowOf, lesson, prediction } from './parts.ts'

const { untilMs: _, ...scenarioOfDrfPaper } = TWO_FRAMEWORKS
const BOTH_SHARES = [highlight('share', 'memory-hungry'), highlight('share', 'cpu-hungry')]

/** The example of the paper on dominant resource fairness, then weights. Source: docs/reference/mesos.md#fair-shares, #allocator-examples. */
export const WHO_IS_NEXT = lesson({
  id: 'who-is-next',
  title: both('Who is next', '轮到谁'),
  subtitle: both('Who gets offered the free resources?', '空闲资源先给谁？'),
  summary: both("DRF with the paper's example, ties and weights.", 'DRF：论文中的例子、平局与权重。'),
  scenario: { ...scenarioOfDrfPaper, title: both('Lesson: who is next', '课程：轮到谁') },
  // Each part pauses the run at its `moment`, which is sought after the previous part, and points at its `subjects`.
  parts: [
    {
      moment: arrived('addSlave'),
      subjects: [highlight('agent', 'agent-1')],
      title: both('9 CPUs, 18 GB, two frameworks', '9 个 CPU、18 GB、两个框架'),
      text: both(
        'A role is a group of frameworks. Each offer goes to the role whose largest share of any resource is lowest. Per task, memory-hungry (role A) needs 1 CPU and 4 GB, cpu-hungry (role B) 3 CPUs and 1 GB.',
        '角色是一组框架。每份邀约都给各项资源的最高占比最低的角色。memory-hungry（角色 A）每个任务要 1 个 CPU 和 4 GB；cpu-hungry（角色 B）要 3 个 CPU 和 1 GB。',
      ),
      question: prediction({
        text: both(
          'Both launch one task per offer. How many will each get?',
          '每份邀约只启动一个任务。两个框架各能运行几个？',
        ),
        answers: [
          both('2 for memory-hungry, 2 for cpu-hungry', 'memory-hungry 两个，cpu-hungry 两个'),
          both('3 for memory-hungry, 2 for cpu-hungry', 'memory-hungry 三个，cpu-hungry 两个'),
          both('4 for memory-hungry, 1 for cpu-hungry', 'memory-hungry 四个，cpu-hungry 一个'),
        ],
        correct: 1,
        judgedAt: 6,
        explanation: both(
          'Dominant Resource Fairness (DRF) evens out shares, not tasks.',
          '主导资源公平（DRF）拉平的是份额，不是任务数。',
        ),
      }),
      notes: both(
        'This is the example from the DRF paper. Both frameworks have more tasks than fit. Let everybody write down how many tasks each framework should get.',
        '这是 DRF 论文中的例子，两个框架的任务都多得放不下。请每个人写下两个框架各应得到多少任务。',
      ),
    },
    {
      moment: sent('resourceOffers', { to: 'memory-hungry' }),
      subjects: [CURRENT_ROW, ...BOTH_SHARES],
      title: both('The name breaks the tie', '份额相同，按名字排序'),
      text: both(
        'A role’s largest share is its dominant share. Both are at {share:memory-hungry}, and neither has had an offer yet, so the role’s name decides: A before B. The offer is the whole agent, not one task’s worth.',
        '这个最高占比叫主导份额。双方都是 {share:memory-hungry}，也都没收到过邀约，于是由角色名决定：A 在 B 之前。一份邀约包含节点的全部空闲资源，不按任务切分。',
      ),
      notes: both(
        'A common misconception: “DRF hands out task-sized slices”. The whole agent is offered, and the framework uses it for one task.',
        '常见误解：“DRF 按任务切分”。邀约包含节点的全部空闲资源，只是这个框架每次只启动一个任务。',
      ),
    },
    {
      moment: sent('resourceOffers', { to: 'cpu-hungry' }),
      subjects: [CURRENT_ROW, ...BOTH_SHARES],
      title: both('The lower share goes next', '份额低的先得到邀约'),
      text: both(
        'memory-hungry uses {mem:memory-hungry} of 18 GB and {cpus:memory-hungry} of 9 CPUs. The larger fraction, {share:memory-hungry}, is its dominant share. cpu-hungry is at {share:cpu-hungry}, so it gets this offer.',
        'memory-hungry 用了 18 GB 中的 {mem:memory-hungry} GB、9 个 CPU 中的 {cpus:memory-hungry} 个。两项占比取较大者，{share:memory-hungry} 就是它的主导份额。cpu-hungry 是 {share:cpu-hungry}，所以这份邀约归它。',
      ),
      question: prediction({
        text: both(
          'cpu-hungry takes 3 CPUs and 1 GB. Who is next?',
          'cpu-hungry 用掉 3 个 CPU 和 1 GB。下一个轮到谁？',
        ),
        answers: [
          both('memory-hungry, for all the rest', '剩下的全给 memory-hungry'),
          both('cpu-hungry, for all the rest', '剩下的全给 cpu-hungry'),
          both('Both, each for half of the rest', '剩下的由两个框架平分，各得一半'),
        ],
        correct: 0,
        explanation: both('Its dominant share is lower.', '它的主导份额更低。'),
      }),
      notes: both(
        'Work it out on the board: 4/18 against 1/9. The larger one is the dominant share.',
        '在黑板上计算：4/18 与 1/9。较大的就是主导份额。',
      ),
    },
    {
      moment: sent('resourceOffers', { to: 'memory-hungry' }),
      subjects: [CURRENT_ROW, ...BOTH_SHARES],
      title: both('3 CPUs outweigh 4 GB', '3 个 CPU 比 4 GB 占比更大'),
      text: both(
        'cpu-hungry uses {cpus:cpu-hungry} of 9 CPUs, which is {share:cpu-hungry}. That is more than memory-hungry’s {share:memory-hungry}, so memory-hungry gets this offer.',
        'cpu-hungry 用了 9 个 CPU 中的 {cpus:cpu-hungry} 个，即 {share:cpu-hungry}，高于 memory-hungry 的 {share:memory-hungry}，所以这份邀约归 memory-hungry。',
      ),
      notes: both(
        'Ask who is next before you press Next. Then compare with the shares beside the diagram.',
        '按键之前先问：下一个是谁？然后对照旁边的公平份额图。',
      ),
    },
    {
      moment: sent('resourceOffers', { to: 'cpu-hungry' }),
      subjects: [CURRENT_ROW, ...BOTH_SHARES],
      title: both('They take turns', '双方轮流'),
      text: both(
        'With {mem:memory-hungry} GB, memory-hungry is at {share:memory-hungry}, so cpu-hungry is lower again at {share:cpu-hungry}. A role can also have a quota limit. It is offered nothing beyond that, even if CPUs are idle.',
        'memory-hungry 用了 {mem:memory-hungry} GB，份额达到 {share:memory-hungry}，cpu-hungry 只有 {share:cpu-hungry}，于是又轮到它。角色还可以有配额上限：即使 CPU 闲置，也不会得到超出上限的资源。',
      ),
      notes: both(
        'Again ask first: 8/18 against 3/9. Most get it right from here on.',
        '同样先提问：8/18 与 3/9。从这里开始多数人都能答对。',
      ),
    },
    {
      // The first offer with no CPU left: its resources begin with the memory.
      moment: { type: 'allocation', where: { 'grants.0.framework': 'cpu-hungry', 'grants.0.resources': 'mem:4096*' } },
      subjects: [highlight('track', 'shares')],
      title: both('The shares meet at two thirds', '双方份额持平，都是三分之二'),
      text: both(
        'memory-hungry has {mem:memory-hungry} of 18 GB, and cpu-hungry {cpus:cpu-hungry} of 9 CPUs. No CPU is left.',
        'memory-hungry 占 18 GB 中的 {mem:memory-hungry} GB，cpu-hungry 占 9 个 CPU 中的 {cpus:cpu-hungry} 个。CPU 已用完。',
      ),
      showsResult: true,
      notes: both(
        'Three and two: compare with what was written down. Nobody can get more without the other getting less.',
        '结果是 A 三个、B 两个，请大家对照自己的答案。一方再多拿，另一方就得少拿。',
      ),
    },
    {
      moment: periodicAllocation({ 'grants.0.framework': 'memory-hungry' }),
      subjects: [highlight('share', 'cpu-hungry')],
      title: both('Roles can have weights', '角色可以有权重'),
      text: both(
        'A role’s share is divided by its weight before the shares are compared. The default weight is 1.',
        '比较之前，角色的份额要先除以它的权重。默认权重是 1。',
      ),
      question: prediction({
        text: both(
          'cpu-hungry gets weight 2. What happens to memory-hungry’s tasks?',
          'cpu-hungry 的权重改为 2。memory-hungry 的任务会怎样？',
        ),
        answers: [
          both('One of them is killed', '其中一个被终止'),
          both('They get less CPU', '分到的 CPU 变少'),
          both('They all keep running', '全都保持不变'),
        ],
        correct: 2,
        explanation: both('Mesos does not preempt.', 'Mesos 不会抢占。'),
      }),
      task: {
        text: both('Set the weight of cpu-hungry’s role, B, to 2.', '把 cpu-hungry 的角色 B 的权重设为 2。'),
        event: userAction('setWeight', { role: 'B', weight: 2 }),
        solution: { do: 'setWeight', role: 'B', weight: 2 },
      },
      notes: both(
        'A weight is set per role, not per framework. Ask for a prediction before it is set.',
        '权重按角色设置，而不是按框架。设置之前先请大家预测。',
      ),
    },
    {
      moment: periodicAllocation(),
      subjects: [lastRowOf(userAction('setWeight')), highlight('share', 'cpu-hungry'), highlight('agent', 'agent-1')],
      title: both('A new weight kills no tasks', '修改权重不会终止任务'),
      text: both(
        'The master only rescinds open offers. For the next ones, cpu-hungry’s {share:cpu-hungry} counts as {weighted:cpu-hungry}.',
        '管理节点只撤回未答复的邀约。此后 cpu-hungry 的 {share:cpu-hungry} 按 {weighted:cpu-hungry} 计算。',
      ),
      task: {
        text: both('Add a second agent like the first.', '再增加一个同样的代理节点。'),
        event: userAction('addAgent', { 'agent.resources': 'cpus:9;mem:18432*' }),
        solution: { do: 'addAgent', agent: { id: 'agent-2', resources: 'cpus:9;mem:18432' } },
      },
      notes: both(
        'Pause here: every task keeps running. The weight only matters once resources are free.',
        '这里要强调：所有任务都继续运行。有了空闲资源，权重才起作用。',
      ),
    },
    {
      moment: sent('ResourceOffersMessage', { to: 'driver:cpu-hungry', 'body.offers.*.resources': 'cpus:9*' }),
      subjects: [
        lastRowOf(sent('ResourceOffersMessage')),
        highlight('share', 'cpu-hungry'),
        highlight('share', 'memory-hungry'),
      ],
      title: both('cpu-hungry goes first', 'cpu-hungry 排在前面'),
      text: both(
        'The cluster has doubled, so both shares drop to {share:cpu-hungry}. Divided by its weight, cpu-hungry is at {weighted:cpu-hungry} and gets the first offer.',
        '集群扩大了一倍，双方的份额都降到 {share:cpu-hungry}。除以权重后，cpu-hungry 只有 {weighted:cpu-hungry}，于是先得到邀约。',
      ),
      question: prediction({
        text: both(
          'You raise cpu-hungry’s weight to 4. How many tasks will each end up with?',
          '你把 cpu-hungry 的权重提高到 4。两个框架最终各有几个任务？',
        ),
        answers: [
          both('7 for memory-hungry, 3 for cpu-hungry', 'memory-hungry 七个，cpu-hungry 三个'),
          both('6 for memory-hungry, 4 for cpu-hungry', 'memory-hungry 六个，cpu-hungry 四个'),
          both('3 for memory-hungry, 5 for cpu-hungry', 'memory-hungry 三个，cpu-hungry 五个'),
        ],
        correct: 2,
        experiment: {
          actions: [{ do: 'setWeight', role: 'B', weight: 4 }],
          moment: { afterMs: 8000 },
          subjects: [highlight('agent', 'agent-2'), ...BOTH_SHARES],
        },
        explanation: both(
          'Divided by 4, cpu-hungry’s share stays lower, so it gets every offer until no CPUs are left. Changing a weight also rescinds open offers. cpu-hungry was just accepting one, so that launch fails.',
          '除以 4 之后，cpu-hungry 的份额始终更低，所以在 CPU 用完之前，邀约都先归它。修改权重还会撤回未答复的邀约；cpu-hungry 正要接受其中一份，所以那次启动失败了。',
        ),
      }),
      notes: both(
        'One sixth against one third. Afterwards, set A’s weight to 4 and ask again.',
        '六分之一对三分之一。自由操作时把 A 的权重改为 4，再问一次。',
      ),
    },
  ],
  takeaways: [
    both(
      'By default, Mesos serves the lowest dominant share first. DC/OS 1.13 and later pick at random, by weight.',
      'Mesos 默认先把邀约发给主导份额最低的一方；DC/OS 1.13 起改为随机选择，权重越大机会越大。',
    ),
    both(
      'An offer contains an agent’s free resources. Fairness emerges over many offers.',
      '邀约包含代理节点上的全部空闲资源，多轮分配后才趋于公平。',
    ),
    both('Weights and quota limits steer offers. They kill no task.', '权重和配额上限只影响邀约，不会终止任务。'),
  ],
  next: { setting: 'weight:B' },
  review: [
    {
      text: both(
        'A framework uses 2 of 9 CPUs and 6 of 18 GB. What are its dominant resource and its dominant share?',
        '总量为 9 个 CPU 和 18 GB，一个框架持有 2 个 CPU 和 6 GB。它的主导资源是什么？主导份额是多少？',
      ),
      explanation: both(
        'Memory: 6/18 is one third, more than 2/9 of the CPUs.',
        '内存：6/18 即三分之一，大于 CPU 的 2/9。',
      ),
    },
    {
      text: both(
        'How much is offered to the framework that is next: just what one task needs?',
        '轮到某个框架时，邀约里有多少资源？只够一个任务用吗？',
      ),
      explanation: both(
        'No, everything that is free on the agent. Fairness emerges over many offers.',
        '有该代理节点的全部空闲资源。Mesos 不按任务切分资源，而是靠多轮分配达到公平。',
      ),
    },
    {
      text: both(
        'You set role B’s weight to 2 while the cluster is full. What changes right away, and what later?',
        '资源全部占用时，角色 B 的权重改为 2。哪些变化立即生效？哪些要等到以后？',
      ),
      explanation: both(
        'Right away, B’s share counts half, and open offers are rescinded. A keeps its tasks, but B goes first when resources become free.',
        'B 的份额立即按一半计算，未答复的邀约被撤回。A 的任务不受影响；等有资源空闲时，B 优先。',
      ),
    },
  ],
})
