/**
 * The types of the Overview, the view that summarizes a run as a list of chapters. A chapter is one cause and its
 * outcome ("Submit /api: running after 7.1 s"), and opens into a small sequence diagram of rows. Texts are already
 * translated. An ordinal is the index of a trace record, and `cursor` is the ordinal of the playback position.
 *
 * A chapter's summary has a short form for the page, and a long form for the command line and for exports:
 *
 *     label: result     Submit /api: running after 7.1 s
 *     title (remark)    /api is running: 2 on agent-2, 1 on agent-3 (took 7.1 s, mostly pulling nginx)
 */
import type { Decision } from '#facts/drf/decision.ts'
import type { OrderEntry } from '#facts/drf/order.ts'
import type { Caption } from '../text/phrases.ts'
import type { Owner } from '#facts/trace/owners.ts'
import type { EventKind } from './scan/eventKinds.ts'

export type Outcome = 'running' | 'waiting' | 'failing' | 'finished' | 'stopped' | 'refused'

export type ChapterKind = 'start' | 'import' | 'launch' | 'change' | 'kill' | 'fault' | 'recovery' | 'offer' | 'other'

/** A lifeline of the diagram. `framework:ID` is the scheduler of a framework, and `daemons` are BCS' process daemons. */
export type LaneId = 'client' | 'master' | 'agents' | 'executors' | 'daemons' | 'schedulers' | `framework:${string}`

/** One arrow of a row. A status update has one per hop on its way to the client; other messages have one. */
export interface OverviewArrow {
  readonly from: LaneId
  readonly to: LaneId
  /** Its number, 1 to 12, in DC/OS' diagram of a launch; null if it has none, or is not in a launch's sequence. */
  readonly step: number | null
  /** `sent`: it is in flight. `lost`: it never arrives. `unseen`: it is assumed, and no record shows it. */
  readonly fate: 'sent' | 'arrived' | 'lost' | 'unseen'
}

/** Messages with the same meaning, or a note on a wait or an event. */
export interface OverviewRow {
  /** Unique in the run, and the same at every cursor. */
  readonly id: string
  /** Drawn as a solid, a dashed or a dotted arrow, or as a note without one. */
  readonly shape: 'message' | 'decline' | 'status' | 'note'
  /** The whole facts, for the transcript, the screen reader and exports. */
  readonly label: string
  /** What the diagram draws, if its lanes and the row's contents show the rest of the label. */
  readonly drawnLabel?: string | undefined
  /** The label for a phone: at most about 36 characters. */
  readonly shortLabel: string
  /** The row's arrows, one for each hop of the message. Empty for a note. */
  readonly hops: readonly OverviewArrow[]
  /** The lane that a note stands on; null for other rows. */
  readonly lane: LaneId | null
  /** The framework and app that the row is about. */
  readonly owner: Owner | null
  readonly isTrouble: boolean
  readonly agents: readonly string[]
  readonly tasks: readonly string[]
  /** The ordinals of the row's messages or events, in ascending order. */
  readonly records: readonly number[]
  /** The kind of the row's events, and their records without those of repetitions. Absent for a note that sums up. */
  readonly events?: { readonly kind: EventKind; readonly records: readonly number[]; readonly isLargeRound?: true }
  /** Only for an accept: a headline for the whole launch that it begins. */
  readonly launchHeadline?: string | undefined
  /** The narration's sentence for a contested offer, or for the kill that begins a round of an upgrade. */
  readonly turnHeadline?: string | undefined
  /** Only for a pull or a fetch. */
  readonly downloads?: readonly RowDownload[]
  /** Only for a status update: the Mesos state that it reports. */
  readonly taskState?: string
  /** Set if only `count` of the row's `total` messages are lost. */
  readonly partialLoss?: { readonly count: number; readonly total: number }
  /** Set for a copy of a status update whose original and acknowledgement have both arrived. */
  readonly isRedundant?: boolean
  /** Set if the row's messages were in flight when their sender went down. */
  readonly hasOutlivedSender?: true
  /** Only for a decline: the ACCEPT calls that answered other offers of the same message. */
  readonly accepts?: readonly number[]
  /** The record at which the row is complete, where playback stops; Infinity while a message is under way. */
  readonly completeOrdinal: number
  readonly caption: Caption
  /** Replaces the caption's sentences on the page, where the row's contents draw their figures. */
  readonly drawnSentences?: readonly string[] | undefined
  /** A frame around the rows that share this `repeat.id`, labelled like "3 times so far; filtered until 166 s". */
  readonly repeat: {
    readonly id: string
    readonly count: number
    readonly label: string
    /** Set if the repetitions differ in size, so that the row's own number does not hold for each. */
    readonly isUneven?: true
    /** Whether `count` is then that of the agent with the most repetitions. */
    readonly isPerAgent?: boolean
    /** When the filter of the last decline expires, if a workload waits for that. */
    readonly dueMs?: number
  } | null
  /** Only for an offer among competing frameworks: the allocator's stage (1: quota, 2: fair share) and DRF order. */
  readonly stage?: 1 | 2
  readonly order?: readonly OrderEntry[]
  /** Among competing frameworks: the decision that the row explains, or whose offer it answers. */
  readonly decision?: Decision | undefined
}

