/** Which API an executor uses. No message says so: it is a property of the executor's program. */
import { HTTP_EXECUTOR, PROCESS_EXECUTOR } from '../executor/programs.ts'
import type { AgentApi, ExecutorEntry } from './data.ts'

/** True for the v1 HTTP API, false for the v0 driver. */
export function usesHttpApi({ data }: AgentApi, { info, isForCommandTask }: ExecutorEntry): boolean {
  if (isForCommandTask) return data.spec.flags.httpCommandExecutor && info.container?.type !== 'DOCKER'
  const program = info.command?.value
  return info.type === 'DEFAULT' || program === HTTP_EXECUTOR || program === PROCESS_EXECUTOR
}
