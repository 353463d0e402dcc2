import { submitApp } from '../appActions.ts'
import type { Lesson } from '#model/lesson.ts'
import { acted, arrived, both, task, told } from './events.ts'

/** A machine is drained for repair, and with it both copies of an app. Source: docs/reference/mesos.md#agent-states. */
export const DRAINING: Lesson = {
  id: 'draining',
  title: both('Taking a machine down', '让一台机器下线'),
  question: both('How do I repair a machine that is in use?', '机器正在使用，怎样下线维修？'),
  summary: both('Draining, and why two copies are not enough.', '排空节点，以及为什么两个副本还不够。'),
  faces: [],
  view: { folded: { executor: true } },
  opensAt: arrived('DECLINE'),
  scenario: {
    version: 1,
    title: both('Lesson 12: taking a machine down', '第 12 课：让一台机器下线'),
    seed: 13,
    agents: [{ id: 'node', count: 2, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [submitApp(2000, { id: '/shop', cmd: 'sleep infinity', cpus: 1, mem: 256, instances: 2 })],
  },
  steps: [
    told(
      null,
      both('A machine needs repair.', '一台机器需要维修。'),
      both(
        'node-1 must be switched off today. A shop is about to start, in two copies, so that one may fail.',
        'node-1 今天必须关机。一个商店应用即将启动，有两个副本，这样坏掉一个也没关系。',
      ),
    ),
    {
      ...told(
        task('TASK_RUNNING', 'client', { task: 'shop*' }),
        both('The shop is open.', '商店开张了。'),
        both(
          'Look where the copies run: one offer had room for both, so both are on node-1.',
          '看看副本在哪里：一份邀约容得下两个，于是都在 node-1 上。',
        ),
      ),
      goal: {
        text: both('Drain node-1.', '排空 node-1。'),
        hint: both('The menu of node-1 has it: {act}.', '在 node-1 的菜单中：{act}。'),
        event: acted('drainAgent', { agent: 'node-1' }),
        solution: { do: 'drainAgent', agent: 'node-1' },
      },
    },
    {
      ...told(
        arrived('DrainSlaveMessage', { to: 'node-1' }),
        both('The agent ends its tasks.', '代理节点结束自己的任务。'),
        both(
          'The master offers nothing of node-1 any more, and the agent kills each task. Nobody starts a new copy first.',
          '管理节点不再发出 node-1 的邀约，代理节点逐个终止任务。没有人会先启动新的副本。',
        ),
      ),
      depth: 3,
    },
    {
      ...told(
        task('TASK_KILLED', 'scheduler', { task: 'shop*' }),
        both('The shop is closed.', '商店关门了。'),
        both(
          'Both copies end at the same time. Two copies help against a lost machine only where they run on two machines.',
          '两个副本同时结束。只有在两台机器上运行，两个副本才能防止机器故障。',
        ),
      ),
      depth: 1,
    },
    told(
      arrived('ACCEPT', { from: 'driver:marathon' }),
      both('It opens again elsewhere.', '它在别处重新开张。'),
      both(
        'Marathon replaces both on node-2. node-1 is empty now and may be switched off. Free play: let node-1 be offered again, and place the copies on two machines.',
        'Marathon 在 node-2 上补齐了两个副本。node-1 已经空了，可以关机。自由操作：恢复 node-1 的邀约，把副本放到两台机器上。',
      ),
    ),
  ],
}
