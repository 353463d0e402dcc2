/** What a result shows of What if. Each part loads when it is first needed. */
import { isWeightedFromStart } from '#narration/contest/weights.ts'
import type { Experiment } from '#narration/suggestions/experiments.ts'
import type { Workload } from '#facts/history/types.ts'
import { replayToTest } from '#narration/suggestions/replays.ts'
import type { Moment } from '#views/moment/moment.ts'
import type { Result } from '#narration/result/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { exampleOf } from '#store/links/builtIn.ts'
import { isLive } from '#store/live/live.ts'
import { watchedRowAt } from '#store/session/watchedRow.ts'
import { isPlayingRows } from '#store/playback/moment.ts'
import { withLazyTexts } from '#content/locales/index.ts'
import { type ReactNode, useEffect } from 'react'
import { useApp, useBranch, useOpenPanels, useSession } from '../widgets/context.ts'
import { lazily } from '../widgets/lazily.tsx'
import { useHidesCauses } from '../widgets/useHidesCauses.ts'
import { useKeyedState } from '../widgets/useKeyedState.ts'
import styles from './caption.module.css'

const SuggestedSetting = lazily(async () => (await import('#features/whatIf/ui/SuggestedSetting.tsx')).SuggestedSetting)
const BeforeAndNow = lazily(async () => (await import('#features/whatIf/ui/BeforeAndNow.tsx')).BeforeAndNow)

/** The link to the setting that the result depends on most. While it loads, its line is kept free. */
export function WhatIfLink({ moment }: { readonly moment: Moment }): ReactNode {
  const isPlaying = useSession(isPlayingRows)
  const isScrubbing = useOpenPanels(({ scrubbing }) => scrubbing)
  const isHidden = useHidesCauses() || isPlaying || isScrubbing || moment.isArriving || moment.chapter?.kind === 'start'
  return isHidden || !moment.result ? null : <WhatIfLinkAt now={moment.now} result={moment.result} />
}

export function WhatIfLinkAt({ now, result }: { readonly now: TraceMoment; readonly result: Result }): ReactNode {
  return (
    <div className={styles.whatIf} data-what-if-link data-not-exported>
      <SuggestedSetting now={now} result={result} fallback={<span />} />
    </div>
  )
}

export function EarlierFigures({ moment: { now, result } }: { readonly moment: Moment }): ReactNode {
  const isWatchedRow = useBranch((branch) => watchedRowAt(branch, now.at) !== null)
  // An example's answer fills the column already.
  const hasRoom = useSession((session) => !session.playing && !exampleOf(session))
  const isWeighted = hasRoom && result?.splits.length === 1 && isWeightedFromStart(now)
  return isWatchedRow || isWeighted ? <BeforeAndNow now={now} subject={result?.subject} /> : null
}

/** The replay that could prevent the result's trouble, if its trial shows that it helps. Null while the trial runs. */
export function useTestedExperiments(
  now: TraceMoment,
  workload: Workload | null,
  isAtRow: boolean,
): readonly Experiment[] | null {
  const app = useApp()
  const replay = isAtRow || isLive(app.store.getState()) ? null : replayToTest(now, workload)
  const [kind, subject] = [replay?.kind, replay?.app]
  const run = useBranch(({ id, epoch }) => `${id} ${epoch}`)
  const [tested = null, setTested] = useKeyedState<readonly Experiment[]>(`${run} ${now.ordinal}`)
  useEffect(() => {
    if (kind === undefined || subject === undefined) return undefined
    const controller = new AbortController()
    void withLazyTexts(import('#features/whatIf/ui/replays.ts'))
      .then(
        ({ replayExperiments }) => replayExperiments(app, { kind, app: subject }, controller.signal),
        () => [],
      )
      .then((experiments) => controller.signal.aborted || setTested(experiments))
    return () => controller.abort()
  }, [app, kind, subject, setTested])
  return replay === null ? [] : tested
}
