import { ACTION_NAMES } from '#model/actions/actions.ts'
import { describe, expect, it } from 'vitest'
import { en } from './en/index.ts'
import { loadDictionary } from './index.ts'
import { LANGS } from './words.ts'

describe('the texts of an action', () => {
  it.each(LANGS)('include a name in %s that no other action has', async (lang) => {
    const texts = await loadDictionary(lang)
    const names = ACTION_NAMES.map((name) => texts[`action.${name}`])
    expect(ACTION_NAMES.filter((_, i) => !names[i] || names.indexOf(names[i]) !== i)).toEqual([])
  })

  it('belong to an action, and have only placeholders that its keys can fill', () => {
    const texts = Object.entries(en).filter(([key]) => /^action(Label)?\./.test(key))
    expect(texts.filter(([key]) => !ACTION_NAMES.includes(key.split('.')[1]))).toEqual([])
    expect(texts.filter(([, text]) => /\{(?!(name|a|b|count|by|s)\})/.test(text))).toEqual([])
  })
})
