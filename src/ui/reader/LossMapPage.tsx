/** The reader's page for the map of lost messages. */
import type { ReactNode } from 'react'
import { LossMap } from '../panels/explain/loss/LossMap.tsx'
import { MapText } from '../panels/explain/loss/MapCaption.tsx'
import { useSession, useWords } from '../widgets/context.ts'
import { Sections } from './Sections.tsx'
import { WholeDiagram } from './WholeDiagram.tsx'

export function LossMapPage(): ReactNode {
  const { t } = useWords('loss')
  const selection = useSession((session) => (session.selection?.kind === 'losses' ? session.selection : null))
  if (!selection) return null
  const figure = (
    <WholeDiagram contentKey={`${selection.chapter} ${selection.instance}`}>
      <LossMap selection={selection} />
    </WholeDiagram>
  )
  return <Sections headline={t('map.title')} answer={<MapText selection={selection} />} figure={figure} />
}
