/** Asks as the command `explain` does, and gives the answer in both languages. */
import { en } from '#content/locales/en/index.ts'
import { type Lang, makeWords } from '#content/locales/words.ts'
import { zh } from '#content/locales/zh/index.ts'
import { explanationLines } from '#narration/chapters/explanation.ts'
import type { Subject } from '#model/explanation.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { FULL_BUDGET } from './budget.ts'
import { explainWithFixes } from './explainWithFixes.ts'
import { momentOf } from './incidents.fixture.ts'

export const ONLY_NEXT = { ...FULL_BUDGET, maxRuns: 0 }

export function answerAt(document: ScenarioDocument, seconds: number, subject: Subject, budget = ONLY_NEXT) {
  const moment = momentOf({ ...document, untilMs: seconds * 1000 }, seconds * 1000)
  const answer = explainWithFixes(document, moment, subject, budget)
  const text = (lang: Lang): string => {
    const words = makeWords(lang, lang === 'zh' ? zh : en).with('chapters')
    return explanationLines(words, moment.scenario, subject, answer).join('\n')
  }
  return { ...answer, en: text('en'), zh: text('zh') }
}
