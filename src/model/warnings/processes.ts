/** Warns of the parts of a BCS Process document that do not do what they seem to. */
import { canCompare, hasUsableOperand, OPERAND_TYPES, OPERATORS } from '../bcs/constraintEntry.ts'
import { fieldInAnyCase } from '../bcs/keyCase.ts'
import { type ConstraintEntry, parseProcess, type ProcessSpec } from '../bcs/process.ts'
import { processIdOf } from '../bcs/processIds.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import type { Scenario } from '../scenario/types.ts'
import { warning, type Warning } from './warning.ts'

interface Submission {
  readonly spec: ProcessSpec
  readonly process: unknown
  readonly path: string
}

export function* processWarnings({ actions = [] }: ScenarioDocument, scenario: Scenario): Generator<Warning> {
  const running = new Map<string, ProcessSpec>()
  for (const [index, action] of [...actions.entries()].sort(([, a], [, b]) => (a.atMs ?? 0) - (b.atMs ?? 0))) {
    if (action.do === 'stopProcess') running.delete(`${action.framework} ${action.process}`)
    if (action.do !== 'submitProcess') continue
    const { framework, process } = action
    const parsed = parseProcess(process)
    const id = processIdOf(scenario, framework, process) ?? ''
    if (!parsed.ok || running.has(`${framework} ${id}`)) continue // The run reports the refusal.
    const submission = { spec: { ...parsed.value, id }, process, path: `/actions/${index}/process` }
    yield* constraintWarnings(submission, scenario)
    yield* portWarnings(submission, [...running.values()])
    yield* notSimulatedWarnings(submission)
    running.set(`${framework} ${id}`, submission.spec)
  }
}

function pathOfProcess({ process, path }: Submission, index: number): string {
  return fieldInAnyCase(process, 'spec', 'template') ? `${path}/spec/template/spec/processes/${index}` : `${path}/spec`
}

/** The short form of a document may have its policies in `spec`. */
function pathOfPolicy({ process, path }: Submission, key: string): string {
  return fieldInAnyCase(process, 'spec', key) ? `${path}/spec/${key}` : `${path}/${key}`
}

function* constraintWarnings(submission: Submission, { agents }: Scenario): Generator<Warning> {
  for (const [i, entries] of submission.spec.constraint.entries())
    for (const [n, entry] of entries.entries()) {
      const path = `${pathOfPolicy(submission, 'constraint')}/intersectionItem/${i}/unionData/${n}`
      const { name, operate } = entry
      const { operands, attribute, otherwise } = OPERATORS[operate]
      const result = otherwise ? 'Holds' : 'Fails'
      const key = operands.find((one) => entry[one]) ?? operands[0] ?? 'text'
      const value = agents.map(({ attributes }) => attributes[name]).find((one) => one && !canCompare(entry, one))
      if (!hasUsableOperand(entry)) yield warning(`untyped${result}`, path, { operate, key, type: OPERAND_TYPES[key] })
      else if (value && attribute === 'text') yield warning(`numeric${result}`, path, { operate, name, value })
    }
}

const allowsOnePerHost = ({ operate, text }: ConstraintEntry): boolean =>
  operate === 'UNIQUE' || (operate === 'MAXPER' && text?.value === '1')

function fixedPortsOf({ processes, instance }: ProcessSpec) {
  const all = processes.flatMap(({ ports }, process) =>
    ports.map(({ hostPort: port, protocol }, index) => {
      const socket = `${port} ${protocol.toUpperCase() === 'UDP' ? 'udp' : 'tcp'}`
      return { port, socket, process, index }
    }),
  )
  return instance === 0 ? [] : all.filter(({ port }) => port !== 0)
}

/** Whether its constraints may keep it off the hosts of another application. */
const choosesHosts = ({ constraint }: ProcessSpec): boolean => !constraint.flat().every(allowsOnePerHost)

/** BCS takes only random ports from an offer, so nothing keeps the users of a fixed port apart. */
function* portWarnings(submission: Submission, others: readonly ProcessSpec[]): Generator<Warning> {
  const { spec } = submission
  const mayShareHost = spec.instance > 1 && !spec.constraint.some((entries) => entries.every(allowsOnePerHost))
  const neighbours = choosesHosts(spec) ? [] : others.filter((other) => !choosesHosts(other))
  const ports = fixedPortsOf(spec)
  for (const { port, socket, process, index } of ports) {
    const path = `${pathOfProcess(submission, process)}/ports/${index}/hostPort`
    const sibling = ports.find((one) => one.socket === socket && one.process < process)
    const other = sibling
      ? spec.processes[sibling.process]?.procName
      : neighbours.find((neighbour) => fixedPortsOf(neighbour).some((one) => one.socket === socket))?.id
    if (other) yield warning('fixedPortShared', path, { port: String(port), other })
    else if (mayShareHost) yield warning('fixedPort', path, { port: String(port) })
  }
}

function* notSimulatedWarnings(submission: Submission): Generator<Warning> {
  const { restartPolicy, processes } = submission.spec
  if (restartPolicy.hostRetainTime)
    yield warning('notSimulated', `${pathOfPolicy(submission, 'restartPolicy')}/hostRetainTime`)
  for (const [index, { storage }] of processes.entries())
    if (storage > 0) yield warning('notSimulated', `${pathOfProcess(submission, index)}/resources/limits/storage`)
}
