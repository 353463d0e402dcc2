import { submitApp } from '../appActions.ts'
import { arrived, nthSincePreviousPart, sent, taskStateSeenBy, userAction } from './events.ts'
import { both, CURRENT_ROW, highlight, lesson } from './parts.ts'

/** A machine is drained for repair, and with it both copies of an app. Source: docs/reference/mesos.md#agent-states. */
export const DRAINING = lesson({
  id: 'draining',
  title: both('Taking a machine down', '让一台机器下线'),
  subtitle: both('How do I repair a machine that is in use?', '机器正在使用，怎样下线维修？'),
  summary: both('Draining, and why two instances are not enough.', '排空节点，以及为什么两个实例还不够。'),
  scenario: {
    version: 1,
    title: both('Lesson 12: taking a machine down', '第 12 课：让一台机器下线'),
    seed: 13,
    agents: [{ id: 'node', count: 2, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [submitApp(2000, { id: '/shop', cmd: 'sleep infinity', cpus: 1, mem: 256, instances: 2 })],
  },
  // Each part pauses the run at its `moment`, which is sought after the previous part, and points at its `subjects`.
  parts: [
    {
      moment: { atMs: 1500 },
      subjects: [highlight('agent', 'node-1')],
      title: both('A machine needs maintenance', '一台机器需要维护'),
      text: both(
        'node-1 has to be shut down today. A shop is about to start with two instances, so that it survives the loss of one.',
        'node-1 今天必须关机。一个商店应用即将启动，它有两个实例，以便坏掉一个也能继续服务。',
      ),
      notes: both(
        'Ask who has switched off a server that was in use, and what happened.',
        '问问谁关过正在使用的服务器，结果怎样。',
      ),
    },
    {
      moment: { atMs: 10_000 },
      subjects: [CURRENT_ROW, highlight('agent', 'node-1')],
      title: both('Both instances are on one agent', '两个实例在同一个代理节点上'),
      text: both(
        '{app} is up. The first offer had room for both instances, so Marathon put both on node-1.',
        '{app} 已上线。第一份邀约放得下两个实例，所以 Marathon 把它们都放在了 node-1 上。',
      ),
      task: {
        text: both('Drain node-1.', '排空 node-1。'),
        event: userAction('drainAgent', { agent: 'node-1' }),
        solution: { do: 'drainAgent', agent: 'node-1' },
      },
      notes: both(
        'Let the audience find each instance’s machine before you tell them.',
        '先让听众自己找出每个副本所在的机器。',
      ),
    },
    {
      moment: nthSincePreviousPart(2, sent('KillTaskMessage')),
      title: both('The agent kills its tasks', '代理节点终止自己的任务'),
      text: both(
        'The master stops offering node-1 and tells it to kill every task. Nobody starts a replacement first.',
        '管理节点不再邀约 node-1 的资源，并让它终止所有任务。没有人会先启动替代实例。',
      ),
      notes: both(
        'Draining is a command to the agent. Marathon is not consulted.',
        '排空是给代理节点的命令，没有人问过 Marathon。',
      ),
    },
    {
      moment: nthSincePreviousPart(2, taskStateSeenBy('TASK_KILLED', 'client')),
      subjects: [CURRENT_ROW, highlight('track', '/shop')],
      title: both('The shop is down', '商店中断服务'),
      text: both(
        'Both bars end at the same moment, and {running:/shop} of 2 instances are running. Two instances only protect you if they run on different machines.',
        '两条时间条在同一时刻结束，2 个实例中有 {running:/shop} 个在运行。两个实例只有分布在不同机器上才有保护作用。',
      ),
      notes: both('Count the seconds until the shop is back.', '数一数过了几秒商店才重新开张。'),
    },
    {
      moment: nthSincePreviousPart(2, taskStateSeenBy('TASK_RUNNING', 'client')),
      subjects: [highlight('track', '/shop'), highlight('agent', 'node-1'), highlight('agent', 'node-2')],
      title: both('It comes back on the other agent', '在另一个代理节点上恢复'),
      text: both(
        'The gap after the drain is the shop’s downtime. Both instances now run on {agent}; node-1 is empty and can be shut down.',
        '排空之后轨道上的缺口就是服务中断的时间。两个实例现在都在 {agent} 上运行；node-1 已排空，可以关机了。',
      ),
      question: {
        text: both(
          'node-1 is repaired, and node-2 is next. Which way keeps the shop up?',
          'node-1 修好了，接下来是 node-2。哪种做法不会让商店中断？',
        ),
        answers: [
          {
            text: both('Drain node-2 right away', '直接排空 node-2'),
            explanation: both(
              'The shop goes down again, because both instances were on node-2.',
              '商店再次中断，因为两个实例都在 node-2 上。',
            ),
            actions: [
              { do: 'reactivateAgent', agent: 'node-1' },
              { do: 'drainAgent', agent: 'node-2' },
            ],
            moment: nthSincePreviousPart(2, taskStateSeenBy('TASK_KILLED', 'client')),
            subjects: [highlight('track', '/shop')],
          },
          {
            text: both('First put one instance on each machine', '先让每台机器各运行一个实例'),
            correct: true,
            explanation: both(
              'The constraint hostname:UNIQUE means one instance per host. If you drain node-2 now, the other one keeps serving.',
              'hostname:UNIQUE 约束表示每台主机一个实例。此时排空 node-2，另一个实例仍能提供服务。',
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
            subjects: [highlight('agent', 'node-1'), highlight('agent', 'node-2')],
          },
        ],
      },
      notes: both(
        'A hostname:UNIQUE constraint would have kept one instance alive.',
        '如果有 hostname UNIQUE 约束，就会留下一个副本。',
      ),
    },
  ],
  review: [
    {
      text: both(
        'An agent is drained. Who starts replacements for its tasks, and when?',
        '一个代理节点被排空。谁来启动替代的任务？什么时候？',
      ),
      explanation: both(
        'Their scheduler, once it hears that the tasks were killed: nothing is started beforehand.',
        '由各自的调度器启动，而且要等它得知任务已被终止：事先不会启动任何东西。',
      ),
    },
    {
      text: both(
        'An app has two instances, and draining one machine takes it down. How is that possible?',
        '应用有两个实例，排空一台机器却让它中断了。这是为什么？',
      ),
      explanation: both(
        'Both ran on that machine. Marathon fills an offer as far as it can, unless a constraint spreads the instances.',
        '两个实例都在那台机器上。除非有约束要求分散，Marathon 会尽量把一份邀约用满。',
      ),
    },
    {
      text: both(
        'The repaired machine is up again, but is never offered. Why?',
        '修好的机器已经启动，却没有它的邀约。为什么？',
      ),
      explanation: both(
        'A drained agent stays deactivated until an operator reactivates it.',
        '排空后的代理节点一直停用，直到运维人员重新启用它。',
      ),
    },
  ],
})
