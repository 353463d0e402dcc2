/** Random valid lessons for property tests. */
import * as fc from 'fast-check'
import { RECORD_TYPES } from '../trace/records.ts'

const optional = { requiredKeys: [], noNullPrototype: true }
const words = fc.string({ unit: 'binary', maxLength: 40 })
const text = fc.oneof(words, fc.record({ en: words, zh: words }))
const pattern = fc.record(
  {
    type: fc.constantFrom(...RECORD_TYPES),
    where: fc.dictionary(fc.string(), fc.oneof(fc.string(), fc.nat(), fc.boolean(), fc.constant(null)), { maxKeys: 3 }),
    fromMs: fc.nat(),
    nth: fc.integer({ min: 1, max: 9 }),
  },
  { requiredKeys: ['type'] },
)
const delay = fc.record({ afterMs: fc.nat() })
const moment = fc.oneof(
  pattern,
  delay,
  fc.record({ atMs: fc.nat() }),
  fc.record({ ordinal: fc.integer({ min: -1, max: 999 }), atMs: fc.nat(), name: words }, { requiredKeys: ['ordinal'] }),
)
const subject = fc.oneof(
  fc.record({ kind: fc.constant('row'), ordinal: fc.nat(999) }, { requiredKeys: ['kind'] }),
  fc.record({ kind: fc.constantFrom('task', 'agent', 'app', 'share', 'lane', 'state'), id: words }),
)
const view = fc.record({ figure: fc.constantFrom('overview', 'sequence'), depth: fc.constantFrom(1, 2, 3) }, optional)
const action = fc.constantFrom({ do: 'crashMaster' }, { do: 'crashAgent', agent: 'agent-1' })
const answer = fc.record(
  { text, correct: fc.boolean(), explanation: text, actions: fc.array(action, { maxLength: 2 }), moment: delay },
  { requiredKeys: ['text'] },
)
const question = fc.record(
  { text, answers: fc.array(answer, { maxLength: 3 }), explanation: text, predicts: fc.boolean() },
  { requiredKeys: ['text'] },
)
const task = fc.record({ text, event: pattern, solution: action })
const part = fc.record({ moment, view, subject, title: text, text, question, task, notes: text }, optional)

export const aLesson = fc.record({
  version: fc.constant(1),
  kind: fc.constant('lesson'),
  title: text,
  scenario: fc.constantFrom('playground', { version: 1, agents: [], frameworks: [] }),
  parts: fc.array(part, { minLength: 1, maxLength: 5 }),
  takeaways: fc.array(text, { maxLength: 3 }),
  next: fc.record({ setting: fc.constant('perHost'), part: fc.constant(1), challenge: fc.constant('a') }, optional),
})
