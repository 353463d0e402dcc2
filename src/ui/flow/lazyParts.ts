/** The parts of Flow that the rest of the page shows. They load when Flow is opened. */
import { lazily } from '../widgets/lazily.tsx'

export const Flow = lazily(async () => (await import('./Flow.tsx')).Flow)
export const FlowApps = lazily(async () => (await import('./FlowApps.tsx')).FlowApps)
export const FlowCaption = lazily(async () => (await import('./FlowCaption.tsx')).FlowCaption)
