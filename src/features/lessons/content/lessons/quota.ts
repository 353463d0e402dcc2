import type { Lesson, Part, Task } from '#model/lesson/document.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { arrived, nthSincePreviousPart, sent, taskStateSeenBy, userAction } from './events.ts'
import { both, CURRENT_ROW, highlight, lastRowOf, lesson, prediction } from './parts.ts'

function cluster({ devTasks, prodAtMs }: Record<'devTasks' | 'prodAtMs', number>): ScenarioDocument {
  return {
    version: 1,
    title: both('Lesson: quota and roles', '课程：配额与角色'),
    seed: 4,
    agents: [{ id: 'node', count: 2, resources: 'cpus:4;mem:4096' }],
    frameworks: [
      {
        id: 'dev',
        kind: 'batch',
        role: 'dev',
        refuseMs: 1000,
        tasks: [{ id: 'd', count: devTasks, cpus: 2, mem: 512, runMs: 4000, perOffer: null }],
      },
      {
        id: 'prod',
        kind: 'batch',
        role: 'prod',
        startAtMs: 1000,
        refuseMs: 1000,
        tasks: [{ id: 'p', count: 3, cpus: 2, mem: 512, atMs: prodAtMs, runMs: null, perOffer: null }],
      },
    ],
  }
}

/**
 * Quota: guarantees are served first, resources are held back for them, and limits are enforced. Source:
 * docs/reference/mesos.md#allocation-round, #quota-and-reservations.
 */
