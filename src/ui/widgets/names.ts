/** Translated names of components, lanes, messages and states. */
import type { LaneState } from '#derive/diagram/laneState.ts'
import type { Lane } from '#derive/diagram/lanes.ts'
import { labelOf, type MessageLook } from '#derive/diagram/messages.ts'
import type { Dialect } from '#derive/view.ts'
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
  if (owner !== null) return machineName(words, id.slice(owner.length + 1))
  if (id === 'client' || id === 'master' || id === 'allocator' || id === 'registry') return t(`lane.${id}`)
  const [kind, rest = ''] = splitId(id)
  switch (kind) {
    case 'driver':
      return t('name.driverOf', { name: frameworkName(rest) })
    case 'observer':
      return t('name.observerOf', { name: rest })
    case 'updates':
      return t('name.updatesOf', { name: rest })
    case 'daemon':
      return t('name.daemonOf', { name: rest })
    case 'execdriver':
      return machineName(words, `executor:${rest}`)
    case 'executor':
    case 'task':
    case 'process':
      return machineName(words, id)
    default:
      return frameworkName(id)
  }
}

/** Name of an object that a component keeps, such as `offer:O1`, `task:ID`, `framework:F`. */
function machineName(words: Words, id: string): string {
  const [kind, rest = ''] = splitId(id)
  if (kind === 'agent') return rest
  if (kind === 'framework') return frameworkName(rest)
  if (kind === 'offer') return words.t('name.offer', { name: shortOffer(rest) })
  if (kind === 'task') return words.t('name.task', { name: shortTask(rest) })
  if (kind === 'process') return words.t('name.process', { name: shortTask(rest) })
  if (kind === 'executor') return words.t('name.executorOf', { name: shortExecutor(rest) })
  const name = kind === 'deployment' ? rest.slice(0, 4) : kind === 'connection' ? frameworkName(rest) : shortTask(rest)
  return `${words.maybe(`name.${kind}`, {}, kind)} ${name}`
}

function splitId(id: string): readonly [string, string?] {
  const colon = id.indexOf(':')
  return colon < 0 ? [id] : [id.slice(0, colon), id.slice(colon + 1)]
}

/** Shortens task ids: Marathon's `web.instance-1234….` becomes `web.1234`; BCS' `TIME.0.2.game.…` and its group `2.game.….TIME` become `game.2`. */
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

/** Translated name of the last state in a dotted path. */
export function stateText(words: Words, path: string): string {
  const last = path.split('.').at(-1) ?? path
  const plain = last.replace(/([a-z])([A-Z])/g, '$1 $2').toLowerCase()
  // States of Marathon's instances have the names of the conditions in its API.
  return words.maybe(`state.${last}`, {}, words.maybe(`condition.${last}`, {}, plain))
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