/** One image pull or file fetch on one agent, up to the cursor. */
export interface RowDownload {
  /** The same in every row whose tasks wait for it. */
  readonly id: number
  readonly fromMs: number
  /** When the row's first task began to wait for it. */
  readonly joinedMs: number
  readonly toMs: number
  readonly isOver: boolean
}

/** One cause and its outcome, as at the cursor. */
export interface Chapter {
  /** Unique in the run, and the same at every cursor. */
  readonly id: string
  readonly kind: ChapterKind
  /** For a batch job that no user has submitted: whether the chapter is its first or a later one. */
  readonly jobPart?: 'first' | 'later' | undefined
  /** Its first record, and that record's time. */
  readonly firstOrdinal: number
  readonly fromMs: number
  /** The time at which the summary, `outcome` and `why` hold: the chapter's end, or the cursor's time before that. */
  readonly toMs: number
  /** Set if the title does not describe the period up to `toMs`. The summary then prints it at this time, and without a period. */
  readonly summaryMs?: number | undefined
  /** The cause, in a few words. */
  readonly label: string
  /** Empty while nothing has come of the cause. */
  readonly result: string
  /** Replaces `result` in a line that is too narrow for it. Empty if there is no shorter form. */
  readonly shortResult?: string
  /** Whether `result` is bad news. A fault may have a harmless result, such as "running tasks carry on". */
  readonly isResultTrouble: boolean
  /** The long form of the summary. The remark may be empty. */
  readonly title: string
  readonly remark: string
  /** What the chapter is about: the id of an app, a framework or an agent, or `master`. */
  readonly subject: string | null
  /** The framework and app whose colour the chapter has. */
  readonly owner: Owner | null
  /** Null while it is under way, and where no outcome applies. */
  readonly outcome: Outcome | null
  /** The code of the reason why the app waits, such as `InsufficientCpus`. */
  readonly why: string | null
  /** Whether the chapter as a whole is about a fault, a failure, a refusal or a wait. */
  readonly isTrouble: boolean
  /** The DRF order. Set only for a chapter about offers among competing frameworks. */
  readonly order?: readonly OrderEntry[]
}

/** The content of an open chapter, as at the cursor. */
export interface ChapterBody {
  /** Ascending by `completeOrdinal`. */
  readonly rows: readonly OverviewRow[]
  /** Where the chapter stands at the cursor; once it has an outcome, that outcome and its cause. */
  readonly caption: Caption
}

export interface ChapterStart extends Pick<Chapter, 'id' | 'firstOrdinal' | 'owner'> {
  /** The record at which the chapter appears in the list. A long wait, for example, appears only once it has lasted. */
  readonly visibleFromOrdinal: number
  /** Whether it begins with the loss of a task. */
  readonly isLoss?: boolean
}

/** A place where playback and its buttons Back and Next stop. */
export interface PlaybackStop {
  /** The row may gain messages, and the stop move, until the run is simulated past this time. */
  readonly growsUntilMs?: number
  readonly ordinal: number
  readonly chapterId: string
  readonly rowId: string
  /** A later stop that playback takes instead on its way to a result, because the rows up to there are much alike. */
  readonly shortcut?: PlaybackStop
  /** If the row has several stops: the record that selects this one. */
  readonly record?: number
  /** What the row tells, without its names and figures (`rowTopic.ts` for the Overview). */
  readonly topic?: string | undefined
}

/** A closing line of a summary. */
export interface NewerStatus {
  readonly atMs: number
  readonly title: string
  readonly clauses: readonly string[]
}

/** The chapters of one trace. It grows with the trace, but the texts for a cursor never reveal what comes later. */
export interface Overview {
  /** The chapters that began at or before the cursor, by their start. An unchanged chapter is the same object. */
  readonly chaptersAt: (cursor: number) => readonly Chapter[]
  readonly bodyAt: (chapterId: string, cursor: number) => ChapterBody
  /** The caption of `bodyAt`, without the cost of the rows. */
  readonly captionAt: (chapterId: string, cursor: number) => Caption
  /** All sentences that explain a chapter's `title`. */
  readonly detailsAt: (chapterId: string, cursor: number) => readonly string[]
  /** The status of each app whose census is no longer that of its last line, as when a host has died since. */
  readonly newerStatusesAt: (cursor: number) => readonly NewerStatus[]
  /** Id of the chapter that is open unless the user selects another; at a stop, the chapter of that stop. */
  readonly defaultChapterAt: (cursor: number) => string | null
  /** The nearest stop after or before the cursor; null if the trace has none so far. Repeated rows are skipped. */
  readonly nextStop: (cursor: number) => PlaybackStop | null
  readonly previousStop: (cursor: number) => PlaybackStop | null
  /**
   * The ordinal at which a chapter first has its outcome: its app runs, keeps waiting for a known reason or has failed
   * three times, or the consequences of its fault are over. Null if the trace does not reach so far.
   */
  readonly settledAt: (chapterId: string) => number | null
}
