import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { zh } from '#content/locales/zh/index.ts'
import { agents, LOSE_UPDATE, marathonRun, submit } from '#derive/compare/compare.fixture.ts'
import { editsBetween } from '#derive/compare/edits.ts'
import { compareOutcomes } from '#derive/compare/outcomes.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import { expect, it } from 'vitest'
import { editText, summaryOf } from './sentences.ts'

type Run = ReturnType<typeof marathonRun>

function told(left: Run, right: Run, words = makeWords('en', en).with('compare')): readonly string[] {
  const { headline, paragraphs } = summaryOf(
    words,
    { left, right },
    compareOutcomes({ left, right }, identicalUntilMs(left.document, right.document)),
  )
  return [headline, ...paragraphs, editText(words, editsBetween(left.document, right.document))]
}

const plain = marathonRun()

it('says that an app runs in one branch, and why it waits in the other', () => {
  const big = [submit(12_000, { id: '/big', cpus: 6, instances: 2 })]
  const runs = [marathonRun(big, { agents: agents(13) }), marathonRun(big)] as const
  expect(told(...runs)).toEqual([
    '/big is running only in A',
    expect.stringMatching(
      /^In A, \/big has had 2 of 2 instances running since 1\d[\d.]* s\. It had to wait [\d.]+ s\.$/,
    ),
    expect.stringMatching(/^In B, \/big has 0 of 2 instances running\. By 40 s it has waited 28 s: .*6 CPUs/),
    '/web is the same in both.',
    'The scenarios differ from the start: agents.',
  ])
  expect(told(...runs, makeWords('zh', zh).with('compare'))[0]).toBe('/big 只在 A 中运行')
})

it('says by how much a lost update delays an app', () => {
  const sentences = told(plain, marathonRun([LOSE_UPDATE]))
  expect(sentences[0]).toBe('/web is running 10 s later in B')
  expect(sentences.at(-1)).toMatch(/^B has one more action: .*, at 2(\.000)? s\.$/)
})

it('says that the master still counts the task of a crashed agent', () => {
  const sentences = told(marathonRun([{ atMs: 20_000, do: 'crashAgent', agent: 'agent-1' }]), plain)
  expect(sentences[0]).toBe('/web has instances in doubt in A')
  expect(sentences).toContain('agent-1 is down only in A.')
})

it('tells only what differs after the branch: a time out of contact, and the move', () => {
  const start = [LOSE_UPDATE, { atMs: 20_000, do: 'addAgent', agent: agents(4, 4)[1] }]
  const run = (...more: object[]) => ({ ...marathonRun([...start, ...more], { untilMs: 150_000 }), at: 150_000 })
  const [headline, inA, inB] = told(run({ atMs: 31_000, do: 'crashAgent', agent: 'agent-1' }), run())
  expect(headline).toMatch(/^\/web was out of contact for [78]\d(\.\d)? s in A$/)
  expect(inA).toMatch(/It runs on agent-2\.$/)
  expect(inB).toMatch(/running since [\d.]+ s\. It runs on agent-1\.$/)
})

it('says that an app exists in one branch only', () => {
  const sentences = told(plain, marathonRun([submit(9000, { id: '/db' })]))
  expect(sentences.slice(0, 2)).toEqual(['/db exists only in B', 'In A, there is no /db.'])
})

it('says that equal runs end the same way', () => {
  expect(told(plain, plain)).toEqual([
    'Both runs end the same way',
    '/web is the same in both.',
    'Both branches have the same scenario.',
  ])
})
