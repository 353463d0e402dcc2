import type { Words } from '#content/locales/words.ts'
import type { Workload } from '#derive/history/types.ts'
import { shortCauseText } from '#derive/text/shortCauseText.ts'
import { Phrases } from '#derive/text/phrases.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { waitCauseAt } from '#derive/waits/waits.ts'

/** Returns a few words on why an app or job is waiting at this moment; null if it is not. */
export function causeText(words: Words, moment: TraceMoment, workload: Workload | undefined): string | null {
  const cause = workload && waitCauseAt(moment, workload)
  return cause ? shortCauseText(new Phrases(words), cause, workload) : null
}
