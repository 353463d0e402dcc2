/** Translated names of components, lanes, messages and states. */
import type { Lane } from '#derive/diagram/lanes.ts'
import { labelOf, type MessageLook } from '#derive/diagram/messages.ts'
import type { Dialect } from '#derive/view.ts'
import type { Words } from '#content/locales/words.ts'
import { frameworkName } from '#derive/text/names.ts'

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

/** Name of a marker, or its number if it has none. */
export function markerName({ t }: Words, { name }: { readonly name: string }, n: number): string {
  return name.trim() === '' ? t('marker.default', { n: n + 1 }) : name
}

/** The options of `sequenceDiagram` that translate its messages and lanes. */
export function labelsIn(words: Words) {
  return {
    words: (figure: string) => words.maybe(`message.${figure}`, {}, figure),
    laneName: (lane: Lane) => `${laneName(words, lane)} ${laneDetail(lane)}`.trim(),
  }
}
