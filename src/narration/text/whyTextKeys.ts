/**
 * Chooses the keys of the texts (content/locales/en/why.ts) that explain why an app waits. The input is the code of the
 * cause (`why`) and its details (`facts`, see model/whyFacts.ts). The cause gets one text, which may have variants.
 * Each side fact, a detail that is worth a sentence of its own, adds another:
 *
 *     cause       why.Backoff           Its next launch is delayed until 5 s.
 *     variant     why.Backoff.message   A task ended: “Command exited”. The next launch is delayed until 5 s.
 *     side fact   why.gaveUp            BCS has abandoned the launch and will not try again.
 */
import type { Texts } from '#content/locales/words.ts'
import type { Why } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'

/** `why.CAUSE.VARIANT` for the best variant that has a text, or else `why.CAUSE`. */
export function causeTextKey(whyTexts: Texts, why: Why, facts: WhyFacts): string {
  const keys = variantsOf(why, facts).flatMap((variant) => (variant ? `why.${why}.${variant}` : []))
  return keys.find((key) => key in whyTexts) ?? `why.${why}`
}

/** The variants that fit the facts, the best first. An entry is undefined if its fact is missing. */
function variantsOf(why: Why, facts: WhyFacts): readonly (string | undefined)[] {
  // Many causes have subcases, which serve as variants. For example, a `NotDeployed` app was 'refused' or 'deleted'.
  const subcase = facts.how
  switch (why) {
    case 'Backoff': // `message` is that of the failed task. 'over' and 'overMessage' say that the delay has passed.
      if (facts.message === undefined) return [subcase]
      return subcase === 'over' ? ['overMessage'] : ['message']
    case 'OtherRole': // The 'plain' texts paraphrase the default role `*`, as in "unreserved resources".
      return [subcase, facts.port && 'port', facts.role === '*' ? 'plain' : undefined]
    case 'UnfulfilledRole': // `needed` lists the roles that the app accepts.
      return [subcase, facts.port && 'port', facts.needed === '*' ? 'plain' : undefined]
    case 'UnfulfilledConstraint': // `needed` lists the constraints, separated by commas.
      if (facts.needed === 'hostname:UNIQUE') return [subcase, 'onePerHost']
      return facts.needed?.includes(', ') ? [subcase, 'several'] : [subcase]
    case 'InsufficientPorts':
      return [facts.portHolder && 'held', subcase]
    case 'HeldByOthers': // The sentence about `lowerShares` names the others.
      return [facts.lowerShares && 'starved', subcase]
    case 'MasterUnreachable': // `direction` is set if the link is cut one way only.
      return [facts.direction, subcase]
    case 'Unhealthy':
    case 'NotReady':
    case 'KillUnanswered': // `check` says why the instance does not respond, such as that its agent is 'cutOff'.
      return [facts.check, subcase]
    case 'Unreachable': // An agent that has `returned` with a new id sends no update. The master waits `ms` for the old.
      if (subcase !== 'missed' || !facts.returned) return [subcase]
      return [facts.ms === undefined ? 'formerId' : 'awaitsFormerId']
    case 'QuotaLimit':
      return [subcase, facts.reserved && 'reserved']
    case 'AgentsUnavailable': // `standing` is the agent's state, such as 'draining'.
      return [subcase, facts.standing]
    case 'DeploymentWaits': // `app` is the dependency that must be deployed first.
      return facts.app ? [subcase, 'app'] : []
    case 'NoOffers': // `agent` is one that has room.
      return facts.agent ? [subcase, 'agent'] : [subcase]
    default:
      return [subcase]
  }
}

/** Side facts that say who holds the room on an agent. Only the first one present is shown. */
const OCCUPANT_FACTS = [
  'turnover', // batch tasks that end by themselves
  'oldOn', // the app's own old instances
  'stopping', // another app's instances whose kill hangs
  'orphaned', // the reservations of a role without a framework
  'abandoned', // the tasks of a framework without a scheduler
  'reservedOn', // a reservation
  'executorsOn', // executors without tasks
] as const

const OTHER_SIDE_FACTS = [
  'unusable', // No agent is offered at all.
  'forExecutor', // A part of what an instance needs is for its executor.
  'noDisk', // No agent declares disk.
  'groups', // The instances in each group of a GROUP_BY.
  'eligible', // An agent satisfies the constraints, but has no room.
  'allowed', // A quota limit leaves room for only some of the missing instances.
  'unaccepted', // An agent has room in a role that the app does not accept.
  'excluded', // An agent has enough resources, but violates a constraint.
  'unreachable', // An agent has enough resources, but is out of reach.
  'reservedFor', // Stopped instances of these apps keep reservations.
  'outdated', // The waiting instance has an older definition.
  'noFailover', // The framework's failover timeout is 0.
  'gaveUp', // Tencent's scheduler BCS has stopped looking for offers.
  'returned', // The agent is back with a new id.
  'alsoOn', // Further instances are awaited.
  'reported', // In an imported cluster, the real Marathon gave these reasons.
] as const

/** The names of the texts, `why.NAME`, that follow the cause. Most are named after the fact that they report. */
export function sideFactNames(facts: WhyFacts): readonly string[] {
  const has = (name: keyof WhyFacts): boolean => facts[name] !== undefined
  const names = facts.standing === 'maintenance' && has('untilMs') ? ['maintenanceEnds'] : []
  if (has('alsoShort')) names.push('alsoShort')
  if (facts.how === 'stuck') names.push(facts.deleting ? 'deletionHangs' : 'deploymentHangs')
  if (facts.check === 'silent' && has('ms')) names.push('checkInterval')
  // If no agent meets a constraint on a field such as `rack`, a sentence lists the values that the agents do have.
  if (has('field')) names.push(facts.values ? 'values' : 'noValues')
  if (has('lowerShares')) names.push(facts.byRole ? 'lowerShares.byRole' : 'lowerShares')
  names.push(...OCCUPANT_FACTS.filter(has).slice(0, 1))
  if (has('turnover') && !facts.hasDeadline) names.push('turnoverOrder')
  return [...names, ...OTHER_SIDE_FACTS.filter(has)]
}
