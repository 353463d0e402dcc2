import { isLive } from '#store/live/live.ts'
import { currentBranch } from '#store/session/session.ts'
import { useState } from 'react'
import { useSession } from './context.ts'

/**
 * A live session's document and clock change every second, which would restart a worker's search each time. There, this
 * returns the same question until `topic` changes or the cluster gets another action.
 */
export function useSteadyQuestion<T>(question: T, topic: string): T {
  const key = useSession((session) =>
    isLive(session) ? `${currentBranch(session).scenario.actions.length} ${topic}` : null,
  )
  const [kept, setKept] = useState({ key, question })
  if (kept.key !== key) setKept({ key, question })
  return key !== null && kept.key === key ? kept.question : question
}
