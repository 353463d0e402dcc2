import { submitApp } from '../appActions.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { acted, arrived, both, task } from './events.ts'

/** A machine is drained for repair, and with it both copies of an app. Source: docs/reference/mesos.md#agent-states. */
export const DRAINING: Lesson = {
  version: 1,
  kind: 'lesson',
  id: 'draining',
  title: both('Taking a machine down', '让一台机器下线'),
  subtitle: both('How do I repair a machine that is in use?', '机器正在使用，怎样下线维修？'),
  summary: both('Draining, and why two copies are not enough.', '排空节点，以及为什么两个副本还不够。'),
  scenario: {
    version: 1,
    title: both('Lesson 12: taking a machine down', '第 12 课：让一台机器下线'),
    seed: 13,
    agents: [{ id: 'node', count: 2, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [submitApp(2000, { id: '/shop', cmd: 'sleep infinity', cpus: 1, mem: 256, instances: 2 })],
  },
  view: { figure: 'sequence', folded: { executor: true } },
  parts: [
    {
      moment: arrived('DECLINE'),
      title: both('A machine needs repair.', '一台机器需要维修。'),
      text: both(
        'node-1 must be switched off today. A shop is about to start, in two copies, so that one may fail.',
        'node-1 今天必须关机。一个商店应用即将启动，有两个副本，这样坏掉一个也没关系。',
      ),
      notes: both(
        'Ask who has switched off a server that was in use, and what happened.',
        '问问谁关过正在使用的服务器，结果怎样。',
      ),
    },
    {
      moment: task('TASK_RUNNING', 'client', { task: 'shop*' }),
      title: both('The shop is open.', '商店开张了。'),
      text: both(
        'Look where the copies run: one offer had room for both, so both are on node-1.',
        '看看副本在哪里：一份邀约容得下两个，于是都在 node-1 上。',
      ),
      task: {
        text: both('Drain node-1.', '排空 node-1。'),
        hint: both('The menu of node-1 has it: {act}.', '在 node-1 的菜单中：{act}。'),
        event: acted('drainAgent', { agent: 'node-1' }),
        solution: { do: 'drainAgent', agent: 'node-1' },
      },
      notes: both(
        'Let the audience find the machine of each copy before you tell it.',
        '先让听众自己找出每个副本所在的机器。',
      ),
    },
    {
      moment: arrived('DrainSlaveMessage', { to: 'node-1' }),
      view: { depth: 3 },
      title: both('The agent ends its tasks.', '代理节点结束自己的任务。'),
      text: both(
        'The master offers nothing of node-1 any more, and the agent kills each task. Nobody starts a new copy first.',
        '管理节点不再发出 node-1 的邀约，代理节点逐个终止任务。没有人会先启动新的副本。',
      ),
      notes: both(
        'Draining is an order to the agent. Marathon is not asked.',
        '排空是给代理节点的命令，没有人问过 Marathon。',
      ),
    },
    {
      moment: task('TASK_KILLED', 'scheduler', { task: 'shop*' }),
      view: { depth: 1 },
      title: both('The shop is closed.', '商店关门了。'),
      text: both(
        'Both copies end at the same time. Two copies help against a lost machine only where they run on two machines.',
        '两个副本同时结束。只有在两台机器上运行，两个副本才能防止机器故障。',
      ),
      notes: both('Count the seconds until the shop is open again.', '数一数过了几秒商店才重新开张。'),
    },
    {
      moment: arrived('ACCEPT', { from: 'driver:marathon' }),
      title: both('It opens again elsewhere.', '它在别处重新开张。'),
      text: both(
        'Marathon replaces both on node-2. node-1 is empty now and may be switched off. Free play: let node-1 be offered again, and place the copies on two machines.',
        'Marathon 在 node-2 上补齐了两个副本。node-1 已经空了，可以关机。自由操作：恢复 node-1 的邀约，把副本放到两台机器上。',
      ),
      question: {
        text: both(
          'node-1 is repaired, and node-2 is next. What do you do?',
          'node-1 修好了，接下来是 node-2。你怎么做？',
        ),
        answers: [
          {
            text: both('Swap them: drain node-2', '互换：排空 node-2'),
            explanation: both(
              'The shop is closed again for some seconds: both copies were on node-2.',
              '商店又关了几秒：两个副本都在 node-2 上。',
            ),
            actions: [
              { do: 'reactivateAgent', agent: 'node-1' },
              { do: 'drainAgent', agent: 'node-2' },
            ],
            moment: task('TASK_KILLED', 'scheduler', { task: 'shop*' }),
          },
          {
            text: both('First one copy on each machine', '先让每台机器各放一个副本'),
            explanation: both(
              'The upgrade has moved one copy at a time. Drain node-2 now, and the other copy keeps the shop open.',
              '升级时每次只移动一个副本。现在再排空 node-2，另一个副本会让商店继续营业。',
            ),
            actions: [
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
            moment: arrived('deployment_success'),
          },
        ],
      },
      notes: both(
        'A constraint on hostname, UNIQUE, would have kept one copy alive.',
        '如果有 hostname UNIQUE 约束，就会留下一个副本。',
      ),
    },
  ],
  review: [
    {
      text: both(
        'An agent is drained. Who starts the replacements of its tasks, and when?',
        '一个代理节点被排空。谁来启动替代的任务？什么时候？',
      ),
      explanation: both(
        'Their scheduler, once it hears that the tasks were killed: nothing is started beforehand.',
        '由各自的调度器启动，而且要等它得知任务已被终止：事先不会启动任何东西。',
      ),
    },
    {
      text: both(
        'An app has two copies, and a drained machine takes it down. How is that possible?',
        '一个应用有两个副本，却因一台机器排空而中断。这怎么可能？',
      ),
      explanation: both(
        'Both copies ran on that machine: an offer is filled as far as it reaches, unless a constraint spreads the copies.',
        '两个副本都在那台机器上：没有约束来分散副本时，一份邀约能放多少就放多少。',
      ),
    },
    {
      text: both(
        'The repaired machine is up again, and no offer names it. Why?',
        '修好的机器已经启动，却没有它的邀约。为什么？',
      ),
      explanation: both(
        'A drained agent stays deactivated until an operator reactivates it.',
        '排空后的代理节点一直停用，直到运维人员重新启用它。',
      ),
    },
  ],
}
