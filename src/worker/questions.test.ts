import { runOf } from '#views/diagram/diagram.fixture.ts'
import { nthOffer } from '#facts/trace/offers.ts'
import type { ShrinkAnswer, TrialsAnswer } from '#features/sweep/model/answers.ts'
import type { Question, Reply } from '#model/questions.ts'
import { describe, expect, it } from 'vitest'
import { Questions } from './questions.ts'

const DOCUMENT = {
  version: 1,
  agents: [{ id: 'a', resources: 'cpus:2;mem:2048' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [{ atMs: 2000, do: 'submitApp', framework: 'marathon', app: { id: '/big', cmd: 'sleep 60', cpus: 3 } }],
  untilMs: 30_000,
}
const text = JSON.stringify(DOCUMENT)
const TRIALS = { kind: 'trials', text, find: 'waits(/big) > 10s', vary: '', seeds: [1, 2, 3] }

/** Questions as the page may send them, errors included. */
type Asked = Readonly<Record<string, unknown>>

/** Sends all questions, works on them in slices of one step, and counts the slices. */
function answered(...questions: readonly Asked[]): { answers: Reply[]; slices: number } {
  let clock = 0
  const answers: Reply[] = []
  const asked = new Questions(
    () => (clock += 1),
    (message) => {
      if (message.type === 'answer') answers[message.n] = message
    },
  )
  questions.forEach((question, n) => asked.ask(n, question as Question))
  let slices = 0
  for (; asked.busy; slices += 1) asked.work(2)
  return { answers, slices }
}

function one(question: Asked): unknown {
  const [answer] = answered(question).answers
  if (!answer?.ok) throw new Error(String(answer?.answer))
  return answer.answer
}

describe('a question of the page', () => {
  it('finds the changes that would launch a waiting app', () => {
    expect(one({ kind: 'fixes', text, subject: { app: '/big' }, at: 20_000 })).toMatchObject({
      fixes: [{ change: [{ value: { atMs: 20_000, do: 'updateApp', app: { cpus: 2 } } }] }, {}],
    })
  })

  it('explains why an offer went to its framework and agent', () => {
    const offer = nthOffer(runOf(DOCUMENT).trace, 0).id
    expect(one({ kind: 'offer', text, offer, at: 20_000 })).toMatchObject({
      framework: { framework: 'marathon', order: expect.anything() },
      agent: { agent: 'a', others: [] },
    })
  })

  it('finds the seeds that match a predicate, each with the matching record', () => {
    const found = one({ ...TRIALS, vary: 'agents=0..2' })
    expect(found).toMatchObject({ tried: 3, impossible: 0, hits: [{ seed: 1 }, { seed: 2 }, { seed: 3 }] })
    const [hit] = (found as TrialsAnswer).hits
    expect(hit?.record).toMatchObject({ i: hit?.position.ordinal, at: hit?.position.at })
  })

  it('shrinks a scenario that still matches the predicate', () => {
    const small = one({ kind: 'shrink', text, find: TRIALS.find, vary: '', seed: 2 }) as ShrinkAnswer
    expect(small.document).toMatchObject({ agents: DOCUMENT.agents, seed: 2, actions: [{ do: 'submitApp' }] })
    expect(small.hit).toMatchObject({ seed: 2 })
  })

  it('lists the decisions of a run', () => {
    const asked = one({ kind: 'decisions', text }) as { kind: string }[]
    expect(asked.map(({ kind }) => kind)).toContain('answer')
  })

  it('is answered in slices, one question after the other', () => {
    const { answers, slices } = answered(TRIALS, { kind: 'fixes', text, subject: { app: '/big' }, at: 9000 })
    expect(answers.map((answer) => answer.ok)).toEqual([true, true])
    expect(slices).toBeGreaterThan(4)
  })

  it.each<Asked>([
    { kind: 'riddle' },
    { kind: 'fixes', text: 3, subject: { app: '/big' }, at: 1 },
    { kind: 'fixes', text: '{', subject: { app: '/big' }, at: 1 },
    { kind: 'fixes', text, subject: 7, at: 1 },
    { ...TRIALS, find: 'nonsense' },
    { ...TRIALS, vary: 'nonsense=1..2' },
    { ...TRIALS, seeds: [1.5] },
    { ...TRIALS, seeds: Array.from({ length: 1000 }, (_, seed) => seed) },
    { kind: 'shrink', text, find: 'lost', vary: '', seed: 1 },
  ])('is refused with a reason if it is invalid: %j', (question) => {
    const [answer] = answered(question).answers
    expect(answer?.ok).toBe(false)
    expect(answer?.ok === false && String(answer.answer).length).toBeGreaterThan(3)
  })
})
