/** Form values of a sweep (a search over many seeds): the condition to find, the seeds, and the parameters to vary. */
import { isPlainObject, listOf, parseOrUndefined } from '#base/json.ts'
import { appArguments, parameterNames } from '#features/sweep/model/parameters.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { appsOfAction, idOfDefinition } from '#facts/trace/owners.ts'
import type { Action } from '#model/scenario/types.ts'
import { shellWord } from '#ui/panels/share/dialog/curl.ts'
import { parseStoredFields } from '#ui/widgets/useDraft.ts'

/** Kinds of conditions; `conditionExpression` shows what each means. With `own`, the user types an expression. */
export const KINDS = ['waits', 'lostStatus', 'rescinded', 'share', 'task', 'own'] as const
export type Kind = (typeof KINDS)[number]

/** A setting to vary and its range, as typed. `path`: whether the name is a JSON pointer into the scenario. */
export interface ParameterDraft {
  readonly name: string
  readonly path: boolean
  readonly from: string
  readonly to: string
}

export type SweepDraft = Readonly<ReturnType<typeof defaultSweepDraft>>
type Choices = ReturnType<typeof sweepFormChoices>

/** Props of a part of the form. */
export interface DraftForm {
  readonly draft: SweepDraft
  readonly choices: Choices
  readonly change: (part: Partial<SweepDraft>) => void
}

/** All apps and pods that a Marathon starts with or gets, also in a group or a raw request. */
function marathonAppsOf(document: ScenarioDocument) {
  const marathons = document.frameworks.filter(({ kind }) => kind === 'marathon')
  return marathons.flatMap((marathon) => {
    const stored = [...listOf(marathon, 'apps'), ...listOf(marathon, 'pods')].flatMap(
      (app) => idOfDefinition(app) ?? [],
    )
    const actions = (document.actions ?? []).filter((action) => action['framework'] === marathon.id)
    const sent = actions.flatMap((action) => appsOfAction(document, action as Action))
    return [...stored, ...sent].map((id) => ({ id, framework: marathon.id }))
  })
}

/** Choices that a scenario offers for the form. */
export function sweepFormChoices(document: ScenarioDocument) {
  const roles = document.frameworks.flatMap((framework) => framework.roles ?? [framework.role ?? '*'])
  return {
    apps: appArguments(marathonAppsOf(document)),
    roles: [...new Set(roles)],
    frameworks: document.frameworks.map(({ id }) => id),
    parameters: parameterNames(document),
  }
}

export function defaultSweepDraft({ apps, roles }: Choices) {
  return {
    kind: (apps.length > 0 ? 'waits' : 'rescinded') as Kind,
    app: apps[0] ?? '',
    seconds: '10',
    role: roles[0] ?? '*',
    /** For the kind `share`; empty means the share of the whole role. */
    framework: '',
    percent: '50',
    /** A task state. Empty means any state; the kind `task` needs one, see `chosenState`. */
    state: 'TASK_FAILED',
    /** The expression that the user typed, for the kind `own`. */
    own: 'lost and count(RECONCILE) >= 1',
    /** The first and the last seed. */
    from: '1',
    to: '200',
    parameters: [] as readonly ParameterDraft[],
  }
}

/** Resets a draft that names an app, role or parameter that the scenario lacks. Keeps its seeds and typed expression. */
export function adaptToScenario(draft: SweepDraft, choices: Choices): SweepDraft {
  const hasApp = draft.app === '' ? choices.apps.length === 0 : choices.apps.includes(draft.app)
  const hasParameters = draft.parameters.every(({ path, name }) => path || choices.parameters.includes(name))
  if (hasApp && hasParameters && choices.roles.includes(draft.role)) return draft
  return { ...defaultSweepDraft(choices), from: draft.from, to: draft.to, own: draft.own }
}

function parseStoredParameter(value: unknown): ParameterDraft[] {
  if (!isPlainObject(value)) return []
  const { name, path, from, to } = value
  if (typeof name !== 'string' || typeof from !== 'string' || typeof to !== 'string') return []
  return [{ name, path: path === true, from, to }]
}

