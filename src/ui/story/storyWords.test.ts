import { describe, expect, it } from 'vitest'
import { runOf } from '#content/scenarios/golden.fixture.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { FIRST_MESSAGE, storyOf } from '#narration/launchSteps/messages.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { newcomerOf } from './card.ts'
import { storyWords } from './storyWords.ts'

const parsed = parseScenario(FIRST_APP)
if (!parsed.ok) throw new Error('the scenario is valid')
const narrated = storyOf(runOf(parsed.value))

it('starts with the message that is animated while the simulator starts', () => {
  const { sent: _, delivered: __, ...first } = FIRST_MESSAGE
  expect(narrated[0]).toMatchObject(first)
})

describe('the sentences of the story', () => {
  it('have at most 15 words', () => {
    const { sentenceFor: tell } = storyWords('en')
    expect(narrated.map(tell).filter((sentence) => sentence.split(' ').length > 15)).toEqual([])
  })

  it('contain the numbers of the run, in both languages', () => {
    const [, offer] = narrated
    if (!offer) throw new Error('the run has an offer')
    expect(storyWords('en').sentenceFor(offer)).toBe('The master offers Marathon the free resources: 1 CPU, 128 MB.')
    expect(storyWords('zh').sentenceFor(offer)).toBe('管理节点给 Marathon 发邀约：空着 1 个 CPU、128 MB 内存。')
  })

  it('have no empty placeholder', () => {
    for (const lang of ['en', 'zh'] as const) {
      const { sentenceFor: tell, labelFor: means, term } = storyWords(lang)
      const texts = narrated.flatMap((one) => [tell(one), means(one), term(one)])
      expect(texts.filter((text) => /[{}]/.test(text) || text === '')).toEqual([])
    }
  })
})

it('introduces each component once, in its first message', () => {
  const introductions = narrated.map(({ step }) => [step, newcomerOf(narrated, step)]).filter(([, role]) => role)
  expect(Object.fromEntries(introductions)).toEqual({ 1: 'scheduler', 2: 'master', 7: 'agent', 8: 'executor' })
})
