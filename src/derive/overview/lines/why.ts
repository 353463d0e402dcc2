/**
 * Puts the cause for which a workload waits into a few words, for lines and labels; `whyText.ts` has the full
 * sentences. `why` is the cause's code, and `facts` (see `WhyFacts`) select the most specific text.
 */
import type { Why } from '#model/questions.ts'
import { type INSUFFICIENT, type ScalarName, insufficientResource } from '#model/shortages.ts'
import { parsePortDemand, togetherText } from '../../text/whyText.ts'
import type { Diagnosis } from '../../why/explain.ts'
import type { Phrases } from '../phrases.ts'

export function isResourceShortage(why: Why): why is (typeof INSUFFICIENT)[ScalarName] | 'ClusterFull' {
  return why === 'ClusterFull' || insufficientResource(why) !== undefined
}

/** The resources may be held by old instances, be of a role that the app does not accept, or not be offered. */
function shortageKey({ oldOn, unaccepted, withheld }: Diagnosis['facts']) {
  if (oldOn) return 'why.short.old'
  if (unaccepted) return 'why.short.role'
  return withheld ? 'why.short.offered' : 'why.short'
}

/** Returns a text such as `no agent has 3 CPUs free`. */
export function shortCauseText(
  phrases: Phrases,
  { why, facts }: Diagnosis,
  pendingWorkload: { readonly framework: string },
): string {
  if (phrases.words.hidesCauses) return phrases.t('why.hidden')
  const cause = why ?? 'NoOffers'
  const { needed = '', together, constraint, disk } = facts
  const combinedNeed = together && togetherText(phrases.words, together)
  if (cause === 'AgentsUnavailable' && facts.how !== 'volume' && (constraint ?? combinedNeed)) {
    const key = constraint ? 'why.AgentsUnavailable.constraint' : 'why.AgentsUnavailable.together'
    return phrases.say(key, { agent: facts.agent ?? '', constraint: constraint ?? '', needed: combinedNeed ?? '' })
  }
  if (combinedNeed)
    return phrases.say(constraint ? 'why.short.constraint' : 'why.short.offered', {
      needed: combinedNeed,
      constraint: constraint ?? '',
    })
  if (disk) return phrases.t('why.short.disk', { disk, needed: phrases.amount('mem', Number(needed)) })
  if (isResourceShortage(cause)) {
    const resource = insufficientResource(cause) ?? String(facts.resource)
    return phrases.t(shortageKey(facts), { needed: phrases.amount(resource, Number(needed)) })
  }
  const { port } = parsePortDemand(needed)
  if (cause === 'InsufficientPorts' && port !== '') return phrases.t('why.port', { port })
  if (cause === 'UnfulfilledConstraint' && !facts.how && /^hostname\W+UNIQUE$/.test(needed))
    return phrases.t('why.unique')
  if (cause === 'NoOffers' && facts.agent === undefined && facts.how === undefined) return phrases.t('why.noAgent')
  const others = String(facts['framework'] ?? pendingWorkload.framework).split(', ')
  const framework = phrases.names(others, 'frameworks')
  // All facts except these two may fill placeholders of the text.
  const { gaveUp: _gaveUp, outdated: _outdated, ...rest } = facts
  const params = {
    agent: '',
    role: '',
    others: '',
    ...rest,
    needed,
    framework,
    count: cause === 'Unreachable' ? (facts.count ?? 1) : others.length,
  }
  const isKnownToScheduler =
    cause === 'Unreachable' && /^(?:strategy|overdue|expunge|forever|volume)$/.test(facts.how ?? '')
  const variant = isKnownToScheduler ? 'known' : (facts.direction ?? facts.check ?? facts.how)
  return phrases.optional(`why.${cause}.${variant}`, params) || phrases.say(`why.${cause}`, params)
}
