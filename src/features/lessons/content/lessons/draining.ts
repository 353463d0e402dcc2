import { submitApp } from '#content/appActions.ts'
import { nthSincePreviousPart, sent, taskStateSeenBy, userAction } from './events.ts'
import { both, CURRENT_ROW, highlight, lesson, prediction } from './parts.ts'

/** A machine is drained for repair, and with it both copies of an app. Source: docs/reference/mesos.md#agent-states. */
export const DRAINING = lesson({
  id: 'draining',
  title: both('Taking a machine down', '让一台机器下线'),
  subtitle: both('How do I repair a machine that is in use?', '机器正在使用，怎样下线维修？'),
  summary: both('Draining, and why two instances are not enough.', '排空节点，以及为什么两个实例还不够。'),
  scenario: {
    version: 1,
    title: both('Lesson: taking a machine down', '课程：让一台机器下线'),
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
        'node-1 今天必须关机。商店应用即将上线，它配了两个实例，为的是挂掉一个还能继续服务。',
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
        '{app} is running. The first offer was large enough for both instances, so Marathon put both on node-1.',
        '{app} 已上线。第一份邀约放得下两个实例，所以 Marathon 把它们都放在了 node-1 上。',
      ),
      question: prediction({
        text: both('You are about to drain node-1. What will happen to /shop?', '如果现在排空 node-1，/shop 会怎样？'),
        answers: [
          both('It moves first, and stays up', '先迁走，不中断'),
          both('It goes down, then moves', '先中断，然后再迁走'),
          both('It stays until you move it', '不动，等你迁移'),
        ],
        correct: 1,
        judgedAt: 4,
        explanation: both('A drain kills without asking Marathon.', '排空直接终止任务，不会询问 Marathon。'),
      }),
      task: {
        text: both('Drain node-1.', '排空 node-1。'),
        event: userAction('drainAgent', { agent: 'node-1' }),
        solution: { do: 'drainAgent', agent: 'node-1' },
      },
      notes: both(
        'Let the audience find each instance’s machine before you tell them.',
        '先让学员自己找出每个实例所在的机器。',
      ),
    },
    {
      moment: nthSincePreviousPart(2, sent('KillTaskMessage')),
      title: both('The agent kills its tasks', '代理节点终止自己的任务'),
      text: both(
        'The master stops offering node-1 and tells it to kill every task. Nobody starts a replacement first.',
        '管理节点停止分配 node-1 的资源，并通知它终止所有任务。替代实例不会提前启动。',
      ),
      notes: both(
        'Draining is a command to the agent. Marathon is not consulted.',
        '排空命令直接下发给代理节点，不经过 Marathon。',
      ),
    },
    {
      moment: nthSincePreviousPart(2, taskStateSeenBy('TASK_KILLED', 'client')),
      subjects: [CURRENT_ROW, highlight('track', '/shop')],
      title: both('The shop is down', '商店中断服务'),
      text: both(
        'Both tasks are killed at the same moment, and {running:/shop} of 2 instances are running. Two instances only protect you if they run on different hosts.',
        '两个任务同时被终止，运行中的实例数降为 {running:/shop}。实例要分布在不同主机上才能容错。',
      ),
      notes: both('Count the seconds until the shop is back.', '数一数过了几秒服务才恢复。'),
    },
    {
      moment: nthSincePreviousPart(2, taskStateSeenBy('TASK_RUNNING', 'client')),
      subjects: [highlight('agent', 'node-1'), highlight('agent', 'node-2')],
      title: both('It is back on {agent}', '在 {agent} 上恢复'),
      text: both('node-1 is empty and can be shut down.', 'node-1 已排空，可以关机了。'),
      showsResult: true,
      question: prediction({
        text: both(
          'node-1 is repaired, and you reactivate it. Where does /shop run a minute later?',
          'node-1 修好并重新启用一分钟后，/shop 在哪里运行？',
        ),
        answers: [
          both('Both instances on node-2', '两个实例都在 node-2'),
          both('Both instances on node-1', '两个实例都在 node-1'),
          both('One instance on each node', '每个节点各有一个实例'),
        ],
        correct: 0,
        experiment: {
          actions: [{ do: 'reactivateAgent', agent: 'node-1' }],
          moment: { afterMs: 60_000 },
          subjects: [highlight('agent', 'node-1'), highlight('agent', 'node-2')],
        },
        explanation: both(
          'Marathon does not rebalance, so draining node-2 would take /shop down again. The constraint hostname:UNIQUE would keep the instances apart.',
          'Marathon 不会重新均衡，所以排空 node-2 会让 /shop 再次中断。hostname:UNIQUE 约束可以把实例分开。',
        ),
      }),
      notes: both(
        'A hostname:UNIQUE constraint would have kept one instance alive.',
        '如果有 hostname UNIQUE 约束，就能保住一个实例。',
      ),
    },
  ],
  takeaways: [
    both('A drain kills first. Nobody starts a replacement beforehand.', '排空会直接终止任务，不会提前启动替代实例。'),
    both(
      'Two instances protect you only on different hosts, and that takes a constraint.',
      '实例要分布在不同主机上才能容错，这得靠约束来保证。',
    ),
  ],
  next: { setting: 'perHost', challenge: 'impossible-spread' },
  review: [
    {
      text: both(
        'An agent is drained. Who starts replacements for its tasks, and when?',
        '排空代理节点时，替代任务由谁启动？何时启动？',
      ),
      explanation: both(
        'Their scheduler, once it hears that the tasks were killed: nothing is started beforehand.',
        '由各自的调度器启动，而且要等它得知任务已被终止，不会提前启动。',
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
