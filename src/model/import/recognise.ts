/**
 * Recognises the type of a document by its content alone, so that a file means the same to the web page, the CLI and
 * the editor. Validity is not checked here: apps and scenarios have their own parsers.
 */
import { isPlainObject, parseOrUndefined } from '#base/json.ts'
import { jsonError } from '#base/jsonSyntax.ts'
import { fieldInAnyCase } from '../bcs/keyCase.ts'
import { fragmentOfBareLink } from '../link/linkText.ts'
import { isHtml, linkInWebPage } from '../link/webPage.ts'
import type { JsonDocument } from '../scenario/document.ts'
import { podsIn } from './apps.ts'
import { findJsonDeviations, type JsonDeviations } from './jsonDeviations.ts'

/** Answers of a Mesos master, and of Marathon's queue and info endpoints. */
export type ClusterPart = 'state' | 'summary' | 'slaves' | 'frameworks' | 'roles' | 'getState' | 'queue' | 'info'

/**
 * Formats that are neither apps, groups, cluster dumps nor scenarios. Only a Marathon `pod` can be run. `job`: of
 * Metronome. `tasks`: a saved task list. `bcs`: a BCS document but no process. `log`: recognised by readText.ts.
 * `html`: a web page without a link. `damagedPage`: a saved web page whose link is cut off.
 * `dumpEntry`: an agent, framework or task that was cut out of a master's response.
 * `partialUpdate`: a post's request that changes only some keys of an app.
 */
export type ForeignFormat =
  | 'pod'
  | 'job'
  | 'chronos'
  | 'compose'
  | 'kubernetes'
  | 'tasks'
  | 'dumpEntry'
  | 'partialUpdate'
  | 'bcs'
  | 'log'
  | 'html'
  | 'damagedPage'

// Only this many characters at the start of a text are searched, because files can be huge.
const SEARCHED_LENGTH = { openingBracket: 2000, yamlKeys: 20_000, firstRecord: 100_000 }

export type Recognised =
  | { readonly kind: 'scenario'; readonly value: JsonDocument }
  /** `single`: the document is one app and not a list or a saved answer. */
  | { readonly kind: 'apps'; readonly apps: readonly JsonDocument[]; readonly single: boolean }
  | { readonly kind: 'group'; readonly group: JsonDocument }
  | { readonly kind: 'processes'; readonly processes: readonly JsonDocument[] }
  | { readonly kind: 'cluster'; readonly part: ClusterPart; readonly value: JsonDocument }
  | { readonly kind: 'foreign'; readonly what: ForeignFormat; readonly pods?: readonly JsonDocument[] }
  /** A text that is one link, or a saved web page. */
  | { readonly kind: 'link'; readonly fragment: string; readonly isWebPage: boolean }
  /** JSON lines of a recorded run. */
  | { readonly kind: 'run' }
  | { readonly kind: 'notJson'; readonly fault: string; readonly deviations: JsonDeviations }
  | { readonly kind: 'unknown' }

export interface RecognisedFile {
  readonly name: string
  /** The file's kind and content. */
  readonly found: Recognised
}

export function hasAppsOrPods(found: Recognised): boolean {
  return found.kind === 'apps' || found.kind === 'group' || 'pods' in found
}

export function recogniseText(given: string): Recognised {
  const text = given.startsWith('\uFEFF') ? given.slice(1) : given
  const value = parseOrUndefined(text)
  return value === undefined ? recogniseNonJson(text) : recognise(value)
}

