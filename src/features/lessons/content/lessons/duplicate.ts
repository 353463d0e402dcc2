import { submitApp } from '#content/appActions.ts'
import type { Action } from '#model/scenario/document.ts'
import { userAction } from './events.ts'
import { both, highlight, host, lesson, prediction } from './parts.ts'

const HOSTS = [highlight('agent', 'agent-1'), highlight('agent', 'agent-2')]
const MARATHON = highlight('lane', 'marathon')

const link = (atMs: number, action: 'cutLink' | 'healLink'): Action => ({
  atMs,
  do: action,
  between: ['master', 'agent-1'],
})

/** The same cut link without and with a wait, and then a dead host. `figures.test.ts` checks its figures. */
export const DUPLICATE = lesson({
  id: 'duplicate',
  title: both('A task that runs twice', '跑了两份的任务'),
  subtitle: both('Is an unreachable task dead?', '不可达的任务真的结束了吗？'),
  summary: both(
    'A mailer that must run only once, a cut link, and the price of waiting.',
    '一个只能跑一份的邮件程序、一条中断的链路，以及等待的代价。',
  ),
  scenario: {
    version: 1,
    title: both('Lesson: a task that runs twice', '课程：跑了两份的任务'),
    seed: 0,
    agents: [host('agent-1', 3), host('agent-2', 3)],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [
      submitApp(3000, {
        id: '/mailer',
        cmd: './serve',
        cpus: 2,
        mem: 2048,
        // Otherwise the learner's edit would itself run two instances for a moment.
        upgradeStrategy: { minimumHealthCapacity: 0, maximumOverCapacity: 0 },
      }),
      link(20_000, 'cutLink'),
      link(140_000, 'healLink'),
      link(200_000, 'cutLink'),
      link(320_000, 'healLink'),
      // Timed so that the wait ends just before Marathon's reconciliation at 615 s.
      { atMs: 400_000, do: 'powerOff', agent: 'agent-1' },
    ],
  },
  view: { figure: 'flow' },
  parts: [
    {
      moment: { atMs: 18_000 },
      subject: highlight('agent', 'agent-1'),
      title: both('There must be only one', '只能有一个'),
      text: both(
        '/mailer sends bills to your customers, so you run exactly one instance. The master pings each host every 15 seconds.',
        '/mailer 负责给顾客发账单，所以你只运行一个实例。管理节点每 15 秒 ping 一次每台主机。',
      ),
      question: prediction({
        text: both(
          'agent-1 is cut off from the master. What happens to /mailer?',
          'agent-1 与管理节点的链路断了。/mailer 会怎样？',
        ),
        answers: [
          both('agent-1 stops it', '被 agent-1 停止'),
          both('It keeps running', '继续运行'),
          both('The master kills it', '被管理节点终止'),
        ],
        correct: 1,
      }),
      button: both('Cut the link', '断开链路'),
      notes: both(
        'Ask which of the learners’ own programs must never run twice. Only the link to the master fails: the host can still send mail.',
        '请学员想一想，自己的哪些程序绝不能同时跑两份。断开的只是到管理节点的链路，主机仍然能发邮件。',
      ),
    },
    {
      moment: { atMs: 62_000 },
      subjects: [highlight('agent', 'agent-1'), highlight('lane', 'master')],
      progress: both('The pings are lost', 'ping 丢失了'),
      title: both('A task needs no master', '任务不依赖管理节点'),
      text: both(
        '/mailer is still sending bills. But the master hears nothing, exactly as if the host had lost power.',
        '/mailer 仍在发账单。但管理节点收不到任何应答，和主机断电时一模一样。',
      ),
      question: prediction({
        text: both(
          'The master will mark agent-1 unreachable. When does Marathon replace /mailer?',
          '管理节点即将把 agent-1 标记为不可达。Marathon 何时替换 /mailer？',
        ),
        answers: [
          both('As soon as it is told', '一得知就立即替换'),
          both('After a few more minutes', '再等几分钟之后'),
          both('After a failed kill', '尝试终止它却失败之后'),
        ],
        correct: 0,
      }),
      notes: both(
        'Let the room vote. Nobody can kill /mailer now: a kill would have to cross the same link.',
        '请大家表决。现在谁也终止不了 /mailer，因为终止消息也要经过这条链路。',
      ),
    },
    {
      moment: { atMs: 138_000 },
      subjects: [...HOSTS, highlight('beliefs', 'agent-1')],
      progress: both('The master counts missed pings', '管理节点在统计没有应答的 ping'),
      title: both('Every customer gets two bills', '每位顾客都收到两份账单'),
      text: both(
        'After 5 missed pings, the master reported /mailer as unreachable, and Marathon replaced it at once. Now both are running. DC/OS waits for 20 pings, about 5 minutes.',
        '连续 5 次 ping 没有应答后，管理节点报告 /mailer 不可达，Marathon 随即替换了它。现在两个都在运行。DC/OS 会等 20 次，大约 5 分钟。',
      ),
      button: both('Repair the link', '恢复链路'),
      notes: both(
        'A common misconception: “unreachable means dead”. TASK_UNREACHABLE says only that the master cannot see the task.',
        '常见误解：“不可达就是结束了”。TASK_UNREACHABLE 只表示管理节点看不到这个任务。',
      ),
    },
    {
      moment: { atMs: 182_000 },
      subject: MARATHON,
      progress: both('agent-1 waits for its next attempt to register', 'agent-1 在等待下一次注册尝试'),
      title: both('Marathon kills the older one', 'Marathon 终止了旧的那个'),
      text: both(
        'agent-1 pauses between attempts to register, so it returned 37 seconds after the repair. Marathon had already written off its task, and killed it.',
        'agent-1 每次尝试注册之间都要等一会儿，所以链路恢复 37 秒后它才回来。Marathon 早已放弃它上面的任务，于是将其终止。',
      ),
      showsResult: true,
      notes: both(
        'The pause is random and grows, so that agents do not all register at once. The duplicate outlives the network fault.',
        '等待时间是随机的，而且越来越长，以免所有代理节点同时注册。网络恢复之后，重复的任务还会再运行一段时间。',
      ),
    },
    {
      moment: { atMs: 184_000 },
      subject: MARATHON,
      title: both('Make Marathon wait', '让 Marathon 等一等'),
      text: both(
        'In an app’s unreachableStrategy, inactiveAfterSeconds is how long Marathon waits before it starts a replacement. The default is 0.',
        '应用的 unreachableStrategy 中，inactiveAfterSeconds 决定 Marathon 等多久才启动替代实例，默认是 0。',
      ),
      task: {
        text: both(
          'Edit /mailer: set “Wait if unreachable” to 120 seconds.',
          '编辑 /mailer：把“不可达时等待”设为 120 秒。',
        ),
        event: userAction('updateApp', { 'app.unreachableStrategy.inactiveAfterSeconds': 120 }),
        solution: {
          do: 'updateApp',
          framework: 'marathon',
          app: { id: '/mailer', unreachableStrategy: { inactiveAfterSeconds: 120, expungeAfterSeconds: 120 } },
        },
      },
      notes: both(
        'The field sets inactiveAfterSeconds. It raises expungeAfterSeconds too, after which Marathon forgets the instance.',
        '这个字段设置的是 inactiveAfterSeconds。它也会相应提高 expungeAfterSeconds，超过该时间 Marathon 就会删除实例记录。',
      ),
    },
    {
      moment: { atMs: 198_000 },
      subject: highlight('agent', 'agent-1'),
      progress: both('Marathon restarts /mailer', 'Marathon 重启 /mailer'),
      title: both('The same fault again', '再来一次同样的故障'),
      text: both(
        'Your edit restarted /mailer on agent-1. To avoid running two, it has minimumHealthCapacity 0: the old one stops first. The next cut is as long as the last.',
        '你的修改让 /mailer 在 agent-1 上重启。为了不跑两份，它的 minimumHealthCapacity 是 0，所以旧实例先停止。这次链路会中断同样久。',
      ),
      button: both('Cut the link again', '再次断开链路'),
      notes: both(
        'This app’s upgradeStrategy stops the old instance first. With the default, the restart itself would have run two.',
        '这个应用的 upgradeStrategy 会先停止旧实例。如果用默认值，重启本身就会让两个实例同时运行。',
      ),
    },
    {
      moment: { atMs: 398_000 },
      subjects: [MARATHON, highlight('agent', 'agent-1')],
      progress: both('The link fails, and is repaired', '链路中断，随后恢复'),
      title: both('One bill each', '每人只收到一份账单'),
      text: both(
        'The master reported /mailer as unreachable again, but Marathon waited, and agent-1 returned in time.',
        '管理节点再次报告 /mailer 不可达，但 Marathon 没有急着替换，agent-1 也及时回来了。',
      ),
      question: prediction({
        text: both(
          'Now agent-1 really loses power. When is /mailer replaced?',
          '现在 agent-1 真的断电了。/mailer 什么时候会被替换？',
        ),
        answers: [
          both('Within seconds', '几秒之内'),
          both('After about 90 seconds', '大约 90 秒后'),
          both('After more than 3 minutes', '3 分多钟以后'),
        ],
        correct: 2,
      }),
      button: both('Power off agent-1', '让 agent-1 断电'),
      notes: both(
        'Let the room vote. Ask how the master could tell this fault from the last one.',
        '请大家表决。提问：管理节点怎样才能区分这次故障和上一次？',
      ),
    },
    {
      moment: { atMs: 618_000 },
      subjects: HOSTS,
      progress: both('No bills are sent, and Marathon waits', '账单发不出去，Marathon 还在等'),
      title: both('Waiting has a price', '等待是有代价的'),
      text: both(
        'A dead host looks like a cut link, so Marathon waited 130 seconds: your 120, and then until its next check. That was lucky: it checks only every 10 minutes.',
        '主机宕机看起来和链路中断一样，所以 Marathon 等了 130 秒：先等你设的 120 秒，再等到下一次检查。这还算走运：它每 10 分钟才检查一次。',
      ),
      showsResult: true,
      notes: both(
        'That check is the reconciliation of tasks with the master. No wait is safe for every fault, so a task that must run only once needs a lock of its own.',
        '这项检查就是与管理节点进行任务对账。等多久都不能应对所有故障，所以只能跑一份的任务需要自己加锁。',
      ),
    },
  ],
  takeaways: [
    both('An unreachable task may be dead, or still running.', '不可达的任务可能已经结束，也可能还在运行。'),
    both(
      'Waiting makes duplicates rarer, and outages longer. Only a lock in the app rules them out.',
      '多等一会儿，重复会变少，中断会变长。只有应用自己加锁才能杜绝重复。',
    ),
    both(
      'At work: set both inactiveAfterSeconds and expungeAfterSeconds to 120. Marathon may wait up to 10 minutes longer.',
      '工作中：把 inactiveAfterSeconds 和 expungeAfterSeconds 都设为 120。Marathon 最多还会多等 10 分钟。',
    ),
  ],
  next: { setting: 'missedPings', part: 4 },
  review: [
    {
      text: both('Why can one instance end up running twice?', '为什么一个实例会同时跑两份？'),
      explanation: both(
        'The master cannot tell a cut link from a dead host. Marathon replaces the unreachable task, which is still running.',
        '管理节点分不清链路中断和主机宕机。Marathon 替换了不可达的任务，而它其实还在运行。',
      ),
    },
    {
      text: both(
        'What does a longer wait in unreachableStrategy cost?',
        '在 unreachableStrategy 中设置更长的等待，代价是什么？',
      ),
      explanation: both(
        'If the host is really dead, the app is down for that much longer, plus up to 10 minutes until Marathon’s next reconciliation.',
        '如果主机真的宕机了，应用的中断时间也会相应变长，还要再加上最多 10 分钟，等到 Marathon 下一次对账。',
      ),
    },
    {
      text: both('How do you make sure that a task never runs twice?', '怎样确保一个任务绝不会跑两份？'),
      explanation: both(
        'Let it take a lock before it works, for example in its database. A link can stay cut for longer than any wait.',
        '让它先取得锁再工作，例如使用数据库里的锁。链路中断的时间可能比任何等待都长。',
      ),
    },
  ],
})
