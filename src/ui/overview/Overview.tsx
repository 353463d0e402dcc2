/** The Overview: a run as chapters, the open one as a sequence diagram, and a caption. */
import { OVERVIEW_TEXTS } from '#content/locales/features/overview.ts'
import type { Owner } from '#derive/trace/owners.ts'
import { isHighlighted } from '#store/session/highlight.ts'
import { type ReactNode, useEffect, useRef } from 'react'
import { usePublishedCaption } from '../caption/captionState.ts'
import { useApp, useBranch, useSession, useWords } from '../widgets/context.ts'
import { useHighlight } from '../widgets/useHighlight.ts'
import { useSize } from '../widgets/useSize.ts'
import { Chapters } from './Chapters.tsx'
import { LaneHeads, useLaneFacts } from './LaneHeads.tsx'
import { lanesOf } from './lanes.ts'
import { Legend } from './Legend.tsx'
import styles from './overview.module.css'
import { Sequence } from './Sequence.tsx'
import { useScrolled } from './useArea.ts'
import { useOverviewState } from './useOverview.ts'

/** Tells the cluster beside the Overview whose chapter is open. */
function useSharedOwner(owner: Owner | null): void {
  const { pace } = useApp().playback
  const { framework, app = null } = owner ?? {}
  useEffect(() => {
    pace.setState({ owner: framework === undefined ? null : { framework, app } })
    return () => pace.setState({ owner: null })
  }, [pace, framework, app])
}

export function Overview(): ReactNode {
  const say = useWords(OVERVIEW_TEXTS).t
  const { chapters, open, flight, pause, onOpen, onSelect } = useOverviewState()
  usePublishedCaption({ open, pause, flight })
  useSharedOwner(open?.chapter.owner ?? null)
  const scenario = useBranch((branch) => branch.scenario)
  const isBusy = useSession(({ opening, replaying }) => opening || typeof replaying === 'number')
  const area = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(area)
  useScrolled(area, `${open?.chapter.id} ${open?.rows.length} ${open?.current?.id}`, height)
  const lanes = lanesOf(scenario, open?.rows ?? [], width)
  const { down } = useLaneFacts()
  const selectedOwner = useHighlight().owner
  const isDimmed = (owner: Owner | null): boolean => !!owner && !!selectedOwner && !isHighlighted(selectedOwner, owner)
  return (
    <section
      className={styles.overview}
      aria-label={say('title')}
      aria-busy={isBusy || width === 0}
      tabIndex={-1}
      data-overview
      data-drawing
    >
      <div className={styles.headRoom} style={{ width }}>
        <LaneHeads lanes={lanes} />
      </div>
      <div className={styles.area} ref={area}>
        <Chapters chapters={chapters} open={open?.chapter.id ?? null} isDimmed={isDimmed} onOpen={onOpen}>
          {open && width > 0 ? (
            <Sequence
              rows={open.rows}
              title={open.chapter.title}
              current={open.current?.id ?? null}
              selected={open.selected?.id ?? null}
              {...{ lanes, down, width, flight, isDimmed, onSelect }}
            />
          ) : null}
        </Chapters>
      </div>
      <Legend />
    </section>
  )
}
