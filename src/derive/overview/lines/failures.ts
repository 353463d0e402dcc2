/**
 * Describes failures and losses for the summary line of an Overview chapter. A failure is an instance that ends by its
 * own fault, as in a crash loop. A loss is a serving instance that stops serving for any reason, such as a lost agent.
 * A step is one state in a task's history.
 */
import { asList, listOf } from '#base/json.ts'
import { resourcesOf } from '#model/resources.ts'
import type { EndCause } from '../../history/types.ts'
import { brokenText } from '../../text/failureText.ts'
import { whyText } from '../../text/whyText.ts'
import { insufficientScalars } from '#model/demand.ts'
import { diagnoseAt, eventsUntil, explainAt } from '../context.ts'
import { endCauseOfStep, taskStepAt } from '../facts.ts'
import { oneTaskPerInstance, unique } from '../phrases.ts'
import { quoteMesosStatus, notServingReason } from '../rows/endings.ts'
import { backoffDelaysText } from '../rows/rows.ts'
import { backoffText, definitionOf } from '../rows/rules.ts'
import { demandAt, offersOfRound } from '../scan/offers.ts'
import type { TaskIncident } from '../scan/types.ts'
import { isObstacle, isLaunchPhase } from '../waits.ts'
import type { WorkloadLineParts } from './line.ts'
import { oldGoneText } from './versions.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** From this number on, failures that are all on one agent are no coincidence. */
const MIN_FAILURES_ON_ONE_AGENT = 3
/** Ends that a task has not brought about itself. */
const EXTERNAL_CAUSES: ReadonlySet<EndCause | null> = new Set(['drain', 'maintenance', 'lost', 'teardown', 'sibling'])

/** `exited with code 1` */
export function failureText(context: WorkloadContext, { task, at }: TaskIncident): string {
  return notServingReason(context, task, taskStepAt(task, at))
}

/** The step that explains a loss: an unhealthy or stopping task has usually ended since. */
export function lossStep({ cursor }: WorkloadContext, { task, at }: TaskIncident) {
  const [first, now] = [taskStepAt(task, at), taskStepAt(task, cursor)]
  return first?.state !== 'unreachable' && endCauseOfStep(now) !== null ? now : first
}

interface Loss {
  /** `/web loses 2 instances on agent-1` */
  readonly label: string
  /** Why, for the caption; empty while the instances only fail their health check. */
  readonly sentence: string
  /** The label with the cause, for the title. */
  readonly text: string
}

/** Null if the chapter has lost nothing. */
export function describeLoss(context: WorkloadContext): Loss | null {
  const { phrases, chapter, topic, cursor } = context
  // Replacements that are lost in turn are told as failures.
  const losses = eventsUntil(chapter.losses, cursor).filter(({ task }) => task.accepted < chapter.first)
  // Prefer the task that caused the loss to a `sibling`, which only ended with the rest of its group.
  const first = losses.find((loss) => endCauseOfStep(lossStep(context, loss)) !== 'sibling') ?? losses[0]
  if (!first) return null
  const step = lossStep(context, first)
  const cause = notServingReason(context, first.task, step)
  const tasks = losses.flatMap((loss) =>
    notServingReason(context, loss.task, lossStep(context, loss)) === cause ? [loss.task] : [],
  )
  const params = { name: phrases.name(topic), agents: phrases.agentsOf(tasks) }
  const unhealthy = step?.state === 'unhealthy' && step.stopping === null && phrases.t('line.unhealthy', params)
  if (unhealthy) return { label: unhealthy, sentence: '', text: unhealthy }
  const what = phrases.t(topic.id ? 'instances' : 'tasks', { count: oneTaskPerInstance(unique(tasks)).length })
  const label = phrases.t('line.loss', { ...params, what })
  const isFromOutside = step?.state === 'unreachable' || EXTERNAL_CAUSES.has(endCauseOfStep(step))
  const sentence = isFromOutside
    ? phrases.t('tell.loss', { what, cause, agents: params.agents })
    : phrases.t('tell.failedBefore', { cause })
  return { label, sentence, text: label + phrases.words.colon + cause }
}

/** The one agent on which all launches fail although the app is sound; null if there is no such pattern. */
function findFaultyAgent(context: WorkloadContext, failures: readonly TaskIncident[]): string | null {
  const { scan, topic, moment } = context
  const [agent, ...others] = unique(failures.map(({ task }) => task.agent))
  if (failures.length < MIN_FAILURES_ON_ONE_AGENT || others.length > 0 || scan.scenario.agents.length < 2) return null
  const summary = explainAt(scan, topic, moment).failures
  return summary && !summary.broken && /^(?:pull|fetch|start|register)$/.test(summary.kind) ? (agent ?? null) : null
}

