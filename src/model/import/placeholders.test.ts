import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { EMPTY_CLUSTER } from '../marathon/answer.ts'
import { fillPlaceholders } from './jsonDeviations.ts'
import { IMAGE_PLACEHOLDER } from './placeholders.ts'
import { validateAppsText, withoutWrongQuotes } from './validateApps.ts'
import { yamlAsJson } from './yaml.ts'

const FORMS = ['{{v}}', '{{{v}}}', '{{ v }}', '${v}', '${{ v }}', '<%= v %>', '$v']
const filled = (text: string, v: string) => JSON.parse(withoutWrongQuotes(fillPlaceholders(text, { v }), EMPTY_CLUSTER))
const yaml = (lines: string): string => yamlAsJson(`id: /a\ncmd: run\n${lines}`).text

it.each(FORMS)('reads %s alike in JSON, YAML and an image name', (form) => {
  const expected = { id: '/a', cmd: 'run', env: { MB: '128' }, mem: 128 }
  expect(filled(`{"id":"/a","cmd":"run","env":{"MB":"${form}"},"mem":${form}}`, '128')).toEqual(expected)
  expect(filled(yaml(`mem: ${form}\nenv:\n  MB: ${form}`), '128')).toEqual(expected)
  expect(`nginx:${form}`.match(IMAGE_PLACEHOLDER)).toEqual([form])
})

it.each([
  ['cpus', '.5', 0.5],
  ['cpus', '1.', 1],
  ['mem', '1e3', 1000],
  ['mem', '1.2.3', '1.2.3'],
  ['requirePorts', 'true', true],
  ['constraints', '[["hostname", "UNIQUE"]]', [['hostname', 'UNIQUE']]],
  ['labels', '{"a": "1"}', { a: '1' }],
  ['user', '[1]', '[1]'],
])('fills %s with %s', (key, value, expected) => {
  expect(filled(yaml(`${key}: {{v}}`), value)[key]).toEqual(expected)
})

it('gives valid JSON for any value, and keeps a string as typed', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...FORMS), fc.oneof(fc.string(), fc.json({ maxDepth: 2 })), (form, value) => {
      expect(filled(yaml(`cpus: ${form}\nargs: ${form}\nenv:\n  A: ${form}`), value).env.A).toBe(value)
    }),
  )
})

it('takes doubled braces around an app for no placeholder', () => {
  expect(validateAppsText('{"app": {{"id": "/a"}}}').problems.map(({ advice }) => advice)).toEqual([null])
})
