/** The buttons of a run: Watch at a result, Back and Next at a step, and the bar of a replay. */
import { pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { isAtSharedMoment, isExperiment } from '#store/links/arrival.ts'
import { initialCursorOf } from '#store/links/builtIn.ts'
import { play } from '#store/playback/example.ts'
import { watchRecap } from '#store/playback/recap.ts'
import { targetAhead, targetOf } from '#store/playback/target.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { type ReactNode, useMemo, useState } from 'react'
import { describeMoment } from '../shell/momentText.ts'
import { Button, CommandButton } from '../widgets/Button.tsx'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import { Icon } from '../widgets/Icon.tsx'
import styles from './reader.module.css'

/** The slider has at most so many positions. */
const MAX_POSITIONS = 1000

/** A replay begins with Play, and lasts through its pauses until it has reached its result. */
export function useIsReplaying(): boolean {
  const isPlaying = useSession(({ playing, playUntil }) => playing && playUntil === null)
  const isUnfinished = useSession((session) => targetAhead(session) !== null)
  const [wasReplaying, setWasReplaying] = useState(false)
  const isReplaying = isPlaying || (wasReplaying && isUnfinished)
  if (isReplaying !== wasReplaying) setWasReplaying(isReplaying)
  return isReplaying
}

/** A reader who is stepping keeps Back and Next at the results on the way. */
export function useIsAtOwnResult(): boolean {
  return useSession((session) => isAtSharedMoment(session) || (isExperiment(session) && session.selection === null))
}

export function useIsAtStart(): boolean {
  return useSession(({ cursor, base }) => cursor.ordinal < 0 || cursor.at === initialCursorOf(base).at)
}

/** The records of the Overview's rows between two records, and those two. The rows are far more even than the times. */
function positionsBetween(session: Session, first: number, last: number): readonly number[] {
  const { trace, scenario } = currentBranch(session)
  const { nextStop } = pageOverviewOf(trace, scenario, session.words)
  const positions = [first]
  for (let stop = nextStop(first); stop && stop.ordinal < last; stop = nextStop(stop.ordinal))
    if (positions.push(stop.ordinal) >= MAX_POSITIONS) break
  return [...positions, last]
}

function PositionSlider({ onEnd }: { readonly onEnd: () => void }): ReactNode {
  const { store, playback } = useApp()
  const words = useWords('reader')
  const ordinal = useSession(({ cursor }) => cursor.ordinal)
  const last = useSession((session) => targetOf(session)?.ordinal ?? null)
  const start = useSession((session) => targetOf(session)?.from.ordinal ?? -1)
  // The target's own start moves with each pause.
  const [first] = useState(start)
  const positions = useMemo(
    () => (last === null ? [] : positionsBetween(store.getState(), first, last)),
    [store, first, last],
  )
  const index = Math.max(
    0,
    positions.findLastIndex((position) => position <= ordinal),
  )
  const moveTo = (chosen: number): void =>
    chosen === positions.length - 1 ? onEnd() : playback.jumpToRecord(positions[chosen] ?? first)
  return (
    <input
      type="range"
      aria-label={words.t('position')}
      aria-valuetext={describeMoment(words, currentBranch(store.getState()), ordinal)}
      disabled={last === null}
      max={Math.max(1, positions.length - 1)}
      value={index}
      onChange={({ target }) => moveTo(target.valueAsNumber)}
    />
  )
}

export function ReplayBar(): ReactNode {
  const { intents, playback } = useApp()
  const { t } = useWords('overview')
  const isPlaying = useSession(({ playing }) => playing)
  const branch = useSession(({ current }) => current)
  const hasEnd = useSession((session) => targetOf(session) !== null)
  const label = t(isPlaying ? 'transport.pause' : 'transport.play')
  const skip = (): void => {
    intents.setPlaying(true)
    playback.skipToResult()
  }
  return (
    <div className={styles.replayBar} data-replay-bar>
      <Button variant="primary" aria-label={label} data-tip={label} onClick={() => intents.setPlaying(!isPlaying)}>
        <Icon name={isPlaying ? 'pause' : 'play'} />
        {hasEnd ? null : label}
      </Button>
      {hasEnd ? <PositionSlider key={branch} onEnd={skip} /> : null}
      {hasEnd ? <Button onClick={skip}>{t('narration.skip')}</Button> : null}
    </div>
  )
}

export function StepButtons(): ReactNode {
  const { t } = useWords()
  return (
    <>
      <CommandButton id="back" variant="outline">
        {t('narration.back')}
      </CommandButton>
      <CommandButton id="step" variant="primary">
        {t('narration.next')}
      </CommandButton>
    </>
  )
}

/** Replays what has led to the moment. Where nothing has happened yet, it plays the run. */
export function WatchButton({ text = 'watch' }: { readonly text?: 'watch' | 'watchRun' | 'watchBoth' }): ReactNode {
  const app = useApp()
  const { t } = useWords('reader')
  return (
    <Button variant="primary" data-watch onClick={() => (text === 'watchRun' ? play(app) : watchRecap(app))}>
      <Icon name="play" />
      {t(text)}
    </Button>
  )
}

/** During a replay, the headline that it leads to. `headline` is the present one. */
export function ReplayedHeadline({
  headline,
  title,
}: {
  readonly headline: string
  readonly title: string
}): ReactNode {
  const { t } = useWords('reader')
  const isRecap = useSession((session) => targetAhead(session)?.recap !== undefined)
  const [kept, keep] = useState(isRecap ? '' : headline)
  if (!isRecap && kept !== headline) keep(headline)
  if (!isRecap || !kept || kept === title) return null
  return <p className={styles.replayed}>{t('replayOf', { headline: kept })}</p>
}
