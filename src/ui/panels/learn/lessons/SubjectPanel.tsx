/** Shows the panel that contains a part's subject where the page has no room for it beside the diagram. */
import type { Subject } from '#model/lesson/document.ts'
import type { ReactNode } from 'react'
import { useOpenPanels, usePanel, useSession } from '../../../widgets/context.ts'
import { lazily } from '../../../widgets/lazily.tsx'
import { useScreenSize } from '../../../widgets/media.ts'
import styles from './lesson.module.css'

const Apps = lazily(async () => (await import('../../inspect/apps/Apps.tsx')).Apps)
const Order = lazily(async () => (await import('../../inspect/drf/Order.tsx')).Order)
const Strip = lazily(async () => (await import('../../inspect/cluster/ClusterStrip.tsx')).ClusterStrip)

export function SubjectPanel({ subject }: { readonly subject: Subject | undefined }): ReactNode {
  const isDesktop = useScreenSize() === 'desktop'
  const isEmbedded = useSession((session) => session.embed)
  const presenting = useOpenPanels((panels) => panels.presenting)
  const isSheetOpen = useOpenPanels(({ sheet }) => sheet.size !== 'closed') && !isDesktop
  const hasStrip = !isDesktop && !presenting
  const hasSides = isDesktop && !isEmbedded && !presenting
  const hasCluster = usePanel('capacity') && hasSides
  const isMissing = { app: !hasSides, share: !hasCluster, agent: !hasCluster && !hasStrip }
  const kind = subject?.kind === 'task' ? 'agent' : subject?.kind
  if ((kind !== 'app' && kind !== 'share' && kind !== 'agent') || !isMissing[kind] || isSheetOpen) return null
  // A narrow page has its other apps in the sheet.
  const only = !isDesktop && !isEmbedded && subject?.kind === 'app' ? subject.id : undefined
  return (
    <div className={styles.subjectPanel} data-kind={kind}>
      {kind === 'app' ? <Apps only={only} /> : kind === 'share' ? <Order only="latest" /> : <Strip />}
    </div>
  )
}
