/** Describes what a run is made of: its hosts, and the size and constraints of each workload. */
import type { Words } from '#content/locales/words.ts'
import type { Workload } from '#facts/history/types.ts'
import { appName } from '#facts/trace/appName.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { constraintText, type Demand, demandOfApp, demandOfTask } from '#model/demand.ts'
import { scalarMilli } from '#model/resources/arithmetic.ts'
import type { AgentSpec, Scenario } from '#model/scenario/types.ts'
import { groups } from 'd3'
import { scanOf } from '#narration/chapters/overview.ts'
import type { WorkloadLog } from '#narration/chapters/scan/types.ts'
import { amountText } from '#narration/text/amounts.ts'
import { frameworkName } from '#narration/text/names.ts'
import { appPointOf } from '#narration/cluster/apps.ts'

export interface SetupLine {
  readonly name: string
  readonly text: string
}

/** More hosts of one kind are named by the first and the last. */
const MAX_NAMED_HOSTS = 3

/** CPUs and memory, and those of `others` that are not 0. */
function amountsOf(words: Words, milliOf: (resource: string) => number, others: readonly string[]): readonly string[] {
  const resources = ['cpus', 'mem', ...others.filter((resource) => milliOf(resource) > 0)]
  return resources.map((resource) => amountText(words, resource, milliOf(resource) / 1000))
}

function hostText(words: Words, { resources, attributes }: AgentSpec): string {
  const amounts = amountsOf(words, (resource) => scalarMilli(resources, resource), ['disk', 'gpus'])
  return words.series([...amounts, ...Object.entries(attributes).map(([key, value]) => `${key}:${String(value)}`)])
}

/** One line for each kind of host. */
export function hostLines(words: Words, { agents }: Scenario): readonly SetupLine[] {
  const kinds = groups(agents, (agent) => hostText(words, agent))
  return kinds.map(([text, hosts]) => {
    const ids = hosts.map(({ id }) => id)
    const name = ids.length > MAX_NAMED_HOSTS ? `${ids[0]} … ${ids.at(-1)}` : words.series(ids)
    return { name: kinds.length > 1 ? name : '', text: `${hosts.length} × ${text}` }
  })
}

function demandText(words: Words, count: number, { scalars, constraints }: Demand): string {
  const amounts = amountsOf(words, (resource) => scalars[resource as keyof typeof scalars], ['disk', 'gpus'])
  return `${count} × ${words.series([...amounts, ...constraints.map(constraintText)])}`
}

/** The definition at the moment, or the first one of a workload that comes later. */
function appLines(words: Words, moment: TraceMoment, { framework, id, counts }: Workload): readonly SetupLine[] {
  const createdMs = counts.find(({ wanted }) => wanted > 0)?.atMs ?? 0
  const ordinal = Math.max(moment.ordinal, moment.trace.ordinalAt(createdMs))
  const point = appPointOf({ ...moment, ordinal }, { framework, app: id })
  if (!point?.app) return []
  const text = demandText(words, point.wanted, demandOfApp(point.app, null))
  return [{ name: appName(moment.scenario, framework, id), text }]
}

function jobLines(words: Words, { framework, jobParts }: WorkloadLog): readonly SetupLine[] {
  return jobParts.map(({ spec }) => ({
    name: frameworkName(framework),
    text: demandText(words, spec.count ?? 1, demandOfTask(spec, 1)),
  }))
}

export function workloadLines(words: Words, moment: TraceMoment): readonly SetupLine[] {
  const { workloads } = scanOf(moment.trace, moment.scenario)
  return workloads
    .all()
    .flatMap((workload) => (workload.history ? appLines(words, moment, workload.history) : jobLines(words, workload)))
}
