/** Merges the saved responses of Mesos masters (`/state`, `/slaves`, GET_STATE, `/roles`, …) among imported files. */
import type { JsonDocument, RoleDocument } from '../scenario/document.ts'
import { DCOS_ROLE } from './dcos.ts'
import { type DumpedAgent, type DumpedCluster, parseMasterResponse } from './dump/read.ts'
import { objectAt, objectsAt, numberOf, textAt } from './dump/values.ts'
import type { Notes } from './note.ts'
import type { ClusterPart, RecognisedFile } from './recognise.ts'

export function responsesOfKind(
  files: readonly RecognisedFile[],
  ...parts: readonly ClusterPart[]
): readonly JsonDocument[] {
  const responses = files.map(({ found }) => found).filter((found) => found.kind === 'cluster')
  return parts.flatMap((part) => responses.filter((response) => response.part === part).map(({ value }) => value))
}

/** The responses that describe agents or frameworks, the most complete kinds first. */
function stateResponses(files: readonly RecognisedFile[]): readonly JsonDocument[] {
  const ofOperatorApi = responsesOfKind(files, 'getState')
  const complete = ofOperatorApi.filter((response) => 'get_state' in response)
  // GET_AGENTS, GET_FRAMEWORKS and GET_TASKS that were saved separately make one response together.
  const partial = ofOperatorApi.filter((response) => !complete.includes(response))
  const merged = partial.length > 0 ? [Object.assign({}, ...partial)] : []
  const lessDetailed = responsesOfKind(files, 'summary', 'slaves', 'frameworks')
  return [...responsesOfKind(files, 'state'), ...complete, ...merged, ...lessDetailed]
}

/**
 * The response with the most agents takes precedence, because masters that are not leading know none; others fill in
 * missing data. A file with further agents gets a note, since those are left out.
 */
export function clusterIn(files: readonly RecognisedFile[], notes: Notes): DumpedCluster | null {
  const byResponse = new Map(stateResponses(files).map((response) => [response, parseMasterResponse(response)]))
  const [primary, ...others] = [...byResponse.values()].sort(
    (a, b) => b.agents.length - a.agents.length || countTasks(b) - countTasks(a),
  )
  if (!primary) return null
  const known = new Set(primary.agents.map(({ id }) => id))
  for (const { name, found } of files) {
    const cluster = found.kind === 'cluster' ? byResponse.get(found.value) : undefined
    if (cluster?.agents.some(({ id }) => !known.has(id))) notes.add('otherAgents', name)
  }
  return others.reduce(mergeClusters, primary)
}

/** False if the responses, such as `/slaves` or GET_AGENTS, do not say which frameworks there are. */
export function listsFrameworks(files: readonly RecognisedFile[]): boolean {
  return stateResponses(files).some((response) =>
    ['frameworks', 'get_frameworks', 'get_state'].some((key) => key in response),
  )
}

/** Stands in for the framework id of a Marathon that no response lists. */
export const ADDED_MARATHON_ID = 'marathon'

/** Gives a cluster of unknown frameworks a Marathon. Public agents show that it is the one of DC/OS. */
export function withMarathon(cluster: DumpedCluster, role: string | undefined): DumpedCluster {
  const isDcos = cluster.agents.some(({ total }) => total.some(({ role }) => role === DCOS_ROLE))
  const marathon = {
    id: ADDED_MARATHON_ID,
    name: 'marathon',
    role: role ?? (isDcos ? DCOS_ROLE : '*'),
    capabilities: ['PARTITION_AWARE', 'REGION_AWARE', 'MULTI_ROLE', ...(isDcos ? ['GPU_RESOURCES'] : [])],
    failover_timeout: 604_800,
  }
  return { ...cluster, frameworks: parseMasterResponse({ frameworks: [marathon] }).frameworks }
}

function countTasks({ frameworks }: DumpedCluster): number {
  return frameworks.reduce((sum, { tasks }) => sum + tasks.length, 0)
}

/** Takes from `other` only what `primary` lacks: reservations, frameworks with their tasks, flags and the domain. */
function mergeClusters(primary: DumpedCluster, other: DumpedCluster): DumpedCluster {
  const known = new Map(other.agents.map((agent) => [agent.id, agent]))
  const agents = primary.agents.map((agent): DumpedAgent => {
    const sameAgent = known.get(agent.id)
    return sameAgent && agent.reserved.length === 0 && sameAgent.reserved.length > 0
      ? { ...agent, total: sameAgent.total, reserved: sameAgent.reserved }
      : agent
  })
  const lacksFrameworks = primary.frameworks.length === 0 || (countTasks(primary) === 0 && countTasks(other) > 0)
  return {
    ...primary,
    agents,
    frameworks: lacksFrameworks ? other.frameworks : primary.frameworks,
    flags: { ...other.flags, ...primary.flags },
    domain: primary.domain ?? other.domain,
  }
}

/** Weights and quotas from `GET /roles`. */
export function rolesIn(responses: readonly JsonDocument[]): Readonly<Record<string, RoleDocument>> {
  const roles: Record<string, RoleDocument> = {}
  for (const role of responses.flatMap((response) => objectsAt(response, 'roles'))) {
    const weight = Number(role['weight'] ?? 1)
    const guarantees = formatQuantities(objectAt(role['quota'], 'guarantee'))
    const limits = formatQuantities(objectAt(role['quota'], 'limit'))
    const quota = guarantees || limits ? { guarantees, limits } : null
    if (weight !== 1 || quota)
      roles[textAt(role, 'name')] = { ...(weight !== 1 && { weight }), ...(quota && { quota }) }
  }
  return roles
}

function formatQuantities(amounts: Readonly<Record<string, unknown>>): string {
  const entries = Object.entries(amounts).filter(([, amount]) => numberOf(amount) !== null)
  return entries.map(([name, amount]) => `${name}:${String(amount)}`).join(';')
}
