/**
 * Finds what an edit leaves without its subject. An entry that names a missing agent or framework makes the document
 * invalid, so it has to go. An action on a missing app or role is valid, and stays.
 */
import { memberAt } from '#base/json.ts'
import { processIdOf } from '../bcs/processIds.ts'
import { listDefinitions } from '../import/members.ts'
import { hasTaskId, type Job } from '../jobTasks.ts'
import { canonicalPath } from '../marathon/ids.ts'
import { podOfAction } from '../marathon/podDocument.ts'
import { agentOf, baseComponentOf } from '../roles.ts'
import { agentIdsOf } from './agent.ts'
import { checkAcrossEntries } from './checks.ts'
import type { Action, AgentDocument, ScenarioDocument } from './document.ts'
import type { Issues } from './read.ts'

export interface Pruned {
  readonly document: ScenarioDocument
  readonly actions: readonly Action[]
  /** Links that had a latency of their own, as `A – B`, and the ids of initial tasks and executors. */
  readonly others: readonly string[]
}

const MISSING_SUBJECT: ReadonlySet<unknown> = new Set(['unknownAgent', 'unknownFramework', 'unknownComponent'])

/** Removes the entries that name a missing agent or framework, and lists them. */
export function withoutOrphans(document: ScenarioDocument): Pruned {
  const issues: Issues = []
  checkAcrossEntries({ ...document }, issues)
  // `/actions/3/agent` and `/actions/3/between/0` are both references of `/actions/3`.
  const paths = issues
    .filter(({ cause }) => MISSING_SUBJECT.has(cause?.code))
    .map(({ path }) => path.replace(/\/[a-z]+(?:\/\d)?$/, ''))
  if (paths.length === 0) return { document, actions: [], others: [] }
  const orphans = new Set(paths.map((path) => memberAt(document, path.split('/').slice(1))))
  const others: string[] = []
  const kept = <T>(entries: readonly T[], nameOf: (entry: T) => string): readonly T[] => {
    for (const entry of entries) if (orphans.has(entry)) others.push(nameOf(entry))
    return entries.filter((entry) => !orphans.has(entry))
  }
  const pruneAgent = (agent: AgentDocument): AgentDocument => ({
    ...agent,
    ...(agent.tasks && { tasks: kept(agent.tasks, ({ id }) => id) }),
    ...(agent.executors && { executors: kept(agent.executors, ({ id }) => id) }),
  })
  const { agents, network, actions = [] } = document
  const pruned = {
    ...document,
    agents: agents.map(pruneAgent),
    ...(network?.links && {
      network: { ...network, links: kept(network.links, ({ between }) => between.join(' – ')) },
    }),
    actions: actions
      .filter((action) => !orphans.has(action))
      .map((action) => (action.do === 'addAgent' ? { ...action, agent: pruneAgent(action.agent) } : action)),
  }
  return { document: pruned, actions: actions.filter((action) => orphans.has(action)), others }
}

const appKey = (id: unknown): string => `app ${canonicalPath(String(id))}`
/** Two frameworks may use the same id. An action without `framework` needs the plain key. */
const keyIn = (framework: unknown, key: string): string =>
  typeof framework === 'string' ? `${key} of ${framework}` : key
const agentKeys = (agent: AgentDocument): readonly string[] => agentIdsOf(agent).map((one) => `host ${one}`)
const hostKey = (component: string): string => `host ${agentOf(component) ?? baseComponentOf(component)}`

/** A job can have very many tasks, so only the `named` ones get a key. */
function jobKeys(job: Job, named: ReadonlySet<string>): readonly string[] {
  return [`job ${job.id}`, ...[...named].flatMap((task) => (hasTaskId(job, task) ? `task ${task}` : []))]
}

/** A task id belongs to an app or to a job. */
function taskKeys(id: string): readonly string[] {
  const app = id.replace(/\.instance-.*/, '').replaceAll('_', '/')
  return [appKey(app), `task ${id}`]
}

function subjectsCreatedBy(action: Action, actions: readonly Action[], tasks: ReadonlySet<string>): readonly string[] {
  if (action.do === 'submitApp') return [appKey(action.app['id'])]
  if (action.do === 'submitGroup') return listDefinitions(action.group).map(({ id }) => appKey(id))
  if (action.do === 'submitProcess') return [`process ${processIdOf({ actions }, action.framework, action.process)}`]
  if (action.do === 'submitTasks') return action.tasks.flatMap((job) => jobKeys(job, tasks))
  if (action.do === 'addAgent') return agentKeys(action.agent)
  const pod = podOfAction(action)
  return pod ? [appKey(pod['id'])] : []
}

function subjectsNeededBy(action: Action): readonly string[] {
  if (action.do === 'updateApp') return [appKey(action.app['id'])]
  if (action.do === 'setWeight' || action.do === 'setQuota') return [`role ${action.role}`]
  if (action.do === 'closeConnection') return [action.of, action.peer].map(hostKey)
  if (typeof action['message'] === 'string') return [hostKey(action['message'].replace(/#\d+$/, ''))]
  if (action.do === 'stopJob') return [`job ${action.job}`]
  if ('task' in action) return taskKeys(String(action.task))
  if ('process' in action && typeof action.process === 'string') return [`process ${action.process}`]
  return 'app' in action && typeof action.app === 'string' ? [appKey(action.app)] : []
}

/** The time from which each subject exists. `tasks`: the task ids that actions name. */
function subjectTimes(
  { agents, frameworks, actions = [] }: ScenarioDocument,
  tasks: ReadonlySet<string>,
): ReadonlyMap<string, number> {
  const ofFrameworks = frameworks.flatMap(({ id, role = '*', roles = [role] }) => [
    `host ${id}`,
    ...roles.map((one) => `role ${one}`),
  ])
  const times = new Map([...agents.flatMap(agentKeys), ...ofFrameworks].map((key) => [key, 0]))
  const add = (framework: unknown, keys: readonly string[], atMs = 0): void => {
    for (const key of [...keys, ...keys.map((one) => keyIn(framework, one))])
      times.set(key, Math.min(times.get(key) ?? Infinity, atMs))
  }
  for (const framework of frameworks)
    if (framework.kind === 'batch')
      for (const job of framework.tasks ?? []) add(framework.id, jobKeys(job, tasks), framework.startAtMs)
  for (const action of actions) add(action['framework'], subjectsCreatedBy(action, actions, tasks), action.atMs)
  return times
}

/** The actions of `after` whose subject existed at their time in `before`, and does not any more. */
export function actionsWithoutSubject(before: ScenarioDocument, after: ScenarioDocument): readonly Action[] {
  const { actions = [] } = after
  const tasks = new Set(actions.flatMap((action) => ('task' in action ? String(action.task) : [])))
  const [then, now] = [subjectTimes(before, tasks), subjectTimes(after, tasks)]
  return actions.filter((action) => {
    const exists = (times: typeof now, key: string): boolean => (times.get(key) ?? Infinity) <= (action.atMs ?? 0)
    const needed = subjectsNeededBy(action).map((key) => keyIn(action['framework'], key))
    return needed.some((key) => exists(then, key) && !exists(now, key))
  })
}
