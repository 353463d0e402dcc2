/** What a link for other people has besides its run: the title, the headline and the note, or a lesson's short address. */
import { withIntro } from '#model/link/intro.ts'
import type { LinkIntro } from '#model/link/types.ts'
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { scenarioName } from '../persistence/runTitle.ts'
import { contentsOf } from '../persistence/summary.ts'
import { noteOf } from '../session/note.ts'
import type { OpenPanels } from '../session/openPanels.ts'
import { currentBranch, type Session } from '../session/session.ts'
import { typedTitleOf } from '../session/title.ts'
import { builtIn } from './builtIn.ts'
import { headlineOf } from './headline.ts'
import { sameDocument } from './opening.ts'
import { lessonForSharedLink } from './playingLesson.ts'
import { hasReplacedTexts } from './redactedSession.ts'
import { linkOf } from './writeLink.ts'

type Heading = Pick<LinkIntro, 'headline' | 'above'> | null

/** The headline, or else the name of the redacted scenario. A built-in scenario's title needs no list of apps. */
export function proposedTitle(session: Session, heading: Heading): string {
  if (heading?.headline) return heading.headline
  const { words, base } = session
  const { document } = redactForSharing(currentBranch(session).document)
  const original = builtIn(base)
  const apps = original && sameDocument(original, document) ? [] : contentsOf(document).apps
  return scenarioName({ title: document.title ?? null, apps }, words, words.t('scenario.untitled'))
}

/** The screen's headline could quote a value that the link redacts. Only the Share dialog has the redacted run. */
const headingWithoutSecrets = (session: Session): Heading => (hasReplacedTexts(session) ? null : headlineOf(session))

/** `heading` is that of the run as it is shared. A lesson has its own words, and a headline could give away an answer. */
export function introOf(session: Session, { lesson }: OpenPanels, heading = headingWithoutSecrets(session)): LinkIntro {
  if (lesson) return {}
  return { ...heading, title: typedTitleOf(session) ?? proposedTitle(session, heading), note: noteOf(session) }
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

/** The same with the title, the headline and the note, redacted. */
export async function sharedLinkOf(session: Session, panels: OpenPanels): Promise<string | null> {
  const link = await plainLinkOf(session, panels)
  return link && withIntro(link, introOf(session, panels))
}
