// @module-tag long
import { makeWords, type Words } from '#content/locales/words.ts'
import { zh } from '#content/locales/zh/index.ts'
import { SCENARIOS } from '#content/scenarios/index.ts'
import { describe, expect, it } from 'vitest'
import { runOf, WORDS } from '../diagram/diagram.fixture.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { explainRecord } from './explainRecord.ts'
import { explainRow } from './explainRow.ts'
import { DEPTHS, stepThrough } from './steps.fixture.ts'
import type { Explanation } from './texts.ts'

const CHINESE = makeWords('zh', zh)
const MAX_HEADLINE_WORDS = 9

function isComplete(explanation: Explanation | null): boolean {
  if (!explanation?.headline || !explanation.why) return false
  return !/\{\w+\}|undefined|NaN|\[object/.test(JSON.stringify(explanation))
}

/** English that notes each text with a placeholder for which the run gave no name. */
function noting(unnamed: Set<string>): Words {
  const say: Words['say'] = (text, params) => {
    for (const [name, value] of Object.entries(params))
      if (typeof text === 'string' && text.includes(`{${name}}`) && ['', `the ${name}`].includes(String(value)))
        unnamed.add(text)
    return WORDS.say(text, params)
  }
  return { ...WORDS, say }
}

describe.each(SCENARIOS.map(({ id }) => id))('in %s', (id) => {
  const simulated = runOf(id)
  const { trace, scenario, end } = simulated
  const run = runIndex(trace, scenario)

  it('every message and timer is explained with the names of the run', () => {
    const faulty = new Set<string>()
    const words = noting(faulty)
    for (let record = 0; record <= end; record += 1) {
      if (!run.isSent(record) && trace.typeOf(record) !== 'timer') continue
      if (!isComplete(explainRecord(run, words, record, end))) faulty.add(trace.nameAt(record))
    }
    expect([...faulty]).toEqual([])
  })

  it('every headline of the Overview is short enough to be read in Play', () => {
    const headlines = stepThrough(simulated, DEPTHS.overview, WORDS).map(({ step }) => step.headline)
    expect(headlines.filter((headline) => headline.split(' ').length > MAX_HEADLINE_WORDS)).toEqual([])
  })

  it('every row is explained, at all depths and in both languages', () => {
    const rows = ([1, 2, 3] as const).flatMap((depth) => simulated.rows({ depth, follow: { kind: 'all' } }))
    const faulty = [WORDS, CHINESE].flatMap((words) => [
      ...rows.filter((row) => !isComplete(explainRow({ run, words, cursor: end }, row))),
      ...stepThrough(simulated, DEPTHS.overview, words).flatMap(({ row, step }) => (isComplete(step) ? [] : row)),
    ])
    expect(faulty.map(({ label }) => label)).toEqual([])
  })
})
