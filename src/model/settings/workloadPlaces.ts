/**
 * Where the settings of an app, a pod, a BCS process and a batch job live in a document. A workload may be defined
 * several times. A new value goes into the definition that last changed it, and into the later ones that repeat it:
 *
 *     submit {cpus: 1}   update {cpus: 2}   update {cmd: …}   update {cpus: 2, mem: …}
 *                               ^ changed                            ^ changed
 *
 * After a rollback, that is the definition which set the value of the restored version.
 *
 * Marathon reads an upgrade strategy from the new version. It therefore goes into the upgrade's own update, which
 * leaves earlier upgrades unchanged.
 */
import { type Fields, sameJson, withMemberAt } from '#base/json.ts'
import { processIdOf } from '../bcs/processIds.ts'
import { withProcessKeys } from '../bcs/process.ts'
import { allAppDefinitions, type Definition, jobDefinitions, podDefinitions } from '../scenario/definitions.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import { appOfId } from '../taskOwner.ts'
import type { Place, PlaceFinder, SettingDefault, SettingTarget, SettingValue } from './types.ts'

/** A setting in the definition of one kind of workload. */
export interface Field extends Pick<Place, 'key' | 'syntax'> {
  /** Each upgrade counts as setting the value anew. */
  readonly isPerUpgrade?: true
  readonly isFixed?: (definition: Fields) => boolean
  readonly default?: (definition: Fields) => SettingDefault
  /** Undefined if this definition has no such setting, as an app without health checks has no grace period. */
  readonly read: (definition: Fields) => SettingValue | undefined
  readonly write: (definition: Fields, value: SettingValue) => Fields
}

type Workload = NonNullable<SettingTarget['workload']>
export type FieldsByKind = Partial<Record<Workload['kind'], Field>>

/** -1 for a definition that the framework starts with. */
const actionIndexOf = ({ path: [list, index] }: Definition): number => (list === 'actions' ? Number(index) : -1)

function definitionsOf(
  document: ScenarioDocument,
  { kind, id }: Workload,
  { framework = '', refused = [] }: SettingTarget,
): readonly Definition[] {
  if (kind === 'job') return jobDefinitions(document, framework).filter((one) => !refused.includes(actionIndexOf(one)))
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
  return (kind === 'pod' ? podDefinitions : allAppDefinitions)(document, id, Infinity, ignored).filter(
    ({ path: [list, index] }) => list === 'actions' || frameworks[Number(index)]?.id === framework,
  )
}

/** The workload after one action. */
interface Revision {
  readonly action: number
  /** Null for a rollback. */
  readonly definition: Definition | null
  /** Includes the keys that a partial update inherits. */
  readonly whole: Fields
  /** The definition that set the field's value. */
  readonly origin: Definition
}

function revisionsOf(definitions: readonly Definition[], field: Field, target: SettingTarget): readonly Revision[] {
  const { workload, creations = [], upgrades = [], rollbacks = [] } = target
  const steps = [...definitions.map((definition) => ({ action: actionIndexOf(definition), definition })), ...rollbacks]
  const revisions: Revision[] = []
  for (const step of steps.sort((a, b) => a.action - b.action)) {
    if ('restores' in step) {
      const restored = revisions.findLast(({ action }) => action <= step.restores)
      if (restored) revisions.push({ ...restored, action: step.action, definition: null })
      continue
    }
    const { values, isPartial, isReplacement } = step.definition
    const startsAnew = creations.includes(step.action) || (workload?.kind === 'app' && !isPartial && !isReplacement)
    const before = startsAnew ? undefined : revisions.at(-1)
    const given = Object.fromEntries(Object.entries(values).filter(([, member]) => member !== null))
    const whole = isPartial ? { ...before?.whole, ...given } : values
    const setsAnew = field.isPerUpgrade && upgrades.includes(step.action)
    const keepsValue = before && !setsAnew && field.read(before.whole) === field.read(whole)
    revisions.push({ ...step, whole, origin: keepsValue ? before.origin : step.definition })
  }
  return revisions
}

function withField(
  document: ScenarioDocument,
  revision: Revision,
  field: Field,
  value: SettingValue,
): ScenarioDocument {
  const { definition, whole, origin } = revision
  if (!definition) return document
  const { path, values, isPartial } = definition
  const isInherited = (key: string): boolean => isPartial === true && definition !== origin && !(key in values)
  const written = Object.entries(field.write(whole, value)).filter(
    ([key, member]) => !sameJson(member, whole[key]) && !isInherited(key),
  )
  return withMemberAt(document, path, { ...values, ...Object.fromEntries(written) })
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
    const { workload, version } = target
    const field = workload && fields[workload.kind]
    if (!workload || !field) return null
    const revisions = revisionsOf(definitionsOf(document, workload, target), field, target)
    const current = revisions.findLast(({ action }) => action <= (version?.action ?? Infinity))
    const value = current && field.read(version?.definition ?? current.whole)
    if (!current || value === undefined) return null
    const launchesAnew = decidesPlacement && actionIndexOf(current.origin) < 0
    const withValue = (other: SettingValue): ScenarioDocument =>
      revisions
        .filter(({ origin }) => origin === current.origin)
        .reduce(
          (changed, revision) => withField(changed, revision, field, other),
          launchesAnew ? withoutRunningTasks(document, target) : document,
        )
    const defaults = field.default ? [field.default(current.whole)] : []
    const isFixed = field.isFixed?.(current.whole) ?? false
    return { key: field.key, syntax: field.syntax, value, defaults, isFixed, withValue, valueIn: field.read }
  }
}
