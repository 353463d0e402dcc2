import type { Lesson } from '#model/lesson/document.ts'
import { acted, arrived, both, sent } from './events.ts'

/**
 * Quota: guarantees are served first, resources are held back for them, and limits are enforced. Source:
 * docs/reference/mesos.md#allocation-run, #quota-and-reservations.
 */
export const QUOTA: Lesson = {
  version: 1,
  kind: 'lesson',
  id: 'quota',
  title: both('Quota and roles', '配额与角色'),
  subtitle: both('How does a team get what it was promised?', '承诺给一个团队的资源怎样兑现？'),
  summary: both('Guarantees, headroom and limits.', '保证量、余量与上限。'),
  scenario: {
    version: 1,
    title: both('Lesson 4: quota and roles', '第 4 课：配额与角色'),
    seed: 4,
    agents: [{ id: 'node', count: 2, resources: 'cpus:4;mem:4096' }],
    frameworks: [
      {
        id: 'dev',
        kind: 'batch',
        role: 'dev',
        refuseMs: 1000,
        tasks: [{ id: 'd', count: 400, cpus: 2, mem: 512, runMs: 4000, perOffer: null }],
      },
      {
        id: 'prod',
        kind: 'batch',
        role: 'prod',
        startAtMs: 1000,
        refuseMs: 1000,
        tasks: [{ id: 'p', count: 3, cpus: 2, mem: 512, atMs: 20_000, runMs: null, perOffer: null }],
      },
    ],
  },
  view: { figure: 'overview', hidden: ['client'], folded: { dev: true, prod: true, executor: true } },
  parts: [
    {
      moment: arrived('addSlave'),
      view: { depth: 2 },
      title: both('Two roles share two agents', '两个角色共享两个代理节点'),
      text: both(
        'Mesos shares resources among roles. The role dev has an endless queue of four-second tasks. The role prod will have a few important tasks later.',
        'Mesos 在角色之间分配资源。角色 dev 有源源不断的任务，每个运行四秒。角色 prod 稍后才会有几个重要的任务。',
      ),
      notes: both(
        'Roles share, frameworks belong to roles. Name two teams of the audience instead of dev and prod.',
        '共享发生在角色之间，框架属于角色。可以用听众中的两个团队代替 dev 与 prod。',
      ),
    },
    {
      moment: arrived('ACCEPT', { from: 'driver:dev' }),
      title: both('First come, first served', '先到先得'),
      text: both(
        'No other framework has registered yet, so dev gets the offer and accepts it for two tasks of 2 CPUs: all the CPUs of that agent.',
        '还没有其他框架注册，所以 dev 得到邀约，并用它启动两个各需 2 个 CPU 的任务，占满了该节点的 CPU。',
      ),
      notes: both(
        'Nothing unfair has happened: nobody else was there. Keep that in mind for the next part.',
        '没有任何不公平：当时没有别人。后面会用到这一点。',
      ),
    },
    {
      moment: arrived('FrameworkRegisteredMessage', { to: 'driver:prod' }),
      title: both('prod comes too late', 'prod 来晚了'),
      text: both(
        'prod registers, but dev takes the CPUs first, and takes them again whenever its tasks end. An operator can set resources aside for prod with a quota.',
        'prod 注册了，但 dev 先拿到了 CPU，而且每当任务结束又会再次拿走。运维人员可以用配额为 prod 留出资源。',
      ),
      task: {
        text: both('Guarantee role prod 4 CPUs, and limit it to them.', '为角色 prod 保证 4 个 CPU，并以此为上限。'),
        hint: both(
          'An operator sets quota at the master: write cpus:4;mem:2048 for guarantees and for limits.',
          '配额由运维人员在管理节点上设置：保证量和上限都写 cpus:4;mem:2048。',
        ),
        event: acted('setQuota', { role: 'prod', guarantees: 'cpus:4*', limits: 'cpus:4*' }),
        solution: { do: 'setQuota', role: 'prod', guarantees: 'cpus:4;mem:2048', limits: 'cpus:4;mem:2048' },
      },
      notes: both(
        'Ask: what would help prod? A weight? Try it in free play; it comes too late as well.',
        '提问：什么能帮到 prod？权重？可在自由操作中尝试，它同样来得太晚。',
      ),
    },
    {
      moment: sent('ResourceOffersMessage', { to: 'driver:prod', 'body.offers.*.resources': 'cpus*' }),
      subject: { kind: 'share', id: 'prod' },
      title: both('Guarantees are served first', '先满足保证量'),
      text: both(
        'An allocation has two stages. The first serves only roles whose guarantee is not met, and offers them just what is missing. The second shares the rest by DRF.',
        '每次分配有两个阶段。第一阶段只面向保证量尚未满足的角色，只给它们缺少的部分；第二阶段再按 DRF 分配其余资源。',
      ),
      notes: both(
        'Select the allocation: the grants name their stage. One for the guarantee, two for everybody.',
        '选中分配记录：每项授予都注明阶段。第一阶段为保证量，第二阶段为所有人。',
      ),
    },
    {
      moment: { type: 'allocation', where: { 'refusals.*.reason': 'Headroom' } },
      subject: { kind: 'agent', id: 'node-1' },
      title: both('Guaranteed resources are held back', '保证的资源会被留出来'),
      text: both(
        'prod has no tasks yet and declines its offers. Even so, dev does not get these CPUs: the allocator keeps enough free to meet the guarantee. This is called headroom, and it can look like waste.',
        'prod 还没有任务，拒绝了邀约。即便如此，这些 CPU 也不会分给其他角色：分配器会留出足够的空闲资源来满足保证量。这叫余量（headroom），看起来可能像浪费。',
      ),
      notes: both(
        'Idle CPUs and a waiting role at the same time: here people open tickets. The reason is Headroom.',
        'CPU 空闲，角色却在等待：这正是有人报障的地方。原因是 Headroom（余量）。',
      ),
    },
    {
      moment: arrived('ACCEPT', { from: 'driver:prod' }),
      title: both('prod launches without a wait', 'prod 无需等待即可启动'),
      text: both(
        "prod's tasks have arrived, and its next offer fits. No task was killed for it: Mesos does not preempt for quota, but waits until resources are free and holds them back.",
        'prod 的任务来了，下一份邀约正好放得下。没有任务因此被终止：Mesos 不会为配额抢占资源，而是等资源空出来再留住。',
      ),
      notes: both(
        'Count how long prod had to wait, and what was killed for it: nothing.',
        '数一数 prod 等了多久，又为此终止了什么：什么都没有。',
      ),
    },
    {
      moment: { type: 'allocation', where: { 'refusals.*.reason': 'QuotaLimit', 'refusals.*.framework': 'prod' } },
      subject: { kind: 'share', id: 'prod' },
      title: both('The limit caps it', '上限起作用了'),
      text: both(
        'prod has a third task, but with 4 CPUs it has reached its limit, and is offered no more even if some are idle. Free play: raise the limit or remove the guarantee, and see who gets the CPUs.',
        'prod 还有第三个任务，但 4 个 CPU 已达上限：即使有空闲 CPU，也不会再邀约给它。自由操作：提高上限或取消保证量，看看 CPU 归谁。',
      ),
      question: {
        text: both(
          "prod's third task still waits at the limit. What do you change?",
          'prod 的第三个任务仍因上限而等待。你改什么？',
        ),
        answers: [
          {
            text: both('Only the limit: 6 CPUs', '只改上限：6 个 CPU'),
            explanation: both(
              'It runs, once it was prod’s turn: above its guarantee, prod shares with everybody.',
              '它运行了，但要等轮到 prod：超出保证量的部分，prod 与所有人一起分。',
            ),
            actions: [{ do: 'setQuota', role: 'prod', guarantees: 'cpus:4;mem:2048', limits: 'cpus:6;mem:4096' }],
            moment: arrived('ACCEPT', { from: 'driver:prod' }),
          },
          {
            text: both('Guarantee and limit: 6 CPUs', '保证量和上限：都是 6 个 CPU'),
            explanation: both(
              'It runs sooner: the CPUs that tasks of dev free are kept for prod until the promise is met.',
              '它更早运行：dev 的任务释放的 CPU 会留给 prod，直到承诺兑现。',
            ),
            actions: [{ do: 'setQuota', role: 'prod', guarantees: 'cpus:6;mem:4096', limits: 'cpus:6;mem:4096' }],
            moment: arrived('ACCEPT', { from: 'driver:prod' }),
          },
        ],
      },
      notes: both(
        'Guarantee and limit are two things: one is a promise, the other a lid. Raise the limit and play on.',
        '保证与上限是两回事：一个是承诺，一个是封顶。提高上限，继续播放。',
      ),
    },
  ],
  review: [
    {
      text: both(
        'prod declines an offer that was made for its guarantee. May dev have these resources now?',
        'prod 拒绝了为满足保证量而发出的邀约。dev 现在可以得到这些资源吗？',
      ),
      explanation: both(
        'Only what is not needed to keep the promise: the second stage leaves the headroom free.',
        '只能得到履行承诺之外的部分：第二阶段会留出余量。',
      ),
    },
    {
      text: both(
        'Which roles take part in the first stage of an allocation run, and how much do they get?',
        '分配周期的第一阶段有哪些角色参加？得到多少？',
      ),
      explanation: both(
        'Only those whose guarantee is not met, and only what is missing of it.',
        '只有保证量尚未满足的角色，而且只得到缺少的部分。',
      ),
    },
    {
      text: both(
        'A guarantee is set while all CPUs are in use by others. When is it kept?',
        '设置保证量时，所有 CPU 都被别人占用。保证何时兑现？',
      ),
      explanation: both(
        'When the tasks of the others end: Mesos does not kill anything for a quota, it keeps back what becomes free.',
        '等其他任务结束时：Mesos 不会为配额终止任何任务，只会把空出的资源留住。',
      ),
    },
  ],
}
