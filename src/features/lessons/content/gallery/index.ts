/** Reported incidents, each with a run that shows the problem and a change that cures it. `lessons.ts` plays them. */
import { HELD_INCIDENTS } from './held.ts'
import { HIDDEN_INCIDENTS } from './hidden.ts'
import type { Incident } from './incident.ts'
import { LATE_INCIDENTS } from './late.ts'
import { LOST_INCIDENTS } from './lost.ts'
import { REFUSED_INCIDENTS } from './refused.ts'

export const INCIDENTS: readonly Incident[] = [
  ...HELD_INCIDENTS,
  ...REFUSED_INCIDENTS,
  ...HIDDEN_INCIDENTS,
  ...LOST_INCIDENTS,
  ...LATE_INCIDENTS,
].map((source) => ({ ...source, document: { version: 1, title: source.title, ...source.document } }))
