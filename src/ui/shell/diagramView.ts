/** What the lab shows in the Overview and in Messages, but not in Flow. `views.ts` loads it. */
export { DiagramCaption } from '../caption/Caption.tsx'
export { LiveDiagram } from '../diagram/LiveDiagram.tsx'
export { NewApp } from '../panels/act/submit/NewApp.tsx'
export { ClusterStrip } from '../panels/inspect/cluster/ClusterStrip.tsx'
export { RightColumn } from './RightColumn.tsx'
export { Sheet } from './Sheet.tsx'
