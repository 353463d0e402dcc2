/** The line of a chapter whose instances fail by themselves, and of one that begins with a loss. */
import { asList, listOf } from '#base/json.ts'
import { resourcesOf } from '#model/resources.ts'
import type { EndCause } from '../../history/types.ts'
import { brokenText } from '../../text/failureText.ts'
import { whyText } from '../../text/whyText.ts'
import { shortScalars } from '../../why/demand.ts'
import { diagnoseAt, eventsUntil, explainAt } from '../context.ts'
import { causeIn, stepOf } from '../facts.ts'
import { instancesOf, unique } from '../phrases.ts'
import { quoted, stepText } from '../rows/endings.ts'
import { delaysText } from '../rows/rows.ts'
import { backoffText, definitionOf } from '../rows/rules.ts'
import { demandAt, offersOf } from '../scan/offers.ts'
import type { TaskNews } from '../scan/types.ts'
import { isObstacle, isStep } from '../waits.ts'
import type { Parts } from './line.ts'
import { oldGoneText } from './versions.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** From this number on, failures that are all on one agent are no coincidence. */
const MIN_PATTERN = 3
/** Ends that a task has not brought about itself. */
const FROM_OUTSIDE: ReadonlySet<EndCause | null> = new Set(['drain', 'maintenance', 'lost', 'teardown', 'sibling'])

/** `exited with code 1` */
export function failureText(own: WorkloadContext, { task, at }: TaskNews): string {
  return stepText(own, task, stepOf(task, at))
}

