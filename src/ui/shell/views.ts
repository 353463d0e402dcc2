/** The lab, the reader's page and their views load separately, so that a link needs only what it opens. */
import { lazilyWithoutTexts } from '../widgets/lazily.tsx'

export const Lab = lazilyWithoutTexts(async () => (await import('./Shell.tsx')).Shell)
export const Reader = lazilyWithoutTexts(async () => (await import('../reader/Reader.tsx')).Reader)
export const DiagramPage = lazilyWithoutTexts(async () => (await import('../reader/DiagramPage.tsx')).DiagramPage)
export const FlowPage = lazilyWithoutTexts(async () => (await import('../reader/FlowPage.tsx')).FlowPage)

const diagram = () => import('./diagramView.ts')
const flow = () => import('./flowView.ts')

export const DiagramCaption = lazilyWithoutTexts(async () => (await diagram()).DiagramCaption)
export const LiveDiagram = lazilyWithoutTexts(async () => (await diagram()).LiveDiagram)
export const NewApp = lazilyWithoutTexts(async () => (await diagram()).NewApp)
export const ClusterStrip = lazilyWithoutTexts(async () => (await diagram()).ClusterStrip)
export const RightColumn = lazilyWithoutTexts(async () => (await diagram()).RightColumn)
export const Sheet = lazilyWithoutTexts(async () => (await diagram()).Sheet)

export const Flow = lazilyWithoutTexts(async () => (await flow()).Flow)
export const FlowApps = lazilyWithoutTexts(async () => (await flow()).FlowApps)
export const FlowCaption = lazilyWithoutTexts(async () => (await flow()).FlowCaption)

const PARTS = {
  diagram: [Lab, DiagramCaption, LiveDiagram, NewApp, ClusterStrip, RightColumn, Sheet],
  flow: [Lab, Flow, FlowApps, FlowCaption],
  reader: [Reader],
  readerDiagram: [Reader, DiagramPage],
  readerFlow: [Reader, FlowPage],
}
export type LabView = keyof typeof PARTS

/** Lets a view appear in one piece. */
export async function preloadView(view: LabView): Promise<void> {
  await Promise.all(PARTS[view].map(({ preload }) => preload()))
}
