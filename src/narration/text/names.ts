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

/**
 * Name of any component. Each agent has an `observer` (the master's pinger) and `updates` (its status update manager).
 * `registry`, `daemon` and `process` belong to BCS, Tencent's framework. An `execdriver` is named like its executor.
 */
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
  return frameworkName(id) // A framework or an agent, whose id stays as it is.
}

/** Name of an object that a component keeps, such as `offer:O1`, `task:ID`, `framework:F`. */
function objectName(words: Words, id: string): string {
  const [kind, rest = ''] = splitId(id)
  if (kind === 'agent') return rest
  if (kind === 'framework') return frameworkName(rest)
  if (kind === 'offer') return words.t('name.offer', { name: shortOffer(rest) })
  if (kind === 'task') return words.t('name.task', { name: shortTaskId(rest) })
  if (kind === 'process') return words.t('name.process', { name: shortTaskId(rest) })
  if (kind === 'executor') return words.t('name.executorOf', { name: shortExecutor(rest) })
  const kindName = words.maybe(`name.${kind}`, {}, kind)
  if (kind === 'deployment') return `${kindName} ${rest.slice(0, 4)}` // The start of its UUID.
  return `${kindName} ${kind === 'connection' ? frameworkName(rest) : shortTaskId(rest)}`
}

function splitId(id: string): readonly [string, string?] {
  const colon = id.indexOf(':')
  return colon < 0 ? [id] : [id.slice(0, colon), id.slice(colon + 1)]
}

/** Ids of the BCS scheduler: `NANOSECONDS.0.2.game.ns.10001` is a task of the group `2.game.ns.10001.NANOSECONDS`. */
const BCS_TASK_ID = /^\d{19}\.\d+\.(?<index>\d+)\.(?<app>[^.]+)\./
const BCS_GROUP_ID = /^(?<index>\d+)\.(?<app>[^.]+)\..*\.\d{19}$/
/** `web.instance-UUID._app.3`. The last number, the incarnation, counts the launches of the instance. */
const MARATHON_TASK_ID = /^(?<app>.+?)[._]instance-(?<uuidStart>[0-9a-f]{4})[0-9a-f-]*.*?(?:\.(?<incarnation>\d+))?$/
const MAX_ID_LENGTH = 28

/** Shortens the ids above to `game.2` and `web.1a2b.3`. A first incarnation is omitted, and other ids are truncated. */
export function shortTaskId(id: string): string {
  const bcs = (BCS_TASK_ID.exec(id) ?? BCS_GROUP_ID.exec(id))?.groups
  if (bcs) return `${bcs['app']}.${bcs['index']}`
  const marathon = MARATHON_TASK_ID.exec(id)?.groups
  if (!marathon) return id.length > MAX_ID_LENGTH ? `${id.slice(0, MAX_ID_LENGTH - 2)}…` : id
  const { app, uuidStart, incarnation = '1' } = marathon
  return incarnation === '1' ? `${app}.${uuidStart}` : `${app}.${uuidStart}.${incarnation}`
}

/** Drops the `@AGENT` at the end of an executor's id, and shortens the rest like a task's. */
function shortExecutor(id: string): string {
  const atSignIndex = id.lastIndexOf('@')
  const withoutAgent = atSignIndex < 0 ? id : id.slice(0, atSignIndex)
  // A pod's executor is `instance-POD.UUID`, which we reorder to `POD.instance-UUID`.
  return shortTaskId(withoutAgent.replace(/^instance-(.+)\.([0-9a-f-]{36})$/, '$1.instance-$2'))
}

/** An offer's id `…-O13` becomes `O-13`. Mesos' agent ids, `…-S2`, are shortened alike. */
export function shortOffer(id: string): string {
  const match = /-?([OS])(\d+)$/.exec(id)
  return match ? `${match[1]}-${match[2]}` : id
}

/** Translated name of the last state in a dotted path. */
export function stateText(words: Words, path: string): string {
  // A bare "waiting" would not say what the agent is waiting for.
  const last = path === 'registering.waiting' ? 'registering' : (path.split('.').at(-1) ?? path)
  // States of Marathon's instances have the names of the conditions in its API.
  return words.maybe(`state.${last}`, {}, words.maybe(`condition.${last}`, {}, camelCaseToWords(last)))
}

/** `agent ping timeout` instead of `agentPingTimeout`. */
export function timerName({ maybe }: Pick<Words, 'maybe'>, name: string): string {
  return maybe(`timer.${name}`, {}, camelCaseToWords(name))
}

const camelCaseToWords = (name: string): string => name.replace(/([a-z])([A-Z])/g, '$1 $2').toLowerCase()
