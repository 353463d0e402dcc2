/** Shows the DRF order or cluster inside a lesson's card, if the lesson needs it and the layout hides it. */
import { hasSubjectKind, type Subject } from '#model/lesson/document.ts'
import type { ReactNode } from 'react'
import { ClusterStrip } from '#ui/shell/views.ts'
import { useOpenPanels, useSession } from '#ui/widgets/context.ts'
import { lazily } from '#ui/widgets/lazily.tsx'
import { useScreenSize } from '#ui/widgets/media.ts'
import styles from './lesson.module.css'

const QuotedShares = lazily(async () => (await import('#ui/panels/inspect/drf/FairShares.tsx')).QuotedShares)

interface SubjectPanelsProps {
  /** What the lesson highlights now. */
  readonly subjects: readonly Subject[]
}

export function SubjectPanels({ subjects }: SubjectPanelsProps): ReactNode {
  const isDesktop = useScreenSize() === 'desktop'
  const isEmbedded = useSession((session) => session.embed)
  const presenting = useOpenPanels((panels) => panels.presenting)
  const isSheetOpen = useOpenPanels(({ sheet }) => sheet.size !== 'closed') && !isDesktop
  if (isSheetOpen) return null // A small screen's sheet of panels.
  const needs = (...kinds: Subject['kind'][]): boolean => hasSubjectKind({ subjects }, ...kinds)
  // The right column has the DRF order and the cluster, unless a state chart takes their place.
  const showsDrfOrder = isDesktop && (!isEmbedded || presenting) && !needs('chart', 'machines')
  // Small screens and presentations have the cluster above the diagram.
  const showsCluster = showsDrfOrder || !isDesktop || presenting
  const panels = {
    share: needs('share') && !showsDrfOrder && <QuotedShares isBrief />,
    agent: needs('agent', 'task') && !showsCluster && <ClusterStrip />,
  }
  return Object.entries(panels).map(([kind, panel]) =>
    panel ? (
      <div key={kind} className={styles.subjectPanel} data-kind={kind}>
        {panel}
      </div>
    ) : null,
  )
}
