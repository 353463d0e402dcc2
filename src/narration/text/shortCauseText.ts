/**
 * Says in a few words why a workload (an app or job) waits; `whyText.ts` has the full sentences. In text keys, `short`
 * stands for shortage. `why` is the cause's code, and `facts` are its details:
 *
 * - `needed`: what is not met. Depending on the cause, that is an amount, ports or a constraint.
 * - `together`: needs that no single agent meets at once, such as `cpus:2;mem:2048`
 * - `how`, `direction`, `check`: a variant of the cause, of a cut link, or of a failing check
 * - `oldOn`: an agent on which the app's old instances use the missing resource
 * - `unaccepted`: an agent that has the resource only in a role that the app does not accept
 * - `withheld`: an agent that has the resource, but where it is not offered
 */
import type { Why } from '#model/explanation.ts'
import { INSUFFICIENT, insufficientResource, SCALARS, type ScalarName } from '#model/shortages.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import type { Workload } from '#facts/history/types.ts'
import { sizeText } from './amounts.ts'
import { portParams } from './factText.ts'
import { parsePortDemand, togetherText } from './whyText.ts'
import type { Diagnosis } from '#facts/why/explain.ts'
import type { Phrases } from './phrases.ts'

type Shortage = (typeof INSUFFICIENT)[ScalarName] | 'ClusterFull'

/** Returns the most specific text that applies. */
export function shortCauseText(phrases: Phrases, diagnosis: Diagnosis, workload: Pick<Workload, 'framework'>): string {
  // In an exercise, the user must find the cause, so we hide it.
  if (phrases.words.hidesCauses) return phrases.t('why.hidden')
  const why = diagnosis.why ?? 'NoOffers'
  const { facts } = diagnosis
  const cause =
    unavailableAgentText(phrases, why, facts) ??
    combinedNeedOrDiskText(phrases, facts) ??
    commonCaseText(phrases, why, facts) ??
    (isResourceShortage(why) ? shortageText(phrases, why, facts) : generalText(phrases, why, facts, workload.framework))
  const { words } = phrases
  const text = facts.unusable ? words.say(words.sentencesOf('why').noAgentAvailable, { cause }) : cause
  if (!facts.gaveUp || why === 'NotRescheduled') return text
  return text + phrases.t('semicolon') + generalText(phrases, 'NotRescheduled', {}, workload.framework)
}

/** `not enough CPUs`, for a narrow line. Empty unless resources or a constraint keep the app from every agent. */
export function briefCauseText(phrases: Phrases, { why, facts }: Diagnosis): string {
  if (phrases.words.hidesCauses || !why) return ''
  const reasons = phrases.words.sentencesOf('arrows')
  if (why === 'UnfulfilledConstraint') return reasons.UnfulfilledConstraint
  if (!isResourceShortage(why) && why !== 'AgentsUnavailable') return ''
  if (facts.constraint || facts.disk || facts.unaccepted || facts.unusable || facts.how) return ''
  if (facts.together?.includes(';')) return phrases.t('why.resources')
  const name = facts.together?.split(':')[0] ?? insufficientResource(why) ?? facts.resource
  const resource = SCALARS.find((one) => one === name)
  return resource ? reasons[INSUFFICIENT[resource]] : ''
}

/** `agent-1 is unavailable, and no other agent offers 2 CPUs and 2 GB together` */
function unavailableAgentText(phrases: Phrases, why: Why, facts: WhyFacts): string | null {
  const { agents = [facts.agent ?? ''], how, constraint, together, standing, framework = '' } = facts
  // If the instance's volume is on the unavailable agent, the other agents do not matter.
  if (why !== 'AgentsUnavailable' || how === 'volume') return null
  const subject = { agent: phrases.agents(agents), count: agents.length }
  // Such an agent is offered, so only the scheduler keeps away from it.
  if (standing === 'avoided' || standing === 'maintenance')
    return phrases.t(`why.avoids.${standing}`, {
      ...subject,
      framework: phrases.namesOrCount([framework], 'frameworks'),
    })
  if (constraint) return phrases.t('why.AgentsUnavailable.constraint', { ...subject, constraint })
  if (!together) return null
  return phrases.t('why.AgentsUnavailable.together', { ...subject, needed: togetherText(phrases.words, together) })
}

