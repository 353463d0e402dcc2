/**
 * Remembers what the HTTP APIs report about a task but the simulated master does not store: labels, container, health
 * check and IP address. We collect these from the launch messages in the trace, so they survive a crash of the master
 * and a replay. We also map framework ids to external schedulers (real programs that are connected over HTTP).
 * A task's "members" are these extra fields of its JSON. They come from the external scheduler's ACCEPT call if there is
 * one, else from Marathon's app, else from the master's message to the agent.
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
import { appMembers, launchedMembers, networkOf, submittedMembers } from './taskMembers.ts'

const NO_DETAILS: TaskDetails = { members: {}, network: null }
/** Number of container addresses, 127.1.0.1 to 127.254.255.254: all loopback, so clients never reach another host. */
const ADDRESSES = 254 * 256 * 254

interface MessageBody {
  readonly frameworkId: string
  readonly task?: TaskInfo
  readonly taskGroup?: { readonly tasks: readonly TaskInfo[] }
}

export class Launches {
  /** Id of each external scheduler in the scenario, by the framework id that the master assigned. Newest last. */
  readonly scenarioIdByMesosId = new Map<string, string>()
  private readonly run: LiveRun
  private readonly details = new Map<string, TaskDetails>()
  /** Tasks of ACCEPT calls that the master has not sent to an agent. */
  private readonly submitted = new Map<string, Fields>()
  private readonly addresses = new Set<number>()

  constructor(run: LiveRun) {
    this.run = run
    run.watch(this.onRecord)
  }

  readonly detailsOf = (frameworkId: string, taskId: string): TaskDetails =>
    this.details.get(taskKey(frameworkId, taskId)) ?? this.earlierTask(frameworkId, taskId)

  private readonly onRecord: RecordWatcher = (records, i) => {
    const type = records.type[i]
    if (type !== RECORD.sent && type !== RECORD.action) return
    const name = records.nameAt(i)
    const isRunTask = name === 'RunTaskMessage' || name === 'RunTaskGroupMessage'
    if (isRunTask && records.fromAt(i) === 'master') this.onRunTask(JSON.parse(records.bodyText(i)) as MessageBody)
    else if (name === 'call') this.onSchedulerCall(records.bodyText(i))
    else if (name === 'SUBSCRIBED') this.onSubscribed(records.toAt(i), records.bodyText(i))
  }

  private onSubscribed(component: string, body: string): void {
    // The component's id is `driver:<framework>`, with a suffix such as `~2` for a further instance.
    const framework = /^driver:([^~]+)/.exec(component)?.[1]
    const spec = this.run.view().scenario.frameworks.find(({ id }) => id === framework)
    if (spec?.kind === 'external') this.scenarioIdByMesosId.set((JSON.parse(body) as MessageBody).frameworkId, spec.id)
  }

  /** Keeps the TaskInfos of the LAUNCH and LAUNCH_GROUP operations of an ACCEPT call. */
  private onSchedulerCall(body: string): void {
    if (!body.includes('LAUNCH')) return // saves parsing most calls
    const call = asObject((JSON.parse(body) as Fields)['call'])
    for (const { launch, launch_group: group } of asObjects(asObject(call?.['accept'])?.['operations'])) {
      const infos = asObject(launch)?.['task_infos'] ?? asObject(asObject(group)?.['task_group'])?.['tasks']
      for (const info of asObjects(infos))
        this.submitted.set(taskKey(unwrapId(call?.['framework_id']) ?? '', unwrapId(info['task_id']) ?? ''), info)
    }
  }

  private onRunTask({ frameworkId, task, taskGroup }: MessageBody): void {
    for (const info of task ? [task] : (taskGroup?.tasks ?? [])) {
      const key = taskKey(frameworkId, info.taskId)
      const submitted = this.submitted.get(key)
      this.submitted.delete(key)
      this.remember(key, submitted ? submittedMembers(submitted) : this.membersOf(frameworkId, info))
    }
  }

  /** Takes the members from the Marathon app, in the version that the task runs; without an app, from `info`. */
  private membersOf(frameworkId: string, info: TaskInfo): Fields {
    const parsedId = parseTaskId(info.taskId)
    const store = parsedId && this.marathonStore(frameworkId)
    const spec = store && (store.instances.get(parsedId.instance)?.spec ?? store.apps.get(parsedId.app))
    return spec ? appMembers(info, spec.app) : launchedMembers(info)
  }

  /** Details of a task that ran before the scenario began, if Marathon knows it. */
  private earlierTask(frameworkId: string, taskId: string): TaskDetails {
    const parsedId = parseTaskId(taskId)
    const instance = parsedId && this.marathonStore(frameworkId)?.instances.get(parsedId.instance)
    if (!instance || instance.task?.id !== taskId) return NO_DETAILS
    const info = taskInfo({ spec: instance.spec, task: instance.task, resources: '', mesosUser: null })
    return this.remember(taskKey(frameworkId, taskId), appMembers(info, instance.spec.app))
  }

  private marathonStore(frameworkId: string): MarathonStore | undefined {
    const world = this.run.view()
    const marathons = world.scenario.frameworks.filter(({ kind }) => kind === 'marathon')
    return marathons
      .map(({ id }) => marathonView(world, id)?.data.store)
      .find((one) => one?.frameworkId === frameworkId)
  }

  private remember(key: string, members: Fields): TaskDetails {
    const network = networkOf(members)
    const details = { members, network: network && { ...network, ip: this.freeAddress(key) } }
    this.details.set(key, details)
    return details
  }

  /** An unused address. It depends on the task's id, so that it is the same after a restart. */
  private freeAddress(key: string): string {
    let n = (hashText(key) >>> 0) % ADDRESSES
    while (this.addresses.has(n)) n = (n + 1) % ADDRESSES
    this.addresses.add(n)
    const subnet = Math.floor(n / 254)
    return `127.${1 + (subnet >> 8)}.${subnet & 255}.${1 + (n % 254)}`
  }
}
