/**
 * Parses the Process documents of BCS (Tencent's bk-bcs, a Mesos framework that runs plain host processes). They are
 * its counterpart of Marathon's app definitions. Source: docs/reference/bcs.md#process-documents.
 */
import type { Fields } from '#base/json.ts'
import { type Result, err, ok } from '#base/result.ts'
import { coded } from '../errors/coded.ts'
import { parseCommand } from '../process.ts'
import { type Issues, issueAt, read } from '../scenario/read.ts'
import type { ParseIssue } from '../scenario/types.ts'
import { fieldInAnyCase, withSchemaKeys } from './keyCase.ts'
import {
  DOCUMENT,
  type ParsedDocument,
  type ParsedProcess,
  type RestartPolicy,
  SHORT_DOCUMENT,
  type ParsedShortDocument,
  type ConstraintEntry,
} from './shape.ts'

export type { RestartPolicy, ConstraintEntry } from './shape.ts'

/** Simulated behaviour of a process. Durations in ms. */
export type Behaviour = ParsedProcess['simulate'] & Readonly<Record<'startMs' | 'startExitCode' | 'stopMs', number>>

export interface ProcessTemplate extends Omit<ParsedProcess, 'simulate' | 'resources' | 'killPolicy'> {
  readonly cpus: number
  /** MiB */
  readonly mem: number
  /** MiB of disk, which the simulated scheduler does not claim. */
  readonly storage: number
  /** Seconds between StopCmd and SIGKILL; null if the document does not set it. */
  readonly gracePeriod: number | null
  readonly behaviour: Behaviour
}

/** An application: `instance` task groups, each with all the processes. */
export interface ProcessSpec {
  /** The name, until the scheduler gives it the id of `processIds.ts`. */
  readonly id: string
  readonly name: string
  readonly namespace: string
  readonly labels: Readonly<Record<string, string>>
  readonly instance: number
  readonly restartPolicy: RestartPolicy
  /** Constraints: every group must hold, and a group holds if one of its entries does. */
  readonly constraint: readonly (readonly ConstraintEntry[])[]
  readonly processes: readonly ProcessTemplate[]
}

const DEFAULT_START_MS = 1000
const DEFAULT_STOP_MS = 200

/** Parses the user's document. Returns the spec with defaults, or all errors with their paths. */
export function parseProcess(input: unknown): Result<ProcessSpec, readonly ParseIssue[]> {
  const issues: Issues = []
  const hasInSpec = (...path: string[]): boolean => fieldInAnyCase(input, 'spec', ...path) !== undefined
  if (hasInSpec('template', 'spec', 'containers'))
    return err([issueAt('/spec/template/spec/containers', coded('processWithContainers'))])
  // The short form has the keys of a single process directly in `spec`. Policies there override the outer ones.
  if (!hasInSpec('template') && hasInSpec('procName')) {
    const short = read<ParsedShortDocument>(SHORT_DOCUMENT, withSchemaKeys(SHORT_DOCUMENT, input), '', issues)
    if (issues.length > 0) return err(issues)
    const { instance, restartPolicy = short.restartPolicy, constraint = short.constraint, ...process } = short.spec
    return checkPortNames(specOf({ ...short, restartPolicy, constraint }, instance, [process]), () => '/spec')
  }
  const long = read<ParsedDocument>(DOCUMENT, withSchemaKeys(DOCUMENT, input), '', issues)
  if (issues.length > 0) return err(issues)
  const fullSpec = specOf(long, long.spec.instance, long.spec.template.spec.processes)
  return checkPortNames(fullSpec, (index) => `/spec/template/spec/processes/${index}`)
}

/** A valid document, with its keys in the letter case of the schema. */
export function withProcessKeys(document: Fields): Fields {
  return withSchemaKeys(fieldInAnyCase(document, 'spec', 'template') ? DOCUMENT : SHORT_DOCUMENT, document) as Fields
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

type SharedFields = Pick<ParsedDocument, 'metadata' | 'restartPolicy' | 'killPolicy' | 'constraint'>

function specOf(shared: SharedFields, instance: number, processes: readonly ParsedProcess[]): ProcessSpec {
  const { metadata, restartPolicy, killPolicy, constraint } = shared
  const { name, namespace, labels } = metadata
  return {
    id: name,
    name,
    namespace,
    labels,
    instance,
    restartPolicy,
    constraint: constraint.intersectionItem.map(({ unionData }) => unionData),
    processes: processes.map((process) => templateOf(process, killPolicy.gracePeriod ?? null)),
  }
}

function templateOf(process: ParsedProcess, defaultGracePeriod: number | null): ProcessTemplate {
  const { simulate: _simulate, resources, killPolicy, ...rest } = process
  const { cpu, memory, storage = 0 } = resources.limits
  const gracePeriod = killPolicy?.gracePeriod ?? defaultGracePeriod
  return {
    ...rest,
    cpus: Number(cpu),
    mem: Number(memory),
    storage: Number(storage),
    gracePeriod,
    behaviour: behaviourOf(process),
  }
}

function behaviourOf({ startCmd, stopCmd, simulate }: ParsedProcess): Behaviour {
  const start = simulateCommand(startCmd)
  const { startMs, startExitCode, stopMs, ...rest } = simulate
  return {
    ...rest,
    startMs: startMs ?? start?.runMs ?? DEFAULT_START_MS,
    startExitCode: startExitCode ?? start?.exitCode ?? 0,
    stopMs: stopMs ?? simulateCommand(stopCmd)?.runMs ?? DEFAULT_STOP_MS,
  }
}

/** Behaviour of a command made of simulated steps such as `sleep N`, or null for other commands. */
function simulateCommand(command: string): { readonly runMs: number; readonly exitCode: number } | null {
  const { runMs, exitCode } = parseCommand(command)
  return runMs === null || command.trim() === '' ? null : { runMs, exitCode }
}
