/** The contents of a request: the instances that a scheduler is asked for, as it has understood them. */
import { asObject, fieldOf } from '#base/json.ts'
import { partitionPoint } from '#base/search.ts'
import { type Demand, demandOfApp, demandOfTask } from '#model/demand.ts'
import { submittedTasks } from '#model/scenario/action.ts'
import { initialCount, lastArrivalMs } from '#model/scenario/arrivals.ts'
import type { TaskSpec } from '#model/scenario/types.ts'
import { type Amounts, mapAmounts } from '#narration/cluster/amounts.ts'
import { stepAt, workloadOwner } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import { unique } from '#base/collections.ts'
import { idOfDefinition } from '#facts/trace/owners.ts'
import { appDefinitionAt } from '#facts/trace/seriesIndex.ts'
import { demandOfProcess } from '#facts/why/processDemand.ts'
import type { ContentsContext, RequestContents } from './types.ts'

type Groups = RequestContents['groups']

/** Marathon's defaults for an app. */
const DEFAULT_APP = { cpus: 1, mem: 128, instances: 1 }

function amountsOfDemand({ scalars, disks, fixedPorts, anyPorts }: Demand): Amounts {
  const volumesMb = disks.reduce((total, { size }) => total + size, 0)
  return mapAmounts((measure) => {
    if (measure === 'ports') return fixedPorts.length + anyPorts
    return scalars[measure] / 1000 + (measure === 'disk' ? volumesMb : 0)
  })
}

function sizeOf(context: ContentsContext, { framework, id, kind }: Workload, ordinal: number): Amounts | null {
  if (kind === 'process') {
    const demand = demandOfProcess({ ...context, ordinal }, framework, id)
    return demand && amountsOfDemand(demand)
  }
  const definition = appDefinitionAt(context.trace, framework, id, ordinal)
  return definition === undefined ? null : amountsOfDemand(demandOfApp(definition, null))
}

/** A new version replaces all instances. Scaling keeps some, and adds or removes the others. */
function changeOf(context: ContentsContext, workload: Workload, before: number, after: number): Groups {
  const wantedAt = (ordinal: number): number => {
    const counts = stepAt(workload.counts, ordinal)
    return counts?.presence === 'present' ? counts.wanted : 0
  }
  const [had, wanted] = [wantedAt(before), wantedAt(after)]
  const version = stepAt(workload.versions, after)
  const isNewVersion = version !== undefined && version.ordinal > before
  const each = sizeOf(context, workload, after) ?? sizeOf(context, workload, before)
  if (!each || (had === wanted && !isNewVersion)) return []
  const number = version && version.number > 1 ? version.number : null
  const instance = { owner: workloadOwner(workload), name: workload.id, version: number, each }
  const kept = isNewVersion ? 0 : Math.min(had, wanted)
  const groups: Groups = [
    { ...instance, change: 'kept', count: kept },
    { ...instance, change: 'added', count: wanted - kept },
    { ...instance, change: 'removed', count: isNewVersion && wanted > 0 ? 0 : had - kept },
  ]
  return groups.filter(({ count }) => count > 0)
}

const requestOf = (groups: Groups): RequestContents | null => (groups.length > 0 ? { kind: 'request', groups } : null)

/** A request that has not arrived has changed nothing, so only a new app can be read from it. */
function unheardRequest({ run, trace }: ContentsContext, sent: number): Groups {
  const definition = asObject(fieldOf(trace.body(sent), 'body'))
  const name = idOfDefinition(definition)
  if (trace.nameAt(sent) !== 'POST /v2/apps' || name === null) return []
  const size = Object.fromEntries(
    ['cpus', 'mem', 'disk', 'gpus', 'instances'].flatMap((key) =>
      Number(definition?.[key]) >= 0 ? [[key, Number(definition?.[key])]] : [],
    ),
  )
  const demand = demandOfApp({ ...DEFAULT_APP, ...size }, null)
  const owner = { framework: run.to(sent).framework ?? '', app: name }
  const group = { owner, name, version: null, count: demand.instances, each: amountsOfDemand(demand) }
  return group.count > 0 ? [{ ...group, change: 'added' }] : []
}

/** The last record that the receiver of a message writes as it handles it. */
function lastEffectOf({ trace }: ContentsContext, arrival: number): number {
  let last = arrival
  while (last + 1 < trace.count && trace.cause[last + 1] === arrival) last += 1
  return last
}

export function requestContents(context: ContentsContext, messages: readonly number[]): RequestContents | null {
  const { run, trace, history, ordinal } = context
  const groups = messages.flatMap((sent): Groups => {
    const arrival = run.arrivalOrLossOf(sent)
    if (!run.hasEndedBy(sent, ordinal) || trace.typeOf(arrival) === 'lost') return unheardRequest(context, sent)
    const after = lastEffectOf(context, arrival)
    const { events } = history
    const countUntil = (last: number) => partitionPoint(0, events.length, (i) => (events[i]?.step.ordinal ?? 0) <= last)
    const changed = events
      .slice(countUntil(arrival - 1), countUntil(after))
      .flatMap((event) => ('workload' in event ? [event.workload] : []))
    return unique(changed).flatMap((workload) => changeOf(context, workload, arrival - 1, after))
  })
  return requestOf(groups)
}

function jobGroups(framework: string, specs: readonly TaskSpec[]): Groups {
  return specs.map((spec) => ({
    owner: { framework, app: null },
    name: spec.id,
    version: null,
    change: 'added',
    count: spec.group ? 1 : initialCount(spec),
    each: amountsOfDemand(demandOfTask(spec, spec.count ?? 1)),
  }))
}

/** What a scheduler wants without a request: the apps that it starts with, or the job that has become due. */
export function demandContents(context: ContentsContext, record: number): RequestContents | null {
  const { run, scenario, history, owner, ordinal } = context
  const spec = scenario.frameworks.find(({ id }) => id === owner?.framework)
  if (spec?.kind === 'batch') {
    const dueMsOf = (job: TaskSpec): number => Math.max(lastArrivalMs(job, run.timeOf(record)), spec.startAtMs)
    const dueMs = spec.tasks.reduce(
      (last, task) => (dueMsOf(task) > run.timeOf(record) ? last : Math.max(last, dueMsOf(task))),
      0,
    )
    return requestOf(
      jobGroups(
        spec.id,
        spec.tasks.filter((task) => dueMsOf(task) === dueMs),
      ),
    )
  }
  const workload = owner?.app ? history.workload(owner.app, owner.framework) : undefined
  return workload ? requestOf(changeOf(context, workload, -1, ordinal)) : null
}

/** A batch framework gets its tasks without a message. */
export function submittedJobContents({ history, run }: ContentsContext, record: number): RequestContents | null {
  const action = stepAt(history.actions, record)?.action
  if (action?.do !== 'submitTasks' || action.impossible !== undefined) return null
  return requestOf(jobGroups(String(action['framework']), submittedTasks({ ...action, atMs: run.timeOf(record) })))
}
