/** Edits a scenario's actions, such as `{ atMs: 0, do: 'scaleApp', … }`, in a form. `do` is the action's name. */
import { type Fields, parseOrUndefined } from '#base/json.ts'
import { type ActionName, ACTIONS } from '#model/actions/actions.ts'
import { SAMPLES } from '#model/actions/samples.ts'
import { agentIdsOf } from '#model/scenario/agent.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { schemasAt } from './schemaAt.ts'

/** A key of an action, with its type from the schema. */
export interface ActionKey {
  readonly key: string
  readonly type: 'text' | 'whole' | 'boolean' | 'json'
  readonly isRequired: boolean
}

const KEY_TYPES: Readonly<Record<string, ActionKey['type']>> = { string: 'text', integer: 'whole', boolean: 'boolean' }

/** A key's value as the text of its field. */
export function fieldText(value: unknown, type: ActionKey['type']): string {
  if (value === undefined) return ''
  return type === 'json' ? JSON.stringify(value, null, 1) : String(value)
}

/** Parses a field's text. Undefined if the text should be JSON and is not. */
export function fieldValue(text: string, type: ActionKey['type']): unknown {
  if (type === 'text') return text
  return type === 'whole' ? Number(text) : parseOrUndefined(text)
}

/** Keys of an action, without its time and its kind. */
export function actionKeys(name: ActionName): readonly ActionKey[] {
  // Looks up the schema of the first action in a stub scenario that has only this action.
  const [schema] = schemasAt(['actions', '0'], { actions: [{ do: name }] })
  const properties = (schema?.['properties'] ?? {}) as Readonly<Record<string, Fields>>
  const required = (schema?.['required'] ?? []) as readonly string[]
  return Object.entries(properties)
    .filter(([key]) => key !== 'atMs' && key !== 'do')
    .map(([key, property]) => ({
      key,
      type: KEY_TYPES[String(property['type'])] ?? 'json',
      isRequired: required.includes(key),
    }))
}

function appIds({ actions = [] }: ScenarioDocument): readonly string[] {
  return actions.flatMap((action) => (action.do === 'submitApp' ? [String(action.app['id'])] : []))
}

function frameworkFor(document: ScenarioDocument, name: ActionName): string | null {
  const kinds = ACTIONS[name].frameworks
  return document.frameworks.find(({ kind }) => kinds === undefined || kinds.includes(kind))?.id ?? null
}

/** Sample values for keys that have the same meaning in all actions. */
function commonSamples(document: ScenarioDocument): Fields {
  const [agent = 'agent-1'] = document.agents.slice(0, 1).flatMap(agentIdsOf)
  const framework = document.frameworks[0]?.id ?? 'marathon'
  const app = appIds(document)[0] ?? '/app'
  const roles = [...Object.keys(document.roles ?? {}), ...document.frameworks.map((framework) => framework.role ?? '*')]
  const role = roles.find((name) => name !== '*') ?? 'role-1'
  return {
    agent,
    app,
    role,
    task: 'task-1',
    executor: `custom@${agent}`,
    process: 'process-1',
    instances: 2,
    healthy: false,
    resources: 'cpus:1;mem:128',
    weight: 2,
    guarantees: 'cpus:1;mem:128',
    limits: 'cpus:2;mem:256',
    between: [agent, 'master'],
    latencyMs: [100, 200],
    from: `driver:${framework}`,
    to: 'master',
    of: 'master',
    peer: agent,
    byMs: 1000,
    message: `driver:${framework}#1`,
    deliverMs: 1000,
  }
}

/** Creates a valid action with values for all required keys; null if it needs a framework that the scenario lacks. */
export function newAction(document: ScenarioDocument, name: ActionName, atMs: number): Action | null {
  const framework = frameworkFor(document, name)
  const actionNumber = (document.actions?.length ?? 0) + 1
  const actionSamples = SAMPLES[name]?.({ document, apps: appIds(document) }, actionNumber)
  const samples: Fields = { ...commonSamples(document), framework, ...actionSamples }
  const required = actionKeys(name).filter(({ key, isRequired }) => isRequired || key === 'message') // The shorter form.
  if (required.some(({ key }) => key === 'framework') && framework === null) return null
  const entries = required.map(({ key }) => [key, samples[key]] as const)
  // The round trip through JSON copies the samples, and drops the keys that have none.
  return JSON.parse(JSON.stringify({ atMs, do: name, ...Object.fromEntries(entries) })) as Action
}
