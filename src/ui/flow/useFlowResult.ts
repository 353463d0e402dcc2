/**
 * Keeps Flow's result up to date. A result is too costly for every frame, so during playback it is renewed once a
 * second, and only if it is open or an important row has arrived. A row that may contradict it renews it at once,
 * and an outage follows the clock. During playback, the picture is drawn first, and the result in a later task.
 */
import { dueResultAt, isOpen, isUnfinished } from '#views/flow/result.ts'
import { type FlowSheet, isCheckRow } from '#views/flow/sheet.ts'
import type { FlowRow } from '#views/flow/types.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { lastChangeAt } from '#narration/result/change.ts'
import type { Result } from '#narration/result/types.ts'
import { momentOfRecord, type TraceMoment } from '#facts/trace/moment.ts'
import { isLive } from '#store/live/live.ts'
import { LOOK_AHEAD_MS } from '#store/session/lookAhead.ts'
import { currentBranch } from '#store/session/session.ts'
import { useDeferredValue, useEffect, useState } from 'react'
import { useSession, useWords } from '../widgets/context.ts'
import { useHidesCauses } from '../widgets/useHidesCauses.ts'

export interface FlowResult {
  readonly now: TraceMoment
  readonly result: Result
}

interface Kept {
  readonly branch: string
  /** Another topic is shown at once. */
  readonly topic: string
  readonly renewal: string
  readonly current: FlowResult | null
  /** The first with the current headline. Try next, its searches and a screen reader do not follow the counting. */
  readonly announced: FlowResult | null
}

const RENEW_MS = 1000
/** An outage states its duration in seconds, which people compare with the clock. In virtual ms. */
const MAX_LAG_MS = 1000

/** Rises once a second while `isOn`. */
function useSeconds(isOn: boolean): number {
  const [count, setCount] = useState(0)
  useEffect(() => {
    if (!isOn) return undefined
    const timer = setInterval(() => setCount((last) => last + 1), RENEW_MS)
    return () => clearInterval(timer)
  }, [isOn])
  return count
}

function importantRowsBetween(sheet: FlowSheet, from: TraceMoment, to: TraceMoment) {
  const rows = sheet.rows.slice(sheet.indexAt(from.ordinal) + 1, sheet.indexAt(to.ordinal) + 1)
  return rows.filter(({ isMinor }) => !isMinor)
}

/** An answer's verdicts are drawn from the moment that it sets off, so a result must know it from then on. */
function shownMoment(now: TraceMoment, sheet: FlowSheet, ordinal: number): TraceMoment {
  const isAnswerInFlight = ordinal > now.ordinal && sheet.rows[sheet.indexAt(ordinal)]?.verdicts.length
  return isAnswerInFlight ? momentOfRecord(now, ordinal) : now
}

/** Whether playback has left a result behind. `isDue`: its second has passed. */
function isOutdated(last: FlowResult, now: TraceMoment, sheet: FlowSheet, isDue: boolean): boolean {
  const { result } = last
  const news = importantRowsBetween(sheet, last.now, now)
  if (!isOpen(result) && last.now.at <= now.at && news.length === 0) return false
  const endsWait = ({ kind }: FlowRow): boolean => result.waiting !== null && (kind === 'offer' || kind === 'accept')
  const isContradicted = news.some((row) => row.kind === 'status' || isCheckRow(row) || endsWait(row))
  const isOutage = Boolean(result.affected) && isUnfinished(result)
  return isDue || isContradicted || (isOutage && now.at - last.now.at >= MAX_LAG_MS)
}

/** `ordinal` includes the row in flight, so that an action ends the last result as soon as it sets off. */
export function useFlowResult(cursor: TraceMoment, sheet: FlowSheet, ordinal: number) {
  const words = useWords()
  const hidesCauses = useHidesCauses()
  const isPlaying = useSession(({ playing }) => playing)
  const now = isPlaying ? shownMoment(cursor, sheet, ordinal) : cursor
  // Whether a chapter is complete shows only in the records that follow it.
  const knownMs = useSession(
    (session) => session.playing || Math.min(currentBranch(session).simulatedUntilMs, now.at + LOOK_AHEAD_MS),
  )
  const branch = useSession((session) => `${session.workspace} ${session.current}`)
  // A live cluster's document grows every second, but its past stays as it is.
  const epoch = useSession((session) => isLive(session) || currentBranch(session).epoch)
  const seconds = useSeconds(isPlaying)
  const [kept, setKept] = useState<Kept>({ branch, topic: '', renewal: '', current: null, announced: null })
  const change = lastChangeAt(scanOf(now.trace, now.scenario), ordinal)
  const position = `${now.ordinal} ${now.at}`
  const topic = [branch, epoch, words.lang, hidesCauses, change.ordinal, knownMs, isPlaying || position].join()
  const last = kept.current
  // Share swaps in the redacted trace, and its picture must not have a text of the original.
  const isSameTrace = !last || last.now.trace === now.trace
  const isSameTopic = kept.topic === topic && isSameTrace
  const isStale =
    !isSameTopic || (last ? isOutdated(last, now, sheet, kept.renewal !== String(seconds)) : kept.renewal !== position)
  const request = isStale && `${topic} ${position} ${seconds}`
  const isDeferred = useDeferredValue(request) !== request && isPlaying && kept.branch === branch && isSameTrace
  if (!isStale || isDeferred) return { change, ...kept }

  const result = dueResultAt(now, hidesCauses ? { ...words, hidesCauses } : words, change, isPlaying)
  const current = result && { now, result }
  const isCounting = isSameTopic && last && last.now.at <= now.at && last.result.headline === result?.headline
  const next = {
    branch,
    topic,
    renewal: result ? String(seconds) : position,
    current,
    announced: isCounting ? kept.announced : current,
  }
  setKept(next)
  return { change, ...next }
}
