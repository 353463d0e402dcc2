/**
 * Explains in translated sentences why an app waits. The input is the code of the cause (`why`), such as 'Backoff', and
 * its details (`facts`, see model/whyFacts.ts), such as `{ untilMs: 5000 }`. `params` are the same facts, formatted for
 * the placeholders of the texts in content/locales/en/why.ts. The comments quote examples of those texts.
 */
import type { Params, Words } from '#content/locales/words.ts'
import type { AssumedCluster, Findings, Misfit, Why } from '#model/explanation.ts'
import type { CensusGroup } from '#model/headcount.ts'
import { quantities, resourcesOf, toMilli } from '#model/resources.ts'
import { insufficientResource } from '#model/shortages.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { withAllowedValues } from './allowedText.ts'
import { frameworkName } from './names.ts'
import { agentsText, factsToParams, capacityText, exactSizeText, portParams, whyTranslator } from './factText.ts'
import { causeTextKey, sideFactNames } from './whyTextKeys.ts'

/** A language's formatters of numbers, times and lists: its `Words` without the lookup of texts. */
export type Formats = Omit<Words, 't' | 'with'> & {
  /** Whether texts omit the cause of a wait, because the user is to find it in an exercise. */
  readonly hidesCauses?: boolean
}

/** With `names`, sentences call agents and other components by their display names instead of their ids. */
export interface NamingFormats extends Formats {
  readonly names?: { readonly agent: (id: string) => string; readonly component: (id: string) => string }
}

/**
 * The cause, followed by a sentence for each secondary (side) fact: "agent-2 has enough resources, but is ruled out".
 * It does not repeat what the preceding clauses about the `census` have said.
 */
export function whyText(...args: Parameters<typeof whySentences>): string {
  const { main, side } = whySentences(...args)
  return [...main, ...side].filter(Boolean).join(args[0].gap)
}

export function whySentences(
  words: NamingFormats,
  why: Why,
  facts: WhyFacts,
  waitingFramework: string,
  census: readonly CensusGroup[] = [],
) {
  const described = new Set(census.flatMap(({ reach, end, agents }) => (reach || end ? agents : [])))
  const followsCensus = (facts.agents ?? [facts.agent ?? '']).every((agent) => described.has(agent))
  const say = whyTranslator(words)
  // If no agent fits, `facts.near` may be the code of what rules out the agent that comes closest.
  const resource = insufficientResource(facts.near ?? why)
  // The cause may name another framework, such as one that holds an offer. Side facts always mean the waiting one.
  const params = {
    ...factsToParams(words, { framework: waitingFramework, ...(resource && { resource }), ...facts }),
    standing: say(
      `standing.${facts.markedUnreachable ? 'markedUnreachable' : (facts.standing ?? facts.unusable ?? 'unreachable')}`,
      {
        count: facts.agents?.length ?? 1,
      },
    ),
    ...(why === 'HeldByOthers' && frameworksParams(words, facts.framework ?? '')),
    ...(facts.agents && { [facts.unreachable ? 'unreachable' : 'agent']: agentsText(words, facts.agents) }),
    ...(facts.port && portParams(words, facts.port)),
    ...(facts.allowedValues && { message: withAllowedValues(say, facts.message ?? '', facts.allowedValues) }),
  }
  const sideParams = {
    ...params,
    framework: frameworkName(waitingFramework),
    ...(facts.lowerShares && frameworksParams(words, facts.lowerShares)),
    ...(facts.groups && { groups: groupsText(words, facts.groups) }),
    ...(facts.lacks && { lacks: words.list(needTexts(words, facts.lacks)) }),
  }
  const side = sideFactNames(facts).flatMap((name) => {
    // The cause may name several agents, but `returned` is known only of the first.
    if (name === 'returned') return say('why.returned', { agent: agentsText(words, [facts.agent ?? '']) })
    const agents = name === 'alsoOn' && facts[name]
    if (agents && agents.every((agent) => described.has(agent))) return []
    return say(`why.${name}`, agents ? { count: agents.length, agents: agentsText(words, agents) } : sideParams)
  })
  return { main: causeSentences(words, why, facts, params, followsCensus), side }
}

/** `a and b`, or `3 other frameworks`. */
function frameworksParams(words: NamingFormats, list: string) {
  const names = list.split(', ').map(frameworkName)
  const count = names.length
  return { count, others: count > 2 ? whyTranslator(words)('otherFrameworks', { count }) : words.list(names) }
}

