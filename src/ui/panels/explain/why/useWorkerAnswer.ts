/** Answers a question that needs simulations, in a separate worker that is stopped when the dialog closes. */
import type { Question, QuestionKind, QuestionMap } from '#model/questions.ts'
import { WorkerPool } from '#store/simulator/workerPool.ts'
import { useEffect } from 'react'
import { useApp } from '../../../widgets/context.ts'
import { useKeyedState } from '../../../widgets/useKeyedState.ts'

export type WorkerAnswer<T> =
  /** `part`: the answer as far as it is known. */
  | { readonly state: 'asking'; readonly part?: T }
  | { readonly state: 'answered'; readonly answer: T }
  | { readonly state: 'failed'; readonly why: string }

type AnswerTo<Kind extends QuestionKind> = WorkerAnswer<QuestionMap[Kind]['answer']>

/** Returns the state of the answer. A null question stops the worker. */
export function useWorkerAnswer<Kind extends QuestionKind>(question: Question<Kind> | null): AnswerTo<Kind> {
  const { makeWorker } = useApp()
  const key = JSON.stringify(question) // As text, so that an equal question in a new object is not asked again.
  const [answer, setAnswer] = useKeyedState<AnswerTo<Kind>>(key)
  useEffect(() => {
    const asking = JSON.parse(key) as Question<Kind> | null
    if (!asking) return undefined
    const pool = new WorkerPool(makeWorker, /* size */ 1)
    let isCurrent = true
    const publish = (next: AnswerTo<Kind>) => isCurrent && setAnswer(next)
    void pool
      .ask(asking, (part) => publish({ state: 'asking', part }))
      .then((reply) => {
        publish(reply.ok ? { state: 'answered', answer: reply.answer } : { state: 'failed', why: String(reply.answer) })
        pool.stop()
      })
    return () => {
      isCurrent = false
      pool.stop()
    }
  }, [key, makeWorker, setAnswer])
  return answer ?? { state: 'asking' }
}
