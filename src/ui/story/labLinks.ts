/**
 * The three cards at the end of the landing page's tour. Each opens the full simulator (the lab) with a variation of
 * the launch: an app that is too big, a lost status update, or the user as scheduler.
 */
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { OPENING_SIZES, OPENING_SUBMIT_MS, openingScenario } from '#content/scenarios/opening.ts'
import { YOU_DECIDE } from '#content/scenarios/you-decide.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { LabHandover } from '#store/session/handover.ts'

export interface LabLink {
  /** Its texts are `door.ID` and `door.ID.about`. */
  readonly id: 'big' | 'crash' | 'decide'
  /** Content of an SVG of 72 by 48. */
  readonly picture: string
  readonly leadsTo: () => LabHandover
}

/** The opening scene's run in which the app waits. */
export const WAITING_APP: LabHandover = {
  document: openingScenario(Math.max(...OPENING_SIZES)),
  actionAtMs: OPENING_SUBMIT_MS,
}

export const NOW_YOU_DECIDE: LabHandover = { document: YOU_DECIDE, dialog: { name: 'decide', about: null } }

const TOO_MANY_CPUS = 4

/** The story's scenario with an app that fits nowhere. It has no end, so that the run continues while it is watched. */
function tooBig(): ScenarioDocument {
  const { untilMs: _untilMs, ...endless } = FIRST_APP
  const actions = (endless.actions ?? []).map((action) =>
    action.do === 'submitApp' ? { ...action, app: { ...action.app, cpus: TOO_MANY_CPUS } } : action,
  )
  return { ...endless, actions }
}

export const LAB_LINKS: readonly LabLink[] = [
  {
    id: 'big',
    picture:
      '<rect class="free" x="2" y="6" width="18" height="36" rx="2"/><rect class="want" x="2" y="24" width="18" height="18" rx="2"/><rect class="lack" x="20" y="24" width="50" height="18" rx="2"/>',
    leadsTo: () => ({ document: tooBig(), actionAtMs: FIRST_APP.actions?.[0]?.atMs ?? 0 }),
  },
  {
    id: 'crash',
    picture:
      '<rect class="crashed" x="2" y="8" width="68" height="32" rx="5"/><circle class="dot master" cx="20" cy="24" r="4.5"/><path class="cross" d="M34 17l14 14M48 17L34 31"/>',
    leadsTo: () => ({
      lesson: async () => (await import('#features/lessons/content/lessons/lost-report.ts')).LOST_REPORT,
    }),
  },
  {
    id: 'decide',
    picture:
      '<rect class="free" x="2" y="6" width="68" height="36" rx="3"/><rect class="want" x="9" y="20" width="18" height="15" rx="2"/><path class="asked" d="M45.5 19.5a5 5 0 119 3c-1.5 1.8-4 2.3-4 5M50.5 32.5v.2"/>',
    leadsTo: () => NOW_YOU_DECIDE,
  },
]
