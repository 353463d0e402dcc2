/**
 * Names and orders the sequence diagram's lanes (lifelines). A program (an OS process) consists of components, and a
 * component's `role` is its kind, not a Mesos role. Related roles form a group: `scheduler` and `driver` are both in
 * the group `scheduler`. A lane's id tells what the lane stands for:
 *
 *     master, agent-1               a program, with all its components that have no lane of their own
 *     allocator, driver:marathon    one component
 *     execdriver, task              all components with that role
 *     agents                        all agents that have no lane of their own
 *
 * `daemon`, `process` and `registry` are parts of BCS, Tencent's framework.
 */
import { naturalOrder } from '#base/naturalOrder.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { Role } from '#model/roles.ts'
import { frameworkName } from '../text/names.ts'
import type { LabelContext } from './labels.ts'
import { type TraceParticipant, GROUP_BY_ROLE } from './participants.ts'
import type { LaneUse } from './rowList.ts'
import { DRIVER_CLASSES, isBcsExecutor, PROCESS_DAEMON, PROCESS_EXECUTOR } from './sourceNames.ts'
import type { Lane } from './types.ts'

type Naming = Pick<LabelContext, 'words' | 'dialect'>

/** Kinds of component that have no state machine, and so no state chart to open. */
const WITHOUT_CHART: ReadonlySet<Role> = new Set(['client', 'registry'])
const PROGRAM_ORDER = ['client', 'scheduler', 'master', 'agent', 'agents', 'executor', 'daemon', 'registry']
const EXECUTOR_GROUP_ORDER = ['execdriver', 'executor', 'task', 'daemon', 'process']

function programName({ words }: Naming, { role, program, component }: TraceParticipant): string {
  if (GROUP_BY_ROLE[role] === 'scheduler') return frameworkName(program)
  if (GROUP_BY_ROLE[role] === 'agent') return program
  if (program === 'daemon') return PROCESS_DAEMON
  return isBcsExecutor(component) ? PROCESS_EXECUTOR : words.maybe(`lane.${program}`, {}, program)
}

/** The text key of a lane's name, and the component whose state chart opens when the user clicks that name. */
function headingOf(laneId: string, { role, program, component }: TraceParticipant) {
  const isWholeProgram = laneId === program
  if (!isWholeProgram) return { nameKey: role, component }
  // A program has the id of its main component, such as `marathon`, and is named after its group: "scheduler".
  const group = GROUP_BY_ROLE[role]
  if (group !== 'executor') return { nameKey: group, component: program }
  // All executors count as one program, so we open the chart of this participant's executor, and not of its driver.
  return { nameKey: program, component: component.replace(/^execdriver:/, 'executor:') }
}

function buildLane(naming: Naming, id: string, { participant, rows }: LaneUse): Lane {
  const { words, dialect } = naming
  const { role, program, framework } = participant
  const common = { id, role: GROUP_BY_ROLE[role], framework, rows }
  if (id === 'agents') return { ...common, name: '', program: id, programName: words.t('otherAgents'), component: null }
  const { nameKey, component } = headingOf(id, participant)
  const driverClassName = dialect === 'driver' ? DRIVER_CLASSES[nameKey] : undefined
  return {
    ...common,
    name: driverClassName ?? words.maybe(`part.${nameKey}`, {}, nameKey),
    program,
    programName: programName(naming, participant),
    component: WITHOUT_CHART.has(role) ? null : component,
  }
}

/**
 * The lanes from left to right: programs, and the components within each, in the order that a launch visits them:
 * client | marathon, driver | master, allocator | agent-2 | agent-10 | agents | execdriver, executor, task
 */
export function buildLanes(naming: Naming, scenario: Scenario, uses: ReadonlyMap<string, LaneUse>): readonly Lane[] {
  const programRank = (lane: Lane): number => {
    // Schedulers and agents have arbitrary ids, so `PROGRAM_ORDER` lists their groups, which lanes have as `role`.
    const isListedById = lane.program === 'agents' || lane.role === 'executor'
    return PROGRAM_ORDER.indexOf(isListedById ? lane.program : lane.role)
  }
  const frameworkRank = ({ framework }: Lane): number => scenario.frameworks.findIndex(({ id }) => id === framework)
  const byProgram = (a: Lane, b: Lane): number =>
    programRank(a) - programRank(b) || frameworkRank(a) - frameworkRank(b) || naturalOrder(a.program, b.program)
  const rankInProgram = (lane: Lane): number => {
    if (lane.role === 'executor') return EXECUTOR_GROUP_ORDER.indexOf(lane.id)
    return lane.id === lane.program ? 0 : (uses.get(lane.id) as LaneUse).participant.roleIndex
  }
  return [...uses]
    .map(([id, use]) => buildLane(naming, id, use))
    .sort((a, b) => byProgram(a, b) || rankInProgram(a) - rankInProgram(b))
}
