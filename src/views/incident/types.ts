import type { FeatureWords } from '#content/locales/words.ts'
import type { DiagramBody, DiagramRow } from '../diagram/types.ts'
import type { Chapter } from '#narration/chapters/chapter.ts'
import type { Phrases } from '#narration/text/phrases.ts'
import type { Scan } from '#narration/chapters/scan/scan.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { ViewOptions } from '#facts/settings/view.ts'
import type { BlockingOffer } from './chapters.ts'
import type { ReportedWait } from './reportedWaits.ts'

export interface Wording {
  readonly words: FeatureWords<'overview'>
  readonly phrases: Phrases
}

export interface IncidentContext extends Wording {
  readonly now: TraceMoment
  /** The playback position, which is later than `now` while an earlier chapter is selected. */
  readonly reached: TraceMoment
  readonly scan: Scan
  readonly view: ViewOptions
  readonly current: Chapter
  readonly blocking: BlockingOffer | null
  /** Empty on the way to a result. */
  readonly waits: readonly ReportedWait[]
}

export interface OpenChapter {
  readonly chapter: Chapter
  /** The chapter's rows as every other view has them. */
  readonly plain: DiagramBody
  readonly rows: readonly DiagramRow[]
}
