/**
 * Builds the form of any action, with one field per key, and parses the entered texts back into the action.
 * Example: `scaleApp` has the keys `framework`, `app` and `instances`. Its targets, to which it can apply now, may be
 * `{ framework: 'marathon', app: '/web' }` and the same with `/db`; the field `app` then offers these two choices.
 */
import { type ActionGroup, ACTION_GROUPS } from '#model/actions/descriptions.ts'
import { type ActionName, ACTIONS } from '#model/actions/actions.ts'
import { LAUNCH_STEPS } from '#model/launchFailures.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import type { ActionContext } from '../../../acting/actionContext.ts'
import { isActionSupportedInScenario } from '../../../acting/supportedActions.ts'
import { type ActionTarget, validActionTargets } from '../../../acting/actionTargets.ts'
import { type ActionKey, actionKeys, fieldText, fieldValue, newAction } from '../../edit/editor/actionEdits.ts'

/** Actions that exist for the frameworks of a scenario, in groups. */
export function supportedActionGroups(scenario: Scenario) {
  return (Object.keys(ACTION_GROUPS) as ActionGroup[]).flatMap((id) => {
    const all = Object.keys(ACTION_GROUPS[id]) as ActionName[]
    const names = all.filter((name) => isActionSupportedInScenario(name, scenario))
    return names.length > 0 ? [{ id, names }] : []
  })
}

function rolesOf({ roles = {}, frameworks }: ScenarioDocument): readonly string[] {
  const used = frameworks.flatMap((framework) => [framework.role, ...(framework.roles ?? [])])
  return [...new Set([...used, ...Object.keys(roles)])].filter((role) => role !== undefined && role !== '*') as string[]
}

const NETWORK_ENDPOINT_KEYS = new Set(['from', 'to', 'of', 'peer'])

/** Suggested values for a key whose choices do not come from the action's targets; empty if there are none. */
function suggestionsOf(document: ScenarioDocument, key: string, { agents, apps }: ActionContext): readonly string[] {
  if (key === 'app') return apps.map(({ point: snapshot }) => snapshot.id)
  if (key === 'agent') return agents
  if (key === 'role') return rolesOf(document)
  if (!NETWORK_ENDPOINT_KEYS.has(key)) return []
  return ['master', ...document.frameworks.flatMap(({ id }) => [`driver:${id}`, id]), ...agents]
}

const FIXED_CHOICES: Readonly<Record<string, readonly string[]>> = {
  step: LAUNCH_STEPS,
  method: ['POST', 'PUT', 'PATCH', 'DELETE'],
}

/** Keys whose value must name something that exists. Other keys also accept new names. The widest scope comes first. */
export const TARGET_KEYS = new Set(['framework', 'agent', 'app', 'task', 'executor', 'process', 'step'])

export interface ActionFormField extends ActionKey {
  /** For `TARGET_KEYS` the allowed values; for other keys, values to pick from. May be empty. */
  readonly choices: readonly string[]
}

/** The text in each field, by its key. */
type FormTexts = Readonly<Record<string, string>>

/** The targets that have the entered value for a key; all targets if none has it. */
function narrowTargets(targets: readonly ActionTarget[], key: string, entered: FormTexts): readonly ActionTarget[] {
  const matching = targets.filter((target) => target[key] === entered[key])
  return matching.length > 0 ? matching : targets
}

/** The target that best matches the entered texts. If they contradict each other, the earlier of `TARGET_KEYS` wins. */
function selectTarget(targets: readonly ActionTarget[], entered: FormTexts): ActionTarget | undefined {
  let remaining = targets
  for (const key of TARGET_KEYS) remaining = narrowTargets(remaining, key, entered)
  return remaining[0]
}

/** The values that a key has in the targets. Apps, tasks and so on are listed only for the chosen framework. */
function targetChoices(name: ActionName, targets: readonly ActionTarget[], key: string, entered: FormTexts): string[] {
  const dependsOnFramework = key !== 'framework' && 'framework' in ACTIONS[name].keys
  const listed = dependsOnFramework ? narrowTargets(targets, 'framework', entered) : targets
  return [...new Set(listed.map((target) => String(target[key])))]
}

/** The entered text of a field; its default if there is none, or if it names an app or task that no longer exists. */
function textOfField({ key, type, choices }: ActionFormField, entered: FormTexts, defaults: ActionTarget): string {
  const text = entered[key]
  const mustBeChoice = TARGET_KEYS.has(key) && choices.length > 0
  return text !== undefined && (!mustBeChoice || choices.includes(text)) ? text : fieldText(defaults[key], type)
}

/**
 * Builds an action's form: its fields, and the text in each. The user's `entered` texts select one of the valid
 * targets, which prefills the rest. Returns null if the cluster has nothing that the action applies to.
 */
export function buildActionForm(
  document: ScenarioDocument,
  name: ActionName,
  cluster: ActionContext,
  entered: FormTexts = {},
) {
  const defaultAction = newAction(document, name, /* atMs */ 0)
  const targets = validActionTargets(name, cluster)
  const target = selectTarget(targets, entered)
  if (!defaultAction || !target) return null
  const fields = actionKeys(name).map((field): ActionFormField => {
    const { key, type } = field
    if (FIXED_CHOICES[key]) return { ...field, type: 'text', choices: FIXED_CHOICES[key] }
    if (type !== 'text') return { ...field, choices: [] }
    if (TARGET_KEYS.has(key) && key in target) return { ...field, choices: targetChoices(name, targets, key, entered) }
    return { ...field, choices: suggestionsOf(document, key, cluster) }
  })
  const texts = fields.map((field) => [field.key, textOfField(field, entered, { ...defaultAction, ...target })])
  return { fields, texts: Object.fromEntries(texts) as FormTexts }
}

/** Creates the action from the entered texts, without its time; or returns the key whose text is not valid JSON. */
export function parseActionForm(name: ActionName, fields: readonly ActionFormField[], texts: FormTexts) {
  const act: Record<string, unknown> = { do: name }
  for (const { key, type, isRequired } of fields) {
    const text = texts[key] ?? ''
    // An optional key is left out if its box is unchecked or its text is blank.
    const keepsBlankText = isRequired && type === 'text'
    if (type === 'boolean') {
      if (text === 'true' || isRequired) act[key] = text === 'true'
    } else if (text.trim() !== '' || keepsBlankText) {
      act[key] = fieldValue(text, type)
      if (act[key] === undefined) return { ok: false, key } as const
    }
  }
  return { ok: true, act: act as ActionDraft } as const
}
