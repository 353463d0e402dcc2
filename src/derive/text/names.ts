/**
 * Turns the simulator's ids into translated names. An id is `kind:name`, or `owner/kind:name` for an object that a
 * component keeps; `~2` marks a second registration. `words.maybe(key, params, fallback)` looks up an optional text.
 */
import type { Words } from '#content/locales/words.ts'
import { ownerOf } from '#model/roles.ts'

/** Marathon has its product name; other frameworks are named by their ids. */
export function frameworkName(id: string): string {
  return id.replace(/^marathon(?=$|~)/, 'Marathon')
}

/** Name of any component. An agent is named by its id. */
export function componentName(words: Words, id: string): string {
  const { t } = words
  const owner = ownerOf(id)
  if (owner !== null) return objectName(words, id.slice(owner.length + 1))
  if (id === 'client' || id === 'master' || id === 'allocator' || id === 'registry') return t(`lane.${id}`)
  const [kind, rest = ''] = splitId(id)
  if (kind === 'driver') return t('name.driverOf', { name: frameworkName(rest) })
  if (kind === 'observer' || kind === 'updates' || kind === 'daemon') return t(`name.${kind}Of`, { name: rest })
  if (kind === 'execdriver') return objectName(words, `executor:${rest}`)
  if (kind === 'executor' || kind === 'task' || kind === 'process') return objectName(words, id)
  return frameworkName(id)
}

/** Name of an object that a component keeps, such as `offer:O1`, `task:ID`, `framework:F`. */
function objectName(words: Words, id: string): string {
  const [kind, rest = ''] = splitId(id)
  if (kind === 'agent') return rest
  if (kind === 'framework') return frameworkName(rest)
  if (kind === 'offer') return words.t('name.offer', { name: shortOffer(rest) })
  if (kind === 'task') return words.t('name.task', { name: shortTask(rest) })
  if (kind === 'process') return words.t('name.process', { name: shortTask(rest) })
  if (kind === 'executor') return words.t('name.executorOf', { name: shortExecutor(rest) })
  const kindName = words.maybe(`name.${kind}`, {}, kind)
  if (kind === 'deployment') return `${kindName} ${rest.slice(0, 4)}`
  return `${kindName} ${kind === 'connection' ? frameworkName(rest) : shortTask(rest)}`
}

function splitId(id: string): readonly [string, string?] {
  const colon = id.indexOf(':')
  return colon < 0 ? [id] : [id.slice(0, colon), id.slice(colon + 1)]
}

/**
 * Shortens task ids: Marathon's `web.instance-1234….` becomes `web.1234`; BCS' `TIME.0.2.game.…` and its group
 * `2.game.….TIME` become `game.2`.
 */
export function shortTask(id: string): string {
  const bcs = /^\d{19}\.\d+\.(\d+)\.([^.]+)\./.exec(id) ?? /^(\d+)\.([^.]+)\..*\.\d{19}$/.exec(id)
  if (bcs) return `${bcs[2]}.${bcs[1]}`
  const match = /^(.+?)[._]instance-([0-9a-f]{4})[0-9a-f-]*.*?(?:\.(\d+))?$/.exec(id)
  if (!match) return id.length > 28 ? `${id.slice(0, 26)}…` : id
  const [, app = '', uuid = '', incarnation] = match
  return `${app}.${uuid}${incarnation && incarnation !== '1' ? `.${incarnation}` : ''}`
}

function shortExecutor(id: string): string {
  const at = id.lastIndexOf('@')
  // The executor of a pod has the parts of its instance's id in another order.
  return shortTask((at < 0 ? id : id.slice(0, at)).replace(/^instance-(.+)\.([0-9a-f-]{36})$/, '$1.instance-$2'))
}

/** `…-O13` becomes `O-13`. */
export function shortOffer(id: string): string {
  const match = /-?([OS])(\d+)$/.exec(id)
  return match ? `${match[1]}-${match[2]}` : id
}

/** Translated name of the last state in a dotted path. */
export function stateText(words: Words, path: string): string {
  const last = path.split('.').at(-1) ?? path
  const spaced = last.replace(/([a-z])([A-Z])/g, '$1 $2').toLowerCase()
  // States of Marathon's instances have the names of the conditions in its API.
  return words.maybe(`state.${last}`, {}, words.maybe(`condition.${last}`, {}, spaced))
}

/** `agent ping timeout` instead of `agentPingTimeout`. */
export function timerName({ maybe }: Pick<Words, 'maybe'>, name: string): string {
  const spaced = name.replace(/(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase()
  return maybe(`timer.${name}`, {}, spaced)
}
