/** What a link for other people has besides its run: the headline and the note, or the short address of a lesson. */
import { withIntro } from '#model/link/intro.ts'
import type { LinkIntro } from '#model/link/types.ts'
import { shownCursor } from '../playback/selectedRow.ts'
import type { Intents } from '../session/intents.ts'
import type { OpenPanels } from '../session/openPanels.ts'
import { currentBranch, type Session } from '../session/session.ts'
import { headlineOf } from './headline.ts'
import { sameDocument } from './opening.ts'
import { lessonForSharedLink } from './playingLesson.ts'
import { isRedacted, linkOf } from './writeLink.ts'

/** The key under which earlier releases stored one note for the whole run. It is removed at the first edit. */
const LEGACY_NOTE = 'shareNote'

/** The sender's note is about one moment of one branch. It is stored with the run, among the drafts of forms. */
const noteKey = (session: Session): string => `shareNote ${session.current} ${shownCursor(session).ordinal}`

export function noteOf(session: Session): string {
  return session.drafts[noteKey(session)] ?? session.drafts[LEGACY_NOTE] ?? ''
}

export function setNote(intents: Intents, session: Session, note: string): void {
  intents.setDraft(noteKey(session), note || null)
  intents.setDraft(LEGACY_NOTE, null)
}

/** A headline could give away a lesson's answer, or quote a value that the link redacts. */
export function introOf(session: Session, { lesson }: OpenPanels, includesSecrets = false): LinkIntro {
  if (lesson) return {}
  const headline = includesSecrets || !isRedacted(session, null) ? headlineOf(session) : null
  return { ...headline, note: noteOf(session) }
}

/** `?lesson=ID` for a built-in lesson: at its first part with its run unchanged, or at the end of its presentation. */
function shortLessonLink(session: Session, { lesson, part, presenting, isAtEnding }: OpenPanels): string | null {
  if (lesson?.id === undefined) return null
  const isAtStart = part === 0 && sameDocument(lesson.scenario, currentBranch(session).document)
  return isAtStart || (presenting && isAtEnding) ? `?lesson=${lesson.id}` : null
}

/** What follows the page's address in a link, without `introOf`. Null if the scenario is too large. */
export async function plainLinkOf(session: Session, panels: OpenPanels, includesSecrets = false) {
  return shortLessonLink(session, panels) ?? linkOf(session, lessonForSharedLink(panels), includesSecrets)
}

/** The same with the headline and the note, redacted. */
export async function sharedLinkOf(session: Session, panels: OpenPanels): Promise<string | null> {
  const link = await plainLinkOf(session, panels)
  return link && withIntro(link, introOf(session, panels))
}
