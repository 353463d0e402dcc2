/** Edits a scenario document without mutating it, and finds how much of a simulated run stays valid after an edit. */
import { fieldOf, sameJson } from '#base/json.ts'
import type { Action, ScenarioDocument } from './document.ts'

/** End of a run whose scenario has none, in virtual ms. */
export const DEFAULT_END_MS = 60_000

/** The document with an end; the default is one minute. */
export function withDefaultEnd(document: ScenarioDocument): ScenarioDocument {
  return { ...document, untilMs: document.untilMs ?? DEFAULT_END_MS }
}

/** Appends an action. It is the last one of its millisecond, because simultaneous actions keep their order. */
export function withAction(document: ScenarioDocument, action: Action): ScenarioDocument {
  return { ...document, actions: [...(document.actions ?? []), action] }
}

export function withoutActionsAfter(document: ScenarioDocument, atMs: number): ScenarioDocument {
  return { ...document, actions: (document.actions ?? []).filter((action) => action.atMs <= atMs) }
}

/** Sets another role or additional features of a Marathon, which determine the requests that it accepts. */
export function withMarathonSettings(
  document: ScenarioDocument,
  frameworkId: string,
  { role, features = [] }: { readonly role?: string; readonly features?: readonly string[] },
): ScenarioDocument {
  const frameworks = document.frameworks.map((framework) => {
    if (framework.id !== frameworkId || framework.kind !== 'marathon') return framework
    const { enableFeatures = [] } = framework.flags ?? {}
    const oldFeatures = typeof enableFeatures === 'string' ? enableFeatures.split(',') : enableFeatures
    const allFeatures = [...new Set([...oldFeatures.map((name) => name.trim()).filter(Boolean), ...features])]
    const flags = { ...framework.flags, ...(allFeatures.length > 0 && { enableFeatures: allFeatures }) }
    if (role === undefined) return { ...framework, flags }
    // Only one of `role`, `roles` and `flags.mesosRole` may be set, so we remove the old ones.
    const { mesosRole: _mesosRole, ...flagsWithoutRole } = flags
    const { role: _role, roles: _roles, ...withoutRoles } = framework
    return { ...withoutRoles, role, flags: flagsWithoutRole }
  })
  return { ...document, frameworks }
}

function sortedActions(document: ScenarioDocument): readonly Action[] {
  return [...(document.actions ?? [])].sort((a, b) => timeOf(a) - timeOf(b))
}

/** Time of an action; the action `deliverAt` may omit its time. */
function timeOf(action: Action): number {
  return action.atMs ?? 0
}

/**
 * Virtual time before which two documents simulate identically. Infinity if only their titles differ, the earlier
 * end if the ends differ, 0 if anything besides ends and actions differs.
 */
export function identicalUntilMs(a: ScenarioDocument, b: ScenarioDocument): number {
  const otherKeys = Object.keys({ ...a, ...b }).filter((key) => !['title', 'untilMs', 'actions'].includes(key))
  if (otherKeys.some((key) => !sameJson(fieldOf(a, key), fieldOf(b, key)))) return 0
  const [endA, endB] = [a.untilMs ?? Infinity, b.untilMs ?? Infinity]
  const endsDifferFromMs = endA === endB ? Infinity : Math.min(endA, endB)
  return Math.min(endsDifferFromMs, listsDifferFromMs(sortedActions(a), sortedActions(b)))
}

/** A `call` action is sent again for each entry of `repeats`, whose first number is the ms since the previous call. */
const delayOf = (repeat: readonly number[] | undefined): number => repeat?.[0] ?? Infinity

/** Time from which two actions have different effects. For the same call, that of the first repeat that differs. */
function actionsDifferFromMs(a: Action, b: Action): number {
  const isSameCall = a.do === 'call' && b.do === 'call' && sameJson({ ...a, repeats: [] }, { ...b, repeats: [] })
  if (!isSameCall) return Math.min(timeOf(a), timeOf(b))
  const [repeatsA = [], repeatsB = []] = [a.repeats, b.repeats]
  let atMs = timeOf(a)
  let i = 0
  for (; i < repeatsA.length && sameJson(repeatsA[i], repeatsB[i]); i += 1) atMs += delayOf(repeatsA[i])
  return atMs + Math.min(delayOf(repeatsA[i]), delayOf(repeatsB[i]))
}

function listsDifferFromMs(a: readonly Action[], b: readonly Action[]): number {
  const firstExtra = a.length > b.length ? a[b.length] : b[a.length]
  let earliestMs = firstExtra ? timeOf(firstExtra) : Infinity
  for (const [i, actionA] of a.entries()) {
    const actionB = b[i]
    if (actionB && !sameJson(actionA, actionB)) earliestMs = Math.min(earliestMs, actionsDifferFromMs(actionA, actionB))
  }
  return earliestMs
}
