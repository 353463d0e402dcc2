/** Whether the cursor is at the end of a run that can be extended. */
import { isLive } from '#store/live/live.ts'
import { currentBranch } from '#store/session/session.ts'
import { useSession } from './context.ts'

export function useAtEnd(): boolean {
  return useSession((session) => {
    const { trace, halted } = currentBranch(session)
    return halted === 'until' && !isLive(session) && session.cursor.ordinal >= trace.count - 1 && trace.count > 0
  })
}
