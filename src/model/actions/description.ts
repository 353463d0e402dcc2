/** The form in which an action is described for menus, editors, the JSON Schema and random clusters. */
import type { ScenarioDocument } from '../scenario/document.ts'
import type { ActionName } from './actions.ts'
import type { Chooser, Keys } from './chooser.ts'

/** Group in the dialog that lists all actions. Within a group, actions have the order of this table. */
export type ActionGroup = 'operator' | 'work' | 'agents' | 'frameworks' | 'network'

/** Section in the menu of a lane or a message. */
export type MenuSection = 'scheduler' | 'offers' | 'master' | 'agentProcess' | 'agentService' | 'link' | 'nextMessage'

/** Objects of the document that a sample action can refer to. */
export interface SampleOf {
  readonly document: ScenarioDocument
  /** Ids of the apps that the document submits. */
  readonly apps: readonly string[]
}

export interface ActionDescription {
  /** Explanation for the schema, editors and the list of all keys. */
  readonly about: string
  readonly group: ActionGroup
  /** Menu section and position in it; absent if only the dialog lists the action. */
  readonly menu?: readonly [section: MenuSection, place: number]
  /** Action that reverts this one. */
  readonly undoneBy?: ActionName
  /** Sample values in the editor for keys whose meaning depends on the action; `n` makes new ids unique. */
  readonly sample?: (of: SampleOf, n: number) => Keys
  /** Draws the keys for a random cluster; null if the action is not possible. `fixed`: keys with given values. */
  readonly draw: (chooser: Chooser, fixed: Keys) => Keys | null
}
