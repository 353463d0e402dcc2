/**
 * Counts the serving instances from the simulator's own state: its processes, its executors' checks, and the responses
 * to probes that the network has delivered. It reads none of the notes from which the history derives `service`.
 */
import { getOrAdd } from '#base/collections.ts'
import { lastAtMost } from '#base/search.ts'
import { ownerOfTaskId } from '#model/taskOwner.ts'
import { TraceStore } from '#model/trace/store.ts'
import { isInDeployment } from '#sim/components/marathon/data.ts'
import { simulate, startRun } from '#sim/simulate.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceAt } from '#facts/history/service.ts'
import { stepAt } from '#facts/history/steps.ts'
import { schedulerIn } from './world.fixture.ts'

const PASSES = { 200: true, connected: true }

/** The containers of a pod belong to one launch. */
function launchOf(taskId: string, kind: string): string {
  const { instance, incarnation } = ownerOfTaskId(taskId, kind === 'process' ? 'bcs' : 'marathon')
  return `${instance} ${incarnation}`
}

export class Observer {
  /** By task: the checks that it has passed, and what it was launched with. */
  readonly passed = new Map<string, Set<string>>()
  readonly apps = new Map()
  readonly supervised = new Map()
  readonly ready = new Set<string>()
  readonly seenRunning = new Set<string>()
  readonly wasHealthy = new Set<string>()
  readonly hasServed = new Set<string>()
  readonly launchByTask = new Map<string, string>()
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
      const launch = getOrAdd(this.launchByTask, task.id, () => launchOf(task.id, kind))
      getOrAdd(launches, launch, () => []).push(task)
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

/** The workloads whose service in the history is not the simulator's now. */
export function falseService(observer: Observer, view): readonly string[] {
  const { trace } = observer
  observer.readResponses(trace)
  return historyOf(observer).workloads.flatMap((workload) => {
    if (!canCount(view, workload)) return []
    const [told, real] = [serviceAt(workload, trace.count - 1), observer.count(view, workload)]
    return told === real ? [] : `${view.now} ms: ${real} instances of ${workload.id} serve, not ${told}`
  })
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
    const countOf = (workload) => (canCount(view, workload) ? observer.count(view, workload) : null)
    return new Map(historyOf({ trace, scenario }).workloads.map((workload) => [workload.id, countOf(workload)]))
  })
  /** Null while it cannot be told. */
  const servingAt = (id: string, ms: number): number | null => counts[lastAtMost(times, ms)]?.get(id) ?? null
  return { trace, scenario, servingAt }
}

/** A batch job has no instances. */
function canCount(view, workload): boolean {
  return workload.kind !== 'job' && workload.kind !== 'tasks' && !isContainerEnding(view, workload)
}

/** How a container has ended shows only when its executor has noticed, up to 100 ms later. */
function isContainerEnding(view, { kind, tasks }): boolean {
  return kind === 'pod' && tasks.some(({ id }) => view.stateOf(`task:${id}`) === 'ended')
}
