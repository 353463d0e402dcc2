/**
 * Detects a learner's action that does what an exercise asks, but also something else. The texts of a built-in lesson
 * describe one particular run: "Marathon subscribed with its stored framework id" is false if the learner restarted
 * Marathon without its stored data. Such an action must not complete the exercise.
 */
import { asObject, asText, type Fields, memberAt, sameJson } from '#base/json.ts'
import { parseAmounts } from '#narration/cluster/amounts.ts'
import { agentsAt, appDefinitionAt } from '#facts/trace/seriesIndex.ts'
import { FAILURE_VARIABLES } from '#model/launchFailures.ts'
import type { LessonAction, Task } from '#model/lesson/document.ts'
import { BEHAVIOUR_VARIABLES, parseCommand } from '#model/process.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { ActionRecord } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { replacedDefinition } from '#model/marathon/replacedDefinition.ts'

/** Options of actions (model/actions/actions.ts) that change the outcome. `impossible` marks a refused action. */
const OPTIONS = ['forgets', 'takeover', 'markGone', 'count', 'impossible']
/** Environment variables that make a simulated process fail or be slow. */
const SIMULATION_VARIABLES = Object.values({ ...FAILURE_VARIABLES, ...BEHAVIOUR_VARIABLES })
/** A new app must run at least this long, which is beyond the end of the lessons that ask for one. */
const MIN_RUN_MS = 20_000

/** Compares texts such as `cpus:4;mem:2048`, in any order. */
function isSameQuota(a: unknown, b: unknown): boolean {
  const amounts = (quota: unknown) => String(quota).replace(/\s/g, '').split(';').filter(Boolean).sort()
  return sameJson(amounts(a), amounts(b))
}

/** Whether an instance of the app is larger than every agent. */
function isTooLarge(trace: TraceStore, ordinal: number, app: Fields): boolean {
  const sizes = agentsAt(trace, ordinal).map(({ point }) => parseAmounts(point.total))
  return sizes.every(({ cpus, mem }) => Number(app['cpus']) > cpus || Number(app['mem']) > mem)
}

/** The first simulation variable whose value in `app` is in none of the `expected` definitions. */
function changedSimulationVariable(app: Fields, expected: readonly Fields[]): string | undefined {
  const valueIn = (definition: Fields, name: string) => memberAt(definition, ['env', name])
  return SIMULATION_VARIABLES.find((name) => expected.every((one) => valueIn(one, name) !== valueIn(app, name)))
}

/** How an action differs from the one that an exercise asks for. */
export type Difference =
  | { readonly is: 'value'; readonly key: string; readonly given: string; readonly asked: string }
  | { readonly is: 'unasked'; readonly key: string }
  | { readonly is: 'tooLarge' | 'notRunning' }

const unasked = (key: string | undefined): Difference | null => (key === undefined ? null : { is: 'unasked', key })

function otherValue(key: string, given: unknown, asked: unknown): Difference {
  return { is: 'value', key, given: JSON.stringify(given ?? ''), asked: JSON.stringify(asked) }
}

/** `ordinal` is the index of the action's record. `solution` is the lesson's own action of the same kind. */
export function findUnaskedChange(trace: TraceStore, ordinal: number, solution: LessonAction): Difference | null {
  const action = recordAt(trace, ordinal) as ActionRecord
  const option = OPTIONS.find((key) => action[key] && !(key in solution))
  if (option) return unasked(option)
  if (solution.do === 'setQuota') {
    const key = (['guarantees', 'limits'] as const).find((one) => !isSameQuota(action[one], solution[one]))
    return key ? otherValue(key, action[key], solution[key]) : null
  }
  const app = asObject(action['app']) ?? {}
  if (solution.do === 'submitApp') {
    const variable = changedSimulationVariable(app, [solution.app])
    if (variable) return unasked(variable)
    const { runMs } = parseCommand(asText(app['cmd']) ?? 'sleep infinity')
    if (app['instances'] === 0 || (runMs !== null && runMs < MIN_RUN_MS)) return { is: 'notRunning' }
    return isTooLarge(trace, ordinal, app) ? { is: 'tooLarge' } : null
  }
  if (solution.do !== 'updateApp') return null
  // The form sends the app's whole definition, so we compare it with the stored one.
  const stored = asObject(appDefinitionAt(trace, solution.framework, String(app['id']), ordinal - 1)) ?? {}
  const omitted = (action['replace'] ? replacedDefinition(stored, app) : null) ?? stored
  const after = { ...omitted, ...app }
  const variable = changedSimulationVariable(after, [stored, { ...stored, ...solution.app }])
  if (variable) return unasked(variable)
  if (isTooLarge(trace, ordinal, after)) return { is: 'tooLarge' }
  const keys = Object.keys({ ...app, ...stored })
  return unasked(keys.find((key) => !(key in solution.app) && !sameJson(after[key], stored[key])))
}

/** Why an action of the right kind did not complete an exercise; null if that cannot be told. */
export function findDifference(trace: TraceStore, ordinal: number, { event, solution }: Task): Difference | null {
  const action = recordAt(trace, ordinal) as ActionRecord
  if (action['impossible']) return null // A notice has given the reason.
  for (const [key, asked] of Object.entries((event.type === 'action' && event.where) || {})) {
    const given = memberAt(action, key.split('.')) ?? (asked === true ? false : undefined)
    const hasWildcard = `${key}${String(asked)}`.includes('*')
    if (!hasWildcard && !sameJson(given, asked)) return otherValue(key, given, asked)
  }
  return findUnaskedChange(trace, ordinal, solution)
}
