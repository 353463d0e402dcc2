/** The refusal of an action on a process that does not run. */
import { type ActionRefusal, refuse } from '#model/errors/refusal.ts'
import type { ActionApi } from '../../kernel/definition.ts'

/** Actions at 0 ms come before the start of the cluster. */
export function refuseNotRunning({ now }: ActionApi, id: string): ActionRefusal {
  return refuse(now === 0 ? 'notStarted' : 'notRunning', { id })
}
