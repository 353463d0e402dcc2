/**
 * Decides which boxes the concept figure, an animated architecture diagram, has. Each scheduler and each agent gets a
 * column. If there are too many, the last column is a group that stands for the rest.
 *
 *                   control side    execution side
 *     application   client          task
 *     service       scheduler       executor
 *     core          master          agent
 *
 * Source: docs/reference/launch-steps.md#layers.
 */
import { agentOf, ownerOf, roleOf } from '#model/roles.ts'
import type { Components } from '../trace/components.ts'

/** From top to bottom. */
export const LAYERS = ['application', 'service', 'core'] as const
export type Layer = (typeof LAYERS)[number]

/** Place and colour by role (kind of box). Plurals are groups. `registry` is the BCS framework's package server. */
const STYLE_BY_ROLE = {
  client: { layer: 'application', side: 'control', color: '--lane-client' },
  scheduler: { layer: 'service', side: 'control', color: '--owner-7' },
  schedulers: { layer: 'service', side: 'control', color: '--owner-7' },
  master: { layer: 'core', side: 'control', color: '--lane-master' },
  task: { layer: 'application', side: 'execution', color: '--lane-executor' },
  executor: { layer: 'service', side: 'execution', color: '--lane-executor' },
  agent: { layer: 'core', side: 'execution', color: '--lane-agent' },
  agents: { layer: 'core', side: 'execution', color: '--lane-agent' },
  registry: { layer: 'service', side: 'execution', color: '--lane-executor' },
} as const

export interface Box {
  readonly id: string
  readonly role: keyof typeof STYLE_BY_ROLE
  readonly layer: Layer
  readonly side: 'control' | 'execution'
  /** Column within its side; `ALL_COLUMNS` if the box spans all of them. */
  readonly column: number
  /** The name of a CSS variable. */
  readonly color: string
  /** The id of the simulated component behind the box. Null for groups, tasks and executors, which may be many. */
  readonly component: string | null
  /** Agent of a box on the execution side; null for the group of the remaining agents. */
  readonly agent: string | null
  /** Number of members of a group box; 0 for other boxes. */
  readonly members: number
}

/** Maximum number of columns on a side that is not expanded, including its group. */
export const SHOWN_COLUMNS = 5

export interface ConceptOptions {
  /** Number of columns that fit, for both sides together. */
  readonly columns: number
  /** Groups that the user expanded. */
  readonly expanded: readonly ('schedulers' | 'agents')[]
}

/** Maximum number of columns on an expanded side; beyond it, a group remains. */
const MAX_EXPANDED = 24
/** A side is not reduced below one single column and the group. */
const MIN_REDUCED_COLUMNS = 2
const ALL_COLUMNS = -1

export class ConceptComponents {
  readonly boxes: readonly Box[]
  readonly controlColumns: number
  readonly executionColumns: number
  private readonly byId: ReadonlyMap<string, Box>
  private readonly agents: ReadonlySet<string>

  constructor(components: Components, { columns, expanded }: ConceptOptions) {
    this.agents = new Set(components.agents)
    const frameworks = components.frameworks.map(({ id }) => id)
    const hasRegistry = components.frameworks.some(({ kind }) => kind === 'bcs')
    const columnLimits = columnsPerSide(frameworks.length, components.agents.length, columns - (hasRegistry ? 1 : 0))
    const schedulerColumns = columnsOf(
      frameworks,
      expanded.includes('schedulers') ? MAX_EXPANDED : columnLimits.control,
    )
    const agentColumns = columnsOf(
      components.agents,
      expanded.includes('agents') ? MAX_EXPANDED : columnLimits.execution,
    )
    this.controlColumns = Math.max(1, schedulerColumns.length)
    this.executionColumns = Math.max(1, agentColumns.length) + (hasRegistry ? 1 : 0)
    this.boxes = [
      makeBox('client', 'client', ALL_COLUMNS),
      ...schedulerColumns.map((id, column) => schedulerBox(id, column, frameworks.length - column)),
      makeBox('master', 'master', ALL_COLUMNS),
      ...agentColumns.flatMap((id, column) => executionBoxes(id, column, components.agents.length - column)),
      ...(hasRegistry ? [makeBox('registry', 'registry', agentColumns.length)] : []),
    ]
    this.byId = new Map(this.boxes.map((box) => [box.id, box]))
  }