/** Usually one text. It can take two if the app has a combination of needs of which each agent meets only a part. */
function causeSentences(
  words: NamingFormats,
  why: Why,
  facts: WhyFacts,
  params: Params,
  followsCensus: boolean,
): readonly string[] {
  const say = whyTranslator(words)
  const { near: closestAgentReason, together: combinedNeeds, constraint } = facts
  const cause = closestAgentReason
    ? closestAgentText(words, closestAgentReason, params)
    : causeText(words, why, facts, params, followsCensus)
  if (!combinedNeeds) return [cause]

  const suffix = constraint === undefined ? '' : '.constraint'
  const withNeeds = { ...params, needs: togetherText(words, combinedNeeds) }
  // "agent-1 has enough resources, but is deactivated. No other agent offers 2 CPUs and 2 GB together."
  if (why === 'AgentsUnavailable') return [cause, say(`why.together.others${suffix}`, withNeeds)]
  // "No agent offers 2 CPUs and 2 GB together", and then which agent comes closest, if that is known.
  const noAgentHasAll = say(`why.together${suffix}`, withNeeds)
  return closestAgentReason ? [noAgentHasAll, cause] : [noAgentHasAll]
}

function causeText(words: NamingFormats, why: Why, facts: WhyFacts, params: Params, followsCensus: boolean): string {
  const say = whyTranslator(words)
  // "Its volume needs a mount disk of 1 GB, and no agent offers a suitable one."
  if (facts.disk) return say('why.InsufficientDisk.typed', { ...params, size: exactSizeText(words, facts.needed ?? 0) })
  // An agent has more of the missing resource, but does not offer it to this app.
  if (facts.withheld) return say('why.InsufficientWithheld', params)
  const key = causeTextKey(words.sentencesOf('why'), why, facts)
  if (why === 'InsufficientPorts') return portText(words, key, params)
  // All scalar resources share two texts: "It needs 4 CPUs on one agent, and none has more than 2 (or: any) free."
  if (why === 'ClusterFull' || insufficientResource(why))
    return say(Number(facts.offered) > 0 ? 'why.Insufficient' : 'why.InsufficientNothing', params)

  // Every other cause has its own texts. Some embed a phrase: "3 instances", or "that agent is deactivated".
  const instances = say('instances', { count: facts.count ?? 1 })
  // These texts have the agents as their subject, so the number of agents selects the plural form.
  const isAboutAgents = why === 'Pulling' || (why === 'Unreachable' && (facts.how ?? 'poweredOff') === 'poweredOff')
  if (followsCensus && key === 'why.Unreachable') return ''
  const shortKey = `short.${key.slice('why.'.length)}`
  const shortest = followsCensus && shortKey in words.sentencesOf('why') ? shortKey : key
  return say(shortest, { count: 1, ...params, instances, ...(isAboutAgents && { count: facts.agents?.length ?? 1 }) })
}

/** "agent-1 comes closest, but port 80 is not free there." `reason` is the code of a cause. */
function closestAgentText(words: NamingFormats, reason: string, params: Params): string {
  const say = whyTranslator(words)
  if (reason === 'InsufficientPorts') return portText(words, `near.${reason}`, params)
  if (reason === 'InsufficientDisk' && 'disk' in params) return say('near.InsufficientDisk.typed', params)
  if (insufficientResource(reason)) return say('near.Insufficient', params)
  if (reason === 'UnfulfilledConstraint') return say('near.UnfulfilledConstraint', params)
  return say(`why.${reason}`, params) // The other reasons have only their general text.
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
  if (port === '') return whyTranslator(words)(`${key}.any`, { ...params, count })
  const ports = portParams(words, port)
  return whyTranslator(words)(key, { ...params, needed: ports.port, count: ports.count })
}

/** `a: 4, b: 2` becomes `4 instances in “a”, 2 instances in “b”`. A long list ends in an ellipsis. */
function groupsText(words: NamingFormats, groups: string): string {
  const texts = groups.split(', ').map((entry) => {
    const [, group, count] = /^(.+): (\d+)$/.exec(entry) ?? []
    return group ? whyTranslator(words)('inGroup', { group, count: Number(count) }) : entry
  })
  return words.series(texts)
}

function needTexts(words: NamingFormats, needs: string): readonly string[] {
  const say = whyTranslator(words)
  return needs.split(';').map((part) => {
    const [name = '', amount] = part.split(':')
    const isDiskType = name === 'mount' || name === 'path'
    if (isDiskType) return say('needs.disk', { disk: name, size: exactSizeText(words, amount) })
    if (name === 'ports') return amount ? say('needs.port', portParams(words, amount)) : say('needs.ports')
    return capacityText(words, part)
  })
}

