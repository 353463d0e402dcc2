/** Explains actions that solve a challenge in another way than its sample solution, sometimes by accident. */
import type { ActionName } from '#model/actions/actions.ts'
import type { Bilingual } from '#model/lesson/text.ts'

export interface OtherSolution {
  /** The text applies if the learner's solution fails without the added actions of these kinds. */
  readonly actions: readonly ActionName[]
  readonly text: Bilingual
}

const SUPPRESSING: OtherSolution = {
  actions: ['suppress'],
  text: {
    en: 'A suppressed framework gets no offers at all. This is a sound fix, provided that it revives offers when it has work.',
    zh: '暂停接收邀约的框架不会再收到任何邀约。只要它在有任务时发送 REVIVE，这就是正确的做法。',
  },
}

/** By the id of the challenge. */
export const OTHER_SOLUTIONS: Readonly<Record<string, readonly OtherSolution[]>> = {
  'endless-no': [SUPPRESSING],
  'many-idle-one-hungry': [SUPPRESSING],
  'hoarded-offers': [
    {
      actions: ['setWeight'],
      text: {
        en: 'Changing a weight makes the master rescind all offers once, so Marathon got a turn. This is only a workaround: the hoarder keeps its next offers, and later apps will wait again.',
        zh: '修改权重会让管理节点把所有邀约撤回一次，Marathon 因此得到了机会。这只是权宜之计：hoarder 仍会占住新的邀约，之后的应用还得等。',
      },
    },
    {
      actions: ['setQuota'],
      text: {
        en: 'The master rescinds offers to enforce a new quota. The hoarder still keeps every offer that it gets.',
        zh: '管理节点会为落实新配额而撤回邀约。hoarder 仍会占住它收到的每份邀约。',
      },
    },
    {
      actions: [
        'crashScheduler',
        'restartScheduler',
        'crashMaster',
        'restartMaster',
        'crashAgent',
        'restartAgent',
        'deactivateAgent',
        'reactivateAgent',
      ],
      text: {
        en: 'This invalidated the hoarder’s offers once, so Marathon got a turn. It is only a workaround: the hoarder itself has not changed.',
        zh: '这让 hoarder 手里的邀约失效了一次，Marathon 因此得到了机会。这只是权宜之计：hoarder 的行为并没有改变。',
      },
    },
  ],
  'dead-node': [
    {
      actions: ['restartApp', 'scaleApp', 'updateApp'],
      text: {
        en: 'Your deployment starts another instance without waiting for the old one to end. This is only a workaround: the next dead host will again need an operator.',
        zh: '你发起的部署不等旧实例结束，就启动了另一个实例。这只是权宜之计：下次主机宕机时仍然需要人工处理。',
      },
    },
    {
      actions: ['markAgentGone'],
      text: {
        en: 'The master reports the agent’s tasks as gone at once, so Marathon replaces them. This takes an operator each time, and the agent can never rejoin with its old ID.',
        zh: '管理节点立即报告该节点上的任务已不存在，Marathon 随即替换它们。这每次都需要人工处理，而且该节点不能再用原来的 ID 加入。',
      },
    },
  ],
  'second-seat': [
    {
      actions: ['scaleApp', 'killTask', 'cancelDeployment'],
      text: {
        en: 'The old instance ended, which freed its CPU for the new one. This is only a workaround: with the default upgrade strategy, the next upgrade gets stuck again.',
        zh: '旧实例结束后，它的 CPU 让给了新实例。这只是权宜之计：沿用默认的升级策略，下次升级还会卡住。',
      },
    },
  ],
  'early-revive': [
    {
      actions: ['crashMaster', 'restartMaster', 'crashScheduler', 'restartScheduler'],
      text: {
        en: 'The restart cleared the filter as a side effect. A revive does the same without any disruption.',
        zh: '重启顺带清除了过滤器。发送 REVIVE 也能做到，而且不会造成中断。',
      },
    },
  ],
  'wrong-role': [
    {
      actions: ['reserve'],
      text: {
        en: 'The agent now has resources in the role that /lb accepts. Other roles cannot use them, even while they are idle.',
        zh: '代理节点现在有了 /lb 所接受角色的资源。即使它们空闲，其他角色也不能使用。',
      },
    },
  ],
}
