/**
 * Checks across entries of a scenario: duplicate ids, references to missing agents and frameworks, unsuitable kinds,
 * limits for sums. They read the raw document, so that an invalid value does not cause a second issue.
 * An issue is an error with its path. `report` adds one to `issues`, and does nothing if the error is null.
 */
import { asList, asObject, asText, fieldOf, type Fields, isPlainObject, listOf } from '#base/json.ts'
import { type CodedError, coded } from '../errors/coded.ts'
import { ACTIONS, type ActionName } from '../actions/actions.ts'
import { actsOnOneMessage, matchesWildcards } from '../actions/messagePattern.ts'
import { MAX_AGENTS, agentIdsOf } from './agent.ts'
import { FRAMEWORK } from './framework.ts'
import { RESERVED_IDS } from './leaves.ts'
import { childPath, type Issues, report } from './read.ts'

interface KnownIds {
  /** Virtual ms from which each agent exists, by id. */
  readonly agents: Map<string, number>
  /** Kind of each framework by id; null if the document has no valid kind. */
  readonly frameworks: Map<string, string | null>
  /** False if the id of some agent could not be read. References to unknown agents are then not reported. */
  readonly hasAllAgents: boolean
  readonly hasAllFrameworks: boolean
}

/** Adds all issues that involve several entries. The single entries have been checked before. */
export function checkAcrossEntries(document: Fields, issues: Issues): void {
  const agents = agentEntries(document)
  const pathsById: PathsById = new Map()
  const known = {
    ...collectAgents(agents, pathsById, issues),
    ...collectFrameworks(asList(document['frameworks']), pathsById, issues),
  }
  const seenTasks = new Set<string>()
  for (const agent of agents) checkInitialTasks(agent, known, seenTasks, issues)
  listOf(document['network'], 'links').forEach((link, i) =>
    checkLinkEnds(fieldOf(link, 'between'), `/network/links/${i}/between`, known, issues),
  )
  asList(document['actions']).forEach((action, i) => checkAction(action, `/actions/${i}`, known, issues))
}

const textOf = (entry: unknown, key: string): string | undefined => asText(fieldOf(entry, key))

function timeOf(action: unknown): number {
  const atMs = fieldOf(action, 'atMs')
  return typeof atMs === 'number' ? atMs : 0
}

/** Kind of a framework; null if it is absent or invalid, which is reported elsewhere. */
function kindOf(entry: unknown): string | null {
  const kind = textOf(entry, 'kind')
  const schemasByKind = FRAMEWORK.of
  return kind !== undefined && Object.hasOwn(schemasByKind, kind) ? kind : null
}

/** An agent from `agents` or `addAgent`, with its path in the document. */
interface AgentEntry {
  readonly entry: unknown
  readonly path: string
  readonly fromMs: number
}

function agentEntries(document: Fields): readonly AgentEntry[] {
  const initial = asList(document['agents']).map((entry, i) => ({ entry, path: `/agents/${i}`, fromMs: 0 }))
  const added = asList(document['actions']).flatMap((action, i) =>
    textOf(action, 'do') === 'addAgent'
      ? [{ entry: (action as Fields)['agent'], path: `/actions/${i}/agent`, fromMs: timeOf(action) }]
      : [],
  )
  return [...initial, ...added]
}

/** An entry with a valid `count` stands for that many agents, named `ID-1`, `ID-2` and so on. */
function countOf(entry: unknown): number | undefined {
  const count = fieldOf(entry, 'count')
  return typeof count === 'number' && Number.isInteger(count) && count >= 1 && count <= MAX_AGENTS ? count : undefined
}

/** For each id, the path of the first entry that has it. Agents and frameworks share one namespace. */
type PathsById = Map<string, string>

/** Registers the ids of the entry at `path`, and reports the first that is taken already. */
function claimIds(ids: readonly string[], path: string, pathsById: PathsById, issues: Issues): void {
  const taken = ids.find((id) => pathsById.has(id))
  if (taken !== undefined)
    report(issues, `${path}/id`, coded('duplicateId', { id: taken, owner: pathsById.get(taken) ?? '' }))
  for (const id of ids) if (!pathsById.has(id)) pathsById.set(id, path)
}

