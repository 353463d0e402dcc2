/** What the schedulers want: Marathon's launch queue and health checks, the jobs of batch schedulers, BCS' restarts. */

import { pushTo } from '#base/collections.ts'
import type { TaskSpec } from '#model/scenario/types.ts'
import { joined } from './cluster.ts'
import { type Ledger, rootOf } from './ledger.ts'
import { baseComponentOf } from '#model/roles.ts'
import type { Workload } from './types.ts'

const MACHINE = /^([^/]+)\/(?:launcher|app):(.+)$/

function appOf(ledger: Ledger, i: number): Workload | null {
  const [, scheduler = '', id] = MACHINE.exec(ledger.from(i)) ?? []
  return id === undefined ? null : ledger.app(baseComponentOf(scheduler), id)
}

/** A launcher of Marathon begins or ceases to look at offers. */
export function scanLauncher(ledger: Ledger, i: number): void {
  const workload = appOf(ledger, i)
  if (!workload) return
  const wants = ledger.to(i) === 'matching'
  ledger.setWanting(workload, wants)
  if (!wants) return
  const current = ledger.current(workload, i)
  if (current) return ledger.mark(current, i)
  const chapter = ledger.begin(workload, i, 'demand')
  ledger.add(chapter, { at: i, kind: 'wants' })
  ledger.causeOf(i)?.children.push(chapter)
}

export function scanBackoff(ledger: Ledger, i: number): void {
  const workload = ledger.trace.whatOf(i) === 'armed' ? appOf(ledger, i) : null
  const chapter = workload && ledger.current(workload, i)
  if (chapter) ledger.add(chapter, { at: i, kind: 'backoff' })
}

/** BCS looks for offers again after a task group has failed. */
export function scanReschedule(ledger: Ledger, i: number): void {
  const [, scheduler = '', name] = /^([^/]+)\/taskgroup:\d+\.([^.]+)\./.exec(ledger.from(i)) ?? []
  if (name === undefined) return
  const workload = ledger.app(baseComponentOf(scheduler), name)
  if (workload.chapter && rootOf(workload.chapter).action?.do === 'stopProcess') return
  workload.unplaced += 1
  ledger.setWanting(workload, true)
}

/** A result of one of Marathon's health checks. */
export function scanHealth(ledger: Ledger, i: number): void {
  const { trace } = ledger
  const framework = baseComponentOf(ledger.from(i))
  const workload = ledger.app(framework, trace.member(i, 'appId') ?? '')
  // Marathon calls the id of the instance `taskId` in the event of a failed check.
  const instance = trace.member(i, 'instanceId') ?? trace.member(i, 'taskId') ?? ''
  const task = workload.tasks.findLast(({ id }) => id.startsWith(instance))
  const isHealthy = trace.flag(i, 'alive') === true
  if (!task || (!isHealthy && ledger.name(i) !== 'failed_health_check_event')) return
  const chapter = ledger.current(workload, i)
  if (chapter) ledger.add(chapter, { at: i, kind: isHealthy ? 'healthy' : 'unhealthy', task })
}

/** The jobs that the scenario gives to batch schedulers: the tasks of a framework that are due at the same time. */
export class JobQueue {
  private readonly ledger: Ledger
  /** Latest first. */
  private readonly jobs: { readonly atMs: number; readonly framework: string; readonly specs: TaskSpec[] }[] = []
  nextMs = Infinity

  constructor(ledger: Ledger) {
    this.ledger = ledger
    for (const spec of ledger.scenario.frameworks) {
      if (spec.kind !== 'batch') continue
      const byTime = new Map<number, TaskSpec[]>()
      for (const task of spec.tasks) pushTo(byTime, Math.max(task.atMs, spec.startAtMs), task)
      for (const [atMs, specs] of byTime) this.jobs.push({ atMs, framework: spec.id, specs })
    }
    this.jobs.sort((a, b) => a.atMs - b.atMs).reverse()
    this.nextMs = this.jobs.at(-1)?.atMs ?? Infinity
  }

  /** Begins the chapters of the jobs that are due at a record. */
  release(i: number): void {
    const { ledger, jobs } = this
    for (let job = jobs.at(-1); job && job.atMs <= ledger.ms(i); job = jobs.at(-1)) {
      jobs.pop()
      // A framework that starts with a job joins first, and that has its outcome with the job's.
      const isFirst = job.atMs === ledger.frameworks.get(job.framework)?.startAtMs
      const join = isFirst ? joined(ledger, i, `framework:${job.framework}`) : null
      const workload = ledger.job(job.framework, job.specs)
      ledger.setWanting(workload, true)
      const chapter = ledger.begin(workload, i, 'demand')
      ledger.add(chapter, { at: i, kind: 'wants' }, job.atMs === 0)
      if (join?.origin === 'join') join.children.push(chapter)
    }
    this.nextMs = jobs.at(-1)?.atMs ?? Infinity
  }
}
