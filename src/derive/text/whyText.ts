/**
 * Turns the cause for which an app waits into translated sentences. `why` is the cause's code, `facts` are its details,
 * and `params` are those facts formatted for a sentence's placeholders. `whyText` works in two steps:
 *
 * 1. It states the cause: `Backoff` with `{ untilMs: 5000 }` gives "…the next launch is delayed until 5 s."
 * 2. It adds a sentence for each side fact, such as an agent that would fit but is busy.
 */
import { WHY_TEXTS } from '#content/locales/features/why.ts'
import type { Params, Words } from '#content/locales/words.ts'
import type { Findings, Misfit, Why } from '#model/explanation.ts'
import { insufficientResource } from '#model/shortages.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { frameworkName } from './names.ts'
import { factsToParams, capacityText, exactSizeText, whyTranslator } from './factText.ts'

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
  // `near` is the cause on the agent that comes closest to fitting.
  const resource = insufficientResource(facts.near ?? why)
  const params = factsToParams(words, { framework, ...(resource && { resource }), ...facts })
  // The added sentences are about the waiting framework; `params.framework` may name those that hold the offers.
  const ownParams = { ...params, framework: frameworkName(framework) }
  const sideSentences = sideFactNames(facts).map((name) => whyTranslator(words)(`why.${name}`, ownParams))
  return [...causeSentences(words, why, facts, params), ...sideSentences].join(words.gap)
}

/** Step 1. The fact `together` has needs that agents meet one by one, but none at once: `cpus:2;mem:2048`. */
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

/** The main sentence. Each lack of a resource has a special text; other causes have theirs under `textKeyOf`. */
function causeText(words: NamingFormats, why: Why, facts: WhyFacts, params: Params): string {
  const say = whyTranslator(words)
  const { near: causeOnClosestAgent, disk: diskType, withheld: agentNotOfferingAll, needed = '', offered = 0 } = facts
  if (causeOnClosestAgent !== undefined) return closestAgentText(words, causeOnClosestAgent, params)
  if (diskType) return say('why.InsufficientDisk.typed', { ...params, size: exactSizeText(words, needed) })
  if (agentNotOfferingAll) return say('why.InsufficientWithheld', params)
  if (why === 'InsufficientPorts') return portText(words, textKeyOf(why, facts), params)
  if (insufficientResource(why))
    return say(Number(offered) > 0 ? 'why.Insufficient' : 'why.InsufficientNothing', params)

  const instances = say('instances', { count: facts.count ?? 1 })
  // For an instance that is bound to its volume's agent, `standing` says why that agent is unavailable.
  const standing = facts.how === 'volume' && facts.standing ? say(`standing.${facts.standing}`) : ''
  return say(textKeyOf(why, facts), { ...params, count: params['count'] ?? 1, instances, standing })
}

/**
 * Most causes have several texts, `why.CAUSE.VARIANT`. The variant is the fact `how`, unless this table gives another.
 * If there is no such text, `why.CAUSE` is used.
 */
const VARIANT_BY_CAUSE: Partial<Record<Why, (facts: WhyFacts) => string | false | undefined>> = {
  // `message` is that of the task's failure, and `over` means that the delay has passed.
  Backoff: ({ message, how }) => message !== undefined && (how === 'over' ? 'overMessage' : 'message'),
  // The default role `*` is not named.
  OtherRole: ({ role }) => role === '*' && 'plain',
  UnfulfilledRole: ({ needed: acceptedRoles }) => acceptedRoles === '*' && 'plain',
  UnfulfilledConstraint: ({ how, needed: constraints }) => how ?? (constraints?.includes(', ') && 'several'),
  ClusterFull: ({ offered }) => offered === '0' && 'nothing',
  MasterUnreachable: ({ direction: cutDirection }) => cutDirection,
  // `check` says why the instance has not passed its check or confirmed its kill, such as `cutOff`.
  Unhealthy: ({ check }) => check,
  NotReady: ({ check }) => check,
  KillUnanswered: ({ check }) => check,
  // `standing` is the agent's availability, such as `draining`.
  AgentsUnavailable: ({ how, standing }) => how !== 'volume' && how !== 'soon' && standing,
  DeploymentWaits: ({ app }) => app && 'app',
  NoOffers: ({ how, agent }) => how ?? (agent && 'agent'),
}

