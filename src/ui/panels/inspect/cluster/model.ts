/** Collects the data that the layouts of the cluster picture (cards.ts, tiles.ts, strip.ts) draw. */
import { getOrAdd } from '#base/collections.ts'
import { type AgentView, agentViews } from '#narration/cluster/agents.ts'
import type { Measure } from '#narration/cluster/amounts.ts'
import { hasAcceptedLast } from '#narration/cluster/declines.ts'
import { withHeadroom } from '#narration/cluster/headroom.ts'
import { type TaskView, tasksOn } from '#narration/cluster/tasks.ts'
import { type Waiting, waitingAt } from '#narration/cluster/waiting.ts'
import { type Owner, subjectOf } from '#facts/trace/owners.ts'
import { type Diagnosis, explain } from '#facts/why/explain.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { AgentCapacity } from '#model/explanation.ts'
import { INSUFFICIENT } from '#model/shortages.ts'
import { type Highlight, isHighlighted } from '#store/session/highlight.ts'
import type { OwnerColor } from '../../../widgets/useOwnerColor.ts'
import type { ClusterWords } from './clusterText.ts'

/** Numbers of agents from which a picture of unlimited height shows tiles, and any picture shows groups. */
export const MIN_AGENTS_FOR_TILES = 12
export const MIN_AGENTS_FOR_GROUPS = 200
const MAX_WAITING = 3

/** How one more instance of a waiting app or framework (the owner) would fit on each agent. */
export interface Fit extends Diagnosis {
  readonly owner: Owner
  readonly candidates: readonly AgentCapacity[]
  /** Agents that are not offered to its framework, because it declined them. */
  readonly filtered?: readonly string[]
  /** Those of them whose offer it accepted: the filter covers the rest of that offer. */
  readonly accepted?: readonly string[]
}

export type ClusterModel = ReturnType<typeof clusterModel>

/** What a layout needs besides the model. */
export interface SceneLayoutContext {
  readonly words: ClusterWords
  readonly color: OwnerColor
  readonly highlight: Highlight
  /** The tasks that the open lesson points at. Their blocks show the task's name instead of its framework's. */
  readonly namedTasks?: readonly string[]
  readonly width: number
  /** The height that the picture should not exceed. */
  readonly room?: number | undefined
  /** Whether the heading of a rack or zone opens a menu. */
  readonly hasRackMenus?: boolean
  /** In a small screen's sheet, headings and tiles stay large enough to tap. */
  readonly isInSheet?: boolean
  /** A presentation has no small labels. */
  readonly isPresenting?: boolean
  /** Whether one-line cards show their minor notes too. */
  readonly showsAllNotes?: boolean
  /** The agents of the decline that the user is looking at, each with the framework that declines it. */
  readonly declines?: ReadonlyMap<string, string>
}

export type ClusterView = ClusterModel & SceneLayoutContext

/** The fit of the selected owner if it waits. Unless an app is selected, the first owner that waits takes its place. */
function fitOf(moment: TraceMoment, waiting: readonly Waiting[], selected: Owner | null): Fit | null {
  const selectedWaiting = selected && waitingAt(moment, 1, (other) => isHighlighted(selected, other)).shown[0]
  const { owner } = selectedWaiting ?? (selected?.app ? null : waiting[0]) ?? {}
  if (!owner) return null
  const { why, facts, agents, filters } = explain(moment, subjectOf(owner))
  // An app in backoff waits because its tasks fail, not for resources, so its fit is not shown.
  if (why === 'Backoff') return null
  const filtered = why === 'Filtered' ? filters.map(({ agent }) => agent) : []
  return {
    owner,
    why,
    facts,
    candidates: agents,
    filtered,
    accepted: filtered.filter((agent) => hasAcceptedLast(moment, agent, owner.framework)),
  }
}

/** `hidesCauses`: the learner is to find out why an app waits, which its fit and the headroom would give away. */
export function clusterModel(
  moment: TraceMoment,
  selected: Owner | null,
  hidesCauses = false,
  maxCards = MIN_AGENTS_FOR_TILES - 1,
) {
  const agents = hidesCauses ? agentViews(moment) : withHeadroom(moment, agentViews(moment))
  const { shown: waiting, more: moreWaiting } = waitingAt(moment, MAX_WAITING)
  const tasks = new Map<AgentView, readonly TaskView[]>()
  const tasksOf = (agent: AgentView): readonly TaskView[] => getOrAdd(tasks, agent, () => tasksOn(moment, agent))
  const fit = agents.length <= maxCards && !hidesCauses ? fitOf(moment, waiting, selected) : null
  return { moment, agents, tasksOf, waiting, moreWaiting, fit }
}

/** Disk and ports get a bar once used plus needed amounts exceed this fraction of an agent's total. */
const SCARCE = 0.25

const OTHER_RESOURCES = ['gpus', 'disk', 'ports'] as const
const SHORTAGES = { ...INSUFFICIENT, ports: 'InsufficientPorts' }

/** What the cards show besides CPUs and memory: what the waiting instance lacks, else GPUs, else a scarce resource. */
export function thirdResource({ agents, waiting, fit }: ClusterModel): Measure | undefined {
  const reasons = new Set<string>(fit?.candidates.flatMap(({ misfits }) => misfits.map(({ reason }) => reason)))
  const matters = (measure: Measure): boolean => {
    const need = Math.max(0, ...waiting.map((one) => one.need[measure]))
    if (measure === 'gpus') return need > 0 || agents.some(({ total }) => total.gpus > 0)
    return agents.some(({ used, total }) => used[measure] + need > total[measure] * SCARCE)
  }
  return OTHER_RESOURCES.find((measure) => reasons.has(SHORTAGES[measure])) ?? OTHER_RESOURCES.find(matters)
}
