/**
 * Turns the cause for which an app waits into translated sentences. `why`: the cause's code, such as `QuotaLimit`.
 * `params`: the values for a sentence's placeholders. `facts`: the cause's details, of which these select sentences:
 *
 * - `how`: a variant of the cause, such as `taken` for a port that exists but is in use
 * - `together`: needs that no single agent meets at once, such as `cpus:2;mem:2048`
 * - `near`: the reason that rules out the closest agent among those that have enough of what `why` names
 * - `standing`: an agent's availability, such as `draining` or `maintenance`
 */
import { WHY_TEXTS } from '#content/locales/features/why.ts'
import type { Params, Sentence, Words } from '#content/locales/words.ts'
import type { Findings, Misfit, Why } from '#model/explanation.ts'
import type { FixFacts } from '#model/fixes.ts'
import { insufficientResource, SCALARS } from '#model/shortages.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { amountText, MB_PER_GB, sizeText } from './amounts.ts'
import { frameworkName } from './names.ts'

/** The formatting functions of a language, without its shared texts. */
export type Formats = Omit<Words, 't' | 'with'> & {
  /** Whether the Overview leaves the cause of a wait to the user, as in a challenge. */
  readonly hidesCauses?: boolean
}

/** `names` replaces the ids of agents and other components in a sentence. */
export interface NamingFormats extends Formats {
  readonly names?: { readonly agent: (id: string) => string; readonly component: (id: string) => string }
}

function translator({ lang, say }: Formats): (key: string, params?: Params) => string {
  const texts = WHY_TEXTS[lang] as Readonly<Record<string, Sentence>>
  return (key, params = {}) => say(texts[key] ?? key, params)
}

/** `cpus:2;mem:2048;ports:[…]` becomes `2 CPUs, 2 GB`. */
export function capacityText(words: NamingFormats, resources: string): string {
  const say = translator(words)
  const parts = resources.split(';').flatMap((part) => {
    const [, name, value] = /^(\w+)[^:]*:([\d.]+)$/.exec(part) ?? []
    return SCALARS.flatMap((one) => (one === name ? amountText(words, one, Number(value), { exact: true }) : []))
  })
  return parts.length === 0 ? say('nothing') : words.series(parts)
}

/** Facts that hold an amount of the resource that the fact `resource` names. */
const AMOUNT_FACTS: ReadonlySet<string> = new Set(['needed', 'offered', 'limit', 'used', 'kept'])

/** In English, the second number of CPUs in a sentence has no unit: “may use 2 CPUs, and 2 are in use”. */
function factAmount(words: NamingFormats, name: string, resource: string, value: number): string {
  const isSecond = words.lang === 'en' && (name === 'used' || name === 'offered')
  return isSecond && (resource === 'cpus' || resource === 'gpus')
    ? words.number(value)
    : capacityText(words, `${resource}:${value}`)
}

function exactSizeText(words: NamingFormats, mb: unknown): string {
  return sizeText(words, Number(mb), { exact: true })
}

/** Facts that hold an agent's id, and those that hold the two ends of a link. */
const AGENT_FACTS: ReadonlySet<string> = new Set(['agent', 'busy', 'leftOn'])
const LINK_END_FACTS: ReadonlySet<string> = new Set(['one', 'other'])
/** Facts in ms, with the placeholders that show them in seconds. Times are rounded; durations are exact. */
const TIME_PLACEHOLDERS: Readonly<Record<string, string>> = { fromMs: 'from', untilMs: 'until', revivesAtMs: 'revives' }
const DURATION_PLACEHOLDERS: Readonly<Record<string, string>> = { ms: 's', timeoutMs: 'timeout' }