/** The draft as it is stored. The released format has the parameters under the key `knobs`. */
export function serializeDraft({ parameters, ...fields }: SweepDraft): string {
  return JSON.stringify({ ...fields, knobs: parameters })
}

/** Parses a stored draft; returns `defaults` if there is none. */
export function parseStoredDraft(text: string | undefined, defaults: SweepDraft): SweepDraft {
  const stored = parseOrUndefined(text ?? '')
  if (!isPlainObject(stored)) return defaults
  const kind = KINDS.find((candidate) => candidate === stored['kind']) ?? defaults.kind
  const parameters = Array.isArray(stored['knobs']) ? stored['knobs'].flatMap(parseStoredParameter) : []
  return { ...parseStoredFields(text ?? '', defaults), kind, parameters }
}

export function chosenState({ kind, state }: SweepDraft): string {
  return kind === 'task' && state === '' ? 'TASK_FAILED' : state
}

/** Whether the preset condition has a field for a number, and its text is none. */
export function lacksNumber({ kind, seconds, percent }: SweepDraft): boolean {
  if (kind !== 'waits' && kind !== 'share') return false
  return !/^\s*\d+(?:\.\d+)?$/.test(kind === 'waits' ? seconds : percent)
}

/** The condition in the syntax of `mesoscope sweep --find`. */
export function conditionExpression(draft: SweepDraft): string {
  const { kind, app, seconds, role, framework, percent, state, own } = draft
  switch (kind) {
    case 'waits':
      return `waits(${app}) > ${seconds}s`
    case 'lostStatus':
      return state === '' ? 'lost(StatusUpdateMessage) or lost(UPDATE)' : `lost(${state})`
    case 'rescinded':
      return 'rescinded during accept'
    case 'share':
      return `share(${framework === '' ? role : `${role},${framework}`}) > ${percent}%`
    case 'task':
      return `task(${chosenState(draft)})`
    case 'own':
      return own
  }
}

/** The parameters in the syntax of `mesoscope sweep --vary`. */
export function parametersExpression({ parameters }: SweepDraft): string {
  return parameters.map(({ name, from, to }) => `${name.trim()}=${from.trim()}..${to.trim()}`).join(',')
}

/** Default ranges, which cover values that usually change the result. */
const DEFAULT_RANGES: Readonly<Record<string, readonly [string, string]>> = {
  latencyMs: ['1', '500'],
  losses: ['0', '5'],
  agents: ['1', '5'],
  refuseMs: ['1000', '120000'],
  instances: ['1', '8'],
}

/** The parameter for a new row of the form: the first of `names` that is not varied yet, else an empty JSON pointer. */
export function nextParameter(names: readonly string[], parameters: readonly ParameterDraft[]): ParameterDraft {
  const name = names.find((candidate) => parameters.every((varied) => varied.name !== candidate))
  if (name === undefined) return { name: '', path: true, from: '0', to: '10' }
  return parameterNamed(name)
}

/** A parameter with its default range. `refuseMs(marathon)` gets the range of `refuseMs`. */
export function parameterNamed(name: string): ParameterDraft {
  const [from = '0', to = '10'] = DEFAULT_RANGES[name.replace(/\(.*$/, '')] ?? []
  return { name, path: false, from, to }
}

/** File name for a scenario that is not built in, or has been edited. */
export const EXPORTED_FILE_NAME = 'scenario.json'

/** The command that runs the same search. `builtInId`: id of the built-in scenario, if any. */
export function sweepCommandLine(draft: SweepDraft, builtInId: string | null): string {
  const vary = draft.parameters.length === 0 ? '' : ` --vary ${shellWord(parametersExpression(draft))}`
  const find = shellWord(conditionExpression(draft))
  const options = `--seeds ${draft.from.trim()}..${draft.to.trim()} --find ${find}${vary}`
  return `npm run -s mesoscope -- sweep ${builtInId ?? EXPORTED_FILE_NAME} ${options} --distinct`
}