/** The step that explains a loss: an unhealthy or stopping task has usually ended since. */
export function lossStep({ cursor }: WorkloadContext, { task, at }: TaskNews) {
  const [first, now] = [stepOf(task, at), stepOf(task, cursor)]
  return first?.state !== 'unreachable' && causeIn(now) !== null ? now : first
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
export function lossOf(own: WorkloadContext): Loss | null {
  const { phrases, chapter, topic, cursor } = own
  // Replacements that are lost in turn are told as failures.
  const losses = eventsUntil(chapter.losses, cursor).filter(({ task }) => task.accepted < chapter.first)
  const first = losses.find((loss) => causeIn(lossStep(own, loss)) !== 'sibling') ?? losses[0]
  if (!first) return null
  const step = lossStep(own, first)
  const cause = stepText(own, first.task, step)
  const tasks = losses.flatMap((loss) => (stepText(own, loss.task, lossStep(own, loss)) === cause ? [loss.task] : []))
  const params = { name: phrases.name(topic), agents: phrases.agents(tasks.map(({ agent }) => agent)) }
  const unhealthy = step?.state === 'unhealthy' && step.stopping === null && phrases.t('line.unhealthy', params)
  if (unhealthy) return { label: unhealthy, sentence: '', text: unhealthy }
  const what = phrases.t(topic.id ? 'instances' : 'tasks', { count: instancesOf(unique(tasks)).length })
  const label = phrases.t('line.loss', { ...params, what })
  const isFromOutside = step?.state === 'unreachable' || FROM_OUTSIDE.has(causeIn(step))
  const sentence = isFromOutside
    ? phrases.t('tell.loss', { what, cause, agents: params.agents })
    : phrases.t('tell.failedBefore', { cause })
  return { label, sentence, text: label + phrases.words.colon + cause }
}

/** The one agent on which all launches fail although the app is sound; null if there is no such pattern. */
function badAgent(own: WorkloadContext, failures: readonly TaskNews[]): string | null {
  const { scan, topic, moment } = own
  const [agent, ...others] = unique(failures.map(({ task }) => task.agent))
  if (failures.length < MIN_PATTERN || others.length > 0 || scan.scenario.agents.length < 2) return null
  const known = explainAt(scan, topic, moment).failures
  return known && !known.broken && /^(?:pull|fetch|start|register)$/.test(known.kind) ? (agent ?? null) : null
}

/** Why the launches keep going to one agent: a constraint, the lack of other offers, or the scheduler's choice. */
function sameAgentText(own: WorkloadContext, { task }: TaskNews): string {
  const { scan, phrases, topic, events } = own
  const { agent, accepted } = task
  const demand = demandAt(scan, topic, accepted)
  const constraints = listOf(definitionOf(own, topic, accepted), 'constraints').map((one) => asList(one).join(':'))
  if (constraints.length > 0)
    return phrases.t('tell.oneAgent.constraint', { constraints: phrases.words.list(constraints) })
  const round = events.find(({ kind, at }) => kind === 'accept' && at === accepted)?.round
  const hadChoice = (round ? offersOf(scan.trace, round) : []).some(
    (offer) => offer.agent !== agent && demand && shortScalars(demand, resourcesOf(offer.resources)).length === 0,
  )
  const scheduler = phrases.framework(topic.framework)
  return phrases.t(hadChoice ? 'tell.oneAgent.choice' : 'tell.oneAgent.only', { scheduler })
}

/** What comes next for a failing app, unless it is just the next launch. */
function outlook(own: WorkloadContext): string | false {
  const { phrases, scan, topic, moment, isOver } = own
  const { why, facts } = diagnoseAt(scan, topic, moment)
  if (isOver) return false
  if (why === null) return phrases.t('tell.upForNow')
  if (why === 'Backoff' && facts['how'] !== 'over')
    return phrases.t('tell.nextLaunch', { at: phrases.moment(Number(facts['untilMs'])) })
  const isTelling = isObstacle(why) || (isStep(why) && why !== 'Starting')
  return isTelling && whyText(phrases.words, why, facts, topic.framework)
}

export function failing(own: WorkloadContext): Parts {
  const { phrases, chapter, cursor, topic, scan, moment, counts } = own
  const failures = eventsUntil(chapter.failures, cursor)
  const last = failures.at(-1) as TaskNews
  const step = stepOf(last.task, last.at)
  const agent = badAgent(own, failures)
  const count = failures.length
  const cause = failureText(own, last)
  const sentences = () => {
    const known = explainAt(scan, topic, moment).failures
    const delays = delaysText(own, chapter)
    const where = agent !== null && phrases.t('tell.oneAgent', { count, agent })
    return [
      where && where + phrases.words.gap + sameAgentText(own, last),
      // The message of a kill tells only the signal.
      step?.state === 'ended' &&
        step.end.status !== 'TASK_KILLED' &&
        quoted(own, { ...step.end, state: step.end.status, message: step.end.message || known?.message }),
      known !== null && known.broken && brokenText(phrases.words, known),
      oldGoneText(own),
      outlook(own),
      causeIn(step) === 'memory' &&
        last.task.workload.kind === 'app' &&
        last.task.image === null &&
        phrases.t('tell.memoryLimit'),
      delays !== '' && count > 1 && phrases.t('tell.delays', { delays }),
      delays !== '' && count > 1 && backoffText(own, topic, cursor),
    ]
  }
  const key =
    causeIn(step) === 'finished'
      ? 'line.finishes'
      : agent !== null
        ? 'line.failingOn'
        : count > counts.wanted
          ? 'line.failing'
          : 'line.failed'
  return {
    result: phrases.t(key === 'line.finishes' ? 'brief.finishes' : 'brief.failures', { count, cause }),
    statement: (name) => phrases.t(key, { name, agent: agent ?? '', cause }),
    headline: (name) =>
      phrases.t(key === 'line.finishes' ? 'head.finishes' : key === 'line.failed' ? 'head.failed' : 'head.failing', {
        name,
      }),
    outcome: 'failing',
    why: () => diagnoseAt(scan, topic, moment).why,
    isTrouble: true,
    remark: phrases.t(key === 'line.finishes' ? 'remark.times' : 'repeat.failures', { count }),
    sentences,
  }
}
