/**
 * Detects a learner's action that does what an exercise asks, but also something else. The texts of a built-in lesson
 * describe one particular run: "Marathon subscribed with its stored framework id" is false if the learner restarted
 * Marathon without its stored data. Such an action must not complete the exercise.
 */
import { asObject, asText, type Fields, sameJson } from '#base/json.ts'
import { parseAmounts } from '#derive/cluster/amounts.ts'
import { agentsAt, appAt } from '#derive/trace/seriesIndex.ts'
import { FAILURE_VARIABLES } from '#model/launchFailures.ts'
import type { LessonAction } from '#model/lesson/document.ts'
import { BEHAVIOUR_VARIABLES, parseCommand } from '#model/process.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { ActionRecord } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'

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

/** `ordinal` is the index of the action's record. `solution` is the lesson's own action of the same kind. */
export function hasUnaskedChanges(trace: TraceStore, ordinal: number, solution: LessonAction): boolean {
  const action = recordAt(trace, ordinal) as ActionRecord
  if (OPTIONS.some((option) => action[option] && !(option in solution))) return true
  if (solution.do === 'setQuota')
    return !isSameQuota(action['guarantees'], solution.guarantees) || !isSameQuota(action['limits'], solution.limits)
  const app = asObject(action['app']) ?? {}
  const env = asObject(app['env']) ?? {}
  if (SIMULATION_VARIABLES.some((name) => name in env)) return true
  if (solution.do === 'submitApp') {
    const { runMs } = parseCommand(asText(app['cmd']) ?? 'sleep infinity')
    return app['instances'] === 0 || (runMs !== null && runMs < MIN_RUN_MS) || isTooLarge(trace, ordinal, app)
  }
  if (solution.do !== 'updateApp') return false
  // The form sends the app's whole definition, so we compare it with the stored one.
  const stored = asObject(appAt(trace, solution.framework, String(app['id']), ordinal - 1)?.point.app) ?? {}
  if (isTooLarge(trace, ordinal, { ...stored, ...app })) return true
  return Object.keys(app).some((key) => !(key in solution.app) && !sameJson(app[key], stored[key]))
}
