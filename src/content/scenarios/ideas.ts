/** One short run for each common misconception about Mesos. */
import type { ScenarioDocument } from '#model/scenario/document.ts'

/**
 * A framework requests resources and gets no answer: the master only logs REQUEST. The allocator makes offers on its
 * own; the framework can only decline, suppress and revive (docs/reference/mesos.md#misconceptions).
 */
export const WHO_ASKS: ScenarioDocument = {
  version: 1,
  title: { en: 'Who asks whom? Offers are pushed', zh: '谁向谁要资源？资源邀约是主动推送的' },
  seed: 11,
  agents: [
    { id: 'agent-1', resources: 'cpus:2;mem:2048' },
    { id: 'agent-2', resources: 'cpus:4;mem:4096' },
  ],
  frameworks: [
    {
      id: 'asker',
      kind: 'batch',
      requestResources: 'cpus:1;mem:512',
      tasks: [{ id: 't', cpus: 1, mem: 512, atMs: 16_000, runMs: 2000 }],
    },
  ],
  actions: [
    { atMs: 9000, do: 'suppress', framework: 'asker' },
    { atMs: 16_000, do: 'revive', framework: 'asker' },
  ],
  untilMs: 21_000,
}

/**
 * The client instructs the scheduler, the scheduler answers the master, and only the master instructs the agent.
 * Messages to a running executor may go directly to its agent, because the accepted offer contained its address; a
 * kill goes through the master again (docs/reference/mesos.md#misconceptions, #links).
 */
export const WHO_LAUNCHES: ScenarioDocument = {
  version: 1,
  title: { en: 'Who tells the agent to run it? Only the master', zh: '谁让代理节点运行任务？只有管理节点' },
  seed: 12,
  agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096' }],
  frameworks: [
    {
      id: 'talker',
      kind: 'batch',
      capabilities: ['PARTITION_AWARE', 'TASK_KILLING_STATE'],
      executor: 'custom',
      messageToExecutor: 'hello',
      refuseMs: 60_000,
      tasks: [{ id: 't', cpus: 1, mem: 512, atMs: 0, ignoreSigterm: true }],
    },
  ],
  actions: [
    { atMs: 6000, do: 'killTask', framework: 'talker', task: 't' },
    { atMs: 11_000, do: 'crashExecutor', executor: 'custom@agent-1' },
  ],
  untilMs: 13_000,
}

/**
 * A framework keeps its offers and runs nothing. The offered resources count as its share and are not offered to
 * others. Without an offer timeout this never ends, and only resources of later agents help
 * (docs/reference/mesos.md#misconceptions).
 */
export const HOARDING: ScenarioDocument = {
  version: 1,
  title: { en: 'An offer is not free: hoarding', zh: '资源邀约并非免费：囤积' },
  seed: 13,
  agents: [
    { id: 'agent-1', resources: 'cpus:4;mem:4096' },
    { id: 'agent-2', resources: 'cpus:4;mem:4096' },
  ],
  frameworks: [
    { id: 'hoarder', kind: 'hoarder' },
    { id: 'worker', kind: 'batch', startAtMs: 2000, tasks: [{ id: 't', cpus: 1, mem: 512, runMs: 5000 }] },
  ],
  actions: [{ atMs: 12_000, do: 'addAgent', agent: { id: 'agent-3', resources: 'cpus:4;mem:4096' } }],
  untilMs: 16_000,
}

/**
 * The hoarding framework with a master that has --offer_timeout: after ten seconds the offers are rescinded, and the
 * other framework gets them (docs/reference/mesos.md#master-timers, #offer-states).
 */
export const OFFER_TIMEOUT: ScenarioDocument = {
  version: 1,
  title: { en: 'An offer is not free: with a timeout', zh: '资源邀约并非免费：设置超时' },
  seed: 13,
  master: { offerTimeoutMs: 10_000 },
  agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096' }],
  frameworks: [
    { id: 'hoarder', kind: 'hoarder' },
    { id: 'worker', kind: 'batch', startAtMs: 2000, tasks: [{ id: 't', cpus: 1, mem: 512, runMs: 2000 }] },
  ],
  untilMs: 18_000,
}

/**
 * A decline without a filter of its own hides the agent for five seconds, and the next offer comes with the next
 * batch. If a part of an offer is used, the rest is filtered in the same way: the second task, submitted a moment
 * later, waits (docs/reference/mesos.md#misconceptions, #filters).
 */
