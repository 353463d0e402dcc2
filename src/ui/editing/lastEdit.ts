/** The user's last edit of the run's past. It counts only while `document` is that of the current branch. */
import type { FeatureWords } from '#content/locales/words.ts'
import type { Anchor } from '#views/loss/anchors.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { createStore } from 'zustand/vanilla'
import type { Serving } from './serving.ts'

/** What is kept of the run before an edit, whose trace the replay overwrites. */
export interface Baseline {
  readonly document: ScenarioDocument
  readonly simulatedUntilMs: number
  /** The cursor's time, at which `serving` was counted. */
  readonly atMs: number
  readonly serving: Serving | null
  readonly servingSoon: Serving | null
  readonly refused: ReadonlySet<Action>
  /** Of the actions on one message. */
  readonly anchors: ReadonlyMap<Action, Anchor>
}

export interface LastEdit {
  readonly document: ScenarioDocument
  readonly before: Baseline
  readonly describe: (words: FeatureWords<'editing'>) => string
  readonly series: object | undefined
}

export const lastEditStore = createStore<LastEdit | null>(() => null)
