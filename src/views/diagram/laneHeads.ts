/**
 * Names and orders the sequence diagram's lanes (lifelines). A program (an OS process) consists of components. A
 * component's `role` is its kind, not a Mesos role, and a `TraceParticipant` is its parsed id. Depending on the zoom
 * level, a lane stands for one of these, as its id tells:
 *
 *     master, agent-1               a program, with all its components that have no lane of their own
 *     allocator, driver:marathon    one component
 *     execdriver, task              all components with that role
 *     agents                        all agents that have no lane of their own
 */
import { naturalOrder } from '#base/naturalOrder.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { Role } from '#model/roles.ts'
import { frameworkName } from '#narration/text/names.ts'
import type { LabelContext } from './labels.ts'
import { type TraceParticipant, GROUP_BY_ROLE, ROLES } from '#facts/records/participants.ts'
import type { LaneUse } from './rowList.ts'
import {
  DRIVER_CLASSES,
  DRIVER_PROCESSES,
  isBcsExecutor,
  PROCESS_DAEMON,
  PROCESS_EXECUTOR,
} from '#facts/records/sourceNames.ts'
import type { Lane } from './types.ts'
import { TRANSIENT_ROLES } from './work.ts'

/** `words` translates texts. With the `dialect` 'driver', drivers are named after their classes in Mesos' source. */
type Naming = Pick<LabelContext, 'words' | 'dialect'>

/** The id of the lane that the remaining agents share. */
const OTHER_AGENTS = 'agents'
/** `daemon` and `registry` are programs of BCS, Tencent's framework. */
const PROGRAM_ORDER = ['client', 'scheduler', 'master', 'agent', OTHER_AGENTS, 'executor', 'daemon', 'registry']

/**
 * The lanes from left to right: programs, and the components within each, in the order that a launch visits them:
 * client | marathon, driver | master, allocator | agent-2 | agent-10 | agents | execdriver, executor, task
 *
 * A `LaneUse` has the first participant that was drawn on the lane, and the number of its rows.
 */
export function buildLanes(
  naming: Naming,
  scenario: Scenario,
  usesByLaneId: ReadonlyMap<string, LaneUse>,
): readonly Lane[] {
  const ranked = [...usesByLaneId].map(([laneId, use]) => ({
    lane: buildLane(naming, laneId, use),
    programRank: PROGRAM_ORDER.indexOf(laneId === OTHER_AGENTS ? OTHER_AGENTS : mainRoleOf(use.participant)),
    frameworkRank: scenario.frameworks.findIndex(({ id }) => id === use.participant.framework),
    rankInProgram: ROLES.indexOf(roleOfLane(laneId, use.participant)),
  }))
  ranked.sort(
    (a, b) =>
      a.programRank - b.programRank ||
      a.frameworkRank - b.frameworkRank ||
      naturalOrder(a.lane.program, b.lane.program) ||
      a.rankInProgram - b.rankInProgram,
  )
  return ranked.map(({ lane }) => lane)
}

/** The role of the main component in a participant's program: 'scheduler' for a driver, 'master' for the allocator. */
function mainRoleOf({ role, program }: TraceParticipant): Role {
  const colourGroup = GROUP_BY_ROLE[role]
  // A colour group is named after its program's main role. Only 'executor' covers three programs (executor, daemon and
  // registry), whose ids are their main roles.
  return colourGroup === 'executor' ? (program as Role) : colourGroup
}

/** The lane of the whole program `marathon` is a 'scheduler', even if the driver was the first to be drawn on it. */
function roleOfLane(laneId: string, participant: TraceParticipant): Role {
  return laneId === participant.program ? mainRoleOf(participant) : participant.role
}

function buildLane(naming: Naming, id: string, { participant, rows }: LaneUse): Lane {
  const colourGroup = GROUP_BY_ROLE[participant.role]
  const common = { id, role: colourGroup, framework: participant.framework, rows }
  if (id === OTHER_AGENTS)
    return { ...common, name: '', program: id, programName: naming.words.t('otherAgents'), component: null }
  return {
    ...common,
    name: laneName(naming, roleOfLane(id, participant)),
    program: participant.program,
    programName: programName(naming, participant),
    component: componentToOpen(id, participant),
    isTransient: rows > 0 && TRANSIENT_ROLES.has(id),
  }
}

function laneName({ words, dialect }: Naming, role: Role): string {
  if (dialect === 'driver' && (role === 'driver' || role === 'execdriver'))
    return `${DRIVER_CLASSES[role]} (${DRIVER_PROCESSES[role]})`
  return words.maybe(`part.${role}`, {}, /* fallback */ role)
}

function programName({ words }: Naming, participant: TraceParticipant): string {
  const { program, component } = participant
  const mainRole = mainRoleOf(participant)
  if (mainRole === 'scheduler') return frameworkName(program)
  if (mainRole === 'agent') return program
  if (mainRole === 'daemon') return PROCESS_DAEMON
  return isBcsExecutor(component) ? PROCESS_EXECUTOR : words.maybe(`lane.${mainRole}`, {}, /* fallback */ mainRole)
}

/** The component whose state chart opens when the user clicks the lane's name. */
function componentToOpen(laneId: string, { role, program, component }: TraceParticipant): string | null {
  const hasStateChart = role !== 'client' && role !== 'registry'
  if (!hasStateChart) return null
  const isWholeProgram = laneId === program
  if (!isWholeProgram) return component
  // All executors are drawn as one program. We open the chart of the first one, and not that of its driver.
  if (GROUP_BY_ROLE[role] === 'executor') return component.replace(/^execdriver:/, 'executor:')
  return program // A program has the id of its main component.
}
