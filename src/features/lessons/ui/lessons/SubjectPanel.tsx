/** Shows the DRF order, the cluster or "Who knows what" inside a lesson's card, if the lesson needs it and the layout hides it. */
import { hasSubjectKind, type Subject } from '#model/lesson/document.ts'
import { showsFlow } from '#store/session/flow.ts'
import type { ReactNode } from 'react'
import { ClusterStrip } from '#ui/shell/views.ts'
import { useOpenPanels, useSession } from '#ui/widgets/context.ts'
import { lazily } from '#ui/widgets/lazily.tsx'
import { useScreenSize } from '#ui/widgets/media.ts'
import styles from './lesson.module.css'

const QuotedShares = lazily(async () => (await import('#ui/panels/inspect/drf/FairShares.tsx')).QuotedShares)
const BriefStrips = lazily(async () => (await import('#ui/panels/inspect/machine/Strips.tsx')).BriefStrips)

/** Whether the right column can show "Who knows what". */
export function useHasBeliefsInColumn(): boolean {
  const isDesktop = useScreenSize() === 'desktop'
  const isPresenting = useOpenPanels(({ presenting }) => presenting)
  return useSession((session) => !session.embed && !showsFlow(session)) && isDesktop && !isPresenting
}

interface SubjectPanelsProps {
  /** What the lesson highlights now. */
  readonly subjects: readonly Subject[]
}

export function SubjectPanels({ subjects }: SubjectPanelsProps): ReactNode {
  const isDesktop = useScreenSize() === 'desktop'
  const isEmbedded = useSession((session) => session.embed)
  const presenting = useOpenPanels((panels) => panels.presenting)
  const isSheetOpen = useOpenPanels(({ sheet }) => sheet.size !== 'closed') && !isDesktop
  const isFlow = useSession(showsFlow) // It has the hosts and the shares in its boxes.
  const hasBeliefsInColumn = useHasBeliefsInColumn()
  if (isSheetOpen) return null // A small screen's sheet of panels.
  const needs = (...kinds: Subject['kind'][]): boolean => hasSubjectKind({ subjects }, ...kinds)
  // The right column has the DRF order and the cluster, unless a state chart takes their place.
  const showsDrfOrder = isDesktop && (!isEmbedded || presenting) && !needs('chart', 'machines')
  // Small screens and presentations have the cluster above the diagram.
  const showsCluster = showsDrfOrder || !isDesktop || presenting
  const panels = {
    share: needs('share') && !isFlow && !showsDrfOrder && <QuotedShares isBrief />,
    agent: needs('agent', 'task') && !isFlow && !showsCluster && <ClusterStrip />,
    beliefs: needs('beliefs') && !hasBeliefsInColumn && <BriefStrips />,
  }
  return Object.entries(panels).map(([kind, panel]) =>
    panel ? (
      <div key={kind} className={styles.subjectPanel} data-kind={kind}>
        {panel}
      </div>
    ) : null,
  )
}
