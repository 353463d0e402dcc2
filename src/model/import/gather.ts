/**
 * Combines imported files into one scenario. With dumps (saved responses of a Mesos master) it rebuilds that cluster;
 * without, it submits the apps to a default DC/OS cluster. A file's `found` is its recognised kind and content, a
 * `Submit` is a request to Marathon, and `notes` collects warnings for the user.
 */
import { isPlainObject, sameJson } from '#base/json.ts'
import { canonicalPath } from '../marathon/ids.ts'
import { isPodDocument, podRequest } from '../marathon/podDocument.ts'
import type { Action, ForeignDocument, RoleDocument, ScenarioDocument } from '../scenario/document.ts'
import { appsInGroup, withoutStatusFields, podsInGroup } from './apps.ts'
import { DCOS_CLUSTER } from './dcos.ts'
import { scenarioFromDump } from './dump/document.ts'
import { parseMasterResponse } from './dump/read.ts'
import type { SavedApps } from './dump/savedApps.ts'
import type { DumpedAgent, DumpedCluster } from './dump/types.ts'
import { objectAt, objectsAt, numberOf, textAt } from './dump/values.ts'
import { offeredAgents, queuedRunSpec, withEvidence } from './evidence.ts'
import { Notes } from './note.ts'
import type { ClusterPart, Recognised } from './recognise.ts'

export interface RecognisedFile {
  readonly name: string
  readonly found: Recognised
}

export interface ImportedScenario {
  readonly document: ScenarioDocument
  readonly notes: Notes
}

/** Time at which the first imported app is submitted: Marathon is registered and has received offers by then. */
const FIRST_SUBMIT_MS = 3000
const BETWEEN_SUBMITS_MS = 10
/** Many apps follow each other faster, so that all are submitted well before a run's default end. */
const ALL_SUBMITS_MS = 15_000
/** Source: MarathonConf.scala, max_running_deployments. */
const DEFAULT_MAX_DEPLOYMENTS = 100
/** Marathon's 100 launch tokens would not launch many more apps within a run's default minute. */
const MAX_WITH_DEFAULT_TOKENS = 1000

function responsesOfKind(
  files: readonly RecognisedFile[],
  ...parts: readonly ClusterPart[]
): readonly ForeignDocument[] {
  const found = files.flatMap(({ found: one }) => (one.kind === 'cluster' ? [one] : []))
  return parts.flatMap((part) => found.filter((one) => one.part === part).map(({ value }) => value))
}

/** Notes why a file is of no use in any import. */
function noteUnused({ name, found }: RecognisedFile, notes: Notes): void {
  if (found.kind === 'foreign' || found.kind === 'unknown') notes.add('foreign', name)
  else if (found.kind === 'run') notes.add('run', name)
  else if (found.kind === 'notJson') notes.add('notJson', `${name} (${found.fault})`)
}

/** Combined scenario, or null if no document is a cluster, an app, a pod or a group. */
export function scenarioFromFiles(files: readonly RecognisedFile[], notes = new Notes()): ImportedScenario | null {
  const document = buildScenario(files, notes)
  const found = files.map((file) => file.found)
  return document && { document: withEvidence(document, found, notes), notes }
}

function buildScenario(files: readonly RecognisedFile[], notes: Notes): ScenarioDocument | null {
  const cluster = clusterIn(files, notes)
  // A file of pods has the kind `foreign`, but is used.
  for (const file of files) if (podsOf(file.found).length === 0) noteUnused(file, notes)
  const waiting = waitingApps(responsesOfKind(files, 'queue'), notes)
  if (cluster) {
    if (cluster.agents.length === 0)
      for (const { name, found } of files) if (found.kind === 'cluster') notes.add('noAgents', name)
    const saved = files.map((file) => savedApps(file, notes)).filter(({ size }) => size > 0)
    const onlyInQueue = new Map([...waiting].filter(([id]) => !saved.some((one) => one.has(id))))
    const apps = [onlyInQueue, ...saved]
    const frameworkIds = responsesOfKind(files, 'info').map((info) => textAt(info, 'frameworkId'))
    return scenarioFromDump(cluster, { apps, frameworkIds, roles: rolesIn(responsesOfKind(files, 'roles')) }, notes)
  }
  for (const { name, found } of files)
    if (found.kind === 'cluster' && found.part !== 'queue') notes.add('noState', name)
  const submits = submitsOf(files, notes)
  const submitted = new Set(submits.flatMap(appsOfSubmit).map((app) => canonicalPath(textAt(app, 'id'))))
  const queued = [...waiting].filter(([id]) => !submitted.has(id)).map(([, app]) => submitOf(app))
  const all = [...submits, ...queued]
  if (all.length === 0) return null
  const agents = offeredAgents(files.map(({ found }) => found))
  if (agents.length === 0) return withSubmits(DCOS_CLUSTER, all)
  for (const { id } of agents) notes.add('offeredAgents', id)
  // The offers were made to the waiting apps, so these come first.
  const priority = (submit: Submit): number =>
    Number(appsOfSubmit(submit).some((app) => waiting.has(canonicalPath(textAt(app, 'id')))))
  const waitingFirst = all.toSorted((a, b) => priority(b) - priority(a))
  return withSubmits({ ...DCOS_CLUSTER, agents }, waitingFirst)
}

