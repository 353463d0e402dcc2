/**
 * Chooses the texts that explain why an app waits: one for the cause (`why`), and one for each side fact, such as an
 * agent that would fit but is busy. `facts` are the details of the cause; model/whyFacts.ts describes each of them.
 */
import { WHY_TEXTS } from '#content/locales/features/why.ts'
import type { Why } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'

/** The first key that has a text: `why.CAUSE.VARIANT` with the special variant, with `facts.how`, or `why.CAUSE`. */
export function causeTextKey(why: Why, facts: WhyFacts): string {
  const variants = [SPECIAL_VARIANTS[why]?.(facts), facts.how].filter(Boolean)
  return variants.map((variant) => `why.${why}.${variant}`).find((key) => key in WHY_TEXTS.en) ?? `why.${why}`
}

/** For the causes whose wording depends on other facts than `how`. Undefined means that no special variant applies. */
const SPECIAL_VARIANTS: Partial<Record<Why, (facts: WhyFacts) => string | undefined>> = {
  Backoff: ({ message: failureMessage, how }) => {
    if (failureMessage === undefined) return undefined
    const hasDelayPassed = how === 'over'
    return hasDelayPassed ? 'overMessage' : 'message'
  },
  // The 'plain' texts do not name the role, because it is the default one.
  OtherRole: ({ role }) => (role === '*' ? 'plain' : undefined),
  UnfulfilledRole: ({ needed: acceptedRoles }) => (acceptedRoles === '*' ? 'plain' : undefined),
  UnfulfilledConstraint: ({ how, needed: constraints }) => how ?? (constraints?.includes(', ') ? 'several' : undefined),
  ClusterFull: ({ offered }) => (offered === '0' ? 'nothing' : undefined),
  MasterUnreachable: ({ direction: cutDirection }) => cutDirection,
  // `check` says why the instance has not passed its check or confirmed its kill, such as 'cutOff'.
  Unhealthy: ({ check }) => check,
  NotReady: ({ check }) => check,
  KillUnanswered: ({ check }) => check,
  // The agent's availability is a state such as 'draining'.
  AgentsUnavailable: ({ how, standing: availability }) => (how === 'volume' || how === 'soon' ? how : availability),
  DeploymentWaits: ({ app }) => (app ? 'app' : undefined),
  NoOffers: ({ how, agent }) => how ?? (agent ? 'agent' : undefined),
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
  'gaveUp', // Tencent's scheduler BCS has stopped looking for offers.
  'reported', // In an imported cluster, the real Marathon gave these reasons.
] as const

/** The names of the texts, `why.NAME`, that follow the cause. */
export function sideFactNames(facts: WhyFacts): readonly string[] {
  const has = (name: keyof WhyFacts): boolean => facts[name] !== undefined
  const names = facts.standing === 'maintenance' && has('untilMs') ? ['maintenanceEnds'] : []
  // The values that the agents have for the field of an unmet constraint.
  if (has('field')) names.push(facts.values ? 'values' : 'noValues')
  return [...names, ...OCCUPANTS.filter(has).slice(0, 1), ...OTHER_SIDE_FACTS.filter(has)]
}
