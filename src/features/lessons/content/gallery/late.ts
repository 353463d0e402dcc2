/** Incidents with events that occur too early or last too long. */
import { submitApp } from '#content/appActions.ts'
import type { IncidentSource } from './incident.ts'

export const LATE_INCIDENTS: readonly IncidentSource[] = [
  {
    id: 'early-revive',
    title: { en: 'The revive came too early', zh: 'REVIVE 来得太早' },
    story: {
      en: 'Occasionally an app did not start for two minutes, although its scheduler had revived offers immediately. The revive and a decline had been processed in the wrong order.',
      zh: '偶尔有应用两分钟都不启动，尽管调度器马上重新请求邀约。REVIVE 和 DECLINE 的处理顺序颠倒了。',
    },
    rootCause: {
      en: 'REVIVE arrives at 3 s and clears all filters, but there are none yet. The DECLINE, still in flight, arrives at 4 s and sets a new 120 s filter. Without another revive, the task would start at about 125 s.',
      zh: 'REVIVE 在第 3 秒到达，清除已有的过滤器：一个也没有。一直在路上的 DECLINE 第 4 秒才到，又设下 120 秒的过滤器。如果不再发送 REVIVE，任务约在第 125 秒才启动。',
    },
    cureText: {
      en: 'Revive again a few seconds later, as Marathon does: the filter is cleared, and the task starts at about 8 s.',
      zh: '几秒后再恢复一次，Marathon 正是这样做的：过滤器消失，任务约在第 8 秒启动。',
    },
    sources: [
      'd2iq-archive/marathon#2181 (2015-09-03)',
      'd2iq-archive/marathon#2189 (2015-09-04)',
      'mesos/storm#134 (2016-04-22)',
    ],
    document: {
      agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096' }],
      frameworks: [{ id: 'late', kind: 'batch', refuseMs: 120_000 }],
      actions: [
        { atMs: 0, do: 'deliverAt', message: 'driver:late#4', deliverMs: 4000 },
        {
          atMs: 3000,
          do: 'submitTasks',
          framework: 'late',
          tasks: [{ id: 't', cpus: 1, mem: 128, atMs: 3000, runMs: null }],
        },
        { atMs: 3000, do: 'revive', framework: 'late' },
      ],
      untilMs: 130_000,
    },
    cure: [{ op: 'add', path: '/actions/-', value: { atMs: 8000, do: 'revive', framework: 'late' } }],
  },
  {
    id: 'long-backoff',
    title: { en: 'An hour of backoff', zh: '长达一小时的退避' },
    story: {
      en: 'The cause of an app’s failures was fixed, but the app was still held back: its next launch was nearly an hour away.',
      zh: '让应用失败的原因已经修好，应用却仍被推迟：下一次启动还在将近一小时之后。',
    },
    rootCause: {
      en: 'The delay doubles with each failure: 10, 20, 40, 80 s, up to maxLaunchDelaySeconds (3600 by default at the time, 300 today). The delay is tied to the app and its version, not to the cause, so fixing the cause does not reset it.',
      zh: '每次失败后启动间隔加倍：10、20、40、80 秒，直到 maxLaunchDelaySeconds，当时默认 3600，如今 300。退避延迟绑定在应用及其版本上，修复故障原因并不会重置它。',
    },
    cureText: {
      en: 'DELETE /v2/queue/job/delay clears the backoff, and Marathon launches the app on the next offer. Deploying a new version clears it too.',
      zh: 'DELETE /v2/queue/job/delay 会清除退避延迟，Marathon 在下一份邀约上就启动应用。部署新版本同样会清除它。',
    },
    sources: ['d2iq-archive/marathon#1681 (2015-06-17)', 'd2iq-archive/marathon#1456 (2015-05-04)'],
    document: {
      agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
      frameworks: [{ id: 'marathon', kind: 'marathon' }],
      actions: [
        submitApp(2000, {
          id: '/job',
          cmd: 'sleep 1; exit 1',
          cpus: 0.5,
          mem: 128,
          backoffSeconds: 10,
          backoffFactor: 2,
          maxLaunchDelaySeconds: 3600,
        }),
      ],
      untilMs: 200_000,
    },
    cure: [
      { op: 'add', path: '/actions/-', value: { atMs: 100_000, do: 'resetDelay', framework: 'marathon', app: '/job' } },
    ],
  },
]