/**
 * Merges the answers. The one with the most agents takes precedence, because masters that are not leading know none;
 * others fill in missing data.
 */
function clusterIn(files: readonly RecognisedFile[], notes: Notes): DumpedCluster | null {
  const operator = responsesOfKind(files, 'getState')
  const pieces = operator.filter((answer) => !('get_state' in answer))
  const answers = [
    ...responsesOfKind(files, 'state'),
    ...operator.filter((answer) => 'get_state' in answer),
    // Merges GET_AGENTS, GET_FRAMEWORKS and GET_TASKS if they were saved separately.
    ...(pieces.length > 0 ? [Object.assign({}, ...pieces) as ForeignDocument] : []),
    ...responsesOfKind(files, 'summary', 'slaves', 'frameworks'),
  ]
  const dumps = answers.map(parseMasterResponse)
  const [first, ...rest] = dumps.toSorted((a, b) => b.agents.length - a.agents.length || countTasks(b) - countTasks(a))
  if (!first) return null
  const known = new Set(first.agents.map(({ id }) => id))
  const conflicting = dumps.flatMap(({ agents }, n) => (agents.some(({ id }) => !known.has(id)) ? [answers[n]] : []))
  for (const { name, found } of files)
    if (found.kind === 'cluster' && conflicting.includes(found.value)) notes.add('otherAgents', name)
  return rest.reduce(mergeClusters, first)
}

function countTasks({ frameworks }: DumpedCluster): number {
  return frameworks.reduce((sum, { tasks }) => sum + tasks.length, 0)
}

function mergeClusters(primary: DumpedCluster, other: DumpedCluster): DumpedCluster {
  const known = new Map(other.agents.map((agent) => [agent.id, agent]))
  const agents = primary.agents.map((agent): DumpedAgent => {
    const sameAgent = known.get(agent.id)
    return sameAgent && agent.reserved.length === 0 && sameAgent.reserved.length > 0
      ? { ...agent, total: sameAgent.total, reserved: sameAgent.reserved }
      : agent
  })
  const frameworks = countTasks(primary) === 0 && countTasks(other) > 0 ? other.frameworks : primary.frameworks
  return {
    ...primary,
    agents: agents.length === 0 ? other.agents : agents,
    frameworks: frameworks.length === 0 ? other.frameworks : frameworks,
    flags: { ...other.flags, ...primary.flags },
    domain: primary.domain ?? other.domain,
  }
}

/** The apps or the pod that a request submits. */
export function appsOfSubmit(submit: Submit): readonly ForeignDocument[] {
  if (submit.do === 'request') return [submit.body]
  return submit.do === 'submitApp' ? [submit.app] : appsInGroup(submit.group)
}

/** The apps and pods of one file, which run or wait in the cluster. */
function savedApps(file: RecognisedFile, notes: Notes): SavedApps {
  const apps = new Map<string, ForeignDocument>()
  for (const app of submitsOf([file], notes).flatMap(appsOfSubmit)) {
    const id = canonicalPath(textAt(app, 'id'))
    if (apps.has(id) && !sameJson(apps.get(id), app)) notes.add('appRepeated', id)
    if (textAt(app, 'id') === '') notes.add('noId', file.name)
    else apps.set(id, app)
  }
  return apps
}

/** Apps with waiting instances from `GET /v2/queue`; adds the newest reason for declined offers to the notes. */
function waitingApps(answers: readonly ForeignDocument[], notes: Notes): ReadonlyMap<string, ForeignDocument> {
  const apps = new Map<string, ForeignDocument>()
  for (const entry of answers.flatMap((answer) => objectsAt(answer, 'queue'))) {
    const app = queuedRunSpec(entry)
    const id = textAt(app, 'id')
    if (id === '') continue
    apps.set(canonicalPath(id), withoutStatusFields(app))
    const summary = objectAt(entry, 'processedOffersSummary')
    const reasons = objectsAt(summary, 'rejectSummaryLastOffers').filter(({ declined }) => Number(declined) > 0)
    const why = reasons.map((reason) => textAt(reason, 'reason')).join(', ')
    notes.add('waits', why === '' ? id : `${id} (${why})`)
  }
  return apps
}