export const DECLINING_COSTS: ScenarioDocument = {
  version: 1,
  title: { en: 'Declining is not free: five seconds', zh: '拒绝并非没有代价：五秒' },
  seed: 14,
  agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096' }],
  frameworks: [
    {
      id: 'picky',
      kind: 'batch',
      tasks: [
        { id: 'first', cpus: 1, mem: 512, atMs: 3000 },
        { id: 'second', cpus: 1, mem: 512, atMs: 8000 },
      ],
    },
  ],
  untilMs: 15_000,
}

/**
 * A whole agent goes to the framework with the smallest dominant share; shares become fair only over many offers.
 * With equal shares, the framework with fewer allocations comes first, then by name
 * (docs/reference/mesos.md#misconceptions, #fair-shares).
 */
export const WHOLE_AGENTS: ScenarioDocument = {
  version: 1,
  title: { en: 'Fair shares come agent by agent', zh: '公平份额按整个代理节点分配' },
  seed: 15,
  agents: [
    { id: 'big', resources: 'cpus:8;mem:16384' },
    { id: 'small-1', resources: 'cpus:2;mem:2048' },
    { id: 'small-2', resources: 'cpus:2;mem:2048', startAtMs: 3000 },
  ],
  frameworks: [
    { id: 'alpha', kind: 'batch', refuseMs: 2000, tasks: [{ id: 'a', count: 3, cpus: 1, mem: 1024, perOffer: 1 }] },
    { id: 'beta', kind: 'batch', refuseMs: 2000, tasks: [{ id: 'b', count: 3, cpus: 2, mem: 512, perOffer: 1 }] },
  ],
  untilMs: 9000,
}

/**
 * The agent acknowledges to the executor once it has stored the update; the scheduler acknowledges to the agent,
 * through the master, once it has processed it. The scheduler's is lost here: TASK_RUNNING waits for TASK_STARTING
 * until the agent repeats the update after ten seconds (docs/reference/mesos.md#misconceptions, #acknowledgements).
 */
export const TWO_ACKNOWLEDGEMENTS: ScenarioDocument = {
  version: 1,
  title: { en: 'Two acknowledgements, and one of them is lost', zh: '两种确认，其中一个丢失了' },
  seed: 16,
  agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096' }],
  frameworks: [
    { id: 'batch', kind: 'batch', refuseMs: 60_000, tasks: [{ id: 't', cpus: 1, mem: 512, runMs: 15_000 }] },
  ],
  actions: [{ atMs: 0, do: 'loseNext', from: 'driver:batch', to: 'master', name: 'ACKNOWLEDGE' }],
  untilMs: 22_000,
}

/**
 * A slow scheduler takes three seconds for a callback. The master frees the resources when it sees TASK_FINISHED,
 * and the other framework uses them long before the acknowledgement, which only removes the task record
 * (docs/reference/mesos.md#misconceptions).
 */
export const FREED_BEFORE_ACK: ScenarioDocument = {
  version: 1,
  title: { en: 'Resources are free before the acknowledgement', zh: '资源在确认之前就已释放' },
  seed: 17,
  agents: [{ id: 'agent-1', resources: 'cpus:1;mem:1024' }],
  frameworks: [
    {
      id: 'slow',
      kind: 'batch',
      callbackMs: 3000,
      refuseMs: 60_000,
      tasks: [{ id: 's', cpus: 1, mem: 1024, runMs: 9000 }],
    },
    { id: 'waiting', kind: 'batch', startAtMs: 1000, tasks: [{ id: 'w', cpus: 1, mem: 512, runMs: 3000 }] },
  ],
  untilMs: 28_000,
}

/**
 * Only status updates are repeated, after ten seconds. A lost RunTaskMessage leaves a gap that reconciliation does
 * not show and a kill does not fill, since the agent does not know the task; only the agent's re-registration ends
 * it. A lost ACCEPT is never detected, and its offer is never returned (docs/reference/mesos.md#misconceptions,
 * #retries).
 */
