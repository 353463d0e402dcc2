/** What a status update says about a task, in words. */
import { failureKind } from '#model/failureKind.ts'
import type { TaskStatus } from '#model/messages/objects.ts'
import type { Context } from '../context.ts'
import type { Status, Task } from '../scan/types.ts'

interface Body {
  readonly update?: { readonly status: TaskStatus }
  readonly status?: TaskStatus
}

/** The update in its newest message so far: an agent may add the reason. */
function statusOf({ ledger: { trace }, cursor }: Context, { messages }: Status): TaskStatus {
  const { update, status } = trace.body(
    messages.findLast((sent) => sent <= cursor && trace.stepOf(sent) < 12) as number,
  ) as Body
  return (update?.status ?? status) as TaskStatus
}

/** `running`, `lost` */
export function stateText({ phrases }: Context, state: string): string {
  return phrases.say(`state.${state}`) || state
}

/** Why a task ended: `exited with code 1`; empty if its state says it all. */
export function causeText(context: Context, task: Task, status: Status): string {
  const { phrases } = context
  const { state, reason = '', message = '' } = statusOf(context, status)
  if (state === 'TASK_KILLED' && status.isFailure) return phrases.t(task.isOverdue ? 'end.overdue' : 'end.health')
  const kind = failureKind({ state, reason, message })
  const known =
    phrases.say(`end.${kind === 'exit' ? '' : kind}`, { image: task.image ?? '' }) ||
    phrases.say(`end.${reason.replace('_AGENT_', '_SLAVE_')}`)
  if (known !== '') return known
  if (state === 'TASK_FAILED' && task.workload.kind === 'process') return phrases.t('end.processExits')
  const code = /exited with status (\d+)/.exec(message)?.[1]
  if (code !== undefined && state !== 'TASK_KILLED') return phrases.t('end.exit', { code })
  return /^TASK_(?:FAILED|ERROR|LOST|DROPPED)$/.test(state) && !message.includes(task.id)
    ? (message.split('\n')[0] ?? '')
    : ''
}

export function isOverLimit(context: Context, status: Status): boolean {
  return statusOf(context, status).reason === 'REASON_CONTAINER_LIMITATION_MEMORY'
}

/** The state, reason and message as Mesos sends them. */
export function quoted(context: Context, status: Status): string {
  const { state, reason, message } = statusOf(context, status)
  const what = reason ? `${state} (${reason})` : state
  const text = message?.split('\n')[0]
  return text ? context.phrases.t('mesos.message', { what, message: text }) : context.phrases.t('mesos.state', { what })
}
