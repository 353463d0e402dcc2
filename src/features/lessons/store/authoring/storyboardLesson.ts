/**
 * Converts two things that earlier releases stored into one lesson, which is a list of parts (pages):
 * - A storyboard: captioned pictures (frames) of a branch, one variant of a run. Each frame becomes a part.
 * - The briefing form, in which the user wrote a `title`, a `note` and a `question` for the readers of a shared run.
 *   Its field `until` has the ordinal (index) of the trace record at which the question is asked.
 */
import { asText, fieldOf, parseOrUndefined } from '#base/json.ts'
import { hashText } from '#base/rng.ts'
import type { Lesson, Part } from '#model/lesson/document.ts'
import { legacyStoryboardFrames } from '#store/persistence/legacyStoryboards.ts'
import type { LocalStorage } from '#store/persistence/versioned.ts'
import { currentBranch, type SavedFrame, type Session } from '#store/session/session.ts'

/** `ordinal` and `at`: index and time of the trace record that the frame shows. `z`: the compressed picture. */
function partOf({ caption, ordinal, at, z, width, height }: SavedFrame): Part {
  return { moment: { ordinal, atMs: Math.floor(at) }, title: caption, picture: { z, width, height } }
}

/** Frames are stored with their branch, except that the first release kept them all in one entry of `storage`. */
function framesOf(session: Session, storage: LocalStorage): readonly SavedFrame[] {
  const { id, document, parent, frames } = currentBranch(session)
  if (frames) return frames
  // That entry is searched by branch id and built-in scenario (`base`). A branch that the user has forked since may
  // have the id of an old branch, and must not get its frames.
  if (parent !== null) return []
  return legacyStoryboardFrames(storage, { id, document, base: session.base }) ?? []
}

/** The lesson of the current branch's storyboard, with an id that is the same each time; null if there is none. */
export function storyboardLesson(session: Session, storage: LocalStorage): { id: string; lesson: Lesson } | null {
  const { document } = currentBranch(session)
  const frames = framesOf(session, storage)
  const form = parseOrUndefined(session.drafts['briefing'] ?? '')
  const field = (key: string): string => asText(fieldOf(form, key)) ?? ''
  const [title, note, question, until] = [field('title'), field('note'), field('question'), field('until')]
  if (frames.length === 0 && `${title}${note}${question}`.trim() === '') return null
  const parts = frames.length > 0 ? frames.map(partOf) : [{ moment: { ordinal: -1 } }] // -1: the start of the run
  if (note.trim() !== '') parts[0] = { ...parts[0], text: note }
  const questionMoment = /^\d{1,9}$/.test(until) ? { moment: { ordinal: Number(until) } } : {}
  if (question.trim() !== '') parts.push({ ...questionMoment, question: { text: question } })
  return {
    id: `storyboard-${hashText(JSON.stringify([title, parts])).toString(36)}`,
    lesson: { version: 1, kind: 'lesson', title, scenario: document, view: { figure: session.view.figure }, parts },
  }
}
