/** Divides an offer among the executor and the processes of a BCS taskgroup (one instance of an application). */
import { EXECUTOR_RESOURCES } from '#model/bcs/executor.ts'
import { must } from '#base/assert.ts'
import { nextInt } from '#base/rng.ts'
import type { ProcessSpec, ProcessTemplate } from '#model/bcs/process.ts'
import {
  addResources,
  containsResources,
  normalise,
  ports as portResource,
  type Resources,
  resourcesOf,
  scalarMilli,
  subtractResources,
} from '#model/resources.ts'
import { undedicatedResources } from '#model/reservations.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { takeResources } from '../../batch/fit.ts'
import { toResources } from '../../resourceText.ts'
import type { BcsApi, Offer } from './data.ts'

const MAX_PORTS_PER_RANGE = 2000 // Bounds the list of single ports that `portsIn` builds.
/** `takeResources` picks only a process's cpus and memory from an offer; `choosePorts` picks its ports. */
const NO_OTHER_NEEDS = { disk: 0, gpus: 0, ports: 0 }

/** Ports by their names in the process's template. */
type NamedPorts = Readonly<Record<string, number>>

/** A process with its part of an offer. */
export interface AssignedProcess {
  readonly template: ProcessTemplate
  readonly resources: Resources
  readonly ports: NamedPorts
}

/** What a taskgroup and its executor take from an offer. */
export function needsOf(spec: ProcessSpec): NonNullable<AppPoint['needs']> {
  const executor = resourcesOf(EXECUTOR_RESOURCES)
  const ofExecutor = (name: string): number => scalarMilli(executor, name) / 1000
  const sum = (name: 'cpus' | 'mem'): number =>
    spec.processes.reduce((total, process) => total + process[name], ofExecutor(name))
  return { cpus: sum('cpus'), mem: sum('mem'), disk: ofExecutor('disk'), ports: randomPortCount(spec) }
}

/** Whether the group and its executor fit the offer. Draws no random port. */
export function fits(spec: ProcessSpec, offer: Offer): boolean {
  const offered = toResources(offer.resources)
  const executor = resourcesOf(EXECUTOR_RESOURCES)
  if (!containsResources(offered, executor)) return false
  let rest = subtractResources(offered, executor)
  for (const { cpus, mem } of spec.processes) {
    const part = takeResources(rest, { ...NO_OTHER_NEEDS, cpus, mem })
    if (part === null) return false
    rest = subtractResources(rest, part)
  }
  return randomPortCount(spec) <= portsIn(rest).length
}

/** The caller must have checked that the taskgroup `fits` the offer. */
export function assignResources(api: BcsApi, { processes }: ProcessSpec, offer: Offer): readonly AssignedProcess[] {
  let rest = subtractResources(toResources(offer.resources), resourcesOf(EXECUTOR_RESOURCES))
  const freePorts = portsIn(rest)
  const assigned: AssignedProcess[] = []
  for (const template of processes) {
    const { cpus, mem } = template
    const part = takeResources(rest, { ...NO_OTHER_NEEDS, cpus, mem }) ?? []
    const ports = choosePorts(api, template, freePorts)
    rest = subtractResources(rest, part)
    assigned.push({ template, ports, resources: addResources(part, claimedPorts(template, ports, rest)) })
  }
  return assigned
}

const randomPortCount = ({ processes }: ProcessSpec): number =>
  processes.flatMap(({ ports }) => ports).filter(({ hostPort }) => hostPort === 0).length

const usablePorts = (offered: Resources): Resources =>
  undedicatedResources(offered).filter(({ name }) => name === 'ports')

function portsIn(offered: Resources): number[] {
  const ranges = usablePorts(offered).flatMap((entry) => entry.ranges ?? [])
  return ranges.flatMap(([low, high]) =>
    Array.from({ length: Math.min(high - low + 1, MAX_PORTS_PER_RANGE) }, (_, i) => low + i),
  )
}

/** Takes a random free port where the template has port 0. Fixed ports are not requested from Mesos. */
function choosePorts(api: BcsApi, { ports }: ProcessTemplate, freePorts: number[]): NamedPorts {
  const takeRandom = () =>
    must(freePorts.splice(nextInt(api.rng, 0, freePorts.length - 1), 1)[0], 'the offer has enough ports')
  return Object.fromEntries(ports.map(({ name, hostPort }) => [name, hostPort === 0 ? takeRandom() : hostPort]))
}

/** The randomly chosen ports as resources, each with the role and reservation that it was offered with. */
function claimedPorts({ ports }: ProcessTemplate, portsByName: NamedPorts, offered: Resources): Resources {
  const chosen = ports.filter(({ hostPort }) => hostPort === 0).map(({ name }) => portsByName[name] ?? 0)
  const claims = usablePorts(offered).flatMap((entry) =>
    chosen
      .filter((port) => entry.ranges?.some(([low, high]) => low <= port && port <= high))
      .map((port) => ({ ...entry, ...portResource([[port, port]], entry.role) })),
  )
  return normalise(claims)
}
