/** The question about some losses. In a large cluster it waits for the user's request. */
import type { Launch, Loss, LossAnswer } from '#model/loss.ts'
import { isLargeCluster } from '#model/scenario/size.ts'
import { isLive } from '#store/live/live.ts'
import { currentBranch } from '#store/session/session.ts'
import { useMemo } from 'react'
import { useApp, useBranch, useSession } from '../../../widgets/context.ts'
import { useKeyedState } from '../../../widgets/useKeyedState.ts'
import { useWorkerAnswer } from '../../../widgets/useWorkerAnswer.ts'

/** A user who steps quickly asks nothing. */
const REST_MS = 150

export interface Asking {
  /** In the order of the losses; shorter while the others are computed. */
  readonly answers: readonly LossAnswer[]
  /** `offered`: a large cluster waits for the user's request. */
  readonly state: 'offered' | 'asking' | 'done'
  readonly isLarge: boolean
  readonly simulatedMs: number
  readonly failure: string | null
  readonly setRequested: (isRequested: boolean) => void
}

export function useLossQuestion(launch: Launch, losses: readonly Loss[]): Asking {
  const { store } = useApp()
  const isLarge = useBranch(({ scenario }) => isLargeCluster(scenario))
  // A live cluster's document only gains later actions, which change no answer.
  const edited = useSession((session) => (isLive(session) ? null : currentBranch(session).document))
  const key = JSON.stringify({ launch, losses })
  const question = useMemo(() => {
    const text = JSON.stringify(edited ?? currentBranch(store.getState()).document)
    return { kind: 'losses', text, ...(JSON.parse(key) as { launch: Launch; losses: Loss[] }) } as const
  }, [store, edited, key])
  const [isRequested = !isLarge, setRequested] = useKeyedState<boolean>(question)
  const request = useWorkerAnswer(question, { delayMs: REST_MS, isPaused: !isRequested })
  const known = request.state === 'answered' ? request.answer : request.state === 'asking' ? request.part : undefined
  const state = request.state !== 'asking' ? 'done' : isRequested ? 'asking' : 'offered'
  const failure = request.state === 'failed' ? request.why : null
  return { answers: [], simulatedMs: 0, ...known, state, isLarge, failure, setRequested }
}