const hasId = (entry: unknown): boolean => textOf(entry, 'id') !== undefined

function collectAgents(entries: readonly AgentEntry[], pathsById: PathsById, issues: Issues) {
  const agents = new Map<string, number>()
  let total = 0
  for (const { entry, path, fromMs } of entries) {
    total += countOf(entry) ?? 1
    if (total > MAX_AGENTS) {
      report(issues, path, coded('tooManyAgents', { total, max: MAX_AGENTS }))
      return { agents, hasAllAgents: false }
    }
    const entryId = textOf(entry, 'id')
    if (entryId === undefined) continue
    const ids = agentIdsOf({
      id: entryId,
      count: countOf(entry),
      overrides: asObject(fieldOf(entry, 'overrides')) ?? {},
    })
    claimIds(ids, path, pathsById, issues)
    for (const id of ids) if (!agents.has(id)) agents.set(id, fromMs)
  }
  return { agents, hasAllAgents: entries.every(({ entry }) => hasId(entry)) }
}

function collectFrameworks(entries: readonly unknown[], pathsById: PathsById, issues: Issues) {
  const frameworks = new Map<string, string | null>()
  entries.forEach((entry, i) => {
    const id = textOf(entry, 'id')
    if (id === undefined) return
    claimIds([id], `/frameworks/${i}`, pathsById, issues)
    if (!frameworks.has(id)) frameworks.set(id, kindOf(entry))
  })
  return { frameworks, hasAllFrameworks: entries.every(hasId) }
}

/** The agent must exist by the time `atMs`, or else at any time if none is given. */
function agentError(id: string, known: KnownIds, atMs = Infinity): CodedError | null {
  const from = known.agents.get(id)
  if (from === undefined) return known.hasAllAgents ? coded('unknownAgent', { id }) : null
  return from <= atMs ? null : coded('agentAddedLater', { id, from })
}

function frameworkError(id: string, known: KnownIds): CodedError | null {
  return known.frameworks.has(id) || !known.hasAllFrameworks ? null : coded('unknownFramework', { id })
}

/**
 * Error in the id of a component, such as `master`, `driver:FRAMEWORK` or `executor:ID@AGENT`, or null. Unknown
 * tasks, executors and processes are accepted, because they may be created later.
 */
function componentError(id: string, known: KnownIds): CodedError | null {
  const baseId = id.replace(/~\d+$/, '') // `ID~2` is the second scheduler of a framework.
  if (RESERVED_IDS.includes(baseId)) return null
  const [prefix = '', rest] = baseId.split(/:(.*)/s) // At the first colon.
  if (rest === undefined) {
    if (known.agents.has(baseId) || known.frameworks.has(baseId)) return null
    return known.hasAllAgents && known.hasAllFrameworks ? coded('unknownComponent', { id }) : null
  }
  switch (prefix) {
    case 'driver':
      return frameworkError(rest, known)
    // Each agent has these: the master's pinger, the status-update manager, and the process daemon.
    case 'observer':
    case 'updates':
    case 'daemon':
      return agentError(rest, known)
    case 'executor':
    case 'execdriver': {
      const at = rest.lastIndexOf('@')
      return at < 1 ? coded('expectedForm', { form: `${prefix}:ID@AGENT` }) : agentError(rest.slice(at + 1), known)
    }
    case 'task':
    case 'process':
      return rest === '' ? coded('expectedForm', { form: `${prefix}:ID` }) : null
    default:
      return coded('unknownComponentKind', { prefix })
  }
}

const COMPONENT_KINDS = ['driver', 'observer', 'updates', 'daemon', 'executor', 'execdriver', 'task', 'process']

