import { expect, it } from 'vitest'
import { findJsonDeviations, placeholderNames } from './jsonDeviations.ts'

it.each([
  ['{ "cpus": $CPUS, "id": "/${STAGE}/a" }', ['CPUS', 'STAGE']],
  ['{{ app }}\n', ['app']],
  ['Its check uses ports[0], but it ignores $PORT0.', []],
])('finds in %s the placeholders %o', (text, names) => {
  expect(placeholderNames(findJsonDeviations(text))).toEqual(names)
})