/** Weights and quotas from `GET /roles`. */
function rolesIn(answers: readonly ForeignDocument[]): Readonly<Record<string, RoleDocument>> {
  const roles: Record<string, RoleDocument> = {}
  for (const role of answers.flatMap((answer) => objectsAt(answer, 'roles'))) {
    const weight = Number(role['weight'] ?? 1)
    const [guarantees, limits] = ['guarantee', 'limit'].map((key) => quantities(objectAt(role['quota'], key)))
    const quota = guarantees || limits ? { quota: { guarantees: guarantees ?? '', limits: limits ?? '' } } : {}
    if (weight !== 1 || 'quota' in quota)
      roles[textAt(role, 'name')] = { ...(weight === 1 ? {} : { weight }), ...quota }
  }
  return roles
}

function quantities(amounts: Readonly<Record<string, unknown>>): string {
  const entries = Object.entries(amounts).filter(([, amount]) => numberOf(amount) !== null)
  return entries.map(([name, amount]) => `${name}:${String(amount)}`).join(';')
}

/** The pods of a file of pods, or of a group. */
export function podsOf(found: Recognised): readonly ForeignDocument[] {
  const pods = found.kind === 'group' ? podsInGroup(found.group) : found.kind === 'foreign' ? found.pods : []
  return pods?.map(withoutStatusFields) ?? []
}

export function submitOf(document: ForeignDocument): Submit {
  return isPodDocument(document) ? podRequest(document) : { do: 'submitApp', app: document }
}

export type Submit =
  | ReturnType<typeof podRequest>
  | { readonly do: 'submitApp'; readonly app: ForeignDocument }
  | { readonly do: 'submitGroup'; readonly group: ForeignDocument }

/** Requests to Marathon that submit the imported apps, groups and pods, in the order of the documents. */
export function submitsOf(files: readonly RecognisedFile[], notes: Notes): readonly Submit[] {
  return files.flatMap(({ name, found }): readonly Submit[] => {
    if (found.kind === 'apps' && found.apps.length === 0) notes.add('noApps', name)
    if (found.kind === 'apps') return found.apps.map((app) => ({ do: 'submitApp', app: withoutStatusFields(app) }))
    // Marathon ignores the pods in a group's document, so each gets a request of its own.
    const pods = podsOf(found).map(submitOf)
    return found.kind === 'group' ? [...groupSubmits(groupWithoutStatusFields(found.group)), ...pods] : pods
  })
}

/**
 * Requests for a group. The root group always exists and cannot be submitted, so its members are submitted
 * separately.
 */
export function groupSubmits(group: ForeignDocument): readonly Submit[] {
  const id = canonicalPath(textAt(group, 'id') || '/')
  if (id !== '/') return [{ do: 'submitGroup', group }]
  const groups = objectsAt(group, 'groups').map((inner): Submit => ({ do: 'submitGroup', group: inner }))
  return [...groups, ...objectsAt(group, 'apps').map((app): Submit => ({ do: 'submitApp', app }))]
}

export function groupWithoutStatusFields(group: ForeignDocument): ForeignDocument {
  const { version: _version, pods: _pods, ...rest } = group
  const apps = Array.isArray(group['apps'])
    ? { apps: group['apps'].filter(isPlainObject).map(withoutStatusFields) }
    : {}
  const groups = Array.isArray(group['groups'])
    ? { groups: group['groups'].filter(isPlainObject).map(groupWithoutStatusFields) }
    : {}
  return { ...rest, ...apps, ...groups }
}

/**
 * Raises a Marathon's limit of running deployments if the scenario's submits could exceed it. Waiting between submits
 * would not do: the deployment of an app that finds no room never ends.
 */
export function withCapacityForDeployments(document: ScenarioDocument, id: string): ScenarioDocument {
  const needed = (document.actions ?? []).filter((action) => action['framework'] === id).length
  const frameworks = document.frameworks.map((framework) => {
    if (framework.kind !== 'marathon' || framework.id !== id) return framework
    const limit = framework.flags?.maxRunningDeployments ?? DEFAULT_MAX_DEPLOYMENTS
    if (needed <= limit) return framework
    // With room for the user's own changes afterwards.
    const maxRunningDeployments = needed + DEFAULT_MAX_DEPLOYMENTS
    const tokens = needed > MAX_WITH_DEFAULT_TOKENS ? { launchTokens: needed } : {}
    return { ...framework, flags: { ...tokens, ...framework.flags, maxRunningDeployments } }
  })
  return frameworks.every((one, i) => one === document.frameworks[i]) ? document : { ...document, frameworks }
}

/** Adds the submits to the scenario, shortly one after the other, to the first Marathon. */
export function withSubmits(document: ScenarioDocument, submits: readonly Submit[]): ScenarioDocument {
  const framework = document.frameworks.find(({ kind }) => kind === 'marathon')?.id ?? 'marathon'
  const gapMs = Math.min(BETWEEN_SUBMITS_MS, ALL_SUBMITS_MS / submits.length)
  const actions = submits.map(
    (submit, n) => ({ atMs: FIRST_SUBMIT_MS + Math.floor(n * gapMs), framework, ...submit }) as unknown as Action,
  )
  return withCapacityForDeployments({ ...document, actions: [...(document.actions ?? []), ...actions] }, framework)
}
