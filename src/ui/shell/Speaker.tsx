/**
 * Live region that announces events at a pace that can be followed by ear. While playing: each of the twelve steps, and
 * other events only if no step is pending. When paused: the current event, with an explanation if it is a step.
 */
import { LANGUAGES } from '#content/locales/languages.ts'
import { newerState, stepCause } from '#derive/narration/stepCause.ts'
import type { Words } from '#content/locales/words.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { beatsIn } from '#store/playback/beats.ts'
import { headOf } from '#store/playback/follow.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { isOverviewShown } from '#store/session/overviewShown.ts'
import { modelOf } from '#store/commands/playCommands.ts'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import { headlineOf } from '../panels/inspect/narration/Narration.tsx'
import { eventText } from './momentText.ts'

const EVERY_MS = 2500
/** Time, ms, that the cursor must rest before its event is announced. */
const REST_MS = 250

/** Headline and explanation of the step that a record belongs to; empty for other records. */
function meaningOf(words: Words, trace: TraceStore, ordinal: number, isLong: boolean): string {
  const head = ordinal < trace.count ? headOf(trace, ordinal) : -1
  if (head < 0 || trace.stepOf(head) === 0) return ''
  const before = beatsIn(trace).stepsDone(head - 1)
  const cause = stepCause(trace, head, before)
  const headline = headlineOf(words, cause, newerState(trace, head, before))
  return isLong ? `${headline}${words.gap}${words.t(`step.${cause}.text`)}` : headline
}

/** Ordinal of the last event at the cursor, or -1. */
function newest(session: Session): number {
  const { marks } = modelOf(session)
  const k = marks.ord.lastAtMost(session.cursor.ordinal)
  return k > 0 ? marks.ord.at(k) : -1
}

/** The Overview's caption is a live region of its own. */
export function Speaker(): ReactNode {
  return useSession(isOverviewShown) ? null : <EventSpeaker />
}

function EventSpeaker(): ReactNode {
  const { store } = useApp()
  const words = useWords()
  const playing = useSession((session) => session.playing)
  const [said, setSaid] = useState('')
  /** Ordinal up to which steps were announced; null before anything was played. */
  const announced = useRef<number | null>(null)
  useEffect(() => {
    const say = (ordinal: number, isLong: boolean): void => {
      const branch = currentBranch(store.getState())
      const texts = [eventText(words, branch, ordinal), meaningOf(words, branch.trace, ordinal, isLong)]
      setSaid(texts.filter((text) => text !== '').join(LANGUAGES[words.lang].isWide ? '。' : '. '))
    }
    const rest = (): void => say(newest(store.getState()), true)
    if (playing) {
      announced.current = store.getState().cursor.ordinal
      const timer = setInterval(() => {
        const session = store.getState()
        const until = session.cursor.ordinal
        const step = beatsIn(currentBranch(session).trace).next(announced.current ?? -1, () => true)
        const isDue = step >= 0 && step <= until
        announced.current = isDue ? step : until
        say(isDue ? step : newest(session), false)
      }, EVERY_MS)
      return () => clearInterval(timer)
    }
    // This component is loaded late: the user may have moved the cursor before.
    const isAtStart = announced.current === null && newest(store.getState()) < 0
    let timer = isAtStart ? null : setTimeout(rest, REST_MS)
    const stop = store.subscribe((session, before) => {
      if (session.cursor === before.cursor) return
      if (timer !== null) clearTimeout(timer)
      timer = setTimeout(rest, REST_MS)
    })
    return () => {
      stop()
      if (timer !== null) clearTimeout(timer)
    }
  }, [playing, store, words])
  return (
    <output className="unseen" aria-live="polite">
      {said}
    </output>
  )
}