  box(id: string): Box | undefined {
    return this.byId.get(id)
  }

  /**
   * The box of one end of a message: `marathon` for `driver:marathon~2`, `executor@agent-1` for `execdriver:E@agent-1`.
   * The id of a task or process names no agent, so that comes from `agentOfTask` or from the message's `otherEnd`.
   */
  boxOf(component: string, otherEnd: string, agentOfTask: (task: string) => string | null): Box | null {
    // `master/task:web.1` shares the box of its owner, `master`. The suffix `~2` marks a component's second instance.
    const id = (ownerOf(component) ?? component).replace(/~\d+(?=$|@)/, '')
    // The kinds of components are finer than those of boxes. For example, `observer` is the part of the master that
    // pings an agent, and `updates` is an agent's status update manager.
    const kind = roleOf(id, (name) => this.agents.has(name))
    if (kind === 'client' || kind === 'registry') return this.box(kind) ?? null
    if (kind === 'master' || kind === 'allocator' || kind === 'observer') return this.box('master') ?? null
    if (kind === 'scheduler' || kind === 'driver') return this.boxOrGroup(id.replace(/^driver:/, ''), 'schedulers')
    const taskAgent = (): string | null => (kind === 'task' ? agentOfTask(id.slice('task:'.length)) : null)
    const agent = this.hostAgent(id) ?? taskAgent() ?? this.hostAgent(ownerOf(otherEnd) ?? otherEnd)
    if (agent === null) return null
    if (kind === 'agent' || kind === 'updates') return this.boxOrGroup(agent, 'agents')
    const boxRole = kind === 'task' || kind === 'process' ? 'task' : 'executor'
    return this.boxOrGroup(`${boxRole}@${agent}`, `${boxRole}@*`)
  }

  private hostAgent(id: string): string | null {
    return roleOf(id, (name) => this.agents.has(name)) === 'agent' ? id : agentOf(id)
  }

  private boxOrGroup(id: string, groupId: string): Box | null {
    return this.box(id) ?? this.box(groupId) ?? null
  }
}

/** Divides the available `columns` between the sides, by reducing the wider one until both fit. */
function columnsPerSide(frameworks: number, agents: number, columns: number): { control: number; execution: number } {
  let control = Math.min(frameworks, SHOWN_COLUMNS)
  let execution = Math.min(agents, SHOWN_COLUMNS)
  while (control + execution > columns && Math.max(control, execution) > MIN_REDUCED_COLUMNS) {
    if (execution >= control) execution -= 1
    else control -= 1
  }
  return { control, execution }
}

/** Ids with their own column; a final `null` stands for the group of the rest. */
function columnsOf(ids: readonly string[], columns: number): readonly (string | null)[] {
  return ids.length <= columns ? ids : [...ids.slice(0, columns - 1), null]
}

function makeBox(role: Box['role'], id: string, column: number): Box {
  return { id, role, ...STYLE_BY_ROLE[role], column, component: id, agent: null, members: 0 }
}

/** A null `id` makes the box of a group, which stands for `groupSize` schedulers without their own box. */
function schedulerBox(id: string | null, column: number, groupSize: number): Box {
  if (id !== null) return makeBox('scheduler', id, column)
  return { ...makeBox('schedulers', 'schedulers', column), component: null, members: groupSize }
}

/** The three boxes of an agent's column. A null `agent` is the group of `groupSize` agents, written `*` in ids. */
function executionBoxes(agent: string | null, column: number, groupSize: number): Box[] {
  const shared = { agent, members: agent === null ? groupSize : 0, component: null }
  return [
    { ...makeBox('task', `task@${agent ?? '*'}`, column), ...shared },
    { ...makeBox('executor', `executor@${agent ?? '*'}`, column), ...shared },
    { ...makeBox(agent === null ? 'agents' : 'agent', agent ?? 'agents', column), ...shared, component: agent },
  ]
}
