/**
 * Sorts the schedulers' own activity into the Overview's chapters: Marathon's launch queue, backoff and health checks,
 * and batch jobs that become due. A topic is the app or job that a chapter is about; `i` is a trace record's index.
 */

import { pushTo } from '#base/collections.ts'
import type { TaskSpec } from '#model/scenario/types.ts'
import { hasEnded, versionAt } from '../facts.ts'
import { chapterForRegistration } from './cluster.ts'
import type { Scan } from './scan.ts'
import { baseComponentOf } from '#model/roles.ts'
import type { Topic } from './types.ts'

const APP_MACHINE_ID = /^([^/]+)\/(?:launcher|app):(.+)$/

function appOf(scan: Scan, i: number): Topic | null {
  const [, scheduler = '', id] = APP_MACHINE_ID.exec(scan.from(i)) ?? []
  return id === undefined ? null : scan.appTopic(baseComponentOf(scheduler), id)
}

/** A launcher of Marathon begins or ceases to look at offers. */
export function scanLauncher(scan: Scan, i: number): void {
  const topic = appOf(scan, i)
  if (!topic) return
  const wants = scan.to(i) === 'matching'
  scan.setNeedsOffers(topic, wants)
  if (!wants) return
  const current = scan.currentChapter(topic, i)
  if (current) return scan.markChanged(current, i)
  const chapter = scan.beginChapter(topic, i, 'demand')
  scan.addEvent(chapter, { at: i, kind: 'wants' })
  scan.causingChapter(i)?.children.push(chapter)
}

export function scanBackoff(scan: Scan, i: number): void {
  const topic = scan.trace.timerEventOf(i) === 'armed' ? appOf(scan, i) : null
  const chapter = topic && scan.currentChapter(topic, i)
  if (!chapter) return
  // Each version has its own delay, and that of a replaced version delays nothing.
  const newest = versionAt(topic, i)?.number
  const isOfNewestVersion = topic.tasks.findLast((task) => task.version === newest && hasEnded(task, i)) !== undefined
  if (isOfNewestVersion) scan.addEvent(chapter, { at: i, kind: 'backoff' })
}

/** A result of one of Marathon's health checks. */
export function scanHealth(scan: Scan, i: number): void {
  const { trace } = scan
  const framework = baseComponentOf(scan.from(i))
  const topic = scan.appTopic(framework, trace.member(i, 'appId') ?? '')
  // Marathon calls the id of the instance `taskId` in the event of a failed check.
  const instance = trace.member(i, 'instanceId') ?? trace.member(i, 'taskId') ?? ''
  const task = topic.tasks.findLast(({ id }) => id.startsWith(instance))
  const isHealthy = trace.flag(i, 'alive') === true
  if (!task || (!isHealthy && scan.name(i) !== 'failed_health_check_event')) return
  const chapter = scan.currentChapter(topic, i)
  if (chapter) scan.addEvent(chapter, { at: i, kind: isHealthy ? 'healthy' : 'unhealthy', task })
}

/** The jobs that the scenario gives to batch schedulers: the tasks of a framework that are due at the same time. */
export class JobQueue {
  private readonly scan: Scan
  /** Latest first. */
  private readonly jobs: { readonly atMs: number; readonly framework: string; readonly specs: TaskSpec[] }[] = []
  nextMs = Infinity

  constructor(scan: Scan) {
    this.scan = scan
    for (const spec of scan.scenario.frameworks) {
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
    const { scan, jobs } = this
    for (let job = jobs.at(-1); job && job.atMs <= scan.timeOf(i); job = jobs.at(-1)) {
      jobs.pop()
      // A framework that starts with a job joins first, and the chapter of that join settles with the job's.
      const startsWithFramework = job.atMs === scan.frameworks.get(job.framework)?.startAtMs
      const join = startsWithFramework ? chapterForRegistration(scan, i, `framework:${job.framework}`) : null
      const topic = scan.addJobTopic(job.framework, job.specs)
      scan.setNeedsOffers(topic, true)
      const chapter = scan.beginChapter(topic, i, 'demand')
      scan.addEvent(chapter, { at: i, kind: 'wants' }, job.atMs === 0)
      if (join?.origin === 'join') join.children.push(chapter)
    }
    this.nextMs = jobs.at(-1)?.atMs ?? Infinity
  }
}