/** Why the launches keep going to one agent: a constraint, the lack of other offers, or the scheduler's choice. */
function sameAgentText(context: WorkloadContext, { task }: TaskIncident): string {
  const { scan, phrases, topic, events } = context
  const { agent, accepted } = task
  const demand = demandAt(scan, topic, accepted)
  const constraints = listOf(definitionOf(context, topic, accepted), 'constraints').map((one) => asList(one).join(':'))
  if (constraints.length > 0)
    return phrases.t('tell.oneAgent.constraint', { constraints: phrases.words.list(constraints) })
  const round = events.find(({ kind, at }) => kind === 'accept' && at === accepted)?.round
  const hadChoice = (round ? offersOfRound(scan.trace, round) : []).some(
    (offer) =>
      offer.agent !== agent && demand && insufficientScalars(demand, resourcesOf(offer.resources)).length === 0,
  )
  const scheduler = phrases.framework(topic.framework)
  return phrases.t(hadChoice ? 'tell.oneAgent.choice' : 'tell.oneAgent.only', { scheduler })
}

/** What comes next for a failing app, unless it is just the next launch. */
function outlookText(context: WorkloadContext): string | false {
  const { phrases, scan, topic, moment, isOver } = context
  const { why, facts } = diagnoseAt(scan, topic, moment)
  if (isOver) return false
  if (why === null) return phrases.t('tell.upForNow')
  if (why === 'Backoff' && facts['how'] !== 'over')
    return phrases.t('tell.nextLaunch', { at: phrases.timestamp(Number(facts['untilMs'])) })
  const isWorthMentioning = isObstacle(why) || (isLaunchPhase(why) && why !== 'Starting')
  return isWorthMentioning && whyText(phrases.words, why, facts, topic.framework)
}

export function describeFailing(context: WorkloadContext): WorkloadLineParts {
  const { phrases, chapter, cursor, topic, scan, moment, counts } = context
  const failures = eventsUntil(chapter.failures, cursor)
  const last = failures.at(-1) as TaskIncident
  const step = taskStepAt(last.task, last.at)
  const agent = findFaultyAgent(context, failures)
  const count = failures.length
  const cause = failureText(context, last)
  const sentences = () => {
    const summary = explainAt(scan, topic, moment).failures
    const delays = backoffDelaysText(context, chapter)
    const oneAgentText = agent !== null && phrases.t('tell.oneAgent', { count, agent })
    return [
      oneAgentText && oneAgentText + phrases.words.gap + sameAgentText(context, last),
      // We do not quote the message of a kill, which names only the signal.
      step?.state === 'ended' &&
        step.end.status !== 'TASK_KILLED' &&
        quoteMesosStatus(context, {
          ...step.end,
          state: step.end.status,
          message: step.end.message || summary?.message,
        }),
      summary !== null && summary.broken && brokenText(phrases.words, summary),
      oldGoneText(context),
      outlookText(context),
      endCauseOfStep(step) === 'memory' &&
        last.task.workload.kind === 'app' &&
        last.task.image === null &&
        phrases.t('tell.memoryLimit'),
      delays !== '' && count > 1 && phrases.t('tell.delays', { delays }),
      delays !== '' && count > 1 && backoffText(context, topic, cursor),
    ]
  }
  const exitsCleanly = endCauseOfStep(step) === 'finished'
  // More failures than instances, or a faulty agent, show that the failure repeats.
  const frequency = agent !== null || count > counts.wanted ? 'failing' : 'failed'
  const variant = exitsCleanly ? 'finishes' : frequency
  const key = agent !== null && !exitsCleanly ? 'line.failingOn' : (`line.${variant}` as const)
  return {
    result: phrases.t(exitsCleanly ? 'brief.finishes' : 'brief.failures', { count, cause }),
    statement: (name) => phrases.t(key, { name, agent: agent ?? '', cause }),
    headline: (name) => phrases.t(`head.${variant}`, { name }),
    outcome: 'failing',
    why: () => diagnoseAt(scan, topic, moment).why,
    isTrouble: true,
    remark: phrases.t(exitsCleanly ? 'remark.times' : 'repeat.failures', { count }),
    sentences,
  }
}
