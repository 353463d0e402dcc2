/** Finds the apps that a message is about, or the framework if its tasks belong to no app. */
import type { TraceStore } from '#model/trace/store.ts'
import type { Owner } from '../overview/chapter.ts'
import { seriesIndex } from '../panels/seriesIndex.ts'
import { perTrace } from '../perTrace.ts'

const TASK_IDS = /"(?:taskId|executorId|instanceId)":"([^"]+)"/g
const COMPONENT_OF_TASK = /^(?:execdriver|executor|task|process):(.+?)(?:@[^@]+)?$/
/** Places where requests, responses and events name an app or a BCS process. */
const APP_IDS =
  /"(?:appId|runSpecId|app|id|name)":"([^"]+)"|\/(?:v2\/apps|v2\/queue|processes)\/([^"?]+?)(?:\/(?:restart|reload|delay))?["?]/g
/** `TIME.N.INDEX.NAME.…` for tasks, `INDEX.NAME.NAMESPACE.CLUSTER.TIME` for executors. Source: docs/reference/bcs.md#ids. */
const BCS_NAME = /^\d{19}\.\d+\.\d+\.([^.]+)\.|^\d+\.([^.]+)\..*\.\d{19}$/

/** An app's id as it begins the ids of its tasks. Source: docs/reference/marathon.md#names. */
function taskPrefix(app: string): string {
  return app.replace(/^\/+/, '').replaceAll('/', '_')
}

function prefixOfTask(task: string): string {
  const bcs = BCS_NAME.exec(task)
  if (bcs) return bcs[1] ?? bcs[2] ?? ''
  const instance = task.search(/\.(?:instance|marathon)-/)
  return task.slice(0, instance >= 0 ? instance : Math.max(0, task.lastIndexOf('.')))
}

/** The framework of a scheduler or its driver: `marathon` for `driver:marathon~2`. */
export function frameworkOfEnd(component: string): string {
  return component.replace(/^driver:/, '').replace(/~\d+$/, '')
}

export class MessageOwners {
  private readonly trace: TraceStore
  /** Apps by the prefix of their task ids; two Marathons may have apps with the same id. */
  private readonly apps = new Map<string, Owner[]>()
  private readonly frameworkOfTask = new Map<string, Owner>()
  private readonly frameworks = new Map<string, Owner>()
  private readonly known = new Map<number, readonly Owner[]>()
  private appsRead = 0
  private tasksRead = 0

  constructor(trace: TraceStore) {
    this.trace = trace
  }

  grow(): void {
    const index = seriesIndex(this.trace)
    for (const { name } of index.of('app').slice(this.appsRead)) {
      const [, framework = '', ...id] = name.split('/')
      const app = id.join('/')
      this.apps.set(taskPrefix(app), [...(this.apps.get(taskPrefix(app)) ?? []), { framework, app }])
      this.appsRead += 1
      // A submission precedes the first point of its app.
      this.known.clear()
    }
    const tasks = index.of('task')
    for (; this.tasksRead < tasks.length; this.tasksRead += 1) {
      const [, registration = '', task = ''] = tasks[this.tasksRead]?.name.split('/') ?? []
      this.frameworkOfTask.set(task, this.wholeFramework(frameworkOfEnd(registration)))
    }
  }

  /** The owners of the message with this `sent` record. Equal owners are the same object. */
  of(sent: number): readonly Owner[] {
    let owners = this.known.get(sent)
    if (!owners) this.known.set(sent, (owners = this.find(sent)))
    return owners
  }

  private wholeFramework(framework: string): Owner {
    let owner = this.frameworks.get(framework)
    if (!owner) this.frameworks.set(framework, (owner = { framework, app: null }))
    return owner
  }

  private find(sent: number): readonly Owner[] {
    const { trace } = this
    const ends = [trace.text(trace.from[sent] as number), trace.text(trace.to[sent] as number)]
    const body = trace.bodyText(sent)
    const frameworks = ends.map(frameworkOfEnd)
    const tasks = [
      ...Array.from(body.matchAll(TASK_IDS), ([, id = '']) => id),
      ...ends.flatMap((end) => COMPONENT_OF_TASK.exec(end)?.[1] ?? []),
    ]
    const owners = tasks.map((task) => this.ofTask(task, frameworks))
    if (tasks.length === 0 && ends.includes('client')) {
      for (const [, key, path] of body.matchAll(APP_IDS))
        owners.push(this.app(taskPrefix(key ?? path ?? ''), frameworks))
    }
    return [...new Set(owners)].filter((owner) => owner !== undefined)
  }

  private app(prefix: string, frameworks: readonly string[]): Owner | undefined {
    return this.apps.get(prefix)?.find(({ framework }) => frameworks.includes(framework))
  }

  private ofTask(task: string, ends: readonly string[]): Owner | undefined {
    const whole = this.frameworkOfTask.get(task)
    const prefix = prefixOfTask(task)
    if (whole) return this.app(prefix, [whole.framework]) ?? whole
    return this.app(prefix, ends) ?? this.apps.get(prefix)?.[0]
  }
}

/** Memoized for each trace. */
export const messageOwners = perTrace((trace) => new MessageOwners(trace))
