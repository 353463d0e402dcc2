/** The refusal of an action on a process that does not run. */
import { type ActionRefusal, refuse } from '#model/errors/refusal.ts'
import type { ActionApi } from '../../kernel/definition.ts'

/** Says "not started" at 0 ms, because actions at that time come before the cluster's processes start. */
export function refuseNotRunning({ now }: ActionApi, id: string): ActionRefusal {
  return refuse(now === 0 ? 'notStarted' : 'notRunning', { id })
}
