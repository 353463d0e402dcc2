/** Translated names of components, messages and states. */
import type { MessageType } from '#facts/records/runIndex.ts'
import type { Dialect } from '#facts/settings/view.ts'
import type { Words } from '#content/locales/words.ts'

export { componentName, frameworkName, shortOffer, shortTaskId, stateText } from '#narration/text/names.ts'

/** `dialect` picks the naming: `figure` gives translated plain labels, the others the names of a Mesos API. */
export function messageText(words: Words, { name, figure, entry }: MessageType, dialect: Dialect): string {
  return dialect === 'figure' ? words.maybe(`message.${figure}`, {}, name) : (entry?.[dialect] ?? name)
}

/** Name of a marker, or its number if it has none. */
export function markerName({ t }: Words, { name }: { readonly name: string }, n: number): string {
  return name.trim() === '' ? t('marker.default', { n: n + 1 }) : name
}
