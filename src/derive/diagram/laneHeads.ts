/**
 * Names and orders the sequence diagram's lanes (lifelines). Each is a program (the master) or a part of one (its
 * allocator); the lane `agents` is shared by all agents without their own. A role here is a kind of component.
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
const PROGRAM_ORDER: readonly string[] = [
  'client',
  'scheduler',
  'master',
  'agent',
  'agents',
  'executor',
  'daemon',
  'registry',
]

function programName({ words }: Naming, { role, program, component }: TraceParticipant): string {
  if (GROUP_BY_ROLE[role] === 'scheduler') return frameworkName(program)
  if (GROUP_BY_ROLE[role] === 'agent') return program
  if (program === 'daemon') return PROCESS_DAEMON
  return isBcsExecutor(component) ? PROCESS_EXECUTOR : words.maybe(`lane.${program}`, {}, program)
}

function buildLane(naming: Naming, id: string, { part, rows }: LaneUse): Lane {
  const { words, dialect } = naming
  const group = GROUP_BY_ROLE[part.role]
  if (id === 'agents') {
    const name = words.t('otherAgents')
    return { id, name: '', program: id, programName: name, role: group, framework: null, component: null, rows }
  }
  // A lane that stands for a whole program has the name and the chart of its main part.
  const isProgram = id === part.program
  // The BCS daemon and the registry are in the colour group `executor`, but keep their own names.
  const mainRole = part.program === 'daemon' || part.role === 'registry' ? id : group
  const role = isProgram ? mainRole : part.role
  const mainComponent = group === 'executor' ? part.component.replace(/^execdriver:/, 'executor:') : id
  const component = isProgram ? mainComponent : part.component
  const driverClassName = dialect === 'driver' ? DRIVER_CLASSES[role] : undefined
  return {
    id,
    name: driverClassName ?? words.maybe(`part.${role}`, {}, role),
    program: part.program,
    programName: programName(naming, part),
    role: group,
    framework: part.framework,
    component: WITHOUT_CHART.has(part.role) ? null : component,
    rows,
  }
}

/** The lanes from left to right: programs as a launch passes them, and within a program its parts likewise. */
export function buildLanes(naming: Naming, scenario: Scenario, uses: ReadonlyMap<string, LaneUse>): readonly Lane[] {
  const kindRank = ({ role, program }: Lane): number =>
    PROGRAM_ORDER.indexOf(program === 'agents' || role === 'executor' ? program : role)
  const frameworkRank = ({ framework }: Lane): number => scenario.frameworks.findIndex(({ id }) => id === framework)
  const byProgram = (a: Lane, b: Lane): number =>
    kindRank(a) - kindRank(b) || frameworkRank(a) - frameworkRank(b) || naturalOrder(a.program, b.program)
  const partRank = ({ id, program, role }: Lane): number => {
    if (role === 'executor') return ['execdriver', 'executor', 'task', 'daemon', 'process'].indexOf(id)
    return id === program ? 0 : (uses.get(id) as LaneUse).part.roleIndex
  }
  return [...uses]
    .map(([id, use]) => buildLane(naming, id, use))
    .sort((a, b) => byProgram(a, b) || partRank(a) - partRank(b))
}
