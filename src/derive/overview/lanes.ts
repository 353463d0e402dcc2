import type { Role } from '#model/roles.ts'

/** In BCS, the lane `daemons` stands for the process daemons, the processes that they start, and their package registry. */
export function isDaemonRole(role: Role): boolean {
  return role === 'daemon' || role === 'process' || role === 'registry'
}