export const QUOTA = lesson({
  id: 'quota',
  title: both('Quota and roles', '配额与角色'),
  subtitle: both('How does a role get what it was promised?', '承诺给一个角色的资源怎样兑现？'),
  summary: both('Guarantees, headroom and limits.', '保证量、余量与上限。'),
  scenario: { ...cluster({ devTasks: 10, prodAtMs: 7000 }), roles: { prod: { quota: { limits: 'cpus:4' } } } },
  // Each part pauses the run at its `moment`, which is sought after the previous part, and points at its `subjects`.
  parts: [
    {
      moment: nthSincePreviousPart(2, sent('resourceOffers')),
      subjects: [highlight('agent', 'node-1'), highlight('agent', 'node-2')],
      title: both('Two roles share two agents', '两个角色共享两个代理节点'),
      text: both(
        'Mesos shares resources among roles. The role dev has a queue of tasks that take four seconds each; its share counts what it uses and what it is offered (hatched). The role prod will have a few important tasks later.',
        'Mesos 在角色之间分配资源。角色 dev 有一批任务在排队，每个运行四秒；它的份额包括正在使用的资源和邀约中的资源（斜线部分）。角色 prod 稍后才会有几个重要的任务。',
      ),
      notes: both(
        'Resources are shared between roles, and frameworks belong to roles. Use two of the audience’s teams instead of dev and prod.',
        '共享发生在角色之间，框架属于角色。可以用听众中的两个团队代替 dev 与 prod。',
      ),
    },
    {
      moment: { atMs: 950 },
      subjects: [highlight('agent', 'node-1'), highlight('agent', 'node-2')],
      title: both('First come, first served', '先到先得'),
      text: both(
        'No other framework has registered yet, so dev gets every offer. It starts {tasks:dev} tasks, which take all {cpus:dev} CPUs.',
        '还没有其他框架注册，所有邀约都归 dev。它启动了 {tasks:dev} 个任务，占满全部 {cpus:dev} 个 CPU。',
      ),
      notes: both(
        'Nothing unfair has happened: nobody else was there. Keep that in mind for the next part.',
        '没有任何不公平：当时没有别人。后面会用到这一点。',
      ),
    },
    {
      moment: sent('resourceOffers', { to: 'prod' }),
      subjects: [CURRENT_ROW, highlight('agent', 'node-1'), highlight('agent', 'node-2')],
      title: both('prod comes too late', 'prod 来晚了'),
      text: both(
        'prod has the lower share, but its offers contain no CPUs: dev is using all {cpus:dev}. A quota has two parts: a limit caps a role, and a guarantee sets resources aside for it.',
        'prod 的份额更低，但它收到的邀约里没有 CPU：{cpus:dev} 个全被 dev 占用。配额有两部分：上限限制角色的用量，保证量则为它留出资源。',
      ),
      task: {
        text: both('Guarantee role prod 4 CPUs.', '为角色 prod 保证 4 个 CPU。'),
        hint: both('Type the number.', '请直接输入数字。'),
        event: userAction('setQuota', { role: 'prod' }),
        solution: { do: 'setQuota', role: 'prod', guarantees: 'cpus:4', limits: 'cpus:4' },
      },
      notes: both(
        'Ask what would help prod. A weight? It would come too late as well.',
        '提问：什么能帮到 prod？权重？可在自由操作中尝试，它同样来得太晚。',
      ),
    },
    {
      moment: { ...sent('resourceOffers', { to: 'prod' }), fromMs: 4500 },
      subjects: [CURRENT_ROW, highlight('share', 'prod')],
      title: both('Guarantees are served first', '先满足保证量'),
      text: both(
        'dev’s tasks have ended. prod is first offered what its guarantee lacks. Only then is it dev’s turn, by DRF.',
        'dev 的任务结束了。prod 先得到保证量所缺部分的邀约，然后才按 DRF 轮到 dev。',
      ),
      question: prediction({
        text: both(
          'prod has no tasks yet, and declines. What happens to its 4 CPUs?',
          'prod 还没有任务，会拒绝邀约。它的 4 个 CPU 会怎样？',
        ),
        answers: [
          both('They stay idle, while dev waits', '一直闲置，dev 继续排队'),
          both('dev borrows them for now', '暂时借给 dev 使用'),
          both('dev gets half, its fair share', 'dev 按份额得到一半'),
        ],
        correct: 0,
        explanation: both(
          'If dev borrowed them, Mesos could not take them back.',
          '如果借给 dev，Mesos 就收不回来了。',
        ),
      }),
      notes: both(
        'The DRF order names the stage: the first is for guarantees, the second for everyone.',
        'DRF 排序会注明阶段：第一阶段为保证量，第二阶段面向所有角色。',
      ),
    },
    {
      moment: { afterMs: 1500 },
      subjects: [highlight('track', 'shares'), highlight('agent', 'node-1'), highlight('agent', 'node-2')],
      title: both('Guaranteed resources are held back', '保证的资源会被留出来'),
      text: both(
        'dev only gets {cpus:dev} of the 8 CPUs. The rest is headroom, held back for prod’s guarantee. dev is still offered the idle agent, but without its CPUs, so dev declines.',
        'dev 只能用 8 个 CPU 中的 {cpus:dev} 个，其余的是为 prod 的保证量留出的余量（headroom）。dev 仍会收到空闲节点的邀约，但其中不含 CPU，所以只能拒绝。',
      ),
      notes: both(
        'Idle CPUs and a waiting role at the same time: it looks like waste, and people open tickets. The reason is headroom.',
        'CPU 空闲，角色却在等待：看起来像浪费，常有人为此报障。原因是 Headroom（余量）。',
      ),
    },
    {
      moment: nthSincePreviousPart(2, taskStateSeenBy('TASK_RUNNING', 'scheduler', { framework: 'prod' })),
      subjects: [
        lastRowOf(sent('StatusUpdateMessage', { to: 'driver:dev', 'body.update.status.state': 'TASK_FINISHED' })),
        lastRowOf(arrived('StatusUpdateMessage', { to: 'driver:prod' })),
        highlight('task', 'p-0'),
        highlight('task', 'p-1'),
      ],
      title: both('prod launches without waiting', 'prod 无需等待即可启动'),
      text: both(
        'prod’s tasks have arrived, and {tasks:prod} of them start right away. Nothing was killed: dev’s four-second tasks had finished, and its new ones are on the other agent. A guarantee holds back an amount, not a particular agent.',
        'prod 的任务来了，其中 {tasks:prod} 个立即启动。没有任务被终止：dev 的四秒任务已自行结束，新任务在另一个节点上。保证量留出的是数量，而不是某个节点。',
      ),
      notes: both(
        'Count how long prod had to wait, and what was killed for it: nothing.',
        '数一数 prod 等了多久，又为此终止了什么：什么都没有。',
      ),
    },
    {
      moment: taskStateSeenBy('TASK_STAGING', 'master', { framework: 'dev' }),
      subjects: [lastRowOf(sent('ACCEPT', { from: 'driver:dev' })), highlight('share', 'prod')],
      title: both('The limit caps the role', '上限封住了角色的用量'),
      text: both(
        'prod has a third task, but with {cpus:prod} CPUs it has reached its limit. dev’s tasks have just ended, yet their CPUs go to dev again.',
        'prod 还有第三个任务，但 {cpus:prod} 个 CPU 已达上限。dev 的任务刚刚结束，空出的 CPU 却又给了 dev。',
      ),
      question: prediction({
        text: both(
          'You raise prod’s limit to 6 CPUs, but not its guarantee. When does the third task start?',
          '你把 prod 的上限提高到 6 个 CPU，但保证量不变。第三个任务何时启动？',
        ),
        answers: [
          both('At once, by evicting dev', '立即，顶替 dev'),
          both('Later, when it is prod’s turn', '稍后，等轮到 prod 时'),
          both('Never, without a guarantee', '永不，因为没有保证量'),
        ],
        correct: 1,
        experiment: {
          actions: [{ do: 'setQuota', role: 'prod', guarantees: 'cpus:4', limits: 'cpus:6' }],
          moment: taskStateSeenBy('TASK_RUNNING', 'scheduler', { task: 'p-2' }),
          subjects: [CURRENT_ROW, highlight('track', 'shares')],
        },
        explanation: both(
          'It runs, but late. CPUs above the guarantee are not held back for prod, so it competes with dev for those that become free.',
          '它运行了，但晚了一些。超出保证量的 CPU 不会为 prod 留着，它得和 dev 竞争空出来的 CPU。',
        ),
      }),
      notes: both(
        'A guarantee is a floor and a limit is a ceiling. Raise the limit and keep playing.',
        '保证与上限是两回事：一个是承诺，一个是封顶。提高上限，继续播放。',
      ),
    },
  ],
  takeaways: [
    both(
      'A guarantee is served first, and is held back even while its role needs nothing.',
      '保证量优先满足；即使角色暂时不用，也会为它留着。',
    ),
    both('A limit caps a role, however much is free.', '上限封住角色的用量，无论还有多少空闲资源。'),
    both('Mesos kills no task for a quota.', 'Mesos 不会为配额终止任何任务。'),
  ],
  next: { challenge: 'quota-is-a-limit' },
  review: [
    {
      text: both(
        'prod declines an offer that was made for its guarantee. Can dev have these resources now?',
        'prod 拒绝了为满足保证量而发出的邀约。dev 现在可以得到这些资源吗？',
      ),
      explanation: both(
        'Only what is not needed for the guarantee: the second stage leaves the headroom free.',
        '只能得到履行承诺之外的部分：第二阶段会留出余量。',
      ),
    },
    {
      text: both(
        'Which roles take part in the first stage of an allocation round, and how much do they get?',
        '分配周期的第一阶段有哪些角色参加？得到多少？',
      ),
      explanation: both(
        'Only those whose guarantee is not met. They get the missing amount, and more up to their limit if other guarantees allow it. Guarantees are deprecated since Mesos 1.9.',
        '只有保证量尚未满足的角色。它们先补足缺口；只要不影响其他角色的保证量，还能多得，直到上限。保证量从 Mesos 1.9 起已弃用。',
      ),
    },
    {
      text: both(
        'A guarantee is set while other roles use all CPUs. When is it met?',
        '设置保证量时，所有 CPU 都被别人占用。保证何时兑现？',
      ),
      explanation: both(
        'When their tasks end. Mesos kills nothing for a quota; it holds back what becomes free.',
        '等其他任务结束时：Mesos 不会为配额终止任何任务，只会把空出的资源留住。',
      ),
    },
  ],
})

