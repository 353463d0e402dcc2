import type { Lesson } from '#model/lesson.ts'
import { acted, arrived, both, sent, told } from './events.ts'

/**
 * Quota: guarantees are served first, resources are held back for them, and limits are enforced. Source:
 * docs/reference/mesos.md#allocation-run, #quota-and-reservations.
 */
export const QUOTA: Lesson = {
  id: 'quota',
  title: both('Quota and roles', '配额与角色'),
  question: both('How does a team get what it was promised?', '承诺给一个团队的资源怎样兑现？'),
  summary: both('Guarantees, headroom and limits.', '保证量、余量与上限。'),
  faces: [],
  view: { figure: 'overview', hidden: ['client'], folded: { dev: true, prod: true, executor: true } },
  opensAt: arrived('addSlave'),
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
  steps: [
    {
      ...told(
        null,
        both('Two roles share two agents', '两个角色共享两个代理节点'),
        both(
          'Mesos shares resources among roles. The role dev has an endless queue of four-second tasks. The role prod will have a few important tasks later.',
          'Mesos 在角色之间分配资源。角色 dev 有源源不断的任务，每个运行四秒。角色 prod 稍后才会有几个重要的任务。',
        ),
      ),
      depth: 2,
    },
    told(
      arrived('ACCEPT', { from: 'driver:dev' }),
      both('First come, first served', '先到先得'),
      both(
        'No other framework has registered yet, so dev gets the offer and accepts it for two tasks of 2 CPUs: all the CPUs of that agent.',
        '还没有其他框架注册，所以 dev 得到邀约，并用它启动两个各需 2 个 CPU 的任务，占满了该节点的 CPU。',
      ),
    ),
    {
      ...told(
        arrived('FrameworkRegisteredMessage', { to: 'driver:prod' }),
        both('prod comes too late', 'prod 来晚了'),
        both(
          'prod registers, but dev takes the CPUs first, and takes them again whenever its tasks end. An operator can set resources aside for prod with a quota.',
          'prod 注册了，但 dev 先拿到了 CPU，而且每当任务结束又会再次拿走。运维人员可以用配额为 prod 留出资源。',
        ),
      ),
      goal: {
        text: both('Guarantee role prod 4 CPUs, and limit it to them.', '为角色 prod 保证 4 个 CPU，并以此为上限。'),
        hint: both(
          'An operator sets quota at the master: write cpus:4;mem:2048 for guarantees and for limits.',
          '配额由运维人员在管理节点上设置：保证量和上限都写 cpus:4;mem:2048。',
        ),
        event: acted('setQuota', { role: 'prod', guarantees: 'cpus:4*', limits: 'cpus:4*' }),
        solution: { do: 'setQuota', role: 'prod', guarantees: 'cpus:4;mem:2048', limits: 'cpus:4;mem:2048' },
      },
    },
    {
      ...told(
        sent('ResourceOffersMessage', { to: 'driver:prod', 'body.offers.*.resources': 'cpus*' }),
        both('Guarantees are served first', '先满足保证量'),
        both(
          'An allocation has two stages. The first serves only roles whose guarantee is not met, and offers them just what is missing. The second shares the rest by DRF.',
          '每次分配有两个阶段。第一阶段只面向保证量尚未满足的角色，只给它们缺少的部分；第二阶段再按 DRF 分配其余资源。',
        ),
      ),
      subject: { kind: 'share', id: 'prod' },
    },
    {
      ...told(
        { type: 'allocation', where: { 'refusals.*.reason': 'Headroom' } },
        both('Guaranteed resources are held back', '保证的资源会被留出来'),
        both(
          'prod has no tasks yet and declines its offers. Even so, dev does not get these CPUs: the allocator keeps enough free to meet the guarantee. This is called headroom, and it can look like waste.',
          'prod 还没有任务，拒绝了邀约。即便如此，这些 CPU 也不会分给其他角色：分配器会留出足够的空闲资源来满足保证量。这叫余量（headroom），看起来可能像浪费。',
        ),
      ),
      subject: { kind: 'agent', id: 'node-1' },
    },
    told(
      arrived('ACCEPT', { from: 'driver:prod' }),
      both('prod launches without a wait', 'prod 无需等待即可启动'),
      both(
        "prod's tasks have arrived, and its next offer fits. No task was killed for it: Mesos does not preempt for quota, but waits until resources are free and holds them back.",
        'prod 的任务来了，下一份邀约正好放得下。没有任务因此被终止：Mesos 不会为配额抢占资源，而是等资源空出来再留住。',
      ),
    ),
    {
      ...told(
        { type: 'allocation', where: { 'refusals.*.reason': 'QuotaLimit', 'refusals.*.framework': 'prod' } },
        both('The limit caps it', '上限起作用了'),
        both(
          'prod has a third task, but with 4 CPUs it has reached its limit, and is offered no more even if some are idle. Free play: raise the limit or remove the guarantee, and see who gets the CPUs.',
          'prod 还有第三个任务，但 4 个 CPU 已达上限：即使有空闲 CPU，也不会再邀约给它。自由操作：提高上限或取消保证量，看看 CPU 归谁。',
        ),
      ),
      subject: { kind: 'share', id: 'prod' },
    },
  ],
}
