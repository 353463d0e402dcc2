/**
 * The model of the dialog that can perform any action. It builds an action's form, with a field for each parameter
 * (key) and the valid targets as choices, and parses the typed texts back into an action.
 */
import { type ActionGroup, ACTION_GROUPS } from '#model/actions/descriptions.ts'
import { type ActionName, ACTIONS } from '#model/actions/actions.ts'
import { LAUNCH_STEPS } from '#model/launchFailures.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { ActionContext } from '../../../acting/actionContext.ts'
import { isActionSupportedInScenario } from '../../../acting/supportedActions.ts'
import { type ActionTarget, validActionTargets } from '../../../acting/actionTargets.ts'
import { type ActionKey, actionKeys, fieldText, fieldValue, newAction } from '../../edit/editor/actionEdits.ts'

export interface ActionNameGroup {
  readonly id: ActionGroup
  readonly names: readonly ActionName[]
}

/** Actions that exist for the frameworks of a scenario, in groups. */
export function supportedActionGroups(scenario: Scenario): readonly ActionNameGroup[] {
  return (Object.keys(ACTION_GROUPS) as ActionGroup[]).flatMap((id) => {
    const all = Object.keys(ACTION_GROUPS[id]) as ActionName[]
    const names = all.filter((name) => isActionSupportedInScenario(name, scenario))
    return names.length > 0 ? [{ id, names }] : []
  })
}

function rolesOf({ roles = {}, frameworks }: ScenarioDocument): readonly string[] {
  const own = frameworks.flatMap((framework) => [framework.role, ...(framework.roles ?? [])])
  return [...new Set([...own, ...Object.keys(roles)])].filter((role) => role !== undefined && role !== '*') as string[]
}

/** Suggested values for a key whose choices do not come from the action's targets; empty if there are none. */
function suggestionsOf(document: ScenarioDocument, key: string, { agents, apps }: ActionContext): readonly string[] {
  if (key === 'app') return apps.map(({ point }) => point.id)
  if (key === 'agent') return agents
  if (key === 'role') return rolesOf(document)
  if (!['from', 'to', 'of', 'peer'].includes(key)) return []
  return ['master', ...document.frameworks.flatMap(({ id }) => [`driver:${id}`, id]), ...agents]
}

const OPTIONS: Readonly<Record<string, readonly string[]>> = {
  step: LAUNCH_STEPS,
  method: ['POST', 'PUT', 'PATCH', 'DELETE'],
}

/** Keys whose value must be an existing object. Other keys also accept new names. */
export const TARGET_KEYS: ReadonlySet<string> = new Set([
  'framework',
  'agent',
  'app',
  'task',
  'executor',
  'process',
  'step',
])

export interface ActionFormField extends ActionKey {
  readonly choices: readonly string[]
}

/** The fields of an action's form, and the text in each. */
export interface ActionFormValues {
  readonly fields: readonly ActionFormField[]
  readonly texts: Readonly<Record<string, string>>
}

/** Builds an action's form. The user's `entered` texts select one of the valid targets, which prefills the rest. */
export function buildActionForm(
  document: ScenarioDocument,
  name: ActionName,
  cluster: ActionContext,
  entered: Readonly<Record<string, string>> = {},
): ActionFormValues | null {
  const sample = newAction(document, name, 0)
  const all = validActionTargets(name, cluster)
  const narrowByKey = (targets: readonly ActionTarget[], key: string): readonly ActionTarget[] => {
    const matching = targets.filter((target) => target[key] === entered[key])
    return matching.length > 0 ? matching : targets
  }
  const ofFramework = 'framework' in ACTIONS[name].keys ? narrowByKey(all, 'framework') : all
  const [target] = [...TARGET_KEYS].reduce(narrowByKey, ofFramework)
  if (!sample || !target) return null
  const fields = actionKeys(name).map((field): ActionFormField => {
    const { key, type } = field
    const options = OPTIONS[key]
    if (options) return { ...field, type: 'text', choices: options }
    if (type !== 'text') return { ...field, choices: [] }
    if (!TARGET_KEYS.has(key) || !(key in target)) return { ...field, choices: suggestionsOf(document, key, cluster) }
    return { ...field, choices: [...new Set((key === 'framework' ? all : ofFramework).map((one) => String(one[key])))] }
  })
  const values: ActionTarget = { ...sample, ...target }
  const texts = fields.map(({ key, type, choices }) => {
    // A stored choice may name an app or a task that no longer exists.
    const isStale = TARGET_KEYS.has(key) && choices.length > 0 && !choices.includes(entered[key] ?? '')
    return [key, (isStale ? undefined : entered[key]) ?? fieldText(values[key], type)] as const
  })
  return { fields, texts: Object.fromEntries(texts) }
}

/** Creates the action from the typed texts, without its time; or returns the key whose text is not valid JSON. */
export function parseActionForm(
  name: ActionName,
  fields: readonly ActionFormField[],
  texts: Readonly<Record<string, string>>,
): { readonly ok: true; readonly act: Omit<Action, 'atMs'> } | { readonly ok: false; readonly key: string } {
  const act: Record<string, unknown> = { do: name }
  for (const { key, type, isRequired } of fields) {
    const text = texts[key] ?? ''
    if (type === 'boolean') {
      if (text === 'true' || isRequired) act[key] = text === 'true'
    } else if (text.trim() !== '' || (isRequired && type === 'text')) {
      act[key] = fieldValue(text, type)
      if (act[key] === undefined) return { ok: false, key }
    }
  }
  return { ok: true, act: act as unknown as Omit<Action, 'atMs'> }
}
