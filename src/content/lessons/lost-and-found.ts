import type { FrameworkDocument } from '#model/scenario/document.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { acted, arrived, both, task } from './events.ts'

const PATIENT = {
  kind: 'batch',
  checkpoint: true,
  failoverTimeoutMs: 600_000,
  refuseMs: 1_000_000,
} as const satisfies Partial<FrameworkDocument>

/** A partition of the network, from both sides, until it heals. Source: docs/reference/mesos.md#lost-agent, #misconceptions. */
export const LOST_AND_FOUND: Lesson = {
  version: 1,
  kind: 'lesson',
  id: 'lost-and-found',
  title: both('Lost and found', '失而复得'),
  subtitle: both('Is a lost task dead?', '丢失的任务真的结束了吗？'),
  summary: both('A partition, and the TASK_LOST that comes back.', '网络分区，以及会回来的 TASK_LOST。'),
  scenario: {
    version: 1,
    title: both('Lesson 7: lost and found', '第 7 课：失而复得'),
    seed: 8,
    agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;disk:10240;ports:[31000-32000]', startAtMs: 60 }],
    frameworks: [
      {
        ...PATIENT,
        id: 'aware',
        capabilities: ['PARTITION_AWARE'],
        startAtMs: 1000,
        tasks: [{ id: 'new', cpus: 1, mem: 64, runMs: null }],
      },
      { ...PATIENT, id: 'unaware', startAtMs: 3000, tasks: [{ id: 'old', cpus: 1, mem: 64, runMs: null }] },
    ],
  },
  view: { figure: 'sequence', hidden: ['client'], folded: { aware: true, unaware: true, executor: true } },
  parts: [
    {
      moment: arrived('FrameworkRegisteredMessage'),
      view: { depth: 2 },
      title: both('Two frameworks, one wire.', '两个框架，一条链路。'),
      text: both(
        'Both run one task on the only agent. One of them has told the master that it can deal with partitions, the other is of the older kind.',
        '两个框架各在唯一的代理节点上运行一个任务。其中一个告诉过管理节点它能应对网络分区，另一个是旧式的。',
      ),
      notes: both(
        'The two frameworks differ in one word, the capability PARTITION_AWARE. Everything else is equal.',
        '两个框架只差一个词：能力 PARTITION_AWARE。其他完全相同。',
      ),
    },
    {
      moment: task('TASK_RUNNING', 'scheduler', { task: 'old' }),
      title: both('All is well.', '一切正常。'),
      text: both(
        'Both tasks run. Every 15 seconds the master pings the agent. What if nothing can pass between them any more?',
        '两个任务都在运行。管理节点每 15 秒 ping 一次代理节点。如果两者之间什么都过不去了呢？',
      ),
      task: {
        text: both('Cut the link between master and agent.', '断开管理节点与代理节点之间的链路。'),
        hint: both("The menu of the agent's column has “{act}”.", '在代理节点那一列的菜单中选择“{act}”。'),
        event: acted('cutLink', { 'between.*': 'agent-1' }),
        solution: { do: 'cutLink', between: ['master', 'agent-1'] },
      },
      notes: both(
        'Ask before you cut: do the tasks die? Count the hands.',
        '断开之前先问：任务会死吗？数一数举手的人。',
      ),
    },
    {
      moment: { type: 'lost', where: { name: 'PingSlaveMessage' } },
      view: { depth: 3 },
      title: both('A ping without an answer.', '没有回应的 ping。'),
      text: both(
        'One missed ping means nothing. The master waits for five in a row, each 15 seconds, before it believes anything: 75 seconds after the first.',
        '丢失一次 ping 说明不了什么。管理节点要连续等到五次，每次 15 秒，才会下结论：从第一次算起 75 秒。',
      ),
      notes: both(
        'The lost ping is drawn with a cross. Four more are needed; nobody acts before.',
        '丢失的 ping 带叉号。还要再丢四次，之前没有人行动。',
      ),
    },
    {
      moment: { type: 'timer', where: { of: 'agent-1', name: 'pingWatchdog', what: 'fired' } },
      view: { depth: 2 },
      title: both('The other side notices first.', '另一边先发觉。'),
      text: both(
        'The agent has missed the pings for 75 seconds as well. It takes the master for lost and tries to register again, in vain. Its tasks run on: look at the executors, nothing has happened there.',
        '代理节点也有 75 秒没有收到 ping。它认为管理节点丢了，尝试重新注册，但都是徒劳。它的任务仍在运行：看看执行器，那里什么也没有发生。',
      ),
      notes: both(
        'Both sides count for themselves, from different moments. Here the agent is first.',
        '双方各自计时，起点不同。这里代理节点先发现。',
      ),
    },
    {
      moment: task('TASK_LOST', 'master'),
      title: both('Lost does not mean dead.', '丢失并不等于死亡。'),
      text: both(
        'Now the master gives the agent up. One framework hears TASK_UNREACHABLE, the older kind TASK_LOST. Both words say only: I cannot see it. The processes are alive, and whoever starts replacements now has two of each.',
        '现在管理节点放弃了这个代理节点。一个框架收到 TASK_UNREACHABLE，旧式的收到 TASK_LOST。两个词的意思都只是：我看不到它。进程还活着：谁此刻启动替补任务，谁就会有两份。',
      ),
      notes: both(
        'Wrong idea 9: “lost means dead”. Point at the executors: they are as busy as before.',
        '错误想法 9：“丢失就是死亡”。指向执行器：它们和以前一样忙碌。',
      ),
    },
    {
      moment: task('TASK_UNREACHABLE', 'scheduler', { task: 'new' }),
      title: both('What should a scheduler do?', '调度器该怎么办？'),
      text: both(
        'Wait, or replace? That depends on the app, not on Mesos. Marathon lets you say how long it shall wait. Here, we mend the wire.',
        '等待还是替换？这取决于应用，而不取决于 Mesos。Marathon 允许你指定等待多久。在这里，我们修好链路。',
      ),
      task: {
        text: both('Heal the link.', '恢复链路。'),
        hint: both('The same menu has “{act}”.', '同一个菜单中有“{act}”。'),
        event: acted('healLink', { 'between.*': 'agent-1' }),
        solution: { do: 'healLink', between: ['master', 'agent-1'] },
      },
      notes: both(
        'Discuss: a web server and a database with one writer. Which may be replaced at once?',
        '讨论：一个网页服务器，一个只允许单一写入者的数据库。哪个可以立即替换？',
      ),
    },
    {
      moment: task('TASK_RUNNING', 'scheduler', { task: 'old', reason: 'REASON_SLAVE_REREGISTERED' }),
      title: both('The lost one is running.', '丢失的那个在运行。'),
      text: both(
        "The agent's next attempt to register got through, and with it the truth: both tasks run, one of them after TASK_LOST. Free play: crash the agent's process, or mark the agent gone and see which word is final.",
        '代理节点下一次重新注册成功了，真相随之而来：两个任务都在运行，其中一个曾是 TASK_LOST。自由操作：让代理节点的进程崩溃，或把它标记为已消失，看哪个词才是最终的。',
      ),
      question: {
        text: both(
          'The agent must be repaired for an hour. What do you do first?',
          '代理节点需要维修一小时。你先做什么？',
        ),
        answers: [
          {
            text: both('Unplug it', '直接拔掉网线'),
            explanation: both(
              'For a minute and a half nobody knew. Then the tasks were unreachable, and their frameworks could only guess.',
              '一分半钟里没有人知道。之后任务变为不可达，框架只能猜测发生了什么。',
            ),
            actions: [{ do: 'cutLink', between: ['master', 'agent-1'] }],
            moment: task('TASK_LOST', 'scheduler'),
          },
          {
            text: both('Drain it', '先排空它（drain）'),
            explanation: both(
              'The tasks end in good order, and their frameworks hear it at once: they may start them elsewhere.',
              '任务有序结束，框架马上得知，可以在别处重新启动。',
            ),
            actions: [{ do: 'drainAgent', agent: 'agent-1' }],
            moment: task('TASK_KILLED', 'scheduler', { task: 'new' }),
          },
        ],
      },
      notes: both(
        'Come back to the hands. In free play mark the agent gone: that word is final, and the tasks are killed when it returns.',
        '回到举手结果。自由操作时把代理节点标记为永久离开：这个词才是最终的，它再回来时任务会被终止。',
      ),
    },
  ],
  review: [
    {
      text: both('True or false: TASK_LOST means that the process is dead.', '判断：TASK_LOST 表示进程已经死亡。'),
      explanation: both(
        'False. The master cannot see the agent. The process runs on and may be reported as running again.',
        '错。它只表示管理节点看不到代理节点。进程继续运行，之后可能重新报告为运行中。',
      ),
    },
    {
      text: both(
        'How long does it take from the first missed ping until the master gives an agent up? From which two flags?',
        '从第一次未应答的 ping 到管理节点放弃代理节点要多久？由哪两个参数决定？',
      ),
      explanation: both(
        'Five pings of 15 seconds each, 75 seconds: agent_ping_timeout and max_agent_ping_timeouts.',
        '五次，每次 15 秒，共 75 秒：agent_ping_timeout 与 max_agent_ping_timeouts。',
      ),
    },
    {
      text: both(
        'A scheduler starts a replacement as soon as it hears TASK_LOST. What may it have a minute later?',
        '调度器一收到 TASK_LOST 就启动替代任务。一分钟后可能出现什么情况？',
      ),
      explanation: both(
        'Two copies: the replacement, and the first one, which comes back with its agent.',
        '两个副本：替代任务，以及随代理节点一起回来的原任务。',
      ),
    },
  ],
}
