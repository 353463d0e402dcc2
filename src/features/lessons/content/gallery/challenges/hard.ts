/** Challenges whose cause is far from the symptom. */
import { type ChallengeSource, NO_NEW_AGENTS } from './challenge.ts'

export const HARD: readonly ChallengeSource[] = [
  {
    incidentId: 'one-minute-pull',
    title: { en: 'The first launch always fails', zh: '第一次启动总是失败' },
    text: {
      en: 'The first task of /img failed after a minute, without ever running. A retry will work. Change the setup so that the first attempt succeeds.',
      zh: '/img 的第一个任务还没运行，就在一分钟后失败了，重试则会成功。请修改配置，让第一次启动就成功。',
    },
    moment: { atMs: 68_000 },
    subject: { kind: 'app', id: '/img' },
    tradeOff: {
      en: 'the agent also waits ten minutes for an executor that is really stuck.',
      zh: '执行器真的卡住时，代理节点也要等十分钟。',
    },
    goal: {
      conditions: [
        { kind: 'instances', app: '/img', count: 1 },
        { kind: 'noFailures', app: '/img' },
        { kind: 'noKills', app: '/img' },
      ],
      rules: [NO_NEW_AGENTS],
      hints: [
        {
          en: 'Who reported TASK_FAILED, and what was the agent doing during that minute?',
          zh: 'TASK_FAILED 是谁报告的？那一分钟里代理节点在做什么？',
        },
        {
          en: 'The pull takes 90 s, and you cannot speed it up. The agent’s timeouts are in “Edit scenario”.',
          zh: '拉取镜像需要 90 秒，而且无法加快。代理节点的超时设置在“编辑场景”中。',
        },
      ],
    },
  },
  {
    incidentId: 'dead-node',
    title: { en: 'Killed, but not replaced', zh: '已发出终止，却迟迟不替换' },
    text: {
      en: 'At 20 s, agent-1 lost its links to the master and Marathon for good. /web is still serving there, but Marathon cannot check it. Marathon has sent a kill, yet starts no replacement. Get one running sooner.',
      zh: '第 20 秒，agent-1 与管理节点和 Marathon 的链路永久中断。/web 仍在上面提供服务，但 Marathon 无法检查它。Marathon 已发出终止，却没有启动替代实例。请让替代实例更早运行。',
    },
    moment: { atMs: 40_000 },
    subject: { kind: 'app', id: '/web' },
    tradeOff: {
      en: 'a brief network outage now looks like a dead host, and causes needless replacements.',
      zh: '短暂的网络中断也会被当作宕机，引起不必要的替换。',
    },
    goal: {
      conditions: [{ kind: 'instances', app: '/web', count: 1, byMs: 60_000 }],
      rules: [
        { kind: 'noAction', action: 'healLink' },
        { kind: 'keepSetting', app: '/web', setting: 'exactHealthChecks' },
      ],
      hints: [
        {
          en: 'Marathon has sent a KILL and is waiting for the answer. Who would have to send it?',
          zh: 'Marathon 已经发出 KILL，正在等待结果。这个结果本该由谁发出？',
        },
        {
          en: 'Only the master can give up on an agent. It does so after enough missed pings, or when an operator tells it to.',
          zh: '只有管理节点能放弃一个代理节点：要么 ping 超时次数达到上限，要么由运维人员明确告知。',
        },
      ],
    },
  },
  {
    incidentId: 'sick-watchman',
    title: { en: 'Six healthy instances, all killed', zh: '六个健康实例全被终止' },
    text: {
      en: 'From 60 s to 100 s Marathon cannot reach the agents. Every process of /shop is fine, yet Marathon kills them all. Make /shop survive this outage.',
      zh: '第 60 到 100 秒，Marathon 无法访问各代理节点。/shop 的进程全都正常，却被 Marathon 全部终止。请让 /shop 挺过这次中断。',
    },
    moment: { atMs: 79_120 },
    subject: { kind: 'app', id: '/shop' },
    tradeOff: {
      en: 'an instance that really hangs is replaced 35 s later than before. A MESOS_HTTP check avoids that, because it runs on the agent.',
      zh: '真正卡死的实例要比原来晚 35 秒才被替换。MESOS_HTTP 检查在代理节点上执行，没有这个问题。',
    },
    goal: {
      conditions: [
        { kind: 'noKills', app: '/shop', fromMs: 60_000 },
        { kind: 'tasks', framework: 'marathon', count: 6, byMs: 60_000 },
        { kind: 'instances', app: '/shop', count: 6 },
      ],
      rules: [
        { kind: 'keepSetting', app: '/shop', setting: 'healthChecks' },
        { kind: 'noAction', action: 'healLink' },
        { kind: 'noAction', action: 'crashScheduler' },
      ],
      hints: [
        {
          en: 'The change must be in place before 60 s. Edit the app now: if the change is right, you can apply it from the start.',
          zh: '修改必须在第 60 秒之前生效。现在就可以编辑应用：如果改对了，可以让修改从头生效。',
        },
        {
          en: 'Who runs an HTTP health check, and how many failures in a row does it allow? Either can be changed.',
          zh: 'HTTP 健康检查由谁执行？允许连续失败几次？这两点都可以修改。',
        },
      ],
    },
  },
  {
    incidentId: 'many-idle-one-hungry',
    title: { en: 'The only busy framework starves', zh: '唯一干活的框架分不到资源' },
    text: {
      en: '“builder” has needed 2 more CPUs since 20 s. Four are idle and the other twelve frameworks want nothing, but it gets no offer. Get its second task running.',
      zh: 'builder 从第 20 秒起还需要 2 个 CPU。集群空着 4 个，另外十二个框架什么都不要，它却收不到邀约。请让它的第二个任务运行起来。',
    },
    moment: { atMs: 35_000 },
    subject: { kind: 'agent', id: 'agent-1' },
    tradeOff: {
      en: 'every idle framework must be changed, and must revive offers when it gets work.',
      zh: '每个空闲框架都要修改，而且有任务时必须发送 REVIVE。',
    },
    goal: {
      conditions: [{ kind: 'tasks', framework: 'builder', count: 2 }],
      rules: [NO_NEW_AGENTS],
      hints: [
        {
          en: 'Each allocation offers the agent to the lowest share that has no filter on it. How soon is an idle framework back in line?',
          zh: '每轮分配都把代理节点提供给份额最低、且没有过滤器的框架。空闲框架多久之后又会回到队列里？',
        },
        {
          en: 'No weight beats a share of zero. Keep the idle frameworks out of the line for longer, or give “builder” resources that come before fair sharing.',
          zh: '权重再高也排不到零份额前面。可以让空闲框架更久地退出队列，也可以让 builder 的资源优先于公平分配。',
        },
      ],
    },
  },
]
