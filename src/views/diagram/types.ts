/**
 * The sequence diagram as data, with translated texts (docs/diagram.md). A run is divided into chapters, such as a
 * launch. A chapter has rows, and a row has hops: arrows between lanes. The coarsest zoom level is the Overview.
 */
import type { Chapter, OverviewArrow, OverviewRow, PlaybackStop } from '#narration/chapters/chapter.ts'
import type { LaneGroup } from '#facts/records/participants.ts'
import type { Owner } from '#facts/trace/owners.ts'
import type { Follow } from '#facts/settings/view.ts'
import type { Relay } from './relay.ts'

/** The index of a trace record. The cursor is the record that the user is at. */
type Ordinal = number

/** One lifeline: a program, or a part of one. */
export interface Lane {
  /** Examples: `marathon`, `driver:marathon`, `allocator`, `agent-1`, `execdriver`. */
  readonly id: string
  /** Name of the program's part, such as "driver". */
  readonly name: string
  /** Id of the OS process, such as `master`. The lanes of one program are neighbours. */
  readonly program: string
  readonly programName: string
  /** The colour group; not a Mesos role. */
  readonly role: LaneGroup
  /** The scheduler's framework, which gives the lane its colour; null for other lanes. */
  readonly framework: string | null
  /** The component whose state chart a click on the lane's heading opens (the first, if several), or null. */
  readonly component: string | null
  /** How many of the chapter's rows have an arrow or an event on this lane. */
  readonly rows: number
  /** Set for executors and processes, whose lifelines are drawn from the rows' `spans`. */
  readonly isTransient?: boolean
}

/** A bar, or the life of an executor or a process, as it passes one row. */
export interface RowSpan {
  /** For a life, the id of its component. */
  readonly id: string
  /** An executor's life also covers the lane of its driver. */
  readonly lane: string
  /** -1 for a life that is older than the chapter. `end` is null until the cursor has reached it. */
  readonly start: Ordinal
  readonly end: Ordinal | null
  /** At the row's arrow, below it, or (null) in another row. */
  readonly begins: 'at' | 'below' | null
  readonly ends: 'at' | 'below' | null
  /** Absent for a life. */
  readonly bar?: { readonly owner: Owner | null } | undefined
  /** A bar's name or duration, or the name beside a cross. */
  readonly label?: string | undefined
  /** Set where a life ends in a cross. */
  readonly exit?: 'planned' | 'unplanned' | undefined
  /** The containers of a pod have parallel lifelines, numbered from 0. */
  readonly track?: number | undefined
}

export interface DiagramHop extends Omit<OverviewArrow, 'from' | 'to'> {
  /** Ids of lanes; equal for a call within one lane. */
  readonly from: string
  readonly to: string
  /** A late or crossing message slants down from the row with this index; -1 if it left before the first row. */
  readonly sentAfter?: number
  /** Set if a lesson points at another hop of the row. */
  readonly isMuted?: true
  /** A muted hop that a relay has left behind keeps its colour. */
  readonly isPassed?: boolean
}

/** The state that a row caused, as the program of that lane sees it: "task staging". */
export interface StateMark {
  readonly lane: string
  /** Ordinal of the `state` record. */
  readonly ordinal: Ordinal
  /** Id of the state machine, such as `master/task:ID`. */
  readonly machine: string
  /** What has the state, such as "task". */
  readonly of: string
  readonly state: string
  readonly isTrouble: boolean
  /** Only the ring is drawn, because the text would repeat or contradict the row's label. */
  readonly hidesText?: boolean
}

/** Repetitions in one row. If the fold is open, that row is a heading without records, and the repetitions follow. */
export interface Fold {
  /** The fold's first record, by which the view's settings list the open folds. */
  readonly ordinal: Ordinal
  readonly isOpen: boolean
  /** Set for a launch in the Overview: the first and the last lane of its steps, and the text of its button. */
  readonly launch?: { readonly from: string; readonly to: string; readonly action: string }
  /** Set if it is drawn like a launch, but stands for several rounds of a contest. */
  readonly isRounds?: true
  /** Set for exchanges that do not concern the chapter. They are a small text at the row's `lane`. */
  readonly isAside?: true
}

/** The part of a launch that a row belongs to. `other` has no name in the diagram. */
export type Phase = 'connect' | 'request' | 'offer' | 'decision' | 'launch' | 'status' | 'stop' | 'other'

/** What only the Overview's rows know of themselves. */
type OverviewFacts = Partial<
  Pick<
    OverviewRow,
    | 'drawnLabel'
    | 'events'
    | 'tasks'
    | 'taskState'
    | 'agents'
    | 'decision'
    | 'accepts'
    | 'partialLoss'
    | 'isRedundant'
    | 'hasOutlivedSender'
    | 'downloads'
  >
>

