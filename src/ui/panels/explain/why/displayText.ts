/** Describes why an app waits and what would fix it, using the page's display names for components. */
import type { Words } from '#content/locales/words.ts'
import * as fixes from '#narration/text/fixText.ts'
import * as texts from '#narration/text/whyText.ts'
import type { FixLabel } from '#model/fixes.ts'
import type { Why } from '#model/explanation.ts'
import type { CensusGroup } from '#model/headcount.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { componentName } from '../../../widgets/names.ts'

function withDisplayNames(words: Words) {
  const names = { agent: String, component: (id: string) => (/^agent-\d+$/.test(id) ? id : componentName(words, id)) }
  return { ...words, names }
}

export function whyText(
  words: Words,
  why: Why,
  facts: WhyFacts,
  framework: string,
  census?: readonly CensusGroup[],
): string {
  return texts.whyText(withDisplayNames(words), why, facts, framework, census)
}

export function fixText(words: Words, label: FixLabel): string {
  return fixes.fixText(withDisplayNames(words), label)
}

/** A branch's name goes into links and pictures, so it omits a corrected value that contains text. */
export function fixBranchName(words: Words, fix: FixLabel): string {
  const masked = <Part extends FixLabel>(part: Part): Part =>
    part.does === 'correctValue' && String(part.facts['value']).includes('"')
      ? { ...part, facts: { ...part.facts, value: '…' } }
      : part
  return fixText(words, { ...masked(fix), ...(fix.also && { also: fix.also.map(masked) }) })
}
