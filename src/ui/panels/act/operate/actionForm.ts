/**
 * Builds the form for any action (such as scaling an app), and parses the entered texts back into the action.
 *
 * The form has a field for each key of the action: for `scaleApp`, these are `framework`, `app` and `instances`.
 * A target is what the action can apply to now, such as `{ framework: 'marathon', app: '/web' }`. The targets
 * supply the fields' choices, and the target that best matches the user's input prefills the other fields.
 */
import { memberAt } from '#base/json.ts'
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

export interface ActionFormField extends ActionKey {
  /** Values to pick from; may be empty. */
  readonly choices: readonly string[]
}

/** The text in each field, by its key. */
type FormTexts = Readonly<Record<string, string>>

/** Keys whose value must be one of the field's choices. Other keys, such as `role`, also accept new names. */
export const TARGET_KEYS = new Set(['framework', 'agent', 'app', 'task', 'executor', 'process', 'step'])
const NETWORK_ENDPOINT_KEYS = new Set(['from', 'to', 'of', 'peer'])
const ENUM_VALUES: Readonly<Record<string, readonly string[]>> = {
  step: LAUNCH_STEPS,
  method: ['POST', 'PUT', 'PATCH', 'DELETE'],
}

/** Returns the fields and the text in each, or null if the cluster has nothing that the action applies to. */
export function buildActionForm(
  document: ScenarioDocument,
  name: ActionName,
  cluster: ActionContext,
  entered: FormTexts = {},
) {
  const defaultAction = newAction(document, name, /* atMs */ 0)
  const targets = validActionTargets(name, cluster)
  const target = bestTarget(targets, entered)
  if (!defaultAction || !target) return null
  const choicesFor = (key: string): readonly string[] => {
    const isPartOfTarget = TARGET_KEYS.has(key) && key in target
    return isPartOfTarget
      ? choicesFromTargets(name, targets, key, entered)
      : choicesFromCluster(document, key, cluster, entered)
  }
  const fields = actionKeys(name).map((field): ActionFormField => {
    const enumValues = ENUM_VALUES[field.key]
    if (enumValues) return { ...field, type: 'text', choices: enumValues }
    return { ...field, choices: field.type === 'text' ? choicesFor(field.key) : [] }
  })
  const texts = fields.map((field) => [field.key, textOfField(field, entered, { ...defaultAction, ...target })])
  return { fields, texts: Object.fromEntries(texts) as FormTexts }
}

/** The form of an earlier action. Its own values are among the choices, even if the action had no effect. */
export function buildEditForm(
  document: ScenarioDocument,
  draft: ActionDraft,
  cluster: ActionContext,
  entered: FormTexts,
) {
  const values: ActionTarget = draft
  const keys = actionKeys(draft.do).map((field): ActionKey =>
    field.key in ENUM_VALUES ? { ...field, type: 'text' } : field,
  )
  const valueOf = (key: string): unknown => values[key] ?? (isOnByDefault(draft.do, key) ? true : undefined)
  const own: FormTexts = Object.fromEntries(keys.map(({ key, type }) => [key, fieldText(valueOf(key), type)]))
  const texts = { ...own, ...entered }
  const offered = buildActionForm(document, draft.do, cluster, texts)?.fields ?? []
  const fields = keys.map((field, n): ActionFormField => {
    const choices = offered[n]?.choices ?? []
    const value = own[field.key]
    return {
      ...field,
      choices: value && choices.length > 0 && !choices.includes(value) ? [value, ...choices] : choices,
    }
  })
  return { fields, texts }
}

/**
 * Narrows the targets down in the order of `TARGET_KEYS`. So if the user picks another framework, the app that is still
 * entered from the previous framework is ignored.
 */
function bestTarget(targets: readonly ActionTarget[], entered: FormTexts): ActionTarget | undefined {
  let remaining = targets
  for (const key of TARGET_KEYS) remaining = narrowTargets(remaining, key, entered)
  return remaining[0]
}

/** The targets that have the entered value for a key; all targets if none has it. */
function narrowTargets(targets: readonly ActionTarget[], key: string, entered: FormTexts): readonly ActionTarget[] {
  const matching = targets.filter((target) => target[key] === entered[key])
  return matching.length > 0 ? matching : targets
}

/** The values that a key has in the targets. Apps, tasks and so on are listed only for the chosen framework. */
function choicesFromTargets(name: ActionName, targets: readonly ActionTarget[], key: string, entered: FormTexts) {
  const dependsOnFramework = key !== 'framework' && 'framework' in ACTIONS[name].keys
  const listed = dependsOnFramework ? narrowTargets(targets, 'framework', entered) : targets
  return [...new Set(listed.map((target) => String(target[key])))]
}

function choicesFromCluster(document: ScenarioDocument, key: string, cluster: ActionContext, entered: FormTexts) {
  const { agents, apps } = cluster
  if (key === 'framework') return document.frameworks.map(({ id }) => id)
  if (key === 'app') {
    const listed = apps.filter(({ framework }) => framework === (entered['framework'] || framework))
    return [...new Set(listed.map(({ point }) => point.id))]
  }
  if (key === 'agent') return agents
  if (key === 'role') return rolesOf(document)
  if (!NETWORK_ENDPOINT_KEYS.has(key)) return []
  return ['master', ...document.frameworks.flatMap(({ id }) => [`driver:${id}`, id]), ...agents]
}

function rolesOf({ roles = {}, frameworks }: ScenarioDocument): readonly string[] {
  const used = frameworks.flatMap((framework) => [framework.role, ...(framework.roles ?? [])])
  return [...new Set([...used, ...Object.keys(roles)])].filter((role) => role !== undefined && role !== '*') as string[]
}

/** The entered text of a field; its default if there is none, or if it names an app or task that no longer exists. */
function textOfField({ key, type, choices }: ActionFormField, entered: FormTexts, defaults: ActionTarget): string {
  const text = entered[key]
  const mustBeChoice = TARGET_KEYS.has(key) && choices.length > 0
  return text !== undefined && (!mustBeChoice || choices.includes(text)) ? text : fieldText(defaults[key], type)
}

/** Creates the action from the entered texts, without its time; or returns the key whose text is not valid JSON. */
export function parseActionForm(name: ActionName, fields: readonly ActionFormField[], texts: FormTexts) {
  const action: Record<string, unknown> = { do: name }
  for (const field of fields) {
    const text = texts[field.key] ?? ''
    if (isLeftOut(field, text) && !isOnByDefault(name, field.key)) continue
    const value = field.type === 'boolean' ? text === 'true' : fieldValue(text, field.type)
    if (value === undefined) return { ok: false, key: field.key } as const
    action[field.key] = value
  }
  return { ok: true, act: action as ActionDraft } as const
}

function isOnByDefault(name: ActionName, key: string): boolean {
  return memberAt(ACTIONS[name].keys, [key, 'default']) === true
}

/** An unchecked or blank field adds no key to the action, but a required one gives `false` or a blank string. */
function isLeftOut({ type, isRequired }: ActionKey, text: string): boolean {
  if (isRequired && (type === 'boolean' || type === 'text')) return false
  return type === 'boolean' ? text !== 'true' : text.trim() === ''
}

/** Actions that exist for the frameworks of a scenario, in groups. */
export function supportedActionGroups(scenario: Scenario) {
  return (Object.keys(ACTION_GROUPS) as ActionGroup[]).flatMap((id) => {
    const all = Object.keys(ACTION_GROUPS[id]) as ActionName[]
    const names = all.filter((name) => isActionSupportedInScenario(name, scenario))
    return names.length > 0 ? [{ id, names }] : []
  })
}
