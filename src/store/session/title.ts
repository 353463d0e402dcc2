/** The title that a run gets when it is shared. It names the run with all its branches, and is stored with it. */
import { sameJson } from '#base/json.ts'
import { sanitizeLinkText } from '#model/link/briefing.ts'
import { MAX_INTRO_LENGTH } from '#model/link/intro.ts'
import type { LinkIntro } from '#model/link/types.ts'
import { isWorthKeeping } from '../persistence/userWork.ts'
import type { Session } from './session.ts'
import type { SessionWriter } from './sessionWriter.ts'

export interface RunTitle {
  /** Plain text. Empty if the user has cleared it. */
  readonly text: string
  /** Whether it is the headline that Share proposed, and so only true of the moment that was shared. */
  readonly isProposed: boolean
  /** Whether it came with a link. Otherwise the user has typed it, or has shared the run with it. */
  readonly isReceived: boolean
}

/** The title that somebody has written for the run. Share proposes a new one instead of an earlier proposal. */
export const typedTitleOf = ({ title }: Session): string | null => (title && !title.isProposed ? title.text : null)

/** Whether the user has shared or named the run. Start again then leaves it as it is. */
export const hasOwnTitle = ({ title }: Session): boolean => title?.isReceived === false

function setTitle(writer: SessionWriter, title: RunTitle): void {
  if (!sameJson(title, writer.session.title)) writer.set({ title })
}

export function typeTitle(writer: SessionWriter, typed: string): void {
  const text = sanitizeLinkText(typed, MAX_INTRO_LENGTH)
  setTitle(writer, { text, isProposed: text === '', isReceived: false })
}

/**
 * Called when a link or a web page leaves with these words. A lesson's link has no title, and is no run to keep. Saving
 * takes a while, in which the user may type a title or open another run than `shared`.
 */
export function markShared(writer: SessionWriter, { title }: LinkIntro, shared = writer.session): void {
  if (title === undefined || shared.lifetime.aborted) return
  const typed = typedTitleOf(writer.session)
  const text = typed ?? sanitizeLinkText(title, MAX_INTRO_LENGTH)
  setTitle(writer, { text, isProposed: typed === null, isReceived: false })
}

/** Gives the open run the title of a link into it, unless the run is the user's own work. */
export function receiveTitle(writer: SessionWriter, { title: text, headline }: LinkIntro = {}): void {
  const { session } = writer
  if (!text || hasOwnTitle(session) || (!session.isReceived && isWorthKeeping(session))) return
  setTitle(writer, { text, isProposed: text === headline, isReceived: true })
}
