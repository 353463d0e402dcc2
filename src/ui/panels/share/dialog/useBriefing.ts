/** Form state for title, note and question, which the link and the handout share. Stored with the scenario. */
import type { LinkBriefing, LinkPosition } from '#model/link/types.ts'
import { isEmptyBriefing } from '#model/link/briefing.ts'
import { positionOf } from '#model/link/moment.ts'
import { briefingOf } from '#store/links/briefing.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { useFieldsDraft } from '../../../widgets/useDraft.ts'

export interface BriefingFields {
  readonly title: string
  readonly note: string
  readonly question: string
  /** Ordinal of the record up to which the link plays; empty: it does not play. */
  readonly until: string
}

function firstFields(session: Session): BriefingFields {
  const { title = '', note = '', question = '', until = null } = briefingOf(session) ?? {}
  return { title, note, question, until: until === null ? '' : String(until.ordinal) }
}

export interface BriefingForm {
  readonly fields: BriefingFields
  readonly change: (part: Partial<BriefingFields>) => void
  /** Null if all fields are empty. */
  readonly briefing: LinkBriefing | null
}

function untilOf(session: Session, until: string): LinkPosition | null {
  const { trace } = currentBranch(session)
  const ordinal = /^\d{1,9}$/.test(until) ? Number(until) : -1
  const isAhead = ordinal > session.cursor.ordinal && ordinal < trace.count
  return isAhead ? { ...positionOf(trace, ordinal), checksum: null } : null
}

/** `session`: the session at the shared moment. */
export function useBriefing(session: Session): BriefingForm {
  const { fields, change } = useFieldsDraft<BriefingFields>('briefing', () => firstFields(session))
  const briefing = { ...fields, until: untilOf(session, fields.until) }
  return { fields, change, briefing: isEmptyBriefing(briefing) ? null : briefing }
}
