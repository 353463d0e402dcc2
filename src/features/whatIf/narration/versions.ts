/** Reads from the trace which of a document's definitions the scheduler really applied. */
import { asObject, type Fields } from '#base/json.ts'
import { refusalsOf } from '#narration/refusals/actionRefusal.ts'
import { isRollback } from '#facts/history/changes.ts'
import type { Version, Workload } from '#facts/history/types.ts'
import { actionIndexesByRecord } from '#facts/records/actionRecords.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { appDefinitionAt } from '#facts/trace/seriesIndex.ts'
import type { Subject } from '#features/whatIf/model/trial.ts'
import type { ActionName } from '#model/actions/actions.ts'
import { embeddedPod } from '#model/marathon/podDocument.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { Place, SettingTarget, SettingValue } from '#model/settings/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { isTeam, workloadsOf } from '#features/whatIf/facts/subjects.ts'

const SENDS_DEFINITION: ReadonlySet<ActionName> = new Set([
  'submitApp',
  'updateApp',
  'submitGroup',
  'submitProcess',
  'request',
])

/** The definition of an app or pod as Marathon stores it. Other schedulers report none. */
export function definitionOf(trace: TraceStore, workload: Workload, { atMs, number }: Version): Fields | undefined {
  // Marathon reports it a few records after the version begins.
  const ordinal = Math.min(trace.ordinalAt(atMs), (workload.versions[number]?.ordinal ?? Infinity) - 1)
  const app = appDefinitionAt(trace, workload.framework, workload.id, ordinal)
  return embeddedPod(app) ?? asObject(app) ?? undefined
}

/** Returns a function that finds the index of the action that caused a record, or -1. */
function actionFinder(trace: TraceStore, document: ScenarioDocument): (ordinal: number) => number {
  const indexes = actionIndexesByRecord(trace, document)
  return (ordinal) => {
    let record = ordinal
    while (record >= 0 && !indexes.has(record)) record = trace.cause[record] as number
    return indexes.get(record) ?? -1
  }
}

/** The indexes of the actions that were refused, or whose request the scheduler never answered. */
export function ineffectiveActions(trace: TraceStore, document: ScenarioDocument): readonly number[] {
  const [refusals, actionOf] = [refusalsOf(trace, document), actionFinder(trace, document)]
  const [ok, created] = ['200', '201'].map((status) => trace.strings.indexOf(status))
  const answered = new Set<number>()
  for (let i = 0; i < trace.count; i += 1)
    if ((trace.name[i] === ok || trace.name[i] === created) && trace.typeOf(i) === 'sent') answered.add(actionOf(i))
  return (document.actions ?? []).flatMap((action, index) =>
    refusals.has(index) || (SENDS_DEFINITION.has(action.do) && !answered.has(index)) ? index : [],
  )
}

/**
 * The newest version is meant, unless it rolls back one that was deployed at `deployedSinceMs` or later. The updates
 * from that time on count as one upgrade.
 */
export function versionHistory(
  now: TraceMoment,
  document: ScenarioDocument,
  subject: Subject,
  deployedSinceMs = Infinity,
): Pick<SettingTarget, 'creations' | 'upgrades' | 'rollbacks' | 'version'> {
  const [workload] = workloadsOf(now, subject)
  if (!workload || isTeam(workload)) return {}
  const actionOf = actionFinder(now.trace, document)
  // The request of the document's last action may still be in flight at the cursor.
  const versions = workload.versions
    .map((version) => ({ ...version, action: actionOf(version.ordinal) }))
    .filter(({ ordinal, action }) => ordinal <= now.ordinal || action >= 0)
  const [previous, newest] = [versions.at(-2), versions.at(-1)]
  const meant = isRollback(newest) && previous && previous.atMs >= deployedSinceMs ? previous : newest
  const updates = versions.filter(({ cause }) => cause === 'update')
  const followUps = updates.filter((one) => one.atMs >= deployedSinceMs && !isRollback(one)).slice(1)
  return {
    creations: versions.filter(({ cause }) => cause === 'created').map(({ action }) => action),
    upgrades: updates.filter((one) => !followUps.includes(one)).map(({ action }) => action),
    rollbacks: versions.flatMap(({ cause, action, restores }) =>
      cause === 'rollback' && restores ? { action, restores: versions[restores - 1]?.action ?? -1 } : [],
    ),
    version: meant && {
      action: meant === newest ? (document.actions?.length ?? 0) : meant.action,
      definition: definitionOf(now.trace, workload, meant),
    },
  }
}

/** False if Marathon never stored a version of the subject with this value. */
export function wasApplied(now: TraceMoment, subject: Subject, { valueIn }: Place, value: SettingValue): boolean {
  const definitions = workloadsOf(now, subject).flatMap((workload) =>
    workload.versions.map((version) => definitionOf(now.trace, workload, version)).filter((one) => one !== undefined),
  )
  return !valueIn || definitions.length === 0 || definitions.some((definition) => valueIn(definition) === value)
}
