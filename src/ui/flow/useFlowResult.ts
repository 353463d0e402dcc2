/**
 * Keeps Flow's result up to date. A result is too costly for every frame, so during playback it is renewed once a
 * second, and only if it is open or an important row has arrived. A task's new status renews it at once, and an
 * outage follows the clock.
 */
import { dueResultAt, isOpen, isUnfinished } from '#derive/flow/result.ts'
import { type FlowSheet, isCheckRow } from '#derive/flow/sheet.ts'
import { scanOf } from '#derive/overview/overview.ts'
import { lastChangeAt } from '#derive/result/change.ts'
import type { Result } from '#derive/result/types.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { isLive } from '#store/live/live.ts'
import { LOOK_AHEAD_MS } from '#store/session/lookAhead.ts'
import { currentBranch } from '#store/session/session.ts'
import { useEffect, useState } from 'react'
import { useSession, useWords } from '../widgets/context.ts'
import { useHidesCauses } from '../widgets/useHidesCauses.ts'

export interface FlowResult {
  readonly now: TraceMoment
  readonly result: Result
}

interface Kept {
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

/** `ordinal` includes the row in flight, so that an action ends the last result as soon as it sets off. */
export function useFlowResult(now: TraceMoment, sheet: FlowSheet, ordinal: number) {
  const words = useWords()
  const hidesCauses = useHidesCauses()
  const isPlaying = useSession(({ playing }) => playing)
  // Whether a chapter is complete shows only in the records that follow it.
  const knownMs = useSession(
    (session) => session.playing || Math.min(currentBranch(session).simulatedUntilMs, now.at + LOOK_AHEAD_MS),
  )
  // A live cluster's document grows every second, but its past stays as it is.
  const run = useSession(
    (session) => `${session.workspace} ${session.current} ${isLive(session) || currentBranch(session).epoch}`,
  )
  const seconds = useSeconds(isPlaying)
  const [kept, setKept] = useState<Kept>({ topic: '', renewal: '', current: null, announced: null })
  const change = lastChangeAt(scanOf(now.trace, now.scenario), ordinal)
  const position = `${now.ordinal} ${now.at}`
  const topic = [run, words.lang, hidesCauses, change.ordinal, knownMs, isPlaying || position].join()
  const last = kept.current
  const news = last ? importantRowsBetween(sheet, last.now, now) : []
  const hasNewStatus = news.some((row) => row.kind === 'status' || isCheckRow(row))
  const isOutage = last?.result.affected && isUnfinished(last.result)
  const isBehindClock = isOutage && now.at - last.now.at >= MAX_LAG_MS
  const renewal = last ? String(seconds) : position
  const isSameTopic = kept.topic === topic
  if (isSameTopic && kept.renewal === renewal && !hasNewStatus && !isBehindClock) return { change, ...kept }
  const isSettled = last && !isOpen(last.result) && last.now.at <= now.at && news.length === 0
  if (isSameTopic && isSettled) return { change, ...kept }

  const result = dueResultAt(now, hidesCauses ? { ...words, hidesCauses } : words, change, isPlaying)
  const current = result && { now, result }
  const isCounting = isSameTopic && last && last.now.at <= now.at && last.result.headline === result?.headline
  const next = {
    topic,
    renewal: result ? String(seconds) : position,
    current,
    announced: isCounting ? kept.announced : current,
  }
  setKept(next)
  return { change, ...next }
}
