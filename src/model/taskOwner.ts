/**
 * The app, pod or BCS process that an id belongs to. Only Marathon and BCS put it into their ids; for a task of any
 * framework, use `facts/history`. Source: docs/reference/marathon.md#names, docs/reference/bcs.md#ids.
 */
import { appOfSafePath, parsePodTaskId, parseTaskId, type TaskName } from './marathon/ids.ts'
import type { FrameworkSpec } from './scenario/types.ts'
import { appSeries } from './trace/series.ts'
import type { TraceStore } from './trace/store.ts'

/** `TIME.N.INDEX.NAME.NAMESPACE.CLUSTER`, for the N-th process of a taskgroup. */
const BCS_TASK = /^(\d{19})\.\d+\.(\d+\.([^.]+)\..*)$/
/** `INDEX.NAME.NAMESPACE.CLUSTER.TIME`: a taskgroup and its executor. */
const BCS_GROUP = /^\d+\.([^.]+)\..*\.\d{19}$/
const BCS_LONG_ID = /^(?:\d+\.)+([^.]+\.[^.]+)\.(.*?)(?:\.\d{19})?$/
/** `SAFE_PATH.instance-UUID`. The safe path of `/prod/web` is `prod_web`. */
const MARATHON_INSTANCE = /^(.+)\.(?:instance|marathon)-[0-9a-f-]{36}$/
/** `instance-SAFE_PATH.UUID`: the executor of a pod's instance. */
export const POD_EXECUTOR = /^instance-(.+)\.([0-9a-f-]{36})$/

/** Null for an id of another form. With `kind`, only the form of that kind of framework counts. */
export function ownerOfTaskId(id: string, kind?: FrameworkSpec['kind']): TaskName | null {
  const mayBe = (candidate: FrameworkSpec['kind']) => (kind ?? candidate) === candidate
  const marathonName = mayBe('marathon') ? (parseTaskId(id) ?? parsePodTaskId(id)) : null
  if (marathonName || !mayBe('bcs')) return marathonName
  const [, time, group, app] = BCS_TASK.exec(id) ?? []
  return app === undefined ? null : { app, instance: `${group}.${time}`, incarnation: 1 }
}

/** `NAME.NAMESPACE` in the id of a BCS task or taskgroup. It is the id of a process with a namesake (`processIds.ts`). */
export function longProcessIdOf(id: string): { readonly app: string; readonly framework: string } | null {
  const [, app, framework = ''] = BCS_LONG_ID.exec(id) ?? []
  return app === undefined ? null : { app, framework }
}

/**
 * The app of a task, an instance, a taskgroup or an executor; null for an id of another form. Only with `trace` are BCS
 * processes of one name told apart.
 */
export function appOfId(id: string, trace?: TraceStore): string | null {
  const long = trace && longProcessIdOf(id)
  if (long && trace.series.has(appSeries(long.framework, long.app))) return long.app
  const safePath = (POD_EXECUTOR.exec(id) ?? MARATHON_INSTANCE.exec(id))?.[1]
  if (safePath !== undefined) return appOfSafePath(safePath)
  return ownerOfTaskId(id)?.app ?? BCS_GROUP.exec(id)?.[1] ?? null
}
