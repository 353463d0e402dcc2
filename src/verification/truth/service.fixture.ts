/**
 * Counts the serving instances from the simulator's own state: its processes, its executors' checks, and the responses
 * to probes that the network has delivered. It reads none of the notes from which the history derives `service`.
 */
import { getOrAdd } from '#base/collections.ts'
import { makeRng, nextInt } from '#base/rng.ts'
import { lastAtMost } from '#base/search.ts'
import { ownerOfTaskId } from '#model/taskOwner.ts'
import { TraceStore } from '#model/trace/store.ts'
import { isInDeployment } from '#sim/components/marathon/data.ts'
import { simulate, startRun } from '#sim/simulate.ts'
import { scenarioOf } from '#derive/overview/overview.fixture.ts'
import { historyOf } from '#derive/history/history.ts'
import { serviceAt } from '#derive/history/service.ts'
import { stepAt } from '#derive/history/steps.ts'
import { chance, pick, randomApp } from '#derive/history/userRuns.fixture.ts'
import { schedulerIn } from './world.fixture.ts'

const SAMPLE_MS = 470
const PASSES = { 200: true, connected: true }

export class Observer {
  /** By task: the checks that it has passed, and what it was launched with. */
  readonly passed = new Map<string, Set<string>>()
  readonly apps = new Map()
  readonly supervised = new Map()
  readonly ready = new Set<string>()
  readonly seenRunning = new Set<string>()
  readonly wasHealthy = new Set<string>()
  readonly hasServed = new Set<string>()
  readonly trace
  readonly scenario
  recordsRead = 0

  constructor(trace, scenario) {
    this.trace = trace
    this.scenario = scenario
  }

  readResponses(trace, count = trace.count): void {
    for (; this.recordsRead < count; this.recordsRead += 1) {
      if (trace.typeOf(this.recordsRead) !== 'delivered') continue
      const sent = trace.sentRecordOf(this.recordsRead)
      const [from, name] = [trace.fromAt(sent), trace.nameAt(sent)]
      const task = from.replace(/^(?:task|process):/, '')
      if (task === from || (name !== 'checked' && !PASSES[name])) continue
      const body = trace.body(sent)
      if (body.check?.includes('/readiness:')) this.ready.add(task)
      else if (body.healthy !== false) getOrAdd(this.passed, task, () => new Set()).add(body.check)
    }
  }

  hasPassed(id: string, checks: number): boolean {
    return (this.passed.get(id)?.size ?? 0) >= checks
  }

  /** The history's outages have a test of truth of their own. */
  isIn(component: string, ...states): boolean {
    const step = stepAt(historyOf(this).component(component)?.steps ?? [], this.recordsRead - 1)
    return step?.states.some((state) => states.includes(state)) ?? false
  }

  canMarathonProbe({ id, framework, agent }): boolean {
    const isCut = historyOf(this).links.cutAt([framework], [agent], this.recordsRead - 1) !== null
    const canHear = ![framework, 'master', agent].some((component) => this.isIn(component, 'down', 'cutOff'))
    return !isCut && !this.isIn(framework, 'down', 'removed') && (canHear || this.seenRunning.has(id))
  }

  processServes(view, { id, app, framework }): boolean {
    const spec = this.apps.get(id) ?? view.dataOf(schedulerIn(view, framework))?.store.apps.get(app)?.spec
    this.apps.set(id, spec)
    const isUp = /^(?:running|foreground)$/.test(view.stateOf(`process:${id}`) ?? '')
    const checks = spec?.processes.some(({ healthChecks }) => healthChecks.length > 0) ? 1 : 0
    return isUp && view.contextOf(`process:${id}`).healthy && this.hasPassed(id, checks)
  }