export const LOST_MESSAGES: ScenarioDocument = {
  version: 1,
  title: { en: 'Messages get lost, and nobody says so', zh: '消息会丢失，而且没人告知' },
  seed: 18,
  agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096' }],
  frameworks: [
    {
      id: 'batch',
      kind: 'batch',
      capabilities: ['PARTITION_AWARE'],
      checkpoint: true,
      refuseMs: 1000,
      tasks: [
        { id: 'repeated', cpus: 1, mem: 512, runMs: 8000 },
        { id: 'undelivered', cpus: 1, mem: 512, atMs: 15_000 },
        { id: 'unheard', cpus: 1, mem: 512, atMs: 36_000 },
      ],
    },
  ],
  actions: [
    { atMs: 0, do: 'loseNext', from: 'agent-1', to: 'master', name: 'StatusUpdateMessage' },
    { atMs: 14_000, do: 'loseNext', from: 'master', to: 'agent-1', name: 'RunTaskMessage' },
    { atMs: 20_000, do: 'reconcile', framework: 'batch' },
    { atMs: 24_000, do: 'killTask', framework: 'batch', task: 'undelivered' },
    { atMs: 26_000, do: 'crashAgent', agent: 'agent-1' },
    { atMs: 26_500, do: 'restartAgent', agent: 'agent-1' },
    { atMs: 35_500, do: 'loseNext', from: 'driver:batch', to: 'master', name: 'ACCEPT' },
    { atMs: 42_000, do: 'reconcile', framework: 'batch' },
  ],
  untilMs: 46_000,
}

/**
 * The network to one agent is cut. After five missed pings its tasks are TASK_UNREACHABLE or TASK_LOST, and run on;
 * when the link is restored they return, in addition to their replacements (docs/reference/mesos.md#misconceptions,
 * #lost-agent).
 */
export const LOST_IS_NOT_DEAD: ScenarioDocument = {
  version: 1,
  title: { en: 'Lost does not mean dead', zh: '丢失并不等于死亡' },
  seed: 19,
  agents: [
    { id: 'agent-1', resources: 'cpus:3;mem:3072' },
    { id: 'agent-2', resources: 'cpus:3;mem:3072' },
  ],
  frameworks: [
    {
      id: 'aware',
      kind: 'batch',
      capabilities: ['PARTITION_AWARE'],
      checkpoint: true,
      refuseMs: 10_000,
      tasks: [{ id: 'a', count: 2, cpus: 1, mem: 512, perOffer: 1 }],
    },
    {
      id: 'unaware',
      kind: 'batch',
      checkpoint: true,
      refuseMs: 10_000,
      startAtMs: 3000,
      tasks: [{ id: 'u', count: 2, cpus: 1, mem: 512, perOffer: 1 }],
    },
  ],
  actions: [
    { atMs: 10_000, do: 'cutLink', between: ['agent-1', 'master'] },
    { atMs: 102_000, do: 'submitTasks', framework: 'aware', tasks: [{ id: 'instead', cpus: 1, mem: 512 }] },
    { atMs: 130_000, do: 'healLink', between: ['agent-1', 'master'] },
  ],
  untilMs: 240_000,
}

/**
 * A crash of the master loses its state but not the tasks: frameworks and agents re-register and report them. The
 * tasks of a crashed scheduler are kept for failover_timeout: ten seconds here, none at all for the other framework.
 * A second instance that takes over aborts the first (docs/reference/mesos.md#misconceptions, #scheduler-failover).
 */
export const CRASHES: ScenarioDocument = {
  version: 1,
  title: { en: 'What a crash kills, and what it does not', zh: '崩溃会结束什么，不会结束什么' },
  seed: 20,
  master: { zkSessionTimeoutMs: 2000 },
  agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096' }],
  frameworks: [
    {
      id: 'patient',
      kind: 'batch',
      checkpoint: true,
      failoverTimeoutMs: 10_000,
      refuseMs: 600_000,
      tasks: [{ id: 'p', cpus: 1, mem: 512 }],
    },
    {
      id: 'default',
      kind: 'batch',
      refuseMs: 600_000,
      startAtMs: 2000,
      tasks: [{ id: 'd', cpus: 1, mem: 512 }],
    },
  ],
  actions: [
    { atMs: 8000, do: 'crashMaster' },
    { atMs: 10_000, do: 'restartMaster' },
    { atMs: 10_000, do: 'loseNext', from: 'master', to: 'driver:patient', name: 'FrameworkRegisteredMessage' },
    { atMs: 16_000, do: 'restartScheduler', framework: 'patient', takeover: true },
    { atMs: 20_000, do: 'crashScheduler', framework: 'default' },
    { atMs: 24_000, do: 'crashScheduler', framework: 'patient' },
  ],
  untilMs: 42_000,
}
