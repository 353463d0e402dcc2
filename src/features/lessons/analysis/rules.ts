/** Checks an exercise's rules, such as "add no agents": compares the learner's `run` with the unedited `original`. */
import { assertNever } from '#base/assert.ts'
import { asList, asObjects, listOf, sameJson } from '#base/json.ts'
import type { AppSetting, Finding, GoalRule } from '#model/lesson/goal.ts'
import { quantities, type Resources } from '#model/resources.ts'
import type { JsonDocument } from '#model/scenario/document.ts'
import type { Action, Scenario } from '#model/scenario/types.ts'
import { SCALARS } from '#model/shortages.ts'
import { agentSizes, appVersions, type JudgedRun } from './judgedRun.ts'
import { findUnrealisticValue } from './realisticValues.ts'

/** Returns how the learner broke a rule, or null if the rule was kept. */
export function findRuleBreach(rule: GoalRule, run: JudgedRun, original: JudgedRun): Finding | null {
  switch (rule.kind) {
    case 'noNewAgents':
      return addedOrEnlargedAgent(run.scenario, original.scenario)
    case 'keepSetting':
      return changedSetting(rule.app, rule.setting, run, original)
    case 'keepQuotas':
      return changedQuota(run.scenario, original.scenario)
    case 'realisticValues':
      return findUnrealisticValue(run, original)
    case 'noAction': {
      const used = addedActions(run.scenario, original.scenario).find((action) => action.do === rule.action)
      return used ? { is: 'used', atMs: used.atMs } : null
    }
    default:
      return assertNever(rule)
  }
}

/** Actions of `scenario` that `original` does not have. */
export function addedActions(scenario: Scenario, original: Scenario): readonly Action[] {
  return scenario.actions.filter((action) => !original.actions.some((existing) => sameJson(existing, action)))
}

function addedOrEnlargedAgent(scenario: Scenario, original: Scenario): Finding | null {
  const originalSizes = agentSizes(original)
  const offender = agentSizes(scenario).find(({ id, resources }) => {
    const amounts = quantities(resources)
    const fits = (size: Resources): boolean =>
      SCALARS.every((name) => (amounts.get(name) ?? 0) <= (quantities(size).get(name) ?? 0))
    return !originalSizes.some((limit) => limit.id === id && fits(limit.resources))
  })
  return offender
    ? { is: originalSizes.some(({ id }) => id === offender.id) ? 'changed' : 'added', name: offender.id }
    : null
}

const countOf = (list: unknown): number => asList(list).length

function portCount({ portDefinitions, container }: JsonDocument): number {
  return countOf(portDefinitions) + listOf(container, 'portMappings').length
}

/** Number of health checks that end an unhealthy task: with `maxConsecutiveFailures: 0`, a check never does. */
function killingCheckCount({ healthChecks }: JsonDocument): number {
  return asObjects(healthChecks).filter((check) => check['maxConsecutiveFailures'] !== 0).length
}

/** A list in canonical order, so that constraints compare as a set. */
function canonicalList(list: unknown): readonly string[] {
  return Array.isArray(list) ? list.map((entry) => JSON.stringify(entry)).sort() : []
}

/** Marathon fills in a check's default `portIndex` on any update of its app, even one that only scales it. */
function canonicalChecks({ healthChecks }: JsonDocument): readonly JsonDocument[] {
  return asObjects(healthChecks).map((check) => ({ portIndex: 0, ...check }))
}

/** For each setting that a rule can protect: whether an edited app definition still honours the original one. */
const KEEPS_SETTING: Readonly<Record<AppSetting, (app: JsonDocument, original: JsonDocument) => boolean>> = {
  size: (app, original) => SCALARS.every((name) => Number(app[name] ?? 0) >= Number(original[name] ?? 0)),
  ports: (app, original) => portCount(app) >= portCount(original),
  healthChecks: (app, original) => countOf(app['healthChecks']) >= countOf(original['healthChecks']),
  exactHealthChecks: (app, original) => sameJson(canonicalChecks(app), canonicalChecks(original)),
  readinessChecks: (app, original) => countOf(app['readinessChecks']) >= countOf(original['readinessChecks']),
  constraints: (app, original) => sameJson(canonicalList(app['constraints']), canonicalList(original['constraints'])),
}

/** Each version of the app must keep the setting of some original version; the final one, that of the final one. */
function changedSetting(app: string, setting: AppSetting, run: JudgedRun, original: JudgedRun): Finding | null {
  const versions = appVersions(run, app).map(({ definition }) => definition)
  const originals = appVersions(original, app).map(({ definition }) => definition)
  const [last, lastOriginal] = [versions.at(-1), originals.at(-1)]
  if (!last || !lastOriginal) return { is: 'missing', name: app }
  const keeps = KEEPS_SETTING[setting]
  const isKept = keeps(last, lastOriginal) && versions.every((edited) => originals.some((old) => keeps(edited, old)))
  if (!isKept) return { is: 'changed', name: app }
  const hasFewerKillingChecks = setting === 'healthChecks' && killingCheckCount(last) < killingCheckCount(lastOriginal)
  return hasFewerKillingChecks ? { is: 'unguarded', name: app } : null
}

function changedQuota(scenario: Scenario, original: Scenario): Finding | null {
  const quotaAction = addedActions(scenario, original).find((action) => action.do === 'setQuota')
  const differs = (role: string): boolean =>
    !sameJson(scenario.roles[role]?.quota ?? null, original.roles[role]?.quota ?? null)
  const name = quotaAction?.role ?? Object.keys({ ...scenario.roles, ...original.roles }).find(differs)
  return name === undefined ? null : { is: 'changed', name }
}
