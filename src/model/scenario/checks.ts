/**
 * Checks across entries of a scenario: duplicate ids, references to missing agents and frameworks, unsuitable kinds,
 * limits for sums. They read the raw document, so that an invalid value does not cause a second issue.
 * An issue is an error with its path. `report` adds one to `issues`, and does nothing if the error is null.
 */
import { asList, asText, fieldOf, type Fields, isPlainObject, listOf } from '#base/json.ts'
import { type CodedError, coded } from '../errors/coded.ts'
import { ACTIONS, type ActionName } from '../actions/actions.ts'
import { MAX_AGENTS, expandedIds } from './agent.ts'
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
  const known = collectIds(document, issues)
  const seenTasks = new Set<string>()
  for (const agent of agentEntries(document)) checkInitialTasks(agent, known, seenTasks, issues)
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
  return kind !== undefined && Object.hasOwn(FRAMEWORK.of, kind) ? kind : null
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

function countOf(entry: unknown): number | undefined {
  const count = fieldOf(entry, 'count')
  return typeof count === 'number' && Number.isInteger(count) && count >= 1 && count <= MAX_AGENTS ? count : undefined
}

/** The entries up to the one that exceeds `MAX_AGENTS`, which is reported. */
function* withinAgentLimit(entries: readonly AgentEntry[], issues: Issues): Generator<AgentEntry> {
  let total = 0
  for (const agent of entries) {
    total += countOf(agent.entry) ?? 1
    if (total > MAX_AGENTS) return report(issues, agent.path, coded('tooManyAgents', { total, max: MAX_AGENTS }))
    yield agent
  }
}

/** Collects the ids of agents and frameworks, and reports the first duplicate of each entry. */
function collectIds(document: Fields, issues: Issues): KnownIds {
  const pathsById = new Map<string, string>()
  const registerIds = (ids: readonly string[], path: string): void => {
    const id = ids.find((newId) => pathsById.has(newId))
    if (id !== undefined) report(issues, `${path}/id`, coded('duplicateId', { id, owner: pathsById.get(id) ?? '' }))
    for (const newId of ids) if (!pathsById.has(newId)) pathsById.set(newId, path)
  }
  const agents = new Map<string, number>()
  const listedAgents = agentEntries(document)
  let agentEntriesWithId = 0
  for (const { entry, path, fromMs } of withinAgentLimit(listedAgents, issues)) {
    const id = textOf(entry, 'id')
    if (id === undefined) continue
    agentEntriesWithId += 1
    const ids = expandedIds(id, countOf(entry)) // With a count: `id-1`, `id-2`, …
    registerIds(ids, path)
    for (const newId of ids) if (!agents.has(newId)) agents.set(newId, fromMs)
  }
  const frameworks = new Map<string, string | null>()
  const entries = asList(document['frameworks'])
  entries.forEach((entry, i) => {
    const id = textOf(entry, 'id')
    if (id === undefined) return
    registerIds([id], `/frameworks/${i}`)
    if (!frameworks.has(id)) frameworks.set(id, kindOf(entry))
  })
  const hasAllFrameworks = entries.every((entry) => textOf(entry, 'id') !== undefined)
  return { agents, frameworks, hasAllAgents: agentEntriesWithId === listedAgents.length, hasAllFrameworks }
}

/** Without `atMs`, the agent may be added at any time. */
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

function checkLinkEnds(value: unknown, path: string, known: KnownIds, issues: Issues): void {
  const ends = asList(value)
  if (ends.length !== 2) return
  ends.forEach((end, i) => {
    report(issues, childPath(path, i), typeof end === 'string' && end !== '' ? componentError(end, known) : null)
  })
  if (typeof ends[0] === 'string' && ends[0] !== '' && ends[0] === ends[1]) report(issues, path, coded('sameEnds'))
}

function actionFrameworkError(id: string, action: string, known: KnownIds): CodedError | null {
  const kind = known.frameworks.get(id)
  const kinds = (Object.hasOwn(ACTIONS, action) ? ACTIONS[action as ActionName] : null)?.frameworks
  if (!kind || !kinds || kinds.some((accepted) => accepted === kind)) return frameworkError(id, known)
  return coded('wrongFrameworkKind', { action, kinds: kinds.join(', '), id, kind })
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
    if (id) report(issues, childPath(path, key), componentError(id, known))
  }
}

/** Kinds of frameworks that can have tasks from before the scenario. */
const KINDS_WITH_INITIAL_TASKS: readonly string[] = ['marathon', 'batch']

/**
 * Checks the initial executors and tasks of an agent: their framework must exist, and a framework must not have two
 * tasks with the same id.
 */
function checkInitialTasks({ entry, path }: AgentEntry, known: KnownIds, seenTasks: Set<string>, issues: Issues): void {
  for (const key of ['executors', 'tasks'] as const)
    listOf(entry, key).forEach((taskOrExecutor, i) => {
      const id = textOf(taskOrExecutor, 'framework')
      if (id === undefined || id === '') return
      const at = `${path}/${key}/${i}`
      const kind = known.frameworks.get(id)
      report(issues, `${at}/framework`, frameworkError(id, known))
      if (kind && !KINDS_WITH_INITIAL_TASKS.includes(kind))
        report(issues, `${at}/framework`, coded('startsWithoutTasks', { id, kind }))
      const taskId = textOf(taskOrExecutor, 'id')
      if (key !== 'tasks' || !taskId) return
      if (seenTasks.has(`${id} ${taskId}`)) report(issues, `${at}/id`, coded('duplicateRunningTask', { id }))
      seenTasks.add(`${id} ${taskId}`)
    })
}
