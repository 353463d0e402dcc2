/**
 * Keeps a `loseMessage` or `deliverAt` on its message through an edit of the past. The page writes such an action at the
 * millisecond of sending, but after an edit the message may leave a little earlier. So the action gets an earlier
 * time, its anchor, and counts the matching messages from there:
 *
 *     submit at 10 s, lose the first ACCEPT since 11.004 s     the user moves the submission to 20 s
 *     submit at 20 s, lose the first ACCEPT since 20 s
 */
import { actsOnOneMessage, type MessageAction } from '#model/actions/messagePattern.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import { movedAction, type TimedEntry, timeOfEntry } from '#model/scenario/timedEntries.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { actionIndexesByRecord } from '#facts/records/actionRecords.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { patternKeysOf, targetOf } from '#facts/records/messageTarget.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { launchChapterOf } from '#narration/chapters/launches.ts'

/** An edit shifts messages that it did not cause by less than this: an allocation interval, and the latencies. */
const SHIFT_MS = 2000

interface Run {
  readonly document: ScenarioDocument
  readonly scenario: Scenario
  readonly trace: TraceStore
}

export interface Anchor {
  /** When the message is sent; null if the run has not sent it so far. */
  readonly sentAtMs: number | null
  /** The entry that the message follows from, and the action counted from that entry's time. */
  readonly cause: { readonly entry: TimedEntry; readonly action: Action } | null
  /** The action for an edit that leaves the cause in its place. */
  readonly inPlace: Action
}

/** The request of the message's launch, or else the action in its chain of causes, or else the last one before it. */
function causeOf({ document, scenario, trace }: Run, sent: number): TimedEntry | null {
  const indexes = new Map(
    [...actionIndexesByRecord(trace, document, trace.at[sent])].filter(
      ([record]) => record < sent && !actsOnOneMessage({ do: trace.nameAt(record) }),
    ),
  )
  const launch = launchChapterOf(scanOf(trace, scenario), sent)
  if (launch && !indexes.has(launch.firstOrdinal)) {
    const index = document.frameworks.findIndex(({ id }) => id === launch.workload?.framework)
    return index < 0 ? null : { list: 'frameworks', index }
  }
  let record = launch?.firstOrdinal ?? sent
  while (record >= 0 && !indexes.has(record)) record = trace.cause[record] as number
  const { isPeriodic } = runIndex(trace, scenario).messageTypeOf(sent)
  const index = indexes.get(record) ?? (isPeriodic ? undefined : [...indexes.values()].at(-1))
  return index === undefined ? null : { list: 'actions', index }
}

function anchorOf(run: Run, action: MessageAction, last: number): Anchor {
  const { document, trace } = run
  const ownMs = action.atMs ?? 0
  const sent = targetOf(trace, action, ownMs, last)
  // An id may name a message that had arrived before the action.
  if (sent === null || (trace.at[trace.outcomeOrdinal[sent] as number] ?? Infinity) < ownMs) {
    // An action that an earlier edit has anchored shares the millisecond of its cause.
    const index = (document.actions ?? []).findLastIndex((one) => one.atMs === ownMs && !actsOnOneMessage(one))
    return { sentAtMs: null, cause: index < 0 ? null : { entry: { list: 'actions', index }, action }, inPlace: action }
  }
  const sentAtMs = trace.at[sent] as number
  const countedFrom = (atMs: number): Action => {
    const keys = patternKeysOf(trace, sent, atMs)
    return action.do === 'deliverAt'
      ? { ...keys, do: action.do, deliverMs: action.deliverMs }
      : { ...keys, do: action.do }
  }
  const entry = causeOf(run, sent)
  const causeMs = entry ? Math.min(sentAtMs, timeOfEntry(document, entry)) : 0
  const inPlace = countedFrom(Math.min(ownMs, Math.max(causeMs, sentAtMs - SHIFT_MS)))
  return { sentAtMs, cause: entry && { entry, action: countedFrom(causeMs) }, inPlace }
}

/** The anchor of each action on one message. Records after `last` are not read. */
export function anchorsOf(run: Run, last: number): ReadonlyMap<Action, Anchor> {
  const actions = (run.document.actions ?? []).filter(actsOnOneMessage)
  return new Map(actions.map((action) => [action, anchorOf(run, action, last)]))
}

/** Anchors those actions of `before` that `edited` still has unchanged, and moves each with its cause. */
export function withAnchors(
  before: ScenarioDocument,
  edited: ScenarioDocument,
  anchors: ReadonlyMap<Action, Anchor>,
): ScenarioDocument {
  if (!edited.actions || anchors.size === 0) return edited
  const sameUntilMs = identicalUntilMs(before, edited)
  const anchored = (action: Action): Action => {
    const anchor = anchors.get(action)
    if (!anchor || (anchor.sentAtMs ?? Infinity) < sameUntilMs) return action
    const { cause, inPlace } = anchor
    // An edit that moves an entry keeps the indexes of all.
    if (!cause || edited[cause.entry.list]?.length !== before[cause.entry.list]?.length) return inPlace
    const atMs = timeOfEntry(edited, cause.entry)
    return atMs === timeOfEntry(before, cause.entry) ? inPlace : movedAction(cause.action, atMs)
  }
  return { ...edited, actions: edited.actions.map(anchored) }
}
