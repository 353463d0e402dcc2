/** The Overview's time slider. Each row gets the same width, so that a launch of 100 ms is as easy to hit as a wait. */
import type { Overview } from '#derive/overview/chapter.ts'
import { currentBranch } from '#store/session/session.ts'
import { scaleLinear } from 'd3'
import type { ReactNode } from 'react'
import { useApp, useBranch, useSession, useWords } from '../widgets/context.ts'
import { markerName } from '../widgets/names.ts'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import styles from './timeline.module.css'
import { useOverview } from './useOverview.ts'

/** A run with more chapters or rows has a notch for each chapter instead of each row. */
const MAX_CHAPTERS = 40
const MAX_STOPS = 500
/** Up to this number of chapters, their dots have names. */
const MAX_NAMED = 6

const NOTCHES = new WeakMap<Overview, { readonly count: number; readonly ordinals: readonly number[] }>()

/** Ordinals at which the slider rests, from before the first record to the last simulated one. */
function notchesOf(overview: Overview, count: number): readonly number[] {
  const known = NOTCHES.get(overview)
  if (known?.count === count) return known.ordinals
  const chapters = overview.chaptersAt(count - 1)
  const stops: number[] = []
  let stop = chapters.length <= MAX_CHAPTERS ? overview.nextStop(-1) : null
  for (; stop && stops.length <= MAX_STOPS; stop = overview.nextStop(stop.ordinal)) stops.push(stop.ordinal)
  const inner = stops.length === 0 || stop ? chapters.map(({ first }) => first) : stops
  const ordinals = [...new Set([-1, ...inner, Math.max(0, count - 1)])].sort((a, b) => a - b)
  NOTCHES.set(overview, { count, ordinals })
  return ordinals
}

export function Timeline({ className }: { readonly className: string | undefined }): ReactNode {
  const { store, panels, playback } = useApp()
  const words = useWords()
  const { t, seconds } = words
  const markers = useBranch((branch) => branch.markers)
  const colorOf = useOwnerColor()
  const overview = useOverview()()
  const cursor = useSession((session) => session.cursor)
  useBranch((branch) => branch.revision)
  const { trace } = currentBranch(store.getState())
  const notches = notchesOf(overview, trace.count)
  const last = notches.length - 1
  const place = scaleLinear(notches, [...notches.keys()]).clamp(true)
  const percent = (ordinal: number): string => `${(100 * place(ordinal)) / last}%`
  const ordinal = Math.min(cursor.ordinal, trace.count - 1)
  const chapters = overview.chaptersAt(ordinal)
  const openId = overview.openAt(ordinal)
  const open = chapters.find(({ id }) => id === openId)
  const dotted = chapters.length > MAX_CHAPTERS ? [] : chapters.filter(({ kind }) => kind !== 'start')
  const hold = (scrubbing: boolean): void => panels.setState({ scrubbing })
  return (
    <div className={className} data-timeline>
      <div className={styles.track} aria-hidden="true">
        <b style={{ width: percent(ordinal) }} />
        {dotted.map(({ id, first, owner, kind }) => (
          <i key={id} style={{ left: percent(first), background: colorOf(owner) }}>
            {dotted.length <= MAX_NAMED && kind === 'launch' && owner?.app ? <span>{owner.app}</span> : null}
          </i>
        ))}
        {markers.map((marker, n) => (
          <em key={marker.ordinal} style={{ left: percent(marker.ordinal) }}>
            {markerName(words, marker, n)}
          </em>
        ))}
        <u style={{ left: percent(ordinal) }} />
      </div>
      <input
        type="range"
        className={styles.range}
        aria-label={t('transport.scrubber')}
        aria-valuetext={[t('time.s', { s: seconds(cursor.at) }), open?.title].filter(Boolean).join(', ')}
        min={0}
        max={last}
        value={Math.round(place(ordinal))}
        onPointerDown={() => hold(true)}
        onPointerUp={() => hold(false)}
        onPointerCancel={() => hold(false)}
        onChange={(event) => playback.land(notches[Number(event.target.value)] ?? -1)}
      />
    </div>
  )
}
