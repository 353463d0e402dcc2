/**
 * Scenarios of Tencent's BCS, a framework whose executor has a daemon on the host start, check and stop the user's
 * process. Latencies are fixed, so that the runs follow docs/reference/bcs.md#timelines.
 */
import type { Action, BcsDocument, JsonDocument, ScenarioDocument } from '#model/scenario/document.ts'

/** Keys of the only process, and of its Process document. */
interface ProcessOptions {
  readonly process?: JsonDocument
  readonly simulate?: JsonDocument
  readonly restartPolicy?: JsonDocument
  readonly graceSeconds?: number
}

/** A Process document, BCS' counterpart of a Marathon app. BCS fills in the `${…}` variables. */
export function gameProcess({ process, simulate, restartPolicy, graceSeconds = 10 }: ProcessOptions = {}) {
  const workPath = '${work_base_dir}/${namespace}.${processname}.${instanceid}'
  const gameServer = {
    procName: 'gamesvr',
    user: 'game',
    workPath,
    pidFile: '${run_base_dir}/${namespace}.${processname}.${instanceid}/gamesvr.pid',
    uris: [{ value: 'http://registry.example.com/play/gamesvr.tar.gz', outputDir: workPath }],
    ports: [{ name: 'play', hostPort: 0, protocol: 'TCP' }],
    startCmd: './start.sh',
    startGracePeriod: 10,
    stopCmd: './stop.sh',
    resources: { limits: { cpu: '1', memory: '512' } },
    ...process,
    simulate: { startMs: 1000, stopMs: 200, cached: true, ...simulate },
  }
  return {
    apiVersion: 'v4',
    kind: 'process',
    metadata: { name: 'game', namespace: 'play' },
    restartPolicy: restartPolicy ?? { policy: 'OnFailure', interval: 5, backoff: 10 },
    killPolicy: { gracePeriod: graceSeconds },
    spec: { instance: 1, template: { spec: { processes: [gameServer] } } },
  }
}

interface Host {
  /** Time of the daemon's first periodic check. */
  readonly checkPhaseMs: number
  readonly shutdownGraceMs?: number
  /** Follows BCS' code, with its bugs, instead of its design. */
  readonly asImplemented?: boolean
}

/** One host, with launch times chosen so that LAUNCH_GROUP reaches the executor 2 s after the document is submitted. */
export function bcsCluster({ checkPhaseMs, shutdownGraceMs, asImplemented = false }: Host) {
  const bcs: BcsDocument = {
    id: 'bcs',
    kind: 'bcs',
    ...(asImplemented ? { asImplemented } : {}),
    flags: { daemonCheckPhaseMs: checkPhaseMs },
  }
  return {
    version: 1,
    seed: 9,
    network: {
      latencyMs: [10, 10],
      links: [
        { between: ['daemon:node-1', 'node-1'], latencyMs: [1, 1] },
        { between: ['daemon:node-1', 'registry'], latencyMs: [25, 25] },
      ],
    },
    agents: [
      {
        id: 'node-1',
        resources: 'cpus:4;mem:4096;disk:10240;ports:[31000-32000]',
        fetchMs: [400, 400],
        containerLaunchMs: [548, 548],
        ...(shutdownGraceMs === undefined ? {} : { flags: { executorShutdownGracePeriodMs: shutdownGraceMs } }),
      },
    ],
    frameworks: [bcs],
  } as const satisfies Partial<ScenarioDocument>
}

/**
 * Launch of a BCS Process: the offer waits in the pool, the executor asks the daemon every second, and Running shows
 * only after start command, grace and the daemon's next check. Source: docs/reference/bcs.md#launch.
 */
export const BCS_LAUNCH: ScenarioDocument = {
  title: { en: 'BlueKing BCS: a process starts', zh: '蓝鲸 BCS：进程的启动' },
  ...bcsCluster({ checkPhaseMs: 4040 }),
  actions: [{ atMs: 4000, do: 'submitProcess', framework: 'bcs', process: gameProcess() }],
  untilMs: 38_000,
}

/** Submits the process with a short start grace period. `simulate` says how it behaves. */
function submitGame(simulate: JsonDocument): Action {
  const process = gameProcess({ process: { startGracePeriod: 1 }, simulate })
  return { atMs: 4000, do: 'submitProcess', framework: 'bcs', process }
}

/**
 * A process that ignores its stop command, on a host that gives executors a minute: it gets SIGKILL after 10 s,
 * TASK_FINISHED, and the executor waits 5 s for an acknowledgement that it cannot read. Source:
 * docs/reference/bcs.md#shutdown-grace, #stop.
 */
export const BCS_STOP: ScenarioDocument = {
  title: { en: 'BlueKing BCS: a stop that takes its time', zh: '蓝鲸 BCS：缓慢的停止' },
  ...bcsCluster({ checkPhaseMs: 4000, shutdownGraceMs: 60_000 }),
  actions: [submitGame({ obeysStop: false }), { atMs: 20_010, do: 'stopProcess', framework: 'bcs', process: 'game' }],
  untilMs: 42_000,
}

/**
 * The same stop on a host with Mesos' default of 5 s: the executor is destroyed first, and the task ends as failed
 * instead of finished.
 */
export const BCS_STOP_SHORT_GRACE: ScenarioDocument = {
  ...BCS_STOP,
  title: { en: 'BlueKing BCS: a stop cut short', zh: '蓝鲸 BCS：被中断的停止' },
  ...bcsCluster({ checkPhaseMs: 4000 }),
}

/**
 * A process that crashes repeatedly: detected by the daemon's check, reported by the executor's, and relaunched
 * after 5 s, then 15 s. Source: docs/reference/bcs.md#crash-and-reschedule.
 */
export const BCS_CRASH: ScenarioDocument = {
  title: { en: 'BlueKing BCS: a process dies and is rescheduled', zh: '蓝鲸 BCS：进程崩溃与重新调度' },
  ...bcsCluster({ checkPhaseMs: 4050 }),
  actions: [submitGame({ runMs: 14_000, exitCode: 1 })],
  untilMs: 75_000,
}

/**
 * A process that is stopped while its package is being downloaded, with the behaviour of BCS' code: the executor
 * considers a staging task stopped, and the daemon starts an orphaned process. Source:
 * docs/reference/bcs.md#shutdown-while-staging.
 */
export const BCS_ORPHAN: ScenarioDocument = {
  title: { en: 'BlueKing BCS: an orphan', zh: '蓝鲸 BCS：孤儿进程' },
  ...bcsCluster({ checkPhaseMs: 4000, shutdownGraceMs: 60_000, asImplemented: true }),
  actions: [
    submitGame({ cached: false, downloadMs: 20_000 }),
    { atMs: 12_000, do: 'stopProcess', framework: 'bcs', process: 'game' },
  ],
  untilMs: 45_000,
}
