/** The diagram ends at the cursor. So that an author can go on from a part, the editor lists the chapters after it. */
import { pageChapterStarts, pageOverviewOf } from '#derive/contest/pageOverview.ts'
import { recordOfChapter } from '#derive/moment/chapterPlaces.ts'
import { type ReactNode, useMemo } from 'react'
import { Button } from '#ui/widgets/Button.tsx'
import { useApp, useGrowingBranch } from '#ui/widgets/context.ts'
import { usePlaybackCursor } from '#ui/widgets/moment.ts'
import styles from './editor.module.css'
import { clearSelection } from './useSubjectPicking.ts'
import { focusAfterRender, useEditorWords } from './useEditor.ts'

const MAX_LISTED = 25

export function LaterChapters(): ReactNode {
  const app = useApp()
  const words = useEditorWords()
  const { t } = words
  const { trace, scenario, simulatedUntilMs } = useGrowingBranch()
  const { ordinal } = usePlaybackCursor()
  const end = useMemo(
    () => ({ trace, scenario, ordinal: trace.count - 1, at: simulatedUntilMs }),
    [trace, scenario, simulatedUntilMs],
  )
  const chapters = useMemo(() => {
    const starts = pageChapterStarts(end.trace, end.scenario)
    const ids = new Set(starts.flatMap(({ id, visibleFromOrdinal }) => (visibleFromOrdinal > ordinal ? id : [])))
    if (ids.size === 0) return []
    const all = pageOverviewOf(end.trace, end.scenario, words).chaptersAt(end.ordinal)
    return all.filter(({ id }) => ids.has(id)).slice(0, MAX_LISTED)
  }, [end, ordinal, words])
  // Shows the chapter's outcome, as a click on it in the diagram does.
  const goTo = (id: string): void => {
    clearSelection(app)
    app.playback.jumpToRecord(recordOfChapter(end, app.store.getState().view, words, id))
    app.playback.selectChapter(id)
    focusAfterRender('[name=addPart]') // The button leaves the list.
  }
  if (chapters.length === 0) return null
  return (
    <nav className={styles.later} aria-label={t('later')}>
      <small aria-hidden="true">{t('later')}</small>
      <div>
        {chapters.map(({ id, fromMs, label }) => (
          <Button key={id} variant="bare" onClick={() => goTo(id)}>
            <time>{t('time.s', { s: words.number(fromMs / 1000, 1) })}</time> <span>{label}</span>
          </Button>
        ))}
      </div>
    </nav>
  )
}
