/**
 * BCS tells its applications apart by name and namespace. Their id here is the name alone, unless that is in use in
 * another namespace when they are first submitted:
 *
 *     game in prod, then game in test   →   game, game.test
 */
import type { Action } from '../scenario/document.ts'
import { fieldInAnyCase, processNameOf } from './keyCase.ts'

export const DEFAULT_NAMESPACE = 'defaultGroup'

/** A scenario, parsed or not. */
export interface WithActions {
  readonly actions?: readonly Action[] | undefined
}

const namespaceOf = (process: unknown) => String(fieldInAnyCase(process, 'metadata', 'namespace') ?? DEFAULT_NAMESPACE)

/** The actions that submit or stop the processes of one name, in the order of their times. */
export function submitsAndStops({ actions = [] }: WithActions, framework: string, name: string) {
  return actions
    .filter((action) => action.do === 'submitProcess' || action.do === 'stopProcess')
    .filter(
      (action) => action.framework === framework && [action.process, processNameOf(action.process)].includes(name),
    )
    .sort((a, b) => a.atMs - b.atMs)
}

/** The id of a Process document that a scenario submits; null if it has no name. */
export function processIdOf(scenario: WithActions, framework: string, process: unknown): string | null {
  const name = processNameOf(process)
  if (name === null) return null
  const idsByNamespace = new Map<string, string>()
  let isNameInUse = false
  for (const action of submitsAndStops(scenario, framework, name)) {
    if (action.do === 'stopProcess') isNameInUse = false
    if (action.do !== 'submitProcess') continue
    const namespace = namespaceOf(action.process)
    const id: string = idsByNamespace.get(namespace) ?? (isNameInUse ? `${name}.${namespace}` : name)
    idsByNamespace.set(namespace, id)
    isNameInUse ||= id === name
  }
  return idsByNamespace.get(namespaceOf(process)) ?? name
}