export interface DiagramRow extends Pick<OverviewRow, 'id' | 'label' | 'owner' | 'isTrouble'>, OverviewFacts {
  /** The records that the row stands for; of a message, its `sent` record. */
  readonly records: readonly Ordinal[]
  /** The record at which the row is complete, and the Next button stops. Infinity while its message is in flight. */
  readonly completeOrdinal: Ordinal
  /** Only in the Overview: set if the row is part of a repeating exchange, drawn once in a frame with a count. */
  readonly repeat: OverviewRow['repeat']
  /** Set if the label mentions the repetitions itself, instead of a frame. */
  readonly hasRepeatInLabel?: true
  /** `timer` and `note` stand on `lane`; `pause` and `fold` are lines across all lanes. */
  readonly shape: OverviewRow['shape'] | 'timer' | 'pause' | 'fold'
  readonly shortLabel: string
  readonly hops: readonly DiagramHop[]
  readonly lane: string | null
  /** Virtual ms of the arrival, or of the event. Absent for a pause and for a message in flight. */
  readonly atMs?: number
  /** What has happened to the message, after the label: "lost", "delayed by 4 s". */
  readonly remark?: string
  /** The most important state change on each lane. */
  readonly marks?: readonly StateMark[]
  readonly fold?: Fold
  /** The rows that are collapsed into this one. It has their records too. */
  readonly members?: readonly DiagramRow[]
  /** Only in the Overview: the time that a pause or a collapsed launch covers. */
  readonly span?: { readonly fromMs: number; readonly toMs: number }
  /** For a passed check: the pause that has collapsed into it. */
  readonly waited?: { readonly fromMs: number; readonly toMs: number }
  /** Set if the row shows its time in place of a pause above it, or because it comes from another chapter. */
  readonly showsTime?: true
  /** What a long pause waits for. */
  readonly cause?: string
  /** The phase of a result that `cause` names, if any. */
  readonly waitKind?: string
  /** A fact beside the arrow, such as the reason why this framework got the offer. */
  readonly reason?: string
  /** The app or framework in whose colour the row is drawn. Without one it is grey. */
  readonly colorOwner?: Owner | null
  /** Set on all rows of a simulated run. Below the Overview, a window of rows may lack the one above. */
  readonly phase?: Phase
  readonly startsPhase?: boolean
  /** Set on all rows below the Overview. */
  readonly spans?: readonly RowSpan[]
  /** Set if the row ends a bar on `lane`: how long that took. */
  readonly workMs?: number
  /** The name of the program that the row's arrow starts. */
  readonly creates?: string
  /** The `track` of the container that the row involves. */
  readonly track?: number | undefined
  /** Only in the Overview: what the first arrow carries, drawn as a small block on it. */
  readonly block?: 'offer' | 'task'
  /** Whether the step numbers are left out, because a newer status row shows them. */
  readonly hidesSteps?: boolean
  /** The followed instance's message, by which the row is selected. */
  readonly mainRecord?: number | undefined
  readonly relay?: Relay
  /** Set if the row stands for only this hop of its relay. */
  readonly hopIndex?: number
}

/** An entry of the Follow menu, which filters the rows by one app or instance. */
export interface FollowChoice {
  readonly value: Follow
  /** "instance 1 of 3", "/web", "everything". */
  readonly label: string
}

/** The rows of one chapter at a cursor, in order of arrival; messages in flight come last. */
export interface DiagramBody {
  readonly count: number
  /** Builds only the rows from `from` to before `to`. */
  readonly slice: (from: number, to: number) => readonly DiagramRow[]
  /** Index of the row that shows a record (`sent`, `delivered`, `lost`, `state`, `timer`, `action`), or -1. */
  readonly indexOf: (record: Ordinal) => number
  /** The mark of any `state` record, on the lane that its machine has at this zoom level. */
  readonly markOf: (stateRecord: Ordinal) => StateMark
  /** Index of the last row that has arrived, or -1. */
  readonly newest: number
  /** Number of rows that are left out because the Follow menu filters them out, or their lane is hidden. */
  readonly hidden: number
  /** From left to right. Includes the lanes of later rows, so that none moves in playback. Empty in the Overview. */
  readonly lanes: readonly Lane[]
  /** The Follow menu. Null in the Overview. */
  readonly follow: { readonly current: FollowChoice; readonly choices: () => readonly FollowChoice[] } | null
}

/** Where Next and Back go: to the adjacent row that the filters show. Null if the trace has no such row so far. */
export interface DiagramStops {
  readonly nextStop: (cursor: Ordinal) => PlaybackStop | null
  readonly previousStop: (cursor: Ordinal) => PlaybackStop | null
}

/** The diagram of one run with one zoom level and set of filters. It reads new records as the trace grows. */
export interface DiagramModel extends DiagramStops {
  readonly chaptersAt: (cursor: Ordinal) => readonly Chapter[]
  /** Id of the chapter that is open unless the user opens another. */
  readonly defaultChapterAt: (cursor: Ordinal) => string | null
  /** Id of the chapter whose rows show a record. */
  readonly chapterOf: (record: Ordinal, cursor: Ordinal) => string | null
  readonly bodyAt: (chapterId: string, cursor: Ordinal) => DiagramBody
}
