import { expect, it } from 'vitest'
import { isUri } from './rulesDeprecated.ts'

it('accepts only the URIs that Java accepts', () => {
  expect(['s3a://a/b_c#d', 'my_fs://a', 'http://a/\u0001', 'a#b#c'].filter(isUri)).toEqual(['s3a://a/b_c#d'])
})
