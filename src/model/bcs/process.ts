/**
 * Parses the Process documents of BCS (Tencent's bk-bcs, a Mesos framework that runs plain host processes). They are
 * its counterpart of Marathon's app definitions. Source: docs/reference/bcs.md#process-documents.
 */
import { asObject, fieldOf } from '#base/json.ts'
import { type Result, err, ok } from '#base/result.ts'
import { coded } from '../errors/coded.ts'
import { parseCommand } from '../process.ts'
import { type Issues, issueAt, read } from '../scenario/read.ts'
import type { ParseIssue } from '../scenario/types.ts'
import {
  DOCUMENT,
  type DocumentRead,
  type ProcessRead,
  type RestartPolicy,
  SHORT_DOCUMENT,
  type ShortRead,
  type ConstraintEntry,
} from './shape.ts'

export type { RestartPolicy, ConstraintEntry } from './shape.ts'

/** Simulated behaviour of a process. Durations in ms. */
export type Behaviour = ProcessRead['simulate'] & Readonly<Record<'startMs' | 'startExitCode' | 'stopMs', number>>

export interface ProcessTemplate extends Omit<ProcessRead, 'simulate' | 'resources' | 'killPolicy'> {
  readonly cpus: number
  /** MiB */
  readonly mem: number
  /** Seconds between StopCmd and SIGKILL; null if the document does not set it. */
  readonly gracePeriod: number | null
  readonly behaviour: Behaviour
}

/** An application: `instance` task groups, each with all the processes. */
export interface ProcessSpec {
  readonly name: string
  readonly namespace: string
  readonly labels: Readonly<Record<string, string>>
  readonly instance: number
  readonly restartPolicy: RestartPolicy
  /** Constraints: every group must hold, and a group holds if one of its entries does. */
  readonly constraint: readonly (readonly ConstraintEntry[])[]
  readonly processes: readonly ProcessTemplate[]
}

const START_MS = 1000
const STOP_MS = 200

/** Behaviour of a command made of `sleep N` and `exit N`, or null for other commands. */
function simulateCommand(command: string): { readonly runMs: number; readonly exitCode: number } | null {
  const { runMs, exitCode } = parseCommand(command)
  return runMs === null || command.trim() === '' ? null : { runMs, exitCode }
}

function behaviourOf({ startCmd, stopCmd, simulate }: ProcessRead): Behaviour {
  const start = simulateCommand(startCmd)
  const { startMs, startExitCode, stopMs, ...rest } = simulate
  return {
    ...rest,
    startMs: startMs ?? start?.runMs ?? START_MS,
    startExitCode: startExitCode ?? start?.exitCode ?? 0,
    stopMs: stopMs ?? simulateCommand(stopCmd)?.runMs ?? STOP_MS,
  }
}

function templateOf(process: ProcessRead, defaultGracePeriod: number | null): ProcessTemplate {
  const { simulate: _simulate, resources, killPolicy, ...rest } = process
  const { cpu, memory } = resources.limits
  const gracePeriod = killPolicy?.gracePeriod ?? defaultGracePeriod
  return { ...rest, cpus: Number(cpu), mem: Number(memory), gracePeriod, behaviour: behaviourOf(process) }
}

type SharedFields = Pick<DocumentRead, 'metadata' | 'restartPolicy' | 'killPolicy' | 'constraint'>

function specOf(shared: SharedFields, instance: number, processes: readonly ProcessRead[]): ProcessSpec {
  const { metadata, restartPolicy, killPolicy, constraint } = shared
  const { name, namespace, labels } = metadata
  return {
    name,
    namespace,
    labels,
    instance,
    restartPolicy,
    constraint: constraint.intersectionItem.map(({ unionData }) => unionData),
    processes: processes.map((process) => templateOf(process, killPolicy.gracePeriod ?? null)),
  }
}

/** Refuses a process with two ports of the same name. `pathOf` gives the path of a process in the document. */
function checkPortNames(spec: ProcessSpec, pathOf: (index: number) => string): Result<ProcessSpec, Issues> {
  const issues = spec.processes.flatMap(({ ports }, processIndex) => {
    const names = ports.map(({ name }) => name)
    const duplicateIndex = names.findIndex((name, i) => names.indexOf(name) < i)
    if (duplicateIndex < 0) return []
    const path = `${pathOf(processIndex)}/ports/${duplicateIndex}/name`
    return [issueAt(path, coded('duplicatePort', { name: names[duplicateIndex] ?? '' }))]
  })
  return issues.length > 0 ? err(issues) : ok(spec)
}

/** Parses the user's document. Returns the spec with defaults, or all errors with their paths. */
export function parseProcess(input: unknown): Result<ProcessSpec, readonly ParseIssue[]> {
  const issues: Issues = []
  const spec = asObject(fieldOf(input, 'spec')) ?? {}
  if (fieldOf(fieldOf(spec['template'], 'spec'), 'containers') !== undefined)
    return err([issueAt('/spec/template/spec/containers', coded('processWithContainers'))])
  // The short form has the keys of a single process directly in `spec`.
  if (spec['template'] === undefined && spec['procName'] !== undefined) {
    const short = read<ShortRead>(SHORT_DOCUMENT, input, '', issues)
    if (issues.length > 0) return err(issues)
    const { instance, restartPolicy = short.restartPolicy, constraint = short.constraint, ...process } = short.spec
    return checkPortNames(specOf({ ...short, restartPolicy, constraint }, instance, [process]), () => '/spec')
  }
  const long = read<DocumentRead>(DOCUMENT, input, '', issues)
  if (issues.length > 0) return err(issues)
  const fullSpec = specOf(long, long.spec.instance, long.spec.template.spec.processes)
  return checkPortNames(fullSpec, (index) => `/spec/template/spec/processes/${index}`)
}
