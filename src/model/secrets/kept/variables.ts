/** Says which variables and labels stay when a scenario is shared: those that the simulator reads. */
import { BEHAVIOUR_VARIABLES, VERSION_VARIABLE } from '../../process.ts'
import { FRAMEWORK_LABEL, INSTANCE_LABEL } from '../../reservations.ts'
import { VARIABLES } from '../../warnings/variables.ts'
import { isNearMiss, keepIf, NAME, redactAs, type TextRule } from '../rules.ts'

/** The scenario action `failLaunches` finds an app's tasks by this variable. */
export const APP_ID_VARIABLE = 'MARATHON_APP_ID'
const VARIABLE_NAMES = [...VARIABLES.keys(), VERSION_VARIABLE, APP_ID_VARIABLE]

/** A misspelt name stays too, so that the recipient gets the same warning. */
export const VARIABLE_NAME = keepIf((name) => isNearMiss(name, VARIABLE_NAMES), NAME)

function isReadableVariable(name: unknown, text: string): boolean {
  if (name === VERSION_VARIABLE) return /^\d{1,3}$/.test(text)
  // These durations are read with `Number`, which also accepts `.5` and `1e3`.
  const isDuration = Object.values<unknown>(BEHAVIOUR_VARIABLES).includes(name)
  if (isDuration && Number.isFinite(Number(text))) return true
  return VARIABLES.get(String(name))?.pattern.test(text.trim()) ?? false
}

export function variableValueRule(name: unknown): TextRule {
  return keepIf((text) => isReadableVariable(name, text), redactAs('environment'))
}

/** The rules for the labels whose names stay. Of their values, only those that match the pattern stay. */
function labelRules(patterns: Readonly<Record<string, RegExp>>) {
  const patternByName = new Map<unknown, RegExp>(Object.entries(patterns))
  return {
    name: keepIf((name) => patternByName.has(name), NAME),
    valueFor: (name: unknown) => keepIf((text) => patternByName.get(name)?.test(text) ?? false, redactAs('label')),
  }
}

/** Marathon checks only that such a label is not empty, which a placeholder satisfies. */
const NO_VALUE = /^$/

/** Source: Apps.scala, AppValidation.scala, ResourceMatcher.scala. */
export const APP_LABEL = labelRules({
  MARATHON_SINGLE_INSTANCE_APP: /^(?:true|false)$/,
  GPU_SCHEDULING_BEHAVIOR: /^(?:un)?restricted$/,
  DCOS_MIGRATION_API_VERSION: /^v1$/,
  DCOS_MIGRATION_API_PATH: NO_VALUE,
  DCOS_PACKAGE_FRAMEWORK_NAME: NO_VALUE,
})

const ID = /^[\w.-]+$/

/** Marathon finds its reservations by these ids. Source: TaskLabels.scala. */
export const RESERVATION_LABEL = labelRules({ [FRAMEWORK_LABEL]: ID, [INSTANCE_LABEL]: ID })
