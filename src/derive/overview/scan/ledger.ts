/** The state of the scan: chapters, workloads, tasks and offers so far. */
import { type Role, roleOf } from '#model/roles.ts'
import type { FrameworkSpec, Scenario, TaskSpec } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Event, Round, Task, Thread, Workload } from './types.ts'

/** A chapter without an event for this long does not explain what happens next. */
const RECENT_MS = 20_000
export const NO_MESSAGES: readonly number[] = []

type NewThread = Pick<Thread, 'kind' | 'origin' | 'subject'> & Partial<Pick<Thread, 'action' | 'workload' | 'first'>>
export type NewEvent = Omit<Event, 'isEcho' | 'messages'> & Partial<Pick<Event, 'messages'>>

/** The framework of a scheduler or driver: `driver:marathon~2` gives `marathon`. */
export function frameworkOf(component: string): string {
  return component.replace(/^driver:|~.*$/g, '')
}

export class Ledger {
  readonly trace: TraceStore
  scenario: Scenario
  readonly frameworks: ReadonlyMap<string, FrameworkSpec>
  /** By `first`. */
  readonly threads: Thread[] = []
  readonly byId = new Map<string, Thread>()
  /** The newest chapter about `master`, `agent:ID`, `framework:ID` or `link:ID`. */
  readonly watchers = new Map<string, Thread>()
  /** Chapters of requests, by the ordinal of the action and of its message. */
  readonly requests = new Map<number, Thread>()
  /** Chapters of actions that wait for a message to lose, repeat or delay. */
  readonly traps: { readonly thread: Thread; left: number }[] = []
  /** Master and allocator call an outside scheduler's framework by the name that it subscribes with. */
  readonly namesById = new Map<string, string>()
  readonly apps = new Map<string, Workload>()
  /** By framework. */
  readonly jobs = new Map<string, Workload[]>()
  readonly wanting = new Map<string, Set<Workload>>()
  readonly rounds = new Map<string, Round[]>()
  /** The calls with which it asks for offers again. */
  readonly revives = new Map<string, number[]>()
  /** By id; frameworks may use the same ids, and the newest task is last. */
  readonly tasks = new Map<string, Task[]>()
  /** By `EXECUTOR@AGENT`, except for executors that have the id of their task. */
  readonly executors = new Map<string, Task[]>()
  /** The newest chapter of an action, and the newest that got an event about the cluster. */
  lastAction: Thread | null = null
  lastNoted: Thread | null = null
  /** The first request to run an app and the first ACCEPT for one, whose captions introduce terms. */
  firstSubmit = -1
  firstAccept = -1

  constructor(trace: TraceStore, scenario: Scenario) {
    this.trace = trace
    this.scenario = scenario
    this.frameworks = new Map(scenario.frameworks.map((spec) => [spec.id, spec]))
  }

  /** Takes a scenario with further actions, as a live session has; false if its cluster differs. */
  adopt(scenario: Scenario): boolean {
    const clusterOf = ({ agents, frameworks }: Scenario): string => JSON.stringify([agents.length, frameworks])
    if (scenario !== this.scenario && clusterOf(scenario) !== clusterOf(this.scenario)) return false
    this.scenario = scenario
    return true
  }

  ms(i: number): number {
    return this.trace.at[i] as number
  }

  from(i: number): string {
    return this.trace.text(this.trace.from[i] as number)
  }

  to(i: number): string {
    return this.trace.text(this.trace.to[i] as number)
  }

  name(i: number): string {
    return this.trace.text(this.trace.name[i] as number)
  }

  /** The scenario's id of a framework that the master names. */
  idOf(name: string): string {
    return this.frameworks.has(name) ? name : ([...this.namesById].findLast(([, own]) => own === name)?.[0] ?? name)
  }

  nameOf(framework: string): string {
    return this.namesById.get(framework) ?? framework
  }

  role(component: string): Role {
    return roleOf(component, (id) => !this.frameworks.has(frameworkOf(id)))
  }

  open(i: number, { first = i, action = null, workload = null, ...rest }: NewThread): Thread {
    let id = `${rest.origin}-${first}`
    if (this.byId.has(id)) id += `-${this.threads.length}`
    const lists = { events: [], marks: [i], children: [], failures: [] }
    const thread = {
      ...rest,
      ...lists,
      id,
      first,
      born: i,
      action,
      workload,
      opened: Infinity,
      closed: Infinity,
      followed: Infinity,
    }
    this.threads.splice(this.threads.findLastIndex((other) => other.first <= first) + 1, 0, thread)
    this.byId.set(id, thread)
    return thread
  }