/** A pattern with `*` is refused only if no component can match it. The ids of tasks are not known before the run. */
function patternError(pattern: string, known: KnownIds): CodedError | null {
  const agent = /@([^@*]+)$/.exec(pattern)?.[1]
  if (agent !== undefined && pattern.startsWith('exec')) return agentError(agent, known)
  const start = pattern.slice(0, pattern.indexOf('*'))
  if (COMPONENT_KINDS.some((kind) => kind.startsWith(start) || start.startsWith(`${kind}:`))) return null
  const ids = [...RESERVED_IDS, ...known.agents.keys(), ...known.frameworks.keys()]
  return ids.some((id) => matchesWildcards(pattern.replace(/~.*/, ''), id)) ? null : componentError(pattern, known)
}

function checkLinkEnds(value: unknown, path: string, known: KnownIds, issues: Issues): void {
  const ends = asList(value)
  if (ends.length !== 2) return
  ends.forEach((end, i) => {
    report(issues, childPath(path, i), typeof end === 'string' && end !== '' ? componentError(end, known) : null)
  })
  if (typeof ends[0] === 'string' && ends[0] !== '' && ends[0] === ends[1]) report(issues, path, coded('sameEnds'))
}

/** An action's framework must exist, and be of a kind that supports the action: `scaleApp` needs a Marathon. */
function actionFrameworkError(id: string, action: string, known: KnownIds): CodedError | null {
  const kind = known.frameworks.get(id)
  if (!kind) return frameworkError(id, known)
  const supportedKinds = Object.hasOwn(ACTIONS, action) ? ACTIONS[action as ActionName].frameworks : null
  if (!supportedKinds || supportedKinds.some((supported) => supported === kind)) return null
  return coded('wrongFrameworkKind', { action, kinds: supportedKinds.join(', '), id, kind })
}

function checkAction(action: unknown, path: string, known: KnownIds, issues: Issues): void {
  const name = textOf(action, 'do')
  if (name === undefined || !isPlainObject(action)) return
  const atMs = timeOf(action)
  const framework = textOf(action, 'framework')
  if (framework) report(issues, `${path}/framework`, actionFrameworkError(framework, name, known))
  checkLinkEnds(action['between'], `${path}/between`, known, issues)
  const agent = textOf(action, 'agent')
  if (agent) report(issues, `${path}/agent`, agentError(agent, known, atMs))
  if (name === 'crashExecutor') {
    const executorAgent = /^.+@([^@]+)$/.exec(textOf(action, 'executor') ?? '')?.[1]
    if (executorAgent) report(issues, `${path}/executor`, agentError(executorAgent, known, atMs))
  }
  for (const key of ['from', 'to']) {
    const id = textOf(action, key)
    const errorOf = id?.includes('*') && actsOnOneMessage({ do: name }) ? patternError : componentError
    if (id) report(issues, childPath(path, key), errorOf(id, known))
  }
}

/** Kinds of frameworks that can have tasks from before the scenario. */
const KINDS_WITH_INITIAL_TASKS: readonly string[] = ['marathon', 'batch']

/** The framework of an initial task or executor must exist, and be of a kind that can have them. */
function ownerError(taskOrExecutor: unknown, known: KnownIds): CodedError | null {
  const id = textOf(taskOrExecutor, 'framework')
  if (!id) return null
  const kind = known.frameworks.get(id)
  if (!kind) return frameworkError(id, known)
  return KINDS_WITH_INITIAL_TASKS.includes(kind) ? null : coded('startsWithoutTasks', { id, kind })
}

/** Checks what already runs on an agent when the scenario begins. Task ids must be unique within their framework. */
function checkInitialTasks({ entry, path }: AgentEntry, known: KnownIds, seenTasks: Set<string>, issues: Issues): void {
  for (const [i, executor] of listOf(entry, 'executors').entries())
    report(issues, `${path}/executors/${i}/framework`, ownerError(executor, known))
  for (const [i, task] of listOf(entry, 'tasks').entries()) {
    report(issues, `${path}/tasks/${i}/framework`, ownerError(task, known))
    const framework = textOf(task, 'framework')
    const taskId = textOf(task, 'id')
    if (!framework || !taskId) continue
    const key = `${framework} ${taskId}`
    if (seenTasks.has(key)) report(issues, `${path}/tasks/${i}/id`, coded('duplicateRunningTask', { id: framework }))
    seenTasks.add(key)
  }
}