/** `no agent offers 2 CPUs and 2 GB together`, `no agent offers a mount disk of 2 GB` */
function combinedNeedOrDiskText(phrases: Phrases, facts: WhyFacts): string | null {
  const { together, constraint, disk } = facts
  if (together) {
    const needed = togetherText(phrases.words, together)
    return constraint
      ? phrases.t('why.short.constraint', { needed, constraint })
      : phrases.t('why.short.offered', { needed })
  }
  return disk ? phrases.t('why.short.disk', { disk, needed: sizeText(phrases.words, Number(facts.needed ?? 0)) }) : null
}

/** Frequent cases that have plainer words than their cause's general text. */
function commonCaseText(phrases: Phrases, why: Why, facts: WhyFacts): string | null {
  const { needed = '', offered = '', how, agent, port, others } = facts
  if (port && how === 'systemPort') return phrases.t('why.port.system', portParams(phrases.words, port))
  if (port) return phrases.t('why.port.role', { ...portParams(phrases.words, port), role: others ?? offered })
  const fixedPort = why === 'InsufficientPorts' && parsePortDemand(needed).port
  if (fixedPort) return phrases.t('why.port', portParams(phrases.words, fixedPort))
  const ahead = !facts.byRole && facts.lowerShares?.split(', ')
  if (ahead)
    return phrases.t('why.lowerShares', { count: ahead.length, framework: phrases.namesOrCount(ahead, 'frameworks') })
  if (how) return null // A variant has a text of its own.
  if (why === 'UnfulfilledConstraint' && /^hostname\W+UNIQUE$/.test(needed)) return phrases.t('why.unique')
  return why === 'NoOffers' && agent === undefined ? phrases.t('why.noAgent') : null
}

export function isResourceShortage(why: Why): why is Shortage {
  return why === 'ClusterFull' || insufficientResource(why) !== undefined
}

/** `no agent has 3 CPUs free`, or why the app cannot use them. */
function shortageText(phrases: Phrases, why: Shortage, facts: WhyFacts): string {
  const needed = phrases.amount(insufficientResource(why) ?? String(facts.resource), Number(facts.needed ?? 0))
  if (facts.oldOn && !facts.turnover) return phrases.t('why.short.old', { needed })
  if (facts.unaccepted) return phrases.t('why.short.role', { needed })
  return phrases.t(facts.withheld ? 'why.short.offered' : 'why.short', { needed })
}

/** The text `why.CAUSE.VARIANT` if there is one, and otherwise `why.CAUSE`. The facts fill its placeholders. */
function generalText(phrases: Phrases, why: Exclude<Why, Shortage>, facts: WhyFacts, ownFramework: string): string {
  const agent = facts.agents ? phrases.agents(facts.agents) : (facts.agent ?? '')
  const { role = '', others = '', needed = '', policy = '', how = '', app = '' } = facts
  // The cause may name other frameworks, such as those that hold the offers.
  const frameworks = (facts.framework ?? ownFramework).split(', ')
  // `count` selects the plural form: it counts the agents that are the subject, or instances, or else frameworks.
  const count =
    why === 'Pulling' || why === 'AgentsUnavailable' ? (facts.agents?.length ?? 1) : (facts.count ?? frameworks.length)
  const framework = phrases.namesOrCount(frameworks, 'frameworks')
  const params = { agent, role, others, needed, policy, count, framework, app }
  // In these variants the scheduler knows that the instance is unreachable, but has not replaced it.
  const isKnownToScheduler = why === 'Unreachable' && /^(?:strategy|overdue|expunge|forever|volume)$/.test(how)
  if (isKnownToScheduler && facts.returned) return phrases.t('why.Unreachable.returned', params)
  const variant = isKnownToScheduler ? 'known' : (facts.direction ?? facts.check ?? (how || (app && 'app')))
  return phrases.tOrEmpty(`why.${why}.${variant}`, params) || phrases.tUnchecked(`why.${why}`, params)
}
