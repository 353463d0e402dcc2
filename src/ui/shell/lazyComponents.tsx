/** Components that are loaded when they are first shown. */
import { type ComponentType, useEffect, useState } from 'react'
import { useApp } from '../widgets/context.ts'
import { type Lazy, lazily } from '../widgets/lazily.tsx'

/** Like `lazily`, but the download starts only once the diagram is first drawn, so that it does not delay that. */
function lazilyAfterDiagram<P extends object>(load: () => Promise<ComponentType<P>>): Lazy<P> {
  const Loaded = lazily(load)
  let wasDrawn = false
  return function OnceDrawn(props) {
    const { firstDiagramDrawn } = useApp()
    const [isDrawn, setDrawn] = useState(wasDrawn)
    useEffect(() => void firstDiagramDrawn.then(() => setDrawn((wasDrawn = true))), [firstDiagramDrawn])
    return isDrawn ? <Loaded {...props} /> : props.fallback
  }
}

export const Inspector = lazily(async () => (await import('../panels/inspect/inspector/Inspector.tsx')).Inspector)
export const LossMap = lazily(async () => (await import('../panels/explain/loss/LossMap.tsx')).LossMap)
export const DockedPanel = lazily(async () => (await import('../panels/inspect/dock/Beside.tsx')).DockedPanel)
export const ClusterColumn = lazilyAfterDiagram(
  async () => (await import('../panels/inspect/cluster/ClusterColumn.tsx')).ClusterColumn,
)
export const ClusterStrip = lazilyAfterDiagram(
  async () => (await import('../panels/inspect/cluster/ClusterStrip.tsx')).ClusterStrip,
)
export const PresentedCaption = lazily(async () => (await import('../caption/PresentedCaption.tsx')).PresentedCaption)
export const LiveDiagram = lazily(async () => (await import('../diagram/LiveDiagram.tsx')).LiveDiagram)
export const ContextMenu = lazily(async () => (await import('../acting/ContextMenu.tsx')).ContextMenu)
export const Sheet = lazily(async () => (await import('./Sheet.tsx')).Sheet)
export const DropOverlay = lazilyAfterDiagram(async () => (await import('./DropOverlay.tsx')).DropOverlay)
export const SearchBar = lazily(async () => (await import('./SearchBar.tsx')).SearchBar)
export const Concept = lazily(async () => (await import('../panels/inspect/concept/Concept.tsx')).Concept)
export const Compare = lazily(async () => (await import('../panels/explain/compare/Compare.tsx')).Compare)
export const LiveBar = lazily(async () => (await import('./LiveBar.tsx')).LiveBar)
export const ScreenReaderAnnouncer = lazilyAfterDiagram(
  async () => (await import('./Speaker.tsx')).ScreenReaderAnnouncer,
)
export const Tips = lazilyAfterDiagram(async () => (await import('../widgets/Tip.tsx')).Tips)
export const LessonEditor = lazily(async () => (await import('../panels/learn/editor/LessonEditor.tsx')).LessonEditor)
export const PreviewBar = lazily(async () => (await import('../panels/learn/editor/PreviewBar.tsx')).PreviewBar)
export const Presentation = lazily(
  async () => (await import('../panels/share/presentation/Presentation.tsx')).Presentation,
)
