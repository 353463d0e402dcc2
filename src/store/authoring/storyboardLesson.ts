/** Migrates a storyboard (captioned pictures of a run, an older format) and the texts of its link to a lesson. */
import { asText, fieldOf, parseOrUndefined } from '#base/json.ts'
import { hashText } from '#base/rng.ts'
import type { Lesson, Part } from '#model/lesson/document.ts'
import { legacyStoryboardFrames } from '../persistence/legacyStoryboards.ts'
import type { LocalStorage } from '../persistence/versioned.ts'
import { currentBranch, type SavedFrame, type Session } from '../session/session.ts'

/** `ordinal` and `at`: index and time of the trace record that the frame shows. `z`: the compressed picture. */
function partOf({ caption, ordinal, at, z, width, height }: SavedFrame): Part {
  return { moment: { ordinal, atMs: Math.floor(at) }, title: caption, picture: { z, width, height } }
}

/** The lesson of the current branch's storyboard, with an id that is the same each time; null if there is none. */
export function storyboardLesson(session: Session, storage: LocalStorage): { id: string; lesson: Lesson } | null {
  const { id, document, parent, frames: own } = currentBranch(session)
  // Storyboards of the first release belong to original branches; later branches may reuse their ids.
  const frames =
    own ?? (parent === null ? legacyStoryboardFrames(storage, { id, document, base: session.base }) : null) ?? []
  // The form for the link's texts was stored as the workspace's draft `briefing`.
  const form = parseOrUndefined(session.drafts['briefing'] ?? '')
  const field = (key: string): string => asText(fieldOf(form, key)) ?? ''
  const [title, note, question, until] = [field('title'), field('note'), field('question'), field('until')]
  if (frames.length === 0 && `${title}${note}${question}`.trim() === '') return null
  const parts = frames.length > 0 ? frames.map(partOf) : [{ moment: { ordinal: -1 } }] // -1: the start of the run
  if (note.trim() !== '') parts[0] = { ...parts[0], text: note }
  const moment = /^\d{1,9}$/.test(until) ? { moment: { ordinal: Number(until) } } : {}
  if (question.trim() !== '') parts.push({ ...moment, question: { text: question } })
  return {
    id: `storyboard-${hashText(JSON.stringify([title, parts])).toString(36)}`,
    lesson: { version: 1, kind: 'lesson', title, scenario: document, view: { figure: session.view.figure }, parts },
  }
}
