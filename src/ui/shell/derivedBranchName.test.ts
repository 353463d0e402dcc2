import { describe, expect, it } from 'vitest'
import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { zh } from '#content/locales/zh/index.ts'
import { type BranchName, parseGeneratedName } from '#store/session/branchName.ts'
import { branchNameAfterStep, branchNameFromAction, branchNameFromFeatureText } from '../acting/branchName.ts'
import { derivedBranchName } from './derivedBranchName.ts'

const english = makeWords('en', en)
const chinese = makeWords('zh', zh)

/** The name after storing the branch and opening it in Chinese. */
function inChinese(name: BranchName): string {
  const made = parseGeneratedName(JSON.parse(JSON.stringify(name)))
  return made ? derivedBranchName(chinese, made.from) : ''
}

describe('the name of a branch that the page made', () => {
  it.each<readonly [BranchName, string, string]>([
    [
      branchNameFromAction(english, { do: 'crashAgent', agent: 'agent-1' }),
      'Crash agent-1’s process',
      '让 agent-1 的代理进程崩溃',
    ],
    [
      branchNameAfterStep(english, { do: 'crashMaster' }, 5),
      'After step 5: Crash the master',
      '第 5 步之后：让管理节点崩溃',
    ],
    [branchNameFromFeatureText(english, 'lessons', 'back'), 'back to the lesson', '回到课程'],
    [
      {
        text: 'My answer: /a and /b',
        lang: 'en',
        from: { is: 'sentence', en: 'My answer: {apps}', zh: '我的答复：{apps}', parts: { apps: ['/a', '/b'] } },
      },
      'My answer: /a and /b',
      '我的答复：/a 和 /b',
    ],
  ])('follows the language: %o', (name, text, translated) => {
    expect(name).toMatchObject({ text, lang: 'en' })
    expect(inChinese(name)).toBe(translated)
  })

  it('stays if its stored cause is damaged', () => {
    expect(parseGeneratedName({ lang: 'en', from: { is: 'other' } })).toBeUndefined()
    expect(parseGeneratedName({ lang: 'xx', from: { is: 'fix' } })).toBeUndefined()
    // The type is bypassed because stored data can contain anything.
    expect(derivedBranchName(chinese, { is: 'action', action: null } as never)).toBe('')
  })
})
