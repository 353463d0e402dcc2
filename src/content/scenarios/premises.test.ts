import { expect, it } from 'vitest'
import { TEXTS } from '../locales/allLanguages.ts'
import { BUILT_IN } from './index.ts'

it.each(['en', 'zh'])('has a premise of two sentences for exactly the built-in scenarios, in %s', (lang) => {
  const premises = Object.entries<string>(TEXTS[lang].premises).filter(([key]) => key.startsWith('premise.'))
  const sentenceCounts = premises.map(([key, text]) => [key, text.match(/\.( |$)|。/g).length])
  expect(Object.fromEntries(sentenceCounts)).toEqual(Object.fromEntries(BUILT_IN.map(({ id }) => [`premise.${id}`, 2])))
})