/** Converts facts to the placeholder values of a sentence: `{ untilMs: 5000 }` becomes `{ until: '5' }`. */
export function factsToParams(words: NamingFormats, facts: FixFacts | WhyFacts): Params {
  const { resource, used } = facts
  const shown = Object.entries(facts).map(([name, value]): readonly [string, string | number] => {
    const text = String(value)
    if (AGENT_FACTS.has(name)) return [name, words.names?.agent(text) ?? text]
    if (LINK_END_FACTS.has(name)) return [name, words.names?.component(text) ?? text]
    if (TIME_PLACEHOLDERS[name]) return [TIME_PLACEHOLDERS[name], words.number(Number(value) / 1000, 1)]
    if (DURATION_PLACEHOLDERS[name]) return [DURATION_PLACEHOLDERS[name], Number(value) / 1000]
    if (AMOUNT_FACTS.has(name) && resource !== undefined)
      return [name, factAmount(words, name, String(resource), Number(value))]
    if (name === 'framework') return [name, text.split(', ').map(frameworkName).join(', ')]
    if (name === 'resources') return ['amount', capacityText(words, text)]
    if (name === 'mb') return ['amount', exactSizeText(words, value)]
    return [name, typeof value === 'number' ? value : text]
  })
  // `count` selects the plural form: “1 CPU is in use”, “2 are in use”.
  const inUnits = Number(used) / (resource === 'mem' || resource === 'disk' ? MB_PER_GB : 1)
  return { ...(used === undefined ? {} : { count: inUnits }), ...Object.fromEntries(shown) }
}

/** Fixed ports of a demand such as `8080, 2 × any`, and the number of arbitrary ports. */
export function parsePortDemand(needed: string): { readonly port: string; readonly count: number } {
  const parts = needed.split(', ')
  const isAny = (part: string): boolean => part.endsWith(' × any')
  return { port: parts.filter((part) => !isAny(part)).join(', '), count: Number.parseInt(parts.find(isAny) ?? '0', 10) }
}

/** `part` is a text key. Its `.any` variant is used if no fixed port is needed. */
function portText(words: NamingFormats, part: string, params: Params): string {
  const { port, count } = parsePortDemand(String(params['needed'] ?? ''))
  return translator(words)(port === '' ? `${part}.any` : part, { ...params, needed: port, count })
}

/** `cpus:2;mem:2048` becomes `2 CPUs and 2 GB together`. */
export function togetherText(words: NamingFormats, together: string): string {
  const say = translator(words)
  const needs = together.split(';').map((part) => {
    const [name = '', mb] = part.split(':')
    if (name === 'mount' || name === 'path') return say('needs.disk', { disk: name, size: exactSizeText(words, mb) })
    return part === 'ports' ? say('needs.ports') : capacityText(words, part)
  })
  return needs.length === 1 ? words.list(needs) : say('needs.together', { all: words.list(needs) })
}

/** Describes the agent that comes closest to fitting, if agents lack different things. */
function nearText(words: NamingFormats, near: string, params: Params): string {
  if (near === 'InsufficientPorts') return portText(words, 'near.InsufficientPorts', params)
  if (near === 'InsufficientDisk' && 'disk' in params) return translator(words)('near.InsufficientDisk.typed', params)
  const key = insufficientResource(near) ? 'near.Insufficient' : `near.${near}`
  return translator(words)(key in WHY_TEXTS.en ? key : `why.${near}`, params)
}

/** Facts that add a sentence each. `OCCUPANTS` say who holds the resources; only the first one present is shown. */
const OCCUPANTS = ['oldOn', 'orphaned', 'abandoned', 'reservedOn', 'busy'] as const
const FURTHER_FACTS = ['unaccepted', 'excluded', 'unreachable', 'outdated', 'factor', 'gaveUp', 'reported'] as const

function mainSentences(words: NamingFormats, why: Why, facts: WhyFacts, params: Params): readonly string[] {
  if (!facts.together) return [causeText(words, why, facts, params)]
  const say = translator(words)
  const suffix = facts.constraint === undefined ? '' : '.constraint'
  const withNeeds = { ...params, needs: togetherText(words, facts.together) }
  // First the agent that is unavailable, and then what the other agents lack.
  if (why === 'AgentsUnavailable')
    return [causeText(words, why, facts, params), say(`why.together.others${suffix}`, withNeeds)]
  const noAgentHasAll = say(`why.together${suffix}`, withNeeds)
  return facts.near ? [noAgentHasAll, nearText(words, facts.near, params)] : [noAgentHasAll]
}

