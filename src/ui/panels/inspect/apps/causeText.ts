import type { Words } from '#content/locales/words.ts'
import type { Workload } from '#facts/history/types.ts'
import { shortCauseText } from '#narration/text/shortCauseText.ts'
import { Phrases } from '#narration/text/phrases.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { waitCauseAt } from '#facts/waits/waits.ts'

/** Returns a few words on why an app or job is waiting at this moment; null if it is not. */
export function causeText(words: Words, moment: TraceMoment, workload: Workload | undefined): string | null {
  const cause = workload && waitCauseAt(moment, workload)
  return cause ? shortCauseText(new Phrases(words), cause, workload) : null
}
