/**
 * Where the settings of an app, a pod, a BCS process and a batch job live in a document. A workload may be defined
 * several times. A new value goes into the definition that last changed it, and into the later ones that repeat it:
 *
 *     submit {cpus: 1}   update {cpus: 2}   update {cmd: …}   update {cpus: 2, mem: …}
 *                               ^ changed                            ^ changed
 */
import { type Fields, sameJson, withMemberAt } from '#base/json.ts'
import { processIdOf } from '../bcs/processIds.ts'
import { withProcessKeys } from '../bcs/process.ts'
import { appDefinitions, type Definition, jobDefinitions, podDefinitions } from '../scenario/definitions.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import { appOfId } from '../taskOwner.ts'
import type { Place, PlaceFinder, SettingDefault, SettingTarget, SettingValue } from './types.ts'

/** A setting in the definition of one kind of workload. */
export interface Field extends Pick<Place, 'key' | 'syntax'> {
  readonly default?: (definition: Fields) => SettingDefault
  /** Undefined if this definition has no such setting, as an app without health checks has no grace period. */
  readonly read: (definition: Fields) => SettingValue | undefined
  readonly write: (definition: Fields, value: SettingValue) => Fields
}

type Workload = NonNullable<SettingTarget['workload']>
export type FieldsByKind = Partial<Record<Workload['kind'], Field>>

function definitionsOf(
  document: ScenarioDocument,
  { kind, id }: Workload,
  { framework = '', refused = [] }: SettingTarget,
): readonly Definition[] {
  if (kind === 'job') return jobDefinitions(document, framework)
  const { actions = [], frameworks } = document
  const ignored = [...refused, ...actions.flatMap((action, index) => (action['framework'] === framework ? [] : index))]
  if (kind === 'process')
    return actions.flatMap((action, index) =>
      action.do === 'submitProcess' &&
      processIdOf(document, framework, action.process) === id &&
      !ignored.includes(index)
        ? { path: ['actions', index, 'process'], values: withProcessKeys(action.process) }
        : [],
    )
  return (kind === 'pod' ? podDefinitions : appDefinitions)(document, id, Infinity, ignored).filter(
    ({ path: [list, index] }) => list === 'actions' || frameworks[Number(index)]?.id === framework,
  )
}

/** `whole` is all that holds after a definition: the update of an app keeps the keys that it leaves out. */
function versionsOf(definitions: readonly Definition[], { kind }: Workload) {
  let whole: Fields = {}
  return definitions.map((definition) => {
    whole = kind === 'app' ? { ...whole, ...definition.values } : definition.values
    return { ...definition, whole }
  })
}

/** Without the tasks that an app has when the scenario begins, so that Marathon launches them anew. */
function withoutRunningTasks(document: ScenarioDocument, { framework, workload }: SettingTarget): ScenarioDocument {
  const isOther = (one: { readonly id: string; readonly framework: string }): boolean =>
    one.framework !== framework || appOfId(one.id) !== workload?.id
  const agents = document.agents.map((agent) => ({
    ...agent,
    ...(agent.tasks && { tasks: agent.tasks.filter(isOther) }),
    ...(agent.executors && { executors: agent.executors.filter(isOther) }),
  }))
  return { ...document, agents }
}

/** `decidesPlacement`: the running tasks of an imported app cannot stay as they are with another value. */
export function workloadField(fields: FieldsByKind, { decidesPlacement = false } = {}): PlaceFinder {
  return (document, target = {}) => {
    const { workload } = target
    const field = workload && fields[workload.kind]
    if (!workload || !field) return null
    const versions = versionsOf(definitionsOf(document, workload, target), workload)
    const newest = versions.at(-1)?.whole
    const value = newest && field.read(newest)
    if (!newest || value === undefined) return null
    const sinceLastChange = versions.slice(versions.findLastIndex(({ whole }) => field.read(whole) !== value) + 1)
    const launchesAnew = decidesPlacement && sinceLastChange[0]?.path[0] === 'frameworks'
    const withValue = (other: SettingValue): ScenarioDocument =>
      sinceLastChange.reduce(
        (changed, { path, values, whole }, index) => {
          const isInherited = (key: string): boolean => workload.kind === 'app' && index > 0 && !(key in values)
          const written = Object.entries(field.write(whole, other)).filter(
            ([key, member]) => !sameJson(member, whole[key]) && !isInherited(key),
          )
          return withMemberAt(changed, path, { ...values, ...Object.fromEntries(written) })
        },
        launchesAnew ? withoutRunningTasks(document, target) : document,
      )
    return {
      key: field.key,
      syntax: field.syntax,
      value,
      defaults: field.default ? [field.default(newest)] : [],
      withValue,
    }
  }
}