const SET_WHOLE_QUOTA: Task = {
  text: both(
    'Give role prod a guarantee and a limit of 4 CPUs and 2 GB.',
    '为角色 prod 保证 4 个 CPU 和 2 GB 内存，并以此为上限。',
  ),
  hint: both('Mesos writes that amount as cpus:4;mem:2048.', '这个数量在 Mesos 中写作 cpus:4;mem:2048。'),
  event: userAction('setQuota', { role: 'prod' }),
  solution: { do: 'setQuota', role: 'prod', guarantees: 'cpus:4;mem:2048', limits: 'cpus:4;mem:2048' },
}

function withWholeQuota(part: Part): Part {
  const { task, question } = part
  if (task) return { ...part, task: SET_WHOLE_QUOTA }
  if (!question || question.predicts) return part
  const actions = [{ do: 'setQuota', role: 'prod', guarantees: 'cpus:4;mem:2048', limits: 'cpus:6;mem:4096' }] as const
  return { ...part, question: { ...question, answers: question.answers?.map((one) => ({ ...one, actions })) ?? [] } }
}

const WITHOUT_LIMIT: Lesson = {
  ...QUOTA,
  scenario: cluster({ devTasks: 400, prodAtMs: 20_000 }),
  parts: QUOTA.parts.map(withWholeQuota),
}

/** Stored runs and links of 1.7 and earlier begin without a limit, which the learner sets with the guarantee. */
export function quotaFor(run?: ScenarioDocument): Lesson {
  return run && !run.roles?.['prod'] ? WITHOUT_LIMIT : QUOTA
}
