/**
 * A sweep runs a scenario with many seeds. A parameter is a setting that it also varies, within a range. The drawn
 * value depends only on the seed and the parameter itself: a seed gives the same scenario on every machine, and an
 * additional parameter does not change the values of others.
 *
 * ```
 * parameters = parameter { "," parameter }     parameter = name "=" number ".." number
 * name  = "latencyMs" | "losses" | "agents" | "refuseMs" [ "(" framework ")" ] | "instances(" app [ "," framework ] ")"
 *       | JSON pointer
 * ```
 */
import { getOrAdd } from '#base/collections.ts'
import { err, ok, type Result } from '#base/result.ts'
import { makeRng, nextInt, type RngState } from '#base/rng.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { applyPatch } from '#model/patch.ts'
import { agentIdsOf } from '#model/scenario/agent.ts'
import type { Action, AgentDocument, FrameworkDocument, ScenarioDocument } from '#model/scenario/document.ts'
import { DEFAULT_END_MS } from '#model/scenario/edit.ts'
import type { SyntaxCode, SyntaxIssue } from './grammar.ts'

export interface Parameter {
  /** Text of the parameter: `latencyMs`, `refuseMs(marathon)`, `/agents/0/count`. */
  readonly name: string
  readonly from: number
  readonly to: number
}

export const MAX_PARAMETERS = 8

interface ParameterKind {
  /** The highest allowed value; higher ones would make the runs too slow. */
  readonly max: number
  /** Whether a document has the parameter. `target`: the framework or app in brackets after its name. */
  readonly existsIn: (document: ScenarioDocument, target: string | null) => boolean
  /** Returns the document with the parameter set to `value`. */
  readonly apply: (document: ScenarioDocument, value: number, target: string | null, rng: RngState) => ScenarioDocument
}

const hasNoTarget: ParameterKind['existsIn'] = (_, target) => target === null
const hasRefusingFramework: ParameterKind['existsIn'] = ({ frameworks }, target) =>
  frameworks.some((framework) => hasRefuseSetting(framework, target))
const hasApp: ParameterKind['existsIn'] = ({ actions = [] }, target) =>
  actions.some((action) => isSubmitOf(action, target))

const KINDS = new Map<string, ParameterKind>([
  ['latencyMs', { max: 600_000, existsIn: hasNoTarget, apply: withMaxLatency }],
  ['losses', { max: 100, existsIn: hasNoTarget, apply: withLosses }],
  ['agents', { max: 1000, existsIn: hasNoTarget, apply: withAgents }],
  ['refuseMs', { max: 31_536_000_000, existsIn: hasRefusingFramework, apply: withRefuseMs }], // 365 days
  ['instances', { max: 1000, existsIn: hasApp, apply: withInstances }],
])

/** Splits `refuseMs(marathon)` into kind and target. `kind` is undefined for a JSON pointer or an unknown name. */
function parseName(name: string) {
  const [, word = '', target] = /^([A-Za-z]+)(?:\(([^()]+)\))?$/.exec(name) ?? []
  return { kind: KINDS.get(word), target: target?.trim() ?? null }
}

/** The scenario for a seed, with each parameter set to the value that the seed draws for it. */
export function variantOf(
  document: ScenarioDocument,
  seed: number,
  parameters: readonly Parameter[],
): ScenarioDocument {
  let variant: ScenarioDocument = { ...document, seed }
  // Losses come last, because they are drawn from the agents that then exist.
  const ordered = [...parameters].sort((a, b) => Number(a.name === 'losses') - Number(b.name === 'losses'))
  for (const parameter of ordered) {
    const rng = rngOf(seed, parameter)
    const next = withParameter(variant, parameter.name, drawValue(parameter, rng), rng)
    if (next.ok) variant = next.value
  }
  return variant
}

const rngOf = (seed: number, { name }: Parameter): RngState => makeRng(seed, `parameter ${name}`)

/** The value that a seed draws for each parameter, by the parameter's name. */
export function valuesOf(seed: number, parameters: readonly Parameter[]): Readonly<Record<string, number>> {
  return Object.fromEntries(parameters.map((one) => [one.name, drawValue(one, rngOf(seed, one))]))
}

function drawValue({ from, to }: Parameter, rng: RngState): number {
  if (Number.isInteger(from) && Number.isInteger(to)) return nextInt(rng, from, to)
  return nextInt(rng, Math.round(from * 1000), Math.round(to * 1000)) / 1000
}