  taskServes(view, task): boolean {
    const { id, framework, instance, agent, workload } = task
    const isUp = view.stateOf(`task:${id}`) === 'running'
    if (!isUp && this.apps.get(id)) return false
    const marathon = view.dataOf(schedulerIn(view, framework))
    const app = this.apps.get(id) ?? marathon?.store.instances.get(instance)?.spec.app
    this.apps.set(id, app)
    if (!isUp) return false
    const { healthy, ready, healthyAfterMs, parent } = view.contextOf(`task:${id}`)
    const { info, awaitsFirstSuccess } = getOrAdd(this.supervised, id, () => view.dataOf(parent).tasks.get(id))
    const probes = app?.healthChecks.filter(({ protocol }) => /^(?:HTTPS?|TCP)$/.test(protocol)).length ?? 0
    const needsReadiness = app?.readinessChecks.length > 0
    if (healthy || healthyAfterMs === 0) this.wasHealthy.add(id)
    if (marathon?.store.instances.get(instance)?.condition === 'Running') {
      this.seenRunning.add(id)
      // Outside a deployment, Marathon waives the readiness check.
      if (!isInDeployment(marathon, app.id)) this.ready.add(id)
    }
    if (!healthy && (info.healthCheck || probes > 0 || this.wasHealthy.has(id))) return false
    if (needsReadiness && !ready) return false
    if (this.hasServed.has(id)) return true
    if (info.healthCheck && awaitsFirstSuccess && !(workload.kind === 'pod' && this.isIn(agent, 'down'))) return false
    const awaitsMarathon = !this.hasPassed(id, probes) || (needsReadiness && !this.ready.has(id))
    if (awaitsMarathon && this.canMarathonProbe(task)) return false
    this.hasServed.add(id)
    return true
  }

  hasFinished({ records }): boolean {
    return records.some((ordinal) => ordinal < this.recordsRead && this.trace.nameAt(ordinal) === 'TASK_FINISHED')
  }

  count(view, { kind, tasks }): number {
    const launches = new Map<string, unknown[]>()
    for (const task of tasks) {
      const { instance, incarnation } = ownerOfTaskId(task.id, kind === 'process' ? 'bcs' : 'marathon')
      getOrAdd(launches, `${instance} ${incarnation}`, () => []).push(task)
    }
    return [...launches.values()].filter((all) => {
      const needed = all.filter((task) => kind !== 'pod' || !this.hasFinished(task))
      const serving = needed.filter((task) =>
        kind === 'process' ? this.processServes(view, task) : this.taskServes(view, task),
      )
      return needed.length > 0 && serving.length === needed.length
    }).length
  }
}

const AGENTS = ['agent-1', 'agent-2', 'agent-3']

function workloadsOf(rng) {
  const check = { intervalSeconds: 3, timeoutSeconds: 1, gracePeriodSeconds: 10, maxConsecutiveFailures: 3 }
  const env = { MESOSCOPE_HEALTHY_AFTER: String(nextInt(rng, 0, 6)) }
  const app = {
    id: '/one',
    cmd: 'serve',
    cpus: 0.5,
    env,
    healthChecks: [{ ...check, protocol: pick(rng, ['HTTP', 'TCP', 'MESOS_HTTP']), delaySeconds: 1 }],
  }
  const container = (name: string, shell: string) => ({
    name,
    resources: { cpus: 0.2, mem: 64 },
    exec: { command: { shell } },
  })
  const main = {
    ...container('main', 'serve'),
    environment: env,
    healthCheck: { ...check, delaySeconds: 2, exec: { command: { shell: 'true' } } },
  }
  const side = container('side', pick(rng, ['serve', 'sleep 20', 'sleep 30; exit 1']))
  const pod = { id: '/duo', scaling: { kind: 'fixed', instances: 2 }, containers: [main, side] }
  const healthChecks = [
    { type: 'COMMAND', intervalSeconds: 4, timeoutSeconds: 1, consecutiveFailures: 3, command: { value: 'true' } },
  ]
  const spec = { instance: 1, procName: 'game', startCmd: './start.sh', stopCmd: './stop.sh', pidFile: '/run/game.pid' }
  const process = {
    kind: 'process',
    metadata: { name: 'game' },
    restartPolicy: { policy: 'Always', interval: 2 },
    spec: { ...spec, ...(chance(rng, 60) && { healthChecks }) },
  }
  return chance(rng, 60)
    ? [
        { do: 'submitApp', framework: 'marathon', app },
        { do: 'submitApp', framework: 'marathon', app: randomApp(rng, '/many') },
        { do: 'request', framework: 'marathon', method: 'POST', path: '/v2/pods', body: pod },
      ]
    : [{ do: 'submitProcess', framework: 'bcs', process }]
}