function textKeyOf(why: Why, facts: WhyFacts): string {
  const variants = [VARIANT_BY_CAUSE[why]?.(facts), facts.how].filter(Boolean)
  return variants.map((variant) => `why.${why}.${variant}`).find((key) => key in WHY_TEXTS.en) ?? `why.${why}`
}

/** Says what rules out the agent that comes closest to fitting. `near` is that agent's own cause. */
function closestAgentText(words: NamingFormats, near: string, params: Params): string {
  if (near === 'InsufficientPorts') return portText(words, 'near.InsufficientPorts', params)
  if (near === 'InsufficientDisk' && 'disk' in params)
    return whyTranslator(words)('near.InsufficientDisk.typed', params)
  const key = insufficientResource(near) ? 'near.Insufficient' : `near.${near}`
  return whyTranslator(words)(key in WHY_TEXTS.en ? key : `why.${near}`, params)
}

/** Side facts that say who holds the room on an agent. Only the first one present is shown. */
const OCCUPANTS = [
  'oldOn', // the app's own old instances
  'orphaned', // a role without a framework, on the agent `leftOn`
  'abandoned', // a framework without a scheduler, on the agent `leftOn`
  'reservedOn', // a reservation
  'busy', // other tasks
] as const

const OTHER_SIDE_FACTS = [
  'unaccepted', // An agent has room in a role that the app does not accept.
  'excluded', // An agent has room, but violates a constraint.
  'unreachable', // An agent has room, but is out of reach.
  'outdated', // The waiting instance has an older definition.
  'factor', // Each failure lengthens the backoff by this factor.
  'gaveUp', // BCS has stopped looking for offers.
  'reported', // The real Marathon gave these reasons.
] as const

/** Step 2. Returns the names of the texts to add, `why.NAME`. */
function sideFactNames(facts: WhyFacts): readonly string[] {
  const has = (name: keyof WhyFacts): boolean => facts[name] !== undefined
  const names = facts.standing === 'maintenance' && has('untilMs') ? ['maintenanceEnds'] : []
  // The values that the agents have for the field of an unmet constraint.
  if (has('field')) names.push(facts.values ? 'values' : 'noValues')
  return [...names, ...OCCUPANTS.filter(has).slice(0, 1), ...OTHER_SIDE_FACTS.filter(has)]
}

/** Fixed ports of a demand such as `8080, 2 × any`, and the number of arbitrary ports. */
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
    if (name === 'mount' || name === 'path') return say('needs.disk', { disk: name, size: exactSizeText(words, mb) })
    return part === 'ports' ? say('needs.ports') : capacityText(words, part)
  })
  return needs.length === 1 ? words.list(needs) : say('needs.together', { all: words.list(needs) })
}

/** Drops `message` from the facts if there are failures, whose text already quotes Mesos' message. */
export function factsWithoutFailureMessage({ facts, failures }: Pick<Findings, 'facts' | 'failures'>): WhyFacts {
  const { message: _message, ...others } = facts
  return failures ? others : facts
}

function misfitText(words: NamingFormats, { reason, needed = '', offered = '', disk }: Misfit): string {
  const say = whyTranslator(words)
  const resource = insufficientResource(reason)
  if (disk !== undefined) return say('obstacle.InsufficientDisk.typed', { disk })
  if (resource !== undefined) return say('obstacle.Insufficient', factsToParams(words, { resource, needed, offered }))
  if (reason === 'InsufficientPorts') return portText(words, 'obstacle.InsufficientPorts', { needed })
  return say(`obstacle.${reason}`, { needed, offered })
}

/** Names all unmet needs (misfits) on the closest agent; null for a single one, which the cause already names. */
export function obstaclesText(words: NamingFormats, { closest }: Pick<Findings, 'closest'>): string | null {
  if (!closest || closest.misfits.length < 2) return null
  const { agent, misfits } = closest
  const all = misfits.map((misfit) => misfitText(words, misfit)).join(whyTranslator(words)('obstacles.and'))
  return whyTranslator(words)('obstacles', { agent, count: misfits.length, all })
}
