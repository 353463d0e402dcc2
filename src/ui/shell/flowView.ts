/** What the lab shows only in Flow. `views.ts` loads it. */
export { Flow } from '../flow/Flow.tsx'
export { FlowApps } from '../flow/FlowApps.tsx'
export { FlowCaption } from '../flow/FlowCaption.tsx'
