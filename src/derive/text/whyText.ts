/**
 * Turns the cause for which an app waits into translated sentences. For example:
 *
 *     why      the cause's code                              'Backoff'
 *     facts    its details (see model/whyFacts.ts)           { untilMs: 5000 }
 *     params   the facts, formatted for the placeholders
 *     result   the cause, and a sentence for each side fact  "…the next launch is delayed until 5 s."
 *
 * If no agent has room, two facts change the wording. `near` is the reason that rules out the agent which comes closest
 * to fitting. `together` lists needs that agents meet one by one, but none at once: `cpus:2;mem:2048`.
 */
import { WHY_TEXTS } from '#content/locales/features/why.ts'
import type { Params, Words } from '#content/locales/words.ts'
import type { Findings, Misfit, Why } from '#model/explanation.ts'
import { insufficientResource } from '#model/shortages.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { frameworkName } from './names.ts'
import { factsToParams, capacityText, exactSizeText, whyTranslator } from './factText.ts'
import { causeTextKey, sideFactNames } from './whyTextKeys.ts'

/** How to word texts: the formatting functions of a language, and whether to give causes away. */
export type Formats = Omit<Words, 't' | 'with'> & {
  /** Whether the Overview leaves the cause of a wait to the user, as in a challenge. */
  readonly hidesCauses?: boolean
}

/** `names` replaces the ids of agents and other components in a sentence. */
export interface NamingFormats extends Formats {
  readonly names?: { readonly agent: (id: string) => string; readonly component: (id: string) => string }
}

/** A cause in sentences. `framework`: the waiting framework, used if the cause does not name another one. */
export function whyText(words: NamingFormats, why: Why, facts: WhyFacts, framework: string): string {
  const resource = insufficientResource(facts.near ?? why)
  const params = factsToParams(words, { framework, ...(resource && { resource }), ...facts })
  // The added sentences are about the waiting framework; `params.framework` may name those that hold the offers.
  const ownParams = { ...params, framework: frameworkName(framework) }
  const sideSentences = sideFactNames(facts).map((name) => whyTranslator(words)(`why.${name}`, ownParams))
  return [...causeSentences(words, why, facts, params), ...sideSentences].join(words.gap)
}

function causeSentences(words: NamingFormats, why: Why, facts: WhyFacts, params: Params): readonly string[] {
  if (!facts.together) return [causeText(words, why, facts, params)]
  const say = whyTranslator(words)
  const suffix = facts.constraint === undefined ? '' : '.constraint'
  const withNeeds = { ...params, needs: togetherText(words, facts.together) }
  // First the agent that is unavailable, and then what the other agents lack.
  if (why === 'AgentsUnavailable')
    return [causeText(words, why, facts, params), say(`why.together.others${suffix}`, withNeeds)]
  const noAgentHasAll = say(`why.together${suffix}`, withNeeds)
  return facts.near ? [noAgentHasAll, closestAgentText(words, facts.near, params)] : [noAgentHasAll]
}

/** The main sentence. A lack of resources is worded by what is lacking, and any other cause by its code. */
function causeText(words: NamingFormats, why: Why, facts: WhyFacts, params: Params): string {
  const say = whyTranslator(words)
  const { near: causeOnClosestAgent, disk: diskType, withheld: agentNotOfferingAll, needed = '', offered = 0 } = facts
  if (causeOnClosestAgent !== undefined) return closestAgentText(words, causeOnClosestAgent, params)
  if (diskType) return say('why.InsufficientDisk.typed', { ...params, size: exactSizeText(words, needed) })
  if (agentNotOfferingAll) return say('why.InsufficientWithheld', params)
  if (why === 'InsufficientPorts') return portText(words, causeTextKey(why, facts), params)
  if (insufficientResource(why))
    return say(Number(offered) > 0 ? 'why.Insufficient' : 'why.InsufficientNothing', params)

  const instances = say('instances', { count: facts.count ?? 1 })
  // For an instance that is bound to its volume's agent, `standing` says why that agent is unavailable.
  const standing = facts.how === 'volume' && facts.standing ? say(`standing.${facts.standing}`) : ''
  return say(causeTextKey(why, facts), { ...params, count: params['count'] ?? 1, instances, standing })
}

/** Says what rules out the agent that comes closest to fitting. `near` is that agent's own cause. */
function closestAgentText(words: NamingFormats, near: string, params: Params): string {
  if (near === 'InsufficientPorts') return portText(words, 'near.InsufficientPorts', params)
  if (near === 'InsufficientDisk' && 'disk' in params)
    return whyTranslator(words)('near.InsufficientDisk.typed', params)
  const key = insufficientResource(near) ? 'near.Insufficient' : `near.${near}`
  return whyTranslator(words)(key in WHY_TEXTS.en ? key : `why.${near}`, params)
}

/** Splits the fact `needed` into fixed and arbitrary ports: `8080, 2 × any` gives `{ port: '8080', count: 2 }`. */
export function parsePortDemand(needed: string): { readonly port: string; readonly count: number } {
  const parts = needed.split(', ')
  const isAny = (part: string): boolean => part.endsWith(' × any')
  return { port: parts.filter((part) => !isAny(part)).join(', '), count: Number.parseInt(parts.find(isAny) ?? '0', 10) }
}

/** The key's `.any` variant is used if no fixed port is needed. */
function portText(words: NamingFormats, key: string, params: Params): string {
  const { port, count } = parsePortDemand(String(params['needed'] ?? ''))
  return whyTranslator(words)(port === '' ? `${key}.any` : key, { ...params, needed: port, count })
}

/** `cpus:2;mem:2048` becomes `2 CPUs and 2 GB together`. */
export function togetherText(words: NamingFormats, together: string): string {
  const say = whyTranslator(words)
  const needs = together.split(';').map((part) => {
    const [name = '', mb] = part.split(':')
    const isDiskType = name === 'mount' || name === 'path'
    if (isDiskType) return say('needs.disk', { disk: name, size: exactSizeText(words, mb) })
    return part === 'ports' ? say('needs.ports') : capacityText(words, part)
  })
  return needs.length === 1 ? words.list(needs) : say('needs.together', { all: words.list(needs) })
}

/** Drops `message` from the facts if there are failures, whose text already quotes Mesos' message. */
export function factsWithoutFailureMessage({ facts, failures }: Pick<Findings, 'facts' | 'failures'>): WhyFacts {
  const { message: _message, ...others } = facts
  return failures ? others : facts
}

/** A misfit is one need of the app that an agent does not meet. The texts call it an obstacle. */
function misfitText(words: NamingFormats, { reason, needed = '', offered = '', disk }: Misfit): string {
  const say = whyTranslator(words)
  const resource = insufficientResource(reason)
  if (disk !== undefined) return say('obstacle.InsufficientDisk.typed', { disk })
  if (resource !== undefined) return say('obstacle.Insufficient', factsToParams(words, { resource, needed, offered }))
  if (reason === 'InsufficientPorts') return portText(words, 'obstacle.InsufficientPorts', { needed })
  return say(`obstacle.${reason}`, { needed, offered })
}

/** Names all misfits on the closest agent; null for a single one, which the cause already names. */
export function obstaclesText(words: NamingFormats, { closest }: Pick<Findings, 'closest'>): string | null {
  if (!closest || closest.misfits.length < 2) return null
  const { agent, misfits } = closest
  const all = misfits.map((misfit) => misfitText(words, misfit)).join(whyTranslator(words)('obstacles.and'))
  return whyTranslator(words)('obstacles', { agent, count: misfits.length, all })
}