  mark(thread: Thread, i: number): void {
    if ((thread.marks.at(-1) as number) < i) thread.marks.push(i)
  }

  add(thread: Thread, { at, kind, messages = NO_MESSAGES, subject, task, status, round }: NewEvent, isEcho = false) {
    const event = { at, kind, messages, isEcho, subject, task, status, round } as Event
    thread.events.push(event)
    this.mark(thread, at)
    return event
  }

  /** Time from the newest event of a chapter to a record. */
  idleMs(thread: Thread, i: number): number {
    return this.ms(i) - this.ms(thread.events.at(-1)?.at ?? thread.first)
  }

  /** The newest of the chapters that watch these keys. */
  watcher(...keys: readonly string[]): Thread | null {
    let newest: Thread | null = null
    for (const key of keys) {
      const thread = this.watchers.get(key)
      if (thread && (!newest || thread.first > newest.first)) newest = thread
    }
    return newest
  }

  recentWatcher(i: number, ...keys: readonly string[]): Thread | null {
    return this.watcher(
      ...keys.filter((key) => {
        const thread = this.watchers.get(key)
        return thread !== undefined && this.idleMs(thread, i) <= RECENT_MS
      }),
    )
  }

  /** The app or process with this id; the id is empty for the tasks of any other scheduler. */
  app(framework: string, id: string): Workload {
    const key = `${framework} ${id}`
    let workload = this.apps.get(key)
    if (!workload) {
      const kind = id === '' ? 'outside' : this.frameworks.get(framework)?.kind === 'bcs' ? 'process' : 'app'
      this.apps.set(key, (workload = newWorkload(kind, framework, id, [])))
    }
    return workload
  }

  job(framework: string, specs: readonly TaskSpec[]): Workload {
    const workload = newWorkload('job', framework, '', specs)
    pushTo(this.jobs, framework, workload)
    return workload
  }

  /** Lets a chapter get the events of its workload from now on. */
  takeOver(thread: Thread, i: number): void {
    const { workload } = thread
    if (!workload) return
    // The master may note a loss a few records before its message about it.
    const end = thread.origin === 'loss' ? this.trace.ordinalAt(this.ms(i) - 1) + 1 : i
    if (workload.thread)
      Object.assign(workload.thread, { closed: Math.max(end, workload.thread.opened + 1), followed: i })
    Object.assign(workload, { thread, pending: null, demand: null })
    thread.opened = i
    this.mark(thread, i)
  }

  /** The chapter of a workload, or null. A scheduler that acts on a request has accepted it. */
  current(workload: Workload, i: number): Thread | null {
    if (workload.pending) this.takeOver(workload.pending, i)
    return workload.thread
  }

  /** Begins a chapter for a workload without an action of its own. */
  begin(workload: Workload, i: number, origin: 'demand' | 'loss', parent: Thread | null = null): Thread {
    const kind = origin === 'loss' ? 'recovery' : 'launch'
    const thread = this.open(i, { kind, origin, subject: workload.id || workload.framework, workload })
    this.takeOver(thread, i)
    parent?.children.push(thread)
    return thread
  }

  setWanting(workload: Workload, wants: boolean): void {
    let all = this.wanting.get(workload.framework)
    if (!all) this.wanting.set(workload.framework, (all = new Set()))
    if (wants) all.add(workload)
    else all.delete(workload)
  }

  /** The nearest `sent` record among the causes of a record that has an entry. */
  causeIn<T>(i: number, entries: ReadonlyMap<number, T>): T | undefined {
    const { cause } = this.trace
    for (let k = cause[i] as number, left = 10; k >= 0 && left > 0; k = cause[k] as number, left -= 1) {
      const found = entries.get(k)
      if (found !== undefined) return found
    }
    return undefined
  }
}

/** Number of tasks that the specs of a job describe. */
export function taskCount(specs: readonly TaskSpec[]): number {
  return specs.reduce((sum, { count }) => sum + (count ?? 1), 0)
}

function newWorkload(kind: Workload['kind'], framework: string, id: string, specs: readonly TaskSpec[]): Workload {
  const unplaced = taskCount(specs)
  return { kind, framework, id, specs, tasks: [], thread: null, pending: null, unplaced, demand: null }
}

export function pushTo<K, V>(lists: Map<K, V[]>, key: K, value: V): void {
  const list = lists.get(key)
  if (list) list.push(value)
  else lists.set(key, [value])
}
