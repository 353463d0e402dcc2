import type { InterruptedLaunch } from '../pauses/interruptedLaunch.ts'
import type { Overview } from '../chapters/chapter.ts'
import type { Phrases } from '../text/phrases.ts'
import type { Scan } from '../chapters/scan/scan.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Change } from './change.ts'
import type { Impact } from './impacts.ts'
import type { Period } from './period.ts'
import type { Phase } from './phases.ts'
import type { Result, ResultLine, Verdict } from './types.ts'

export interface Context {
  readonly now: TraceMoment
  readonly scan: Scan
  readonly overview: Overview
  readonly phrases: Phrases
  readonly change: Change
  readonly period: Period
  /** The requests that had no result yet at the period's fault. */
  readonly launches: readonly InterruptedLaunch[]
}

/** A headline with the sentences and phases that belong to it. What playback does not show is computed on demand. */
export interface Lead extends Pick<
  Result,
  'isInherited' | 'cause' | 'headline' | 'subject' | 'affected' | 'isTrouble' | 'owner' | 'waiting'
> {
  /** The impact that the headline gives. */
  readonly impact?: Impact
  /** Set if the headline is about who knows of the subject's instances. */
  readonly verdict?: Verdict | undefined
  /** How long the launch in the headline took. */
  readonly launchMs?: number
  readonly detail: () => string
  /** Replaces `detail` in a crowded result, whose only note is then the main cause of the wait. */
  readonly briefDetail?: (() => string) | undefined
  /** Replaces the brief text that is otherwise made of the detail and the first note. */
  readonly brief?: () => readonly string[]
  readonly phases: () => readonly Phase[]
  readonly measure?: () => Result['measure']
  /** Lines for the other apps that were submitted with the subject, the worst first. */
  readonly peers?: readonly ResultLine[]
  readonly notes: () => readonly string[]
}
