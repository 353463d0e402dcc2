/** Finds the apps that a message is about, or the framework if its tasks belong to no app. */
import { baseComponentOf } from '#model/roles.ts'
import { appNamesIn, workIdsIn } from '#model/trace/messageParts.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Owner } from '../trace/owners.ts'
import { seriesIndex } from '../trace/seriesIndex.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { appOfId } from '#model/taskOwner.ts'

const COMPONENT_OF_TASK = /^(?:execdriver|executor|task|process):(.+?)(?:@[^@]+)?$/

export class MessageOwners {
  private readonly trace: TraceStore
  /** Apps by their path; two Marathons may have apps with the same id. */
  private readonly apps = new Map<string, Owner[]>()
  private readonly frameworkOfTask = new Map<string, Owner>()
  private readonly frameworks = new Map<string, Owner>()
  private readonly ownersByMessage = new Map<number, readonly Owner[]>()
  private appsRead = 0
  private tasksRead = 0

  constructor(trace: TraceStore) {
    this.trace = trace
  }

  grow(): void {
    const index = seriesIndex(this.trace)
    for (const { name } of index.withTopic('app').slice(this.appsRead)) {
      const [, framework = '', ...id] = name.split('/')
      const app = id.join('/')
      this.apps.set(canonicalPath(app), [...(this.apps.get(canonicalPath(app)) ?? []), { framework, app }])
      this.appsRead += 1
      // The request that submits an app precedes the app's series, so it may have been cached without an owner.
      this.ownersByMessage.clear()
    }
    const tasks = index.withTopic('task')
    for (; this.tasksRead < tasks.length; this.tasksRead += 1) {
      const [, registration = '', task = ''] = tasks[this.tasksRead]?.name.split('/') ?? []
      this.frameworkOfTask.set(task, this.wholeFramework(baseComponentOf(registration)))
    }
  }

  /** The owners of the message with this `sent` record. Equal owners are the same object. */
  of(sent: number): readonly Owner[] {
    let owners = this.ownersByMessage.get(sent)
    if (!owners) this.ownersByMessage.set(sent, (owners = this.find(sent)))
    return owners
  }

  private wholeFramework(framework: string): Owner {
    let owner = this.frameworks.get(framework)
    if (!owner) this.frameworks.set(framework, (owner = { framework, app: null }))
    return owner
  }

  private find(sent: number): readonly Owner[] {
    const { trace } = this
    const ends = [trace.fromAt(sent), trace.toAt(sent)]
    const frameworks = ends.map(baseComponentOf)
    const tasks = [...workIdsIn(trace, sent), ...ends.flatMap((end) => COMPONENT_OF_TASK.exec(end)?.[1] ?? [])]
    const owners = tasks.map((task) => this.ofTask(task, frameworks))
    if (tasks.length === 0 && ends.includes('client')) {
      for (const name of appNamesIn(trace, sent)) owners.push(this.app(canonicalPath(name), frameworks))
    }
    return [...new Set(owners)].filter((owner) => owner !== undefined)
  }

  private app(path: string, frameworks: readonly string[]): Owner | undefined {
    return this.apps.get(path)?.find(({ framework }) => frameworks.includes(framework))
  }

  private ofTask(task: string, ends: readonly string[]): Owner | undefined {
    const frameworkOwner = this.frameworkOfTask.get(task)
    const path = canonicalPath(appOfId(task) ?? '')
    if (frameworkOwner) return this.app(path, [frameworkOwner.framework]) ?? frameworkOwner
    return this.app(path, ends) ?? this.apps.get(path)?.[0]
  }
}

/** Memoized for each trace. */
export const messageOwners = memoizePerTrace((trace) => new MessageOwners(trace))
