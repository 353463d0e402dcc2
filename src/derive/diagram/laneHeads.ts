/**
 * Names and orders the sequence diagram's lanes (lifelines). A lane's id is one of
 * - a program, which stands for all its components without a lane: `master`, `marathon`, `agent-1`;
 * - a component of a program: `allocator`, `driver:marathon`;
 * - a role (a kind of component, not a Mesos role), for all such components: `execdriver`, `task`;
 * - `agents`, for all agents without a lane of their own.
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

function programName({ words }: Naming, { role, program, component }: TraceParticipant): string {
  if (GROUP_BY_ROLE[role] === 'scheduler') return frameworkName(program)
  if (GROUP_BY_ROLE[role] === 'agent') return program
  if (program === 'daemon') return PROCESS_DAEMON
  return isBcsExecutor(component) ? PROCESS_EXECUTOR : words.maybe(`lane.${program}`, {}, program)
}

/** The name key and the state chart of a lane that stands for a whole program: those of its main component. */
function mainComponentOf({ role, program, component }: TraceParticipant) {
  const group = GROUP_BY_ROLE[role]
  if (group !== 'executor') return { nameKey: group, component: program }
  return { nameKey: program, component: component.replace(/^execdriver:/, 'executor:') }
}

function buildLane(naming: Naming, id: string, { participant, rows }: LaneUse): Lane {
  const { words, dialect } = naming
  const { role, program, framework } = participant
  const common = { id, role: GROUP_BY_ROLE[role], framework, rows }
  if (id === 'agents') return { ...common, name: '', program: id, programName: words.t('otherAgents'), component: null }
  const { nameKey, component } =
    id === program ? mainComponentOf(participant) : { nameKey: role, component: participant.component }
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
  // A lane's `role` is a coarse group. `agents`, and the programs in the group `executor`, rank by their own id.
  const kindRank = ({ role, program }: Lane): number =>
    PROGRAM_ORDER.indexOf(program === 'agents' || role === 'executor' ? program : role)
  const frameworkRank = ({ framework }: Lane): number => scenario.frameworks.findIndex(({ id }) => id === framework)
  const byProgram = (a: Lane, b: Lane): number =>
    kindRank(a) - kindRank(b) || frameworkRank(a) - frameworkRank(b) || naturalOrder(a.program, b.program)
  const componentRank = ({ id, program, role }: Lane): number => {
    if (role === 'executor') return ['execdriver', 'executor', 'task', 'daemon', 'process'].indexOf(id)
    return id === program ? 0 : (uses.get(id) as LaneUse).participant.roleIndex
  }
  return [...uses]
    .map(([id, use]) => buildLane(naming, id, use))
    .sort((a, b) => byProgram(a, b) || componentRank(a) - componentRank(b))
}
