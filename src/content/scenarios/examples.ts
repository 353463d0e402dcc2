/** The examples: each is a question, a run that answers it, and a setting to try. Texts are in `locales/LANG/examples.ts`. */
import type { JsonDocument, ScenarioDocument } from '#model/scenario/document.ts'
import { team } from '#model/scenario/team.ts'
import type { SettingId } from '#model/settings/ids.ts'
import { submitApp } from '../appActions.ts'
import type { TextsOf } from '../locales/words.ts'

export const TOPICS = ['launching', 'sharing', 'failures'] as const

type IdIn<Key> = Key extends `question.${infer Id}` ? Id : never
export type ExampleId = IdIn<keyof TextsOf<'examples'>>

export interface Example {
  readonly id: ExampleId
  readonly topic: (typeof TOPICS)[number]
  readonly document: ScenarioDocument
  /** It opens paused at this time. */
  readonly opensAtMs: number
  /** Playback pauses at the result of the action or frameworks that begin at `atMs`, or of the launch at `worksAtMs`. */
  readonly pause: { readonly atMs: number } | { readonly worksAtMs: number }
  /** The setting of What if, and its app, framework or role if there are several. */
  readonly setting: SettingId
  readonly subject?: string
  readonly lesson: string
}

const CLUSTER = {
  version: 1,
  agents: [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
} as const satisfies ScenarioDocument

const SUBMIT_MS = 10_000
const FAULT_MS = 20_000
const REPAIR_MS = 80_000
/** Teams register before their agent does, so that all of them compete for its first offer. */
const BEFORE_FIRST_OFFER_MS = 921

const justBefore = (ms: number): number => ms - 1000

const submitWeb = (app: JsonDocument) => submitApp(SUBMIT_MS, { id: '/web', cmd: './serve', cpus: 1, mem: 512, ...app })

function healthyAfter(seconds: number, { gracePeriodSeconds }: { readonly gracePeriodSeconds: number }): JsonDocument {
  const timing = {
    delaySeconds: 0,
    intervalSeconds: 5,
    timeoutSeconds: 3,
    maxConsecutiveFailures: 3,
    gracePeriodSeconds,
  }
  return {
    env: { MESOSCOPE_HEALTHY_AFTER: String(seconds) },
    healthChecks: [{ protocol: 'MESOS_HTTP', path: '/health', portIndex: 0, ...timing }],
  }
}

export const EXAMPLES: readonly Example[] = [
  {
    id: 'no-room',
    topic: 'launching',
    document: {
      ...CLUSTER,
      title: { en: 'Free CPUs, but no room', zh: '有空闲 CPU，却放不下' },
      actions: [submitWeb({ cpus: 2.5, instances: 4 })],
      untilMs: 30_000,
    },
    opensAtMs: justBefore(SUBMIT_MS),
    pause: { atMs: SUBMIT_MS },
    setting: 'cpus',
    lesson: 'why-waiting',
  },
  {
    id: 'slow-start',
    topic: 'launching',
    document: {
      ...CLUSTER,
      title: { en: 'An app starts slowly', zh: '应用启动很慢' },
      actions: [submitWeb({ instances: 1, ...healthyAfter(58, { gracePeriodSeconds: 10 }) })],
      untilMs: 180_000,
    },
    opensAtMs: justBefore(SUBMIT_MS),
    pause: { atMs: SUBMIT_MS },
    setting: 'gracePeriod',
    lesson: 'rolling-upgrades',
  },
  {
    id: 'crash-loop',
    topic: 'launching',
    document: {
      ...CLUSTER,
      title: { en: 'Every launch fails', zh: '每次启动都失败' },
      actions: [
        { atMs: 0, do: 'failLaunches', app: '/web', step: 'start' },
        submitWeb({ instances: 1, backoffFactor: 1.15 }),
        { atMs: 155_000, do: 'repairLaunches', app: '/web' },
      ],
      untilMs: 240_000,
    },
    opensAtMs: justBefore(SUBMIT_MS),
    pause: { atMs: 155_000 },
    setting: 'backoffFactor',
    lesson: 'rolling-upgrades',
  },
  {
    id: 'rolling-upgrade',
    topic: 'launching',
    document: {
      ...CLUSTER,
      title: { en: 'A rolling upgrade', zh: '滚动升级' },
      actions: [
        submitWeb({
          instances: 4,
          ...healthyAfter(18, { gracePeriodSeconds: 300 }),
          upgradeStrategy: { minimumHealthCapacity: 0.75, maximumOverCapacity: 0 },
        }),
        { atMs: 60_000, do: 'updateApp', framework: 'marathon', app: { id: '/web', cmd: './serve --v2' } },
      ],
      untilMs: 180_000,
    },
    opensAtMs: justBefore(60_000),
    pause: { atMs: 60_000 },
    setting: 'maximumOverCapacity',
    lesson: 'rolling-upgrades',
  },
  {
    id: 'fair-shares',
    topic: 'sharing',
    document: {
      version: 1,
      title: { en: 'Two teams, one cluster', zh: '两个团队，一个集群' },
      agents: [{ id: 'agent-1', resources: 'cpus:9;mem:18432' }],
      frameworks: [
        team('analytics', { count: 10, cpus: 1, mem: 4096 }),
        team('builds', { count: 10, cpus: 3, mem: 1024 }),
      ],
      untilMs: 25_500,
    },
    opensAtMs: BEFORE_FIRST_OFFER_MS,
    pause: { atMs: 0 },
    setting: 'cpus',
    subject: 'builds',
    lesson: 'who-is-next',
  },
  {
    id: 'weights',
    topic: 'sharing',
    document: {
      version: 1,
      title: { en: 'One team counts double', zh: '一个团队权重加倍' },
      agents: [{ id: 'agent-1', resources: 'cpus:12;mem:12288' }],
      frameworks: ['builds', 'reports'].map((id) => team(id, { count: 20, cpus: 1, mem: 512 })),
      roles: { builds: { weight: 2 } },
      untilMs: 30_000,
    },
    opensAtMs: BEFORE_FIRST_OFFER_MS,
    pause: { atMs: 0 },
    setting: 'weight',
    subject: 'builds',
    lesson: 'who-is-next',
  },
  {
    id: 'declined-offers',
    topic: 'sharing',
    document: {
      ...CLUSTER,
      title: { en: 'A scheduler says no', zh: '调度器拒绝邀约' },
      frameworks: [{ id: 'reports', kind: 'batch', refuseMs: 30_000, tasks: [{ id: 'report', atMs: 13_000 }] }],
      untilMs: 60_000,
    },
    opensAtMs: 22,
    pause: { worksAtMs: 31_000 },
    setting: 'declineFor',
    lesson: 'saying-no',
  },
  {
    id: 'held-offers',
    topic: 'sharing',
    document: {
      ...CLUSTER,
      title: { en: 'A scheduler never answers', zh: '调度器从不答复' },
      frameworks: [...CLUSTER.frameworks, { id: 'analytics', kind: 'hoarder', startAtMs: 5000 }],
      actions: [submitWeb({ instances: 3 })],
      untilMs: 180_000,
    },
    opensAtMs: justBefore(5000),
    pause: { atMs: SUBMIT_MS },
    setting: 'offerTimeout',
    lesson: 'outside-marathon',
  },
  {
    id: 'dead-host',
    topic: 'failures',
    document: {
      ...CLUSTER,
      title: { en: 'A host dies', zh: '一台主机宕机' },
      actions: [submitWeb({ instances: 3 }), { atMs: FAULT_MS, do: 'powerOff', agent: 'agent-1' }],
      untilMs: 180_000,
    },
    opensAtMs: justBefore(FAULT_MS),
    pause: { atMs: FAULT_MS },
    setting: 'missedPings',
    lesson: 'lost-and-found',
  },
  {
    id: 'spread-out',
    topic: 'failures',
    document: {
      ...CLUSTER,
      title: { en: 'Instances are spread out', zh: '实例分散部署' },
      actions: [
        submitWeb({ instances: 3, constraints: [['hostname', 'MAX_PER', '2']] }),
        { atMs: FAULT_MS, do: 'powerOff', agent: 'agent-1' },
      ],
      untilMs: 180_000,
    },
    opensAtMs: justBefore(FAULT_MS),
    pause: { atMs: FAULT_MS },
    setting: 'perHost',
    lesson: 'lost-and-found',
  },
  {
    id: 'short-partition',
    topic: 'failures',
    document: {
      ...CLUSTER,
      title: { en: 'The network is cut', zh: '网络中断' },
      master: { maxAgentPingTimeouts: 2 },
      actions: [
        submitWeb({ instances: 3 }),
        { atMs: FAULT_MS, do: 'cutLink', between: ['master', 'agent-1'] },
        { atMs: REPAIR_MS, do: 'healLink', between: ['master', 'agent-1'] },
      ],
      untilMs: 150_000,
    },
    opensAtMs: justBefore(FAULT_MS),
    pause: { atMs: REPAIR_MS },
    setting: 'missedPings',
    lesson: 'lost-and-found',
  },
  {
    id: 'scheduler-crash',
    topic: 'failures',
    document: {
      ...CLUSTER,
      title: { en: 'Marathon crashes', zh: 'Marathon 崩溃' },
      actions: [
        submitWeb({ instances: 3 }),
        { atMs: FAULT_MS, do: 'crashScheduler', framework: 'marathon' },
        { atMs: REPAIR_MS, do: 'restartScheduler', framework: 'marathon' },
      ],
      untilMs: 150_000,
    },
    opensAtMs: justBefore(FAULT_MS),
    pause: { atMs: REPAIR_MS },
    setting: 'failoverTimeout',
    lesson: 'crashes',
  },
]
