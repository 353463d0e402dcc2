/**
 * Challenges in which the obvious move does not help, or is not allowed. Each takes its scenario, root cause and
 * solution from an incident of the gallery, pauses the run at `moment`, highlights `subject`, and sets the learner a goal.
 */
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { type ChallengeSource, keepSize, NO_NEW_AGENTS } from './challenge.ts'

/**
 * Replaces the first restart of an app with an update of its command, and drops later restarts. A restart changes no
 * setting, so the learner could otherwise reach the goal "deployed" just by rolling it back.
 */
function upgradeInsteadOfRestart({ actions = [] }: ScenarioDocument): Partial<ScenarioDocument> {
  const first = actions.find((action) => action.do === 'restartApp')
  const upgrade = (action: Action): readonly Action[] => {
    if (action.do !== 'restartApp') return [action]
    const { atMs, framework, app: id } = action
    return action === first ? [{ atMs, do: 'updateApp', framework, app: { id, cmd: 'sleep 86400' } }] : []
  }
  return { actions: actions.flatMap(upgrade) }
}

export const MEDIUM: readonly ChallengeSource[] = [
  {
    incidentId: 'impossible-spread',
    title: { en: 'The fourth instance never starts', zh: '第四个实例始终不启动' },
    text: {
      en: '/spread has 3 of 4 instances running, while the agent “large” has 6 CPUs free. Get all four running, still spread across the racks.',
      zh: '/spread 的 4 个实例只有 3 个在运行，而代理节点 large 还空着 6 个 CPU。请让 4 个实例都运行，并且仍按机架分散。',
    },
    moment: { atMs: 20_000 },
    subject: { kind: 'app', id: '/spread' },
    tradeOff: {
      en: 'you pay for another agent while 6 CPUs in rack b stay idle.',
      zh: '多用了一个代理节点，而机架 b 的 6 个 CPU 仍然空闲。',
    },
    goal: {
      conditions: [{ kind: 'instances', app: '/spread', count: 4 }],
      rules: [{ kind: 'keepSetting', app: '/spread', setting: 'constraints' }, keepSize('/spread')],
      hints: [
        {
          en: 'The two agents are ruled out for different reasons. “Why?” shows the reason for each.',
          zh: '两个代理节点不合适的原因各不相同。“为什么？”会逐个给出原因。',
        },
        {
          en: 'The 2 in rack:GROUP_BY:2 is the number of racks to spread evenly over. Which rack is full? “Edit scenario” shows each agent’s attributes.',
          zh: 'rack:GROUP_BY:2 中的 2 是机架数，实例要均匀分布在这些机架上。哪个机架满了？“编辑场景”中可以看到各代理节点的属性。',
        },
      ],
    },
  },
  {
    incidentId: 'never-ready',
    title: { en: 'An upgrade that never ends', zh: '永不结束的升级' },
    text: {
      en: 'The upgrade of /web began at 25 s. The new instance is running beside the old one, but the deployment does not finish. Finish it without downtime. Repairs are in the “Break it” menu.',
      zh: '/web 从第 25 秒开始升级。新实例已经和旧实例一起运行，部署却迟迟不结束。请在不中断服务的前提下完成升级。修复操作在“制造故障”菜单中。',
    },
    moment: { type: 'lost', fromMs: 40_000 },
    subject: { kind: 'app', id: '/web' },
    editScenario: upgradeInsteadOfRestart,
    tradeOff: {
      en: 'the firewall must let Marathon reach the task ports of every agent.',
      zh: '防火墙必须允许 Marathon 访问每个代理节点上的任务端口。',
    },
    goal: {
      conditions: [
        { kind: 'deployed', app: '/web' },
        { kind: 'available', app: '/web', count: 1 },
      ],
      rules: [{ kind: 'keepSetting', app: '/web', setting: 'readinessChecks' }],
      hints: [
        {
          en: 'Marathon stops the old instance only when the new one is ready. How does it find that out?',
          zh: '只有新实例就绪后，Marathon 才会停止旧实例。它是怎么知道新实例是否就绪的？',
        },
        {
          en: 'Marathon sends readiness checks straight to the agent, not through the master. Do they arrive?',
          zh: '就绪检查由 Marathon 直接发往代理节点，不经过管理节点。它们到达了吗？',
        },
      ],
    },
    solutionPatch: [
      { op: 'add', path: '/actions/-', value: { atMs: 46_000, do: 'healLink', between: ['marathon', 'agent-1'] } },
    ],
  },
  {
    incidentId: 'second-seat',
    title: { en: 'It deployed once, but won’t upgrade', zh: '首次部署正常，升级却卡住' },
    text: {
      en: '/one deployed without trouble, but its upgrade at 15 s is stuck. Get the new version running. A short outage is acceptable.',
      zh: '/one 首次部署一切正常，第 15 秒开始的升级却卡住了。请让新版本运行起来，允许短暂中断服务。',
    },
    moment: { atMs: 30_000 },
    subject: { kind: 'app', id: '/one' },
    editScenario: upgradeInsteadOfRestart,
    tradeOff: {
      en: '/one is down during every upgrade, and stays down if the new version fails.',
      zh: '每次升级 /one 都会中断服务；新版本启动失败时，服务会一直中断。',
    },
    goal: {
      conditions: [
        { kind: 'deployed', app: '/one' },
        { kind: 'instances', app: '/one', count: 1 },
      ],
      rules: [NO_NEW_AGENTS, keepSize('/one')],
      hints: [
        {
          en: 'What is the new instance waiting for, and who is using it?',
          zh: '新实例在等什么资源？这些资源被谁占着？',
        },
        {
          en: 'The app’s upgrade strategy says how many old instances must stay up during an upgrade.',
          zh: '应用的升级策略规定了升级期间必须保留多少旧实例。',
        },
      ],
    },
  },
  {
    incidentId: 'public-agents',
    title: { en: 'The big agent is never offered', zh: '大节点的资源从不出现在邀约里' },
    text: {
      en: '/proxy needs 2 CPUs. The agent “public” has 4 and runs nothing, but /proxy keeps waiting. Get it running. Roles and frameworks are set up in “Edit scenario”.',
      zh: '/proxy 需要 2 个 CPU。代理节点 public 有 4 个 CPU，上面没有任何任务，/proxy 却一直在等。请让它运行起来。角色和框架的设置在“编辑场景”中。',
    },
    moment: { atMs: 15_000 },
    subject: { kind: 'app', id: '/proxy' },
    tradeOff: {
      en: 'Marathon’s other apps can now run on the public agent too, unless acceptedResourceRoles prevents it.',
      zh: 'Marathon 的其他应用也可能运行到公共节点上，除非用 acceptedResourceRoles 加以限制。',
    },
    goal: {
      conditions: [{ kind: 'instances', app: '/proxy', count: 1 }],
      rules: [NO_NEW_AGENTS, keepSize('/proxy')],
      hints: [
        {
          en: 'Marathon only ever gets offers of “private”. Who may use the resources of “public”?',
          zh: 'Marathon 只收到过 private 的邀约。public 的资源允许谁使用？',
        },
        {
          en: 'A framework is offered the reservations of its own role. “Edit scenario” shows Marathon’s role.',
          zh: '框架只会收到预留给自己角色的资源。“编辑场景”中可以看到 Marathon 的角色。',
        },
      ],
    },
  },
  {
    incidentId: 'hoarded-offers',
    title: { en: 'An idle cluster, and no offers', zh: '集群空闲，却没有邀约' },
    text: {
      en: 'No task runs on either agent, but Marathon gets no offers for /web. The other framework belongs to another team and has to stay. Get /web running.',
      zh: '两个代理节点上都没有任务，Marathon 却收不到用于 /web 的邀约。另一个框架属于别的团队，必须保留。请让 /web 运行起来。',
    },
    moment: { atMs: 15_000 },
    subject: { kind: 'app', id: '/web' },
    tradeOff: {
      en: 'this is a workaround. Launches can still wait for a timeout, and slow schedulers lose their offers too. The hoarder should decline and suppress offers.',
      zh: '这只是缓解。启动仍可能要等到超时，响应慢的调度器也会失去邀约。hoarder 本应拒绝并暂停接收邀约。',
    },
    goal: {
      conditions: [{ kind: 'instances', app: '/web', count: 1 }],
      rules: [NO_NEW_AGENTS],
      hints: [
        {
          en: 'The resources are neither used nor free. Who has them?',
          zh: '这些资源既没有被使用，也不是空闲的。它们在谁手里？',
        },
        {
          en: 'The master can take back offers that nobody answers. Its flags are in “Edit scenario”.',
          zh: '管理节点可以撤回无人答复的邀约。它的参数在“编辑场景”中。',
        },
      ],
    },
  },
  {
    incidentId: 'zero-seconds',
    title: { en: 'A scheduler restart kills every task', zh: '调度器一重启，任务全没了' },
    text: {
      en: 'The scheduler of “app” crashed at 10 s and was restarted at 15 s. Both of its tasks are gone. Change the setup so that they survive the same crash.',
      zh: '框架 app 的调度器在第 10 秒崩溃，第 15 秒被重启，它的两个任务都没了。请修改配置，让任务在同样的崩溃中存活下来。',
    },
    moment: { atMs: 17_000 },
    subject: { kind: 'agent', id: 'agent-1' },
    tradeOff: {
      en: 'if the scheduler never returns, its tasks keep their resources for a week, unless you tear it down.',
      zh: '如果调度器不再回来，它的任务会占用资源一周，除非手动拆除该框架。',
    },
    goal: {
      conditions: [{ kind: 'tasks', framework: 'app', count: 2 }, { kind: 'noKills' }],
      hints: [
        {
          en: 'The tasks did not crash. Go back to 10 s: who told the agent to stop them?',
          zh: '任务并没有崩溃。回到第 10 秒看看：是谁让代理节点停止它们的？',
        },
        {
          en: 'A framework tells the master how long to wait for its scheduler to come back. Look at its row in “Edit scenario”.',
          zh: '框架会告诉管理节点：调度器断开后要等它多久。请在“编辑场景”中查看该框架的设置。',
        },
      ],
    },
  },
]
