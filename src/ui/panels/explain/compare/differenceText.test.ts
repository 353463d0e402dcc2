import { COMPARE_TEXTS } from '#content/locales/features/compare.ts'
import { en } from '#content/locales/en/index.ts'
import { makeWords, type Dictionary, type Lang, type Say } from '#content/locales/words.ts'
import { zh } from '#content/locales/zh/index.ts'
import { aligned, marathonRun, type Ran, shownDifferences } from '#derive/compare/compare.fixture.ts'
import { editsBetween } from '#derive/compare/edits.ts'
import { SharedModel } from '#derive/compare/sharedAxis.ts'
import { DEFAULT_VIEW } from '#derive/view.ts'
import { describe, expect, it } from 'vitest'
import { differenceText, editText, joined, type Labels, whyText } from './differenceText.ts'

function labelsIn(lang: Lang): Labels {
  const words = makeWords(lang, { en, zh }[lang] as Dictionary)
  const say: Say<(typeof COMPARE_TEXTS)['en']> = (key, ...[params]) => words.say(COMPARE_TEXTS[lang][key], params ?? {})
  return { words, say, names: { left: 'main', right: 'other' } }
}

/** Text for two runs: the edit, and each difference with its reason. */
function story(left: Ran, right: Ran, lang: Lang = 'en', depth: 1 | 2 | 3 = 1): readonly string[] {
  const alignment = aligned(left.trace, right.trace)
  const [one, two] = [left, right].map(
    ({ trace, scenario }) => new SharedModel(trace, scenario, { ...DEFAULT_VIEW, depth }),
  )
  if (!one || !two) return []
  const pair = { models: { left: one, right: two }, alignment }
  const labels = labelsIn(lang)
  const edits = editsBetween(left.document, right.document)
  const { list } = shownDifferences(alignment, one, two)
  const result = list.map((difference) =>
    joined(labels, differenceText(labels, pair, difference), whyText(labels, pair, difference, false)),
  )
  return [editText(labels, pair, edits), ...result]
}

const MAIN = marathonRun()
const CRASH = { atMs: 5500, do: 'crashAgent', agent: 'a' }
const LOSE = { atMs: 2000, do: 'loseNext', from: 'master', to: 'driver:marathon', name: 'StatusUpdateMessage' }

describe('the description of two runs', () => {
  it('starts with the edit and its action', () => {
    const [edit, first] = story(MAIN, marathonRun([CRASH]))
    expect(edit).toBe('B has one more action: Crash a, at 5.500 s.')
    expect(first).toBe('Crash a at 5.500 s is only in B, because of this action in B: Crash a, at 5.500 s.')
  })

  it('describes an action that both runs have with different content only once', () => {
    const submit = (mem: number) => ({
      atMs: 5500,
      do: 'submitApp',
      framework: 'marathon',
      app: { id: '/other', cmd: 'sleep 9', cpus: 0.1, mem },
    })
    expect(story(marathonRun([submit(32)]), marathonRun([submit(64)]))[0]).toBe(
      'Submit /other, at 5.500 s, is different in B.',
    )
  })

  it('names a lost message and its consequences', () => {
    const result = story(MAIN, marathonRun([LOSE]))
    expect(result[2]).toMatch(
      /^task status update, Master to driver of Marathon arrives in A and is lost in B at [\d.]+ s, because your action dropped it\.$/,
    )
  })

  it('reports different seeds as a difference from the start', () => {
    expect(story(MAIN, marathonRun([], { seed: 7 }))[0]).toBe('The scenarios differ from the start: seed.')
    expect(story(MAIN, MAIN)).toEqual(['The scenarios differ only in when they end.'])
  })

  it('has no empty placeholder, in both languages and at every depth', () => {
    for (const lang of ['en', 'zh'] as const) {
      for (const other of [marathonRun([CRASH]), marathonRun([LOSE]), marathonRun([], { seed: 7 })]) {
        const result = story(MAIN, other, lang, 3)
        expect(result.length).toBeGreaterThan(2)
        expect(result.filter((sentence) => /[{}]|undefined|NaN/.test(sentence))).toEqual([])
      }
    }
  })
})
