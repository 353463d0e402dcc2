/**
 * The types from which the Overview's summaries are built. The Overview lists a run as chapters, each one cause and its
 * outcome. A chapter's "line" is its summary at the playback position, and is shown in three forms:
 *
 *     where                 fields            example
 *     in the page's list    label: result     Submit /api: running after 7.1 s
 *     on the command line   title (remark)    /api is running: 2 on agent-2 (took 7.1 s)
 *     beside the diagram    caption           a headline and a few sentences
 */
import type { Headcount } from '#model/headcount.ts'
import type { EndedTasks } from '#facts/history/endedTasks.ts'
import type { Instances } from '#facts/history/instances.ts'
import type { Diagnosis } from '#facts/why/explain.ts'
import type { Caption, OptionalTexts } from '../../text/phrases.ts'
import type { Chapter } from '../chapter.ts'
import type { LostTasks } from '../lostTasks.ts'
import type { EventKind } from '../scan/eventKinds.ts'

/** What a line says about tasks. `wording.ts` puts it into words, and the test of truth checks it. */
export type TaskFact = Instances | EndedTasks | LostTasks

type OptionalField =
  | 'result'
  | 'shortResult'
  | 'remark'
  | 'toMs'
  | 'summaryMs'
  | 'outcome'
  | 'isTrouble'
  | 'isResultTrouble'
  | 'order'

/** The expensive parts are functions, so that they are computed only if shown. */
export interface ChapterLine extends Pick<Chapter, 'label' | 'title'>, Partial<Pick<Chapter, OptionalField>> {
  /** The explanation. Its sentences are ordered by importance: the page shows only the first three. */
  readonly caption: () => Caption
  /** The sentences that follow `title` in the command-line summary; by default those of the caption. */
  readonly details?: () => OptionalTexts
  /** Why Marathon has killed instances. It follows the `details`, unless that would blame it for another loss. */
  readonly killReasons?: () => OptionalTexts
  /** For a workload: its census, and the clauses about it, which precede all `details`. */
  readonly census?: Headcount
  readonly clauses?: () => readonly string[]
  /** The code of the cause for which the app waits, such as `InsufficientCpus`. */
  readonly why?: () => string | null
  /** Whether the line can change as time passes, even if nothing happens in the chapter. */
  readonly dependsOnTime?: boolean
  /** The facts behind the texts. */
  readonly facts?: () => readonly TaskFact[]
}

/** What the state of a workload (an app or job) adds to its chapter's line. */
export interface WorkloadLineParts extends Pick<
  ChapterLine,
  'shortResult' | 'remark' | 'outcome' | 'isTrouble' | 'why' | 'facts'
> {
  readonly result: string
  /** A sentence for the title: "/api is running: 2 on agent-2". `name` is the workload, its version, or a pronoun. */
  readonly statement: (name: string) => string
  /** Replaces a statement that does not name the workload, if nothing precedes it. */
  readonly title?: string
  /** Set if the statement and the headline have the count, although the state usually has none. */
  readonly hasCount?: boolean
  /** Replaces a statement that has a count, to say when that was taken. */
  readonly datedStatement?: ((name: string) => string) | undefined
  /** The caption's headline: "/api is running". By default it is the statement. */
  readonly headline?: (name: string) => string
  /** The caption's first sentences: "2 instances on agent-2." On the command line, the title says this. */
  readonly captionIntro?: () => OptionalTexts
  /** Further explanation. The command line omits it if there is a `cause`, which its title has. */
  readonly sentences?: () => OptionalTexts
  /** The rule by which a wait goes on. */
  readonly rule?: () => string | false
  /** The cause of the wait that `sentences` explain. */
  readonly cause?: () => Diagnosis | undefined
}

/** One consequence of an action on the cluster, such as tasks that survive the crash of their agent. */
export interface Consequence {
  readonly kind:
    | EventKind
    | 'tasksSurvive'
    | 'tasksDie'
    | 'returnedTasksKilled'
    | 'tasksEnd'
    | 'tasksChangeState'
    | 'earlierEnd'
  /** A sentence for the line's `title`. */
  readonly text: string
  /** A few words for the line's `result`. */
  readonly brief: string
  /** The caption's headline. It is worded differently, because the user sees it together with the line. */
  readonly headline?: string
  /** The text below that headline. */
  readonly explanation?: string
  readonly isTrouble?: boolean
  /** The index of the trace record at which the consequence occurred. */
  readonly ordinal: number
  readonly facts?: readonly TaskFact[]
}
