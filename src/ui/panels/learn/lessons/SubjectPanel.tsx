/** Shows the app list, DRF order or cluster inside a lesson's card, if the lesson needs it and the layout hides it. */
import { type Part, hasSubjectKind, type Subject } from '#model/lesson/document.ts'
import type { ReactNode } from 'react'
import { useOpenPanels, useSession } from '../../../widgets/context.ts'
import { lazily } from '../../../widgets/lazily.tsx'
import { useScreenSize } from '../../../widgets/media.ts'
import styles from './lesson.module.css'

const Apps = lazily(async () => (await import('../../inspect/apps/Apps.tsx')).Apps)
const DrfOrder = lazily(async () => (await import('../../inspect/drf/DrfOrder.tsx')).DrfOrder)
const Strip = lazily(async () => (await import('../../inspect/cluster/ClusterStrip.tsx')).ClusterStrip)

interface SubjectPanelsProps {
  /** What the lesson highlights now. */
  readonly subjects: readonly Subject[]
  readonly part: Part
}

export function SubjectPanels({ subjects, part }: SubjectPanelsProps): ReactNode {
  const isDesktop = useScreenSize() === 'desktop'
  const isEmbedded = useSession((session) => session.embed)
  const presenting = useOpenPanels((panels) => panels.presenting)
  const isSheetOpen = useOpenPanels(({ sheet }) => sheet.size !== 'closed') && !isDesktop
  const hasColumns = isDesktop && !isEmbedded && !presenting
  const has = (...kinds: Subject['kind'][]): boolean => hasSubjectKind({ subjects }, ...kinds)
  // A chart takes the right column. Small screens and presentations have the cluster above the diagram.
  const pageHasRightColumn = (hasColumns || (isDesktop && presenting)) && !has('chart')
  const pageHasCluster = pageHasRightColumn || !isDesktop || presenting
  if (isSheetOpen) return null
  const apps = subjects.flatMap((subject) => (subject.kind === 'app' ? subject.id : []))
  const pageHasAppList = hasColumns && part.goal !== undefined
  const panels = {
    app: apps.length > 0 && !pageHasAppList && <Apps only={apps.length === 1 && !isEmbedded ? apps[0] : undefined} />,
    share: has('share') && !pageHasRightColumn && <DrfOrder onlyTab="latest" />,
    agent: has('agent', 'task') && !pageHasCluster && <Strip />,
  }
  return Object.entries(panels).map(([kind, panel]) =>
    panel ? (
      <div key={kind} className={styles.subjectPanel} data-kind={kind}>
        {panel}
      </div>
    ) : null,
  )
}
