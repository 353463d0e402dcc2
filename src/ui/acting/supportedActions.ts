/** Decides which actions exist for a kind of framework, whatever its state. */
import { TRAITS } from '#model/actions/traits.ts'
import { type ActionName, ACTIONS } from '#model/actions/actions.ts'
import type { Scenario } from '#model/scenario/types.ts'

export type FrameworkKind = Scenario['frameworks'][number]['kind']

export function isActionSupportedBy(name: ActionName, kind: FrameworkKind | undefined): boolean {
  const kinds = TRAITS[name].worksWith ?? ACTIONS[name].frameworks
  return kinds === undefined || (kind !== undefined && kinds.includes(kind))
}

/** `id` may name a later registration of the framework, such as `marathon~2`. */
export function frameworkKindById({ frameworks }: Scenario, id: string): FrameworkKind | undefined {
  return frameworks.find((framework) => framework.id === id.split('~')[0])?.kind
}

/** Whether any framework of the scenario has the action. */
export function isActionSupportedInScenario(name: ActionName, { frameworks }: Scenario): boolean {
  return isActionSupportedBy(name, undefined) || frameworks.some(({ kind }) => isActionSupportedBy(name, kind))
}
