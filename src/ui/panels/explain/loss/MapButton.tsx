/** The buttons that open the map of a complete launch. */
import { launchOfChapter } from '#narration/chapters/launches.ts'
import { toInstanceId } from '#facts/records/participants.ts'
import { lossMapOf } from '#views/loss/map.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { completionOf } from '#facts/recovery/completion.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { lossBranchOf } from '#store/loss/lossBranch.ts'
import { openDockTab } from '#store/session/dock.ts'
import type { ReactNode } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { useShownMoment } from '../../../widgets/moment.ts'

interface MapButtonProps {
  readonly now: TraceMoment
  readonly chapterId: string | undefined
  readonly beforeOpen?: () => void
}

export function MapButton({
  now: { trace, scenario, ordinal },
  chapterId = '',
  beforeOpen,
}: MapButtonProps): ReactNode {
  const { store, intents } = useApp()
  const { t } = useWords('loss')
  const scan = scanOf(trace, scenario)
  const chapter = scan.chaptersById.get(chapterId)
  const launch = chapter && launchOfChapter(scan, chapter)
  if (!chapter || !launch || lossBranchOf(store.getState())) return null
  // The Overview may call a launch running just before its scheduler hears of that.
  if (chapter.endAt(ordinal)?.state !== 'running' && completionOf(trace, launch, ordinal) === null) return null
  const open = (): void => {
    const { follow } = store.getState().view
    const instances = lossMapOf(scan, chapterId)?.instances ?? []
    const instance = follow?.kind === 'instance' ? Math.max(0, instances.indexOf(toInstanceId(follow.id))) : 0
    beforeOpen?.()
    intents.setPlaying(false)
    // The map has no right column, so an open state chart or transcript would cover it.
    openDockTab(null)
    intents.select({ kind: 'losses', chapter: chapter.root.id, instance })
  }
  return (
    <Button variant="link" data-shortcut onClick={open}>
      {t('map.open')}
    </Button>
  )
}

export function MapOfFirstLaunch(props: Pick<MapButtonProps, 'beforeOpen'>): ReactNode {
  const now = useShownMoment()
  const first = scanOf(now.trace, now.scenario).chapters.find(({ kind }) => kind === 'launch')
  return <MapButton {...props} now={now} chapterId={first?.id} />
}
