/**
 * Remembers what the HTTP APIs report about a task but the simulated master does not store: labels, container, health
 * check and IP address. We collect these from the launch messages in the trace, so they survive a crash of the master
 * and a replay.
 */
import { asObject, asObjects, type Fields } from '#base/json.ts'
import { hashText } from '#base/rng.ts'
import { parseTaskId } from '#model/marathon/ids.ts'
import type { TaskInfo } from '#model/messages/objects.ts'
import { unwrapId } from '#model/scheduler/reader.ts'
import { RECORD } from '#model/trace/records.ts'
import { marathonView } from '#sim/components/marathon/answers/view.ts'
import type { MarathonStore } from '#sim/components/marathon/store.ts'
import { taskInfo } from '#sim/components/marathon/taskInfo.ts'
import { taskKey } from '#sim/components/master/lookUp.ts'
import type { TaskDetails } from '#sim/components/served.ts'
import type { LiveRun, RecordWatcher } from './run.ts'
import { marathonTaskFields, simulatedTaskFields, networkOf, externalTaskFields } from './taskFields.ts'

const NO_DETAILS: TaskDetails = { jsonFields: {}, network: null }
/** Number of container addresses, 127.1.0.1 to 127.254.255.254: all loopback, so clients never reach another host. */
const ADDRESS_COUNT = 254 * 256 * 254

interface RunTaskBody {
  readonly frameworkId: string
  readonly task?: TaskInfo
  readonly taskGroup?: { readonly tasks: readonly TaskInfo[] }
}

export class Launches {
  private readonly run: LiveRun
  private readonly details = new Map<string, TaskDetails>()
  /** TaskInfos that real schedulers sent over HTTP, until the master forwards them to an agent. */
  private readonly submitted = new Map<string, Fields>()
  private readonly usedAddresses = new Set<number>()

  constructor(run: LiveRun) {
    this.run = run
    run.watch(this.onRecord)
  }

  readonly detailsOf = (frameworkId: string, taskId: string): TaskDetails =>
    this.details.get(taskKey(frameworkId, taskId)) ?? this.preexistingTask(frameworkId, taskId)

  private readonly onRecord: RecordWatcher = (records, i) => {
    const type = records.type[i]
    if (type !== RECORD.sent && type !== RECORD.action) return
    const name = records.nameAt(i)
    const isRunTask = name === 'RunTaskMessage' || name === 'RunTaskGroupMessage'
    if (isRunTask && records.fromAt(i) === 'master') this.onRunTask(JSON.parse(records.bodyText(i)) as RunTaskBody)
    else if (name === 'call') this.onSchedulerCall(records.bodyText(i))
  }

  /** A real scheduler's call is traced as the action `call`. If it is an ACCEPT, this keeps the launched TaskInfos. */
  private onSchedulerCall(body: string): void {
    if (!body.includes('LAUNCH')) return // saves parsing most calls
    const call = asObject((JSON.parse(body) as Fields)['call'])
    for (const { launch, launch_group: group } of asObjects(asObject(call?.['accept'])?.['operations'])) {
      const infos = asObject(launch)?.['task_infos'] ?? asObject(asObject(group)?.['task_group'])?.['tasks']
      for (const info of asObjects(infos))
        this.submitted.set(taskKey(unwrapId(call?.['framework_id']) ?? '', unwrapId(info['task_id']) ?? ''), info)
    }
  }

  /** Prefers a real scheduler's own TaskInfo, because the simulated message carries only a part of it. */
  private onRunTask({ frameworkId, task, taskGroup }: RunTaskBody): void {
    for (const info of task ? [task] : (taskGroup?.tasks ?? [])) {
      const key = taskKey(frameworkId, info.taskId)
      const submitted = this.submitted.get(key)
      this.submitted.delete(key)
      this.remember(key, submitted ? externalTaskFields(submitted) : this.fieldsOf(frameworkId, info))
    }
  }

  /** Takes the fields from the Marathon app, in the version that the task runs; without an app, from `info`. */
  private fieldsOf(frameworkId: string, info: TaskInfo): Fields {
    const parsedId = parseTaskId(info.taskId)
    const store = parsedId && this.marathonStore(frameworkId)
    if (!store) return simulatedTaskFields(info)
    const spec = store.instances.get(parsedId.instance)?.spec ?? store.apps.get(parsedId.app)
    return spec ? marathonTaskFields(info, spec.app) : simulatedTaskFields(info)
  }

  /** Details of a task that ran before the scenario began, if Marathon knows it. */
  private preexistingTask(frameworkId: string, taskId: string): TaskDetails {
    const parsedId = parseTaskId(taskId)
    const instance = parsedId && this.marathonStore(frameworkId)?.instances.get(parsedId.instance)
    if (!instance || instance.task?.id !== taskId) return NO_DETAILS
    const info = taskInfo({ spec: instance.spec, task: instance.task, resources: '', mesosUser: null })
    return this.remember(taskKey(frameworkId, taskId), marathonTaskFields(info, instance.spec.app))
  }

  private marathonStore(frameworkId: string): MarathonStore | undefined {
    const world = this.run.view()
    const marathons = world.scenario.frameworks.filter(({ kind }) => kind === 'marathon')
    return marathons
      .map(({ id }) => marathonView(world, id)?.data.store)
      .find((store) => store?.frameworkId === frameworkId)
  }

  private remember(key: string, fields: Fields): TaskDetails {
    const network = networkOf(fields)
    const details = { jsonFields: fields, network: network && { ...network, ip: this.allocateAddress(key) } }
    this.details.set(key, details)
    return details
  }

  /** An unused address. It depends on the task's id, so that it is the same after a restart. */
  private allocateAddress(key: string): string {
    let index = (hashText(key) >>> 0) % ADDRESS_COUNT
    while (this.usedAddresses.has(index)) index = (index + 1) % ADDRESS_COUNT
    this.usedAddresses.add(index)
    // Each /24 subnet has the 254 hosts .1 to .254.
    const subnet = Math.floor(index / 254)
    return `127.${1 + (subnet >> 8)}.${subnet & 255}.${1 + (index % 254)}`
  }
}
