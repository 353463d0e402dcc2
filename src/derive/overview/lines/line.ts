/**
 * A line is the summary of an Overview chapter (one cause and its outcome) at the playback position, in three forms:
 *
 *     in the page's list    label: result     Submit /api: running after 7.1 s
 *     on the command line   title (remark)    /api is running: 2 on agent-2 (took 7.1 s)
 *     beside the diagram    caption           a headline and a few sentences
 */
import type { Caption, Chapter } from '../chapter.ts'
import type { OptionalTexts } from '../phrases.ts'
import type { EventKind } from '../scan/eventKinds.ts'

type Optional = 'toMs' | 'result' | 'isResultTrouble' | 'remark' | 'outcome' | 'isTrouble' | 'order'

/** The expensive parts are functions, so that they are computed only if shown. */
export interface ChapterLine extends Pick<Chapter, 'label' | 'title'>, Partial<Pick<Chapter, Optional>> {
  /** The explanation. Its sentences are ordered by importance: the page shows only the first three. */
  readonly caption: () => Caption
  /** The sentences that follow `title` in the command-line summary; by default those of the caption. */
  readonly details?: () => OptionalTexts
  /** The code of the cause for which the app waits, such as `InsufficientCpus`. */
  readonly why?: () => string | null
  /** Set if time alone can change the line. */
  readonly dependsOnTime?: boolean
}

/** What the state of a workload (an app or job) adds to its chapter's line. */
export interface WorkloadLineParts extends Pick<ChapterLine, 'remark' | 'outcome' | 'isTrouble' | 'why'> {
  readonly result: string
  /** For the title. `name` is the workload, its version, or a pronoun. */
  readonly statement: (name: string) => string
  /** For the caption; by default the statement. */
  readonly headline?: (name: string) => string
  /** Sentences that only the caption needs, because the title has their facts. */
  readonly captionIntro?: () => OptionalTexts
  readonly sentences?: () => OptionalTexts
}

/** One consequence of an action on the cluster. */
export interface Consequence {
  readonly kind: EventKind | 'tasksSurvive' | 'tasksDie' | 'returnedTasksKilled' | 'tasksEnd' | 'tasksChangeState'
  /** A sentence for the title, and a few words for the short result. */
  readonly text: string
  readonly brief: string
  /** For the caption, which must not repeat the line. */
  readonly headline?: string
  readonly explanation?: string
  readonly isTrouble?: boolean
  /** The index of the trace record at which the consequence occurred. */
  readonly ordinal: number
}
