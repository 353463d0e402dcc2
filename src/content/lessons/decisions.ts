/**
 * The reader's decision at the end of each lesson. An outcome is shown once the run contains its record;
 * `decisions.test.ts` plays every choice. Loaded with the last part of a lesson.
 */
import type { BothWords, LessonAction, LessonChoice, LessonDecision, LessonEvent } from '#model/lesson.ts'
import { arrived, both, task } from './events.ts'
import { SOURCE_DECISIONS } from './sourceDecisions.ts'

function choice(text: BothWords, does: readonly LessonAction[], shows: LessonEvent, outcome: BothWords): LessonChoice {
  return { text, does, shows, outcome }
}

const ANOTHER = { id: '/another', cmd: 'sleep infinity', cpus: 1, mem: 64 }

/** An allocation run without free resources. */
const NOTHING_FREE: LessonEvent = { type: 'allocation', where: { trigger: 'batch', 'grants.length': 0 } }

const AGENT_ROOM = 'cpus:4;mem:4096;ports:[31000-32000]'
const JOB = { id: 'job', cpus: 1, mem: 64, runMs: null } as const

export const DECISIONS: Readonly<Record<string, LessonDecision>> = {
  'twelve-steps': {
    ask: both(
      'A second app needs 1 CPU, and the agent has less than that left. What do you do?',
      '第二个应用需要 1 个 CPU，而代理节点剩下的不够。你怎么做？',
    ),
    choices: [
      choice(
        both('Submit it and wait', '先提交，然后等待'),
        [{ do: 'submitApp', framework: 'marathon', app: ANOTHER }],
        NOTHING_FREE,
        both(
          'It waits. The scheduler can only choose among offers, and none has a whole CPU. Nothing that runs is moved for it.',
          '它在等待。调度器只能在收到的邀约中选择，而没有一份邀约有整个 CPU。正在运行的任务也不会为它让位。',
        ),
      ),
      choice(
        both('Add an agent, then submit it', '先增加代理节点，再提交'),
        [
          { do: 'addAgent', agent: { id: 'agent-2', resources: AGENT_ROOM } },
          { do: 'submitApp', framework: 'marathon', app: ANOTHER },
        ],
        task('TASK_RUNNING', 'client', { task: 'another*' }),
        both(
          'It runs on the new agent. Nobody named a place for it: the agent registered, its resources were offered, the scheduler accepted.',
          '它在新的代理节点上运行。没有人为它指定位置：代理节点注册后，资源出现在邀约里，调度器接受了它。',
        ),
      ),
    ],
  },
  'saying-no': {
    ask: both(
      'batch has suppressed its offers, and now a task comes. What should it do?',
      'batch 暂停了接收邀约，这时来了一个任务。它应该怎么做？',
    ),
    choices: [
      choice(
        both('Wait for the next offer', '等待下一份邀约'),
        [{ do: 'submitTasks', framework: 'batch', tasks: [JOB] }],
        { type: 'allocation', where: { trigger: 'batch', 'refusals.*.reason': 'Suppressed' } },
        both(
          'No offer comes. A role that is suppressed is left out of every run, and the master does not know of the task.',
          '等不到邀约。暂停接收的角色不参加任何分配周期，而管理节点并不知道有这个任务。',
        ),
      ),
      choice(
        both('Revive its offers', '重新接收邀约'),
        [
          { do: 'submitTasks', framework: 'batch', tasks: [JOB] },
          { do: 'revive', framework: 'batch' },
        ],
        task('TASK_RUNNING', 'scheduler', { task: 'job' }),
        both(
          'An offer came within milliseconds, and the task runs. Whoever suppresses must also revive.',
          '邀约几毫秒内就到了，任务已在运行。暂停接收的框架，必须自己重新接收。',
        ),
      ),
    ],
  },
  'who-is-next': {
    ask: both(
      'A third agent is about to join. Do you change the weights first?',
      '第三个代理节点即将加入。你会先改权重吗？',
    ),
    choices: [
      choice(
        both('No, leave them', '不，保持不变'),
        [{ do: 'addAgent', agent: { id: 'agent-3', resources: 'cpus:9;mem:18432' } }],
        { type: 'allocation', where: { 'grants.*.framework': 'memory-hungry', 'grants.*.agent': 'agent-3' } },
        both(
          'Both get part of it. B came first; with its next task its share weighed more than that of A, and A had its turn.',
          '双方各得一部分。先轮到 B；再启动一个任务后，它的份额超过了 A，于是轮到 A。',
        ),
      ),
      choice(
        both('Yes: role B gets the weight 4', '是的：角色 B 的权重改为 4'),
        [
          { do: 'setWeight', role: 'B', weight: 4 },
          { do: 'addAgent', agent: { id: 'agent-3', resources: 'cpus:9;mem:18432' } },
        ],
        { type: 'allocation', where: { 'grants.*.framework': 'cpu-hungry', 'grants.*.resources': 'cpus:3;*' } },
        both(
          'B gets all of it, task by task. Its share counts a quarter now, so A is never the poorer one.',
          'B 逐个任务地得到了全部。它的份额现在只按四分之一计算，所以 A 始终不是较穷的一方。',
        ),
      ),
    ],
  },
  quota: {
    ask: both(
      "prod's third task still waits at the limit. What do you change?",
      'prod 的第三个任务仍因上限而等待。你改什么？',
    ),
    choices: [
      choice(
        both('Only the limit: 6 CPUs', '只改上限：6 个 CPU'),
        [{ do: 'setQuota', role: 'prod', guarantees: 'cpus:4;mem:2048', limits: 'cpus:6;mem:4096' }],
        arrived('ACCEPT', { from: 'driver:prod' }),
        both(
          'It runs, once it was prod’s turn: above its guarantee, prod shares with everybody.',
          '它运行了，但要等轮到 prod：超出保证量的部分，prod 与所有人一起分。',
        ),
      ),
      choice(
        both('Guarantee and limit: 6 CPUs', '保证量和上限：都是 6 个 CPU'),
        [{ do: 'setQuota', role: 'prod', guarantees: 'cpus:6;mem:4096', limits: 'cpus:6;mem:4096' }],
        arrived('ACCEPT', { from: 'driver:prod' }),
        both(
          'It runs sooner: the CPUs that tasks of dev free are kept for prod until the promise is met.',
          '它更早运行：dev 的任务释放的 CPU 会留给 prod，直到承诺兑现。',
        ),
      ),
    ],
  },
  'two-acknowledgements': {
    ask: both(
      'The third task will never start. What should its scheduler do?',
      '第三个任务永远不会启动。它的调度器该怎么做？',
    ),
    choices: [
      choice(
        both('Ask once more', '再询问一次'),
        [{ do: 'reconcile', framework: 'batch' }],
        task('TASK_STAGING', 'scheduler'),
        both(
          'Staging, as before. The master repeats what it believes, and nobody told it of the loss.',
          '还是“待启动”。管理节点只是重复它所相信的，没有人告诉过它消息丢了。',
        ),
      ),
      choice(
        both('Kill it, and launch another', '终止它，另启动一个'),
        [
          { do: 'killTask', framework: 'batch', task: 'third' },
          { do: 'submitTasks', framework: 'batch', tasks: [{ ...JOB, id: 'again' }] },
        ],
        task('TASK_RUNNING', 'scheduler', { task: 'again' }),
        both(
          'The new task runs. Of the old one nothing is heard, and its CPU stays booked: the agent never had a task to kill.',
          '新任务已在运行。旧任务没有任何回音，它的 CPU 仍被占着：代理节点上从来没有可终止的任务。',
        ),
      ),
    ],
  },
  executors: {
    ask: both('One executor will crash. Which one would you rather lose?', '有一个执行器会崩溃。你宁愿失去哪一个？'),
    choices: [
      choice(
        both('The command executor', '命令执行器'),
        [{ do: 'crashExecutor', executor: 'job@agent-1' }],
        task('TASK_FAILED', 'scheduler', { task: 'job' }),
        both('One task fails: the one that it was started for.', '一个任务失败：就是它为之启动的那个。'),
      ),
      choice(
        both('The custom executor', '自定义执行器'),
        [{ do: 'crashExecutor', executor: 'custom@agent-1' }],
        task('TASK_FAILED', 'scheduler', { task: 'x-1' }),
        both(
          'Both of its tasks fail. To share an executor saves room, and ties their fates together.',
          '它的两个任务都失败了。共用一个执行器节省资源，但也要一起承担后果。',
        ),
      ),
    ],
  },
  'lost-and-found': {
    ask: both('The agent must be repaired for an hour. What do you do first?', '代理节点需要维修一小时。你先做什么？'),
    choices: [
      choice(
        both('Unplug it', '直接拔掉网线'),
        [{ do: 'cutLink', between: ['master', 'agent-1'] }],
        task('TASK_LOST', 'scheduler'),
        both(
          'For a minute and a half nobody knew. Then the tasks were unreachable, and their frameworks could only guess.',
          '一分半钟里没有人知道。之后任务变为不可达，框架只能猜测发生了什么。',
        ),
      ),
      choice(
        both('Drain it', '先排空它（drain）'),
        [{ do: 'drainAgent', agent: 'agent-1' }],
        task('TASK_KILLED', 'scheduler', { task: 'new' }),
        both(
          'The tasks end in good order, and their frameworks hear it at once: they may start them elsewhere.',
          '任务有序结束，框架马上得知，可以在别处重新启动。',
        ),
      ),
    ],
  },
  crashes: {
    ask: both(
      'Mesos and Marathon need an upgrade while /web serves. What do you dare?',
      'Mesos 和 Marathon 都要升级，而 /web 正在服务。你敢做哪一步？',
    ),
    choices: [
      choice(
        both('Restart the master', '重启管理节点'),
        [{ do: 'crashMaster' }, { do: 'restartMaster' }],
        { type: 'state', where: { of: 'agent-1', to: 'running' } },
        both(
          '/web serves on. Some seconds later the agent registers again and tells the new master of its tasks.',
          '/web 继续服务。几秒后代理节点重新注册，并把自己的任务告诉新的管理节点。',
        ),
      ),
      choice(
        both('Tear Marathon down, then install it anew', '关闭框架 Marathon，再重新安装'),
        [{ do: 'teardown', framework: 'marathon' }],
        task('TASK_KILLED', 'executor'),
        both(
          '/web is dead. A crash leaves its tasks running for a week; a teardown ends them at once.',
          '/web 已经结束。崩溃会让任务再运行一周，而关闭框架会立即终止它们。',
        ),
      ),
    ],
  },
  'rolling-upgrades': {
    ask: both('The new version fails again and again. What do you do?', '新版本一再失败。你怎么做？'),
    choices: [
      choice(
        both('Reset the delay', '取消延迟'),
        [{ do: 'resetDelay', framework: 'marathon', app: '/web' }],
        task('TASK_FAILED', 'scheduler'),
        both('It fails again, only sooner. The delay was never the cause.', '它又失败了，只是更早。延迟从来不是原因。'),
      ),
      choice(
        both('Force the command that worked', '强制换回可用的命令'),
        [{ do: 'updateApp', framework: 'marathon', force: true, app: { id: '/web', cmd: 'sleep infinity' } }],
        arrived('deployment_success'),
        both(
          'Two healthy instances have taken over. Until then the old ones served: nobody noticed.',
          '两个健康的实例已经接手。在此之前旧实例一直在服务，没有人察觉。',
        ),
      ),
    ],
  },
  'why-waiting': {
    ask: both(
      'Five instances are wanted now. Three run, with 2 CPUs each. What do you do?',
      '现在需要五个实例。三个在运行，每个用 2 个 CPU。你怎么做？',
    ),
    choices: [
      choice(
        both('Scale to five', '扩到五个实例'),
        [{ do: 'scaleApp', framework: 'marathon', app: '/web', instances: 5, force: true }],
        NOTHING_FREE,
        both(
          'One more fits, the fifth waits: both agents are full now, and Why says so.',
          '还能再放一个，第五个在等待：两个代理节点都满了，“为什么”也会这样说。',
        ),
      ),
      choice(
        both('Add an agent, then scale', '先增加代理节点，再扩容'),
        [
          { do: 'addAgent', agent: { id: 'agent-3', resources: AGENT_ROOM } },
          { do: 'scaleApp', framework: 'marathon', app: '/web', instances: 5, force: true },
        ],
        arrived('deployment_success'),
        both(
          'All five run. The new agent took what did not fit elsewhere.',
          '五个都在运行。新的代理节点接下了别处放不下的。',
        ),
      ),
    ],
  },
  'outside-marathon': {
    ask: both(
      'The lost node is found: only its cable was loose. What do you do?',
      '失联的节点找到了：只是网线松了。你怎么做？',
    ),
    choices: [
      choice(
        both('Plug it in', '插好网线'),
        [{ do: 'healLink', between: ['agent-1', 'master'] }],
        task('TASK_KILLED', 'scheduler'),
        both(
          'The old instances are back, and now there are too many: Marathon kills those on the node that returned.',
          '旧实例回来了，现在实例过多：Marathon 终止了回归节点上的那些。',
        ),
      ),
      choice(
        both('Declare it gone', '宣布它已消失'),
        [{ do: 'markAgentGone', agent: 'agent-1' }],
        task('TASK_GONE_BY_OPERATOR', 'scheduler'),
        both(
          'Its tasks are gone for good, by your word. If the node registers again, the master turns it away.',
          '它的任务就此确定消失，这是你的决定。节点再来注册时，管理节点会拒绝它。',
        ),
      ),
    ],
  },
  draining: {
    ask: both('node-1 is repaired, and node-2 is next. What do you do?', 'node-1 修好了，接下来是 node-2。你怎么做？'),
    choices: [
      choice(
        both('Swap them: drain node-2', '互换：排空 node-2'),
        [
          { do: 'reactivateAgent', agent: 'node-1' },
          { do: 'drainAgent', agent: 'node-2' },
        ],
        task('TASK_KILLED', 'scheduler', { task: 'shop*' }),
        both(
          'The shop is closed again for some seconds: both copies were on node-2.',
          '商店又关了几秒：两个副本都在 node-2 上。',
        ),
      ),
      choice(
        both('First one copy on each machine', '先让每台机器各放一个副本'),
        [
          { do: 'reactivateAgent', agent: 'node-1' },
          {
            do: 'updateApp',
            framework: 'marathon',
            app: {
              id: '/shop',
              constraints: [['hostname', 'UNIQUE']],
              upgradeStrategy: { minimumHealthCapacity: 0.5, maximumOverCapacity: 0 },
            },
            force: true,
          },
        ],
        arrived('deployment_success'),
        both(
          'The upgrade has moved one copy at a time. Drain node-2 now, and the other copy keeps the shop open.',
          '升级时每次只移动一个副本。现在再排空 node-2，另一个副本会让商店继续营业。',
        ),
      ),
    ],
  },
  tickets: {
    ask: both('The node that lost its power is up again. What do you do with it?', '断电的节点恢复了。你怎么处理它？'),
    choices: [
      choice(
        both('Connect it to the master', '让它重新连上管理节点'),
        [{ do: 'healLink', between: ['public-1', 'master'] }],
        task('TASK_KILLED', 'scheduler'),
        both(
          'The old instance is back, and one is too many: Marathon kills it, and this time the word arrives.',
          '旧实例回来了，多出一个：Marathon 终止它，这一次结束的消息送到了。',
        ),
      ),
      choice(
        both('Declare it gone', '宣布它已消失'),
        [{ do: 'markAgentGone', agent: 'public-1' }],
        task('TASK_GONE_BY_OPERATOR', 'scheduler'),
        both(
          'Nobody waits for it any more. If it registers again, the master turns it away.',
          '不再有人等它。它再来注册时，管理节点会拒绝。',
        ),
      ),
    ],
  },
  ...SOURCE_DECISIONS,
}