/** Apps and a pod, or a BCS process, mostly with checks. Three faults follow, most of which are repaired. */
export function runWithChecks(seed: number) {
  const rng = makeRng(seed, 'service')
  const submissions = workloadsOf(rng).map((action) => ({ atMs: 8000, ...action }))
  const { framework } = submissions[0]
  const task = framework === 'bcs' ? 'game' : '/one'
  const faults = [40_000, 70_000, 100_000].flatMap((startMs) => {
    const agent = pick(rng, AGENTS)
    const link = { between: [pick(rng, ['master', framework]), agent] }
    const [fault, repair] = pick(rng, [
      [
        { do: 'powerOff', agent },
        { do: 'restartAgent', agent },
      ],
      [
        { do: 'crashAgent', agent },
        { do: 'restartAgent', agent },
      ],
      [
        { do: 'cutLink', ...link },
        { do: 'healLink', ...link },
      ],
      [
        { do: 'setHealth', task, healthy: false },
        { do: 'setHealth', task, healthy: true },
      ],
      [
        { do: 'crashScheduler', framework },
        { do: 'restartScheduler', framework },
      ],
      [{ do: 'failTask', task }],
      [
        { do: 'drainAgent', agent },
        { do: 'reactivateAgent', agent },
      ],
    ])
    const atMs = startMs + nextInt(rng, 0, 9000)
    return [
      { atMs, ...fault },
      ...(repair && chance(rng, 75) ? [{ atMs: atMs + nextInt(rng, 1000, 20_000), ...repair }] : []),
    ]
  })
  return scenarioOf({
    version: 1,
    seed,
    master: { agentPingTimeoutMs: 5000, maxAgentPingTimeouts: 2 },
    agents: [{ id: 'agent', count: AGENTS.length, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: [{ id: framework, kind: framework }],
    actions: [...submissions, ...faults],
    untilMs: 160_000,
  })
}

/** Runs a scenario, and lists the first moments at which the history's service is not the simulator's. */
export function checkedService(scenario) {
  const [run, trace] = [startRun(scenario), new TraceStore()]
  const observer = new Observer(trace, scenario)
  const problems: string[] = []
  for (let untilMs = SAMPLE_MS; run.halted === null && problems.length === 0; untilMs += SAMPLE_MS) {
    run.advance({ untilMs })
    trace.append(run.takeChunk())
    observer.readResponses(trace)
    const view = run.view()
    for (const workload of historyOf({ trace, scenario }).workloads) {
      if (workload.kind === 'job' || workload.kind === 'tasks') continue
      if (isContainerEnding(view, workload)) continue
      const [told, real] = [serviceAt(workload, trace.count - 1), observer.count(view, workload)]
      if (told !== real) problems.push(`${untilMs} ms: ${real} instances of ${workload.id} serve, not ${told}`)
    }
  }
  return { trace, scenario, problems }
}

/** Runs a scenario, and notes how many instances serve after each millisecond in which something happens. */
export function servingByTime(scenario) {
  const whole = simulate(scenario).trace
  const times = [...new Set(whole.at.slice(0, whole.count))]
  const [run, trace] = [startRun(scenario), new TraceStore()]
  const observer = new Observer(trace, scenario)
  const counts = times.map((untilMs) => {
    run.advance({ untilMs })
    trace.append(run.takeChunk())
    observer.readResponses(trace)
    const view = run.view()
    const countOf = (workload) => (isContainerEnding(view, workload) ? null : observer.count(view, workload))
    return new Map(historyOf({ trace, scenario }).workloads.map((workload) => [workload.id, countOf(workload)]))
  })
  /** Null while it cannot be told. */
  const servingAt = (id: string, ms: number): number | null => counts[lastAtMost(times, ms)]?.get(id) ?? null
  return { trace, scenario, servingAt }
}

/** How a container has ended shows only when its executor has noticed, up to 100 ms later. */
function isContainerEnding(view, { kind, tasks }): boolean {
  return kind === 'pod' && tasks.some(({ id }) => view.stateOf(`task:${id}`) === 'ended')
}
