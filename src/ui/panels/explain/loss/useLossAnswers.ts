/** Has the answers about some losses computed for as long as a component shows them. */
import type { Launch, Loss, LossAnswer } from '#model/loss.ts'
import { isLargeCluster } from '#model/scenario/size.ts'
import { isLive } from '#store/live/live.ts'
import { askAboutLosses, knownAnswers, type LossQuestion } from '#store/loss/askAboutLosses.ts'
import { currentBranch } from '#store/session/session.ts'
import { useEffect, useMemo } from 'react'
import { useApp, useBranch, useSession } from '../../../widgets/context.ts'
import { useKeyedState } from '../../../widgets/useKeyedState.ts'

/** A user who steps quickly asks nothing. */
const REST_MS = 150

export interface Asking {
  readonly answers: readonly (LossAnswer | undefined)[]
  /** `offered`: a large cluster waits for the user's request. */
  readonly state: 'offered' | 'asking' | 'done'
  readonly isLarge: boolean
  readonly simulatedMs: number
  readonly failure: string | null
  readonly setRequested: (isRequested: boolean) => void
}

export function useLossAnswers(launch: Launch, losses: readonly Loss[]): Asking {
  const app = useApp()
  const isLarge = useBranch(({ scenario }) => isLargeCluster(scenario))
  // A live cluster's document only gains later actions, which change no answer.
  const edited = useSession((session) => (isLive(session) ? null : currentBranch(session).document))
  const key = JSON.stringify({ launch, losses })
  const question = useMemo((): LossQuestion => {
    const document = edited ?? currentBranch(app.store.getState()).document
    return { ...(JSON.parse(key) as Omit<LossQuestion, 'document'>), document }
  }, [app, edited, key])
  const [isRequested = !isLarge, setRequested] = useKeyedState<boolean>(question)
  const [simulatedMs = 0, setSimulatedMs] = useKeyedState<number>(question)
  const [failure = null, setFailure] = useKeyedState<string | null>(question)
  useEffect(() => {
    if (!isRequested) return undefined
    const controller = new AbortController()
    const ask = async (): Promise<void> => {
      const why = await askAboutLosses(app, question, controller.signal, setSimulatedMs)
      if (!controller.signal.aborted) setFailure(why)
    }
    const timer = setTimeout(() => void ask(), REST_MS)
    return () => {
      clearTimeout(timer)
      controller.abort()
    }
  }, [app, question, isRequested, setSimulatedMs, setFailure])
  const answers = knownAnswers(question)
  const state = failure !== null || answers.every(Boolean) ? 'done' : isRequested ? 'asking' : 'offered'
  return { answers, state, isLarge, simulatedMs, failure, setRequested }
}
