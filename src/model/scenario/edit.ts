/** Edits a scenario document without mutating it, and finds how much of a simulated run stays valid after an edit. */
import { fieldOf, sameJson } from '#base/json.ts'
import type { Action, ScenarioDocument } from './document.ts'

/** End of a run whose scenario has none, in virtual ms. */
export const DEFAULT_END_MS = 60_000

/** The document with an end; the default is one minute. */
export function withEnd(document: ScenarioDocument): ScenarioDocument {
  return { ...document, untilMs: document.untilMs ?? DEFAULT_END_MS }
}

/** Appends an action. It is the last one of its millisecond, because simultaneous actions keep their order. */
export function withAction(document: ScenarioDocument, action: Action): ScenarioDocument {
  return { ...document, actions: [...(document.actions ?? []), action] }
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
    const { mesosRole: _mesosRole, ...flagsWithoutRole } = framework.flags ?? {}
    const { role: _role, roles: _roles, ...withoutRoles } = framework
    return {
      ...(role === undefined ? framework : { ...withoutRoles, role }),
      flags: {
        ...(role === undefined ? framework.flags : flagsWithoutRole),
        ...(allFeatures.length === 0 ? {} : { enableFeatures: allFeatures }),
      },
    }
  })
  return { ...document, frameworks }
}

/** Actions sorted by time. */
function sortedActions(document: ScenarioDocument): readonly Action[] {
  return [...(document.actions ?? [])].sort((a, b) => timeOf(a) - timeOf(b))
}

/** Time of an action; a `deliverAt` may omit it. */
function timeOf(action: Action): number {
  return action.atMs ?? 0
}

/**
 * Virtual time before which two documents simulate identically. Infinity if only their titles differ, the earlier
 * end if the ends differ, 0 if anything besides ends and actions differs.
 */
export function identicalUntilMs(a: ScenarioDocument, b: ScenarioDocument): number {
  const { title: _title, untilMs: _untilMs, actions: _actions, ...settings } = { ...a, ...b }
  if (Object.keys(settings).some((key) => !sameJson(fieldOf(a, key), fieldOf(b, key)))) return 0
  return Math.min(firstEnd(a, b), firstDifference(sortedActions(a), sortedActions(b)))
}

function firstEnd(a: ScenarioDocument, b: ScenarioDocument): number {
  const [one, other] = [a.untilMs ?? Infinity, b.untilMs ?? Infinity]
  return one === other ? Infinity : Math.min(one, other)
}

/**
 * A `call` action sends a scheduler call and resends it for each `[delayMs, ...offers]` of its `repeats`. Returns the
 * time of the first repeat that differs; null unless both actions are calls that differ only in `repeats`.
 */
function firstRepeatDifference(a: Action, b: Action): number | null {
  if (a.do !== 'call' || b.do !== 'call' || !sameJson({ ...a, repeats: 0 }, { ...b, repeats: 0 })) return null
  const [one = [], other = []] = [a.repeats, b.repeats]
  let atMs = timeOf(a)
  let i = 0
  for (; i < one.length && sameJson(one[i], other[i]); i += 1) atMs += one[i]?.[0] ?? 0
  return atMs + Math.min(one[i]?.[0] ?? Infinity, other[i]?.[0] ?? Infinity)
}

function firstDifference(a: readonly Action[], b: readonly Action[]): number {
  let repeatsDifferAtMs = Infinity
  for (let i = 0; i < Math.max(a.length, b.length); i += 1) {
    const [one, other] = [a[i], b[i]]
    if (one === undefined) return Math.min(repeatsDifferAtMs, timeOf(other as Action))
    if (other === undefined) return Math.min(repeatsDifferAtMs, timeOf(one))
    if (one === other || sameJson(one, other)) continue
    const repeatAt = firstRepeatDifference(one, other)
    if (repeatAt === null) return Math.min(repeatsDifferAtMs, timeOf(one), timeOf(other))
    repeatsDifferAtMs = Math.min(repeatsDifferAtMs, repeatAt)
  }
  return repeatsDifferAtMs
}