function recogniseNonJson(text: string): Recognised {
  if (isHtml(text)) return recogniseHtml(text)
  const fragment = fragmentOfBareLink(text)
  if (fragment !== null) return { kind: 'link', fragment, isWebPage: false }
  if (isRun(text)) return { kind: 'run' }
  const yaml = yamlFormatOf(text)
  if (yaml) return { kind: 'foreign', what: yaml }
  if (!/[{[]/.test(text.slice(0, SEARCHED_LENGTH.openingBracket))) return { kind: 'unknown' }
  return { kind: 'notJson', fault: jsonError(text) ?? 'not JSON', deviations: findJsonDeviations(text) }
}

function recogniseHtml(text: string): Recognised {
  const link = linkInWebPage(text)
  return link.ok ? { kind: 'link', fragment: link.value, isWebPage: true } : { kind: 'foreign', what: link.error }
}

/** Whether the first line is a record of an exported simulation trace, with its index `i` and its `type`. */
function isRun(text: string): boolean {
  const end = text.indexOf('\n')
  if (end < 0 || end > SEARCHED_LENGTH.firstRecord) return false
  const first = parseOrUndefined(text.slice(0, end))
  return isPlainObject(first) && typeof first['i'] === 'number' && typeof first['type'] === 'string'
}

/** Recognises YAML of programs whose files people keep together with app documents. */
function yamlFormatOf(text: string): ForeignFormat | null {
  const top = text.slice(0, SEARCHED_LENGTH.yamlKeys)
  if (/^\s*[{[]/.test(top)) return null
  if (/^(?:apiVersion: *["']?v4|kind: *["']?process)\b/m.test(top)) return null // BCS
  if (/^apiVersion:/m.test(top) && /^kind:/m.test(top)) return 'kubernetes'
  return /^services:\s*$/m.test(top) ? 'compose' : null
}

function objectsIn(value: unknown): readonly JsonDocument[] | null {
  return Array.isArray(value) && value.every(isPlainObject) ? value : null
}

export function recognise(value: unknown): Recognised {
  if (Array.isArray(value)) return recogniseList(value)
  if (!isPlainObject(value)) return { kind: 'unknown' }
  if (isProcess(value)) return { kind: 'processes', processes: [value] }
  if (isScenario(value)) return { kind: 'scenario', value }
  return recogniseCluster(value) ?? recogniseForeign(value) ?? recogniseAppsOrGroup(value)
}

function recogniseList(value: readonly unknown[]): Recognised {
  const items = objectsIn(value)
  const [first] = items ?? []
  if (!items || !first) return { kind: 'unknown' }
  if (items.every(isProcess)) return { kind: 'processes', processes: items }
  const pods = items.flatMap(podsIn)
  if (pods.length === items.length) return { kind: 'foreign', what: 'pod', pods }
  const firstRecognised = recogniseForeign(first) ?? recogniseAppsOrGroup(first)
  return firstRecognised.kind === 'apps' ? { kind: 'apps', apps: items, single: false } : firstRecognised
}

const isProcess = (value: JsonDocument): boolean => fieldInAnyCase(value, 'kind') === 'process' && !('id' in value)

/** Excludes saved apps, which also have a `version`, and a master's answers, which also have `frameworks`. */
function isScenario(value: JsonDocument): boolean {
  if (value['version'] === 1 && !('id' in value)) return true
  const isOfMaster = 'slaves' in value || 'completed_frameworks' in value || 'get_agents' in value
  return ('agents' in value || 'frameworks' in value) && !isOfMaster
}

/** Recognises a cluster. The first event of the operator's stream contains the whole state. */
function recogniseCluster(value: JsonDocument): Recognised | null {
  const { subscribed } = value
  if (isPlainObject(subscribed) && isPlainObject(subscribed['get_state'])) return recogniseCluster(subscribed)
  const part = clusterPartOf(value)
  return part && { kind: 'cluster', part, value }
}

/** Answers of the operator API that are parts of GET_STATE. */
const STATE_PARTS = ['get_agents', 'get_frameworks', 'get_tasks', 'get_executors'] as const

function clusterPartOf(value: JsonDocument): ClusterPart | null {
  if (isPlainObject(value['get_state']) || value['type'] === 'GET_STATE') return 'getState'
  if (STATE_PARTS.some((name) => name in value)) return 'getState'
  if (Array.isArray(value['slaves'])) {
    if (!Array.isArray(value['frameworks'])) return 'slaves'
    // Only `/state-summary` counts a framework's tasks by state.
    const hasTaskCounts = value['frameworks'].some((entry) => isPlainObject(entry) && 'TASK_RUNNING' in entry)
    return hasTaskCounts ? 'summary' : 'state'
  }
  if ('completed_frameworks' in value) return 'frameworks'
  if (isPlainObject(value['marathon_config'])) return 'info'
  const hasFewKeys = Object.keys(value).length <= 2 // A larger document may have a `queue` of its own.
  if (objectsIn(value['queue']) && hasFewKeys) return 'queue'
  const roles = objectsIn(value['roles'])
  return roles && roles.every((role) => 'weight' in role) ? 'roles' : null
}

function recogniseForeign(value: JsonDocument): Recognised | null {
  const what = foreignFormatOf(value)
  const pods = what === 'pod' ? podsIn(value) : []
  if (pods.length > 0) return { kind: 'foreign', what: 'pod', pods }
  return what && { kind: 'foreign', what }
}

/** Mesos' entries have an `id`, as apps do. These keys tell them apart. */
const DUMP_ENTRY_KEYS = ['registered_time', 'used_resources', 'slave_id', 'agent_info', 'framework_info'] as const

function foreignFormatOf(value: JsonDocument): ForeignFormat | null {
  if (DUMP_ENTRY_KEYS.some((key) => key in value) && !('cmd' in value || 'instances' in value)) return 'dumpEntry'
  if (fieldInAnyCase(value, 'apiVersion') === 'v4' || value['kind'] === 'application') return 'bcs'
  if (typeof value['apiVersion'] === 'string' && typeof value['kind'] === 'string') return 'kubernetes'
  if (isPlainObject(value['services']) && !('id' in value)) return 'compose'
  if (isPlainObject(value['run']) && typeof value['id'] === 'string') return 'job'
  if (Array.isArray(value['containers']) || isPlainObject(value['spec'])) return 'pod'
  if (typeof value['command'] === 'string' && typeof value['name'] === 'string') return 'chronos'
  return Array.isArray(value['tasks']) && !('id' in value) ? 'tasks' : null
}

const APP_KEYS = ['id', 'cmd', 'args', 'container', 'cpus', 'mem', 'instances', 'portDefinitions'] as const

/** Tries, in order: the answer of `GET /v2/apps/ID`, that of `GET /v2/apps`, a group, and a bare app. */
function recogniseAppsOrGroup(value: JsonDocument): Recognised {
  if (isPlainObject(value['app']) && !('id' in value)) return { kind: 'apps', apps: [value['app']], single: false }
  const apps = objectsIn(value['apps'])
  if (apps && !('id' in value) && !('groups' in value) && !('pods' in value))
    return { kind: 'apps', apps, single: false }
  if (apps || objectsIn(value['groups']) || objectsIn(value['pods'])) return { kind: 'group', group: value }
  return APP_KEYS.some((key) => key in value) ? { kind: 'apps', apps: [value], single: true } : { kind: 'unknown' }
}