/** A cause in sentences. `framework`: the waiting framework, used if the cause does not name another one. */
export function whyText(words: NamingFormats, why: Why, facts: WhyFacts, framework: string): string {
  const resource = insufficientResource(facts.near ?? why)
  const params = factsToParams(words, { framework, ...(resource && { resource }), ...facts })
  const has = (name: keyof WhyFacts): boolean => facts[name] !== undefined
  const addedKeys = [
    ...(facts.standing === 'maintenance' && has('untilMs') ? ['maintenanceEnds'] : []),
    // The values that the agents have for the field of an unmet constraint.
    ...(has('field') ? [facts.values ? 'values' : 'noValues'] : []),
    ...OCCUPANTS.filter(has).slice(0, 1),
    ...FURTHER_FACTS.filter(has),
  ]
  // The added sentences are about the waiting framework; `params.framework` may name those that hold the offers.
  const ownParams = { ...params, framework: frameworkName(framework) }
  const added = addedKeys.map((key) => translator(words)(`why.${key}`, ownParams))
  return [...mainSentences(words, why, facts, params), ...added].join(words.gap)
}

/** The key of the most specific text that exists for a cause: `why.Backoff.message`, say, before `why.Backoff`. */
function mostSpecificKey(why: Why, facts: WhyFacts): string {
  const { how, needed = '' } = facts
  const isBackoffOver = how === 'over'
  const isDefaultRole = facts.role === '*' || needed === '*'
  const suffixesByPriority = [
    facts.message !== undefined && (isBackoffOver ? 'overMessage' : 'message'),
    isDefaultRole && 'plain',
    facts.offered === '0' && 'nothing',
    facts.direction,
    facts.check,
    how,
    needed.includes(', ') && 'several',
    facts.standing,
    facts.app && 'app',
    facts.agent && 'agent',
  ].filter(Boolean)
  return suffixesByPriority.map((suffix) => `why.${why}.${suffix}`).find((key) => key in WHY_TEXTS.en) ?? `why.${why}`
}

/** The sentence that states the cause. */
function causeText(words: NamingFormats, why: Why, facts: WhyFacts, params: Params): string {
  const say = translator(words)
  const { how, near, needed = '', offered } = facts
  if (facts.disk !== undefined && near === undefined)
    return say('why.InsufficientDisk.typed', { ...params, size: exactSizeText(words, needed) })
  if (near !== undefined) return nearText(words, near, params)
  if (facts.withheld) return say('why.InsufficientWithheld', params)
  if (insufficientResource(why))
    return say(Number(offered ?? 0) > 0 ? 'why.Insufficient' : 'why.InsufficientNothing', params)
  if (why === 'InsufficientPorts')
    return portText(words, `why.InsufficientPorts${how === 'taken' ? '.taken' : ''}`, params)
  const instances = say('instances', { count: facts.count ?? 1 })
  const standing = how === 'volume' && facts.standing ? say(`standing.${facts.standing}`) : ''
  return say(mostSpecificKey(why, facts), { count: 1, ...params, instances, standing })
}

/** Drops `message` from the facts if there are failures, whose text already quotes Mesos' message. */
export function factsWithoutFailureMessage({ facts, failures }: Pick<Findings, 'facts' | 'failures'>): WhyFacts {
  const { message: _message, ...others } = facts
  return failures ? others : facts
}

function obstacleText(words: NamingFormats, { reason, needed = '', offered = '', disk }: Misfit): string {
  const say = translator(words)
  const resource = insufficientResource(reason)
  if (disk !== undefined) return say('obstacle.InsufficientDisk.typed', { disk })
  if (resource !== undefined) return say('obstacle.Insufficient', factsToParams(words, { resource, needed, offered }))
  if (reason === 'InsufficientPorts') return portText(words, 'obstacle.InsufficientPorts', { needed })
  return say(`obstacle.${reason}`, { needed, offered })
}

/** Names all obstacles on the agent that fits best; null if there is at most one, which the cause tells. */
export function obstaclesText(words: NamingFormats, { closest }: Pick<Findings, 'closest'>): string | null {
  if (!closest || closest.misfits.length < 2) return null
  const { agent, misfits } = closest
  const all = misfits.map((misfit) => obstacleText(words, misfit)).join(translator(words)('obstacles.and'))
  return translator(words)('obstacles', { agent, count: misfits.length, all })
}
