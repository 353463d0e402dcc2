/** Has a worker answer a question for as long as a component shows it. */
import type { Question, QuestionKind, QuestionMap, Reply } from '#model/questions.ts'
import { keysOf } from '#store/simulator/questionWorkers.ts'
import { useEffect, useMemo } from 'react'
import { useApp } from './context.ts'
import { useKeyedState } from './useKeyedState.ts'

export type WorkerAnswer<T> =
  /** `part`: the answer as far as it is known. */
  | { readonly state: 'asking'; readonly part?: T }
  | { readonly state: 'answered'; readonly answer: T }
  | { readonly state: 'failed'; readonly why: string }

type AnswerTo<Kind extends QuestionKind> = WorkerAnswer<QuestionMap[Kind]['answer']>

interface Options {
  /** The question must stay the same for this long before it is asked. */
  readonly delayMs?: number
  /** The worker stops, and the answer stays as far as it is known. */
  readonly isPaused?: boolean
}

function answerOf<Kind extends QuestionKind>(reply: Reply<Kind>): AnswerTo<Kind> {
  return reply.ok ? { state: 'answered', answer: reply.answer } : { state: 'failed', why: String(reply.answer) }
}

/** An equal question in a new object is not asked again. A null question is not asked at all. */
export function useWorkerAnswer<Kind extends QuestionKind>(
  asked: Question<Kind> | null,
  { delayMs = 0, isPaused = false }: Options = {},
): AnswerTo<Kind> {
  const { workers } = useApp()
  const [text, rest] = asked ? keysOf(asked as Question) : []
  const question = useMemo(
    () => rest && ({ ...JSON.parse(rest), ...(text && { text }) } as Question<Kind>),
    [text, rest],
  )
  const [answer, setAnswer] = useKeyedState<AnswerTo<Kind>>(question)
  useEffect(() => {
    if (!question || isPaused) return undefined
    const controller = new AbortController()
    const { signal } = controller
    const ask = async (): Promise<void> => {
      const reply = await workers.ask(question, { signal, onPart: (part) => setAnswer({ state: 'asking', part }) })
      if (!signal.aborted) setAnswer(answerOf(reply))
    }
    const timer = setTimeout(() => void ask(), delayMs)
    return () => {
      clearTimeout(timer)
      controller.abort()
    }
  }, [workers, question, delayMs, isPaused, setAnswer])
  const known = question ? workers.knownReply(question) : undefined
  return known ? answerOf(known) : (answer ?? { state: 'asking' })
}