function withParameter(document: ScenarioDocument, name: string, value: number, rng: RngState) {
  const { kind, target } = parseName(name)
  return kind ? ok(kind.apply(document, value, target, rng)) : withPointer(document, name, value)
}

function withRefuseMs(document: ScenarioDocument, ms: number, target: string | null): ScenarioDocument {
  const frameworks = document.frameworks.map((framework) => {
    if (!hasRefuseSetting(framework, target)) return framework
    return framework.kind === 'marathon'
      ? { ...framework, flags: { ...framework.flags, declineOfferDurationMs: ms } }
      : { ...framework, refuseMs: ms }
  })
  return { ...document, frameworks }
}

function hasRefuseSetting(framework: FrameworkDocument, target: string | null): boolean {
  return (framework.kind === 'batch' || framework.kind === 'marathon') && (target === null || framework.id === target)
}

/** The first `wanted` agents; if there are fewer, copies of the last one are added. */
function withAgents(document: ScenarioDocument, wanted: number): ScenarioDocument {
  let missing = wanted
  const agents: AgentDocument[] = []
  for (const agent of document.agents) {
    const ids = agentIdsOf(agent).slice(0, missing)
    missing -= ids.length
    // A group ends at the number of its last agent, and may leave some out before it.
    const count = Number(ids.at(-1)?.slice(agent.id.length + 1))
    const isWhole = agent.count === undefined || missing > 0
    if (ids.length > 0) agents.push(isWhole ? agent : { ...agent, count })
  }
  const last = agents.at(-1)
  if (missing === 0 || !last) return { ...document, agents }
  if (last.count !== undefined) {
    const grown = { ...last, count: last.count + missing }
    return { ...document, agents: [...agents.slice(0, -1), grown] }
  }
  const usedIds = new Set(agents.map(({ id }) => id))
  for (let n = agents.length + 1; missing > 0; n += 1) {
    const id = `agent-${n}`
    if (usedIds.has(id)) continue
    agents.push({ ...last, id })
    missing -= 1
  }
  return { ...document, agents }
}

/** Adds actions that lose messages at random times, on random links between the master and agents or drivers. */
function withLosses(document: ScenarioDocument, count: number, _target: unknown, rng: RngState): ScenarioDocument {
  const peers = [
    ...document.frameworks.map(({ id }) => `driver:${id}`),
    ...document.agents.flatMap((agent) => agentIdsOf(agent)),
  ]
  if (peers.length === 0) return document
  const end = document.untilMs ?? DEFAULT_END_MS
  const losses = Array.from({ length: count }, (): Action => {
    const peer = peers[nextInt(rng, 0, peers.length - 1)] as string
    const [from, to] = nextInt(rng, 0, 1) === 0 ? [peer, 'master'] : ['master', peer]
    return { atMs: nextInt(rng, 0, Math.max(0, end - 1)), do: 'loseNext', from, to }
  })
  return { ...document, actions: [...(document.actions ?? []), ...losses] }
}

/** `target` is `APP` or `APP,FRAMEWORK`. */
function isSubmitOf(action: Action, target: string | null): boolean {
  if (action.do !== 'submitApp' || target === null) return false
  const [, app = '', framework = action.framework] = /^([^,]*?)(?:\s*,\s*(.*))?$/.exec(target) ?? []
  return canonicalPath(String(action.app['id'] ?? '')) === canonicalPath(app) && framework === action.framework
}

function withInstances(document: ScenarioDocument, instances: number, app: string | null): ScenarioDocument {
  const actions = (document.actions ?? []).map((action) =>
    action.do === 'submitApp' && isSubmitOf(action, app) ? { ...action, app: { ...action.app, instances } } : action,
  )
  return { ...document, actions }
}

function withMaxLatency(document: ScenarioDocument, highest: number): ScenarioDocument {
  const current = document.network?.latencyMs ?? 1
  const lowest = typeof current === 'number' ? current : current[0]
  return { ...document, network: { ...document.network, latencyMs: [Math.min(lowest, highest), highest] } }
}

/** Sets the value at a JSON pointer. `replace` is tried first, because `add` would insert into a list. */
function withPointer(document: ScenarioDocument, path: string, value: number): Result<ScenarioDocument, string> {
  const replaced = applyPatch(document, [{ op: 'replace', path, value }])
  if (replaced.ok) return ok(replaced.value as ScenarioDocument)
  const added = applyPatch(document, [{ op: 'add', path, value }])
  return added.ok ? ok(added.value as ScenarioDocument) : err(added.error.message)
}

