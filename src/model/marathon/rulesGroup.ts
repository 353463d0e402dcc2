/** Marathon's validation of a group document, apart from its apps. Source: Group.scala, GroupNormalization.scala. */
import type { ValidationErrors } from './errors.ts'
import { parentGroup, segments } from './ids.ts'
import type { GroupUpdate } from './read.ts'

/** A group that the request's document lists. */
export interface ListedGroup {
  /** Absolute. */
  readonly id: string
  readonly update: GroupUpdate
  /** The id of the group that lists it; null for the outermost one. */
  readonly listedIn: string | null
  /** Its place in the document, such as `/groups(0)`. */
  readonly path: string
}

/** Source: validNestedGroupUpdateWithBase. Even an `id` counts as another property. */
export function checkGroupUpdate({ id, update, path }: ListedGroup, errors: ValidationErrors): void {
  errors.require(
    update.enforceRole !== true || segments(id).length === 1,
    `${path}/enforceRole`,
    `enforceRole can only be set for top-level groups, and ${id} is not top-level`,
  )
  const hasSeveralKeys = Object.values(update).filter((value) => value !== null).length > 1
  for (const key of ['version', 'scaleBy'] as const)
    if (hasSeveralKeys && update[key] !== null)
      errors.add(`${path}/${key}`, 'not allowed in conjunction with other properties.')
}

/**
 * Checks a subgroup's place among the apps and pods after the change. Source: validGroup. Simplified: Marathon numbers
 * the groups of the whole tree in its error's path.
 */
export function checkGroupInTree(
  { id, listedIn, path }: ListedGroup,
  { appIds, podIds }: Readonly<Record<'appIds' | 'podIds', ReadonlySet<string>>>,
  errors: ValidationErrors,
): void {
  if (listedIn === null) return
  errors.require(id !== '/' && parentGroup(id) === listedIn, path, 'Group has to be child of groups with parent id')
  errors.require(!appIds.has(id), path, 'Groups and Applications may not have the same identifier.')
  errors.require(!podIds.has(id), path, 'Groups and Pods may not have the same identifier.')
}
