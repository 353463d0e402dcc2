/**
 * Turns the messages of one row of the Overview's sequence diagram into arrows between lifelines (lanes). A message is
 * given by its ordinal, the index of its trace record. Messages after the playback position (`cursor`) are not drawn.
 * A row's `plan` lists the events that it shows, and the row stores its arrows as `hops`. Each row belongs to a
 * `chapter`, an episode of the run.
 *
 * An arrow may carry a step number from the classic DC/OS diagram of a launch:
 *
 *     1 to 3    the scheduler subscribes, gets a first offer and declines it
 *     4 to 8    an app is submitted, a second offer (5) is accepted (6), and the task travels to its executor
 *     9 to 12   a status update travels back to the client
 */
import { LAUNCH_STEP, shownStepOf } from '#facts/trace/launchStep.ts'
import { getOrAdd } from '#base/collections.ts'
import { memberAt } from '#base/json.ts'
import type { LaneId, OverviewArrow, OverviewRow } from '../chapter.ts'
import { isHeldStatus } from '../rowTopic.ts'
import { ordinalsUntil } from '#facts/history/steps.ts'
import type { OverviewContext } from '../context.ts'
import { countsAt, onlyAddsInstances } from '../facts.ts'
import { isDaemonRole } from '#model/roles.ts'
import { hasLargeRounds } from '../scan/contests.ts'
import { EVENT_TRAITS } from '../scan/eventKinds.ts'
import { hostOfComponent } from '../scan/latestChapters.ts'
import type { ChapterLog } from '../scan/types.ts'
import type { RowContext } from './rowTexts.ts'

type Fate = OverviewArrow['fate']

/** One arrow for each pair of lanes between which the row has sent messages so far. */
export function arrowsOf(context: RowContext): readonly OverviewArrow[] {
  const { scan, cursor, plan } = context
  // A repeated failure has messages, but is drawn as a note without arrows.
  if (plan.kind === 'failedAgain') return []
  const laneCache = new Map<string, LaneId>()
  const laneOf = (component: string) => getOrAdd(laneCache, component, () => overviewLaneOf(context, component))
  const arrows = new Map<string, OverviewArrow>()
  for (const sentOrdinal of plan.events.flatMap(({ messages }) => ordinalsUntil(messages, cursor))) {
    const [from, to] = [laneOf(scan.trace.fromAt(sentOrdinal)), laneOf(scan.trace.toAt(sentOrdinal))]
    const key = `${from} ${to}`
    const fate = combinedFate(arrows.get(key)?.fate ?? 'arrived', scan.deliveryAt(sentOrdinal, cursor))
    arrows.set(key, { from, to, step: stepNumber(context, sentOrdinal), fate })
  }
  return [...arrows.values()]
}

/** Frameworks share a lane only in large rounds and at the start of their cluster. Agents and executors always do. */
export function overviewLaneOf({ scan, chapter }: OverviewContext, component: string): LaneId {
  const host = hostOfComponent(scan, component)
  const isLaneShared = chapter.isLargeRound || (chapter.origin === 'start' && hasLargeRounds(scan))
  if (host.kind === 'framework') return isLaneShared ? 'schedulers' : `framework:${host.id}`
  if (host.kind === 'master' || host.kind === 'client') return host.kind
  // The component runs on an agent's machine. `updates` is the agent's status update manager.
  const role = scan.role(component)
  if (isDaemonRole(role)) return 'daemons'
  return role === 'agent' || role === 'updates' ? 'agents' : 'executors'
}

/** An arrow is in flight (`sent`) while any of its messages is. After that it is lost if any of them is. */
function combinedFate(a: Fate, b: Fate): Fate {
  if (a === 'sent' || b === 'sent') return 'sent'
  return a === 'lost' || b === 'lost' ? 'lost' : 'arrived'
}

/** Whether a request submits an app, a pod or a group, or scales one up. The trace numbers only the first of these. */
function asksForInstances({ scan, chapter, cursor }: RowContext, sentOrdinal: number): boolean {
  if (scan.senderOf(sentOrdinal) !== 'client' || !onlyAddsInstances(chapter, cursor)) return false
  if (chapter.kind === 'launch') return true
  const definition = memberAt(scan.trace.body(sentOrdinal), ['body'])
  const instances = memberAt(definition, ['instances']) ?? memberAt(definition, ['scaling', 'instances'])
  return chapter.workload !== null && Number(instances) > (countsAt(chapter.workload, sentOrdinal)?.wanted ?? 0)
}

function stepNumber(context: RowContext, sentOrdinal: number): number | null {
  const { scan, chapter, plan } = context
  if (plan.kind === 'action' && asksForInstances(context, sentOrdinal)) return LAUNCH_STEP.request
  // A row which says that a message was lost, delayed or duplicated is no step of a launch.
  const isNetworkFault = EVENT_TRAITS[plan.kind].subjectKind === 'message'
  if (isNetworkFault) return null
  // Steps 1 to 3 belong to the chapter about the cluster's start. In any other chapter, an offer is step 5.
  if (plan.kind === 'offer' && chapter.origin !== 'start') return LAUNCH_STEP.offer
  return shownStepOf(scan.trace, sentOrdinal) || null // 0 for a message that is no step of a launch.
}

const isAccepted = (answer: OverviewRow | undefined): boolean =>
  answer?.events?.kind === 'accept' || Boolean(answer?.accepts?.length)

/**
 * Removes the step numbers that would confuse a reader who follows a launch from top to bottom, except a held status's:
 * - all of them, unless the chapter is about an app or job (`workload`), a group, the cluster's start, or offers;
 * - that of a status update, if no row above it has shown a step of a launch;
 * - one that goes backwards within a launch, such as another offer (5) right after the ACCEPT (6). An offer that is
 *   accepted while earlier tasks are still starting begins a new round.
 */
export function hideUnorderedStepNumbers(rows: readonly OverviewRow[], chapter: ChapterLog): readonly OverviewRow[] {
  const mayShowLaunch =
    chapter.workload !== null || chapter.origin === 'start' || ['offer', 'launch'].includes(chapter.kind)
  let hasLaunchBegun = false
  let minNextStep = 0
  return rows.map((row, index) => {
    const step = row.hops[0]?.step ?? null
    if (step === null || isHeldStatus(row)) return row
    if (step === LAUNCH_STEP.offer && minNextStep >= LAUNCH_STEP.taskToAgent && isAccepted(rows[index + 1]))
      minNextStep = 0
    const isStatusUpdate = step >= LAUNCH_STEP.updateToAgent
    const isInOrder = isStatusUpdate ? hasLaunchBegun : step >= minNextStep
    if (!mayShowLaunch || !isInOrder) return { ...row, hops: row.hops.map((arrow) => ({ ...arrow, step: null })) }
    hasLaunchBegun = true
    // After a status update the next launch may begin.
    minNextStep = isStatusUpdate ? 0 : step
    return row
  })
}
