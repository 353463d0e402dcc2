/** Translated names of components, lanes, messages and states. */
import type { LaneState } from '#derive/diagram/laneState.ts'
import type { Lane } from '#derive/diagram/lanes.ts'
import { labelOf, type MessageLook } from '#derive/diagram/messages.ts'
import type { Dialect } from '#derive/view.ts'
import type { Words } from '#content/locales/words.ts'
import { frameworkName, stateText } from '#derive/text/names.ts'

export { componentName, frameworkName, shortOffer, shortTask, stateText } from '#derive/text/names.ts'

export function messageText(words: Words, look: MessageLook, dialect: Dialect): string {
  const label = labelOf(look, dialect)
  return 'text' in label ? label.text : words.maybe(`message.${label.key}`, {}, look.name)
}

export function laneName(words: Words, lane: Lane): string {
  const { t } = words
  if (lane.name !== null) return lane.name
  switch (lane.role) {
    case 'agents':
      return t('lane.agents', { count: lane.members })
    case 'scheduler':
      return frameworkName(lane.id)
    case 'agent':
      return lane.id
    default:
      return t(`lane.${lane.role}`)
  }
}

const MAX_OWNER_LETTERS = 16

/** Tells lanes of one name apart: the framework of a driver, the agent of a queue of updates. */
export function laneDetail({ role, group, component }: Lane): string {
  const owner = component !== null && (role === 'driver' || role === 'updates') ? frameworkName(group) : ''
  // A longer name would push the role out of the lane's head; the lane beside it has that name.
  return owner.length > MAX_OWNER_LETTERS ? '' : owner
}

/** The state of a lane, followed by a shorter text if there is one. */
export function laneStateTexts(words: Words, { lane, state, alive, cpus, isDown }: LaneState): readonly string[] {
  const { t, number } = words
  if (state === null) return [t('state.notStarted')]
  if (isDown) return [t('state.down')]
  if (state === '' || alive === 0) return [t('state.gone')]
  if (cpus) {
    const amounts = { used: number(cpus.used, 1), total: number(cpus.total, 1) }
    return [t('state.cpus', amounts), t('stateShort.cpus', amounts), `${amounts.used}/${amounts.total}`]
  }
  if (alive > 1 && lane.component === null)
    return [t('state.alive', { count: alive }), t('stateShort.alive', { count: alive })]
  return state === 'leading' ? [t('state.leading'), t('stateShort.leading')] : [stateText(words, state)]
}

/** Name of a marker, or its number if it has none. */
export function markerName({ t }: Words, { name }: { readonly name: string }, n: number): string {
  return name.trim() === '' ? t('marker.default', { n: n + 1 }) : name
}
