/** The kinds of simulated components (`Role`, unrelated to Mesos' resource roles), and parsers of component ids. */

/** Roles whose ids begin with the role and a colon. */
const PREFIXED = ['driver', 'observer', 'updates', 'execdriver', 'executor', 'task', 'daemon', 'process'] as const
const PREFIXES = PREFIXED.map((role) => [`${role}:`, role] as const)

/** Kind of component, derived from ids such as `driver:FRAMEWORK` or `updates:AGENT` (the status update manager). */
export type Role = 'client' | 'master' | 'allocator' | 'registry' | 'scheduler' | 'agent' | (typeof PREFIXED)[number]

/** Role of a component's id. Ids of agents and frameworks are arbitrary; `isAgent` distinguishes them. */
export function roleOf(id: string, isAgent: (id: string) => boolean): Role {
  if (id === 'client' || id === 'master' || id === 'allocator' || id === 'registry') return id
  for (const [prefix, role] of PREFIXES) if (id.startsWith(prefix)) return role
  return isAgent(id) ? 'agent' : 'scheduler'
}

/** The component that owns a nested state machine: `master` for `master/offer:O1`. Null for a component. */
export function ownerOf(id: string): string | null {
  const slash = id.indexOf('/')
  return slash < 0 ? null : id.slice(0, slash)
}

/** Agent on which a component runs, or null. Covers `execdriver:ID@AGENT`; `observer:AGENT` runs in the master. */
export function agentOf(id: string): string | null {
  if (id.startsWith('updates:') || id.startsWith('daemon:')) return id.slice(id.indexOf(':') + 1)
  // A task's id may contain any character except a slash, so `task:ID` names no agent.
  if (id.startsWith('task:')) return null
  const at = id.lastIndexOf('@')
  return at < 0 ? null : id.slice(at + 1)
}

/** The framework of a scheduler or driver: `marathon` for `driver:marathon~2`. Other ids are returned unchanged. */
export function baseComponentOf(id: string): string {
  return id.replace(/^driver:/, '').replace(/~\d+$/, '')
}

/** Whether `name`, the sender or receiver in a network action, matches a component. A scheduler includes its driver. */
export function matchesComponent(name: unknown, component: string): boolean {
  return name === component || (component.startsWith('driver:') && name === baseComponentOf(component))
}

/** In BCS, the lane `daemons` stands for the process daemons, the processes that they start, and their package registry. */
export function isDaemonRole(role: Role): boolean {
  return role === 'daemon' || role === 'process' || role === 'registry'
}
