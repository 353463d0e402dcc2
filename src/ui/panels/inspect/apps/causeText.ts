import type { Words } from '#content/locales/words.ts'
import type { Workload } from '#derive/history/types.ts'
import { causeAt } from '#derive/history/waits.ts'
import { shortWhy } from '#derive/overview/lines/why.ts'
import { Phrases } from '#derive/overview/phrases.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'

/** Returns a few words on why an app or job is waiting at this moment; null if it is not. */
export function causeText(words: Words, moment: TraceMoment, workload: Workload | undefined): string | null {
  const cause = workload && causeAt(moment, workload)
  return cause ? shortWhy(new Phrases(words), cause, workload) : null
}
