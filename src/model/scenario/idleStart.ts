import type { Scenario } from './types.ts'

/** The virtual time before which a run has no workload: its cluster only starts, and Marathon declines the offers. */
export function idleUntilMs({ agents, frameworks, actions }: Scenario): number {
  const isEmpty = frameworks.every((one) => one.kind === 'marathon' && one.apps.length + one.pods.length === 0)
  if (!isEmpty || agents.some(({ tasks }) => tasks.length > 0)) return 0
  return actions.reduce((first, { atMs }) => Math.min(first, atMs), Infinity)
}
