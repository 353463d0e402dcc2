/**
 * Turns the messages of a row in the Overview's sequence diagram into arrows (`hops`) between lifelines (lanes). An
 * arrow's `step` is its number in the classic DC/OS diagram of a launch (`LAUNCH_STEP`), whose steps 9 to 12 are a
 * status update. `plan.events` are the row's events; their `messages` are ordinals, the indexes of trace records. Only
 * those up to the playback position, `cursor`, are drawn.
 */
import { getOrAdd } from '#base/collections.ts'
import type { LaneId, OverviewArrow, OverviewRow } from '../chapter.ts'
import { ordinalsUntil, type OverviewContext } from '../context.ts'
import { LAUNCH_STEP } from '../launchStep.ts'
import { EVENT_TRAITS } from '../scan/eventKinds.ts'
import { linkEndOf } from '../scan/latestChapters.ts'
import type { ChapterLog } from '../scan/types.ts'
import type { RowContext } from './rowTexts.ts'

type Fate = OverviewArrow['fate']

/** One arrow for each pair of lanes between which the row has sent messages so far. */
export function arrowsOf(context: RowContext): readonly OverviewArrow[] {
  const { scan, cursor, kind, plan } = context
  // A repeated failure has messages, but is drawn as a note without arrows.
  if (kind === 'failedAgain') return []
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

export function overviewLaneOf({ scan }: OverviewContext, component: string): LaneId {
  const { kind, id } = linkEndOf(scan, component)
  if (kind === 'framework') return `framework:${id}`
  if (kind !== 'agent') return kind
  // `updates` is the agent's status update manager.
  return ['agent', 'updates'].includes(scan.role(component)) ? 'agents' : 'executors'
}

/** An arrow is in flight (`sent`) while any of its messages is. After that it is lost if any of them is. */
function combinedFate(a: Fate, b: Fate): Fate {
  if (a === 'sent' || b === 'sent') return 'sent'
  return a === 'lost' || b === 'lost' ? 'lost' : 'arrived'
}

function stepNumber({ scan, chapter, kind }: RowContext, sentOrdinal: number): number | null {
  if (EVENT_TRAITS[kind].subjectKind === 'message') return null // A lost, late or duplicated message is no step.
  // The classic diagram has two offers. Only the cluster's start shows the first, so other offers count as the second.
  if (kind === 'offer' && chapter.origin !== 'start') return LAUNCH_STEP.offer
  return scan.trace.stepOf(sentOrdinal) || null // 0 for a message that is no step of a launch.
}

/** Hides steps that go back in a launch, and updates before any launch: 9, 5, 6, 5, 9, 5 becomes –, 5, 6, –, 9, 5. */
export function hideUnorderedStepNumbers(rows: readonly OverviewRow[], chapter: ChapterLog): readonly OverviewRow[] {
  const mayShowLaunch = chapter.workload !== null || chapter.origin === 'start' || chapter.kind === 'offer'
  let hasLaunchBegun = false
  let minNextStep = 0
  return rows.map((row) => {
    const step = row.hops[0]?.step ?? null
    if (step === null) return row
    const isStatusUpdate = step >= LAUNCH_STEP.updateToAgent
    const isInOrder = isStatusUpdate ? hasLaunchBegun : step >= minNextStep
    if (!mayShowLaunch || !isInOrder) return { ...row, hops: row.hops.map((hop) => ({ ...hop, step: null })) }
    hasLaunchBegun = true
    // After a status update the next launch may begin.
    minNextStep = isStatusUpdate ? 0 : step
    return row
  })
}
