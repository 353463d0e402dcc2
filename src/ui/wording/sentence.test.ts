// @module-tag long
import { SCENARIOS } from '#content/scenarios/index.ts'
import { en } from '#content/locales/en/index.ts'
import { zh } from '#content/locales/zh/index.ts'
import { makeWords, type Words } from '#content/locales/words.ts'
import { runIndex } from '#derive/diagram/runIndex.ts'
import { recordAt } from '#model/trace/decode.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { recordSentence } from './sentence.ts'

const DICTIONARY: Readonly<Record<string, unknown>> = en
const SMALL = SCENARIOS.filter(({ id }) => id !== 'large')

/** Translations that record each sentence with an empty placeholder. */
function noting(words: Words, empty: Set<string>): Words {
  const note = (key: string, params: Readonly<Record<string, unknown>>): void => {
    const sentence = DICTIONARY[key]
    const text = typeof sentence === 'string' ? sentence : ''
    for (const [name, value] of Object.entries(params)) {
      if (value === '' && text.includes(`{${name}}`)) empty.add(`${key} {${name}}`)
    }
  }
  return {
    ...words,
    t: (key, ...params) => {
      note(key, params[0] ?? {})
      return words.t(key, ...params)
    },
    maybe: (key, params, otherwise) => {
      note(key, params)
      return words.maybe(key, params, otherwise)
    },
  }
}

describe('the sentence of a message', () => {
  it.each(SMALL.map(({ id }) => id))('has no empty placeholder, in %s', (id) => {
    const parsed = parseScenario(SMALL.find((scenario) => scenario.id === id)?.document)
    if (!parsed.ok) throw new Error(id)
    const { trace } = simulate(parsed.value)
    const run = runIndex(trace, parsed.value)
    const empty = new Set<string>()
    const words = noting(makeWords('en', en), empty)
    for (let ordinal = 0; ordinal < trace.count; ordinal += 1) {
      const record = recordAt(trace, ordinal)
      if (record.type !== 'sent') continue
      recordSentence({ words, record, messageType: run.messageTypeOf(ordinal), body: record.body })
    }
    expect([...empty]).toEqual([])
  })

  it('names the app that the client wants to run', () => {
    const record = {
      i: 1,
      at: 0,
      type: 'sent',
      cause: null,
      id: 'client#1',
      from: 'client',
      to: 'marathon',
      name: 'POST /v2/apps',
    } as const
    const body = { path: '/v2/apps', body: { id: '/web' } }
    const messageType = { figure: 'launchProcess' }
    const said = (['en', 'zh'] as const).map((lang) =>
      recordSentence({ words: makeWords(lang, lang === 'en' ? en : zh), record, messageType, body }),
    )
    for (const sentence of said) expect(sentence).toContain('/web')
  })
})
