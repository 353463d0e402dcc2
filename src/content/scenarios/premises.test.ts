import { expect, it } from 'vitest'
import { PREMISES_TEXTS } from '../locales/features/premises.ts'
import { BUILT_IN } from './index.ts'

it.each(['en', 'zh'])('has a premise of two sentences for exactly the built-in scenarios, in %s', (lang) => {
  const premises = Object.entries<string>(PREMISES_TEXTS[lang]).filter(([key]) => key.startsWith('premise.'))
  const sentenceCounts = premises.map(([key, text]) => [key, text.match(/\.( |$)|。/g).length])
  expect(Object.fromEntries(sentenceCounts)).toEqual(Object.fromEntries(BUILT_IN.map(({ id }) => [`premise.${id}`, 2])))
})
