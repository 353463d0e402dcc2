/** Answers questions that need simulations, in a separate worker that is stopped when the dialog closes. */
import type { Question, QuestionKind, QuestionMap } from '#model/questions.ts'
import { WorkerPool } from '#store/simulator/workerPool.ts'
import { useEffect, useState } from 'react'
import { useApp } from '../../../widgets/context.ts'

export type Asked<T> =
  /** `part`: the answer as far as it is known. */
  | { readonly state: 'asking'; readonly part?: T }
  | { readonly state: 'answered'; readonly answer: T }
  | { readonly state: 'failed'; readonly why: string }

interface Answers<T> {
  readonly key: string
  readonly asked: readonly Asked<T>[]
}

const ASKING = { state: 'asking' } as const

/** Asks the questions one after the other and returns each answer as it arrives. */
export function useAsked<Kind extends QuestionKind>(
  questions: readonly Question<Kind>[],
): readonly Asked<QuestionMap[Kind]['answer']>[] {
  type T = QuestionMap[Kind]['answer']
  const { makeWorker } = useApp()
  const key = JSON.stringify(questions)
  const [known, setKnown] = useState<Answers<T>>({ key: '', asked: [] })
  useEffect(() => {
    const pool = new WorkerPool(makeWorker, 1)
    let wanted = true
    const ask = async (): Promise<void> => {
      const asked: Asked<T>[] = []
      for (const question of JSON.parse(key) as readonly Question<Kind>[]) {
        const reply = await pool.ask(question, (part) => {
          if (wanted) setKnown({ key, asked: [...asked, { state: 'asking', part }] })
        })
        if (!wanted) return
        asked.push(
          reply.ok ? { state: 'answered', answer: reply.answer } : { state: 'failed', why: String(reply.answer) },
        )
        setKnown({ key, asked: [...asked] })
      }
      pool.stop()
    }
    void ask()
    return () => {
      wanted = false
      pool.stop()
    }
  }, [key, makeWorker])
  return questions.map((_, n) => (known.key === key ? known.asked[n] : undefined) ?? ASKING)
}