/** `cpus:2;mem:2048` becomes `2 CPUs and 2 GB together`. */
export function togetherText(words: NamingFormats, together: string): string {
  const needs = needTexts(words, together)
  const all = words.list(needs)
  return needs.length === 1 ? all : whyTranslator(words)('needs.together', { all })
}

/** Drops `message` from the facts if there are failures, whose text already quotes Mesos' message. */
export function factsWithoutFailureMessage({ facts, failures }: Pick<Findings, 'facts' | 'failures'>): WhyFacts {
  const { message: _message, ...others } = facts
  return failures ? others : facts
}

/** A misfit, which the texts call an obstacle, is a need that an agent does not meet: "4 CPUs needed, 2 free". */
function misfitText(words: NamingFormats, { reason, needed = '', offered = '', disk }: Misfit, free: string): string {
  const say = whyTranslator(words)
  const resource = insufficientResource(reason)
  if (disk !== undefined) return say('obstacle.InsufficientDisk.typed', { disk })
  if (resource !== undefined) {
    const inAnyRole = quantities(resourcesOf(free).filter(({ source }) => source === undefined)).get(resource) ?? 0
    const key = inAnyRole > toMilli(Number(offered)) ? 'obstacle.Insufficient.role' : 'obstacle.Insufficient'
    return say(key, factsToParams(words, { resource, needed, offered }))
  }
  if (reason === 'InsufficientPorts') return portText(words, 'obstacle.InsufficientPorts', { needed })
  return say(`obstacle.${reason}`, { needed, offered })
}

/** Lists all unmet needs on the closest agent; null for a single one, which the cause already names. */
export function obstaclesText(
  words: NamingFormats,
  { closest, facts }: Pick<Findings, 'closest' | 'facts'>,
): string | null {
  // On the agent `unaccepted`, all misfits come from one obstacle: the roles that the app accepts.
  if (!closest || closest.misfits.length < 2 || closest.agent === facts.unaccepted) return null
  const { agent, misfits, free } = closest
  const all = misfits.map((misfit) => misfitText(words, misfit, free)).join(whyTranslator(words)('obstacles.and'))
  return whyTranslator(words)('obstacles', { agent, count: misfits.length, all })
}

export function refusedUpdateText(words: Formats, { refusedUpdate }: Findings): string | null {
  if (!refusedUpdate) return null
  const { atMs, message, allowedValues } = refusedUpdate
  const say = whyTranslator(words)
  return say('refusedUpdate', {
    at: words.number(atMs / 1000, 1),
    message: withAllowedValues(say, message, allowedValues),
  })
}

export function assumptionTexts(words: Formats, findings: Findings): readonly string[] {
  const { assumesImage, assumesRunning, assumedChecks = [] } = findings
  const say = whyTranslator(words)
  return [
    ...(assumesImage ? [say('assumesImage')] : []),
    ...(assumesRunning ? [say('assumesRunning')] : []),
    ...assumedChecks.map((check) => say(`assumedCheck.${check}`)),
  ]
}

/** For an app that waited on the real cluster and does not in this run. `all` states its count of instances. */
export function savedWaitText(words: Formats, findings: Findings, name: string, all: string): string {
  const { reported } = findings.facts
  const { delaySecondsInDump, failures } = findings
  if (delaySecondsInDump !== undefined) {
    const say = whyTranslator(words)
    const delay = say('waitedInDump.delayed', { name, all, seconds: delaySecondsInDump })
    return failures ? delay : [delay, say('waitedInDump.findFailure')].join(words.gap)
  }
  const key = reported === undefined ? 'waitedInDump' : 'waitedInDump.declined'
  return whyTranslator(words)(key, { name, all, reported: reported ?? '' })
}

export function assumedClusterText(
  words: Formats,
  { name, nonDefaultPorts }: AssumedCluster,
  { waitedInDump, delaySecondsInDump }: Pick<Findings, 'waitedInDump' | 'delaySecondsInDump'> = {},
): string {
  const say = whyTranslator(words)
  if (name === 'BCS') return say('assumedCluster.bcs')
  const ports = { count: nonDefaultPorts.length, ports: words.list(nonDefaultPorts.map(String)) }
  const sentences = [say('assumedCluster')]
  if (ports.count > 0) sentences.push(say('assumedCluster.ports', ports))
  if (waitedInDump && delaySecondsInDump === undefined) sentences.push(say('assumedCluster.queue'))
  return sentences.join(words.gap)
}
