/** Groups of similar agents, for large clusters: the same size, status and load. */
import { getOrAdd } from '#base/collections.ts'
import { flatGroup, group } from 'd3'
import { type AgentStatus, type AgentView, sumUsage, type Usage } from './agents.ts'
import type { Amounts } from './amounts.ts'

const LOADS = ['full', 'partial', 'empty'] as const
/** An agent counts as full if more than this fraction of its CPUs or its memory is used. */
const FULL = 0.9
const MAX_SEPARATE_SIZES = 4

export interface AgentGroup extends Usage {
  readonly key: string
  readonly status: AgentStatus
  readonly load: (typeof LOADS)[number]
  /** Resources of each agent; null for the group of all rarer sizes. */
  readonly size: Amounts | null
  readonly agents: readonly AgentView[]
}

function loadOf({ used, total }: AgentView): AgentGroup['load'] {
  if (used.cpus === 0 && used.mem === 0) return 'empty'
  return used.cpus > total.cpus * FULL || used.mem > total.mem * FULL ? 'full' : 'partial'
}

/** Cached, because printing numbers for each of thousands of agents would take most of a frame. */
const sizeKeys = new WeakMap<Amounts, string>()

function sizeKey({ total }: AgentView): string {
  return getOrAdd(sizeKeys, total, () => `${total.cpus} ${total.mem} ${total.gpus}`)
}

const groupsByList = new WeakMap<readonly AgentView[], readonly AgentGroup[]>()

/** The most common sizes first; within a size, agents in trouble first, and then the fullest. */
export function groupAgents(agents: readonly AgentView[]): readonly AgentGroup[] {
  return getOrAdd(groupsByList, agents, () => makeGroups(agents))
}

function makeGroups(agents: readonly AgentView[]): readonly AgentGroup[] {
  const sizes = [...group(agents, sizeKey).values()].sort((a, b) => b.length - a.length)
  const sizeClasses = [
    ...sizes.slice(0, MAX_SEPARATE_SIZES).map((ofSize) => ({ ofSize, size: ofSize[0]?.total ?? null })),
    { ofSize: sizes.slice(MAX_SEPARATE_SIZES).flat(), size: null },
  ]
  const activeLast = (a: AgentGroup, b: AgentGroup) => Number(a.status === 'active') - Number(b.status === 'active')
  return sizeClasses.flatMap(({ ofSize, size }, index) =>
    flatGroup(ofSize, ({ status }) => status, loadOf)
      .map(([status, load, members]): AgentGroup => ({
        key: `${index} ${status} ${load}`,
        status,
        load,
        size,
        agents: members,
        ...sumUsage(members),
      }))
      .sort((a, b) => activeLast(a, b) || LOADS.indexOf(a.load) - LOADS.indexOf(b.load)),
  )
}
