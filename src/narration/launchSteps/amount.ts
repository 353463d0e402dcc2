/** Reads CPUs and memory from Mesos resource strings, for the texts of the landing page and of the diagram. */
import { quantities, resourcesOf } from '#model/resources.ts'
import { agentSeries, type AgentPoint } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'

export interface CpusAndMemory {
  readonly cpus: number
  readonly memMb: number
}

export function parseCpusAndMemory(resources: string): CpusAndMemory {
  const thousandths = quantities(resourcesOf(resources))
  return { cpus: (thousandths.get('cpus') ?? 0) / 1000, memMb: (thousandths.get('mem') ?? 0) / 1000 }
}

/** Unused resources of an agent at a record, as the master counts them; null if the agent is not registered. */
export function freeOnAgent(trace: TraceStore, agent: string, ordinal: number): CpusAndMemory | null {
  const series = trace.series.get(agentSeries(agent))
  const k = series ? trace.pointIndexAt(series, ordinal) : -1
  const point = series && k >= 0 ? (trace.pointBody(series, k) as AgentPoint | null) : null
  if (!point) return null
  const used = Object.values(point.used).map(parseCpusAndMemory)
  const free = (name: keyof CpusAndMemory): number =>
    parseCpusAndMemory(point.total)[name] - used.reduce((sum, one) => sum + one[name], 0)
  return { cpus: free('cpus'), memMb: free('memMb') }
}