/** Captures the three parts of `NAME=LOW..HIGH`. */
const PARAMETER =
  /^\s*(\/[^=]*|[A-Za-z]+(?:\([^()]+\))?)\s*=\s*(-?\d{1,12}(?:\.\d{1,3})?)\s*\.\.\s*(-?\d{1,12}(?:\.\d{1,3})?)\s*$/

/** A comma outside of brackets. */
const SEPARATOR = /,(?![^(]*\))/

function issue(at: number, code: SyntaxCode, about: string, message: string): Result<never, SyntaxIssue> {
  return err({ at, code, about, message })
}

function readParameter(text: string, at: number, document: ScenarioDocument): Result<Parameter, SyntaxIssue> {
  const offset = at + text.length - text.trimStart().length
  const match = PARAMETER.exec(text)
  if (!match) return issue(offset, 'parameter', text.trim(), `'${text.trim()}' is not a parameter: NAME=A..B is`)
  const [, written = '', low = '', high = ''] = match
  const name = written.trim()
  const parameter: Parameter = { name, from: Number(low), to: Number(high) }
  const { kind, target } = parseName(name)
  if (!name.startsWith('/') && !kind?.existsIn(document, target))
    return issue(offset, 'parameter', name, `this scenario has no parameter '${name}'`)
  const isWhole = Number.isInteger(parameter.from) && Number.isInteger(parameter.to)
  const breaksLimits = kind && (parameter.from < 0 || parameter.to > kind.max || !isWhole)
  const rule = kind ? `whole numbers from 0 to ${kind.max}, upwards` : 'upwards'
  if (parameter.from > parameter.to || breaksLimits) return issue(offset, 'range', name, `${name}: ${rule}`)
  // A trial with any seed shows whether a JSON pointer can be set.
  const tried = withParameter(document, name, parameter.from, makeRng(0, name))
  return tried.ok ? ok(parameter) : issue(offset, 'parameter', name, `${name}: ${tried.error}`)
}

/** Parses parameters such as `agents=1..5,losses=0..3`; an empty text means none. */
export function readParameters(text: string, document: ScenarioDocument): Result<readonly Parameter[], SyntaxIssue> {
  if (text.trim() === '') return ok([])
  if (text.length > 2000) return issue(2000, 'long', '2000', 'longer than 2000 characters')
  const parameters: Parameter[] = []
  let at = 0
  for (const part of text.split(SEPARATOR)) {
    const parameter = readParameter(part, at, document)
    if (!parameter.ok) return parameter
    if (parameters.some(({ name }) => name === parameter.value.name))
      return issue(at, 'many', parameter.value.name, `'${parameter.value.name}' stands there twice`)
    parameters.push(parameter.value)
    at += part.length + 1
  }
  return parameters.length > MAX_PARAMETERS
    ? issue(0, 'many', String(MAX_PARAMETERS), `at most ${MAX_PARAMETERS} parameters`)
    : ok(parameters)
}

/** Apps as arguments. An id that several Marathons have is listed once for all, and once for each. */
export function appArguments(apps: readonly { readonly id: string; readonly framework: string }[]): readonly string[] {
  const namesakes = new Map<string, Map<string, string>>()
  for (const { id, framework } of apps) getOrAdd(namesakes, canonicalPath(id), () => new Map()).set(framework, id)
  return [...namesakes.values()].flatMap((ids) => {
    const qualified = ids.size > 1 ? [...ids].map(([framework, id]) => `${id},${framework}`) : []
    return [...new Set(ids.values()), ...qualified]
  })
}

/** Names of the parameters that this scenario has, without JSON pointers. */
export function parameterNames(document: ScenarioDocument): readonly string[] {
  const refusing = document.frameworks.filter((framework) => hasRefuseSetting(framework, null)).map(({ id }) => id)
  const submitted = (document.actions ?? [])
    .filter((action) => action.do === 'submitApp')
    .map(({ app, framework }) => ({ id: String(app['id'] ?? ''), framework }))
  const apps = appArguments(submitted).map((app) => `instances(${app})`)
  return [
    'latencyMs',
    'losses',
    'agents',
    ...(refusing.length > 1 ? ['refuseMs'] : []),
    ...refusing.map((id) => `refuseMs(${id})`),
    ...apps,
  ]
}
