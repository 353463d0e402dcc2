import { loadDictionary } from '#content/locales/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { parseApp } from '#model/marathon/answer.ts'
import { appJson } from '#model/marathon/write.ts'
import { expect, it } from 'vitest'
import { appChangeTexts } from './changedFields.ts'

const WORDS = makeWords('en', await loadDictionary('en'))
const UNIQUE = { constraints: [['hostname', 'UNIQUE']] }
const check = (protocol: string) => ({ healthChecks: [{ protocol }] })
const stored = (keys: object) => appJson(parseApp({ id: '/web', cmd: 'sleep 600', ...keys }).value)

it.each([
  [UNIQUE, {}, ['Constraints “hostname, UNIQUE” removed']],
  [{}, UNIQUE, ['Constraints “hostname, UNIQUE” added']],
  [check('HTTP'), check('MESOS_HTTP'), ['Protocol HTTP → MESOS_HTTP']],
  [check('HTTP'), {}, ['Protocol “HTTP” removed']],
  [{}, check('TCP'), ['Protocol “TCP” added']],
  [{ mem: 64 }, { mem: 32, env: { A: 'b' } }, ['Memory 64 MB → 32 MB', 'Variables › A default → b']],
])('describes the change from %j to %j', (before, after, texts) => {
  expect(appChangeTexts(WORDS, stored(before), stored(after))).toEqual(texts)
})
